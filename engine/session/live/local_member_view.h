#pragma once

#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "engine/apps/app_node.h"
#include "engine/session/live/cluster_monitor.h"
#include "engine/swim/membership/member_table.h"

namespace swimscope::session {

/// Our own node's table in the words of a peek: a member is one more observer of its cluster. Hands
/// it to the watcher beside the node, and the node's keys too.
class LocalMemberView {
public:
    /// About once a second: hands on the table when it changed, and follows the keys. A large table
    /// is handed on less often.
    void publish(base::Instant now, apps::AppNode& appNode, ClusterMonitor& monitor);
    /// The table as an answer from `asked`, for whoever hands it on now.
    poller::MemberViewRef makeView(base::Instant now, apps::AppNode& appNode,
                                   const base::Endpoint& target);

private:
    bool isDue(base::Instant now, const swim::MemberTable& table) const;
    bool isUpToDate(const swim::MemberTable& table) const;
    poller::ViewRows makeRows(const swim::MemberTable& table);
    void syncKeys(const wire::Security& security, ClusterMonitor& monitor);

    /// Makes m_order what the node knows now.
    void updateOrder(const swim::MemberTable& table);

    /// The node's rows by name, and what was last made of them.
    std::vector<swim::Slot> m_order;
    poller::ViewRows m_rows;
    /// Of the table then: another node may have taken the place of ours since.
    std::weak_ptr<swim::SharedPools> m_pools;
    std::uint64_t m_lastChange = 0;
    base::Instant m_lastPublished{};
    /// As the watcher has them; it begins with those of the settings.
    std::vector<base::Bytes> m_keys;
    /// What comes in, and what goes out.
    std::pair<bool, bool> m_verifies{true, true};
};

}  // namespace swimscope::session
