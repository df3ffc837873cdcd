#pragma once

#include <functional>
#include <map>
#include <string>

#include "engine/monitor/poller/member_view.h"

namespace swimscope::poller {

/// Nodes that are known only from an earlier session. Their addresses may have passed to another
/// cluster, so the list of such an address emits no event and adds no member unless it is accepted.
/// That check ends once a member list has a live node at the address.
struct SavedNodes {
    /// The expected name at each address.
    std::map<base::Endpoint, std::string> names{};
    /// Called while an input is being processed.
    std::function<bool(const MemberView&)> canAccept{};
    /// If true, a round polls the nodes if none of its seeds has responded, and a failed poll emits
    /// no event. The poller removes the addresses of seeds. If false, the nodes are polled only as
    /// seeds or as former members.
    bool isFallback = false;
    /// True once a round has included one of the nodes as a fallback.
    bool wasPolled = false;
};

}  // namespace swimscope::poller
