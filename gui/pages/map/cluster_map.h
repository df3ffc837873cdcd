#pragma once

#include <QTimer>
#include <chrono>
#include <optional>
#include <string>

#include "engine/monitor/events/message_record.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/map/map_view.h"

class QMenu;
class QPushButton;

namespace swimscope::gui {

class NodesPane;

/// The map of the Cluster page. It shares the selection and the filter of the node table. While
/// hidden, it runs no timer and reads neither nodes nor packets.
class ClusterMap final : public MapView {
    Q_OBJECT

public:
    ClusterMap(const PageModels& models, NodesPane& nodes, QWidget* parent);

    /// Returns the controls for the pane's header. They must live as long as the map.
    QWidget* controls() const { return m_controls; }
    /// Marks the recipients or the spread of `message`. Null removes the marks.
    void markRecipients(const events::MessageRef& message);
    /// Returns to the suggested grouping.
    void resetGroupTag() { m_chosenTag.reset(); }
    /// Reads the models now. Their changes are otherwise collected for a moment.
    void refresh();

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    QString describeNode(const NodeName& name) const override;
    void selectNode(const NodeName& name, bool isToggle) override;

private:
    void makeControls();
    void fillGroupMenu(QMenu& menu);
    std::string findGroupTag() const;
    MapHost describeHost(const MapSnapshot& map) const;
    void scheduleRefresh(std::chrono::milliseconds delay);
    bool isLarge() const;
    void followStates();
    void followCells(const QModelIndex& first, const QModelIndex& last);
    void followSession();
    void followClock();
    bool hasOutdatedRtt() const;
    void updateSelection();
    /// Returns an empty string if the map shows packets.
    QString explainMissingPackets() const;
    QString describeTraffic() const;
    void updatePacketSource();
    void handlePacket(const LoggedPacket& logged);

    const PageModels m_models;
    NodesPane& m_nodes;
    QWidget* m_controls;
    QPushButton* m_groupButton;
    /// Unset until the user chooses. An empty key turns the groups off.
    std::optional<std::string> m_chosenTag;
    QTimer m_refreshTimer;
    QMetaObject::Connection m_packetConnection;
    /// Unlike isVisible(), false in a minimized window.
    bool m_isShown = false;
};

}  // namespace swimscope::gui
