#include "engine/node/app_protocols/serf/serf_protocol.h"

#include <algorithm>
#include <iterator>

#include "engine/node/app_protocols/delivery.h"
#include "engine/node/app_protocols/envelope/envelope.h"
#include "engine/node/app_protocols/envelope/outgoing.h"
#include "engine/node/app_protocols/incoming.h"
#include "engine/node/app_protocols/limits.h"
#include "engine/node/app_protocols/serf/serf_codec.h"
#include "engine/node/app_protocols/serf/serf_state_codec.h"
#include "engine/node/swim/options.h"

namespace swimscope::app_protocols {

namespace {

base::Bytes eventIdentity(const SerfUserEvent& event) {
    base::Bytes identity = base::toBytes(std::string_view(event.name));
    identity.push_back(0);
    identity.insert(identity.end(), event.payload.begin(), event.payload.end());
    return identity;
}

void updateCoordinates(CoordinateClient& coordinates, const swim::Event& event) {
    if (const auto* died = std::get_if<swim::NodeDied>(&event)) {
        coordinates.forgetNode(std::string(died->member.name()));
    } else if (const auto* left = std::get_if<swim::NodeLeft>(&event)) {
        coordinates.forgetNode(std::string(left->member.name()));
    } else if (const auto* ack = std::get_if<swim::ProbeAnswered>(&event);
               ack != nullptr && ack->rtt && !ack->payload.empty()) {
        // memberlist passes no late ack to Serf.
        const auto coordinate = decodeAckPayload(ack->payload);
        if (coordinate && ack->kind != swim::ProbeKind::Late) {
            coordinates.update(ack->node, *coordinate, *ack->rtt);
        }
    }
}

}  // namespace

SerfProtocol::SerfProtocol(AppOptions options)
    : m_nodeName(options.nodeName),
      m_tags{{}, std::move(options.swimscopeVersion)},
      m_retransmitMult(options.retransmitMult),
      m_random(options.seed),
      m_intents(options.nodeName, m_broadcasts, m_deferred),
      m_queries(options.nodeName, m_intents.members(), m_random, m_broadcasts, m_deferred),
      m_coordinates(options.seed) {
    // If the initial tags cannot be encoded, they are silently dropped. Callers can detect this by
    // checking tags().
    (void)setTags(std::move(options.tags));
    m_rawMeta = std::move(options.meta);
}

void SerfProtocol::advanceLamportTimes(const LamportTimes& times) {
    m_intents.mergeLamportTime(times.member);
    m_eventClock.advanceTo(times.event);
    m_queries.mergeLamportTime(times.query);
}

LamportTimes SerfProtocol::lamportTimes() const {
    return {m_intents.lamportTime(), m_eventClock.now(), m_queries.lamportTime()};
}

void SerfProtocol::handleEvent(base::Instant now, const swim::Event& event, AppOutput& out) {
    m_intents.handleEvent(now, event);
    updateCoordinates(m_coordinates, event);
    const auto* received = std::get_if<swim::MessageReceived>(&event);
    if (received != nullptr && !handleSerfMessage(now, received->bytes)) {
        handleUserMessage(*received, m_seenMessages, m_deferred);
    }
    flushDeferredOutput(out);
}

std::optional<base::Instant> SerfProtocol::deadline() const {
    const auto intents = m_intents.deadline();
    const auto queries = m_sentQueries.deadline();
    if (intents && queries) {
        return std::min(intents, queries);
    }
    return intents ? intents : queries;
}

void SerfProtocol::expire(base::Instant now, AppOutput& out) {
    m_intents.expire(now);
    m_sentQueries.expire(now, m_deferred);
    flushDeferredOutput(out);
}

void SerfProtocol::flushDeferredOutput(AppOutput& out) {
    m_intents.flushChanges();
    std::move(m_deferred.events.begin(), m_deferred.events.end(), std::back_inserter(out.events));
    std::move(m_deferred.commands.begin(), m_deferred.commands.end(),
              std::back_inserter(out.commands));
    m_deferred.events.clear();
    m_deferred.commands.clear();
}

bool SerfProtocol::handleSerfMessage(base::Instant now, base::BytesView bytes) {
    if (bytes.empty()) {
        return false;
    }
    switch (static_cast<SerfType>(bytes[0])) {
        case SerfType::Leave:
            return m_intents.handleLeave(bytes);
        case SerfType::Join:
            return m_intents.handleJoin(bytes);
        case SerfType::UserEvent:
            return handleUserEvent(bytes);
        case SerfType::Query:
            return m_queries.handleQuery(bytes, m_tags.advertisedTags());
        case SerfType::Relay:
            return m_queries.handleRelay(bytes);
        case SerfType::QueryResponse:
            if (auto response = decodeSerfQueryResponse(bytes.subspan(1))) {
                m_sentQueries.handleResponse(now, *std::move(response), m_deferred);
            }
            return true;
        case SerfType::ConflictResponse:
        case SerfType::KeyRequest:
        case SerfType::KeyResponse:
        case SerfType::PushPull:
            // These types normally occur only inside a query, a response or a push/pull.
            return true;
    }
    return false;
}

bool SerfProtocol::recordUserEvent(const SerfUserEvent& event) {
    m_eventClock.witness(event.ltime);
    return m_seenEvents.insert(event.ltime, m_eventClock.now(), eventIdentity(event));
}

bool SerfProtocol::handleUserEvent(base::BytesView bytes) {
    if (bytes.size() > kMaxUserEventBytes) {
        return false;
    }
    auto event = decodeSerfUserEvent(bytes.subspan(1));
    if (!event) {
        return false;
    }
    if (recordUserEvent(*event)) {
        m_broadcasts.queue(RebroadcastQueue::Kind::UserEvents, base::toBytes(bytes));
        m_deferred.events.emplace_back(UserEvent{std::move(event->name), std::move(event->payload),
                                                 event->ltime, event->coalesce});
    }
    return true;
}

base::Result<base::Bytes> SerfProtocol::wrapMessage(base::BytesView payload,
                                                    std::string_view contentType,
                                                    base::WallTime wallClock) {
    return app_protocols::encode(
        makeEnvelope(m_random, m_nodeName, payload, contentType, wallClock));
}

base::Result<swim::Broadcast> SerfProtocol::wrapEvent(std::string_view name,
                                                      base::BytesView payload, bool coalesce) {
    if (name.empty()) {
        return base::Error{base::phrase("Cannot send: the user event has no name.")};
    }
    const SerfUserEvent event{m_eventClock.now(), std::string(name), base::toBytes(payload),
                              coalesce};
    base::Bytes bytes = encode(event);
    if (bytes.size() > kUserEventLimit) {
        return base::Error{base::phrase(
            "Cannot send: the user event is too large for Serf's gossip ({0} bytes, maximum {1}).",
            bytes.size(), kUserEventLimit)};
    }
    // Record the event so that copies gossiped back to the local node are ignored.
    recordUserEvent(event);
    return swim::Broadcast{std::move(bytes), swim::Broadcast::RelayedBy::All};
}

base::Result<swim::Broadcast> SerfProtocol::startQuery(base::Instant now, const UserQuery& query,
                                                       const QueryContext& context) {
    if (const base::Status status = checkQuery(query); !status) {
        return status.error();
    }
    if (context.expectedNodes.empty()) {
        return base::Error{base::phrase("Cannot send: no live Serf agent matches the query.")};
    }
    SerfQuery message = toSerfQuery(query);
    message.ltime = m_queries.lamportTime();
    message.id = static_cast<std::uint32_t>(m_random.next());
    message.addr = base::toBytes(context.replyTo.ip.bytes());
    message.port = context.replyTo.port;
    message.sourceNode = m_nodeName;
    base::Bytes bytes = encode(message);
    if (bytes.size() > kQueryLimit) {
        return base::Error{
            base::phrase("Cannot send: the query is too large ({0} bytes, Serf's limit is {1}).",
                         bytes.size(), kQueryLimit)};
    }
    if (const base::Status status = m_sentQueries.add(now, message, context); !status) {
        return status.error();
    }
    // Record the query so that copies gossiped back to the local node are ignored.
    m_queries.recordQuery(message);
    return swim::Broadcast{std::move(bytes), swim::Broadcast::RelayedBy::All};
}

base::Result<swim::Broadcast> SerfProtocol::wrapBroadcast(base::BytesView, std::string_view,
                                                          base::WallTime) {
    return base::Error{
        base::phrase("Cannot send: {0} agents parse every message as a Serf message. Send a user "
                     "event instead.",
                     std::string_view("Serf"))};
}

swim::PayloadLimits SerfProtocol::payloadLimit(const swim::PayloadLimits& capacity,
                                               std::string_view contentType) const {
    const auto within = [&](std::size_t bytes) {
        return maxEnvelopePayload(bytes, m_nodeName, contentType, /*rebroadcast=*/false);
    };
    return {within(capacity.bestEffort), within(capacity.datagram), 0, within(capacity.reliable)};
}

base::Status SerfProtocol::setTags(Tags tags) {
    if (m_rawMeta && !m_rawMeta->empty()) {
        return base::Error{
            base::phrase("Cannot set tags: they would overwrite the local node's raw metadata. Run "
                         "\"meta\" with no arguments to clear the metadata first.")};
    }
    const std::size_t size = encodeTagMap(tags).size();
    if (size > kMaxMetaBytes) {
        return base::Error{
            base::phrase("Tags too large: {0} bytes (maximum {1})", size, kMaxMetaBytes)};
    }
    m_rawMeta.reset();
    m_tags.configured = std::move(tags);
    return {};
}

base::Status SerfProtocol::setMeta(base::BytesView meta) {
    if (meta.size() > kMaxMetaBytes) {
        return base::Error{base::phrase("Metadata too large: {0} bytes (maximum {1})", meta.size(),
                                        kMaxMetaBytes)};
    }
    m_rawMeta = meta.empty() ? std::nullopt : std::optional(base::toBytes(meta));
    m_tags.configured.clear();
    return {};
}

base::Bytes SerfProtocol::nodeMeta(std::size_t limit) {
    if (m_rawMeta) {
        return *m_rawMeta;
    }
    base::Bytes meta = encodeTagMap(m_tags.advertisedTags());
    return meta.size() <= limit ? meta : encodeTagMap(m_tags.configured);
}

void SerfProtocol::broadcasts(std::size_t overhead, std::size_t limit,
                              std::vector<base::Bytes>& out) {
    m_broadcasts.getBroadcasts(overhead, limit,
                               swim::retransmitLimit(m_retransmitMult, members().size()), out);
    m_intents.checkLeaveBroadcast();
}

swim::QueueSample SerfProtocol::sampleQueue(std::size_t maxEntries) const {
    swim::QueueSample sample;
    sample.transmitLimit = swim::retransmitLimit(m_retransmitMult, members().size());
    m_broadcasts.addToSample(sample, maxEntries);
    return sample;
}

SerfPushPull SerfProtocol::makeState() {
    SerfPushPull state;
    state.eventLTime = m_eventClock.now();
    state.queryLTime = m_queries.lamportTime();
    m_intents.writeState(state);
    return state;
}

base::Bytes SerfProtocol::localState(bool) {
    return encode(makeState());
}

base::Bytes SerfProtocol::ownState() {
    SerfPushPull state = makeState();
    std::erase_if(state.statusLTimes,
                  [this](const auto& entry) { return entry.first != m_nodeName; });
    std::erase_if(state.leftMembers,
                  [this](const std::string& name) { return name != m_nodeName; });
    return encode(state);
}

void SerfProtocol::mergeRemoteState(base::BytesView bytes, bool join) {
    const auto state = decodeSerfPushPull(bytes);
    if (!state) {
        return;
    }
    m_eventClock.advanceTo(state->eventLTime);
    m_queries.mergeLamportTime(state->queryLTime);
    m_intents.mergeState(*state);
    for (const auto& slot : state->events) {
        for (const SerfSlotEvent& event : slot ? slot->events : std::vector<SerfSlotEvent>{}) {
            if (event.name.size() + event.payload.size() > kMaxUserEventBytes) {
                continue;
            }
            if (recordUserEvent({slot->ltime, event.name, event.payload, false})) {
                m_deferred.events.emplace_back(
                    UserEvent{event.name, event.payload, slot->ltime, false, 0, join});
            }
        }
    }
}

std::optional<base::Bytes> SerfProtocol::ackPayload() {
    return encodeAckPayload(m_coordinates.coordinate());
}

std::unique_ptr<AppProtocol> makeSerfProtocol(AppOptions options) {
    return std::make_unique<SerfProtocol>(std::move(options));
}

}  // namespace swimscope::app_protocols
