#include "gui/lab/timeline/time_requests.h"

#include <algorithm>

#include "gui/models/lab/lab_model.h"

namespace swimscope::gui {

void TimeRequests::toggleRunning() {
    if (m_model.frame().live) {
        return;
    }
    if (m_model.frame().running) {
        m_model.requestCommand(sim::PausePlayback{});
    } else {
        m_model.requestCommand(sim::ResumePlayback{});
    }
}

void TimeRequests::stepForward(Unit unit) {
    if (!m_model.frame().live) {
        m_model.requestCommand(sim::StepPlayback{unit, 1});
    }
}

void TimeRequests::stepBack(Unit unit) {
    const sim::LabFrame& frame = m_model.frame();
    if (unit != Unit::Event) {
        seek(frame.now - unitDuration(unit));
    } else if (!frame.live && frame.steps > 0) {
        m_model.requestCommand(sim::SeekSteps{frame.steps - 1});
    }
}

void TimeRequests::seekToEnd() {
    seek(m_model.frame().end);
}

void TimeRequests::seek(base::Instant to) {
    if (!m_model.frame().live) {
        m_model.requestCommand(sim::SeekTime{std::max(to, base::Instant{}), sim::kNoBranch});
    }
}

base::Duration TimeRequests::unitDuration(Unit unit) const {
    const auto& script = m_model.frame().script;
    const swim::Options& options = script != nullptr ? script->cluster.node : swim::Options{};
    switch (unit) {
        case Unit::Event:
            return {};
        case Unit::ProbePeriod:
            return options.probeInterval;
        case Unit::GossipTick:
            return options.gossipInterval;
    }
    return {};
}

}  // namespace swimscope::gui
