#pragma once

#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "engine/dialect/dialect_node.h"
#include "engine/session/live/cluster_watch.h"
#include "engine/swim/member_table.h"

namespace swimscope::session {

/// Our own node's table in the words of a peek: a member is one more observer of its cluster. Hands
/// it to the watcher beside the node, and the node's keys too.
class NodeTable {
public:
    /// About once a second: hands on the table when it changed, and follows the keys. A large table
    /// is handed on less often.
    void look(base::Instant now, dialect::DialectNode& dialectNode, ClusterWatch& watch);
    /// The table as an answer from `asked`, for whoever hands it on now.
    watch::ViewRef read(base::Instant now, dialect::DialectNode& dialectNode,
                        const base::Endpoint& asked);

private:
    bool due(base::Instant now, const swim::MemberTable& table) const;
    bool isTold(const swim::MemberTable& table) const;
    watch::Rows rowsOf(const swim::MemberTable& table);
    void followKeys(const wire::Security& security, ClusterWatch& watch);

    /// Makes m_order what the node knows now.
    void follow(const swim::MemberTable& table);

    /// The node's rows by name, and what was last made of them.
    std::vector<swim::Slot> m_order;
    watch::Rows m_rows;
    /// Of the table then: another node may have taken the place of ours since.
    std::weak_ptr<swim::SharedPools> m_pools;
    std::uint64_t m_lastChange = 0;
    base::Instant m_toldAt{};
    /// As the watcher has them; it begins with those of the settings.
    std::vector<base::Bytes> m_keys;
    /// What comes in, and what goes out.
    std::pair<bool, bool> m_verifies{true, true};
};

}  // namespace swimscope::session
