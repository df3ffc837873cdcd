#include "gui/lab/simulation/player_driver.h"

#include "gui/models/common/engine_text.h"
#include "gui/widgets/style/motion_settings.h"

namespace swimscope::gui {

PlayerDriver::PlayerDriver(QObject* parent) : QObject(parent) {
    constexpr std::chrono::milliseconds kFrameInterval(16);
    m_timer.setInterval(kFrameInterval);
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, [this] {
        const base::Duration elapsed(m_sinceTick.nsecsElapsed());
        m_sinceTick.start();
        m_player.tick(elapsed);
    });
    m_player.setChangeCallback([this] { handleChange(); });
}

void PlayerDriver::report(const base::Status& status) {
    if (!status) {
        Q_EMIT failed(translatePhrase(status.error().text));
    }
}

void PlayerDriver::handleChange() {
    m_player.setAnimated(!isMotionReduced());
    if (!m_player.isMoving()) {
        m_timer.stop();
    } else if (!m_timer.isActive()) {
        m_sinceTick.start();
        m_timer.start();
    }
    Q_EMIT changed();
}

}  // namespace swimscope::gui

#include "moc_player_driver.cpp"
