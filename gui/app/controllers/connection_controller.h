#pragma once

#include <QDeadlineTimer>
#include <QMap>
#include <QObject>
#include <functional>
#include <optional>

#include "gui/app/controllers/confirmations.h"
#include "gui/app/controllers/join_prompt.h"
#include "gui/app/controllers/remote_prompts.h"
#include "gui/bridge/connection_doctor.h"
#include "gui/models/common/node_name.h"
#include "gui/models/connection/profile_store.h"
#include "gui/models/connection/recent_clusters.h"
#include "gui/pages/connect/connection_form.h"

class QWidget;

namespace swimscope::gui {

class ConnectionDialog;
struct DecodingChoices;
class KeyStore;
class SessionBridge;

/// The result of ConnectionController::start().
struct StartResult {
    enum class Kind { Started, OpenedInNewWindow, Canceled, Failed };
    Kind kind;
    /// A translated message. Empty unless `kind` is Failed.
    QString error{};
};

/// Starts sessions from the connection dialog, a profile, a recent cluster or the command line.
/// Also handles retries and diagnosis after a connection failure, and tracks the current cluster.
class ConnectionController final : public QObject {
    Q_OBJECT

public:
    ConnectionController(SessionBridge& bridge, ProfileStore& store, KeyStore& keyStore,
                         QWidget& window);

    /// Returns the profile of the latest session, or a default profile before the first.
    const ClusterProfile& clusterProfile() const { return m_cluster; }
    /// Returns the profile's name, falling back to the founder, the label or the first seed.
    QString clusterName() const;
    /// Returns the details of the current cluster that confirmation dialogs show.
    ConfirmationContext confirmationContext() const;
    /// Returns true while a recording or a capture has replaced the latest session.
    bool isShowingFile() const;
    const RecentClusters& recents() const { return m_recents; }
    JoinPrompt& joinPrompt() { return m_joinPrompt; }

    /// Starts a session. While another cluster is monitored, the user can choose a new window or
    /// cancel. Fails for invalid settings and for a command that needs approval. A running session
    /// continues unchanged in all of these cases.
    StartResult start(const ClusterProfile& cluster);
    using WindowOpener = std::function<void(const ClusterProfile& cluster)>;
    /// Without an opener, a new session replaces the running one.
    void setWindowOpener(WindowOpener open) { m_openWindow = std::move(open); }
    /// Starts a saved profile, whose settings the caller may have changed. If they have no keys,
    /// the stored keys apply. A failure opens the connection dialog.
    void startProfile(ClusterProfile profile);
    /// Does nothing if there is no profile with this ID.
    void startSavedProfile(const QString& id);
    void startRecentCluster(const RecentCluster& recent);
    /// Each of the next four functions runs the connection dialog until the user cancels it or a
    /// session starts. They differ in what the dialog shows first: a new connection, the current
    /// connection, the saved profiles, or the given profile.
    void openDialog();
    void editCurrentConnection();
    void manageProfiles();
    void openDialog(ClusterProfile cluster, const QString& failure = {},
                    std::optional<ConnectionForm::Field> focus = {});
    /// Retries the connection of the running session immediately.
    void retry();
    /// Asks again for the approval that the user has declined during a reconnection.
    void reviewApproval();
    /// Starts the latest session again with `settings`, in the mode that the user chose last.
    void reconnect(const ConnectionSettings& settings);
    /// If `settings` has no keys, adds those that have worked for the same seeds in this process.
    void restoreKeys(ConnectionSettings& settings) const;
    /// Changes the access mode of the running session. The last
    /// choice wins, even if it is made while the local node is still leaving.
    void setAccessMode(AccessMode mode);
    /// Records that the user requests `mode`, for reconnect(), the recent clusters and the join
    /// dialog. The caller submits the command.
    void noteAccessMode(AccessMode mode);
    /// Changes session::LiveSettings::alwaysPing in the running session and in its profile.
    void setAlwaysPing(bool isEnabled);
    /// Stores the choices for the current cluster, unless the window shows a file or the demo.
    void rememberDecoding(const DecodingChoices& choices);
    /// Returns true if connectivity may be measured. Measuring sends UDP packets, so TCP-only
    /// Observe mode asks for confirmation once per session.
    bool confirmMeasurement();
    /// Checks why the connection fails and stores the diagnosis in the session status.
    void diagnose();
    bool isDiagnosing() const { return m_sessionDoctor.isBusy(); }

