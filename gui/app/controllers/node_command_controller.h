#pragma once

#include <QObject>
#include <QPoint>
#include <QPointer>
#include <optional>

#include "engine/swim/event.h"

class QWidget;

namespace swimscope::gui {

class MetadataDialog;
class NodeDetailsView;
class SessionBridge;
struct MetadataChange;

/// Submits pings and changes of the local node's metadata, and shows each result where the user
/// requested the command.
class NodeCommandController final : public QObject {
    Q_OBJECT

public:
    /// Handles the buttons of `details`. `window` becomes the parent.
    NodeCommandController(SessionBridge& bridge, NodeDetailsView& details, QWidget& window);

    /// Pings the node and also shows the result in a tooltip at the current cell of the focused
    /// view.
    void pingFromMenu(const QString& node);
    void editMetadata();

private:
    struct PendingPing {
        swim::CommandId id = 0;
        QString node = {};
        /// Global position of the tooltip, if the result needs one.
        std::optional<QPoint> toolTipPosition = {};
    };

    void ping(const QString& node, std::optional<QPoint> toolTipPosition);
    void applyMetadata(const MetadataChange& change);
    void handleResult(const swim::CommandResult& result);

    SessionBridge& m_bridge;
    NodeDetailsView& m_details;
    QWidget& m_window;
    /// The latest ping. The results of earlier pings are not shown.
    PendingPing m_ping;
    QPointer<MetadataDialog> m_dialog;
    /// The last command that the dialog has requested, or 0.
    swim::CommandId m_metadataCommand = 0;
};

}  // namespace swimscope::gui
