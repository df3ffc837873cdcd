#include "engine/monitor/poller/poller.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/seed.h"
#include "engine/monitor/poller/doctor/endpoint_checker.h"
#include "engine/monitor/poller/fetch/poll_activity.h"
#include "engine/monitor/poller/gossip/app_query_activity.h"
#include "engine/monitor/poller/gossip/gossip_sampler.h"
#include "engine/monitor/poller/gossip/message_activity.h"
#include "engine/monitor/poller/path/path_activity.h"
#include "engine/monitor/poller/poller_impl.h"
#include "engine/monitor/poller/probe/connectivity_activity.h"
#include "engine/monitor/poller/probe/link_sampler.h"
#include "engine/monitor/poller/probe/reverse_probe_activity.h"

namespace swimscope::poller {

void Poller::Impl::createActivities() {
    activities.push_back(std::make_unique<PollActivity>(context));
    activities.push_back(std::make_unique<EndpointChecker>(context));
    activities.push_back(std::make_unique<AppQueryActivity>(context));
    activities.push_back(std::make_unique<GossipSampler>(context));
    activities.push_back(std::make_unique<ConnectivityActivity>(context));
    udpActivities = {
        activities.emplace_back(std::make_unique<LinkSampler>(context)).get(),
        activities.emplace_back(std::make_unique<ReverseProbeActivity>(context)).get(),
        activities.emplace_back(std::make_unique<PathActivity>(context)).get(),
    };
    activities.push_back(std::make_unique<MessageActivity>(context));
}

void Poller::Impl::submitCommand(base::Instant at, PollerCommandId id, PollerCommand command) {
    context.waiters.setTime(at);
    if (std::holds_alternative<StopPolling>(command)) {
        for (const auto& activity : activities) {
            activity->stop(at);
        }
        context.completeCommand(id, /*ok=*/true, base::phrase("Polling stopped"));
        return;
    }
    if (!dispatch([&](Activity& activity) { return activity.handleCommand(at, id, command); })) {
        context.completeCommand(id, /*ok=*/false, base::phrase("Unsupported command"));
    }
}

void Poller::Impl::handlePacket(base::Instant at, const base::Endpoint& from,
                                base::BytesView bytes) {
    context.waiters.setTime(at);
    sender = from;
    bytesReceived += bytes.size();
    chargeUdp(wireBytesReceived, bytes.size());
    const PeerSecurity& peers = context.peerSecurity;
    const bool acceptsPlaintext =
        peers.respondsInPlaintext(from) && context.canTrustPlaintext(from);
    decoder.decode(bytes, acceptsPlaintext ? peers.forResponses() : context.security, *this);
}

void Poller::Impl::chargeUdp(std::uint64_t& counter, std::size_t payload) {
    const std::uint64_t bytes = estimateUdpBytes(1, payload);
    counter += bytes;
    context.budget.chargeUdp(context.now(), bytes);
}

void Poller::Impl::chargeTcp(std::uint64_t& counter, std::size_t connections, std::size_t payload) {
    const std::uint64_t bytes = estimateTcpBytes(connections, payload);
    counter += bytes;
    context.budget.chargeTcp(context.now(), bytes);
}

void Poller::Impl::deliver(base::Instant at, const InputKey& key, const Input& input) {
    context.waiters.setTime(at);
    context.waiters.deliver(key, input);
}

template <typename Message>
bool Poller::Impl::validate(wire::MessageType type, const base::Result<Message>& decoded) {
    if (!decoded) {
        const std::string name(wire::messageTypeName(static_cast<std::uint8_t>(type)));
        reject(base::phrase("invalid {0} message: {1}", name, decoded.error().phrase()));
        return false;
    }
    return true;
}

/// A reply that no task expects is late or meant for another node, so it is not an error.
void Poller::Impl::onMessage(wire::MessageType type, base::BytesView body) {
    using wire::MessageType;
    scratch.clear();
    switch (type) {
        case MessageType::Ack:
            if (const auto ack = wire::decodeAck(body, scratch); validate(type, ack)) {
                handleAck(*ack);
            }
            return;
        case MessageType::Nack:
            if (const auto nack = wire::decodeNack(body, scratch); validate(type, nack)) {
                context.waiters.deliver(NackKey{nack->seqNo},
                                        {.kind = Input::Nack, .seqNo = nack->seqNo});
            }
            return;
        case MessageType::Ping:
            if (const auto ping = wire::decodePing(body, scratch); validate(type, ping)) {
                context.waiters.deliver(PingKey{std::string(ping->node)},
                                        {.kind = Input::Ping, .ping = &*ping, .from = sender});
            }
            return;
        case MessageType::Alive:
        case MessageType::Suspect:
        case MessageType::Dead:
        case MessageType::User:
            handleGossip(type, body);
            return;
        default:
            return;
    }
}

void Poller::Impl::handleAck(const wire::Ack& ack) {
    const Input input{
        .kind = Input::Ack, .seqNo = ack.seqNo, .bytes = ack.payload.value_or(base::BytesView{})};
    if (context.waiters.deliver(AckKey{ack.seqNo}, input)) {
        context.contacts->addResponder(sender);
    }
}

void Poller::Impl::handleGossip(wire::MessageType type, base::BytesView body) {
    const bool isPlaintext = context.peerSecurity.respondsInPlaintext(sender);
    if (isPlaintext && context.peerSecurity.isPlaintextRestricted()) {
        return;
    }
    if (type == wire::MessageType::Dead) {
        recordLeave(body);
    }
    // The local node must not receive plaintext that it would reject itself.
    if (captureGossip && !(isPlaintext && context.security.verifyIncoming)) {
        gossip.push_back({sender, type, base::toBytes(body)});
    }
    dispatch([&](Activity& activity) {
        return activity.handleGossip(context.now(), sender, type, body);
    });
}

void Poller::Impl::recordLeave(base::BytesView deadMessage) {
    const auto dead = wire::decodeDead(deadMessage, scratch);
    if (dead && dead->node == dead->from) {
        context.pairing.handleLeave(context.now(), dead->node);
    }
}

void Poller::Impl::onPacketFault(wire::PacketFault fault, const base::LocalizedText& reason,
                                 base::BytesView) {
    const std::string name = wire::packetFaultName(fault);
    reject(reason.empty() ? base::phrase("invalid packet ({0})", name)
                          : base::phrase("invalid packet ({0}): {1}", name, reason));
}

void Poller::Impl::reject(base::LocalizedText reason) {
    ++context.rejected;
    context.emitEvent(InputRejected{sender, std::move(reason)});
}

Poller::Poller(PollerOptions options, wire::Security security, std::uint64_t seed)
    : m_impl(std::make_unique<Impl>(std::move(options), std::move(security), seed)) {}

Poller::~Poller() = default;

void Poller::submitCommand(base::Instant now, PollerCommandId id, PollerCommand command) {
    m_impl->submitCommand(now, id, std::move(command));
    m_impl->context.waiters.runNotified();
}

const wire::Security& Poller::responseSecurity() const {
    return m_impl->context.peerSecurity.forResponses();
}

void Poller::setSecurity(wire::Security security) {
    m_impl->context.security = std::move(security);
    m_impl->context.peerSecurity.reset();
    m_impl->context.keyBackoff.clear();
}

void Poller::restrictPlaintext() {
    m_impl->context.peerSecurity.recordEncryptedList();
}

SavedNodes Poller::replaceSavedNodes(SavedNodes nodes) {
    return std::exchange(m_impl->context.savedNodes, std::move(nodes));
}

void Poller::restrictToOneCluster(ClusterFacts facts) {
    m_impl->context.boundary.enable(std::move(facts));
}

std::vector<BoundaryEvent> Poller::takeBoundaryEvents() {
    return std::exchange(m_impl->context.boundaryEvents, {});
}

bool Poller::isAddressOf(std::string_view seed, const base::Endpoint& address) const {
    const PollerContext& context = m_impl->context;
    const auto parsed = base::parseSeed(seed, context.options.defaultPort);
    if (!parsed) {
        return false;
    }
    if (parsed->ip) {
        return address.isSameAddress({*parsed->ip, parsed->port});
    }
    const auto resolved = context.resolvedHosts.find({parsed->host, parsed->port});
    return resolved != context.resolvedHosts.end() &&
           std::ranges::any_of(resolved->second, [&address](const base::Endpoint& each) {
               return each.isSameAddress(address);
           });
}

void Poller::setRateLimit(base::Instant now, double bytesPerSecond) {
    m_impl->context.budget.setRate(now, bytesPerSecond);
    expire(now);
}

void Poller::pingFirst(base::Instant now, const std::vector<std::string>& names) {
    m_impl->context.priorityTargets.assign(names.begin(), names.end());
    expire(now);
}

void Poller::setUdpAllowed(bool isAllowed) {
    const bool wasAllowed = std::exchange(m_impl->context.isUdpAllowed, isAllowed);
    if (wasAllowed && !isAllowed) {
        for (Activity* activity : m_impl->udpActivities) {
            activity->stop(m_impl->context.now());
        }
    }
}

void Poller::setLocalAddresses(const base::Endpoint& self, std::optional<base::Endpoint> other) {
    m_impl->context.options.self = self;
    m_impl->context.options.otherSelf = other;
    m_impl->context.allowOwnAddresses();
}

void Poller::setLocalNode(const base::Endpoint& address,
                          std::function<MemberViewRef(base::Instant)> read) {
    m_impl->context.localNode = {address, std::move(read)};
    m_impl->context.contacts->addResponder(address);
}

void Poller::takeEvents(std::vector<PollerEvent>& out) {
    out.clear();
    out.swap(m_impl->context.events);
}

void Poller::setGossipCapture(bool enabled) {
    m_impl->captureGossip = enabled;
    m_impl->gossip.clear();
}

void Poller::takeGossip(std::vector<GossipMessage>& out) {
    out.clear();
    out.swap(m_impl->gossip);
}

io::ContactPolicy& Poller::contacts() {
    return *m_impl->context.contacts;
}

Poller::Counters Poller::counters() const {
    const PollerContext& context = m_impl->context;
    Counters counters;
    counters.fetches = context.fetches;
    counters.failed = context.failed;
    counters.pings = context.pings;
    counters.indirectProbes = context.indirectProbes;
    counters.gossip = context.gossip;
    counters.datagramsSent = context.sender.packetsSent();
    counters.bytesSent = context.sender.bytesSent();
    counters.bytesReceived = m_impl->bytesReceived;
    counters.rejected = context.rejected;
    counters.wireBytesSent = m_impl->wireBytesSent;
    counters.wireBytesReceived = m_impl->wireBytesReceived;
    return counters;
}

void Poller::datagram(base::Instant now, const base::Endpoint& from, base::BytesView bytes) {
    m_impl->handlePacket(now, from, bytes);
}

void Poller::datagramFailed(base::Instant now, const base::Endpoint& to,
                            const io::NetworkError& error) {
    m_impl->deliver(now, SendErrorKey(to), {.kind = Input::SendError, .error = &error});
}

void Poller::streamOpened(base::Instant now, io::ExchangeId id) {
    m_impl->context.waiters.setTime(now);
    m_impl->chargeTcp(m_impl->wireBytesReceived, 1, 0);
    m_impl->deliver(now, id, {.kind = Input::Connected});
}

void Poller::streamAccepted(base::Instant, io::ExchangeId id, const base::Endpoint&) {
    m_impl->context.sender.close(id);
}

void Poller::streamData(base::Instant now, io::ExchangeId id, base::BytesView bytes) {
    m_impl->context.waiters.setTime(now);
    m_impl->bytesReceived += bytes.size();
    m_impl->chargeTcp(m_impl->wireBytesReceived, 0, bytes.size());
    m_impl->deliver(now, id, {.kind = Input::Data, .bytes = bytes});
}

void Poller::streamEnded(base::Instant now, io::ExchangeId id) {
    m_impl->deliver(now, id, {.kind = Input::Closed});
}

void Poller::streamFailed(base::Instant now, io::ExchangeId id, const io::NetworkError& error) {
    m_impl->deliver(now, id, {.kind = Input::Failed, .error = &error});
}

void Poller::resolved(base::Instant now, io::ResolveId id,
                      std::span<const base::Endpoint> addresses,
                      const base::LocalizedText& reason) {
    for (const base::Endpoint& address : addresses) {
        m_impl->context.contacts->addSeed(address);
    }
    const io::NetworkError error{io::Failure::Other, reason};
    m_impl->deliver(now, id, {.kind = Input::Resolved, .addresses = addresses, .error = &error});
}

void Poller::expire(base::Instant now) {
    for (const io::OpenStream& refused : m_impl->context.sender.takeRefusedStreams()) {
        streamFailed(now, refused.id,
                     {io::Failure::Other, io::ContactPolicy::describeRefusal(refused.to)});
    }
    m_impl->context.waiters.expire(now);
    for (const auto& activity : m_impl->activities) {
        activity->expire(now);
    }
    m_impl->context.waiters.runNotified();
}

std::optional<base::Instant> Poller::deadline() const {
    if (m_impl->context.sender.hasRefusedStreams()) {
        return m_impl->context.now();
    }
    std::optional<base::Instant> first = m_impl->context.waiters.deadline();
    for (const auto& activity : m_impl->activities) {
        first = earlierOf(first, activity->deadline());
    }
    return first;
}

void Poller::takeActions(std::vector<io::Action>& out) {
    m_impl->context.sender.takeActions(out);
    const auto deductExempt = [this](std::size_t bytes) {
        const std::size_t exempt = std::min(bytes, m_impl->context.exemptBytes);
        m_impl->context.exemptBytes -= exempt;
        m_impl->wireBytesSent += exempt;
        return bytes - exempt;
    };
    for (const io::Action& action : out) {
        if (const auto* packet = std::get_if<io::SendDatagram>(&action)) {
            m_impl->chargeUdp(m_impl->wireBytesSent, deductExempt(packet->bytes.size()));
        } else if (const auto* data = std::get_if<io::SendOnStream>(&action)) {
            m_impl->chargeTcp(m_impl->wireBytesSent, 0, deductExempt(data->bytes.size()));
        } else if (std::holds_alternative<io::OpenStream>(action)) {
            m_impl->chargeTcp(m_impl->wireBytesSent, 1, 0);
        }
    }
}

}  // namespace swimscope::poller
