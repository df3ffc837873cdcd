#include "gui/lab/simulation/playback_controls.h"

#include <QShortcut>
#include <iterator>

#include "gui/lab/simulation/player_driver.h"

namespace swimscope::gui {

static_assert(PlaybackButtons::kSlowMotion == lab::Playback::kSlowMotion);

PlaybackControls::PlaybackControls(PlayerDriver& driver, QWidget* parent)
    : PlaybackButtons(
          QStringLiteral("lab"),
          QList<std::uint32_t>(std::begin(lab::kSpeeds), std::end(lab::kSpeeds)),
          {tr("Play or pause the simulation (F5)"),
           tr("Advance to the next caption, or else to the next packet or decision (F6)"),
           tr("Slow motion follows the packets of the selected node")},
          parent) {
    const auto refresh = [this, &driver] {
        setState(driver.playback().isPlaying(), driver.playback().speed());
    };
    connect(this, &PlaybackButtons::playToggled, &driver,
            [&driver] { driver.playback().setPlaying(!driver.playback().isPlaying()); });
    connect(this, &PlaybackButtons::stepRequested, &driver,
            [&driver] { driver.playback().step(); });
    connect(this, &PlaybackButtons::speedSelected, &driver,
            [&driver](std::uint32_t speed) { driver.playback().setSpeed(speed); });
    connect(new QShortcut(kPlayKey, this), &QShortcut::activated, this,
            &PlaybackButtons::playToggled);
    connect(new QShortcut(kStepKey, this), &QShortcut::activated, this,
            &PlaybackButtons::stepRequested);
    connect(&driver, &PlayerDriver::changed, this, refresh);
    refresh();
}

}  // namespace swimscope::gui

#include "moc_playback_controls.cpp"
