#include "gui/app/polite_leave.h"

#include <QWidget>

#include "gui/bridge/session_bridge.h"
#include "gui/views/status_line.h"

namespace swimscope::gui {
namespace {

/// A polite leave takes about 6 s at most; the window waits a little longer and then goes.
constexpr int kCeilingSeconds = 9;

}  // namespace

PoliteLeave::PoliteLeave(SessionBridge& bridge, StatusLine& status, QWidget& window)
    : QObject(&window), m_bridge(bridge), m_status(status), m_window(window), m_seconds(this) {
    m_seconds.setObjectName(QStringLiteral("leaveTicker"));
    connect(&m_seconds, &QTimer::timeout, this, &PoliteLeave::onSecond);
    connect(&bridge, &SessionBridge::gone, this, &PoliteLeave::onGone);
    connect(&bridge, &SessionBridge::stopped, this, &PoliteLeave::onStopped);
}

void PoliteLeave::begin() {
    m_elapsed = 0;
    m_status.setProgress(tr("Leaving the cluster…"));
    m_seconds.start(1000);
    m_bridge.stop();
}

bool PoliteLeave::mayClose() {
    // Past the ceiling the bridge's own end finishes what is left.
    if (m_bridge.isGone() || (m_closing && m_elapsed >= kCeilingSeconds)) {
        return true;
    }
    if (!m_closing) {
        m_closing = true;
        begin();
    }
    return false;
}

void PoliteLeave::onSecond() {
    ++m_elapsed;
    m_status.setProgress(tr("Leaving the cluster, %1 s").arg(m_elapsed));
    if (m_elapsed >= kCeilingSeconds && m_closing) {
        m_window.close();
    }
}

/// A window that closes has no use for what is still to be shown.
void PoliteLeave::onGone() {
    if (m_closing) {
        m_window.close();
    }
}

void PoliteLeave::onStopped() {
    m_seconds.stop();
    m_status.setProgress({});
}

}  // namespace swimscope::gui

#include "moc_polite_leave.cpp"
