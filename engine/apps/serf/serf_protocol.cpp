#include "engine/apps/serf/serf_protocol.h"

#include <algorithm>
#include <iterator>

#include "engine/apps/consul/consul_event.h"
#include "engine/apps/delivery.h"
#include "engine/apps/envelope/envelope.h"
#include "engine/apps/envelope/outgoing.h"
#include "engine/apps/incoming.h"
#include "engine/apps/limits.h"
#include "engine/apps/serf/serf_address_lookup.h"
#include "engine/apps/serf/serf_codec.h"
#include "engine/apps/serf/serf_key_codec.h"
#include "engine/apps/serf/serf_keys.h"
#include "engine/apps/serf/serf_query.h"
#include "engine/swim/options.h"

namespace swimscope::apps {

namespace {

constexpr swim::BroadcastQueue::Ticket kLeaveTicket = 1;
// Timeout for broadcasting the leave intent, and the delay that follows to let it propagate
// (protocol.md 8.5).
constexpr base::Duration kLeaveBroadcastTimeout = std::chrono::seconds(5);
constexpr base::Duration kLeavePropagateDelay = std::chrono::seconds(1);
constexpr std::string_view kPingQuery = "_serf_ping";

base::Bytes eventIdentity(const SerfUserEvent& event) {
    base::Bytes identity = base::toBytes(std::string_view(event.name));
    identity.push_back(0);
    identity.insert(identity.end(), event.payload.begin(), event.payload.end());
    return identity;
}

}  // namespace

SerfProtocol::SerfProtocol(AppOptions options)
    : m_nodeName(options.nodeName),
      m_tags{{}, std::move(options.swimscopeVersion)},
      m_retransmitMult(options.retransmitMult),
      m_random(options.seed),
      m_members(options.nodeName),
      m_coordinates(options.seed) {
    // If the initial tags cannot be encoded, they are silently dropped. Callers can detect this by
    // checking tags().
    (void)setTags(std::move(options.tags));
    m_rawMeta = std::move(options.meta);
}

void SerfProtocol::handleEvent(base::Instant now, const swim::Event& event, AppOutput& out) {
    m_now = now;
    if (const auto* taken = std::get_if<swim::NameTaken>(&event)) {
        if (taken->holder != base::Endpoint{} && m_leave == LeaveState::NotLeaving) {
            m_leave = LeaveState::NameConflict;
        } else if (taken->holder == base::Endpoint{} && m_leave == LeaveState::NameConflict) {
            m_leave = LeaveState::NotLeaving;
            broadcastJoinIntent();
        }
    }
    std::visit([this](const auto& value) { handle(value); }, event);
    flushDeferredOutput(out);
}

void SerfProtocol::flushDeferredOutput(AppOutput& out) {
    m_members.takeChanges(m_deferred.events);
    std::move(m_deferred.events.begin(), m_deferred.events.end(), std::back_inserter(out.events));
    std::move(m_deferred.commands.begin(), m_deferred.commands.end(),
              std::back_inserter(out.commands));
    m_deferred.events.clear();
    m_deferred.commands.clear();
}

void SerfProtocol::handle(const swim::NodeJoined& event) {
    m_members.handleJoined(m_now, std::string(event.member.name()));
}

void SerfProtocol::handle(const swim::NodeJoinBatch& event) {
    for (const swim::Member& member : event.members) {
        handle(swim::NodeJoined{member});
    }
}

void SerfProtocol::handle(const swim::NodeDied& event) {
    const std::string name(event.member.name());
    m_members.handleDeadOrLeft(name);
    m_coordinates.forgetNode(name);
}

void SerfProtocol::handle(const swim::NodeLeft& event) {
    const std::string name(event.member.name());
    m_members.handleDeadOrLeft(name);
    m_coordinates.forgetNode(name);
}

void SerfProtocol::handle(const swim::NodeReaped& event) {
    m_members.handleReaped(m_now, event.name);
}

void SerfProtocol::handle(const swim::PushPullDone& event) {
    if (event.initiated && event.join) {
        broadcastJoinIntent();
    }
}

void SerfProtocol::handle(const swim::ProbeAnswered& event) {
    if (!event.rtt || event.payload.empty()) {
        return;
    }
    if (const auto coordinate = decodeAckPayload(event.payload)) {
        m_coordinates.update(event.node, *coordinate, *event.rtt);
    }
}

void SerfProtocol::handle(const swim::MessageReceived& event) {
    if (!handleSerfMessage(event.bytes)) {
        handleUserMessage(event, m_seenMessages, m_deferred);
    }
}

bool SerfProtocol::handleSerfMessage(base::BytesView bytes) {
    if (bytes.empty()) {
        return false;
    }
    switch (static_cast<SerfType>(bytes[0])) {
        case SerfType::Leave:
            return handleLeave(bytes);
        case SerfType::Join:
            return handleJoin(bytes);
        case SerfType::UserEvent:
            return handleUserEvent(bytes);
        case SerfType::Query:
            return handleQuery(bytes);
        case SerfType::Relay:
            return handleRelay(bytes);
        case SerfType::QueryResponse:
        case SerfType::ConflictResponse:
        case SerfType::KeyRequest:
        case SerfType::KeyResponse:
        case SerfType::PushPull:
            // These are valid Serf types, but they need no handling. The Serf protocol of the local
            // node sends no queries and so expects no responses. The other types normally occur
            // only inside a query, a response or a push/pull.
            return true;
    }
    return false;
}

void SerfProtocol::applyIntentAction(SerfMembers::IntentAction action, base::BytesView message) {
    switch (action) {
        case SerfMembers::IntentAction::Ignore:
            return;
        case SerfMembers::IntentAction::Rebroadcast:
            m_broadcasts.queue(RebroadcastQueue::Kind::Intents, base::toBytes(message));
            return;
        case SerfMembers::IntentAction::Refute:
            broadcastJoinIntent();
            return;
    }
}

bool SerfProtocol::handleLeave(base::BytesView bytes) {
    const auto intent = decodeSerfLeave(bytes.subspan(1));
    if (intent) {
        m_clock.witness(intent->ltime);
        applyIntentAction(m_members.handleLeaveIntent(m_now, *intent), bytes);
    }
    return static_cast<bool>(intent);
}

bool SerfProtocol::handleJoin(base::BytesView bytes) {
    const auto intent = decodeSerfJoin(bytes.subspan(1));
    if (intent) {
        m_clock.witness(intent->ltime);
        applyIntentAction(m_members.handleJoinIntent(m_now, *intent), bytes);
    }
    return static_cast<bool>(intent);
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
        m_deferred.events.emplace_back(decodeConsulEvent(
            {std::move(event->name), std::move(event->payload), event->ltime, event->coalesce}));
    }
    return true;
}

