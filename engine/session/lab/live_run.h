#pragma once

#include <memory>
#include <vector>

#include "engine/net/loop.h"
#include "engine/session/lab/external_node_monitor.h"
#include "engine/session/lab/lab_config.h"
#include "engine/session/lab/lab_run.h"
#include "engine/session/lab/live_lab_cluster.h"
#include "engine/session/lab/message_echo.h"

namespace swimscope::session {

/// Lab run with real nodes in real time. It cannot be paused or rewound.
class LiveRun final : public LabRun {
public:
    /// All arguments must outlive the run.
    LiveRun(net::Loop& loop, const LabConfig& settings, LabRunListener& listener);
    ~LiveRun() override;

    bool isLive() const override { return true; }
    base::Status bind() override;
    void createWorld() override {}
    void start() override;
    void close() override;

    const sim::LabWorld& world() const override { return m_cluster; }
    const sim::LabJournal& journal() const override { return m_cluster.journal(); }
    std::chrono::system_clock::time_point wallClockTime() const override {
        return std::chrono::system_clock::now();
    }

    base::Status applyAction(const sim::LabAction& action) override {
        return m_cluster.applyAction(action);
    }
    void executePlaybackCommand(swim::CommandId id, const LabCommand& command) override;
    bool supports(const SessionCommand& command) const override;
    void sendToNode(swim::CommandId id, sim::HostId host, const SessionCommand& command) override;

    void runTimeSlice() override { m_echo.sendQueuedEchoes(); }
    bool isRunning() const override { return true; }
    bool needsNewFrame() const override { return true; }
    bool isBusy() const override { return false; }
    void fillFrame(LabFrame& frame) override;

private:
    void onNodeEvent(sim::HostId host, apps::AppNode::AnyEvent event);
    /// Converts a session command to a command for the node on `host`.
    base::Result<swim::Command> toNodeCommand(sim::HostId host, const SessionCommand& command);

    const LabConfig& m_config;
    LabRunListener& m_listener;
    LiveCluster m_cluster;
    MessageEcho m_echo{m_cluster};
    ExternalNodeMonitor m_externalMonitor;
    std::shared_ptr<const LabJoinInfo> m_joinInfo;
    /// Cached copy of the timeline markers. Frames share the copy until the markers change.
    std::shared_ptr<const std::vector<sim::TimelineMark>> m_marks;
    std::shared_ptr<const std::vector<LabBranch>> m_noBranches =
        std::make_shared<const std::vector<LabBranch>>();
};

}  // namespace swimscope::session
