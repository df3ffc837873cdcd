#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "engine/simulator/lab/lesson/locale.h"
#include "engine/simulator/lab/play/playback.h"
#include "engine/simulator/lab/run/saved_run.h"

namespace swimscope::lab {

/// The input of buildPicture(). The references are valid until the Player changes.
struct Frame {
    const Scene& scene;
    Display display;
    base::Instant now;
    SceneSelection selection;
};

/// The translated text and the controls below the picture.
struct Prompt {
    enum class Tone { Neutral, Success, Failure };

    /// The caption, the question, the task or the narration. Can have several lines.
    std::string text = {};
    /// The answers of an open question, or the actions of an open exercise.
    std::vector<std::string> choices = {};
    /// A short result, such as "Correct: 6" or "Solved". Empty until there is one.
    std::string result = {};
    Tone tone = Tone::Neutral;
    /// The reason for the result, the hint, or the time since the narrated action.
    std::string detail = {};

    bool canGoBack = false;
    bool canRetry = false;
    bool canShowHint = false;
    bool canPlaySolution = false;
    bool canRunExperiment = false;

    bool operator==(const Prompt&) const = default;
};

/// Takes a student through a lesson: its steps, its exercise, and then the free lab. A front end
/// passes input and elapsed time, and draws frame() and prompt(). A call that does not apply to
/// the current state does nothing. Single-threaded; reads no clock.
class Player {
public:
    enum class Mode { Steps, Exercise, FreeLab };

    /// Maximum number of moments in the narration, each on its own line.
    static constexpr int kNarrationLines = 2;

    /// Starts in a paused free lab with one node.
    Player();

    /// Sets a function that is called after each change, including those made through playback().
    /// It must not change the player.
    void setChangeCallback(std::function<void()> callback);

    /// Shows the first step of a staged lesson. A lesson without steps plays in the free lab.
    void openLesson(Lesson lesson);
    /// Shows the end of a saved run in the free lab.
    void openRun(SavedRun saved);
    /// `index` is zero-based.
    void showStep(std::size_t index);
    /// Starts the exercise, or starts it again.
    void showExercise();
    /// Continues the current run in the free lab. After a step, that is the end of the script.
    void showFreeLab();

    /// Reveals the answer of an open question, or else shows the next step or the exercise.
    void goForward();
    /// Shows the previous step. Returns from the free lab of a lesson to its exercise.
    void goBack();
    /// Chooses an element of Prompt::choices. Fails if the action cannot be applied.
    base::Status choose(std::size_t index);
    void showHint();
    void playSolution();
    /// The free lab accepts any selection, an exercise only a node, and a step none.
    void select(const SceneSelection& selection);

    /// Turns the animation between steps on (default) or off.
    void setAnimated(bool isAnimated) { m_isAnimated = isAnimated; }
    /// Returns true while tick() must be called once per frame.
    bool isMoving() const;
    /// Advances by `elapsed` of real time, with a bounded amount of work.
    void tick(base::Duration elapsed);

    Mode mode() const { return m_mode; }
    const Lesson& lesson() const { return *m_lesson; }
    std::size_t stepIndex() const { return m_stepIndex; }
    /// Returns true while the exercise is solved, or at the end of a lesson without one.
    bool isComplete() const;
    /// Returns true while the lesson is complete by the student's own work: the student has solved
    /// its exercise or, in a lesson without one, has continued from its last step.
    bool isDone() const { return isComplete() && m_attempt == Attempt::Own; }
    /// The run of the exercise and of the free lab.
    Playback& playback() { return m_playback; }
    const Playback& playback() const { return m_playback; }

    Frame frame() const;
    Prompt prompt(const Locale& locale) const;

private:
    enum class Answer { None, Skipped, Correct, Incorrect };
    /// How the end of the lesson came about. Skipped is a jump to the end of a lesson without an
    /// exercise.
    enum class Attempt { Own, Solution, Skipped };

    const Step& currentStep() const { return m_lesson->steps[m_stepIndex]; }
    bool hasStagedSteps() const;
    bool isQuestionOpen() const;
    bool isExerciseOpen() const;
    /// Returns false once the actions so far decide the result. A further action would make the
    /// explanation describe something other than what the student did.
    bool acceptsAction() const;
    bool canPlaySolution() const;
    void setLesson(Lesson lesson);
    void setMode(Mode mode);
    void startExercise(Attempt attempt);
    void playFromEndOfScript(std::vector<Action> actions);
    void notify() const;
    Display chooseDisplay() const;
    Prompt promptForStep(const Locale& locale) const;
    Prompt promptForExercise(const Locale& locale) const;
    std::string describeSolution(const Locale& locale) const;

    std::shared_ptr<const Lesson> m_lesson;
    Playback m_playback;
    Mode m_mode = Mode::FreeLab;
    std::size_t m_stepIndex = 0;
    Answer m_answer = Answer::None;
    Attempt m_attempt = Attempt::Skipped;
    /// True if the actions of the run solve the exercise, now or later.
    bool m_hasSolvingActions = false;
    bool m_isHintShown = false;
    bool m_isAnimated = true;
    /// The real time that remains until the packet of the previous step has arrived, and then until
    /// the packet of the current step is halfway.
    base::Duration m_arrivalLeft{};
    base::Duration m_departureLeft{};
    std::function<void()> m_onChange;
};

}  // namespace swimscope::lab