bool SerfProtocol::handleQuery(base::BytesView bytes) {
    const auto query = decodeSerfQuery(bytes.subspan(1));
    if (!query) {
        return false;
    }
    m_queryClock.witness(query->ltime);
    const std::string id = std::to_string(query->id);
    if (!m_seenQueries.insert(query->ltime, m_queryClock.now(),
                              base::toBytes(std::string_view(id)))) {
        return true;
    }
    if ((query->flags & kSerfFlagNoBroadcast) == 0) {
        m_broadcasts.queue(RebroadcastQueue::Kind::Queries, base::toBytes(bytes));
    }
    m_deferred.events.emplace_back(
        QueryReceived{base::truncateText(query->name, kMaxDisplayedText),
                      base::truncateText(query->sourceNode, kMaxDisplayedText),
                      base::truncateText(summarizeQuery(*query), kMaxDisplayedText),
                      conflictingNodeAddress(*query, m_nodeName)});
    if (matchesFilters(*query, m_nodeName, m_tags.advertisedTags())) {
        answerQuery(*query);
    }
    return true;
}

void SerfProtocol::answerQuery(const SerfQuery& query) {
    const bool key = isKeyQuery(query.name);
    if ((query.flags & kSerfFlagAck) != 0 && (key || query.name == kPingQuery)) {
        respond(query, kSerfFlagAck, {});
    }
    if (!key) {
        return;
    }
    KeyQueryResult result = answerKeyQuery(query.name, query.payload, m_ring);
    if (result.command) {
        m_deferred.commands.push_back(*std::move(result.command));
    }
    respond(query, 0, encode(result.response));
}

void SerfProtocol::respond(const SerfQuery& query, std::uint32_t flags, base::Bytes payload) {
    const auto ip = base::IpAddress::fromBytes(query.addr);
    if (!ip || (!ip->isV4() && !ip->isV6()) || query.port == 0) {
        return;
    }
    const SerfQueryResponse response{query.ltime, query.id, m_nodeName, flags, std::move(payload)};
    m_deferred.commands.emplace_back(
        swim::SendToAddress{{ip->unmapped(), query.port}, encode(response)});
}

bool SerfProtocol::handleRelay(base::BytesView bytes) {
    auto relay = decodeSerfRelay(bytes.subspan(1));
    if (!relay) {
        return false;
    }
    const auto ip = base::IpAddress::fromBytes(relay->destAddr);
    if (ip && (ip->isV4() || ip->isV6()) && relay->destPort != 0 && !relay->inner.empty()) {
        m_deferred.commands.emplace_back(
            swim::SendToAddress{{ip->unmapped(), relay->destPort}, std::move(relay->inner)});
    }
    return true;
}

