#pragma once

#include <cstdint>
#include <functional>
#include <memory>

#include "engine/events/event_record.h"
#include "engine/net/loop.h"
#include "engine/session/command.h"
#include "engine/session/lab.h"
#include "engine/session/lab/decision_log.h"
#include "engine/session/lab/frame_builder.h"
#include "engine/session/lab/frame_slot.h"
#include "engine/session/lab/lab_config.h"
#include "engine/session/lab/lab_run.h"

namespace swimscope::session {

/// The part of a lab that lives on the engine thread, simulated or live: lets its run go on in
/// slices, so that it looks at its commands every few milliseconds, reports what the viewpoint
/// hears, and makes pictures.
class LabEngine final : private LabRunListener {
public:
    using Sink = std::function<void(events::EventRecord)>;

    LabEngine(net::Loop& loop, LabConfig settings, Sink sink);
    ~LabEngine() override;

    /// Before the engine thread runs. An error is one sentence.
    base::Status bind();
    /// Makes the cluster.
    void start();
    void execute(swim::CommandId id, const SessionCommand& command);
    void execute(swim::CommandId id, const LabCommand& command);
    /// Ends at once, live nodes as if killed: calls `done`.
    void finish(const std::function<void()>& done);
    events::MemberListing memberListing() const;
    void countDropped(std::function<std::uint64_t()> dropped) { m_dropped = std::move(dropped); }
    /// Any thread.
    std::shared_ptr<const LabFrame> frame() const { return m_frames.get(); }

private:
    friend class LabCommandHandler;
    /// What was told last.
    struct LastReported {
        /// Which life of the viewpoint's host.
        std::uint32_t generation = 0;
        /// How far beliefs had changed, and how many hosts there were.
        std::uint64_t stateChanges = 0;
        std::size_t hosts = 0;
    };

    void onNodeEvent(sim::HostId observer, const events::SessionEvent& event) override;
    void report(events::SessionEvent event) override;
    void reply(swim::CommandId id, bool ok, base::LocalizedText text) override;
    void onSeek(base::Instant undoneFrom) override;
    void refresh() override;

    const sim::LabWorld& world() const { return m_run->world(); }
    /// Null when nobody runs at the viewpoint, and from everybody's.
    const swim::Node* viewpointNode() const;
    /// Which life of the viewpoint's host is looked from; 0 when none runs.
    std::uint32_t viewpointGeneration() const;
    /// Whoever was looked from has been restarted or has ended.
    void checkViewpointRestart();
    /// The lab is another one to look at.
    void announceViewpoint(events::ViewpointChanged change);
    void resync();
    void reportMetrics(swim::CommandId id = 0);
    void tick();
    void emitEvent(sim::HostId observer, events::SessionEvent event);

    void wake();
    void pump();
    void publishFrame();
    void schedule(base::Duration delay, std::function<void(LabEngine&)> work);

    net::Loop& m_loop;
    LabConfig m_config;
    Sink m_sink;
    std::function<std::uint64_t()> m_dropped = [] { return std::uint64_t{0}; };
    std::unique_ptr<LabRun> m_run;
    LabFrameBuilder m_frameBuilder;
    LabDecisionLog m_decisionLog;
    sim::HostId m_viewpoint = 1;
    std::shared_ptr<const LabInspection> m_inspection;
    LastReported m_reported;
    bool m_pumpScheduled = false;
    /// Something was done; the next picture does not wait.
    bool m_dirty = true;
    FrameSlot m_frames;
    /// Expires with the engine, for what is still planned then.
    std::shared_ptr<LabEngine*> m_self = std::make_shared<LabEngine*>(this);
};

}  // namespace swimscope::session
