#pragma once

#include <QObject>
#include <QString>
#include <optional>
#include <vector>

#include "engine/monitor/diagnosis/product/product.h"
#include "engine/monitor/diagnosis/status/pool_summary.h"
#include "engine/monitor/events/feed.h"
#include "engine/monitor/events/prepared_message.h"
#include "gui/models/common/node_name.h"
#include "gui/models/connection/connection_settings.h"
#include "gui/models/status/remote_status.h"
#include "gui/models/status/session_clock.h"
#include "gui/models/status/session_metrics.h"
#include "gui/models/status/session_notices.h"

namespace swimscope::gui {

/// Properties of the cluster, from the settings and from the responses of its nodes.
struct ClusterProperties {
    /// The configured application or that of the local node, such as "serf", or else "auto".
    QString application;
    /// See diagnosis::ClusterStatus::productId.
    std::string productId;
    QString label;
    bool isEncrypted = false;
    /// True if the cluster uses only TCP, as Loki does, so UDP measurements are unavailable.
    bool isTcpOnly = false;
    /// See diagnosis::ClusterStatus.
    std::vector<diagnosis::PoolSummary> pools;
    int skippedNodeCount = 0;
    bool isUdpWithheld = false;
    std::string enginePod;

    /// Returns the detected product, or else that of `application`.
    const diagnosis::Product& product() const;
};

/// Summary of the session's state for the banners, the status bar and the window title. It always
/// describes the live session, also while the pages show a replay.
class SessionStatus final : public QObject {
    Q_OBJECT

public:
    /// Joined means that the local node is running. Use connectionState() to find out whether peers
    /// list it. Observing is the equivalent of Joined in Observe mode and means that a node has
    /// responded. The phase is Starting while a remote engine is not connected.
    enum class Phase { Offline, Starting, Joined, Leaving, Ended, Observing };

    explicit SessionStatus(QObject* parent = nullptr);

    Phase phase() const { return m_phase; }
    bool isObserving() const { return m_connectionState.mode != AccessMode::Join; }
    /// Returns true if peers list the local node or it is alone in the cluster. False while joining
    /// or after a refused join.
    bool isMember() const;
    /// Returns true while the user has crashed or frozen the local node.
    bool hasLocalFault() const;
    bool isJoinRefused() const;
    /// Returns true once a node has responded, or if the session needs no response: a
    /// recording, an attached service or the first node of a new cluster.
    bool hasReachedCluster() const { return m_hasReachedCluster; }
    /// Returns the state of the connection to the cluster.
    const events::ConnectionState& connectionState() const { return m_connectionState; }
    /// Returns when the current connection state began, or nullopt before the first state.
    std::optional<base::WallTime> connectionStateStartTime() const {
        return m_connectionStateStartTime;
    }
    const std::optional<NodeName>& nodeName() const { return m_name; }
    QString address() const { return m_address; }
    /// Returns true if a new node can join the cluster at address().
    bool admitsNewNodes() const { return isMember() && !m_isMembersOnly; }
    const ClusterProperties& cluster() const { return m_cluster; }
    /// Returns what the source provides. The window omits everything else.
    const events::Capabilities& capabilities() const { return m_capabilities; }
    /// Returns true for the demo cluster, whose session is not saved in the history folder or as a
    /// recent connection.
    bool isDemo() const { return m_settings.isDemo(); }
    bool isRemote() const { return m_settings.isRemote(); }
    events::SendContext sendContext() const;
    const RemoteStatus& remote() const { return m_remote; }
    bool awaitsApproval() const {
        return m_phase == Phase::Starting && !m_remote.isConnected() &&
               m_connectionState.approval != events::ConnectionState::Approval::None;
    }
    /// Returns why the source rejects all commands now, or an empty string.
    QString sourceBlockReason() const;
    /// Like sourceBlockReason(), but a replay also disables the commands that act on the cluster.
    QString commandBlockReason() const;
    /// Returns why no mode can send a message to the cluster, or an empty string.
    QString readOnlyReason() const;
    /// Returns why the cluster accepts no direct message from a non-member, or an empty string.
    QString nonMemberSendReason() const;
    /// Returns why this kind of session cannot start a capture, or an empty string.
    QString captureBlockReason() const;
    /// Returns the capture of the packets between other nodes. A capture file counts as running.
    const events::CaptureState& capture() const { return m_capture; }
    const SessionMetrics& metrics() const { return m_metrics; }
    const SessionNotices& notices() const { return m_notices; }
    SessionNotices& notices() { return m_notices; }
    const SessionClock& clock() const { return m_clock; }
    SessionClock& clock() { return m_clock; }

    void setStarting(const ConnectionSettings& settings);
    /// Sets the summary of a capture file, which has no session to report it.
    void setTraffic(const events::TrafficSummary& traffic);
    void setLeaving();
    void setEnded(const QString& reason);
    void apply(const std::vector<events::FeedRecord>& reports);

Q_SIGNALS:
    void changed();

private:
    /// Returns true if the record may have changed the status.
    bool applyRecord(const events::FeedRecord& report);
    void applyConnectionState(const events::ConnectionState& state);
    /// Sets the phase unless the session is leaving or has ended. Otherwise a late event could make
    /// an ended session appear active again.
    void advancePhase(Phase phase);
    void markEnded();

    Phase m_phase = Phase::Offline;
    events::ConnectionState m_connectionState{AccessMode::Join, {}, {}, 0, 0, 0, {}};
    std::optional<base::WallTime> m_connectionStateStartTime;
    std::optional<NodeName> m_name;
    QString m_address;
    bool m_isMembersOnly = false;
    ClusterProperties m_cluster;
    session::LiveSettings m_settings;
    bool m_hasReachedCluster = false;
    events::Capabilities m_capabilities;
    events::CaptureState m_capture;
    RemoteStatus m_remote;
    SessionClock m_clock;
    events::PayloadLimitsByKind m_payloadLimits;
    SessionMetrics m_metrics;
    SessionNotices m_notices;
};

}  // namespace swimscope::gui
