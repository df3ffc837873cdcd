#include "gui/app/controllers/confirmations.h"

#include <QCoreApplication>

#include "engine/events/connection_state.h"
#include "gui/bridge/settings_mapping.h"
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
      warning(joinWarning(cluster.settings)) {
    if (name.isEmpty()) {
        name = Confirmations::tr("this cluster");
    }
}

bool confirmAllowSending(const ConfirmationContext& cluster, QWidget* window) {
    if (!cluster.production) {
        return true;
    }
    return ConfirmDialog::confirm(
        {Confirmations::tr("Allow sending"),
         Confirmations::tr("%1 is production. Allow sending to it?").arg(cluster.name),
         Confirmations::tr("What is sent cannot be taken back. It stays "
                           "allowed until this session ends."),
         Confirmations::tr("Allow sending"),
         {}},
        window);
}

bool confirmJoin(const ConfirmationContext& cluster, QWidget* window) {
    const QString effect = Confirmations::tr(
        "All members then list and probe this computer, and notice when it goes. "
        "Nothing that was read is lost.");
    QStringList paragraphs{cluster.refusal, cluster.warning, effect};
    paragraphs.removeAll(QString());
    return ConfirmDialog::confirm(
        {Confirmations::tr("Join the cluster"),
         Confirmations::tr("Join %1 as a member?").arg(cluster.name),
         paragraphs.join(QStringLiteral("\n\n")), Confirmations::tr("Join"),
         cluster.production ? cluster.name : QString()},
        window);
}

bool confirmConnectWithoutKey(const ConfirmationContext& cluster, QWidget* window) {
    return ConfirmDialog::confirm(
        {Confirmations::tr("Connect without a key"),
         Confirmations::tr("Connect to %1 without its key?").arg(cluster.name),
         Confirmations::tr("This connection was encrypted. Without the key everybody on the way "
                           "can read what is sent, and members that encrypt do not answer."),
         Confirmations::tr("Connect without a key"),
         {}},
        window);
}

bool confirmServerRole(const QString& role, QWidget* window) {
    return ConfirmDialog::confirm(
        {Confirmations::tr("Join as a server"),
         Confirmations::tr("Join with the tag role=%1?").arg(role),
         Confirmations::tr("The others then take this computer for one of their servers: they may "
                           "count it as a voter and send it their clients."),
         Confirmations::tr("Join as a server"), role},
        window);
}

bool confirmLeave(const QString& cluster, bool joined, QWidget* window) {
    return ConfirmDialog::confirm(
        {Confirmations::tr("Start page"),
         Confirmations::tr("End the session with %1?").arg(cluster),
         joined ? Confirmations::tr("The others see this computer leave, not fail.")
                : Confirmations::tr("What is shown now is gone then."),
         Confirmations::tr("End the session"),
         {}},
        window);
}

bool confirmBroadcast(const ConfirmationContext& cluster, QWidget* window) {
    return ConfirmDialog::confirm(
        {Confirmations::tr("Send to everyone"),
         Confirmations::tr("Send this message to %n node(s) of %1?", nullptr, cluster.livePeers)
             .arg(cluster.name),
         cluster.serf
             ? Confirmations::tr(
                   "Agents pass it on until every one has it. It cannot be taken back.")
             : Confirmations::tr("Gossip may reach only some of the nodes, because memberlist does "
                                 "not forward user messages. The message cannot be recalled."),
         Confirmations::tr("Send"), cluster.production ? cluster.name : QString()},
        window);
}

bool confirmMeasureConnectivity(const ConfirmationContext& cluster, QWidget* window) {
    const auto datagrams = static_cast<int>(
        events::connectivityPacketCount(static_cast<std::uint64_t>(cluster.livePeers)));
    return ConfirmDialog::confirm(
        {Confirmations::tr("Measure links"),
         Confirmations::tr("Send %n datagram(s) to the members of %1?", nullptr, datagrams)
             .arg(cluster.name),
         Confirmations::tr("This session only reads so far. Each of %n member(s) is pinged, and "
                           "asked to ping each other one. Nothing is announced. You are not asked "
                           "again in this session.",
                           nullptr, cluster.livePeers),
         Confirmations::tr("Measure"),
         {}},
        window);
}

}  // namespace swimscope::gui
