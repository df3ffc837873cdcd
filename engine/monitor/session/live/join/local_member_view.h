#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "engine/monitor/session/live/monitor/cluster_monitor.h"
#include "engine/node/app_protocols/app_node.h"
#include "engine/node/swim/membership/member_table.h"

namespace swimscope::session {

/// Converts the local node's member list into the format of a polled member view, so that the
/// analyzer can compare it with the lists of other nodes. Passes the view to the ClusterMonitor.
class LocalMemberView {
public:
    /// Schedules a publication after a membership change. Changes within kEvaluateDelay are
    /// published together, and large lists are published less often.
    void handleChange(base::Instant now, const swim::MemberTable& table);
    /// Returns when publish() must be called, in addition to about once per second.
    std::optional<base::Instant> deadline() const { return m_deadline; }
    /// Publishes the member list if it is due.
    void publish(base::Instant now, app_protocols::AppNode& appNode, ClusterMonitor& monitor);
    /// Returns the local node's member list in the form of a poll response from `target`. The
    /// caller must pass the view on to the analyzer.
    poller::MemberViewRef makeView(base::Instant now, app_protocols::AppNode& appNode,
                                   const base::Endpoint& target);

private:
    bool isDue(base::Instant now, const swim::MemberTable& table) const;
    bool isUpToDate(const swim::MemberTable& table) const;
    poller::ViewRows makeRows(const swim::MemberTable& table);

    /// Updates m_order to match the members in `table`.
    void updateOrder(const swim::MemberTable& table);

    /// Table slots sorted by member name, and the rows last built from them.
    std::vector<swim::Slot> m_order;
    poller::ViewRows m_rows;
    /// Identifies the table that m_rows was built from, in case the local node has been replaced.
    std::weak_ptr<swim::SharedPools> m_pools;
    std::uint64_t m_lastChange = 0;
    base::Instant m_lastPublished{};
    std::optional<base::Instant> m_deadline;
};

}  // namespace swimscope::session
