#include "engine/poller/doctor/endpoint_check.h"

#include <algorithm>
#include <utility>

#include "engine/base/seed.h"
#include "engine/poller/limits.h"
#include "engine/poller/path/packet_size_search.h"
#include "engine/poller/path/ping_series.h"

namespace swimscope::poller {

namespace {

constexpr std::size_t kPingTries = 3;
/// When the checked node is asked to ping this host, the target name is this prefix plus the
/// request's sequence number. The name matches the incoming ping to its request.
constexpr const char* kReverseProbePrefix = "swimscope-back-";
/// How long to keep reading from a non-memberlist peer in order to capture its response.
constexpr base::Duration kDrainTime = std::chrono::milliseconds(200);
/// Delay between the first byte of a label header and the rest. A node without label support closes
/// the connection during this delay, whereas a node that parses labels waits for the rest.
constexpr base::Duration kPartialLabelDelay = std::chrono::milliseconds(500);

/// Returns the next path measurement, or null if none is needed.
std::unique_ptr<PathProbe> makePathProbe(base::Instant now, PollerContext& context,
                                         const EndpointCheckResult& result) {
    if (result.scope != CheckScope::Node || !result.hasUdpAck()) {
        return nullptr;
    }
    const std::string name = result.unnamedPing.rtt ? std::string() : result.pingedName;
    if (!result.paddedPings) {
        return std::make_unique<PacketSizeSearch>(now, context,
                                                  SendPaddedPings{name, result.address});
    }
    if (!result.series && needsPingSeries(result)) {
        return std::make_unique<PingSeries>(now, context, SendPingSeries{name, result.address});
    }
    return nullptr;
}

}  // namespace

EndpointCheck::EndpointCheck(PollerContext& context, const CheckEndpoint& command)
    : m_context(context),
      m_versions(command.versions),
      m_unlabeled(withPrimaryKey(context.security, context.security.keyring.primary())) {
    m_unlabeled.label.clear();
    m_result.target = command.address;
    m_result.expectedName = command.name;
    m_result.reversePingRequested = command.reverseProbe;
    m_result.scope = command.scope;
    m_result.keys = context.security.keyring.keys().size();
    m_result.label = context.security.label;
}

base::Duration EndpointCheck::stepTimeout() const {
    return m_context.options.streamTimeout / 4;
}

const wire::Security& EndpointCheck::selectSecurity(CheckKind kind) const {
    if (omitsLabel(kind)) {
        return m_unlabeled;
    }
    return kind == CheckKind::OtherKey ? m_otherKey : m_context.security;
}

void EndpointCheck::begin(base::Instant now) {
    const auto seed = base::parseSeed(m_result.target, m_context.options.defaultPort);
    if (!seed || seed->port == 0) {
        m_result.unresolved = true;
        m_result.resolveError =
            seed ? base::LocalizedText(base::phrase("port 0 is not valid")) : seed.error();
        m_done = true;
        return;
    }
    if (m_result.expectedName.empty()) {
        m_result.expectedName = seed->name;
    }
    if (seed->ip) {
        startWithAddresses(now, {base::Endpoint{*seed->ip, seed->port}});
        return;
    }
    m_resolving = m_context.sender.resolve(seed->host, seed->port);
    m_resolveDue = now + stepTimeout();
}

void EndpointCheck::cancel() {
    if (m_connection) {
        m_context.sender.close(m_connection->id);
        m_connection.reset();
    }
    m_done = true;
}

bool EndpointCheck::handleHostResolved(base::Instant now, io::ResolveId id,
                                       std::span<const base::Endpoint> addresses,
                                       const base::LocalizedText& reason) {
    if (m_resolving != id) {
        return false;
    }
    m_resolving.reset();
    if (addresses.empty()) {
        m_result.unresolved = true;
        m_result.resolveError = reason;
        m_done = true;
        return true;
    }
    startWithAddresses(
        now, {addresses.begin(), addresses.begin() + static_cast<std::ptrdiff_t>(std::min(
                                                         addresses.size(), kMaxAddressesTried))});
    return true;
}

void EndpointCheck::startWithAddresses(base::Instant now, std::vector<base::Endpoint> addresses) {
    m_addresses = std::move(addresses);
    m_result.address = m_addresses.front();
    startPings(now);
    advance(now);
}

void EndpointCheck::startPings(base::Instant now) {
    m_result.pingsDone = false;
    m_result.unnamedPing = {};
    m_result.namedPing = {};
    m_result.reversePing = {};
    m_unnamed = {};
    m_named = {};
    m_reverse = {};
    sendPing(now, m_unnamed, m_result.unnamedPing);
    // Ask the checked node to ping this host only if both addresses are IPv4 or both are IPv6.
    // Across address families, that ping would always fail.
    const PollerOptions& options = m_context.options;
    if (m_result.reversePingRequested && options.self &&
        options.localAddressFor(m_result.address).ip.isV4() == m_result.address.ip.isV4()) {
        m_result.self = options.localAddressFor(m_result.address);
        m_reverse.reverse = true;
        sendPing(now, m_reverse, m_result.reversePing);
    }
    if (!m_result.expectedName.empty()) {
        m_result.pingedName = m_result.expectedName;
        m_named.name = m_result.expectedName;
        sendPing(now, m_named, m_result.namedPing);
    }
}

void EndpointCheck::sendPing(base::Instant now, PingAttempts& pinger, PingResult& pings) {
    const std::uint32_t seqNo = m_context.sender.nextSeqNo();
    if (pinger.reverse) {
        m_context.probeLimiter.recordRequest(now, m_result.address);
        m_context.sender.sendIndirectPing(m_result.address, seqNo, m_result.self,
                                          kReverseProbePrefix + std::to_string(seqNo));
        ++m_context.indirectProbes;
    } else {
        m_context.sender.sendPing(m_result.address, seqNo, pinger.name);
        ++m_context.pings;
    }
    ++pings.sent;
    pinger.seqNos.push_back(seqNo);
    pinger.sentAt.push_back(now);
    pinger.due = now + m_context.options.pingTimeout;
    pinger.done = false;
}

void EndpointCheck::retryPing(base::Instant now, PingAttempts& pinger, PingResult& pings) {
    if (pinger.done || now < pinger.due) {
        return;
    }
    if (pinger.seqNos.size() < kPingTries) {
        sendPing(now, pinger, pings);
    } else {
        pinger.done = true;
    }
}

bool EndpointCheck::recordReply(base::Instant now, const PingAttempts& pinger, PingResult& pings,
                                std::uint32_t seqNo) {
    const auto found = std::find(pinger.seqNos.begin(), pinger.seqNos.end(), seqNo);
    if (found == pinger.seqNos.end()) {
        return false;
    }
    if (!pings.rtt) {
        pings.rtt = now - pinger.sentAt[static_cast<std::size_t>(found - pinger.seqNos.begin())];
    }
    return true;
}

bool EndpointCheck::handlePing(base::Instant now, const wire::Ping& ping) {
    const auto match = std::find_if(
        m_reverse.seqNos.begin(), m_reverse.seqNos.end(), [&ping](std::uint32_t seqNo) {
            return ping.node == kReverseProbePrefix + std::to_string(seqNo);
        });
    if (match == m_reverse.seqNos.end()) {
        return false;
    }
    recordReply(now, m_reverse, m_result.reversePing, *match);
    m_reverse.done = true;
    advance(now);
    return true;
}

bool EndpointCheck::handleAck(base::Instant now, const wire::Ack& ack) {
    if (recordReply(now, m_unnamed, m_result.unnamedPing, ack.seqNo)) {
        m_unnamed.done = true;
    } else if (recordReply(now, m_named, m_result.namedPing, ack.seqNo)) {
        m_named.done = true;
    } else if (!m_pathProbe || !m_pathProbe->handleAck(now, ack.seqNo)) {
        return false;
    }
    advance(now);
    return true;
}

bool EndpointCheck::handleSendError(base::Instant now, const base::Endpoint& to,
                                    const io::NetworkError& error) {
    if (!to.isSameAddress(m_result.address)) {
        return false;
    }
    m_result.unnamedPing.sendError = error;
    // A retry would fail with the same local send error.
    m_unnamed.done = true;
    m_named.done = true;
    m_reverse.done = true;
    advance(now);
    return true;
}

void EndpointCheck::open(base::Instant now, CheckRequest request) {
    if (request.kind == CheckKind::OtherKey) {
        m_otherKey =
            withPrimaryKey(m_context.security, m_context.security.keyring.keys()[request.key]);
    }
    // Every request to another address, except a PeerPing, goes to the node's advertised address.
    if (request.otherAddress && request.kind != CheckKind::PeerPing) {
        m_context.contacts->addAdvertisedAddress(m_result.address, *request.otherAddress);
    }
    m_connection.emplace(Connection{});
    Connection& connection = *m_connection;
    connection.startedAt = now;
    connection.due = now + stepTimeout();
    connection.id = m_context.sender.open(
        request.otherAddress.value_or(m_result.address), stepTimeout(),
        request.targetName.empty() ? m_result.expectedName : request.targetName);
    connection.raw.hasKey = m_result.keys > 0;
    connection.decoder = std::make_unique<wire::StreamDecoder>(selectSecurity(request.kind),
                                                               wire::StreamDecoder::Role::Dialer);
    connection.request = std::move(request);
}

void EndpointCheck::sendRequest(const CheckRequest& request) {
    Sender& sender = m_context.sender;
    const io::ExchangeId id = m_connection->id;
    const CheckKind kind = request.kind;
    if (kind == CheckKind::TlsHello) {
        sender.sendTlsHello(id);
        return;
    }
    if (usesDskit(kind)) {
        sender.sendDskitStreamType(id);
    }
    if (splitsLabel(kind)) {
        sender.sendLabelPrefix(id);
        return;
    }
    if (!omitsLabel(kind)) {
        sender.sendLabel(id);
    }
    if (kind == CheckKind::Ping || kind == CheckKind::NamedPing || request.otherAddress) {
        sender.sendStreamPing(id, request.otherAddress.value_or(m_result.address),
                              sender.nextSeqNo(), request.targetName, selectSecurity(kind));
        return;
    }
    sender.sendEmptyPushPull(id, selectSecurity(kind));
}

bool EndpointCheck::handleStreamOpened(base::Instant now, io::ExchangeId id) {
    if (!isCurrentStream(id)) {
        return false;
    }
    m_connection->open = true;
    // A slow path or proxy also delays the close, which must not look like waiting for a label.
    m_connection->due = now + (splitsLabel(m_connection->request.kind)
                                   ? kPartialLabelDelay + m_result.first().elapsed
                                   : stepTimeout() / 2);
    m_connection->hardDeadline = now + m_context.options.streamTimeout;
    sendRequest(m_connection->request);
    return true;
}

bool EndpointCheck::handleStreamData(base::Instant now, io::ExchangeId id, base::BytesView bytes) {
    if (!isCurrentStream(id)) {
        return false;
    }
    Connection& connection = *m_connection;
    const std::size_t space = kMaxResponsePrefixBytes - connection.raw.head.size();
    const base::BytesView prefix = bytes.first(std::min(bytes.size(), space));
    connection.raw.head.insert(connection.raw.head.end(), prefix.begin(), prefix.end());
    connection.raw.received += bytes.size();
    if (connection.decoderDone) {
        return true;
    }
    switch (connection.decoder->feed(bytes)) {
        case wire::StreamDecoder::Progress::Done:
            finishRequest(now, RawCheckResponse::End::Done);
            return true;
        case wire::StreamDecoder::Progress::Failed:
            connection.decoderDone = true;
            connection.raw.fault = connection.decoder->fault();
            connection.raw.reason = connection.decoder->faultReason();
            connection.due = now + kDrainTime;
            return true;
        case wire::StreamDecoder::Progress::NeedMore:
            break;
    }
    connection.due = std::min(now + stepTimeout(), connection.hardDeadline);
    if (connection.raw.received > kMaxCheckResponseBytes) {
        connection.raw.reason =
            base::phrase("the response exceeds the size limit for a member list");
        finishRequest(now, RawCheckResponse::End::Faulted);
    }
    return true;
}

bool EndpointCheck::handleStreamEnded(base::Instant now, io::ExchangeId id) {
    if (!isCurrentStream(id)) {
        return false;
    }
    Connection& connection = *m_connection;
    if (!connection.decoderDone && connection.raw.received > 0 &&
        connection.decoder->endOfInput() == wire::StreamDecoder::Progress::Failed) {
        connection.raw.fault = connection.decoder->fault();
        connection.raw.reason = connection.decoder->faultReason();
    }
    finishRequest(now, RawCheckResponse::End::Closed);
    return true;
}

bool EndpointCheck::handleStreamFailed(base::Instant now, io::ExchangeId id,
                                       const io::NetworkError& error) {
    if (!isCurrentStream(id)) {
        return false;
    }
    Connection& connection = *m_connection;
    if (!connection.decoderDone) {
        connection.raw.reason = error.reason;
        connection.raw.failure = error.kind;
    }
    finishRequest(
        now, connection.open ? RawCheckResponse::End::Closed : RawCheckResponse::End::NotOpened);
    return true;
}

void EndpointCheck::finishRequest(base::Instant now, RawCheckResponse::End end) {
    Connection connection = std::move(*m_connection);
    m_connection.reset();
    m_context.sender.close(connection.id);
    connection.raw.end = end;
    connection.raw.elapsed = now - connection.startedAt;
    const bool done = end == RawCheckResponse::End::Done;
    const CheckKind kind = connection.request.kind;
    const base::Endpoint at = connection.request.otherAddress.value_or(m_result.address);
    CheckResponse response = classifyResponse(std::move(connection.request), connection.raw,
                                              done ? &connection.decoder->message() : nullptr);
    response.address = at;
    if (done) {
        m_context.contacts->addResponder(at);
    }
    const bool hasMemberList = done && response.reply == CheckReply::MemberList;
    if (hasMemberList && (kind == CheckKind::AsConfigured || kind == CheckKind::OtherKey)) {
        readMemberList(std::get<wire::PushPull>(connection.decoder->message()));
    }
    m_result.responses.push_back(std::move(response));
    if (kind == CheckKind::AsConfigured && end == RawCheckResponse::End::NotOpened &&
        m_address + 1 < m_addresses.size()) {
        m_result.address = m_addresses[++m_address];
        startPings(now);
        open(now, CheckRequest{});
        return;
    }
    // Some nodes ignore a ping without a target name, so also send a ping with the name that the
    // member list shows at this address.
    if (!m_result.namesAtAddress.empty() && m_result.expectedName.empty() &&
        m_named.seqNos.empty()) {
        m_result.pingedName = m_result.namesAtAddress.front();
        m_named.name = m_result.pingedName;
        sendPing(now, m_named, m_result.namedPing);
    }
    advance(now);
}

void EndpointCheck::readMemberList(const wire::PushPull& table) {
    std::vector<ViewRow> rows;
    rows.reserve(std::min(table.nodes.size(), kMaxRows));
    std::vector<std::string> nonLive;
    while (rows.size() < std::min(table.nodes.size(), kMaxRows)) {
        const wire::PushNodeState node = table.nodes[rows.size()];
        const auto ip = base::IpAddress::fromBytes(node.addr);
        const base::Endpoint at{ip.value_or(base::IpAddress{}).unmapped(),
                                node.port == 0 ? m_context.options.defaultPort : node.port};
        const bool alive = node.state == static_cast<std::int64_t>(wire::NodeState::Alive);
        if (alive) {
            addLiveMember({std::string(node.name), at});
        } else if (nonLive.empty() && at.isSameAddress(m_result.address)) {
            nonLive.emplace_back(node.name);
        }
        rows.push_back({wire::Identity::create(node.name, {}, node.meta, node.vsn),
                        node.incarnation, alive ? wire::NodeState::Alive : wire::NodeState::Dead});
    }
    if (m_result.namesAtAddress.empty()) {
        m_result.namesAtAddress = std::move(nonLive);
    }
    m_result.rows = table.nodes.size();
    m_result.versionConflict = findVersionConflict(rows);
    if (!m_versions.empty()) {
        m_result.localVersionConflict = findJoinVersionConflict(rows, m_versions);
    }
    m_result.memberList = std::move(rows);
}

/// Records a live node from the member list as a candidate name. The candidates are later pinged to
/// identify the node at the checked address. The expected node and the nodes listed at that address
/// are the most likely, so they go first and are exempt from the kMaxNameGuesses limit.
void EndpointCheck::addLiveMember(ListedMember member) {
    ++m_result.liveCount;
    const bool atAddress = member.address.isSameAddress(m_result.address);
    const bool include = member.name == m_result.expectedName ||
                         (atAddress && m_result.namesAtAddress.size() < kMaxNamesAtAddress);
    if (atAddress && include) {
        m_result.namesAtAddress.push_back(member.name);
    }
    std::vector<ListedMember>& members = m_result.members;
    if (include) {
        members.insert(members.begin(), std::move(member));
    } else if (members.size() < kMaxNameGuesses) {
        members.push_back(std::move(member));
    }
}

void EndpointCheck::advance(base::Instant now) {
    const bool isBusy = m_connection || m_pathProbe;
    if (m_done || isBusy || m_addresses.empty()) {
        return;
    }
    m_result.pingsDone = m_unnamed.done && m_named.done;
    if (auto next = nextCheckRequest(m_result)) {
        open(now, *std::move(next));
        return;
    }
    if ((m_result.pingsDone && m_reverse.done) || !needsPingResults(m_result)) {
        m_pathProbe = makePathProbe(now, m_context, m_result);
        m_done = !m_pathProbe;
    }
}

void EndpointCheck::expire(base::Instant now) {
    if (m_done) {
        return;
    }
    if (m_resolving && now >= m_resolveDue) {
        m_resolving.reset();
        m_result.unresolved = true;
        m_result.resolveError = "DNS lookup timed out";
        m_done = true;
        return;
    }
    if (m_pathProbe && now >= m_pathProbe->deadline()) {
        if (std::optional<PollerEvent> result = m_pathProbe->advance(now)) {
            m_pathProbe.reset();
            if (auto* series = std::get_if<PingSeriesCompleted>(&*result)) {
                m_result.series = std::move(*series);
            } else {
                m_result.paddedPings = std::get<PaddedPingsCompleted>(*std::move(result));
            }
        }
    }
    retryPing(now, m_unnamed, m_result.unnamedPing);
    retryPing(now, m_named, m_result.namedPing);
    retryPing(now, m_reverse, m_result.reversePing);
    if (m_connection && now >= m_connection->due) {
        Connection& connection = *m_connection;
        if (connection.open && !connection.raw.followUpSent && connection.raw.received == 0) {
            sendFollowUpBytes(now);
        } else {
            if (!connection.open) {
                connection.raw.reason = base::phrase("timed out");
            } else if (connection.raw.reason.empty()) {
                connection.raw.reason =
                    base::phrase("timed out waiting for the rest of the response");
            }
            finishRequest(now, connection.open ? RawCheckResponse::End::TimedOut
                                               : RawCheckResponse::End::NotOpened);
        }
    }
    advance(now);
}

void EndpointCheck::sendFollowUpBytes(base::Instant now) {
    m_connection->raw.followUpSent = true;
    m_connection->due = now + stepTimeout() / 2;
    if (splitsLabel(m_connection->request.kind)) {
        m_context.sender.sendLabelSuffix(m_connection->id);
    } else {
        // A line-based server does not respond until it receives a line terminator.
        m_context.sender.sendLineTerminators(m_connection->id);
    }
}

std::optional<base::Instant> EndpointCheck::deadline() const {
    if (m_done) {
        return std::nullopt;
    }
    std::optional<base::Instant> first;
    const auto consider = [&](bool include, base::Instant due) {
        if (include && (!first || due < *first)) {
            first = due;
        }
    };
    consider(m_resolving.has_value(), m_resolveDue);
    consider(m_connection.has_value(), m_connection ? m_connection->due : base::Instant{});
    consider(m_pathProbe != nullptr, m_pathProbe ? m_pathProbe->deadline() : base::Instant{});
    consider(!m_unnamed.done, m_unnamed.due);
    consider(!m_named.done, m_named.due);
    consider(!m_reverse.done, m_reverse.due);
    return first;
}

}  // namespace swimscope::poller
