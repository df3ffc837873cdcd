#include "gui/app/connection_flow.h"

#include <QDateTime>
#include <QWidget>
#include <utility>

#include "gui/app/send_questions.h"
#include "gui/bridge/session_bridge.h"
#include "gui/bridge/settings_mapping.h"
#include "gui/models/engine_text.h"
#include "gui/models/key_vault.h"
#include "gui/views/connection_dialog.h"

namespace swimscope::gui {

ConnectionFlow::ConnectionFlow(SessionBridge& bridge, ProfileStore& store, KeyVault& vault,
                               QWidget& window)
    : QObject(&window),
      m_bridge(bridge),
      m_store(store),
      m_vault(vault),
      m_window(window),
      m_recents(store),
      m_cluster(newCluster()) {
    connect(&vault, &KeyVault::fetched, this, &ConnectionFlow::onKeys);
    connect(&m_sessionDoctor, &ConnectionDoctor::finished, this,
            [this](const diagnosis::ContactFindings& findings) {
                Q_EMIT examiningChanged(false);
                const diagnosis::ContactFinding& worst = diagnosis::worstOf(findings);
                if (m_bridge.isRunning() && !worst.healthy()) {
                    m_bridge.status().setFailure(worst);
                } else if (m_bridge.isRunning()) {
                    m_bridge.status().clearFailures();
                }
            });
}

QString ConnectionFlow::clusterName() const {
    return nameOf(m_cluster);
}

QString ConnectionFlow::start(const ClusterProfile& cluster) {
    m_waiting.clear();
    m_sessionDoctor.cancel();
    Q_EMIT examiningChanged(false);
    // The start is announced before it returns, so the name of the cluster has to be there.
    const ClusterProfile before = std::exchange(m_cluster, cluster);
    m_cluster.settings.recordFile =
        cluster.id.isEmpty() ? QString() : m_store.recordFile(cluster.id);
    m_cluster.settings.unheardFolder = m_remembers ? ProfileStore::unheardDirectory() : QString();
    m_measuringAgreed = false;
    QString error = m_bridge.start(m_cluster.settings);
    if (!error.isEmpty()) {
        if (m_bridge.isRunning()) {
            m_cluster = before;
        }
        return error;
    }
    m_chosen = cluster.settings.contact;
    if (cluster.settings.demoNodes == 0 && !cluster.settings.seeds.isEmpty()) {
        m_recents.note(cluster.id, cluster.settings, QDateTime::currentMSecsSinceEpoch());
        // Known at the next start however this one ends.
        if (m_remembers) {
            m_recents.save();
        }
    }
    Q_EMIT started();
    return {};
}

void ConnectionFlow::startSaved(const QString& id, const QVector<QByteArray>& keys) {
    const ClusterProfile* found = m_store.find(id);
    if (!found) {
        return;
    }
    ClusterProfile cluster = *found;
    // Neither a click nor a command line announces anything by itself.
    if (cluster.settings.contact == ContactLevel::Join &&
        !mayJoin(AskedCluster(cluster), &m_window)) {
        return;
    }
    if (!keys.isEmpty()) {
        cluster.settings.keys = keys;
        return startOrAsk(cluster);
    }
    m_waiting = id;
    m_vault.fetch(id);
}

void ConnectionFlow::onKeys(const QString& id, const QVector<QByteArray>& keys) {
    const ClusterProfile* found = m_store.find(id);
    if (m_waiting != id || !found) {
        return;
    }
    m_waiting.clear();
    ClusterProfile cluster = *found;
    cluster.settings.keys = keys;
    startOrAsk(cluster);
}

void ConnectionFlow::startOrAsk(const ClusterProfile& cluster) {
    const QString error =
        cluster.settings.lacksKeys() ? tr("The key of this connection is missing") : start(cluster);
    if (!error.isEmpty()) {
        ask(cluster, error);
    }
}

void ConnectionFlow::startRecent(const RecentCluster& recent) {
    if (!recent.profile.isEmpty()) {
        return startSaved(recent.profile);
    }
    ClusterProfile cluster;
    cluster.settings = recent.settings;
    if (recent.settings.contact == ContactLevel::Join &&
        !mayJoin(AskedCluster(cluster), &m_window)) {
        return;
    }
    startOrAsk(cluster);
}

void ConnectionFlow::ask() {
    ask(newCluster());
}

void ConnectionFlow::askAgain() {
    ClusterProfile cluster = m_cluster.settings.demoNodes > 0 ? newCluster() : m_cluster;
    // What was saved since the session began is the newer word.
    if (const ClusterProfile* saved = m_store.find(cluster.id)) {
        const auto keys = cluster.settings.keys;
        cluster = *saved;
        cluster.settings.keys = keys;
    } else {
        cluster.id.clear();
    }
    ask(cluster);
}

void ConnectionFlow::manage() {
    const ClusterProfile* profile = m_store.find(m_cluster.id);
    ask(profile                      ? *profile
        : m_store.profiles().empty() ? newCluster()
                                     : m_store.profiles().first());
}

void ConnectionFlow::ask(ClusterProfile cluster, const QString& failure) {
    QString problem = failure;
    for (bool started = false; !started;) {
        ConnectionDialog dialog(m_store, m_vault, &m_window);
        wireDialog(dialog);
        dialog.edit(cluster);
        dialog.setFailure(problem);
        if (dialog.exec() != QDialog::Accepted) {
            return;
        }
        cluster = dialog.profile();
        // Accepting the dialog confirms a join, except for production or risky tags.
        const AskedCluster target(cluster);
        bool agreed = cluster.settings.contact != ContactLevel::Join ||
                      (!target.production && target.warning.isEmpty()) ||
                      mayJoin(target, &m_window);
        if (agreed && cluster.settings.lacksKeys()) {
            agreed = mayGoWithoutKey(AskedCluster(cluster), &m_window);
            cluster.settings.encrypted = !agreed;
        }
        if (agreed && actsAsServer(cluster.settings)) {
            agreed = mayActAsServer(cluster.settings.tags.value(QStringLiteral("role")), &m_window);
            cluster.settings.allowServerTags = agreed;
        }
        problem = agreed ? start(cluster) : QString();
        started = agreed && problem.isEmpty();
    }
}

void ConnectionFlow::wireDialog(ConnectionDialog& dialog) {
    m_dialog = &dialog;
    connect(&dialog, &ConnectionDialog::testRequested, &dialog, [this, &dialog] {
        const QString error = m_testDoctor.examine(dialog.settings());
        if (!error.isEmpty()) {
            dialog.showTestError(error);
        }
    });
    connect(&dialog, &ConnectionDialog::testCancelled, &m_testDoctor, &ConnectionDoctor::cancel);
    connect(&m_testDoctor, &ConnectionDoctor::progress, &dialog, &ConnectionDialog::showProgress);
    connect(&m_testDoctor, &ConnectionDoctor::finished, &dialog, &ConnectionDialog::showFindings);
}

void ConnectionFlow::retry() {
    if (!m_bridge.isRunning()) {
        startOrAsk(ClusterProfile(m_cluster));
    } else if (m_bridge.status().watches()) {
        m_bridge.sweepNow();
    } else if (const AskedCluster cluster = asked();
               cluster.refusal.isEmpty() || mayJoin(cluster, &m_window)) {
        // Joining again overrides a refusal, so the user must have seen the reason.
        m_bridge.setContact(ContactLevel::Join);
    }
}

AskedCluster ConnectionFlow::asked() const {
    const NodeTableModel& nodes = m_bridge.nodes();
    const auto lives = [](const NodeRecord* node) {
        return node != nullptr &&
               (node->state() == MemberState::Alive || node->state() == MemberState::Suspect);
    };
    const int living = nodes.countOf(MemberState::Alive) + nodes.countOf(MemberState::Suspect);
    const bool weAreOne = lives(nodes.record(m_bridge.status().nodeName()));
    AskedCluster asked(m_cluster, living - (weAreOne ? 1 : 0));
    const observe::ContactState& state = m_bridge.status().contactState();
    if (state.kind == observe::ContactState::Kind::Refused) {
        asked.refusal = engineText(state.text);
    }
    return asked;
}

/// The session tells its level a moment after it was chosen, so what it told last is no reason to
/// ignore a choice.
void ConnectionFlow::chooseContact(ContactLevel level) {
    const observe::ContactState& state = m_bridge.status().contactState();
    const bool joined = m_chosen == ContactLevel::Join && state.level == ContactLevel::Join &&
                        state.kind != observe::ContactState::Kind::Refused;
    if (level == ContactLevel::Join && (joined || !mayJoin(asked(), &m_window))) {
        return;
    }
    m_chosen = level;
    m_bridge.setContact(level);
}

bool ConnectionFlow::mayMeasureLinks() {
    const bool peeks =
        m_bridge.isRunning() && m_bridge.status().contactState().level == ContactLevel::Peek;
    const AskedCluster cluster = asked();
    // Where nothing will be sent there is nothing to agree to.
    if (!peeks || m_measuringAgreed || cluster.others < 2 || m_bridge.status().tcpOnly()) {
        return true;
    }
    m_measuringAgreed = gui::mayMeasureLinks(cluster, &m_window);
    return m_measuringAgreed;
}

void ConnectionFlow::diagnose() {
    const QString error = m_sessionDoctor.examine(m_cluster.settings);
    if (error.isEmpty()) {
        Q_EMIT examiningChanged(true);
    }
}

void ConnectionFlow::restore() {
    adoptLastConnection(m_store);
    m_recents.restore();
    m_remembers = true;
}

void ConnectionFlow::save() const {
    m_recents.save();
}

}  // namespace swimscope::gui

#include "moc_connection_flow.cpp"
