#pragma once

#include <QWidget>

class QComboBox;
class QPushButton;

namespace swimscope::gui {

class Playback;

/// Play or Pause, Step and the speed. Their shortcuts work while the controls are visible.
class PlaybackControls final : public QWidget {
    Q_OBJECT

public:
    PlaybackControls(Playback& playback, QWidget* parent);

private:
    void refresh();

    Playback& m_playback;
    QPushButton* m_play;
    QComboBox* m_speed;
};

}  // namespace swimscope::gui