    /// Loads the recent clusters from the settings file, and saves every later change there.
    /// Without this call, the list exists only in memory.
    void restore();

Q_SIGNALS:
    /// `isSameCluster` is true if the session has the seeds of the one that the window showed.
    void started(bool isSameCluster);
    /// Emitted after started(true) if the seeds turn out to have none of the earlier nodes.
    void clusterReplaced();
    void diagnosingChanged();
    /// clusterName() has changed during a session.
    void nameChanged();

private:
    void connectDialogSignals(ConnectionDialog& dialog);
    void testConnection(ConnectionDialog& dialog);
    /// Returns true if starting `cluster` would end the recording of another one.
    bool wouldEndMonitoring(const ClusterProfile& cluster) const;
    /// Starts `cluster` in this window, without asking the user.
    StartResult replaceSession(const ClusterProfile& cluster);
    /// Returns `cluster` with the settings that come from its profile, from the stored consent,
    /// from kubectl and from the previous session.
    ClusterProfile completeSettings(ClusterProfile cluster) const;
    /// Returns true if `cluster` has the seeds of the latest session.
    bool hasCurrentTarget(const ClusterProfile& cluster) const;
    /// Returns true if the window shows data of `cluster`, which a new session can continue.
    bool isShowingCluster(const ClusterProfile& cluster) const;
    void connectPrompts();
    void stopReconnecting();
    void updateApproval();
    /// Asks the user if the command of `cluster` needs approval, and stores the approval in
    /// `cluster` and in the saved profile. Returns true if the command may run.
    bool approveCommand(ClusterProfile& cluster, QWidget& parent);
    /// Opens the connection dialog if a remote session could not start.
    void onSessionStopped();
    /// Adds the cluster to the recent ones and keeps its keys, once a node has responded.
    void rememberCluster();
    void addToRecents();
    /// Loads the changes that other windows have made to the recent clusters.
    void reloadRecents();
    /// Calls `edit` on the latest list and saves it at once, so that the change survives a crash.
    void editRecents(const std::function<void(RecentClusters&)>& edit);
    /// Applies `edit` to the recent entry of the current cluster, if there is one.
    void editRecentDetails(const std::function<void(RecentDetails&)>& edit);
    void rememberClusterSize();
    void restoreDecodingOfNodes();
    /// Names a Swimscope cluster after its first node, also once that node has stopped.
    void rememberFounder();
    std::optional<base::Bytes> findTypedMetadata();
    /// Returns the nodes in the table without the local node.
    NodeNames listPeers() const;
    void checkForReplacedCluster();
    /// Applies `edit` to the current cluster, its saved profile and its recent entry.
    void rememberSetting(const std::function<void(ConnectionSettings&)>& edit);
    /// Keeps a name from the join dialog for later connections, which may not show that dialog.
    void rememberNodeName(const std::string& name);
    void rememberJoinConsent(const events::JoinPlan& plan,
                             const session::AcceptJoinCommand& consent);
    /// Keeps a reconnection and the next start of the profile from repeating a harmful join.
    void withdrawJoinConsent();
    void onKeysFetched(const QString& id, const QVector<QByteArray>& keys);
    void startOrOpenDialog(ClusterProfile cluster);

    SessionBridge& m_bridge;
    ProfileStore& m_store;
    KeyStore& m_keyStore;
    QWidget& m_window;
    WindowOpener m_openWindow;
    RecentClusters m_recents;
    /// True if recent clusters are saved for later runs.
    bool m_persistent = false;
    ClusterProfile m_cluster;
    /// True from the start of a session until rememberCluster() has stored `m_cluster`.
    bool m_awaitsResponse = false;
    /// The peers of the previous session, until the current one has listed a running peer.
    NodeNames m_previousPeers;
    /// The product, the size and the founder that this session has stored last.
    RecentDetails m_storedDetails;
    /// The time of the last status in which rememberFounder() has searched.
    base::Instant m_searchedStatusTime;
    /// Limits the writes to the settings while nodes join and leave.
    QDeadlineTimer m_nextSizeUpdate;
    /// Keys that have worked, by describeTarget(). They are never saved.
    QMap<QStringList, std::vector<base::Bytes>> m_workingKeys;
    bool m_measurementConfirmed = false;
    /// The access mode that the user chose last.
    AccessMode m_requestedMode = AccessMode::ObserveTcp;
    /// The mode to which a declined join returns.
    AccessMode m_observeMode = AccessMode::Observe;
    /// The consent of the running session, which keeps the edited payloads after a crash.
    JoinConsent m_joinConsent;
    /// The profile to start once its keys have been fetched.
    std::optional<ClusterProfile> m_pendingProfile;
    /// True if the user has declined an approval during the current outage.
    bool m_hasDeclined = false;
    JoinPrompt m_joinPrompt{m_bridge, m_cluster, m_window};
    RemotePrompts m_sessionPrompts{m_window};
    RemotePrompts m_diagnosisPrompts{m_window};
    RemotePrompts m_testPrompts{m_window};
    ConnectionDoctor m_sessionDoctor{this};
    ConnectionDoctor m_testDoctor{this};
};

}  // namespace swimscope::gui
