#include "engine/poller/poller.h"

#include <algorithm>
#include <utility>

#include "engine/poller/doctor/endpoint_checker.h"
#include "engine/poller/fetch/poll_activity.h"
#include "engine/poller/gossip/app_query_activity.h"
#include "engine/poller/gossip/gossip_sampler.h"
#include "engine/poller/gossip/message_activity.h"
#include "engine/poller/path/path_activity.h"
#include "engine/poller/poller_impl.h"
#include "engine/poller/probe/connectivity_activity.h"
#include "engine/poller/probe/link_sampler.h"
#include "engine/poller/probe/reverse_probe_activity.h"

namespace swimscope::poller {

void Poller::Impl::createActivities() {
    activities.push_back(std::make_unique<PollActivity>(context));
    activities.push_back(std::make_unique<EndpointChecker>(context));
    activities.push_back(std::make_unique<AppQueryActivity>(context));
    activities.push_back(std::make_unique<GossipSampler>(context));
    activities.push_back(std::make_unique<ConnectivityActivity>(context));
    activities.push_back(std::make_unique<LinkSampler>(context));
    activities.push_back(std::make_unique<ReverseProbeActivity>(context));
    activities.push_back(std::make_unique<PathActivity>(context));
    activities.push_back(std::make_unique<MessageActivity>(context));
}

void Poller::Impl::submitCommand(base::Instant at, PollerCommandId id, PollerCommand command) {
    now = at;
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
    now = at;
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
    context.budget.chargeUdp(now, bytes);
}

void Poller::Impl::chargeTcp(std::uint64_t& counter, std::size_t connections, std::size_t payload) {
    const std::uint64_t bytes = estimateTcpBytes(connections, payload);
    counter += bytes;
    context.budget.chargeTcp(now, bytes);
}

void Poller::Impl::onMessage(wire::MessageType type, base::BytesView body) {
    using wire::MessageType;
    scratch.clear();
    // A reply that matches no request is late or meant for another node. Such a reply is ignored
    // and is not reported as an error.
    const auto pass = [&](const auto& decoded, auto offerTo) {
        if (!decoded) {
            reject(base::phrase(
                "invalid {0} message: {1}",
                std::string_view(wire::messageTypeName(static_cast<std::uint8_t>(type))),
                decoded.error().phrase()));
            return;
        }
        dispatch([&](Activity& activity) { return offerTo(activity, *decoded); });
    };
    switch (type) {
        case MessageType::Ack:
            pass(wire::decodeAck(body, scratch), [&](Activity& activity, const auto& ack) {
                if (!activity.handleAck(now, sender, ack)) {
                    return false;
                }
                context.contacts->addResponder(sender);
                return true;
            });
            return;
        case MessageType::Nack:
            pass(wire::decodeNack(body, scratch), [&](Activity& activity, const auto& nack) {
                return activity.handleNack(now, sender, nack);
            });
            return;
        case MessageType::Ping:
            pass(wire::decodePing(body, scratch), [&](Activity& activity, const auto& ping) {
                return activity.handlePing(now, sender, ping);
            });
            return;
        case MessageType::Alive:
        case MessageType::Suspect:
        case MessageType::Dead:
        case MessageType::User:
            if (context.peerSecurity.isPlaintextRestricted() &&
                context.peerSecurity.respondsInPlaintext(sender)) {
                return;
            }
            if (type == MessageType::Dead) {
                recordLeave(body);
            }
            // The local node must not receive plaintext that it would reject itself.
            if (captureGossip && !(context.security.verifyIncoming &&
                                   context.peerSecurity.respondsInPlaintext(sender))) {
                gossip.push_back({sender, type, base::toBytes(body)});
            }
            dispatch(
                [&](Activity& activity) { return activity.handleGossip(now, sender, type, body); });
            return;
        default:
            return;
    }
}

void Poller::Impl::recordLeave(base::BytesView deadMessage) {
    const auto dead = wire::decodeDead(deadMessage, scratch);
    if (dead && dead->node == dead->from) {
        context.pairing.handleLeave(now, dead->node);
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

FallbackNodes Poller::replaceFallbackNodes(FallbackNodes nodes) {
    return std::exchange(m_impl->context.fallback, std::move(nodes));
}

void Poller::setRateLimit(base::Instant now, double bytesPerSecond) {
    m_impl->context.budget.setRate(now, bytesPerSecond);
    expire(now);
}

void Poller::pingFirst(base::Instant now, const std::vector<std::string>& names) {
    m_impl->context.priorityTargets.assign(names.begin(), names.end());
    expire(now);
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
    m_impl->dispatch([&](Activity& activity) { return activity.handleSendError(now, to, error); });
}

void Poller::streamOpened(base::Instant now, io::ExchangeId id) {
    m_impl->now = now;
    m_impl->chargeTcp(m_impl->wireBytesReceived, 1, 0);
    m_impl->dispatch([&](Activity& activity) { return activity.handleStreamOpened(now, id); });
}

void Poller::streamAccepted(base::Instant, io::ExchangeId id, const base::Endpoint&) {
    m_impl->context.sender.close(id);
}

void Poller::streamData(base::Instant now, io::ExchangeId id, base::BytesView bytes) {
    m_impl->now = now;
    m_impl->bytesReceived += bytes.size();
    m_impl->chargeTcp(m_impl->wireBytesReceived, 0, bytes.size());
    m_impl->dispatch([&](Activity& activity) { return activity.handleStreamData(now, id, bytes); });
}

void Poller::streamEnded(base::Instant now, io::ExchangeId id) {
    m_impl->dispatch([&](Activity& activity) { return activity.handleStreamEnded(now, id); });
}

void Poller::streamFailed(base::Instant now, io::ExchangeId id, const io::NetworkError& error) {
    m_impl->dispatch(
        [&](Activity& activity) { return activity.handleStreamFailed(now, id, error); });
}

void Poller::resolved(base::Instant now, io::ResolveId id,
                      std::span<const base::Endpoint> addresses,
                      const base::LocalizedText& reason) {
    for (const base::Endpoint& address : addresses) {
        m_impl->context.contacts->addSeed(address);
    }
    m_impl->dispatch([&](Activity& activity) {
        return activity.handleHostResolved(now, id, addresses, reason);
    });
}

void Poller::expire(base::Instant now) {
    m_impl->now = now;
    for (const io::OpenStream& refused : m_impl->context.sender.takeRefusedStreams()) {
        streamFailed(now, refused.id,
                     {io::Failure::Other, io::ContactPolicy::describeRefusal(refused.to)});
    }
    for (const auto& activity : m_impl->activities) {
        activity->expire(now);
    }
}

std::optional<base::Instant> Poller::deadline() const {
    if (m_impl->context.sender.hasRefusedStreams()) {
        return m_impl->now;
    }
    std::optional<base::Instant> first;
    for (const auto& activity : m_impl->activities) {
        const auto due = activity->deadline();
        if (due && (!first || *due < *first)) {
            first = due;
        }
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
