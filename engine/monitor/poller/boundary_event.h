#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "engine/monitor/poller/event.h"
#include "engine/monitor/poller/member_view.h"

/// The input and the output of the ClusterBoundary.
namespace swimscope::poller {

/// What the poller's owner knows about its cluster beyond the member lists. The functions are
/// called while an input is being processed.
struct ClusterFacts {
    /// Returns true if the user has entered the address, or a host name that now resolves to it.
    std::function<bool(const base::Endpoint&)> isEntered;
    /// Returns true if the cluster's application state knows a node of the list.
    std::function<bool(const MemberView&)> isInApplicationState;
    /// Returns true for a node that Swimscope runs.
    std::function<bool(const ViewRow&)> isSwimscopeNode;
};

struct BoundaryEvent {
    enum class Kind : std::uint8_t {
        /// A poll has returned a list that is not adopted, at least not yet.
        Withheld,
        /// The address of `node` has passed to another cluster. Emitted once for each change.
        Foreign,
        /// The list is adopted, although it may be from another cluster.
        Followed,
    };
    Kind kind = Kind::Withheld;
    MemberViewRef view;
    /// For Foreign, the node that had the address, and whether that node had left gracefully.
    std::string node = {};
    bool hasLeft = false;
    /// For Withheld, the FetchMembers command that has requested the list, if any.
    std::optional<PollerCommandId> commandId = {};
};

}  // namespace swimscope::poller
