#include "gui/lab/lessons/lesson_guide.h"

#include <algorithm>
#include <tuple>

#include "gui/models/lab/lab_model.h"

namespace swimscope::gui {

namespace {

/// A lesson pauses the simulation at captions and questions. If the simulation has already passed
/// such a point by more than this duration, it is rewound to that point.
constexpr base::Duration kOvershoot = std::chrono::milliseconds(100);

}  // namespace

LessonGuide::LessonGuide(LabModel& model, QObject* parent) : QObject(parent), m_model(model) {
    connect(&model, &LabModel::frameChanged, this, &LessonGuide::onFrame);
    onFrame();
}

void LessonGuide::loadScript() {
    m_script = m_model.frame().script;
    m_steps.clear();
    m_answers.clear();
    m_marks = nullptr;
    m_pauseReason = PauseReason::None;
    m_taskDone = false;
    m_lastTime = base::Instant(base::Duration(-1));
    if (m_script == nullptr) {
        return;
    }
    for (const sim::ScriptEntry& entry : m_script->entries) {
        if (std::holds_alternative<sim::Caption>(entry.content) ||
            std::holds_alternative<sim::Prediction>(entry.content)) {
            m_steps.push_back({entry.at, &entry});
        }
    }
    updateStepTimes();
}

void LessonGuide::updateStepTimes() {
    m_marks = m_model.frame().marks;
    resolveStepTimes(m_steps, m_marks.get());
}

std::optional<LessonGuide::Pause> LessonGuide::findPause(base::Instant before,
                                                         base::Instant now) const {
    std::optional<Pause> first;
    const auto consider = [&](base::Instant at, PauseReason reason) {
        if (at > before && at <= now &&
            (!first || std::tie(at, reason) < std::tie(first->at, first->reason))) {
            first = Pause{at, reason};
        }
    };
    for (const LessonStep& step : m_steps) {
        const auto* prediction = std::get_if<sim::Prediction>(&step.entry->content);
        if (prediction != nullptr && m_answers.contains(step.entry->line)) {
            // Pause to explain the correct answer only if the user answered the question.
            consider(prediction->answeredAt, PauseReason::Explanation);
        } else if (prediction != nullptr) {
            consider(step.at, PauseReason::Question);
        } else if (!m_autoPlay) {
            consider(step.at, PauseReason::Caption);
        }
    }
    if (!first && hasSteps()) {
        consider(base::Instant(m_script->duration), PauseReason::None);
    }
    return first;
}

void LessonGuide::onFrame() {
    const sim::LabFrame& frame = m_model.frame();
    const bool scriptChanged = frame.script != m_script;
    if (scriptChanged) {
        loadScript();
    } else if (frame.marks != m_marks) {
        updateStepTimes();
    }
    // A lab on real sockets cannot be paused, and a seek should not stop at captions or questions.
    const bool isPlaying = frame.running && !frame.live && !frame.seekProgress;
    const base::Instant before = m_lastTime;
    m_lastTime = frame.now;
    if (frame.now < before) {
        clearAnswersAfter(frame.now);
    }
    m_taskDone = isFinished() && (m_taskDone || frame.taskDone);
    if (m_pauseReason != PauseReason::None) {
        m_stopped = m_stopped || !frame.running;
        // The lesson's pause is over if the user has resumed the run or moved to another time, for
        // example with the playback bar.
        const bool left =
            m_stopped && (frame.running || (!frame.seekProgress && !isAtPausePoint()));
        m_pauseReason = left ? PauseReason::None : m_pauseReason;
    }
    if (m_pauseReason == PauseReason::None && isPlaying) {
        if (const auto pause = findPause(before, frame.now)) {
            startPause(*pause);
        }
    }
    if (const Progress now = progress(); scriptChanged || now != m_progress) {
        m_progress = now;
        Q_EMIT changed();
    }
}

bool LessonGuide::isAtPausePoint() const {
    if (isPausedAtCaption()) {
        return reachedStepCount() > 0 && m_steps[reachedStepCount() - 1].at == m_pauseTime;
    }
    const sim::ScriptEntry* prediction = questionEntry();
    return prediction != nullptr &&
           (isAwaitingAnswer() ? m_steps[reachedStepCount() - 1].at == prediction->at
                               : isAnswerRevealed());
}

void LessonGuide::startPause(const Pause& pause) {
    m_pauseReason = pause.reason;
    m_pauseTime = pause.at;
    m_stopped = false;
    // Above real-time speed, the simulation would run past the lesson's pause point before a pause
    // request takes effect. Seek to that point instead, as when the simulation has already passed
    // it.
    if (m_model.frame().speed > 1 || m_model.frame().now - pause.at > kOvershoot) {
        m_model.requestCommand(sim::SeekTime{pause.at, sim::kNoBranch});
    } else {
        m_model.requestCommand(sim::PausePlayback{});
    }
}

void LessonGuide::setAutoPlay(bool enabled) {
    m_autoPlay = enabled;
    if (enabled && isPausedAtCaption()) {
        resume();
    }
}

bool LessonGuide::isFinished() const {
    return m_script != nullptr && m_model.frame().now >= base::Instant(m_script->duration);
}

const sim::Task* LessonGuide::task() const {
    return isFinished() && m_script->task ? &*m_script->task : nullptr;
}

std::size_t LessonGuide::reachedStepCount() const {
    const auto now = m_model.frame().now;
    const auto later = std::find_if(m_steps.begin(), m_steps.end(),
                                    [now](const LessonStep& step) { return step.at > now; });
    return static_cast<std::size_t>(later - m_steps.begin());
}

std::optional<base::Instant> LessonGuide::stepTime(std::size_t step) const {
    const bool known = step < m_steps.size() && m_steps[step].at != kNotTriggered;
    return known ? std::optional(m_steps[step].at) : std::nullopt;
}

LessonGuide::Progress LessonGuide::progress() const {
    return {reachedStepCount(), m_pauseReason,      m_model.frame().problems.size(),
            isFinished(),       isAnswerRevealed(), m_taskDone};
}

void LessonGuide::clearAnswersAfter(base::Instant now) {
    for (const LessonStep& step : m_steps) {
        if (step.at > now) {
            m_answers.erase(step.entry->line);
        }
    }
}

const sim::Caption* LessonGuide::caption() const {
    for (std::size_t i = reachedStepCount(); i > 0; --i) {
        if (const auto* caption = std::get_if<sim::Caption>(&m_steps[i - 1].entry->content)) {
            return caption;
        }
    }
    return nullptr;
}

const sim::ScriptEntry* LessonGuide::questionEntry() const {
    for (std::size_t i = reachedStepCount(); i > 0; --i) {
        if (std::holds_alternative<sim::Prediction>(m_steps[i - 1].entry->content)) {
            return m_steps[i - 1].entry;
        }
    }
    return nullptr;
}

const sim::Prediction* LessonGuide::question() const {
    const sim::ScriptEntry* entry = questionEntry();
    return entry == nullptr ? nullptr : &std::get<sim::Prediction>(entry->content);
}

bool LessonGuide::isAnswerRevealed() const {
    const sim::Prediction* prediction = question();
    return prediction != nullptr && m_model.frame().now >= prediction->answeredAt;
}

std::optional<int> LessonGuide::answer() const {
    const sim::ScriptEntry* entry = questionEntry();
    const auto found = entry == nullptr ? m_answers.end() : m_answers.find(entry->line);
    return found == m_answers.end() ? std::nullopt : std::optional(found->second);
}

void LessonGuide::setAnswer(int choice) {
    if (const sim::ScriptEntry* entry = questionEntry()) {
        m_answers.try_emplace(entry->line, choice);
        Q_EMIT changed();
    }
}

void LessonGuide::resume() {
    m_pauseReason = PauseReason::None;
    m_model.requestCommand(sim::ResumePlayback{});
    Q_EMIT changed();
}

}  // namespace swimscope::gui

#include "moc_lesson_guide.cpp"
