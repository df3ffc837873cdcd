#pragma once

#include <chrono>

#include "engine/base/result.h"
#include "engine/observe/report.h"
#include "engine/session/command.h"
#include "engine/session/lab.h"
#include "engine/sim/cluster/lab_world.h"
#include "engine/sim/timeline/notes.h"

namespace swimscope::session {

/// Who hears what comes of a LabRun.
class LabAudience {
public:
    virtual ~LabAudience() = default;
    /// A node said it.
    virtual void heard(sim::HostId observer, const observe::Event& event) = 0;
    virtual void report(observe::Event event) = 0;
    virtual void answer(swim::CommandId id, bool ok, base::Words text) = 0;
    void answer(swim::CommandId id, const base::Status& status, base::Words done) {
        answer(id, static_cast<bool>(status),
               status ? std::move(done) : base::Words(status.error()));
    }
    /// The world is another one. What was told to have happened at `undoneFrom` or later did not
    /// happen in it.
    virtual void jumped(base::Instant undoneFrom) = 0;
    /// The figures and the table that were told last are not how things stand.
    virtual void catchUp() = 0;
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
    virtual void make() = 0;
    virtual void begin() = 0;
    virtual void close() = 0;

    /// Once it has been made; a jump makes another one.
    virtual const sim::LabWorld& world() const = 0;
    virtual const sim::Notes& notes() const = 0;
    /// The world's time as a date.
    virtual std::chrono::system_clock::time_point date() const = 0;

    /// An error is one sentence, and nothing has been done.
    virtual base::Status intervene(const sim::Intervention& intervention) = 0;
    /// Everything that is about time. Answers.
    virtual void control(swim::CommandId id, const LabCommand& command) = 0;
    /// Whether nodes can be asked that by their own commands, apart from interventions.
    virtual bool takes(const Command& command) const = 0;
    /// Answers, or lets the node.
    virtual void ask(swim::CommandId id, sim::HostId host, const Command& command) = 0;

    /// Goes on for a slice.
    virtual void work() = 0;
    /// Time passes by itself.
    virtual bool isRunning() const = 0;
    /// The next picture will show something else.
    virtual bool isChanging() const = 0;
    /// There is work that should not wait for the next picture.
    virtual bool isBusy() const = 0;
    /// Adds what only it knows: how time stands, marks, branches, what runs beside it.
    virtual void show(LabFrame& frame) = 0;
};

}  // namespace swimscope::session
