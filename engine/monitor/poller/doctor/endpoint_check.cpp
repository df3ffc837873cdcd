#include "engine/monitor/poller/doctor/endpoint_check.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/seed.h"
#include "engine/monitor/poller/limits.h"
#include "engine/monitor/poller/path/packet_size_search.h"
#include "engine/monitor/poller/path/ping_series.h"

namespace swimscope::poller {

namespace {

constexpr std::size_t kPingTries = 3;
constexpr const char* kReverseProbePrefix = "swimscope-back-";
/// How long to keep reading from a non-memberlist peer in order to capture its response.
constexpr base::Duration kDrainTime = std::chrono::milliseconds(200);
/// Delay between the first byte of a label header and the rest. A node without label support closes
/// the connection during this delay, whereas a node that parses labels waits for the rest.
constexpr base::Duration kPartialLabelDelay = std::chrono::milliseconds(500);

wire::Security selectSecurity(const wire::Security& configured, const CheckRequest& request) {
    if (request.kind == CheckKind::OtherKey) {
        return withPrimaryKey(configured, configured.keyring.keys()[request.key]);
    }
    wire::Security security = withPrimaryKey(configured, configured.keyring.primary());
    if (omitsLabel(request.kind)) {
        security.label.clear();
    }
    return security;
}

void recordBytes(RawCheckResponse& raw, base::BytesView bytes) {
    const std::size_t space = kMaxResponsePrefixBytes - raw.head.size();
    const base::BytesView prefix = bytes.first(std::min(bytes.size(), space));
    raw.head.insert(raw.head.end(), prefix.begin(), prefix.end());
    raw.received += bytes.size();
}

/// Records the timeout or the network error that ended a connection.
void recordError(RawCheckResponse& raw, const Input& input, const base::Phrase& timeoutReason) {
    if (input.kind == Input::Timeout) {
        raw.reason = timeoutReason;
    } else if (input.kind == Input::Failed) {
        raw.reason = input.error->reason;
        raw.failure = input.error->kind;
    }
}

}  // namespace

EndpointCheck::EndpointCheck(PollerContext& context, const CheckEndpoint& command)
    : m_context(context),
      m_versions(command.versions),
      m_security(withPrimaryKey(context.security, context.security.keyring.primary())),
      m_allowsUdp(command.allowsUdp.value_or(context.isUdpAllowed)),
      m_pingProgress(context.waiters) {
    m_result.target = command.address;
    m_result.expectedName = command.name;
    m_result.reversePingRequested = command.reverseProbe;
    m_result.scope = command.scope;
    m_result.keys = context.security.keyring.keys().size();
    m_result.label = context.security.label;
}

io::Task<> EndpointCheck::run() {
    const std::vector<base::Endpoint> addresses = co_await resolveTarget();
    if (addresses.empty()) {
        m_result.unresolved = true;
        co_return;
    }

    const CheckRequest pushPull;
    for (const base::Endpoint& address : addresses) {
        m_result.address = address;
        startPings();
        CheckResponse response = co_await exchange(pushPull);
        m_result.responses.push_back(std::move(response));
        if (m_result.first().reply != CheckReply::NotConnected) {
            break;
        }
    }

    while (true) {
        if (!m_unnamed.task.hasStarted()) {
            startPings();
        }
        // Some nodes ignore a ping without a target name, so also use the listed name.
        if (m_allowsUdp && !m_named.task.hasStarted() && !m_result.namesAtAddress.empty()) {
            startNamedPing(m_result.namesAtAddress.front());
        }
        if (!m_result.memberList.empty() && !supportsReverseProbes(m_result.memberList)) {
            m_reverse = {};
            m_result.reversePing = {};
        }
        m_result.pingsDone = !m_unnamed.isPending && !m_named.isPending;
        const bool isPinging = !m_result.pingsDone || m_reverse.isPending;
        const std::optional<CheckRequest> request = nextCheckRequest(m_result);
        if (request) {
            CheckResponse response = co_await exchange(*request);
            // A pause of the node or a lost segment also delays the close, so it must happen twice.
            if (response.reply == CheckReply::LabelRead) {
                response = co_await exchange(*request);
            }
            m_result.responses.push_back(std::move(response));
        } else if (isPinging && needsPingResults(m_result)) {
            co_await m_pingProgress.wait();
        } else {
            break;
        }
    }

    if (m_result.scope == CheckScope::Node && m_result.hasUdpAck()) {
        co_await measurePath();
        m_result.pingsDone = !m_unnamed.isPending && !m_named.isPending;
    }
}

io::Task<std::vector<base::Endpoint>> EndpointCheck::resolveTarget() {
    std::vector<base::Endpoint> addresses;
    const auto seed = base::parseSeed(m_result.target, m_context.options.defaultPort);
    if (!seed || seed->port == 0) {
        m_result.resolveError =
            seed ? base::phrase("port 0 is not valid").english() : seed.error().english();
        co_return addresses;
    }
    if (m_result.expectedName.empty()) {
        m_result.expectedName = seed->name;
    }
    if (seed->ip) {
        addresses.push_back({*seed->ip, seed->port});
        co_return addresses;
    }

    Inbox inbox(m_context.waiters);
    inbox.expect(m_context.sender.resolve(seed->host, seed->port));
    const Input lookup = co_await inbox.receive(m_context.now() + stepTimeout());
    if (lookup.kind == Input::Timeout) {
        m_result.resolveError = "DNS lookup timed out";
    } else if (lookup.addresses.empty()) {
        m_result.resolveError = lookup.error->reason;
    }
    addresses.assign(lookup.addresses.begin(), lookup.addresses.end());
    addresses.resize(std::min(addresses.size(), kMaxAddressesTried));
    co_return addresses;
}

io::Task<> EndpointCheck::measurePath() {
    const std::string name = m_result.unnamedPing.rtt ? std::string() : m_result.pingedName;
    m_result.paddedPings = co_await searchPacketSize(m_context, m_result.address, name);
    if (needsPingSeries(m_result)) {
        m_result.series = co_await runPingSeries(m_context, m_result.address, name);
    }
}

/// Cancels the pings to the previous address, if any.
void EndpointCheck::startPings() {
    if (!m_allowsUdp) {
        return;
    }
    m_unnamed.task = ping(m_unnamed, m_result.unnamedPing, {});
    m_reverse = {};
    m_result.reversePing = {};
    // A reverse probe across address families would always fail.
    const PollerOptions& options = m_context.options;
    if (m_result.reversePingRequested && options.self &&
        options.localAddressFor(m_result.address).ip.isV4() == m_result.address.ip.isV4()) {
        m_result.self = options.localAddressFor(m_result.address);
        m_reverse.task = ping(m_reverse, m_result.reversePing, {});
    }
    if (!m_result.expectedName.empty()) {
        startNamedPing(m_result.expectedName);
    }
}

void EndpointCheck::startNamedPing(const std::string& name) {
    m_result.pingedName = name;
    m_named.task = ping(m_named, m_result.namedPing, name);
}

io::Task<> EndpointCheck::ping(Pinger& pinger, PingResult& result, std::string name) {
    result = {};
    pinger.isPending = true;
    Inbox inbox(m_context.waiters);
    inbox.expect(SendErrorKey(m_result.address));
    Input reply;
    while (reply.kind == Input::Timeout && result.sent < kPingTries) {
        if (&pinger == &m_reverse) {
            m_context.probeLimiter.recordRequest(m_context.now(), m_result.address);
            m_context.requestReversePing(inbox, m_result.address, kReverseProbePrefix);
        } else {
            m_context.sendPing(inbox, m_result.address, name);
        }
        ++result.sent;
        reply = co_await inbox.receive(m_context.now() + m_context.options.pingTimeout);
        m_pingProgress.notify();
    }
    pinger.isPending = false;

    if (reply.kind == Input::Timeout) {
        reply = co_await inbox.receive();
    }
    if (reply.kind == Input::SendError) {
        m_result.unnamedPing.sendError = *reply.error;
    } else {
        result.rtt = reply.elapsed;
    }
}

io::Task<CheckResponse> EndpointCheck::exchange(const CheckRequest& request) {
    const CheckKind kind = request.kind;
    const base::Endpoint address = request.otherAddress.value_or(m_result.address);
    // Every request to another address, except a PeerPing, goes to the node's advertised address.
    if (request.otherAddress && kind != CheckKind::PeerPing) {
        m_context.contacts->addAdvertisedAddress(m_result.address, address);
    }
    const wire::Security security = selectSecurity(m_security, request);
    wire::StreamDecoder decoder(security, wire::StreamDecoder::Role::Dialer,
                                wire::StreamDecoder::NodeParsing::Eager,
                                wire::SizeLimits::Observer);
    RawCheckResponse raw;
    raw.hasKey = m_result.keys > 0;

    const base::Instant startedAt = m_context.now();
    Connection connection(m_context, address,
                          request.targetName.empty() ? m_result.expectedName : request.targetName,
                          stepTimeout());
    const Input dialed = co_await connection.receive(connection.dialDeadline());
    if (dialed.kind == Input::Connected) {
        sendRequest(connection, request, security);
        co_await readResponse(connection, kind, decoder, raw);
    } else {
        recordError(raw, dialed, base::phrase("timed out"));
    }
    raw.elapsed = m_context.now() - startedAt;

    const bool isComplete = raw.end == RawCheckResponse::End::Done;
    CheckResponse response =
        classifyResponse(request, raw, isComplete ? &decoder.message() : nullptr);
    response.address = address;
    if (isComplete) {
        m_context.contacts->addResponder(address);
    }
    const bool isRegularPushPull = kind == CheckKind::AsConfigured || kind == CheckKind::OtherKey;
    if (isRegularPushPull && response.reply == CheckReply::MemberList) {
        readMemberList(std::get<wire::PushPull>(decoder.message()));
    }
    co_return response;
}

void EndpointCheck::sendRequest(const Connection& connection, const CheckRequest& request,
                                const wire::Security& security) {
    Sender& sender = m_context.sender;
    const io::ExchangeId id = connection.id();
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
        sender.sendStreamPing(id, connection.address(), sender.nextSeqNo(), request.targetName,
                              security);
        return;
    }
    sender.sendEmptyPushPull(id, security);
}

