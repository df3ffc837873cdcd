#pragma once

#include <QString>

#include "gui/models/connection/profile_store.h"

class QWidget;

namespace swimscope::gui {

class SessionBridge;

/// The cluster details shown in confirmation dialogs.
struct ConfirmationContext {
    explicit ConfirmationContext(const ClusterProfile& cluster, int livePeerCount = 0);

    /// Display name; never empty.
    QString name;
    bool production = false;
    /// Number of live nodes other than the local node.
    int livePeers = 0;
    /// True if the nodes relay broadcasts, as Serf agents do.
    bool usesSerfProtocol = false;
    /// See ConnectionSettings::routeText(). Empty if the engine runs on this host.
    QString command;
    /// Escaped for display. Empty outside Kubernetes.
    QString kubeTarget;
};

/// Asks before sending is unlocked for a production cluster.
bool confirmAllowSending(const ConfirmationContext& cluster, QWidget* window);
/// Asks before running a command that the user has not typed, and shows the command.
bool confirmRunCommand(const ConfirmationContext& cluster, QWidget* window);
/// Asks before connecting without a key to a cluster that was encrypted.
bool confirmConnectWithoutKey(const ConfirmationContext& cluster, QWidget* window);
/// Asks before joining with a `role` tag that makes peers treat the local node as a server.
bool confirmServerRole(const QString& role, QWidget* window);
/// Asks before ending the session to return to the start page. If `joined` is true, peers will see
/// the leave.
bool confirmLeave(const QString& cluster, bool joined, QWidget* window);
/// Asks before a recording or the demo replaces the session, if that session monitors a real
/// cluster. Returns true without asking otherwise.
bool confirmEndMonitoring(SessionBridge& bridge, QWidget* window);
/// Asks before a broadcast, which cannot be recalled. For a production cluster, the user must type
/// its name.
bool confirmBroadcast(const ConfirmationContext& cluster, QWidget* window);
/// Like confirmBroadcast(), for a message or query with `count` named recipients.
bool confirmSendToNodes(const ConfirmationContext& cluster, int count, QWidget* window);
/// Asks before the first message to nodes that may have replaced the observed cluster.
bool confirmSendAfterClusterChange(const ConfirmationContext& cluster, QWidget* window);
/// Asks before measuring connectivity, because it sends UDP packets from an otherwise read-only
/// session.
bool confirmMeasureConnectivity(const ConfirmationContext& cluster, QWidget* window);
/// Asks before a UDP test, and states what it can cost.
bool confirmUdpTest(QWidget* window);
enum class WindowChoice { Canceled, Current, New };
/// Asks where to open another cluster while `window` monitors `currentCluster`.
WindowChoice chooseWindow(const QString& currentCluster, QWidget* window);

}  // namespace swimscope::gui
