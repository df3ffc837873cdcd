#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/recording/cluster_nodes.h"
#include "engine/monitor/recording/store/database.h"

namespace swimscope::recording::storage {

/// Writes the tables `nodes`, `node_tags` and `node_states` for one observed period, from the
/// differences between successive statuses. The last interval of each member is left open.
class NodeSummarizer {
public:
    /// `batch` must outlive the summarizer.
    explicit NodeSummarizer(Batch& batch) : m_batch(batch) {}

    /// `instant` is the session's time at `now`.
    void update(base::WallTime now, base::Instant instant, const diagnosis::ClusterStatus& status,
                const ClusterNodes::Exceptions& exceptions);
    std::size_t nodeCount() const { return m_members.size(); }

private:
    void compareMembers(base::WallTime now, const diagnosis::MemberStatuses& members,
                        bool isConnectionLost);
    void removeMember(base::WallTime now, const diagnosis::MemberStatus& member);
    void writeIdentity(const diagnosis::MemberStatus& member);
    /// Stores what a later session restores. The data of a foreign node is empty.
    void saveMember(base::WallTime now, const diagnosis::MemberStatus& member);
    void openInterval(base::WallTime now, std::string_view node, MemberState state);
    void closeInterval(base::WallTime now, std::string_view node);

    Batch& m_batch;
    diagnosis::MemberStatuses m_members;
    bool m_isConnectionLost = false;
    std::map<std::string, std::string, std::less<>> m_successors;
    ClusterNodes::Exceptions m_exceptions;
    bool m_hasOnlySwimscopeNodes = false;
    base::Instant m_instant{};
};

}  // namespace swimscope::recording::storage
