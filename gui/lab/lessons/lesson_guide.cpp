#include "gui/lab/lessons/lesson_guide.h"

#include <algorithm>
#include <tuple>

#include "gui/lab/lessons/lesson_text.h"
#include "gui/models/lab_model.h"

namespace swimscope::gui {

namespace {

/// A run that goes fast is beyond its question before it can be stopped; from here on it is taken
/// back to it.
constexpr base::Duration kOvershoot = std::chrono::milliseconds(100);

/// The claim of that line did not hold.
bool failed(const sim::LabFrame& frame, std::size_t line) {
    return std::any_of(frame.problems.begin(), frame.problems.end(),
                       [line](const base::Sentence& problem) {
                           return LessonText::lineOf(problem.english()) == line;
                       });
}

}  // namespace

LessonGuide::LessonGuide(LabModel& model, QObject* parent) : QObject(parent), m_model(model) {
    connect(&model, &LabModel::frameChanged, this, &LessonGuide::onFrame);
    onFrame();
}

void LessonGuide::learnScript() {
    m_script = m_model.frame().script;
    m_told.clear();
    m_claims.clear();
    m_answers.clear();
    m_marks = nullptr;
    m_hold = Hold::None;
    m_taskDone = false;
    m_before = base::Instant(base::Duration(-1));
    if (m_script == nullptr) {
        return;
    }
    for (const sim::ScriptEntry& entry : m_script->entries) {
        if (std::holds_alternative<sim::Claim>(entry.what)) {
            m_claims.push_back(&entry);
        } else if (std::holds_alternative<sim::Caption>(entry.what) ||
                   std::holds_alternative<sim::Prediction>(entry.what)) {
            m_told.push_back({entry.at, &entry});
        }
    }
    learnTimes();
}

void LessonGuide::learnTimes() {
    m_marks = m_model.frame().marks;
    timeSteps(m_told, m_marks.get());
}

const sim::ScriptEntry* LessonGuide::reached(base::Instant before, base::Instant now) const {
    for (const LessonStep& step : m_told) {
        const bool asks = std::holds_alternative<sim::Prediction>(step.entry->what);
        if (asks && step.at > before && step.at <= now && !m_answers.contains(step.entry->line)) {
            return step.entry;
        }
    }
    return nullptr;
}

/// Who predicted nothing is not stopped for reasons.
const sim::Prediction* LessonGuide::judged(base::Instant before, base::Instant now) const {
    for (const LessonStep& step : m_told) {
        const auto* asked = std::get_if<sim::Prediction>(&step.entry->what);
        if (asked != nullptr && asked->answered > before && asked->answered <= now &&
            m_answers.contains(step.entry->line)) {
            return asked;
        }
    }
    return nullptr;
}

void LessonGuide::onFrame() {
    const sim::LabFrame& frame = m_model.frame();
    const bool another = frame.script != m_script;
    if (another) {
        learnScript();
    } else if (frame.marks != m_marks) {
        learnTimes();
    }
    // On real sockets nothing can be stopped, and in a jump nobody watches.
    const bool plays = frame.running && !frame.live && !frame.seeking;
    const base::Instant before = m_before;
    m_before = frame.now;
    if (frame.now < before) {
        forgetAnswersAfter(frame.now);
    }
    m_taskDone = over() && (m_taskDone || frame.taskDone);
    if (m_hold != Hold::None) {
        m_stopped = m_stopped || !frame.running;
        // Somebody ran it on by other means, or went elsewhere.
        const bool left = m_stopped && (frame.running || (!frame.seeking && !standsAtHold()));
        m_hold = left ? Hold::None : m_hold;
    } else if (plays) {
        if (const sim::ScriptEntry* asked = reached(before, frame.now)) {
            hold(Hold::Question, asked->at);
        } else if (const sim::Prediction* told = judged(before, frame.now)) {
            hold(Hold::Verdict, told->answered);
        } else if (tells() && over() && before < base::Instant(m_script->duration)) {
            hold(Hold::None, base::Instant(m_script->duration));
        }
    }
    if (const Standing now = standing(); another || now != m_standing) {
        m_standing = now;
        Q_EMIT changed();
    }
}

bool LessonGuide::standsAtHold() const {
    const sim::ScriptEntry* asked = questionEntry();
    return asked != nullptr && (waits() ? m_told[step() - 1].at == asked->at : answered());
}

void LessonGuide::hold(Hold what, base::Instant at) {
    m_hold = what;
    m_stopped = false;
    if (m_model.frame().now - at > kOvershoot) {
        m_model.request(sim::SeekTime{at, sim::kNoBranch});
    } else {
        m_model.request(sim::Halt{});
    }
}

bool LessonGuide::over() const {
    return m_script != nullptr && m_model.frame().now >= base::Instant(m_script->duration);
}

const sim::Task* LessonGuide::task() const {
    return over() && m_script->task ? &*m_script->task : nullptr;
}

std::size_t LessonGuide::step() const {
    const auto now = m_model.frame().now;
    const auto later = std::find_if(m_told.begin(), m_told.end(),
                                    [now](const LessonStep& step) { return step.at > now; });
    return static_cast<std::size_t>(later - m_told.begin());
}

std::optional<base::Instant> LessonGuide::timeOf(std::size_t step) const {
    const bool known = step < m_told.size() && m_told[step].at != kNeverYet;
    return known ? std::optional(m_told[step].at) : std::nullopt;
}

LessonGuide::Standing LessonGuide::standing() const {
    const auto now = m_model.frame().now;
    const auto checked = std::count_if(m_claims.begin(), m_claims.end(),
                                       [now](const auto* entry) { return entry->at <= now; });
    return {step(),    static_cast<std::size_t>(checked),
            m_hold,    m_model.frame().problems.size(),
            over(),    answered(),
            m_taskDone};
}

void LessonGuide::forgetAnswersAfter(base::Instant now) {
    for (const LessonStep& step : m_told) {
        if (step.at > now) {
            m_answers.erase(step.entry->line);
        }
    }
}

const sim::Caption* LessonGuide::caption() const {
    for (std::size_t i = step(); i > 0; --i) {
        if (const auto* caption = std::get_if<sim::Caption>(&m_told[i - 1].entry->what)) {
            return caption;
        }
    }
    return nullptr;
}

const sim::ScriptEntry* LessonGuide::questionEntry() const {
    for (std::size_t i = step(); i > 0; --i) {
        if (std::holds_alternative<sim::Prediction>(m_told[i - 1].entry->what)) {
            return m_told[i - 1].entry;
        }
    }
    return nullptr;
}

const sim::Prediction* LessonGuide::question() const {
    const sim::ScriptEntry* entry = questionEntry();
    return entry == nullptr ? nullptr : &std::get<sim::Prediction>(entry->what);
}

bool LessonGuide::answered() const {
    const sim::Prediction* asked = question();
    return asked != nullptr && m_model.frame().now >= asked->answered;
}

std::optional<int> LessonGuide::answer() const {
    const sim::ScriptEntry* entry = questionEntry();
    const auto found = entry == nullptr ? m_answers.end() : m_answers.find(entry->line);
    return found == m_answers.end() ? std::nullopt : std::optional(found->second);
}

void LessonGuide::answerWith(int choice) {
    if (const sim::ScriptEntry* entry = questionEntry()) {
        m_answers.try_emplace(entry->line, choice);
        Q_EMIT changed();
    }
}

void LessonGuide::playOn() {
    m_hold = Hold::None;
    m_model.request(sim::GoOn{});
    Q_EMIT changed();
}

std::vector<LessonGuide::Held> LessonGuide::held() const {
    std::vector<Held> found;
    for (const sim::ScriptEntry* entry : m_claims) {
        if (entry->at <= m_model.frame().now && !failed(m_model.frame(), entry->line)) {
            found.push_back({entry->at, &std::get<sim::Claim>(entry->what)});
        }
    }
    for (std::size_t i = 0; over() && i < m_script->atTheEnd.size(); ++i) {
        const sim::ScriptEntry& entry = m_script->atTheEnd[i];
        if (!failed(m_model.frame(), entry.line)) {
            found.push_back({base::Instant(m_script->duration), &std::get<sim::Claim>(entry.what)});
        }
    }
    return found;
}

std::size_t LessonGuide::claims() const {
    return m_claims.size() + (m_script != nullptr ? m_script->atTheEnd.size() : 0);
}

}  // namespace swimscope::gui

#include "moc_lesson_guide.cpp"
