#pragma once

#include <QString>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/monitor/events/capabilities.h"
#include "engine/monitor/session/settings/live_settings.h"

namespace swimscope::capture {
class PacketQueue;
}
namespace swimscope::session {
class PeerTraffic;
}

namespace swimscope::gui {

using events::AccessMode;

/// The user's consent to join an unknown program, with the payloads that the user has edited.
struct JoinConsent {
    std::optional<base::Bytes> meta = std::nullopt;
    std::optional<base::Bytes> ackPayload = std::nullopt;
    /// A subset of events::listProgramRisks().
    events::JoinRiskKinds risks = {};
    /// See session::LiveSettings::acceptedFields.
    std::vector<std::string> fields = {};

    bool operator==(const JoinConsent&) const = default;
};

/// The settings of a connection, and what the GUI knows about it: the user's consents and the
/// identity of its history. A profile stores the settings of session::SettingRoute::Profile and
/// `encrypted`.
struct ConnectionSettings : session::LiveSettings {
    /// The default mode is for a command line without seeds, which starts a node that peers can
    /// join. New profiles observe instead; see makeDefaultProfile().
    ConnectionSettings() { mode = AccessMode::Join; }
    /// The inherited comparison would ignore the fields below.
    bool operator==(const ConnectionSettings&) const = delete;

    // Saved in the profile.

    /// True if the cluster uses encryption keys. This flag is saved instead of the keys.
    bool encrypted = false;

    // The user's consents.

    /// True if one click has started the connection, so a join of a known product needs
    /// confirmation.
    bool isOneClick = false;
    std::optional<JoinConsent> joinConsent;
    /// The remoteCommand() that the user has typed or confirmed. Any other one cannot run.
    std::string approvedCommand;

    // The cluster's identity, derived from the profile when a session starts.

    bool isProduction = false;
    QString profileId;
    QString clusterName;

    /// True if file() is a packet capture and not a recording.
    bool isCapture = false;

    // Resources of the running session. See session::SessionContext.

    std::vector<std::string> askpassEnvironment;
    std::shared_ptr<capture::PacketQueue> packets;
    std::shared_ptr<session::PeerTraffic> peerTraffic;

    events::Capabilities capabilities() const;
    bool hasSeeds() const { return !seeds.empty() || kube(); }
    /// Returns true if the local node is the first node of a new cluster.
    bool startsCluster() const {
        const bool isOtherSource = attach() || file() || isDemo();
        return mode == AccessMode::Join && !hasSeeds() && !isOtherSource;
    }
    /// Identifies what the session runs with the user's credentials: via(), or kubectl with its
    /// context and target. Returns an empty string if the session runs no command.
    std::string remoteCommand() const;
    bool needsApproval() const {
        return !remoteCommand().empty() && remoteCommand() != approvedCommand;
    }
    void approveCommand() { approvedCommand = remoteCommand(); }
    /// Returns the command that reaches the remote host, or an empty string. Control, bidirectional
    /// and invisible characters and repeated spaces are escaped, as in "\x0a".
    QString routeText() const;
    /// Removes the permissions that apply to one connection.
    void clearPermissions() {
        allowUpload = false;
        if (kube()) {
            kube()->allowDebugContainer = false;
        }
    }
    /// Returns true if the cluster is encrypted but no keys are set, so connecting would send
    /// plaintext.
    bool isMissingKeys() const {
        const bool hasKeys = !keys.empty() || !remoteKeyFile.empty();
        return encrypted && !hasKeys && !attach();
    }
    void clearKeys() {
        if (!keys.empty()) {
            encrypted = true;
        }
        keys.clear();
        keyFile.clear();
    }
};

}  // namespace swimscope::gui