void SerfProtocol::broadcastJoinIntent() {
    // Do not send a join intent while leaving or while another node uses the same name. Intents
    // identify a node only by name, so peers would apply the intent to that other node and cancel
    // any graceful leave that it has started.
    if (m_leave != LeaveState::NotLeaving) {
        return;
    }
    const SerfJoin intent{m_clock.now(), m_nodeName};
    m_clock.witness(intent.ltime);
    m_members.handleJoinIntent(m_now, intent);
    m_broadcasts.queue(RebroadcastQueue::Kind::Intents, encode(intent));
}

base::Result<base::Bytes> SerfProtocol::wrapMessage(
    base::BytesView payload, std::string_view contentType,
    std::chrono::system_clock::time_point wallClock) {
    return apps::encode(makeEnvelope(m_random, m_nodeName, payload, contentType, wallClock));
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
            "Cannot send: the user event is too large ({0} bytes, Serf's limit is {1}).",
            bytes.size(), kUserEventLimit)};
    }
    // Record the event so that copies gossiped back to the local node are ignored.
    recordUserEvent(event);
    return swim::Broadcast{std::move(bytes), swim::Broadcast::RelayedBy::All};
}

base::Result<swim::Broadcast> SerfProtocol::wrapBroadcast(base::BytesView payload, std::string_view,
                                                          std::chrono::system_clock::time_point) {
    return base::Error{checkMessage(Application::Serf, payload, /*envelope=*/true).error()};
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

// Creates the leave intent once, so that the gossiped copy and the direct copies have the same
// Lamport time. Different times would cause endless gossip in Serf before 0.9.3. Those versions do
// not store the time of a second intent for a member that is leaving or has left, so they treat it
// as new and rebroadcast it on every receipt.
void SerfProtocol::sendLeaveIntent() {
    const SerfLeave leave{m_clock.fetchAndIncrement(), m_nodeName, false};
    m_members.markSelfLeaving(leave.ltime);
    const base::Bytes intent = encode(leave);
    m_broadcasts.queue(RebroadcastQueue::Kind::Intents, intent, kLeaveTicket);
    // Send the intent directly to the members, so that it arrives before the next push/pull. An
    // agent that first sees the intent's Lamport time in a push/pull records that time as a join.
    // The agent then ignores the leave intent, because the intent is not newer.
    std::size_t byStream = kTcpLeaveIntents;
    for (std::string& name : m_members.livePeers(kMaxDirectLeaveIntents)) {
        if (byStream > 0) {
            --byStream;
            m_deferred.commands.emplace_back(swim::SendReliable{name, intent});
        }
        m_deferred.commands.emplace_back(swim::SendBestEffort{std::move(name), intent});
    }
}

bool SerfProtocol::beginLeave(base::Instant now, bool hasReachablePeers) {
    m_now = now;
    if (m_leave != LeaveState::NotLeaving && m_leave != LeaveState::NameConflict) {
        return isReadyToLeave();
    }
    if (m_leave == LeaveState::NameConflict || !(hasReachablePeers || m_members.hasLivePeers())) {
        m_leave = LeaveState::Ready;
        return true;
    }
    sendLeaveIntent();
    m_leave = LeaveState::Broadcasting;
    m_leaveUntil = now + kLeaveBroadcastTimeout;
    return false;
}

std::optional<base::Instant> SerfProtocol::deadline() const {
    switch (m_leave) {
        case LeaveState::NotLeaving:
        case LeaveState::NameConflict:
        case LeaveState::Ready:
            return std::nullopt;
        case LeaveState::Broadcasting:
            return m_leaveBroadcastDone || !m_deferred.commands.empty() ? m_now : m_leaveUntil;
        case LeaveState::Pausing:
            return m_leaveUntil;
    }
    return std::nullopt;
}

void SerfProtocol::expire(base::Instant now, AppOutput& out) {
    m_now = now;
    if (m_leave == LeaveState::Broadcasting && (m_leaveBroadcastDone || now >= m_leaveUntil)) {
        m_leave = LeaveState::Pausing;
        m_leaveUntil = now + kLeavePropagateDelay;
    } else if (m_leave == LeaveState::Pausing && now >= m_leaveUntil) {
        m_leave = LeaveState::Ready;
    }
    flushDeferredOutput(out);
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
                               swim::retransmitLimit(m_retransmitMult, m_members.size()), out);
    m_leaveBroadcastDone = m_leaveBroadcastDone || m_broadcasts.isFinished(kLeaveTicket);
}

std::optional<base::Bytes> SerfProtocol::ackPayload() {
    return encodeAckPayload(m_coordinates.coordinate());
}

}  // namespace swimscope::apps
