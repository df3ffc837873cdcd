#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/monitor/poller/member_view.h"

namespace swimscope::poller {

/// A protocol version conflict that prevents state merges: a node uses a version outside the range
/// that all alive nodes support.
struct VersionConflict {
    /// Names of the smallest group of nodes whose removal resolves the conflict, at most
    /// kMaxIncompatibleNodes. Empty if no single group causes it.
    std::vector<std::string> incompatibleNodes;
    std::size_t incompatibleCount = 0;
    /// Description of the conflict, to be appended to a node name. For example, "uses protocol
    /// version 1 and supports 1, but the other nodes support 2 to 5".
    base::Phrase description;
};

inline constexpr std::size_t kMaxIncompatibleNodes = 8;

/// Applies memberlist's version check to a member list (protocol.md 4.9). Alive nodes determine the
/// supported range, and all nodes, including dead and left ones, must use a version within it.
/// Returns nullopt if there is no conflict.
std::optional<VersionConflict> findVersionConflict(std::span<const ViewRow> rows);
/// Checks whether a node with `versions` could join. Returns a description of the conflict, to be
/// appended to the node's name. Returns nullopt if the node is compatible or the cluster already
/// has a conflict.
std::optional<base::Phrase> findJoinVersionConflict(std::span<const ViewRow> rows,
                                                    const base::Bytes& versions);
/// Returns true if a live node can be asked to ping the poller's port. See
/// wire::Versions::ignoresPorts().
bool supportsReverseProbes(std::span<const ViewRow> rows);

}  // namespace swimscope::poller
