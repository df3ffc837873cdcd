#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/result.h"
#include "engine/diagnosis/analyzer.h"
#include "engine/diagnosis/cluster_status.h"

namespace swimscope::session {

/// Stores a record of each local node whose leave no peer acknowledged. Peers list such a node as
/// failed, so a later start repeats the leave. Each node has its own file, so that programs that
/// exit together do not overwrite each other. The folder is created on first use.
class UnackedLeaveStore {
public:
    /// An empty folder path disables persistence.
    explicit UnackedLeaveStore(std::string folder);

    std::vector<diagnosis::UnconfirmedLeave> all() const;
    bool contains(std::string_view name, const base::Endpoint& address) const;
    base::Status add(diagnosis::UnconfirmedLeave node);
    /// Removes the nodes that their cluster no longer lists as failed.
    void prune(const diagnosis::ClusterStatus& status);

private:
    template <typename Predicate>
    void removeIf(Predicate predicate);

    std::string m_folder;
    /// Stored nodes with the paths of their files.
    std::vector<std::pair<std::string, diagnosis::UnconfirmedLeave>> m_nodes;
};

}  // namespace swimscope::session
