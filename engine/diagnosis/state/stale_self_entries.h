#pragma once

#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/diagnosis/analyzer.h"
#include "engine/diagnosis/state/view_matrix.h"

namespace swimscope::diagnosis {

/// This is the cluster in which the node was: somebody who was with it is listed.
bool isSameCluster(const UnconfirmedLeave& node, const ViewMatrix& matrix);

/// Nodes of this computer's that ended unheard, as far as the cluster that is looked at may still
/// remember them.
class StaleSelfEntries {
public:
    struct Entry {
        UnconfirmedLeave leave;
        /// It may lie before the clock of this run began.
        base::Instant exitedAt{};
    };

    void setEntries(std::vector<Entry> all) {
        m_listed.clear();
        m_all = std::move(all);
    }
    /// When the tables have changed.
    void update(const ViewMatrix& matrix);
    /// Nothing when `member` is none of them.
    const Entry* find(std::string_view member) const;

private:
    std::vector<Entry> m_all;
    std::map<std::string_view, const Entry*> m_listed;
};

}  // namespace swimscope::diagnosis
