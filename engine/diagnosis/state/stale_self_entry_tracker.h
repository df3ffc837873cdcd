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

/// Tracks nodes that earlier Swimscope runs added to the cluster and shut down without a confirmed
/// leave, so that the cluster still lists them.
class StaleSelfEntryTracker {
public:
    struct Entry {
        UnconfirmedLeave leave;
        /// When the node exited. The time comes from an earlier run, so it may be earlier than the
        /// start of the program.
        base::Instant exitedAt{};
    };

    void setEntries(std::vector<Entry> all) {
        m_listed.clear();
        m_all = std::move(all);
    }
    /// Determines which of the nodes from earlier Swimscope runs the cluster still lists. Call it
    /// after the matrix has changed.
    void update(const ViewMatrix& matrix);
    /// Returns the entry for `member`, or null if `member` is not a node left behind by an earlier
    /// Swimscope run.
    const Entry* find(std::string_view member) const;

private:
    std::vector<Entry> m_all;
    std::map<std::string_view, const Entry*> m_listed;
};

}  // namespace swimscope::diagnosis
