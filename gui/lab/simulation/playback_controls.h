#pragma once

#include <QWidget>

class QComboBox;
class QPushButton;

namespace swimscope::gui {

class PlayerDriver;

/// Play or Pause, Step and the speed. Their shortcuts work while the controls are visible.
class PlaybackControls final : public QWidget {
    Q_OBJECT

public:
    PlaybackControls(PlayerDriver& driver, QWidget* parent);

private:
    void refresh();

    PlayerDriver& m_driver;
    QPushButton* m_play;
    QComboBox* m_speed;
};

}  // namespace swimscope::gui
