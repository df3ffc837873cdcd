#pragma once

#include <QWidget>
#include <memory>

#include "engine/sim/frame/lab_frame.h"

class QHBoxLayout;
class QLabel;
class QPushButton;

namespace swimscope::gui {

class LabModel;
class LessonPicture;
class LessonProgress;

/// Plays the steps of the lab's lesson: a picture, and a caption or question below it. The pictures
/// were recorded when the lesson opened. The lab seeks to each step, so that the other pages show
/// the same instant.
class LessonView final : public QWidget {
    Q_OBJECT

public:
    explicit LessonView(LabModel& model, QWidget* parent = nullptr);

    /// Shows a zero-based step. Does nothing if there is no such step.
    void showStep(int index);
    /// Returns from the exercise to the last step.
    void reopen() { showStep(m_index); }

Q_SIGNALS:
    /// Emitted with true for each step, and with false when the lesson has ended or the lab has
    /// none.
    void activeChanged(bool isActive);

private:
    void loadLesson();
    void advance();
    void showChoices(const sim::LessonStep& step);
    /// `choice` is the index of the user's answer, or -1 if there is none.
    void revealAnswer(int choice);

    LabModel& m_model;
    std::shared_ptr<const sim::Script> m_script;
    int m_index = 0;
    bool m_awaitsAnswer = false;
    QLabel* m_title;
    QLabel* m_stepLabel;
    LessonProgress* m_progress;
    LessonPicture* m_picture;
    QLabel* m_caption;
    QLabel* m_result;
    QHBoxLayout* m_choiceRow;
    QList<QPushButton*> m_choices;
    QPushButton* m_back;
    QPushButton* m_continue;
};

}  // namespace swimscope::gui
