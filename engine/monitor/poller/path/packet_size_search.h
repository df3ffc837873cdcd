#pragma once

#include <string>

#include "engine/monitor/poller/activity.h"

namespace swimscope::poller {

/// Finds the largest packet that reaches a node; see SendPaddedPings. Each trial sends a padded
/// ping and a smaller control ping, and a loss counts only if the control ping is acked. Bisection
/// finds the limit. Further trials just above and below the limit then confirm it, because random
/// loss and rate limits have no sharp limit.
io::Task<PaddedPingsCompleted> searchPacketSize(PollerContext& context,
                                                const base::Endpoint& address,
                                                const std::string& node);

}  // namespace swimscope::poller
