#include "gui/app/controllers/graceful_shutdown.h"

#include <QWidget>

#include "gui/bridge/session_bridge.h"
#include "gui/pages/frame/status_line.h"

namespace swimscope::gui {
namespace {

/// A graceful leave takes at most about 6 s, so the timeout is slightly longer.
constexpr int kTimeoutSeconds = 9;

}  // namespace

GracefulShutdown::GracefulShutdown(SessionBridge& bridge, StatusLine& status, QWidget& window)
    : QObject(&window), m_bridge(bridge), m_status(status), m_window(window), m_ticker(this) {
    m_ticker.setObjectName(QStringLiteral("leaveTicker"));
    connect(&m_ticker, &QTimer::timeout, this, &GracefulShutdown::onTick);
    connect(&bridge, &SessionBridge::sessionDestroyed, this, &GracefulShutdown::onSessionEnded);
    connect(&bridge, &SessionBridge::stopped, this, &GracefulShutdown::onStopped);
}

void GracefulShutdown::begin() {
    m_elapsedSeconds = 0;
    m_status.setProgress(tr("Leaving the cluster…"));
    m_ticker.start(1000);
    m_bridge.stop();
}

bool GracefulShutdown::requestClose() {
    // After the timeout, let the window close anyway. The bridge's destructor completes the
    // shutdown.
    if (m_bridge.isIdle() || (m_closing && m_elapsedSeconds >= kTimeoutSeconds)) {
        return true;
    }
    if (!m_closing) {
        m_closing = true;
        begin();
    }
    return false;
}

void GracefulShutdown::onTick() {
    ++m_elapsedSeconds;
    m_status.setProgress(tr("Leaving the cluster… (%1 s)").arg(m_elapsedSeconds));
    if (m_elapsedSeconds >= kTimeoutSeconds && m_closing) {
        m_window.close();
    }
}

/// Closes the window without waiting for the remaining events to be displayed.
void GracefulShutdown::onSessionEnded() {
    if (m_closing) {
        m_window.close();
    }
}

void GracefulShutdown::onStopped() {
    m_ticker.stop();
    m_status.setProgress({});
}

}  // namespace swimscope::gui

#include "moc_graceful_shutdown.cpp"
