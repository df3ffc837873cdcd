#pragma once

#include <chrono>

#include "engine/base/result.h"
#include "engine/events/event_record.h"
#include "engine/session/command.h"
#include "engine/session/lab.h"
#include "engine/sim/cluster/lab_world.h"
#include "engine/sim/tracking/lab_journal.h"

namespace swimscope::session {

/// Who hears what comes of a LabRun.
class LabRunListener {
public:
    virtual ~LabRunListener() = default;
    /// A node said it.
    virtual void onNodeEvent(sim::HostId observer, const events::SessionEvent& event) = 0;
    virtual void report(events::SessionEvent event) = 0;
    virtual void reply(swim::CommandId id, bool ok, base::LocalizedText text) = 0;
    void reply(swim::CommandId id, const base::Status& status, base::LocalizedText successText) {
        reply(id, static_cast<bool>(status),
              status ? std::move(successText) : base::LocalizedText(status.error()));
    }
    /// The world is another one. What was told to have happened at `undoneFrom` or later did not
    /// happen in it.
    virtual void onSeek(base::Instant undoneFrom) = 0;
    /// The figures and the table that were told last are not how things stand.
    virtual void refresh() = 0;
};

/// How the world of a lab comes about and goes on: a simulation, whose time can be stopped, sped up
/// and gone back in, or real nodes in the computer's own time. Lives on the engine thread.
class LabRun {
public:
    virtual ~LabRun() = default;

    virtual bool isLive() const = 0;
    /// Before the engine thread runs: what a live lab needs of the computer. An error is one
    /// sentence.
    virtual base::Status bind() = 0;
    /// Makes the world, which may take a while.
    virtual void create() = 0;
    virtual void begin() = 0;
    virtual void close() = 0;

    /// Once it has been made; a jump makes another one.
    virtual const sim::LabWorld& world() const = 0;
    virtual const sim::LabJournal& notes() const = 0;
    /// The world's time as a date.
    virtual std::chrono::system_clock::time_point date() const = 0;

    /// An error is one sentence, and nothing has been done.
    virtual base::Status applyAction(const sim::LabAction& action) = 0;
    /// Everything that is about time. Answers.
    virtual void control(swim::CommandId id, const LabCommand& command) = 0;
    /// Whether nodes can be asked that by their own commands, apart from interventions.
    virtual bool supports(const SessionCommand& command) const = 0;
    /// Answers, or lets the node.
    virtual void sendToNode(swim::CommandId id, sim::HostId host,
                            const SessionCommand& command) = 0;

    /// Goes on for a slice.
    virtual void work() = 0;
    /// Time passes by itself.
    virtual bool isRunning() const = 0;
    /// The next picture will show something else.
    virtual bool isChanging() const = 0;
    /// There is work that should not wait for the next picture.
    virtual bool isBusy() const = 0;
    /// Adds what only it knows: how time stands, marks, branches, what runs beside it.
    virtual void fillFrame(LabFrame& frame) = 0;
};

}  // namespace swimscope::session
