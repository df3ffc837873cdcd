#pragma once

#include <functional>
#include <map>
#include <string>

#include "engine/poller/member_view.h"

namespace swimscope::poller {

/// Nodes that a round polls if none of its seeds has responded. Their addresses may have passed to
/// another cluster, so such a poll emits no event and adds no member unless its list is accepted.
struct FallbackNodes {
    /// The expected name at each address. The poller removes the addresses of seeds.
    std::map<base::Endpoint, std::string> names{};
    /// Called while an input is being processed.
    std::function<bool(const MemberView&)> canAccept{};
    /// True once a round has included one of the nodes.
    bool wasPolled = false;
};

}  // namespace swimscope::poller
