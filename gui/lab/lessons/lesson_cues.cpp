#include "gui/lab/lessons/lesson_cues.h"

#include <algorithm>
#include <map>
#include <utility>

#include "gui/models/lab_model.h"

namespace swimscope::gui {

namespace {

bool beginsNews(sim::MarkKind kind) {
    return kind != sim::MarkKind::Killed && kind != sim::MarkKind::Leaving &&
           kind != sim::MarkKind::Message;
}

}  // namespace

LessonCues::LessonCues(LabModel& model, QObject* parent) : QObject(parent), m_model(model) {
    connect(&model, &LabModel::frameChanged, this, &LessonCues::onFrame);
}

void LessonCues::learnScript() {
    m_script = m_model.frame().script;
    m_marks = nullptr;
    m_cues.clear();
    m_before = base::Instant(base::Duration(-1));
    m_speed = 1;
    m_jumps = false;
    m_way.reset();
    if (m_script == nullptr) {
        return;
    }
    auto opening = sim::ShowView::View::Map;
    bool tells = false;
    for (const sim::ScriptEntry& entry : m_script->entries) {
        tells = tells || std::holds_alternative<sim::Caption>(entry.what);
        if (const auto* cue = std::get_if<sim::Cue>(&entry.what)) {
            m_cues.push_back({entry.when ? kNeverYet : entry.at, &entry});
            const auto* view = std::get_if<sim::ShowView>(cue);
            opening = view != nullptr && entry.at == base::Instant{} ? view->view : opening;
        }
    }
    if (tells) {
        Q_EMIT viewWanted(opening);
    }
}

void LessonCues::onFrame() {
    const sim::LabFrame& frame = m_model.frame();
    if (frame.script != m_script) {
        learnScript();
    }
    if (frame.marks != m_marks) {
        m_marks = frame.marks;
        timeSteps(m_cues, m_marks.get());
    }
    const base::Instant before = m_before;
    m_before = frame.now;
    // In a jump nobody watches; where it ends, the speed is that of the place.
    if (std::exchange(m_jumps, frame.seeking.has_value()) && !m_jumps) {
        playAt(speedThere());
    }
    if (hasArrived()) {
        m_way.reset();
        return showPlace();
    }
    if (!frame.running || m_jumps) {
        return;
    }
    // Obeying one may bring the next frame.
    const std::vector<LessonStep> cues = m_cues;
    for (const LessonStep& cue : cues) {
        if (cue.at > before && cue.at <= frame.now) {
            obey(std::get<sim::Cue>(cue.entry->what));
        }
    }
}

void LessonCues::obey(const sim::Cue& cue) {
    if (const auto* look = std::get_if<sim::LookAt>(&cue)) {
        m_model.select({look->host});
        Q_EMIT looked();
    } else if (const auto* seen = std::get_if<sim::SeenBy>(&cue)) {
        m_model.request(sim::SetViewpoint{seen->host});
    } else if (const auto* view = std::get_if<sim::ShowView>(&cue)) {
        Q_EMIT viewWanted(view->view);
    } else if (const auto* play = std::get_if<sim::PlayAt>(&cue)) {
        playAt(play->speed);
    } else if (const auto* mark = std::get_if<sim::MarkKnowers>(&cue)) {
        markKnowers(mark->about);
    } else {
        m_model.request(sim::Halt{});
    }
}

void LessonCues::leadTo(base::Instant at) {
    m_way = Way{m_model.frame().now, at};
    m_model.request(sim::SeekTime{at});
}

bool LessonCues::hasArrived() const {
    return m_way && !m_jumps &&
           (m_way->to < m_way->from ? m_before < m_way->from : m_before >= m_way->to);
}

void LessonCues::showPlace() {
    std::map<std::size_t, sim::Cue> last;
    for (const LessonStep& cue : m_cues) {
        const sim::Cue& said = std::get<sim::Cue>(cue.entry->what);
        const bool shows = !std::holds_alternative<sim::PlayAt>(said) &&
                           !std::holds_alternative<sim::StopHere>(said);
        if (shows && cue.at <= m_before) {
            last.insert_or_assign(said.index(), said);
        }
    }
    for (const auto& [kind, cue] : last) {
        obey(cue);
    }
}

void LessonCues::playAt(double speed) {
    if (m_model.frame().speed == m_speed && speed != m_speed) {
        m_speed = speed;
        m_model.request(sim::SetSpeed{speed});
    }
}

double LessonCues::speedThere() const {
    double speed = 1;
    for (const LessonStep& cue : m_cues) {
        const auto* play = std::get_if<sim::PlayAt>(&std::get<sim::Cue>(cue.entry->what));
        speed = play != nullptr && cue.at <= m_before ? play->speed : speed;
    }
    return speed;
}

/// Of the news that began last.
void LessonCues::markKnowers(sim::HostId about) {
    if (m_marks == nullptr) {
        return;
    }
    const auto last = std::find_if(m_marks->rbegin(), m_marks->rend(), [&](const sim::Mark& mark) {
        return mark.host == about && mark.at <= m_model.frame().now && beginsNews(mark.kind);
    });
    if (last != m_marks->rend()) {
        m_model.request(sim::FollowDissemination{*last});
    }
}

}  // namespace swimscope::gui

#include "moc_lesson_cues.cpp"
