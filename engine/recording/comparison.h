#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/diagnosis/cluster_status.h"

namespace swimscope::recording {

/// One difference between two statuses of a cluster.
struct Difference {
    enum class Kind : std::uint8_t {
        FindingBegan,
        FindingResolved,
        PartitionGroup,
        NodeAdded,
        NodeRemoved,
        State,
        Address,
        Tag,
        Incarnation,
    };
    Kind kind = Kind::State;
    /// The node's wire name. For a finding, its only culprit. Empty if there is no such node.
    std::string node{};
    /// The values in the two statuses. A value is empty if it does not exist in that status.
    base::Phrase before{};
    base::Phrase after{};
    /// The severity of a finding. Info for all other kinds.
    diagnosis::Severity severity = diagnosis::Severity::Info;
};

/// Returns the differences, ordered by kind and then by node name or severity. Changes that were
/// reverted between the two statuses do not appear. Thread-safe.
std::vector<Difference> compareStatuses(const diagnosis::ClusterStatus& before,
                                        const diagnosis::ClusterStatus& after);

}  // namespace swimscope::recording
