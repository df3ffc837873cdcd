#include "gui/lab/lessons/lesson_guide.h"

#include <algorithm>
#include <tuple>

#include "gui/lab/lessons/lesson_text.h"
#include "gui/models/lab/lab_model.h"

namespace swimscope::gui {

namespace {

/// At high speed, the run may advance past a question before the pause takes effect. If it
/// overshoots by more than this duration, the guide seeks back to the question.
constexpr base::Duration kOvershoot = std::chrono::milliseconds(100);

/// Returns true if the assertion on the given script line failed.
bool hasAssertionFailed(const sim::LabFrame& frame, std::size_t line) {
    return std::any_of(frame.problems.begin(), frame.problems.end(),
                       [line](const base::Phrase& problem) {
                           return LessonText::parseLineNumber(problem.english()) == line;
                       });
}

}  // namespace

LessonGuide::LessonGuide(LabModel& model, QObject* parent) : QObject(parent), m_model(model) {
    connect(&model, &LabModel::frameChanged, this, &LessonGuide::onFrame);
    onFrame();
}

void LessonGuide::loadScript() {
    m_script = m_model.frame().script;
    m_steps.clear();
    m_assertions.clear();
    m_answers.clear();
    m_marks = nullptr;
    m_pauseReason = PauseReason::None;
    m_taskDone = false;
    m_lastTime = base::Instant(base::Duration(-1));
    if (m_script == nullptr) {
        return;
    }
    for (const sim::ScriptEntry& entry : m_script->entries) {
        if (std::holds_alternative<sim::ScriptAssertion>(entry.content)) {
            m_assertions.push_back(&entry);
        } else if (std::holds_alternative<sim::Caption>(entry.content) ||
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

const sim::ScriptEntry* LessonGuide::findReachedQuestion(base::Instant before,
                                                         base::Instant now) const {
    for (const LessonStep& step : m_steps) {
        const bool isQuestion = std::holds_alternative<sim::Prediction>(step.entry->content);
        if (isQuestion && step.at > before && step.at <= now &&
            !m_answers.contains(step.entry->line)) {
            return step.entry;
        }
    }
    return nullptr;
}

/// Considers only questions that the user answered, so that the run does not pause to explain a
/// skipped question.
const sim::Prediction* LessonGuide::findRevealedQuestion(base::Instant before,
                                                         base::Instant now) const {
    for (const LessonStep& step : m_steps) {
        const auto* prediction = std::get_if<sim::Prediction>(&step.entry->content);
        if (prediction != nullptr && prediction->answeredAt > before &&
            prediction->answeredAt <= now && m_answers.contains(step.entry->line)) {
            return prediction;
        }
    }
    return nullptr;
}

void LessonGuide::onFrame() {
    const sim::LabFrame& frame = m_model.frame();
    const bool scriptChanged = frame.script != m_script;
    if (scriptChanged) {
        loadScript();
    } else if (frame.marks != m_marks) {
        updateStepTimes();
    }
    // A lab on real sockets cannot be paused, and a seek should not stop at questions.
    const bool isPlaying = frame.running && !frame.live && !frame.seekProgress;
    const base::Instant before = m_lastTime;
    m_lastTime = frame.now;
    if (frame.now < before) {
        clearAnswersAfter(frame.now);
    }
    m_taskDone = isFinished() && (m_taskDone || frame.taskDone);
    if (m_pauseReason != PauseReason::None) {
        m_stopped = m_stopped || !frame.running;
        // The pause ends if the user resumed or seeked with other controls.
        const bool left =
            m_stopped && (frame.running || (!frame.seekProgress && !isAtPausePoint()));
        m_pauseReason = left ? PauseReason::None : m_pauseReason;
    } else if (isPlaying) {
        if (const sim::ScriptEntry* prediction = findReachedQuestion(before, frame.now)) {
            pauseAt(PauseReason::Question, prediction->at);
        } else if (const sim::Prediction* revealed = findRevealedQuestion(before, frame.now)) {
            pauseAt(PauseReason::Explanation, revealed->answeredAt);
        } else if (hasSteps() && isFinished() && before < base::Instant(m_script->duration)) {
            pauseAt(PauseReason::None, base::Instant(m_script->duration));
        }
    }
    if (const Progress now = progress(); scriptChanged || now != m_progress) {
        m_progress = now;
        Q_EMIT changed();
    }
}

bool LessonGuide::isAtPausePoint() const {
    const sim::ScriptEntry* prediction = questionEntry();
    return prediction != nullptr &&
           (isAwaitingAnswer() ? m_steps[step() - 1].at == prediction->at : isAnswerRevealed());
}

void LessonGuide::pauseAt(PauseReason reason, base::Instant at) {
    m_pauseReason = reason;
    m_stopped = false;
    if (m_model.frame().now - at > kOvershoot) {
        m_model.request(sim::SeekTime{at, sim::kNoBranch});
    } else {
        m_model.request(sim::PausePlayback{});
    }
}

bool LessonGuide::isFinished() const {
    return m_script != nullptr && m_model.frame().now >= base::Instant(m_script->duration);
}

const sim::Task* LessonGuide::task() const {
    return isFinished() && m_script->task ? &*m_script->task : nullptr;
}

std::size_t LessonGuide::step() const {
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
    const auto now = m_model.frame().now;
    const auto checked = std::count_if(m_assertions.begin(), m_assertions.end(),
                                       [now](const auto* entry) { return entry->at <= now; });
    return {step(),        static_cast<std::size_t>(checked),
            m_pauseReason, m_model.frame().problems.size(),
            isFinished(),  isAnswerRevealed(),
            m_taskDone};
}

void LessonGuide::clearAnswersAfter(base::Instant now) {
    for (const LessonStep& step : m_steps) {
        if (step.at > now) {
            m_answers.erase(step.entry->line);
        }
    }
}

const sim::Caption* LessonGuide::caption() const {
    for (std::size_t i = step(); i > 0; --i) {
        if (const auto* caption = std::get_if<sim::Caption>(&m_steps[i - 1].entry->content)) {
            return caption;
        }
    }
    return nullptr;
}

const sim::ScriptEntry* LessonGuide::questionEntry() const {
    for (std::size_t i = step(); i > 0; --i) {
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
    m_model.request(sim::ResumePlayback{});
    Q_EMIT changed();
}

std::vector<LessonGuide::PassedAssertion> LessonGuide::passedAssertions() const {
    std::vector<PassedAssertion> found;
    for (const sim::ScriptEntry* entry : m_assertions) {
        if (entry->at <= m_model.frame().now && !hasAssertionFailed(m_model.frame(), entry->line)) {
            found.push_back({entry->at, &std::get<sim::ScriptAssertion>(entry->content)});
        }
    }
    for (std::size_t i = 0; isFinished() && i < m_script->finalAssertions.size(); ++i) {
        const sim::ScriptEntry& entry = m_script->finalAssertions[i];
        if (!hasAssertionFailed(m_model.frame(), entry.line)) {
            found.push_back({base::Instant(m_script->duration),
                             &std::get<sim::ScriptAssertion>(entry.content)});
        }
    }
    return found;
}

std::size_t LessonGuide::assertionCount() const {
    return m_assertions.size() + (m_script != nullptr ? m_script->finalAssertions.size() : 0);
}

}  // namespace swimscope::gui

#include "moc_lesson_guide.cpp"
