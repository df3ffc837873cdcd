#include "gui/app/send_questions.h"

#include <QCoreApplication>

#include "engine/observe/contact.h"
#include "gui/bridge/settings_mapping.h"
#include "gui/views/confirm_dialog.h"

namespace swimscope::gui {

namespace {

struct SendQuestions {
    Q_DECLARE_TR_FUNCTIONS(SendQuestions)
};

}  // namespace

AskedCluster::AskedCluster(const ClusterProfile& cluster, int livingOthers)
    : name(nameOf(cluster)),
      production(cluster.production),
      others(livingOthers),
      warning(joinWarning(cluster.settings)) {
    if (name.isEmpty()) {
        name = SendQuestions::tr("this cluster");
    }
}

bool mayAllowSending(const AskedCluster& cluster, QWidget* window) {
    if (!cluster.production) {
        return true;
    }
    return ConfirmDialog::ask(
        {SendQuestions::tr("Allow sending"),
         SendQuestions::tr("%1 is production. Allow sending to it?").arg(cluster.name),
         SendQuestions::tr("What is sent cannot be taken back. It stays "
                           "allowed until this session ends."),
         SendQuestions::tr("Allow sending"),
         {}},
        window);
}

bool mayJoin(const AskedCluster& cluster, QWidget* window) {
    const QString effect = SendQuestions::tr(
        "All members then list and probe this computer, and notice when it goes. "
        "Nothing that was read is lost.");
    QStringList paragraphs{cluster.refusal, cluster.warning, effect};
    paragraphs.removeAll(QString());
    return ConfirmDialog::ask({SendQuestions::tr("Join the cluster"),
                               SendQuestions::tr("Join %1 as a member?").arg(cluster.name),
                               paragraphs.join(QStringLiteral("\n\n")), SendQuestions::tr("Join"),
                               cluster.production ? cluster.name : QString()},
                              window);
}

bool mayGoWithoutKey(const AskedCluster& cluster, QWidget* window) {
    return ConfirmDialog::ask(
        {SendQuestions::tr("Connect without a key"),
         SendQuestions::tr("Connect to %1 without its key?").arg(cluster.name),
         SendQuestions::tr("This connection was encrypted. Without the key everybody on the way "
                           "can read what is sent, and members that encrypt do not answer."),
         SendQuestions::tr("Connect without a key"),
         {}},
        window);
}

bool mayActAsServer(const QString& role, QWidget* window) {
    return ConfirmDialog::ask(
        {SendQuestions::tr("Join as a server"),
         SendQuestions::tr("Join with the tag role=%1?").arg(role),
         SendQuestions::tr("The others then take this computer for one of their servers: they may "
                           "count it as a voter and send it their clients."),
         SendQuestions::tr("Join as a server"), role},
        window);
}

bool mayLeave(const QString& cluster, bool joined, QWidget* window) {
    return ConfirmDialog::ask(
        {SendQuestions::tr("Start page"),
         SendQuestions::tr("End the session with %1?").arg(cluster),
         joined ? SendQuestions::tr("The others see this computer leave, not fail.")
                : SendQuestions::tr("What is shown now is gone then."),
         SendQuestions::tr("End the session"),
         {}},
        window);
}

bool mayBroadcast(const AskedCluster& cluster, QWidget* window) {
    return ConfirmDialog::ask(
        {SendQuestions::tr("Send to everyone"),
         SendQuestions::tr("Send this message to %n node(s) of %1?", nullptr, cluster.others)
             .arg(cluster.name),
         cluster.serf
             ? SendQuestions::tr(
                   "Agents pass it on until every one has it. It cannot be taken back.")
             : SendQuestions::tr("Gossip may reach only some of the nodes, because memberlist does "
                                 "not forward user messages. The message cannot be recalled."),
         SendQuestions::tr("Send"), cluster.production ? cluster.name : QString()},
        window);
}

bool mayMeasureLinks(const AskedCluster& cluster, QWidget* window) {
    const auto datagrams =
        static_cast<int>(observe::datagramsForLinks(static_cast<std::uint64_t>(cluster.others)));
    return ConfirmDialog::ask(
        {SendQuestions::tr("Measure links"),
         SendQuestions::tr("Send %n datagram(s) to the members of %1?", nullptr, datagrams)
             .arg(cluster.name),
         SendQuestions::tr("This session only reads so far. Each of %n member(s) is pinged, and "
                           "asked to ping each other one. Nothing is announced. You are not asked "
                           "again in this session.",
                           nullptr, cluster.others),
         SendQuestions::tr("Measure"),
         {}},
        window);
}

}  // namespace swimscope::gui
