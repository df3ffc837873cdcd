#pragma once

#include <QFrame>
#include <QList>
#include <memory>

#include "engine/lab/lesson/lesson.h"

class QHBoxLayout;
class QLabel;
class QPushButton;

namespace swimscope::gui {

class Playback;

/// Follows the last step of a lesson. Shows the exercise with its actions and its result, and leads
/// to the free lab and to the next lesson.
class ExerciseBar final : public QFrame {
    Q_OBJECT

public:
    ExerciseBar(Playback& playback, QWidget* parent);

    /// Shows the texts of a staged lesson, without starting its exercise.
    void setLesson(std::shared_ptr<const lab::Lesson> lesson, bool hasNextLesson);
    /// Plays the lesson's cluster from the end of its script.
    void start();

Q_SIGNALS:
    void backRequested();
    void freeLabRequested();
    void nextLessonRequested();
    /// Emitted when the exercise is solved, or by start() if the lesson has no exercise.
    void completed();

private:
    void play(std::vector<lab::Action> actions);
    void runExperiment();
    void refresh();

    Playback& m_playback;
    std::shared_ptr<const lab::Lesson> m_lesson;
    /// True once the result has paused the run.
    bool m_hasResult = false;
    QLabel* m_task;
    QLabel* m_feedback;
    QHBoxLayout* m_offerRow;
    QList<QPushButton*> m_offers;
    QPushButton* m_retry;
    QPushButton* m_hint;
    QPushButton* m_solve;
    QPushButton* m_experiment;
    QPushButton* m_next;
};

}  // namespace swimscope::gui
