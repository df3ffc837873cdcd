#pragma once

#include <QByteArray>
#include <QMap>
#include <QString>
#include <QStringList>
#include <QVector>
#include <optional>

#include "engine/events/connection_state.h"
#include "engine/recording/recording_settings.h"
#include "engine/session/remote/remote_settings.h"
#include "gui/models/connection/remote_command.h"

namespace swimscope::gui {

using events::AccessMode;

/// The user's consent to join an unknown program, with the payloads that the user has edited.
struct JoinConsent {
    std::optional<base::Bytes> meta = std::nullopt;
    std::optional<base::Bytes> ackPayload = std::nullopt;

    bool operator==(const JoinConsent&) const = default;
};

/// Settings entered in the connection dialog. Keys are raw bytes, primary key first, and are never
/// saved with the settings.
struct ConnectionSettings {
    AccessMode mode = AccessMode::Join;
    QStringList seeds;
    /// Allows the seeds to belong to different clusters. Applies to one connection and is never
    /// saved.
    bool allowMerge = false;
    /// True if one click has started the connection, so a join of a known product needs
    /// confirmation. Never saved.
    bool isOneClick = false;
    /// Derived from the profile when a session starts, and not stored in its file.
    bool isProduction = false;
    std::optional<JoinConsent> joinConsent;
    QString name;
    QString bind;
    QString advertise;
    QString label;
    QVector<QByteArray> keys;
    /// The file from which the command line has read `keys`. Never saved.
    QByteArray keyFile;
    /// True if the cluster uses encryption keys. This flag is saved instead of the keys.
    bool encrypted = false;
    /// Timing preset: "lan", "wan", "local", or "auto" for the measured preset.
    QString timing = QStringLiteral("auto");
    /// Application protocol: "auto", "plain", "serf", "alertmanager" or "dskit". Join mode supports
    /// only "plain" and "serf", and treats "auto" as "plain".
    QString app = QStringLiteral("auto");
    QMap<QString, QString> tags;
    /// True if the user confirmed that the local node may advertise tags that identify it to peers
    /// as a server.
    bool allowServerTags = false;
    QString meta;
    /// Fewer alive nodes raise a finding. Zero turns the check off.
    quint32 expectedNodes = 0;
    /// Limit on the traffic of polls and probes in bytes per second, if not the default. Never
    /// saved.
    std::optional<quint64> rateLimit;
    /// If not empty, the engine runs on the host that this command reaches.
    RemoteCommand via;
    /// If set, the engine runs in a pod, and `seeds` and `via` are empty.
    std::optional<session::KubeSettings> kube;
    /// See session::RemoteSettings. Never saved.
    std::vector<std::string> askpassEnvironment;
    /// Allows copying swimscope-node to that host. Applies to one connection and is never saved.
    bool allowUpload = false;
    /// Path of a key file on that host.
    QString remoteKeyFile;
    /// If set, shows a cluster of a running service and ignores the cluster settings above.
    std::optional<session::AttachSettings> attach;
    /// Identify the cluster in the history. They are derived from the profile, not stored in it.
    QString profileId;
    QString clusterName;
    /// Where the session is recorded. The bridge sets this.
    std::optional<recording::RecordingSettings> recording;
    /// If not empty, shows this recording instead of connecting, and ignores the other settings.
    QString recordingFile;
    /// If true, the bridge starts the demo cluster and connects to it instead of `seeds`. The
    /// session is not saved in the history folder or as a recent connection, and causes no alerts.
    bool isDemo = false;

    bool isRemote() const { return !via.isEmpty() || kube; }
    bool hasSeeds() const { return !seeds.isEmpty() || kube; }
    /// Returns the command that reaches the remote host, escaped for display, or an empty string.
    QString routeText() const;
    /// Removes the permissions that apply to one connection.
    void clearPermissions() {
        allowUpload = false;
        if (kube) {
            kube->allowDebugContainer = false;
        }
    }
    /// Returns true if the cluster is encrypted but no keys are set, so connecting would send
    /// plaintext.
    bool isMissingKeys() const {
        return encrypted && keys.isEmpty() && remoteKeyFile.isEmpty() && !attach;
    }
    void clearKeys() {
        encrypted = encrypted || !keys.isEmpty();
        keys.clear();
        keyFile.clear();
    }
};

}  // namespace swimscope::gui
