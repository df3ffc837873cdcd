#pragma once

#include <QFrame>
#include <QList>
#include <vector>

#include "engine/simulator/lab/play/player.h"

class QBoxLayout;
class QLabel;
class QPushButton;

namespace swimscope::gui {

class PlayerDriver;

/// Shows the lab::Prompt of a step or an exercise. Page Up and Page Down go back and continue. In a
/// step, the arrow keys do the same.
class LessonBar final : public QFrame {
    Q_OBJECT

public:
    LessonBar(PlayerDriver& driver, QWidget* parent);

    void setHasNextLesson(bool hasNextLesson);
    /// Moves the focus to the button that Enter should click. An open exercise has none.
    void focusDefaultButton();

Q_SIGNALS:
    void nextLessonRequested();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void connectButtons();
    void refresh();
    void showChoices();
    void arrangeChoices();
    void runExperiment();

    PlayerDriver& m_driver;
    lab::Player& m_player;
    lab::Prompt m_prompt;
    QLabel* m_caption;
    QLabel* m_detail;
    QLabel* m_result;
    QWidget* m_choiceArea;
    QBoxLayout* m_choiceLayout;
    /// Unused buttons are hidden, because a click on one of them can remove the choices.
    std::vector<QPushButton*> m_choices;
    QPushButton* m_retry;
    QPushButton* m_hint;
    QPushButton* m_solve;
    QPushButton* m_back;
    QPushButton* m_experiment;
    QPushButton* m_explore;
    QPushButton* m_continue;
    QPushButton* m_next;
};

/// Clicks a button for each key while the button is visible. A button's own shortcut would click
/// 100 ms later, when the lesson may have changed.
void addClickKeys(QPushButton& button, const QList<Qt::Key>& keys);

}  // namespace swimscope::gui
