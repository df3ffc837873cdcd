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

/// Nodes of this computer's that ended while nobody could hear their goodbye, kept from one start
/// of a program to the next: a record file for each in one folder, so that programs that end
/// together do not write over each other. Where that never happened there is no folder.
class UnackedLeaveStore {
public:
    /// Empty: nothing is kept.
    explicit UnackedLeaveStore(std::string folder);

    std::vector<diagnosis::UnconfirmedLeave> all() const;
    bool contains(std::string_view name, const base::Endpoint& address) const;
    base::Status add(diagnosis::UnconfirmedLeave node);
    /// Forgets those whom their cluster does not miss any more.
    void prune(const diagnosis::ClusterStatus& status);

private:
    template <typename Predicate>
    void removeIf(Predicate predicate);

    std::string m_folder;
    /// With their files.
    std::vector<std::pair<std::string, diagnosis::UnconfirmedLeave>> m_nodes;
};

}  // namespace swimscope::session
