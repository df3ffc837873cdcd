#pragma once

#include <optional>
#include <vector>

#include "engine/events/event_digest.h"
#include "gui/models/connectivity/connectivity_model.h"
#include "gui/models/logs/event_log_model.h"
#include "gui/models/logs/message_log_model.h"
#include "gui/models/member_views/member_views_model.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/models/status/findings_model.h"

namespace swimscope::gui {

/// The models that show the cluster at one instant, either live or replayed. During a replay, the
/// live events go only to a digest, from which resumeLive() rebuilds the models. GUI thread only.
class SessionModels {
public:
    SessionModels();

    /// Clears the models for a new session.
    void reset();
    /// See SessionStatus::isPassive(). Call reset() afterward.
    void setPassive(bool isPassive);
    /// Applies the records of a capture::CaptureStep.
    void applyCaptured(const std::vector<events::EventRecord>& records);
    void applyLive(const std::vector<events::EventRecord>& records);
    /// Starts a connectivity measurement of the live session.
    void beginMeasurement(swim::CommandId id);
    /// Marks the end of the live session.
    void markEnded();
    /// Returns the headline of the live session, also during a replay.
    const ClusterHeadline& liveHeadline() const { return m_liveHeadline; }

    /// Stops applying live events to the models.
    void suspendLive();
    /// Applies a recording::ReplayStep. Requires suspendLive().
    void applyReplayed(const std::vector<events::EventRecord>& records, bool isReset);
    void resumeLive();

    NodeTableModel nodes;
    EventLogModel eventLog;
    MessageLogModel messages;
    MemberViewsModel memberViews;
    FindingsModel findings;
    ConnectivityModel connectivity;

private:
    /// The live events that the models can be rebuilt from.
    struct Digests {
        events::EventDigest all;
        /// The latest connectivity measurement, which pings would displace from `all`.
        events::EventDigest links;
        std::optional<swim::CommandId> measurement{};
    };

    static Digests makeDigests();
    void clearNodesAndLogs();
    /// Clears the models, and lists the nodes that `records` refer to.
    void prepareJump(const std::vector<events::EventRecord>& records);
    void apply(const std::vector<events::EventRecord>& records);

    Digests m_digests;
    ClusterHeadline m_liveHeadline;
    /// Time of the last live event that the models received, and of the last one that was read.
    base::Instant m_appliedUntil{};
    base::Instant m_readUntil{};
    bool m_isLive = true;
    bool m_hasEnded = false;
};

}  // namespace swimscope::gui
