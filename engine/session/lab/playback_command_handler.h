#pragma once

#include "engine/session/lab/simulated_run.h"

namespace swimscope::session {

/// Executes one playback command on a simulation: run, pause, seek, manage alternative histories
/// (branches) or control an auxiliary simulation such as a comparison run. Each command gets
/// exactly one result, immediately or when the operation finishes.
class PlaybackCommandHandler {
public:
    PlaybackCommandHandler(SimulatedRun& run, swim::CommandId id) : m_run(run), m_id(id) {}

    void operator()(const ResumePlayback& resume);
    void operator()(const PausePlayback& halt);
    void operator()(const StepPlayback& step);
    void operator()(const SetSpeed& set);
    void operator()(const SeekTime& seek);
    void operator()(const SeekSteps& seek);
    void operator()(const CancelSeek& cancel);
    void operator()(const SwitchBranch& to);
    void operator()(const RenameBranch& rename);
    void operator()(const UndoAction& undo);
    void operator()(const RedoAction& redo);
    void operator()(const SaveRun& save);
    void operator()(const StartComparison& compare);
    void operator()(const StopComparison& stop);
    void operator()(const TrackDissemination& follow);
    void operator()(const StartBroadcast& start);
    void operator()(const StopTracking& stop);
    void operator()(const StartTrace& trace);
    void operator()(const StopTrace& stop);
    /// Ignores all other commands, which LabCommandHandler has already handled.
    template <typename Other>
    void operator()(const Other&) {}

private:
    sim::Timeline& timeline() { return *m_run.m_timeline; }
    const sim::Cluster& cluster() { return timeline().run().cluster(); }
    void reply(bool ok, base::LocalizedText text) {
        m_run.m_listener.reply(m_id, ok, std::move(text));
    }
    void reply(const base::Status& status, base::LocalizedText successText) {
        m_run.m_listener.reply(m_id, status, std::move(successText));
    }

    SimulatedRun& m_run;
    swim::CommandId m_id;
};

}  // namespace swimscope::session
