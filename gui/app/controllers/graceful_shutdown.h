#pragma once

#include <QTimer>

class QWidget;

namespace swimscope::gui {

class SessionBridge;
class StatusLine;

/// Ends the session politely, which takes some seconds that the status line counts. A window that
/// is closed meanwhile waits for the end, up to a ceiling.
class GracefulShutdown final : public QObject {
    Q_OBJECT

public:
    GracefulShutdown(SessionBridge& bridge, StatusLine& status, QWidget& window);

    void begin();
    /// Whether the window may close now. If not, it will be closed as soon as it may.
    bool requestClose();

private:
    void onTick();
    void onSessionEnded();
    void onStopped();

    SessionBridge& m_bridge;
    StatusLine& m_status;
    QWidget& m_window;
    QTimer m_ticker;
    int m_elapsedSeconds = 0;
    bool m_closing = false;
};

}  // namespace swimscope::gui
