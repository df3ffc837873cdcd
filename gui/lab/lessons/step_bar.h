#pragma once

#include <QFrame>
#include <QList>

#include "engine/lab/lesson/lesson.h"

class QHBoxLayout;
class QLabel;
class QPushButton;

namespace swimscope::gui {

/// The caption or question of a lesson step, with its choices. While it is visible, the arrow keys,
/// Page Up and Page Down go back and continue.
class StepBar final : public QFrame {
    Q_OBJECT

public:
    explicit StepBar(QWidget* parent);

    void showStep(const lab::Step& step, bool isFirst);

Q_SIGNALS:
    void backRequested();
    /// Not emitted for a question until its answer is visible.
    void nextRequested();

private:
    /// `choice` is the index of the user's answer, or -1 if there is none.
    void revealAnswer(int choice);

    /// The question that awaits an answer.
    std::optional<lab::Step> m_question;
    QLabel* m_caption;
    QLabel* m_explanation;
    QLabel* m_result;
    QHBoxLayout* m_choiceRow;
    QList<QPushButton*> m_choices;
    QPushButton* m_back;
    QPushButton* m_continue;
};

/// Clicks a button for each key while the button is visible. A button's own shortcut would click
/// 100 ms later, when the lesson may have changed.
void addClickKeys(QPushButton& button, const QList<Qt::Key>& keys);

}  // namespace swimscope::gui
