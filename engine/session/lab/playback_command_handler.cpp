#include "engine/session/lab/playback_command_handler.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <utility>

#include "engine/session/limits.h"

namespace swimscope::session {

namespace {

std::string timeText(base::Instant instant) {
    return sim::formatExactSeconds(instant.time_since_epoch());
}

}  // namespace

void PlaybackCommandHandler::operator()(const ResumePlayback&) {
    m_run.setRunning(true);
    reply(true, base::phrase("playback resumed"));
}

void PlaybackCommandHandler::operator()(const PausePlayback&) {
    m_run.setRunning(false);
    m_run.m_listener.refresh();
    reply(true, base::phrase("playback paused at {0}", timeText(cluster().now())));
}

void PlaybackCommandHandler::operator()(const StepPlayback& step) {
    m_run.setRunning(false);
    const std::uint32_t count = std::clamp(step.count, 1u, kMaxSteps);
    const swim::Options& options = cluster().options().node;
    sim::RunGoal goal;
    switch (step.unit) {
        case StepPlayback::Unit::Event:
            goal.steps = cluster().stepCount() + count;
            break;
        case StepPlayback::Unit::ProbePeriod:
            goal.until = cluster().now() + options.probeInterval * count;
            break;
        case StepPlayback::Unit::GossipTick:
            goal.until = cluster().now() + options.gossipInterval * count;
            break;
    }
    m_run.m_task = SimulatedRun::Task{
        m_id, goal, /*isSeek=*/false, base::phrase("step completed"), sim::kNoBranch, std::nullopt};
}

void PlaybackCommandHandler::operator()(const SetSpeed& set) {
    if (!std::isfinite(set.factor) || set.factor < Pacer::kSlowest ||
        set.factor > Pacer::kFastest) {
        return reply(false, base::phrase("the speed must be between 0.1 and 100"));
    }
    m_run.m_pacer.setSpeed(set.factor, m_run.m_loop.now(), cluster().now());
    reply(true, base::phrase("speed changed"));
}

void PlaybackCommandHandler::operator()(const SeekTime& seek) {
    m_run.seekTo(m_id, seek.branch, {std::max(seek.to, base::Instant{})},
                 base::phrase("jumped to {0}", timeText(seek.to)));
}

void PlaybackCommandHandler::operator()(const SeekSteps& seek) {
    m_run.seekTo(m_id, sim::kNoBranch, {base::Instant::max(), seek.steps},
                 base::phrase("jumped to event {0}", seek.steps));
}

void PlaybackCommandHandler::operator()(const CancelSeek&) {
    m_run.cancelTask();
    reply(true, base::phrase("seek canceled"));
}

void PlaybackCommandHandler::operator()(const SwitchBranch& to) {
    const auto& branches = timeline().branches();
    if (to.branch < 1 || to.branch > branches.size()) {
        return reply(false, base::phrase("branch {0} does not exist", to.branch));
    }
    const sim::Branch& branch = branches[to.branch - 1];
    m_run.seekTo(m_id, to.branch, sim::RunGoal::fromPosition(branch.end),
                 base::phrase("switched to branch \"{0}\"", branch.name));
}

void PlaybackCommandHandler::operator()(const RenameBranch& rename) {
    const base::Status status = timeline().rename(rename.branch, rename.name);
    m_run.invalidateTimelineCache();
    reply(status, base::phrase("branch renamed to \"{0}\"", rename.name));
}

void PlaybackCommandHandler::operator()(const UndoAction&) {
    m_run.setRunning(false);
    m_run.startSeekTask(m_id, timeline().undo(), {}, base::phrase("action undone"));
}

void PlaybackCommandHandler::operator()(const RedoAction&) {
    m_run.setRunning(false);
    m_run.startSeekTask(m_id, timeline().redo(), {}, base::phrase("action redone"));
}

void PlaybackCommandHandler::operator()(const SaveRun& save) {
    m_run.cancelTask();
    const LabConfig& settings = m_run.m_config;
    const std::string text = sim::writeRun(sim::makeSavedRun(
        timeline().run(), timeline().branch().name, settings.run.script, settings.run.overrides));
    if (save.done) {
        save.done(text);
    }
    reply(true, base::phrase("run saved up to {0}", timeText(cluster().now())));
}

void PlaybackCommandHandler::operator()(const StartComparison& compare) {
    reply(m_run.m_background.startComparison(m_run.m_config.run, compare.options, timeline()),
          base::phrase("comparison started"));
}

void PlaybackCommandHandler::operator()(const StopComparison&) {
    m_run.m_background.stopComparison();
    reply(true, base::phrase("comparison stopped"));
}

void PlaybackCommandHandler::operator()(const TrackDissemination& follow) {
    m_run.m_background.startDisseminationRun(follow.mark, timeline());
    reply(true, base::phrase("dissemination tracking started"));
}

void PlaybackCommandHandler::operator()(const StartBroadcast& start) {
    // Make the text unique within the run. Nodes would treat a second broadcast with the same text
    // as a duplicate.
    const std::string text = "broadcast " + std::to_string(timeline().run().appliedCount() + 1);
    const base::Status status =
        m_run.applyAction(sim::Fault(sim::BroadcastText{start.host, base::toBytes(text)}));
    if (status) {
        m_run.m_background.startDisseminationRun(timeline().run().log().marks().back(), timeline());
    }
    reply(status, base::phrase("started broadcasting \"{0}\"", text));
}

void PlaybackCommandHandler::operator()(const StopTracking&) {
    m_run.m_background.stopDisseminationRun();
    reply(true, base::phrase("dissemination tracking stopped"));
}

void PlaybackCommandHandler::operator()(const StartTrace& trace) {
    if (trace.subject == sim::kNoHost || trace.subject > cluster().size() ||
        trace.to <= trace.from) {
        return reply(false, base::phrase("invalid node or time range"));
    }
    m_run.m_background.startTrace({trace.from, trace.to, trace.subject}, timeline());
    reply(true, base::phrase("message trace started"));
}

void PlaybackCommandHandler::operator()(const StopTrace&) {
    m_run.m_background.stopTrace();
    reply(true, base::phrase("message trace stopped"));
}

}  // namespace swimscope::session