io::Task<> EndpointCheck::readResponse(Connection& connection, CheckKind kind,
                                       wire::StreamDecoder& decoder, RawCheckResponse& raw) {
    using End = RawCheckResponse::End;
    using Progress = wire::StreamDecoder::Progress;
    const base::Instant deadline = m_context.now() + m_context.options.streamTimeout;

    // A slow path or proxy also delays the close, which must not look like waiting for a label.
    const base::Duration followUpDelay =
        splitsLabel(kind) ? kPartialLabelDelay + m_result.first().elapsed : stepTimeout() / 2;
    Input input = co_await connection.receive(m_context.now() + followUpDelay);
    const bool needsMemberList =
        kind == CheckKind::AsConfigured && m_result.scope != CheckScope::Protocol;
    const CheckResponse* tcpPing = m_result.find(CheckKind::Ping);
    const bool isRunning = m_result.hasUdpAck() || (tcpPing && tcpPing->reply == CheckReply::Ack);
    if (input.kind == Input::Timeout && needsMemberList && isRunning) {
        // The node is running and may be encoding a large state, so wait as long as memberlist
        // does.
        input = co_await connection.receive(deadline);
    } else if (input.kind == Input::Timeout) {
        raw.followUpSent = true;
        if (splitsLabel(kind)) {
            m_context.sender.sendLabelSuffix(connection.id());
        } else {
            // A line-based server does not respond until it receives a line terminator.
            m_context.sender.sendLineTerminators(connection.id());
        }
        input = co_await connection.receive(m_context.now() + stepTimeout() / 2);
    }

    Progress progress = Progress::NeedMore;
    while (input.kind == Input::Data) {
        recordBytes(raw, input.bytes);
        progress = decoder.feed(input.bytes);
        if (progress != Progress::NeedMore || raw.received > kMaxCheckResponseBytes) {
            break;
        }
        const base::Instant due = std::min(m_context.now() + stepTimeout(), deadline);
        input = co_await connection.receive(due);
    }
    if (input.kind == Input::Closed && raw.received > 0) {
        progress = decoder.endOfInput();
    }

    if (progress == Progress::Done) {
        raw.end = End::Done;
    } else if (progress == Progress::Failed) {
        raw.end = End::Faulted;
        raw.fault = decoder.fault();
        raw.reason = decoder.faultReason();
        const base::Instant drainEnd = m_context.now() + kDrainTime;
        while (input.kind == Input::Data) {
            input = co_await connection.receive(drainEnd);
            recordBytes(raw, input.bytes);
        }
    } else if (raw.received > kMaxCheckResponseBytes) {
        raw.end = End::Faulted;
        raw.reason = base::phrase("the response exceeds the size limit for a member list");
    } else {
        raw.end = input.kind == Input::Timeout ? End::TimedOut : End::Closed;
        recordError(raw, input, base::phrase("timed out waiting for the rest of the response"));
    }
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
    m_result.memberList = rows;
    if (!m_allowsUdp && m_context.options.relaysBroadcasts) {
        MemberView view;
        std::ranges::sort(rows, {}, &ViewRow::name);
        view.rows = std::move(rows);
        view.userState = base::toBytes(table.userState);
        m_allowsUdp = m_context.options.relaysBroadcasts(view);
    }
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

}  // namespace swimscope::poller
