#pragma once

#include <optional>
#include <vector>

#include "engine/monitor/events/feed_digest.h"
#include "engine/monitor/session/outbox/event_deduplicator.h"
#include "gui/models/connectivity/connectivity_model.h"
#include "gui/models/logs/console_model.h"
#include "gui/models/member_views/member_views_model.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/models/status/findings_model.h"

namespace swimscope::gui {

/// The models that show the cluster at one instant. Every feed reaches them through show(). During
/// a replay or a freeze, the source's own feed goes only to a digest, from which resumeLive()
/// rebuilds the models. GUI thread only.
class SessionModels {
public:
    SessionModels();

    /// Clears the models for a new source. With `keepsMessages`, the Console keeps its messages.
    void reset(const events::Capabilities& capabilities, bool keepsMessages = false);
    /// Removes the messages that reset() has kept.
    void discardEarlierMessages();
    /// Discards all but the Console's rows, because the source has restarted its monotonic clock.
    void resetExceptConsole();
    /// Takes the next records of a session or a capture, and shows them unless a replay is open.
    /// Omits the user events that a join replays if reset() has kept their rows.
    void receive(std::vector<events::FeedRecord> records);
    /// Applies `records` to all models. With `isReset`, they replace what the models show.
    void show(const std::vector<events::FeedRecord>& records, bool isReset);
    /// Starts a connectivity measurement of the live session.
    void beginMeasurement(swim::CommandId id);
    /// Marks the end of the live session.
    void markEnded();
    /// Returns the headline of the live session, also during a replay.
    const ClusterHeadline& liveHeadline() const { return m_liveHeadline; }
    /// Returns the payloads that the Console shows, or will show again after a replay.
    events::MessagePayloads listPayloads() const;

    /// Stops showing the received records.
    void suspendLive();
    void resumeLive();

    NodeTableModel nodes;
    ConsoleModel console;
    MemberViewsModel memberViews;
    FindingsModel findings;
    ConnectivityModel connectivity;

private:
    /// The received records that the models can be rebuilt from.
    struct Digests {
        events::FeedDigest all;
        /// The latest connectivity measurement, which pings would displace from `all`.
        events::FeedDigest links;
        std::optional<swim::CommandId> measurement{};
    };

    static Digests makeDigests();
    void addToDigests(const events::FeedRecord& record);
    /// Clears the models before `records` refill them, and keeps the selections where possible.
    void beginJump(const std::vector<events::FeedRecord>& records);

    events::Capabilities m_capabilities;
    Digests m_digests;
    /// The messages of earlier sessions with the same cluster. They are never recorded again.
    events::FeedDigest m_earlierMessages;
    /// The Serf user events among m_earlierMessages.
    session::UserEventDeduplicator m_earlierEvents;
    ClusterHeadline m_liveHeadline;
    bool m_isLive = true;
    bool m_hasEnded = false;
};

}  // namespace swimscope::gui
