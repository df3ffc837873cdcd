#pragma once

#include "gui/widgets/playback_buttons.h"

namespace swimscope::gui {

class PlayerDriver;

/// The playback buttons of the lab. Their shortcuts work while the controls are visible.
class PlaybackControls final : public PlaybackButtons {
    Q_OBJECT

public:
    PlaybackControls(PlayerDriver& driver, QWidget* parent);
};

}  // namespace swimscope::gui
