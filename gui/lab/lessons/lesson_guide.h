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

/// Where a run stands in what its script tells: the caption that holds, the question that is open,
/// the claims that have held. Stops the run when it comes to a question, so that a person predicts
/// before what is asked about happens, and again when the run has judged what was predicted, until
/// the reasons are read.
class LessonGuide final : public QObject {
    Q_OBJECT

public:
    explicit LessonGuide(LabModel& model, QObject* parent = nullptr);

    /// Null without a script.
    const sim::Script* script() const { return m_script.get(); }
    /// The script tells something to people.
    bool hasSteps() const { return !m_steps.empty(); }
    /// Of captions and questions, so many have come and so many there are.
    std::size_t step() const;
    std::size_t stepCount() const { return m_steps.size(); }
    /// When each step comes, as far as that is known: one that waits for an event has no time
    /// before the run has brought it.
    std::optional<base::Instant> stepTime(std::size_t step) const;
    /// The text that holds now; null before the first.
    const sim::Caption* caption() const;
    /// The question that came last; null before the first.
    const sim::Prediction* question() const;
    /// The run waits for an answer to it.
    bool isAwaitingAnswer() const { return m_pauseReason == PauseReason::Question; }
    /// The run has judged what was predicted, and waits until the reasons are read.
    bool isShowingExplanation() const { return m_pauseReason == PauseReason::Explanation; }
    /// The run has shown what becomes of question().
    bool isAnswerRevealed() const;
    /// What was chosen for question(); nothing before. A run that goes back to before a question
    /// asks it anew.
    std::optional<int> answer() const;
    void setAnswer(int choice);
    /// Runs on, answered or not.
    void resume();
    struct PassedAssertion {
        base::Instant at{};
        const sim::ScriptAssertion* assertion = nullptr;
    };
    /// Claims that have been checked by now and held then, oldest first.
    std::vector<PassedAssertion> passedAssertions() const;
    /// The script has told and checked all it has.
    bool isFinished() const;
    /// What the lesson leaves to be done by oneself; null before its end and where there is
    /// nothing.
    const sim::Task* task() const;
    /// It has been done, whatever has happened since.
    bool isTaskDone() const { return m_taskDone; }
    /// Claims of the script, those about its end included.
    std::size_t assertionCount() const;

Q_SIGNALS:
    /// Something else is told, asked or checked.
    void changed();

private:
    enum class PauseReason : std::uint8_t { None, Question, Explanation };
    void onFrame();
    void loadScript();
    void updateStepTimes();
    void pauseAt(PauseReason reason, base::Instant at);
    bool isAtPausePoint() const;
    /// What changes only when something is told, asked or checked.
    using Progress =
        std::tuple<std::size_t, std::size_t, PauseReason, std::size_t, bool, bool, bool>;
    Progress progress() const;
    /// The question that the run has come to, and the one that it has answered just now.
    const sim::ScriptEntry* findReachedQuestion(base::Instant before, base::Instant now) const;
    const sim::Prediction* findRevealedQuestion(base::Instant before, base::Instant now) const;
    const sim::ScriptEntry* questionEntry() const;
    void clearAnswersAfter(base::Instant now);

    LabModel& m_model;
    std::shared_ptr<const sim::Script> m_script;
    /// Captions and questions, claims: in order of time.
    std::vector<LessonStep> m_steps;
    std::vector<const sim::ScriptEntry*> m_assertions;
    /// From which the times of steps were learnt.
    std::shared_ptr<const std::vector<sim::Mark>> m_marks;
    /// By the line of the question.
    std::map<std::size_t, int> m_answers;
    base::Instant m_lastTime{base::Duration(-1)};
    PauseReason m_pauseReason = PauseReason::None;
    /// The lab has stopped for it.
    bool m_stopped = false;
    bool m_taskDone = false;
    Progress m_progress{};
};

}  // namespace swimscope::gui
