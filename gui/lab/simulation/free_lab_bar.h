#pragma once

#include <QFrame>

class QPushButton;

namespace swimscope::gui {

class ActionMenu;
class Playback;
class TimeSlider;

/// The actions of the free lab, and the slider that rewinds its run.
class FreeLabBar final : public QFrame {
    Q_OBJECT

public:
    FreeLabBar(Playback& playback, QWidget* parent);

    /// Opens the actions on the selection at a screen position.
    void showMenu(const QPoint& position);

protected:
    void showEvent(QShowEvent*) override { refresh(); }

private:
    void connectSlider();
    void refresh();

    Playback& m_playback;
    ActionMenu* m_menu;
    QPushButton* m_actions;
    QPushButton* m_undo;
    TimeSlider* m_slider;
};

}  // namespace swimscope::gui
