#include "engine/poller/gossip/gossip_sampler.h"

#include <algorithm>
#include <utility>

#include "engine/base/format.h"
#include "engine/poller/limits.h"
#include "engine/poller/probe/indirect_probe_limiter.h"
#include "engine/wire/message_codec.h"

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
        reason = decoded.error();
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
        pingOnce(now, id, ping->name);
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
    m_sent.clear();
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

void GossipSampler::pingOnce(base::Instant now, PollerCommandId id, const std::string& name) {
    const KnownMember* member = context().knownMembers.find(name);
    const std::uint32_t seqNo = context().sender.nextSeqNo();
    if (member == nullptr) {
        context().completeCommand(id, /*ok=*/false,
                                  base::phrase("Cannot ping {0}: no node has this name", name));
    } else if (!context().knownMembers.canPing(member->address())) {
        context().completeCommand(
            id, /*ok=*/false,
            base::phrase("Cannot ping {0}: the node is TCP-only or excluded from pings", name));
    } else if (!m_requested.add(seqNo, now + context().options.pingTimeout, {id, name, now})) {
        context().completeCommand(
            id, /*ok=*/false,
            base::phrase("Cannot ping {0}: earlier probes are still pending", name));
    } else {
        ++context().pings;
        context().sender.sendPing(member->address(), seqNo, name);
    }
}

void GossipSampler::pingNext(base::Instant now) {
    const KnownMember* next = nextTarget(now);
    if (next == nullptr) {
        return;
    }
    const std::uint32_t seqNo = context().sender.nextSeqNo();
    if (m_sent.add(seqNo, now + context().options.pingTimeout,
                   {std::string(next->name()), next->address(), now, seqNo})) {
        ++context().pings;
        context().sender.sendPing(next->address(), seqNo, next->name());
    }
}

bool GossipSampler::handleAck(base::Instant now, const base::Endpoint&, const wire::Ack& ack) {
    if (const auto ping = m_requested.take(ack.seqNo)) {
        context().completeCommand(
            ping->id, /*ok=*/true,
            base::phrase(
                "Ack from {0} (RTT {1})", ping->name,
                base::formatDuration(now - ping->time, base::DurationStyle::Milliseconds)));
        return true;
    }
    auto sent = m_sent.take(ack.seqNo);
    if (!sent) {
        return false;
    }
    m_missed.erase(sent->name);
    const base::Duration rtt = now - sent->time;
    PingCompleted result{std::move(sent->name), sent->to, rtt,
                         base::toBytes(ack.payload.value_or(base::BytesView{}))};
    result.isLate = sent->hasTimedOut;
    context().emitEvent(std::move(result));
    return true;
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
    while (const auto ping = m_requested.takeDue(now)) {
        context().completeCommand(ping->id, /*ok=*/false,
                                  base::phrase("No response from {0}", ping->name));
    }
    while (auto lost = m_sent.takeDue(now)) {
        if (lost->hasTimedOut) {
            continue;
        }
        lost->hasTimedOut = true;
        m_sent.add(lost->seqNo, now + kLateAckTime, *lost);
        recordMiss(lost->name);
        m_symptomEnd = now + kSymptomTime;
        context().emitEvent(PingCompleted{std::move(lost->name), lost->to, std::nullopt, {}});
    }
    if (hasTargets() && now >= std::max(m_next, context().budget.availableAt())) {
        pingNext(now);
        const base::Duration interval =
            m_id ? m_interval : intervalForRate(context().options.samplesPerSecond);
        // Skip missed intervals to avoid a burst after a suspend.
        m_next = std::max(m_next + interval, now);
        if (m_next == now) {
            m_next = now + interval;
        }
    }
}

std::optional<base::Instant> GossipSampler::deadline() const {
    std::optional<base::Instant> lost = m_sent.deadline();
    if (const auto requested = m_requested.deadline()) {
        lost = std::min(*requested, lost.value_or(*requested));
    }
    if (!hasTargets()) {
        return lost;
    }
    const base::Instant next = std::max(m_next, context().budget.availableAt());
    return lost ? std::min(*lost, next) : next;
}

}  // namespace swimscope::poller
