#include "engine/session/lab/simulated_run.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "engine/session/limits.h"

namespace swimscope::session {

namespace {

std::string formatInstant(base::Instant instant) {
    return sim::formatExactSeconds(instant.time_since_epoch());
}

}  // namespace

SimulatedRun::SimulatedRun(net::Loop& loop, const LabConfig& settings, LabRunListener& listener)
    : m_loop(loop), m_config(settings), m_listener(listener) {}

SimulatedRun::~SimulatedRun() = default;

base::Status SimulatedRun::bind() {
    m_start = std::chrono::system_clock::now();
    return {};
}

void SimulatedRun::createWorld() {
    m_timeline = std::make_unique<sim::Timeline>(m_config.script, m_config.run.actions);
    // Name the first branch of the timeline after the saved run. If the saved run has no name, the
    // rename fails and the branch keeps its default name.
    static_cast<void>(m_timeline->rename(1, m_config.run.name));
    m_timeline->setEventHandler([this](const events::EventRecord& report) {
        const auto* event = std::get_if<swim::Event>(&report.event);
        // Do not forward command results. They belong to commands that the simulator issued
        // internally to apply lab actions, and no caller waits for them.
        if (event != nullptr && !std::holds_alternative<swim::CommandResult>(*event)) {
            m_listener.onNodeEvent(report.observer, report.event);
        }
    });
}

void SimulatedRun::start() {
    if (m_config.settings.savedRun.empty()) {
        return setRunning(m_config.settings.running);
    }
    seekTo(0, 1, sim::RunGoal::fromPosition(m_config.run.end), {});
    if (m_task) {
        m_task->hash = m_config.run.hash;
    }
}

std::chrono::system_clock::time_point SimulatedRun::wallClockTime() const {
    return m_start + std::chrono::duration_cast<std::chrono::system_clock::duration>(
                         now().time_since_epoch());
}

base::Status SimulatedRun::applyAction(const sim::LabAction& action) {
    cancelTask();
    base::Status status = m_timeline->applyAction(action);
    invalidateTimelineCache();
    return status;
}

void SimulatedRun::executePlaybackCommand(swim::CommandId id, const LabCommand& command) {
    std::visit([this, id](const auto& alternative) { execute(id, alternative); }, command);
}

bool SimulatedRun::supports(const SessionCommand& command) const {
    return std::holds_alternative<JoinCommand>(command);
}

void SimulatedRun::sendToNode(swim::CommandId id, sim::HostId host, const SessionCommand& command) {
    sim::JoinHosts join{host, {}};
    for (const std::string& seed : std::get<JoinCommand>(command).seeds) {
        join.seeds.push_back(world().truth().find(seed));
        if (join.seeds.back() == sim::kNoHost) {
            return m_listener.reply(id, false, base::phrase("unknown node \"{0}\"", seed));
        }
    }
    const sim::Fault fault(std::move(join));
    m_listener.reply(id, applyAction(fault), base::verbatim(sim::formatAction(fault)));
}

bool SimulatedRun::needsNewFrame() const {
    return m_task || m_running || m_background.isBusy() || m_background.hasNewResults();
}

bool SimulatedRun::isBusy() const {
    const base::Instant due = m_pacer.targetTime(m_loop.now());
    const auto next = m_timeline->run().nextEventTime();
    return m_task || m_background.isBusy() || (m_running && due > now() && next && *next <= due);
}

void SimulatedRun::runTimeSlice() {
    if (m_task || m_running) {
        advance();
    }
    m_background.runTimeSlice(*m_timeline, m_loop);
    measureSpeed();
}

/// Advances playback, or the current step or seek, by one time slice.
void SimulatedRun::advance() {
    const base::Instant begin = m_loop.now();
    const sim::RunGoal goal = m_task ? m_task->goal : sim::RunGoal{m_pacer.targetTime(begin)};
    bool done = false;
    do {
        done = m_task && m_task->isSeek ? m_timeline->advanceSeek(kLabBudget)
                                        : m_timeline->advance(goal, kLabBudget);
    } while (!done && m_loop.now() - begin < kLabSlice);
    if (!m_task) {
        m_pacer.limitLag(m_loop.now(), now());
    } else if (done) {
        finishTask();
    }
}

void SimulatedRun::finishTask() {
    const Task task = *std::exchange(m_task, std::nullopt);
    if (task.isSeek) {
        finishSeek(task);
    } else {
        m_listener.refresh();
    }
    const std::uint64_t hash = m_timeline->run().cluster().traceHash();
    if (task.hash && *task.hash != hash) {
        m_listener.reportEvent(events::SessionNotice{
            events::SessionNotice::Severity::Error,
            base::phrase("The replay differs from the saved run: expected trace hash {0}, got {1}.",
                         sim::formatHash(*task.hash), sim::formatHash(hash))});
    } else if (task.hash) {
        m_listener.reportEvent(
            events::SessionNotice{events::SessionNotice::Severity::Info,
                                  base::phrase("The replay matches the saved run (trace hash {0}).",
                                               sim::formatHash(hash))});
    }
    if (task.id != 0) {
        m_listener.reply(task.id, true, task.resultText);
    }
    if (task.hash) {
        presentSavedRun();
    }
}

/// Rewinds a saved run after its verification, so that it can be played, and restores its
/// comparison.
void SimulatedRun::presentSavedRun() {
    if (!m_config.run.comparison.empty()) {
        if (auto status =
                m_background.startComparison(m_config.run, m_config.run.comparison, *m_timeline);
            !status) {
            m_listener.reportEvent(
                events::SessionNotice{events::SessionNotice::Severity::Error, status.error()});
        }
    }
    seekTo(0, 1, sim::RunGoal{base::Instant()}, {});
}

void SimulatedRun::cancelTask() {
    if (!m_task) {
        return;
    }
    const Task task = *std::exchange(m_task, std::nullopt);
    m_timeline->cancelSeek();
    if (task.isSeek) {
        finishSeek(task);
    }
    if (task.id != 0) {
        m_listener.reply(task.id, false, base::phrase("canceled before completion"));
    }
}

/// Notifies the listener when a seek has completed or was canceled.
void SimulatedRun::finishSeek(const Task& task) {
    invalidateTimelineCache();
    const auto& previousActions = m_timeline->branches()[task.from - 1].actions;
    const base::Instant divergence =
        sim::divergenceTime(previousActions, m_timeline->branch().actions);
    m_listener.onSeek(std::min(divergence, now() + std::chrono::nanoseconds(1)));
}

void SimulatedRun::seekTo(swim::CommandId id, sim::BranchId branch, const sim::RunGoal& goal,
                          base::LocalizedText resultText) {
    setRunning(false);
    const sim::BranchId target = branch == sim::kNoBranch ? m_timeline->branch().id : branch;
    startSeekTask(id, m_timeline->seek(target, goal), goal, std::move(resultText));
}

void SimulatedRun::startSeekTask(swim::CommandId id, const base::Status& status,
                                 const sim::RunGoal& goal, base::LocalizedText resultText) {
    if (!status) {
        return m_listener.reply(id, false, status.error());
    }
    m_task = Task{
        id, goal, /*isSeek=*/true, std::move(resultText), m_timeline->branch().id, std::nullopt};
    invalidateTimelineCache();
}

void SimulatedRun::setRunning(bool running) {
    cancelTask();
    m_running = running;
    m_speedSample = {m_loop.now(), now(), std::nullopt};
    m_pacer.setAnchor(m_speedSample.wall, m_speedSample.at);
}

void SimulatedRun::measureSpeed() {
    constexpr base::Duration kWindow = std::chrono::milliseconds(500);
    const base::Instant wall = m_loop.now();
    if (!m_running || wall - m_speedSample.wall < kWindow) {
        return;
    }
    const double speed =
        base::toSeconds(now() - m_speedSample.at) / base::toSeconds(wall - m_speedSample.wall);
    constexpr double kTolerance = 0.9;
    m_speedSample = {wall, now(),
                     speed < m_pacer.speed() * kTolerance ? std::optional(speed) : std::nullopt};
}

void SimulatedRun::invalidateTimelineCache() {
    m_marks = nullptr;
    m_branches = nullptr;
}

void SimulatedRun::fillFrame(LabFrame& frame) {
    const sim::Execution& run = m_timeline->run();
    const sim::Branch& branch = m_timeline->branch();
    frame.running = m_running;
    frame.speed = m_pacer.speed();
    frame.achievedSpeed = m_speedSample.actualSpeed;
    if (m_task && m_task->isSeek) {
        frame.seekProgress = m_timeline->seekProgress();
    }
    frame.hash = run.cluster().traceHash();
    frame.branch = branch.id;
    frame.canUndo = m_timeline->canUndo();
    frame.canRedo = m_timeline->canRedo();
    frame.end = std::max(branch.end.at, now());
    frame.recent = run.log().recentMessages().all();
    frame.lost = run.log().recentlyLost().all();
    frame.taskDone = run.player().isTaskDone();
    frame.problems = run.player().failures();
    frame.problems.insert(frame.problems.end(), run.problems().begin(), run.problems().end());
    if (frame.problems.size() > kMaxFrameProblems) {
        frame.problems.resize(kMaxFrameProblems);
    }
    if (m_marks == nullptr || m_marks->size() != branch.marks.size()) {
        m_marks = std::make_shared<const std::vector<sim::TimelineMark>>(branch.marks);
    }
    if (m_branches == nullptr) {
        auto branches = std::make_shared<std::vector<LabBranch>>();
        for (const sim::Branch& item : m_timeline->branches()) {
            branches->push_back(
                {item.id, item.parent, item.fork.at, item.end.at, item.name, item.actions});
        }
        m_branches = std::move(branches);
    }
    frame.marks = m_marks;
    frame.branches = m_branches;
    m_background.fillFrame(*m_timeline, m_loop.now(), frame);
}

void SimulatedRun::execute(swim::CommandId id, const ResumePlayback&) {
    setRunning(true);
    m_listener.reply(id, true, base::phrase("playback resumed"));
}

void SimulatedRun::execute(swim::CommandId id, const PausePlayback&) {
    setRunning(false);
    m_listener.refresh();
    m_listener.reply(id, true, base::phrase("playback paused at {0}", formatInstant(now())));
}

void SimulatedRun::execute(swim::CommandId id, const StepPlayback& step) {
    setRunning(false);
    const std::uint32_t count = std::clamp(step.count, 1u, kMaxSteps);
    const swim::Options& options = m_timeline->run().cluster().options().node;
    sim::RunGoal goal;
    switch (step.unit) {
        case StepPlayback::Unit::Event:
            goal.steps = m_timeline->run().cluster().stepCount() + count;
            break;
        case StepPlayback::Unit::ProbePeriod:
            goal.until = now() + options.probeInterval * count;
            break;
        case StepPlayback::Unit::GossipTick:
            goal.until = now() + options.gossipInterval * count;
            break;
    }
    m_task = Task{
        id, goal, /*isSeek=*/false, base::phrase("step completed"), sim::kNoBranch, std::nullopt};
}

void SimulatedRun::execute(swim::CommandId id, const SetSpeed& set) {
    if (!std::isfinite(set.factor) || set.factor < Pacer::kSlowest ||
        set.factor > Pacer::kFastest) {
        return m_listener.reply(id, false, base::phrase("the speed must be between 0.1 and 100"));
    }
    m_pacer.setSpeed(set.factor, m_loop.now(), now());
    m_listener.reply(id, true, base::phrase("speed changed"));
}

void SimulatedRun::execute(swim::CommandId id, const SeekTime& seek) {
    seekTo(id, seek.branch, {std::max(seek.to, base::Instant{})},
           base::phrase("jumped to {0}", formatInstant(seek.to)));
}

void SimulatedRun::execute(swim::CommandId id, const SeekSteps& seek) {
    seekTo(id, sim::kNoBranch, {base::Instant::max(), seek.steps},
           base::phrase("jumped to event {0}", seek.steps));
}

void SimulatedRun::execute(swim::CommandId id, const CancelSeek&) {
    cancelTask();
    m_listener.reply(id, true, base::phrase("seek canceled"));
}

void SimulatedRun::execute(swim::CommandId id, const SwitchBranch& to) {
    const auto& branches = m_timeline->branches();
    if (to.branch < 1 || to.branch > branches.size()) {
        return m_listener.reply(id, false, base::phrase("branch {0} does not exist", to.branch));
    }
    const sim::Branch& branch = branches[to.branch - 1];
    seekTo(id, to.branch, sim::RunGoal::fromPosition(branch.end),
           base::phrase("switched to branch \"{0}\"", branch.name));
}

void SimulatedRun::execute(swim::CommandId id, const RenameBranch& rename) {
    const base::Status status = m_timeline->rename(rename.branch, rename.name);
    invalidateTimelineCache();
    m_listener.reply(id, status, base::phrase("branch renamed to \"{0}\"", rename.name));
}

void SimulatedRun::execute(swim::CommandId id, const UndoAction&) {
    setRunning(false);
    startSeekTask(id, m_timeline->undo(), {}, base::phrase("action undone"));
}

void SimulatedRun::execute(swim::CommandId id, const RedoAction&) {
    setRunning(false);
    startSeekTask(id, m_timeline->redo(), {}, base::phrase("action redone"));
}

void SimulatedRun::execute(swim::CommandId id, const SaveRun& save) {
    cancelTask();
    sim::SavedRun run = sim::makeSavedRun(m_timeline->run(), m_timeline->branch().name,
                                          m_config.run.script, m_config.run.overrides);
    if (const sim::LabComparison* comparison = m_background.comparison()) {
        run.comparison = {comparison->options.begin(), comparison->options.end()};
    }
    if (save.done) {
        save.done(sim::writeRun(run));
    }
    m_listener.reply(id, true, base::phrase("run saved up to {0}", formatInstant(now())));
}

void SimulatedRun::execute(swim::CommandId id, const StartComparison& compare) {
    m_listener.reply(id, m_background.startComparison(m_config.run, compare.options, *m_timeline),
                     base::phrase("comparison started"));
}

void SimulatedRun::execute(swim::CommandId id, const StopComparison&) {
    m_background.stopComparison();
    m_listener.reply(id, true, base::phrase("comparison stopped"));
}

void SimulatedRun::execute(swim::CommandId id, const TrackDissemination& follow) {
    m_background.startDisseminationRun(follow.mark, *m_timeline);
    m_listener.reply(id, true, base::phrase("dissemination tracking started"));
}

void SimulatedRun::execute(swim::CommandId id, const StartBroadcast& broadcast) {
    // Make the text unique within the run. Nodes would treat a second broadcast with the same text
    // as a duplicate.
    const std::string text = "broadcast " + std::to_string(m_timeline->run().appliedCount() + 1);
    const base::Status status =
        applyAction(sim::Fault(sim::BroadcastText{broadcast.host, base::toBytes(text)}));
    if (status) {
        m_background.startDisseminationRun(m_timeline->run().log().marks().back(), *m_timeline);
    }
    m_listener.reply(id, status, base::phrase("started broadcasting \"{0}\"", text));
}

void SimulatedRun::execute(swim::CommandId id, const StartTrace& trace) {
    if (trace.subject == sim::kNoHost || trace.subject > m_timeline->run().cluster().size() ||
        trace.to <= trace.from) {
        return m_listener.reply(id, false, base::phrase("invalid node or time range"));
    }
    m_background.startTrace({trace.from, trace.to, trace.subject}, *m_timeline);
    m_listener.reply(id, true, base::phrase("message trace started"));
}

void SimulatedRun::execute(swim::CommandId id, const StopTrace&) {
    m_background.stopTrace();
    m_listener.reply(id, true, base::phrase("message trace stopped"));
}

}  // namespace swimscope::session
