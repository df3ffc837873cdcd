#pragma once

#include <optional>
#include <string>

#include "engine/monitor/poller/activity.h"
#include "engine/monitor/poller/fetch/responder_history.h"

namespace swimscope::poller {

/// Identifies the node that sent a member list, because a push/pull response does not name its
/// sender. Pings candidate names until one is acked; a node acks only its own name. If the match is
/// uncertain, the acked name is pinged again. The address may belong to a load balancer, which is
/// revealed only when a second ping reaches a different node.
///
/// `nameBeforeFetch` is the name that was acked just before `view` was fetched, or empty. A stable
/// `responder` takes its place. Sets the names in `view` and updates `responder`, both at the end.
/// Returns the RTT of the first acked ping.
io::Task<std::optional<base::Duration>> identifySender(PollerContext& context, MemberView& view,
                                                       ResponderHistory& responder,
                                                       const std::string& nameBeforeFetch);

}  // namespace swimscope::poller
