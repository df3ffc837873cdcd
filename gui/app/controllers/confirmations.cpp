#include "gui/app/controllers/confirmations.h"

#include <QCoreApplication>

#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/diagnosis/status/udp_testing.h"
#include "engine/monitor/events/connection_state.h"
#include "gui/bridge/session_bridge.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/widgets/confirm_dialog.h"

namespace swimscope::gui {

namespace {

struct Confirmations {
    Q_DECLARE_TR_FUNCTIONS(Confirmations)
};

}  // namespace

ConfirmationContext::ConfirmationContext(const ClusterProfile& cluster, int livePeerCount)
    : name(profileDisplayName(cluster)),
      production(cluster.production),
      livePeers(livePeerCount),
      usesSerfProtocol(
          diagnosis::knownProducts().find(cluster.settings.app).traits().usesSerfProtocol()),
      command(cluster.settings.routeText()) {
    if (name.isEmpty()) {
        name = Confirmations::tr("this cluster");
    }
    if (cluster.settings.kube()) {
        kubeTarget = TextFormat::escapeName(cluster.settings.kube()->target);
    }
}

bool confirmAllowSending(const ConfirmationContext& cluster, QWidget* window) {
    return ConfirmDialog::confirm(
        {Confirmations::tr("Allow sending"),
         Confirmations::tr("Allow sending messages to production cluster %1?").arg(cluster.name),
         Confirmations::tr(
             "Sent messages cannot be recalled. Sending stays unlocked until you disconnect."),
         Confirmations::tr("Allow sending"),
         {}},
        window);
}

bool confirmRunCommand(const ConfirmationContext& cluster, QWidget* window) {
    if (!cluster.kubeTarget.isEmpty()) {
        Confirmation question{
            Confirmations::tr("Imported profile"),
            Confirmations::tr("Connect to %1?").arg(cluster.kubeTarget),
            Confirmations::tr(
                "This Kubernetes target comes from a profile file. Swimscope enters one of its "
                "pods with your credentials. If the profile has keys, they are sent to that pod."),
            Confirmations::tr("Connect"),
            {}};
        question.footnote = Confirmations::tr("Command: %1").arg(cluster.command);
        return ConfirmDialog::confirm(question, window);
    }
    return ConfirmDialog::confirm(
        {Confirmations::tr("Run command"),
         Confirmations::tr("Run this command to connect?"),
         Confirmations::tr(
             "The command comes from a profile file. It runs on this host with your permissions "
             "and receives the profile's keys. Run it only if you understand all of it."),
         Confirmations::tr("Run command"),
         {},
         cluster.command},
        window);
}

bool confirmConnectWithoutKey(const ConfirmationContext& cluster, QWidget* window) {
    return ConfirmDialog::confirm(
        {Confirmations::tr("Connect without key"),
         Confirmations::tr("Connect to %1 without an encryption key?").arg(cluster.name),
         Confirmations::tr(
             "This connection previously used encryption. Without the key, traffic is sent in "
             "plaintext and nodes that require encryption will not respond."),
         Confirmations::tr("Connect without key"),
         {}},
        window);
}

bool confirmServerRole(const QString& role, QWidget* window) {
    return ConfirmDialog::confirm(
        {Confirmations::tr("Join as server"),
         Confirmations::tr("Join with the tag role=%1?").arg(role),
         Confirmations::tr(
             "Other nodes will treat the local node as a server. They may count it as a "
             "voter and route client requests to it."),
         Confirmations::tr("Join as server"), role},
        window);
}

bool confirmLeave(const QString& cluster, bool joined, QWidget* window) {
    QString consequence;
    if (joined) {
        consequence = Confirmations::tr("The local node will leave the cluster gracefully.");
    } else {
        consequence = Confirmations::tr("Swimscope stops monitoring and recording the cluster.");
    }
    return ConfirmDialog::confirm({Confirmations::tr("Return to start page"),
                                   Confirmations::tr("Disconnect from %1?").arg(cluster),
                                   consequence,
                                   Confirmations::tr("Disconnect"),
                                   {}},
                                  window);
}

WindowChoice chooseWindow(const QString& currentCluster, QWidget* window) {
    ConfirmDialog dialog(
        {.title = Confirmations::tr("Connect"),
         .message = Confirmations::tr("This window is connected to %1.").arg(currentCluster),
         .detail = Confirmations::tr(
             "With a new window, Swimscope continues to monitor and record that cluster."),
         .confirmLabel = Confirmations::tr("Replace connection"),
         .requiredInput = {},
         .alternativeLabel = Confirmations::tr("Open new window")},
        window);
    switch (dialog.exec()) {
        case ConfirmDialog::kAlternativeResult:
            return WindowChoice::New;
        case QDialog::Accepted:
            return WindowChoice::Current;
        default:
            return WindowChoice::Canceled;
    }
}

bool confirmEndMonitoring(SessionBridge& bridge, QWidget* window) {
    // A read-only window can disconnect without ending the monitoring.
    if (!bridge.isMonitoring() || !bridge.status().capabilities().acceptsCommands()) {
        return true;
    }
    return ConfirmDialog::confirm(
        {Confirmations::tr("Disconnect"),
         Confirmations::tr("Disconnect from the cluster?"),
         Confirmations::tr("Swimscope stops monitoring and recording the cluster."),
         Confirmations::tr("Disconnect"),
         {}},
        window);
}

bool confirmBroadcast(const ConfirmationContext& cluster, QWidget* window) {
    QString consequence;
    if (cluster.usesSerfProtocol) {
        consequence = Confirmations::tr(
            "Agents will gossip the message to the entire cluster. The "
            "message cannot be recalled.");
    } else {
        consequence = Confirmations::tr(
            "The message may not reach all nodes because memberlist does not "
            "relay user messages. It cannot be recalled.");
    }
    return ConfirmDialog::confirm(
        {Confirmations::tr("Broadcast message"),
         Confirmations::tr("Send this message to %n node(s) in %1?", nullptr, cluster.livePeers)
             .arg(cluster.name),
         consequence, Confirmations::tr("Send"), cluster.production ? cluster.name : QString()},
        window);
}

bool confirmSendToNodes(const ConfirmationContext& cluster, int count, QWidget* window) {
    return ConfirmDialog::confirm(
        {Confirmations::tr("Send message"),
         Confirmations::tr("Send this message to %n node(s) in %1?", nullptr, count)
             .arg(cluster.name),
         Confirmations::tr("The message cannot be recalled."), Confirmations::tr("Send"),
         cluster.production ? cluster.name : QString()},
        window);
}

bool confirmUdpTest(QWidget* window) {
    return ConfirmDialog::confirm(
        {Confirmations::tr("Test UDP"),
         Confirmations::tr("Ping the nodes over UDP?"),
         Confirmations::tr("A node sends each broadcast only a few times, and an ack to Swimscope "
                           "uses up one of those times. %1")
             .arg(translatePhrase(diagnosis::describeUdpTestCost())),
         Confirmations::tr("Test"),
         {}},
        window);
}

bool confirmSendAfterClusterChange(const ConfirmationContext& cluster, QWidget* window) {
    return ConfirmDialog::confirm(
        {Confirmations::tr("Send message"),
         Confirmations::tr("The listed nodes may no longer be %1. Send the message anyway?")
             .arg(cluster.name),
         Confirmations::tr("A node now lists none of its former peers. Either all nodes were "
                           "replaced, or its address has passed to another cluster. Check the "
                           "nodes first, because the message cannot be recalled."),
         Confirmations::tr("Send"),
         {}},
        window);
}

bool confirmMeasureConnectivity(const ConfirmationContext& cluster, QWidget* window) {
    const auto datagrams = static_cast<int>(
        events::connectivityPacketCount(static_cast<std::uint64_t>(cluster.livePeers)));
    return ConfirmDialog::confirm(
        {Confirmations::tr("Measure connectivity"),
         Confirmations::tr("Send %n UDP packet(s) to the nodes in %1?", nullptr, datagrams)
             .arg(cluster.name),
         Confirmations::tr(
             "This session uses TCP only, but the measurement needs UDP. Swimscope will ping %n "
             "node(s) and request indirect probes between all pairs, without joining the cluster. "
             "This confirmation is shown once per session.",
             nullptr, cluster.livePeers),
         Confirmations::tr("Measure"),
         {}},
        window);
}

}  // namespace swimscope::gui
