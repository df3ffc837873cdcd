#pragma once

#include "engine/common/base/random.h"
#include "engine/common/base/time.h"
#include "engine/node/app_protocols/app_protocol.h"
#include "engine/node/app_protocols/envelope/seen_ids.h"
#include "engine/node/app_protocols/serf/coordinate.h"
#include "engine/node/app_protocols/serf/rebroadcast_queue.h"
#include "engine/node/app_protocols/serf/seen_ring.h"
#include "engine/node/app_protocols/serf/serf_intents.h"
#include "engine/node/app_protocols/serf/serf_query.h"
#include "engine/node/app_protocols/serf/serf_query_tracker.h"
#include "engine/node/app_protocols/tags.h"

namespace swimscope::app_protocols {

/// Implements the behavior that Serf, Consul and Nomad agents expect from a member (protocol.md 8):
/// tags, join and leave intents, Lamport clocks, rebroadcasts, key queries, reachability pings and
/// network coordinates. User queries of other nodes are reported but not answered.
class SerfProtocol final : public AppProtocol {
public:
    explicit SerfProtocol(AppOptions options);
    SerfProtocol(const SerfProtocol&) = delete;
    SerfProtocol& operator=(const SerfProtocol&) = delete;

    std::string_view name() const override { return "serf"; }
    std::uint8_t delegateVersion() const override { return 4; }
    void handleEvent(base::Instant now, const swim::Event& event, AppOutput& out) override;
    /// Wraps the payload in Swimscope's own message format, which only Swimscope nodes decode. A
    /// Serf agent logs it as an unknown message type.
    base::Result<base::Bytes> wrapMessage(base::BytesView payload, std::string_view contentType,
                                          base::WallTime wallClock) override;
    /// Always an error, because a Serf cluster gossips application data only as user events.
    base::Result<swim::Broadcast> wrapBroadcast(base::BytesView payload,
                                                std::string_view contentType,
                                                base::WallTime wallClock) override;
    swim::PayloadLimits payloadLimit(const swim::PayloadLimits& capacity,
                                     std::string_view contentType) const override;
    base::Result<swim::Broadcast> wrapEvent(std::string_view name, base::BytesView payload,
                                            bool coalesce) override;
    base::Result<swim::Broadcast> startQuery(base::Instant now, const UserQuery& query,
                                             const QueryContext& context) override;
    base::Status setTags(Tags tags) override;
    Tags tags() const override { return m_tags.configured; }
    base::Status setMeta(base::BytesView meta) override;
    LamportTimes lamportTimes() const override;
    void advanceLamportTimes(const LamportTimes& times) override;
    swim::QueueSample sampleQueue(std::size_t maxEntries) const override;
    void setKeyring(const wire::Keyring& ring) override { m_queries.setKeyring(ring); }
    bool beginLeave(base::Instant now, bool hasReachablePeers) override {
        return m_intents.beginLeave(now, hasReachablePeers);
    }
    bool isReadyToLeave() const override { return m_intents.isReadyToLeave(); }
    std::optional<base::Instant> deadline() const override;
    void expire(base::Instant now, AppOutput& out) override;

    base::Bytes nodeMeta(std::size_t limit) override;
    void broadcasts(std::size_t overhead, std::size_t limit,
                    std::vector<base::Bytes>& out) override;
    bool hasBroadcasts() const override { return !m_broadcasts.empty(); }
    base::Bytes localState(bool join) override;
    base::Bytes ownState() override;
    void mergeRemoteState(base::BytesView state, bool join) override;
    std::optional<base::Bytes> ackPayload() override;

    const SerfMembers& members() const { return m_intents.members(); }

private:
    /// Handles a Serf message. Returns false if the bytes are not a valid Serf message.
    bool handleSerfMessage(base::Instant now, base::BytesView bytes);
    bool handleUserEvent(base::BytesView bytes);
    /// Records a user event. Returns true if it is new.
    bool recordUserEvent(const SerfUserEvent& event);
    void flushDeferredOutput(AppOutput& out);
    SerfPushPull makeState();

    std::string m_nodeName;
    LocalTags m_tags;
    /// Raw metadata that is advertised instead of the tags, if set. A Serf agent interprets
    /// metadata that is not a tag map as the value of the `role` tag.
    std::optional<base::Bytes> m_rawMeta;
    std::uint32_t m_retransmitMult;
    base::Random m_random;
    LamportClock m_eventClock;
    SeenRing m_seenEvents;
    SeenIds m_seenMessages;
    RebroadcastQueue m_broadcasts;
    /// Output produced by delegate callbacks. Flushed with the next event.
    AppOutput m_deferred;
    SerfIntents m_intents;
    SerfQueries m_queries;
    SerfQueryTracker m_sentQueries;
    CoordinateClient m_coordinates;
};

}  // namespace swimscope::app_protocols
