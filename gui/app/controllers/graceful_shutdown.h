#pragma once

#include <QTimer>

class QWidget;

namespace swimscope::gui {

class SessionBridge;
class StatusLine;

/// Ends the session with a graceful leave and shows the elapsed seconds in the status line. Closing
/// the window is deferred until the leave completes or times out.
class GracefulShutdown final : public QObject {
    Q_OBJECT

public:
    GracefulShutdown(SessionBridge& bridge, StatusLine& status, QWidget& window);

    void begin();
    /// Returns true if the window can close now. Otherwise starts the leave and closes the window
    /// when it is done.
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
