#pragma once

#include <QFrame>

class QAction;
class QComboBox;
class QGridLayout;
class QLabel;

namespace swimscope::gui {

class HistoryModel;
class TimeSlider;

/// The actions that the time bar shares with the menu. They must outlive the bar.
struct HistoryActions {
    QAction* previousEvent = nullptr;
    QAction* play = nullptr;
    QAction* nextEvent = nullptr;
    QAction* range = nullptr;
    QAction* goLive = nullptr;
};

/// The time bar below the pages: playback controls, the time at the cursor and a slider.
class HistoryBar final : public QFrame {
    Q_OBJECT

public:
    HistoryBar(HistoryModel& history, const HistoryActions& actions, QWidget* parent = nullptr);
    void setSliderVisible(bool visible);

Q_SIGNALS:
    /// Emitted with the number of recorded seconds per real second.
    void speedSelected(int speed);

private:
    void placeSlider();
    void updateTime();

    HistoryModel& m_history;
    QLabel* m_time;
    QComboBox* m_speed;
    TimeSlider* m_slider;
    QGridLayout* m_grid;
};

}  // namespace swimscope::gui
