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

/// Tracks progress through a lesson script: the current caption and the open question. Pauses the
/// run at each caption (unless auto-play is on), at each question so that the user can predict what
/// happens, and when the answer is revealed so that the user can read the explanation.
class LessonGuide final : public QObject {
    Q_OBJECT

public:
    explicit LessonGuide(LabModel& model, QObject* parent = nullptr);

    /// Returns the current script, or null if there is none.
    const sim::Script* script() const { return m_script.get(); }
    /// Returns true if the script has captions or questions.
    bool hasSteps() const { return !m_steps.empty(); }
    /// Returns the number of steps (captions and questions) reached so far.
    std::size_t reachedStepCount() const;
    std::size_t stepCount() const { return m_steps.size(); }
    /// Returns the time of a step, or nullopt if the step is triggered by an event that has not
    /// occurred yet.
    std::optional<base::Instant> stepTime(std::size_t step) const;
    /// Returns the current caption, or null before the first one.
    const sim::Caption* caption() const;
    /// Returns true while the run is paused so that the user can read caption().
    bool isPausedAtCaption() const { return m_pauseReason == PauseReason::Caption; }
    /// Turns the pauses at captions off or on. Questions always pause the run.
    void setAutoPlay(bool enabled);
    /// Returns the most recent question, or null before the first one.
    const sim::Prediction* question() const;
    /// Returns true while the run is paused for an answer to question().
    bool isAwaitingAnswer() const { return m_pauseReason == PauseReason::Question; }
    /// Returns true while the run is paused to show the explanation of the answer.
    bool isShowingExplanation() const { return m_pauseReason == PauseReason::Explanation; }
    /// Returns true once the simulation has reached the time at which the lesson reveals the answer
    /// to question().
    bool isAnswerRevealed() const;
    /// Returns the user's choice for question(), or nullopt if there is none. Seeking back to
    /// before a question clears its answer.
    std::optional<int> answer() const;
    void setAnswer(int choice);
    /// Resumes the run, whether or not the question was answered.
    void resume();
    /// Returns true once the run has reached the end of the script.
    bool isFinished() const;
    /// Returns the exercise that follows the lesson, or null if there is none or the lesson has not
    /// finished.
    const sim::Task* task() const;
    /// Returns true if the user has met the goal of the lesson's exercise at some point, even if
    /// the goal is no longer met.
    bool isTaskDone() const { return m_taskDone; }

Q_SIGNALS:
    /// Emitted when the caption, question, answer, pause or script failures change.
    void changed();

private:
    enum class PauseReason : std::uint8_t { None, Question, Explanation, Caption };
    struct Pause {
        base::Instant at{};
        PauseReason reason = PauseReason::None;
    };
    void onFrame();
    void loadScript();
    void updateStepTimes();
    void startPause(const Pause& pause);
    bool isAtPausePoint() const;
    /// Summary of the lesson state, compared between frames to decide whether to emit changed().
    using Progress = std::tuple<std::size_t, PauseReason, std::size_t, bool, bool, bool>;
    Progress progress() const;
    /// Returns the earliest pause that is due in the interval (before, now]. If several are due at
    /// the same time, a question takes precedence over an explanation, and both over a caption.
    std::optional<Pause> findPause(base::Instant before, base::Instant now) const;
    const sim::ScriptEntry* questionEntry() const;
    void clearAnswersAfter(base::Instant now);

    LabModel& m_model;
    std::shared_ptr<const sim::Script> m_script;
    /// Captions and questions, sorted by time.
    std::vector<LessonStep> m_steps;
    /// The run's recorded events from which the step times were computed. A lesson step can be
    /// triggered by an event, such as a suspicion.
    std::shared_ptr<const std::vector<sim::TimelineMark>> m_marks;
    /// The user's choices, keyed by the script line of the question.
    std::map<std::size_t, int> m_answers;
    base::Instant m_lastTime{base::Duration(-1)};
    PauseReason m_pauseReason = PauseReason::None;
    base::Instant m_pauseTime{};
    /// True once a snapshot from the simulation thread confirms that the requested pause has taken
    /// effect.
    bool m_stopped = false;
    bool m_autoPlay = false;
    bool m_taskDone = false;
    Progress m_progress{};
};

}  // namespace swimscope::gui
