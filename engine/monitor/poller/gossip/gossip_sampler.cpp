#include "engine/monitor/poller/gossip/gossip_sampler.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/format.h"
#include "engine/monitor/poller/fetch/tcp_request.h"
#include "engine/monitor/poller/limits.h"
#include "engine/monitor/poller/probe/indirect_probe_limiter.h"
#include "engine/node/wire/message_codec.h"

namespace swimscope::poller {

namespace {

/// A packet can decompress to 1 MiB. The largest real broadcast is a Serf user event of 9 KiB.
constexpr std::size_t kMaxUserGossipBytes = 16u << 10;

/// Time for which a missed ack counts as a symptom.
constexpr base::Duration kSymptomTime = std::chrono::seconds(5);

template <typename T>
GossipReceived makeStateEvent(GossipKind kind, const T& message) {
    GossipReceived event;
    event.kind = kind;
    event.node = message.node;
    event.incarnation = message.incarnation;
    event.from = message.from;
    return event;
}

GossipReceived makeAliveEvent(const wire::Alive& alive) {
    GossipReceived event;
    event.kind = GossipKind::Alive;
    event.node = alive.node;
    event.incarnation = alive.incarnation;
    event.address = {base::IpAddress::fromBytes(alive.addr).value_or(base::IpAddress{}).unmapped(),
                     alive.port};
    event.bytes = base::toBytes(alive.meta);
    return event;
}

template <typename T, typename Read>
std::optional<GossipReceived> toGossipEvent(const base::Result<T>& decoded,
                                            base::LocalizedText& reason, Read read) {
    if (!decoded) {
        reason = decoded.error().text;
        return std::nullopt;
    }
    GossipReceived event = read(*decoded);
    if (std::max(event.node.size(), event.from.size()) > kMaxNameBytes ||
        event.bytes.size() > kMaxMetaBytes) {
        reason = base::phrase("the name or payload is too large");
        return std::nullopt;
    }
    return event;
}

}  // namespace

std::optional<GossipReceived> decodeGossip(wire::MessageType type, base::BytesView body,
                                           base::LocalizedText& reason) {
    wire::Scratch scratch;
    switch (type) {
        case wire::MessageType::Alive:
            return toGossipEvent(wire::decodeAlive(body, scratch), reason, makeAliveEvent);
        case wire::MessageType::Suspect:
            return toGossipEvent(wire::decodeSuspect(body, scratch), reason,
                                 [](const wire::Suspect& message) {
                                     return makeStateEvent(GossipKind::Suspect, message);
                                 });
        case wire::MessageType::Dead:
            return toGossipEvent(wire::decodeDead(body, scratch), reason,
                                 [](const wire::Dead& message) {
                                     return makeStateEvent(GossipKind::Dead, message);
                                 });
        case wire::MessageType::User: {
            if (body.size() > kMaxUserGossipBytes) {
                reason = base::phrase("the name or payload is too large");
                return std::nullopt;
            }
            GossipReceived event;
            event.kind = GossipKind::User;
            event.bytes = base::toBytes(body);
            return event;
        }
        default:
            reason = base::phrase("not a gossip message");
            return std::nullopt;
    }
}

bool GossipSampler::handleCommand(base::Instant now, PollerCommandId id,
                                  const PollerCommand& command) {
    if (const auto* ping = std::get_if<PingMember>(&command)) {
        m_singlePings.add(pingOnce(id, ping->name));
        return true;
    }
    const auto* request = std::get_if<SampleGossip>(&command);
    if (request == nullptr) {
        return false;
    }
    if (request->perSecond < 0) {
        context().completeCommand(id, /*ok=*/true,
                                  m_id ? base::phrase("Gossip sampling stopped")
                                       : base::phrase("Gossip sampling is not running"));
        stop(now);
        return true;
    }
    if (m_id) {
        context().completeCommand(*m_id, /*ok=*/true, base::phrase("Gossip sampling restarted"));
    }
    const PollerOptions& options = context().options;
    const double requestedRate =
        request->perSecond > 0 ? request->perSecond : options.samplesPerSecond;
    const double rate = std::min(requestedRate, options.maxSamplesPerSecond);
    if (rate < requestedRate) {
        context().emitEvent(PollerResult{
            id, /*final=*/false, /*ok=*/true,
            base::phrase("Rate limited to {0} pings per second", static_cast<int>(rate))});
    }
    m_id = id;
    m_requiresUdp = request->requiresUdp;
    m_interval = intervalForRate(rate);
    m_next = now;
    expire(now);
    return true;
}

void GossipSampler::stop(base::Instant) {
    if (m_id) {
        context().completeCommand(*m_id, /*ok=*/true, base::phrase("Gossip sampling stopped"));
    }
    m_id.reset();
    m_requiresUdp = false;
    m_samples.cancel();
    m_missed.clear();
    m_retryQueue.clear();
    context().priorityTargets.clear();
}

/// Returns the next member to ping. Retries for members that missed an ack alternate with the
/// regular round-robin order, so that retries cannot starve the other members.
const KnownMember* GossipSampler::nextTarget(base::Instant now) {
    const bool isRetryTurn = !m_lastWasRetry;
    m_lastWasRetry = false;
    while (isRetryTurn && !m_retryQueue.empty()) {
        const KnownMember* retry = context().knownMembers.find(m_retryQueue.front());
        m_retryQueue.pop_front();
        if (retry != nullptr && context().knownMembers.canPing(*retry)) {
            m_lastWasRetry = true;
            return retry;
        }
    }
    for (std::deque<std::string>& names = context().priorityTargets; !names.empty();) {
        const KnownMember* member = context().knownMembers.find(names.front());
        names.pop_front();
        if (member != nullptr && context().knownMembers.canPing(*member) &&
            member->address() != context().localNode.address) {
            return member;
        }
    }
    if (!m_id) {
        return nullptr;
    }
    const KnownMember* next = context().knownMembers.nextPingable(m_last);
    std::erase_if(m_recentPings, [&](const auto& entry) {
        return now < m_symptomEnd || now >= entry.second + context().options.sampleSpacing;
    });
    if (next == nullptr || !m_recentPings.emplace(next->name(), now).second) {
        return nullptr;
    }
    m_last = next->name();
    // An ack from the local node would pass for a response from the cluster.
    const bool isLocalNode = next->address() == context().localNode.address;
    return isLocalNode ? nullptr : next;
}

void GossipSampler::recordMiss(const std::string& name) {
    const KnownMembers& known = context().knownMembers;
    if (m_missed.size() > 2 * known.all().size()) {
        std::erase_if(m_missed, [&known](const auto& entry) { return !known.find(entry.first); });
    }
    const auto missCount = ++m_missed[name];
    if (missCount <= kMaxSampleRetries && m_id) {
        m_retryQueue.push_back(name);
    }
}

io::Task<> GossipSampler::pingOnce(PollerCommandId id, std::string name) {
    const auto fail = [&](const base::Phrase& text) {
        context().completeCommand(id, /*ok=*/false, text);
    };
    const KnownMember* member = context().knownMembers.find(name);
    if (member == nullptr) {
        fail(base::phrase("Cannot ping {0}: no node has this name", name));
        co_return;
    }
    if (!context().knownMembers.canPing(member->address())) {
        fail(base::phrase("Cannot ping {0}: the node is TCP-only or excluded from pings", name));
        co_return;
    }
    if (m_singlePings.size() >= kMaxPendingAcks) {
        fail(base::phrase("Cannot ping {0}: earlier probes are still pending", name));
        co_return;
    }

    Inbox inbox(context().waiters);
    context().sendPing(inbox, member->address(), name);
    const Input reply = co_await inbox.receive(context().now() + context().options.pingTimeout);
    if (reply.kind == Input::Timeout) {
        fail(base::phrase("No response from {0}", name));
        co_return;
    }
    const auto rtt = base::formatDuration(reply.elapsed, base::DurationStyle::Milliseconds);
    context().completeCommand(id, /*ok=*/true, base::phrase("Ack from {0} (RTT {1})", name, rtt));
}

io::Task<> GossipSampler::sample(std::string name, base::Endpoint address) {
    PingCompleted result{name, address, std::nullopt, {}};
    Inbox inbox(context().waiters);
    context().sendPing(inbox, address, name);
    Input reply = co_await inbox.receive(context().now() + context().options.pingTimeout);
    if (reply.kind == Input::Timeout) {
        recordMiss(name);
        m_symptomEnd = context().now() + kSymptomTime;
        context().emitEvent(result);
        result.isLate = true;
        reply = co_await inbox.receive(context().now() + kLateAckTime);
    }
    if (reply.kind == Input::Ack) {
        m_missed.erase(name);
        result.rtt = reply.elapsed;
        result.payload = base::toBytes(reply.bytes);
        context().emitEvent(std::move(result));
    }
}

io::Task<> GossipSampler::sampleOverTcp(std::string name, base::Endpoint address) {
    PingCompleted result = co_await pingOverTcp(context(), std::move(name), address);
    result.isTcpSample = true;
    context().emitEvent(std::move(result));
}

bool GossipSampler::handleGossip(base::Instant, const base::Endpoint& from, wire::MessageType type,
                                 base::BytesView body) {
    if (!m_id) {
        return false;
    }
    ++context().gossip;
    base::LocalizedText reason;
    auto event = decodeGossip(type, body, reason);
    if (!event) {
        ++context().rejected;
        context().emitEvent(
            InputRejected{from, base::phrase("invalid gossip message: {0}", reason)});
        return true;
    }
    if (const KnownMember* member = context().knownMembers.findByAddress(from)) {
        event->sender = member->name();
    }
    event->senderAddress = from;
    m_deduplicator.record(*event);
    context().emitEvent(std::move(*event));
    return true;
}

void GossipSampler::expire(base::Instant now) {
    const auto due = deadline();
    if (!due || now < *due) {
        return;
    }
    const KnownMember* target = nextTarget(now);
    if (target && m_samples.size() < kMaxPendingAcks) {
        const std::string name(target->name());
        m_samples.add(usesUdp() ? sample(name, target->address())
                                : sampleOverTcp(name, target->address()));
    }
    base::Duration interval =
        m_id ? m_interval : intervalForRate(context().options.samplesPerSecond);
    if (!usesUdp()) {
        interval = std::max(interval, intervalForRate(context().options.tcpSamplesPerSecond));
    }
    m_next += interval;
    // Skip missed intervals to avoid a burst after a suspend.
    if (m_next <= now) {
        m_next = now + interval;
    }
}

std::optional<base::Instant> GossipSampler::deadline() const {
    if (!hasTargets()) {
        return std::nullopt;
    }
    return std::max(m_next, context().budget.availableAt());
}

}  // namespace swimscope::poller
