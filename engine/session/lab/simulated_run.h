#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "engine/net/loop.h"
#include "engine/session/lab/background_runs.h"
#include "engine/session/lab/lab_config.h"
#include "engine/session/lab/lab_run.h"
#include "engine/session/lab/pacer.h"
#include "engine/sim/timeline/timeline.h"

namespace swimscope::session {

/// Lab run that paces a simulation against the wall clock, on a timeline that can be rewound.
class SimulatedRun final : public LabRun {
public:
    /// All arguments must outlive the run.
    SimulatedRun(net::Loop& loop, const LabConfig& settings, LabRunListener& listener);
    ~SimulatedRun() override;

    bool isLive() const override { return false; }
    base::Status bind() override;
    void createWorld() override;
    void start() override;
    void close() override {}

    const sim::LabWorld& world() const override { return m_timeline->run().cluster(); }
    const sim::LabJournal& journal() const override { return m_timeline->run().log().journal(); }
    std::chrono::system_clock::time_point wallClockTime() const override;

    base::Status applyAction(const sim::LabAction& action) override;
    void executePlaybackCommand(swim::CommandId id, const LabCommand& command) override;
    bool supports(const SessionCommand& command) const override;
    void sendToNode(swim::CommandId id, sim::HostId host, const SessionCommand& command) override;

    void runTimeSlice() override;
    bool isRunning() const override { return m_running; }
    bool needsNewFrame() const override;
    bool isBusy() const override;
    void fillFrame(LabFrame& frame) override;

private:
    /// A step or seek operation in progress.
    struct Task {
        swim::CommandId id = 0;
        sim::RunGoal goal;
        bool isSeek = false;
        base::LocalizedText resultText;
        /// Branch (alternative history of the simulation) on which the seek started.
        sim::BranchId from = sim::kNoBranch;
        /// Hash of the event trace that the run must have when it reaches the target. Used to
        /// verify the replay of a saved run.
        std::optional<std::uint64_t> hash;
    };
    /// Measurement of the actual simulation speed.
    struct SpeedSample {
        base::Instant wall{};
        base::Instant at{};
        /// Set only if the simulation is slower than requested.
        std::optional<double> actualSpeed;
    };

    // Playback commands. Each gets exactly one result, immediately or when its task finishes.
    void execute(swim::CommandId id, const ResumePlayback&);
    void execute(swim::CommandId id, const PausePlayback&);
    void execute(swim::CommandId id, const StepPlayback& step);
    void execute(swim::CommandId id, const SetSpeed& set);
    void execute(swim::CommandId id, const SeekTime& seek);
    void execute(swim::CommandId id, const SeekSteps& seek);
    void execute(swim::CommandId id, const CancelSeek&);
    void execute(swim::CommandId id, const SwitchBranch& to);
    void execute(swim::CommandId id, const RenameBranch& rename);
    void execute(swim::CommandId id, const UndoAction&);
    void execute(swim::CommandId id, const RedoAction&);
    void execute(swim::CommandId id, const SaveRun& save);
    void execute(swim::CommandId id, const StartComparison& compare);
    void execute(swim::CommandId id, const StopComparison&);
    void execute(swim::CommandId id, const TrackDissemination& follow);
    void execute(swim::CommandId id, const StartBroadcast& broadcast);
    void execute(swim::CommandId id, const StartTrace& trace);
    void execute(swim::CommandId id, const StopTrace&);
    /// Ignores the other commands, which LabEngine handles.
    template <typename Other>
    void execute(swim::CommandId, const Other&) {}

    base::Instant now() const { return m_timeline->run().cluster().now(); }
    /// Cancels the step or seek in progress, if any, and resumes or pauses playback.
    void setRunning(bool running);
    void seekTo(swim::CommandId id, sim::BranchId branch, const sim::RunGoal& goal,
                base::LocalizedText resultText);
    void startSeekTask(swim::CommandId id, const base::Status& status, const sim::RunGoal& goal,
                       base::LocalizedText resultText);
    /// Cancels the step or seek in progress, if any.
    void cancelTask();
    void advance();
    void finishTask();
    void presentSavedRun();
    void finishSeek(const Task& task);
    void measureSpeed();
    /// Discards the cached timeline markers and branch list. Call this when the playback position,
    /// a branch name or the recorded actions change.
    void invalidateTimelineCache();

    net::Loop& m_loop;
    const LabConfig& m_config;
    LabRunListener& m_listener;
    std::unique_ptr<sim::Timeline> m_timeline;
    std::chrono::system_clock::time_point m_start;
    Pacer m_pacer;
    BackgroundRuns m_background;
    std::optional<Task> m_task;
    bool m_running = false;
    SpeedSample m_speedSample;
    /// Cached copies that successive frames share until invalidateTimelineCache().
    std::shared_ptr<const std::vector<sim::TimelineMark>> m_marks;
    std::shared_ptr<const std::vector<LabBranch>> m_branches;
};

}  // namespace swimscope::session
