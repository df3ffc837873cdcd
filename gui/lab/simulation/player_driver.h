#pragma once

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include "engine/simulator/lab/play/player.h"

namespace swimscope::gui {

/// Owns a lab::Player, ticks it while it moves, and signals its changes. GUI thread only.
class PlayerDriver final : public QObject {
    Q_OBJECT

public:
    explicit PlayerDriver(QObject* parent);

    lab::Player& player() { return m_player; }
    lab::Playback& playback() { return m_player.playback(); }

    /// Applies a fault at the current time, or emits failed().
    void apply(const sim::Fault& fault) { report(playback().apply(fault)); }
    /// Emits failed() if `status` is an error.
    void report(const base::Status& status);

Q_SIGNALS:
    /// Emitted after any change, and for each frame.
    void changed();
    void failed(const QString& reason);

private:
    void handleChange();

    lab::Player m_player;
    QTimer m_timer{this};
    QElapsedTimer m_sinceTick;
};

}  // namespace swimscope::gui
