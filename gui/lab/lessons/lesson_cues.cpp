#include "gui/lab/lessons/lesson_cues.h"

#include <algorithm>
#include <map>
#include <utility>

#include "gui/models/lab/lab_model.h"

namespace swimscope::gui {

namespace {

bool startsGossip(sim::TimelineMarkKind kind) {
    return kind != sim::TimelineMarkKind::Killed && kind != sim::TimelineMarkKind::Leaving &&
           kind != sim::TimelineMarkKind::Message;
}

}  // namespace

LessonCues::LessonCues(LabModel& model, QObject* parent) : QObject(parent), m_model(model) {
    connect(&model, &LabModel::frameChanged, this, &LessonCues::onFrame);
}

void LessonCues::loadScript() {
    m_script = m_model.frame().script;
    m_marks = nullptr;
    m_cues.clear();
    m_lastTime = base::Instant(base::Duration(-1));
    m_speed = 1;
    m_seeking = false;
    m_pendingSeek.reset();
    if (m_script == nullptr) {
        return;
    }
    auto opening = sim::ShowViewCue::View::Map;
    bool hasCaptions = false;
    for (const sim::ScriptEntry& entry : m_script->entries) {
        hasCaptions = hasCaptions || std::holds_alternative<sim::Caption>(entry.content);
        if (const auto* cue = std::get_if<sim::Cue>(&entry.content)) {
            m_cues.push_back({entry.trigger ? kNotTriggered : entry.at, &entry});
            const auto* view = std::get_if<sim::ShowViewCue>(cue);
            opening = view != nullptr && entry.at == base::Instant{} ? view->view : opening;
        }
    }
    if (hasCaptions) {
        Q_EMIT viewRequested(opening);
    }
}

void LessonCues::onFrame() {
    const sim::LabFrame& frame = m_model.frame();
    if (frame.script != m_script) {
        loadScript();
    }
    if (frame.marks != m_marks) {
        m_marks = frame.marks;
        resolveStepTimes(m_cues, m_marks.get());
    }
    const base::Instant before = m_lastTime;
    m_lastTime = frame.now;
    // The timed commands (cues) of a lesson script, including speed changes, are not applied during
    // a seek. When the seek ends, set the playback speed that the script specifies for the new
    // time.
    if (std::exchange(m_seeking, frame.seekProgress.has_value()) && !m_seeking) {
        playAtSpeed(scriptedSpeed());
    }
    if (hasReachedSeekTarget()) {
        m_pendingSeek.reset();
        return applyLatestCues();
    }
    if (!frame.running || m_seeking) {
        return;
    }
    // Iterate over a copy, because applying a lesson command (cue) may deliver the next lab
    // snapshot and re-enter this code.
    const std::vector<LessonStep> cues = m_cues;
    for (const LessonStep& cue : cues) {
        if (cue.at > before && cue.at <= frame.now) {
            applyCue(std::get<sim::Cue>(cue.entry->content));
        }
    }
}

void LessonCues::applyCue(const sim::Cue& cue) {
    if (const auto* focus = std::get_if<sim::SelectNodeCue>(&cue)) {
        m_model.select({focus->host});
        Q_EMIT nodeSelected();
    } else if (const auto* seen = std::get_if<sim::ViewpointCue>(&cue)) {
        m_model.requestCommand(sim::SetViewpoint{seen->host});
    } else if (const auto* view = std::get_if<sim::ShowViewCue>(&cue)) {
        Q_EMIT viewRequested(view->view);
    } else if (const auto* play = std::get_if<sim::SpeedCue>(&cue)) {
        playAtSpeed(play->speed);
    } else if (const auto* mark = std::get_if<sim::HighlightCue>(&cue)) {
        highlightInformedNodes(mark->subject);
    } else {
        m_model.requestCommand(sim::PausePlayback{});
    }
}

void LessonCues::seekTo(base::Instant at) {
    m_pendingSeek = SeekRange{m_model.frame().now, at};
    m_model.requestCommand(sim::SeekTime{at});
}

bool LessonCues::hasReachedSeekTarget() const {
    return m_pendingSeek && !m_seeking &&
           (m_pendingSeek->to < m_pendingSeek->from ? m_lastTime < m_pendingSeek->from
                                                    : m_lastTime >= m_pendingSeek->to);
}

void LessonCues::applyLatestCues() {
    std::map<std::size_t, sim::Cue> last;
    for (const LessonStep& cue : m_cues) {
        const sim::Cue& current = std::get<sim::Cue>(cue.entry->content);
        const bool isVisual = !std::holds_alternative<sim::SpeedCue>(current) &&
                              !std::holds_alternative<sim::PauseCue>(current);
        if (isVisual && cue.at <= m_lastTime) {
            last.insert_or_assign(current.index(), current);
        }
    }
    for (const auto& [kind, cue] : last) {
        applyCue(cue);
    }
}

void LessonCues::playAtSpeed(double speed) {
    if (m_model.frame().speed == m_speed && speed != m_speed) {
        m_speed = speed;
        m_model.requestCommand(sim::SetSpeed{speed});
    }
}

double LessonCues::scriptedSpeed() const {
    double speed = 1;
    for (const LessonStep& cue : m_cues) {
        const auto* play = std::get_if<sim::SpeedCue>(&std::get<sim::Cue>(cue.entry->content));
        speed = play != nullptr && cue.at <= m_lastTime ? play->speed : speed;
    }
    return speed;
}

/// Highlights the nodes that have received the most recent gossip about `subject`.
void LessonCues::highlightInformedNodes(sim::HostId subject) {
    if (m_marks == nullptr) {
        return;
    }
    const auto last =
        std::find_if(m_marks->rbegin(), m_marks->rend(), [&](const sim::TimelineMark& mark) {
            return mark.host == subject && mark.at <= m_model.frame().now &&
                   startsGossip(mark.kind);
        });
    if (last != m_marks->rend()) {
        m_model.requestCommand(sim::TrackDissemination{*last});
    }
}

}  // namespace swimscope::gui

#include "moc_lesson_cues.cpp"
