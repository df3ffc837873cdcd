#pragma once

#include <QObject>

#include "gui/models/status/cluster_headline.h"

class QWidget;

namespace swimscope::gui {

class ConnectionController;
class LabController;
class SessionBridge;
class WindowLayout;
class WindowWidgets;

/// What the window calls the cluster, and what it says of it wherever one looks: in the title and
/// the icon, which the desktop shows, in the tool bar, the strip and the rail.
class ClusterTitle final : public QObject {
    Q_OBJECT

public:
    ClusterTitle(SessionBridge& bridge, const WindowWidgets& parts, const WindowLayout& layout,
                 const ConnectionController& connections, const LabController& labs,
                 QWidget& window);

    QString name() const;
    void refresh();

private:
    void onStatusUpdated();
    void refreshButton();
    /// What a lab is made of.
    void refreshLabSummary();

    SessionBridge& m_bridge;
    const WindowWidgets& m_parts;
    const WindowLayout& m_layout;
    const ConnectionController& m_connections;
    const LabController& m_labs;
    QWidget& m_window;
    /// As the icon has it.
    ClusterHeadline::Level m_level = ClusterHeadline::Level::Unknown;
};

}  // namespace swimscope::gui
