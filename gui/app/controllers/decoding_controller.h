#pragma once

#include <QObject>

class QMainWindow;

namespace swimscope::gui {

class ConnectionController;
class SessionBridge;
class WindowMenus;
class WindowWidgets;

/// Connects the window's DecodingModel to the cluster whose choices it shows, and accepts dropped
/// protobuf files. A file has no cluster, so its choices last only as long as the window.
class DecodingController final : public QObject {
    Q_OBJECT

public:
    DecodingController(SessionBridge& bridge, ConnectionController& connections, WindowMenus& menus,
                       const WindowWidgets& widgets, QMainWindow& window);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    bool isSessionVisible() const;
    void openDialog();

    SessionBridge& m_bridge;
    const WindowWidgets& m_widgets;
    QMainWindow& m_window;
};

}  // namespace swimscope::gui
