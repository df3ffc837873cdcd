#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "engine/events/event_record.h"
#include "engine/net/loop.h"
#include "engine/net/timer_set.h"
#include "engine/session/command.h"
#include "engine/session/lab.h"
#include "engine/session/lab/decision_log.h"
#include "engine/session/lab/frame_builder.h"
#include "engine/session/lab/frame_slot.h"
#include "engine/session/lab/lab_config.h"
#include "engine/session/lab/lab_run.h"
#include "engine/sim/tracking/lab_status_tracker.h"

namespace swimscope::session {

/// Runs a simulated or live lab on the engine thread. It builds frames (snapshots for display) and
/// reports the events of the viewpoint node, from which the user views the lab. The run advances in
/// time slices, so that commands are handled within a few milliseconds.
class LabEngine final : private LabRunListener {
public:
    using Sink = std::function<void(events::EventRecord)>;

    LabEngine(net::Loop& loop, LabConfig settings, Sink sink);
    ~LabEngine() override;

    /// Binds the lab's sockets. Call this before the engine thread starts.
    base::Status bind();
    /// Creates the cluster and starts the run.
    void start();
    void execute(swim::CommandId id, const SessionCommand& command);
    void execute(swim::CommandId id, const LabCommand& command);
    /// Stops the lab immediately and calls `done`. Live nodes do not leave gracefully.
    void finish(const std::function<void()>& done);
    events::MemberListing memberListing() const;
    void setDroppedEventCounter(std::function<std::uint64_t()> dropped) {
        m_dropped = std::move(dropped);
    }
    /// Returns the latest frame. Thread-safe.
    std::shared_ptr<const LabFrame> frame() const { return m_frames.latest(); }

private:
    /// State at the time of the last report, used to detect changes.
    struct LastReportedState {
        /// Number of times that the viewpoint node (the node from which the user views the lab) has
        /// been started. A different value indicates a restart.
        std::uint32_t generation = 0;
        /// Number of member state changes across all nodes, and number of hosts. If either differs
        /// now, the combined member list is out of date.
        std::uint64_t stateChanges = 0;
        std::size_t hosts = 0;
    };

    void onNodeEvent(sim::HostId observer, const events::SessionEvent& event) override;
    void reportEvent(events::SessionEvent event) override;
    void reply(swim::CommandId id, bool ok, base::LocalizedText text) override;
    void onSeek(base::Instant undoneFrom) override;
    void refresh() override;

    // Commands. Each gets exactly one result, from these functions, from the LabRun when the
    // operation finishes, or from the target node.
    void dispatch(swim::CommandId id, const LabCommand& command);
    void dispatch(swim::CommandId id, const SessionCommand& command);
    void setViewpoint(swim::CommandId id, sim::HostId host);
    void inspectMessage(swim::CommandId id, std::uint64_t serial);
    void applyAction(swim::CommandId id, const sim::LabAction& action);
    /// Applies the fault that `makeFault` creates for the viewpoint node.
    template <typename MakeFault>
    void applyFaultToViewpoint(swim::CommandId id, MakeFault makeFault);
    /// Applies the fault that `makeFault` creates for the named host.
    template <typename MakeFault>
    void applyFaultToNode(swim::CommandId id, const std::string& name, MakeFault makeFault);
    void reportMembers(swim::CommandId id);
    void reportHealth(swim::CommandId id);
    /// Returns the viewpoint node's host. If the user views all nodes combined, replies with an
    /// error and returns kNoHost.
    sim::HostId requireViewpoint(swim::CommandId id);

    const sim::LabWorld& world() const { return m_run->world(); }
    /// Returns the node from which the user views the lab. Null if that node is not running or if
    /// the user views all nodes combined.
    const swim::Node* viewpointNode() const;
    /// Returns how many times the node from which the user views the lab has been started, or 0 if
    /// it is not running.
    std::uint32_t viewpointGeneration() const;
    /// If the node from which the user views the lab has restarted or stopped, reports that node
    /// and its cluster status again.
    void checkViewpointRestart();
    /// Reports from which node the user now views the lab, followed by the cluster status and the
    /// metrics.
    void announceViewpoint(events::ViewpointChanged change);
    /// Updates the cluster status from the complete member list.
    void applyMemberList();
    /// Reports the cluster status if it has changed.
    void reportStatus();
    void reportMetrics(swim::CommandId id = 0);
    void tick();
    void emitEvent(sim::HostId observer, events::SessionEvent event);

    void scheduleAdvance();
    void advance();
    void publishFrame();

    net::Loop& m_loop;
    LabConfig m_config;
    Sink m_sink;
    std::function<std::uint64_t()> m_dropped = [] { return std::uint64_t{0}; };
    std::unique_ptr<LabRun> m_run;
    LabFrameBuilder m_frameBuilder;
    LabDecisionLog m_decisionLog;
    sim::LabStatusTracker m_status;
    sim::HostId m_viewpoint = 1;
    std::shared_ptr<const LabInspection> m_inspection;
    LastReportedState m_reported;
    bool m_advanceScheduled = false;
    /// Set when the state has changed and a new frame is needed.
    bool m_dirty = true;
    FrameSlot m_frames;
    net::TimerSet m_timers{m_loop};
};

}  // namespace swimscope::session
