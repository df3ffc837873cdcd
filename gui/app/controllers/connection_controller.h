#pragma once

#include <QObject>
#include <QPointer>

#include "gui/app/controllers/confirmations.h"
#include "gui/bridge/connection_doctor.h"
#include "gui/models/connection/profile_store.h"
#include "gui/models/connection/recent_clusters.h"

class QWidget;

namespace swimscope::gui {

class ConnectionDialog;
class KeyStore;
class SessionBridge;

/// How the window comes to a session: from the dialog, a profile, a recent cluster or the command
/// line; what it does when the contact fails; and which cluster it was last.
class ConnectionController final : public QObject {
    Q_OBJECT

public:
    ConnectionController(SessionBridge& bridge, ProfileStore& store, KeyStore& keyStore,
                         QWidget& window);

    /// Of the newest session; empty before the first.
    const ClusterProfile& cluster() const { return m_cluster; }
    /// The profile's name, or else what the cluster is known by.
    QString clusterName() const;
    /// The same with all that a question says of it.
    ConfirmationContext confirmationContext() const;
    const RecentClusters& recents() const { return m_recents; }

    /// An error is one sentence; a running session then goes on as before.
    QString start(const ClusterProfile& cluster);
    /// With the keys of the vault, or with the given ones; a failure opens the dialog. Joining is
    /// asked about first.
    void startSaved(const QString& id, const QVector<QByteArray>& keys = {});
    void startRecent(const RecentCluster& recent);
    /// The dialog, until it is left or a session has started; it begins with a new connection, with
    /// that of the newest session, with the profiles, or with the given one.
    void openDialog();
    void editCurrentConnection();
    void manageProfiles();
    void openDialog(ClusterProfile cluster, const QString& failure = {});
    /// Tries the same contact again now.
    void retry();
    /// Changes what may be sent while the session runs; joining is asked about first. The last
    /// choice holds, even one that is made while we still leave.
    void setAccessMode(AccessMode mode);
    /// Measuring links sends datagrams: whoever only peeks is asked once in a session.
    bool confirmMeasurement();
    /// Asks the doctor why the contact fails; its words go to the session's status.
    void diagnose();

    void restore();
    void save() const;

Q_SIGNALS:
    void started();
    void diagnosingChanged(bool diagnosing);

private:
    void connectDialog(ConnectionDialog& dialog);
    void onKeysFetched(const QString& id, const QVector<QByteArray>& keys);
    void startOrOpenDialog(const ClusterProfile& cluster);

    SessionBridge& m_bridge;
    ProfileStore& m_store;
    KeyStore& m_keyStore;
    QWidget& m_window;
    RecentClusters m_recents;
    /// Other starts hear of what is done here.
    bool m_persistent = false;
    ClusterProfile m_cluster;
    bool m_measurementConfirmed = false;
    /// The last level that a person chose.
    AccessMode m_requestedMode = AccessMode::ObserveTcp;
    /// The profile that starts when its keys are there.
    QString m_pendingProfileId;
    ConnectionDoctor m_sessionDoctor;
    ConnectionDoctor m_testDoctor;
    QPointer<ConnectionDialog> m_dialog;
};

}  // namespace swimscope::gui
