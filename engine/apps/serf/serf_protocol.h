#pragma once

#include "engine/apps/app_protocol.h"
#include "engine/apps/envelope/seen_ids.h"
#include "engine/apps/serf/coordinate.h"
#include "engine/apps/serf/lamport.h"
#include "engine/apps/serf/rebroadcast_queue.h"
#include "engine/apps/serf/seen_ring.h"
#include "engine/apps/serf/serf_members.h"
#include "engine/apps/serf/serf_message.h"
#include "engine/apps/tags.h"
#include "engine/base/random.h"

namespace swimscope::apps {

/// Implements the behavior that Serf, Consul and Nomad agents expect from a member (protocol.md 8):
/// tags, join and leave intents, Lamport clocks, rebroadcasts, key queries, reachability pings and
/// network coordinates. User queries are reported but not answered. Kept as one class because all
/// message handlers share the same agent state.
class SerfProtocol final : public AppProtocol {
public:
    explicit SerfProtocol(AppOptions options);

    std::string_view name() const override { return "serf"; }
    std::uint8_t delegateVersion() const override { return 4; }
    void handleEvent(base::Instant now, const swim::Event& event, AppOutput& out) override;
    /// Wraps the payload in Swimscope's own message format, which only Swimscope nodes decode. A
    /// Serf agent logs it as an unknown message type.
    base::Result<base::Bytes> wrapMessage(base::BytesView payload, std::string_view contentType,
                                          std::chrono::system_clock::time_point wallClock) override;
    /// Always an error, because a Serf cluster gossips application data only as user events.
    base::Result<swim::Broadcast> wrapBroadcast(
        base::BytesView payload, std::string_view contentType,
        std::chrono::system_clock::time_point wallClock) override;
    swim::PayloadLimits payloadLimit(const swim::PayloadLimits& capacity,
                                     std::string_view contentType) const override;
    base::Result<swim::Broadcast> wrapEvent(std::string_view name, base::BytesView payload,
                                            bool coalesce) override;
    base::Status setTags(Tags tags) override;
    Tags tags() const override { return m_tags.configured; }
    base::Status setMeta(base::BytesView meta) override;
    void setKeyring(const wire::Keyring& ring) override { m_ring = &ring; }
    bool beginLeave(base::Instant now, bool hasReachablePeers) override;
    bool isReadyToLeave() const override { return m_leave == LeaveState::Ready; }
    std::optional<base::Instant> deadline() const override;
    void expire(base::Instant now, AppOutput& out) override;

    base::Bytes nodeMeta(std::size_t limit) override;
    void broadcasts(std::size_t overhead, std::size_t limit,
                    std::vector<base::Bytes>& out) override;
    bool hasBroadcasts() const override { return !m_broadcasts.empty(); }
    base::Bytes localState(bool join) override;
    void mergeRemoteState(base::BytesView state, bool join) override;
    std::optional<base::Bytes> ackPayload() override;
    std::optional<std::string> vetoMerge(std::span<const swim::PeerInfo>) override {
        return std::nullopt;
    }
    std::optional<std::string> vetoAlive(const swim::PeerInfo&) override { return std::nullopt; }

    const SerfMembers& members() const { return m_members; }

private:
    /// Queues the leave intent for gossip and sends the same bytes directly to live members.
    void sendLeaveIntent();

    /// Progress of a graceful leave. NameConflict means that another node already uses the local
    /// node's name. No join or leave intents are sent in that state, because peers would apply them
    /// to the other node.
    enum class LeaveState { NotLeaving, NameConflict, Broadcasting, Pausing, Ready };

    void handle(const swim::Event&) {}
    void handle(const swim::NodeJoined& event);
    void handle(const swim::NodeJoinBatch& event);
    void handle(const swim::NodeDied& event);
    void handle(const swim::NodeLeft& event);
    void handle(const swim::NodeReaped& event);
    void handle(const swim::PushPullDone& event);
    void handle(const swim::ProbeAnswered& event);
    void handle(const swim::MessageReceived& event);

    /// Handles a Serf message. Returns false if the bytes are not a valid Serf message.
    bool handleSerfMessage(base::BytesView bytes);
    bool handleLeave(base::BytesView bytes);
    bool handleJoin(base::BytesView bytes);
    bool handleUserEvent(base::BytesView bytes);
    bool handleQuery(base::BytesView bytes);
    bool handleRelay(base::BytesView bytes);
    void answerQuery(const SerfQuery& query);
    void respond(const SerfQuery& query, std::uint32_t flags, base::Bytes payload);
    /// Records a user event. Returns true if it is new.
    bool recordUserEvent(const SerfUserEvent& event);
    void applyIntentAction(SerfMembers::IntentAction action, base::BytesView message);
    void broadcastJoinIntent();
    void flushDeferredOutput(AppOutput& out);

    std::string m_nodeName;
    LocalTags m_tags;
    /// Raw metadata that is advertised instead of the tags, if set. A Serf agent interprets
    /// metadata that is not a tag map as the value of the `role` tag.
    std::optional<base::Bytes> m_rawMeta;
    std::uint32_t m_retransmitMult;
    base::Random m_random;
    const wire::Keyring* m_ring = nullptr;
    base::Instant m_now{};
    SerfMembers m_members;
    LamportClock m_clock;
    LamportClock m_eventClock;
    LamportClock m_queryClock;
    SeenRing m_seenEvents;
    SeenRing m_seenQueries;
    SeenIds m_seenMessages;
    RebroadcastQueue m_broadcasts;
    CoordinateClient m_coordinates;
    /// Output produced by delegate callbacks. Flushed with the next event.
    AppOutput m_deferred;
    LeaveState m_leave = LeaveState::NotLeaving;
    base::Instant m_leaveUntil{};
    bool m_leaveBroadcastDone = false;
};

}  // namespace swimscope::apps
