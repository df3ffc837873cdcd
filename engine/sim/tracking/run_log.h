#pragma once

#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

#include "engine/sim/cluster/cluster.h"
#include "engine/sim/timeline/lab_action.h"
#include "engine/sim/tracking/lab_journal.h"
#include "engine/sim/tracking/recent_messages.h"

namespace swimscope::sim {

/// Listens to a simulated run and records its LabJournal and recent messages.
class RunLog final : public RunListener {
public:
    explicit RunLog(Cluster& cluster);
    ~RunLog() override;
    RunLog(const RunLog&) = delete;
    RunLog& operator=(const RunLog&) = delete;

    const LabJournal& journal() const { return m_journal; }
    const std::vector<TimelineMark>& marks() const { return m_journal.marks(); }
    const StateTally& stateTally() const { return m_journal.stateTally(); }
    const RecentMessages& recentMessages() const { return m_recent; }
    const RecentMessages& recentlyLost() const { return m_lost; }
    void setEventHandler(std::function<void(const events::EventRecord&)> handler) {
        m_eventHandler = std::move(handler);
    }

    void onEvent(const events::EventRecord& record) override;
    void onMessageSent(const MessageView& message) override;
    void onMessageLost(const MessageView& message) override;
    void onFaultApplied(base::Instant now, const Fault& fault) override;
    /// Adds a timeline mark if the user dropped or delayed a packet. Faults are recorded through
    /// the listener interface instead.
    void recordAction(const LabAction& action);

private:
    Cluster& m_cluster;
    LabJournal m_journal;
    RecentMessages m_recent;
    RecentMessages m_lost;
    std::function<void(const events::EventRecord&)> m_eventHandler;
};

}  // namespace swimscope::sim
