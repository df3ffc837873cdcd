#pragma once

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
    /// What our node tells; true when it is about what a member is.
    bool hear(const swim::Event& event);
    /// About once a second: hands on the table when it changed, and follows the keys. A table that
    /// takes long to read is handed on less often.
    void look(base::Instant now, dialect::DialectNode& dialectNode, ClusterWatch& watch);
    /// The table as an answer from `asked`, for whoever hands it on now.
    watch::ViewRef read(base::Instant now, dialect::DialectNode& dialectNode,
                        const base::Endpoint& asked);

private:
    bool due(base::Instant now) const;
    void followKeys(const wire::Security& security, ClusterWatch& watch);

    /// Makes m_order what the node knows now.
    void follow(const swim::MemberTable& table);

    /// The node's rows by name, and the answer that was last made of them.
    std::vector<swim::Slot> m_order;
    watch::ViewRef m_view;
    bool m_changed = true;
    base::Instant m_toldAt{};
    /// The last time that the table was handed on.
    base::Duration m_took{};
    /// As the watcher has them; it begins with those of the settings.
    std::vector<base::Bytes> m_keys;
    /// What comes in, and what goes out.
    std::pair<bool, bool> m_verifies{true, true};
};

}  // namespace swimscope::session
