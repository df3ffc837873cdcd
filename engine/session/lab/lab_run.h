#pragma once

#include <chrono>

#include "engine/base/result.h"
#include "engine/events/event_record.h"
#include "engine/session/command.h"
#include "engine/session/lab.h"
#include "engine/sim/cluster/lab_world.h"
#include "engine/sim/tracking/lab_journal.h"

namespace swimscope::session {

/// Receives the events and command results of a LabRun.
class LabRunListener {
public:
    virtual ~LabRunListener() = default;
    /// Called for each event that a node emits.
    virtual void onNodeEvent(sim::HostId observer, const events::SessionEvent& event) = 0;
    virtual void reportEvent(events::SessionEvent event) = 0;
    virtual void reply(swim::CommandId id, bool ok, base::LocalizedText text) = 0;
    void reply(swim::CommandId id, const base::Status& status, base::LocalizedText successText) {
        reply(id, static_cast<bool>(status),
              status ? std::move(successText) : base::LocalizedText(status.error()));
    }
    /// Called after a seek (a jump to another simulation time) has replaced the lab's nodes and
    /// network. Events already reported with a time at or after `undoneFrom` are no longer valid.
    virtual void onSeek(base::Instant undoneFrom) = 0;
    /// Called when the last reported metrics and cluster status are out of date.
    virtual void refresh() = 0;
};

/// Creates and advances the world of a lab, that is, its nodes and network. The world is either a
/// simulation or a set of real nodes that run in real time. A simulation can be paused, sped up and
/// rewound. Runs on the engine thread.
class LabRun {
public:
    virtual ~LabRun() = default;

    virtual bool isLive() const = 0;
    /// Binds the sockets of a live lab. Call this before the engine thread starts.
    virtual base::Status bind() = 0;
    /// Creates the lab's nodes and network. This can be slow for a large cluster.
    virtual void createWorld() = 0;
    virtual void start() = 0;
    virtual void close() = 0;

    /// Returns the world (the lab's nodes and network). Valid after createWorld(). A seek replaces
    /// the world.
    virtual const sim::LabWorld& world() const = 0;
    virtual const sim::LabJournal& journal() const = 0;
    /// Returns the lab's current time, which may be virtual, as a wall-clock time.
    virtual std::chrono::system_clock::time_point wallClockTime() const = 0;

    /// Applies a lab action, such as killing a node or cutting a link. On error the lab is
    /// unchanged.
    virtual base::Status applyAction(const sim::LabAction& action) = 0;
    /// Executes a playback command, such as pause, step or seek, and reports its result.
    virtual void executePlaybackCommand(swim::CommandId id, const LabCommand& command) = 0;
    /// Returns true if sendToNode() supports the command. Does not cover commands that are
    /// converted to lab actions, such as killing a node, because those go through applyAction().
    virtual bool supports(const SessionCommand& command) const = 0;
    /// Passes a command to the node on `host`. The run or the node reports the result.
    virtual void sendToNode(swim::CommandId id, sim::HostId host,
                            const SessionCommand& command) = 0;

    /// Advances the run by one time slice.
    virtual void runTimeSlice() = 0;
    /// Returns true if time is advancing, false if the run is paused.
    virtual bool isRunning() const = 0;
    /// Returns true if the next frame will differ from the last one.
    virtual bool needsNewFrame() const = 0;
    /// Returns true if there is work that should not wait for the next frame.
    virtual bool isBusy() const = 0;
    /// Adds the run's own state to `frame`, the snapshot for display: playback state, timeline
    /// events, alternative histories (branches) and the results of auxiliary simulations.
    virtual void fillFrame(LabFrame& frame) = 0;
};

}  // namespace swimscope::session
