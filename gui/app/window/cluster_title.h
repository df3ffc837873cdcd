#pragma once

#include <QColor>
#include <QObject>

#include "gui/models/status/cluster_headline.h"

class QWidget;

namespace swimscope::gui {

class ConnectionController;
class SessionBridge;
class WindowLayout;
class WindowWidgets;

/// Keeps the cluster's name and status up to date in the window title and icon, the tool bar, the
/// connection banner and the side bar.
class ClusterTitle final : public QObject {
    Q_OBJECT

public:
    ClusterTitle(SessionBridge& bridge, const WindowWidgets& parts, const WindowLayout& layout,
                 const ConnectionController& connections, QWidget& window);

    QString name() const;
    void refresh();

private:
    void onStatusEvaluated();
    void refreshButton();

    SessionBridge& m_bridge;
    const WindowWidgets& m_widgets;
    const WindowLayout& m_layout;
    const ConnectionController& m_connections;
    QWidget& m_window;
    /// Cluster health status that the window icon currently shows.
    diagnosis::Health m_health = diagnosis::Health::Incomplete;
    /// Color that the cluster button currently shows.
    QColor m_color;
};

}  // namespace swimscope::gui
