#pragma once

#include <QFrame>

class QBoxLayout;
class QLabel;
class QMenu;
class QPushButton;

namespace swimscope::gui {

class ActionMenu;
class PlayerDriver;
class TimeSlider;

/// The caption and the actions of the free lab, and the slider that rewinds its run.
class FreeLabBar final : public QFrame {
    Q_OBJECT

public:
    FreeLabBar(PlayerDriver& driver, QWidget* parent);

    /// Opens the actions on the selection at a screen position.
    void showMenu(const QPoint& position);
    /// Reserves room for the caption, so that the picture keeps its size.
    void setCaptionLineHeight(int pixels);
    /// A compact bar has the slider between the buttons, instead of the time of the caption.
    void setCompact(bool isCompact);

protected:
    void showEvent(QShowEvent*) override { refresh(); }

private:
    QMenu* makeExperimentMenu();
    void connectSlider();
    void refresh();

    PlayerDriver& m_driver;
    QBoxLayout* m_buttonRow;
    QLabel* m_caption;
    QLabel* m_captionTime;
    ActionMenu* m_menu;
    QPushButton* m_actions;
    QPushButton* m_undo;
    QPushButton* m_back;
    TimeSlider* m_slider;
};

}  // namespace swimscope::gui
