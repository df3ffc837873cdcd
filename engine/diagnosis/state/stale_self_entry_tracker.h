#pragma once

#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/diagnosis/analyzer.h"
#include "engine/diagnosis/state/view_matrix.h"

namespace swimscope::diagnosis {

/// Returns true if `matrix` lists one of the node's former peers, which identifies the cluster that
/// the node was in.
bool isSameCluster(const UnconfirmedLeave& node, const ViewMatrix& matrix);

/// Tracks earlier local nodes that exited without a confirmed leave and that the observed cluster
/// still lists.
class StaleSelfEntryTracker {
public:
    struct Entry {
        UnconfirmedLeave leave;
        /// May precede the start of this run's clock.
        base::Instant exitedAt{};
    };

    void setEntries(std::vector<Entry> all) {
        m_listed.clear();
        m_all = std::move(all);
    }
    /// Determines which entries the cluster lists. Call it after the matrix has changed.
    void update(const ViewMatrix& matrix);
    /// Returns the entry for `member`, or null if it is not an earlier local node.
    const Entry* find(std::string_view member) const;

private:
    std::vector<Entry> m_all;
    std::map<std::string_view, const Entry*> m_listed;
};

}  // namespace swimscope::diagnosis
