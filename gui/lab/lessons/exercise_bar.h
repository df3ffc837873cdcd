#pragma once

#include <QFrame>
#include <memory>
#include <optional>

#include "engine/sim/frame/lab_frame.h"

class QLabel;
class QPushButton;

namespace swimscope::gui {

class LabModel;

/// Follows the last step of a lesson, below the lab's views. Shows the exercise with its hint,
/// plays its solution, and leads to the next lesson. Hidden if the lab has no lesson.
class ExerciseBar final : public QFrame {
    Q_OBJECT

public:
    explicit ExerciseBar(LabModel& model, QWidget* parent = nullptr);
    void setHasNextLesson(bool hasNext);

Q_SIGNALS:
    void backRequested();
    void nextLessonRequested();

private:
    void onFrame();
    void refresh();
    void startSolution();
    void applyDueAction();

    LabModel& m_model;
    std::shared_ptr<const sim::Script> m_script;
    /// The index of the next action, while the solution is playing.
    std::optional<std::size_t> m_nextAction;
    /// True if the goal was met at some time since the exercise started.
    bool m_isDone = false;
    QLabel* m_text;
    QLabel* m_result;
    QPushButton* m_hint;
    QPushButton* m_solve;
    QPushButton* m_next;
};

}  // namespace swimscope::gui
