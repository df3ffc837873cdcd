#pragma once

#include <QObject>
#include <map>
#include <memory>
#include <optional>
#include <tuple>
#include <vector>

#include "gui/lab/lessons/lesson_steps.h"

namespace swimscope::gui {

class LabModel;

/// Tracks progress through a lesson script: the current caption, the open question and the passed
/// assertions. Pauses the run at each question so that the user can predict what happens, and again
/// when the answer is revealed so that the user can read the explanation.
class LessonGuide final : public QObject {
    Q_OBJECT

public:
    explicit LessonGuide(LabModel& model, QObject* parent = nullptr);

    /// Returns the current script, or null if there is none.
    const sim::Script* script() const { return m_script.get(); }
    /// Returns true if the script has captions or questions.
    bool hasSteps() const { return !m_steps.empty(); }
    /// Returns the number of steps (captions and questions) reached so far.
    std::size_t step() const;
    std::size_t stepCount() const { return m_steps.size(); }
    /// Returns the time of a step, or nullopt if the step is triggered by an event that has not
    /// occurred yet.
    std::optional<base::Instant> stepTime(std::size_t step) const;
    /// Returns the current caption, or null before the first one.
    const sim::Caption* caption() const;
    /// Returns the most recent question, or null before the first one.
    const sim::Prediction* question() const;
    /// Returns true while the run is paused for an answer to question().
    bool isAwaitingAnswer() const { return m_pauseReason == PauseReason::Question; }
    /// Returns true while the run is paused to show the explanation of the answer.
    bool isShowingExplanation() const { return m_pauseReason == PauseReason::Explanation; }
    /// Returns true once the run has reached the time that reveals the answer to question().
    bool isAnswerRevealed() const;
    /// Returns the user's choice for question(), or nullopt if there is none. Seeking back to
    /// before a question clears its answer.
    std::optional<int> answer() const;
    void setAnswer(int choice);
    /// Resumes the run, whether or not the question was answered.
    void resume();
    struct PassedAssertion {
        base::Instant at{};
        const sim::ScriptAssertion* assertion = nullptr;
    };
    /// Returns the assertions that have been checked so far and passed, oldest first.
    std::vector<PassedAssertion> passedAssertions() const;
    /// Returns true once the run has reached the end of the script.
    bool isFinished() const;
    /// Returns the exercise that follows the lesson, or null if there is none or the lesson has not
    /// finished.
    const sim::Task* task() const;
    /// Returns true if the task has been completed, even if its condition no longer holds.
    bool isTaskDone() const { return m_taskDone; }
    /// Returns the number of assertions in the script, including those checked at the end.
    std::size_t assertionCount() const;

Q_SIGNALS:
    /// Emitted when the caption, question, answer or assertion results change.
    void changed();

private:
    enum class PauseReason : std::uint8_t { None, Question, Explanation };
    void onFrame();
    void loadScript();
    void updateStepTimes();
    void pauseAt(PauseReason reason, base::Instant at);
    bool isAtPausePoint() const;
    /// Summary of the lesson state, compared between frames to decide whether to emit changed().
    using Progress =
        std::tuple<std::size_t, std::size_t, PauseReason, std::size_t, bool, bool, bool>;
    Progress progress() const;
    /// findReachedQuestion() returns an unanswered question that the run reached in the interval
    /// (before, now]. findRevealedQuestion() returns an answered question whose correct answer was
    /// revealed in that interval. Both return null if there is none.
    const sim::ScriptEntry* findReachedQuestion(base::Instant before, base::Instant now) const;
    const sim::Prediction* findRevealedQuestion(base::Instant before, base::Instant now) const;
    const sim::ScriptEntry* questionEntry() const;
    void clearAnswersAfter(base::Instant now);

    LabModel& m_model;
    std::shared_ptr<const sim::Script> m_script;
    /// m_steps holds the captions and questions, and m_assertions holds the assertions. Both are
    /// sorted by time.
    std::vector<LessonStep> m_steps;
    std::vector<const sim::ScriptEntry*> m_assertions;
    /// Timeline marks from which the step times were computed.
    std::shared_ptr<const std::vector<sim::Mark>> m_marks;
    /// The user's choices, keyed by the script line of the question.
    std::map<std::size_t, int> m_answers;
    base::Instant m_lastTime{base::Duration(-1)};
    PauseReason m_pauseReason = PauseReason::None;
    /// True once the lab has actually stopped for the current pause.
    bool m_stopped = false;
    bool m_taskDone = false;
    Progress m_progress{};
};

}  // namespace swimscope::gui
