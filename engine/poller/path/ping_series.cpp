#include "engine/poller/path/ping_series.h"

#include <algorithm>
#include <utility>

namespace swimscope::poller {

namespace {

using namespace std::chrono_literals;

/// The rate is about a quarter of the rate at which a node gossips in memberlist's LAN profile, so
/// the acks use up few of the node's retransmissions.
constexpr base::Duration kSeriesInterval = 250ms;
constexpr base::Duration kSeriesDuration = 8s;
/// A series continues until a ping at its end is acked, to collect late acks, but no longer than
/// this.
constexpr base::Duration kMaxSeriesDuration = 12s;
/// The interval grows once no ack has arrived for this long. A stalled node acks all queued pings
/// at once, and too many acks would use up the retransmissions of its refutation.
constexpr base::Duration kSeriesBackoffDelay = 500ms;
constexpr base::Duration kMaxSeriesInterval = 2s;

}  // namespace

PingSeries::PingSeries(base::Instant now, PollerContext& context, const SendPingSeries& command)
    : m_context(context),
      m_result{command.node, command.address},
      m_startedAt(now),
      m_next(now),
      m_lastAckAt(now) {}

bool PingSeries::handleAck(base::Instant now, std::uint32_t seqNo) {
    const auto pending = m_pendingPings.extract(seqNo);
    if (!pending) {
        return recordPeerReply(seqNo, /*isAcked=*/true);
    }
    PingSample& ping = m_result.pings[pending.mapped()];
    ping.rtt = now - ping.sentAt;
    m_lastAckAt = now;
    if (ping.sentAt + kSeriesInterval >= m_startedAt + kSeriesDuration) {
        m_isComplete = true;
    }
    m_next = std::min(m_next, now + kSeriesInterval);
    return true;
}

bool PingSeries::handleNack(std::uint32_t seqNo) {
    return recordPeerReply(seqNo, /*isAcked=*/false);
}

bool PingSeries::recordPeerReply(std::uint32_t seqNo, bool isAcked) {
    const auto pending = m_pendingPeers.extract(seqNo);
    if (pending) {
        m_result.peers.push_back({pending.mapped(), isAcked});
    }
    return !pending.empty();
}

std::optional<PollerEvent> PingSeries::advance(base::Instant now) {
    if (m_isComplete || now >= m_startedAt + kMaxSeriesDuration) {
        // The acks for the last pings are still in transit.
        while (m_isComplete && !m_result.pings.back().rtt) {
            m_result.pings.pop_back();
        }
        return std::move(m_result);
    }
    const std::uint32_t seqNo = m_context.sender.nextSeqNo();
    m_pendingPings.emplace(seqNo, m_result.pings.size());
    m_result.pings.push_back({now, std::nullopt});
    ++m_context.pings;
    m_context.sender.sendPing(m_result.address, seqNo, m_result.node);

    const base::Duration backoff = now - m_lastAckAt - kSeriesBackoffDelay;
    // A nack follows only after the probe timeout, so leave time for it before the series ends.
    if (m_lastAckAt > m_startedAt && backoff <= base::Duration{} &&
        now + m_context.options.pingTimeout < m_startedAt + kSeriesDuration) {
        requestIndirectProbe(now);
    }
    m_next = std::min(now + std::clamp(backoff, kSeriesInterval, kMaxSeriesInterval),
                      m_startedAt + kMaxSeriesDuration);
    return std::nullopt;
}

void PingSeries::requestIndirectProbe(base::Instant now) {
    const auto members = m_context.knownMembers.all();
    if (members.empty() || now < m_nextPeerProbe) {
        return;
    }
    const KnownMember& peer = members[m_context.random.nextBelow(members.size())];
    if (peer.address() == m_result.address || !m_context.knownMembers.canPing(peer)) {
        return;
    }
    const LinkNode helper{m_result.node, m_result.address};
    const LinkNode target{std::string(peer.name()), peer.address()};
    if (m_context.pairing.check(now, helper, target) != PairingPolicy::Decision::Allowed) {
        return;
    }
    const std::uint32_t seqNo = m_context.sender.nextSeqNo();
    m_pendingPeers.emplace(seqNo, peer.name());
    // Packet loss causes link scans that exhaust the shared limit, so the series has its own.
    m_nextPeerProbe = now + intervalForRate(m_context.options.linksPerHelper);
    m_context.probeLimiter.recordRequest(now, m_result.address, base::Duration{});
    ++m_context.indirectProbes;
    m_context.sender.sendIndirectPing(m_result.address, seqNo, peer.address(), peer.name());
}

}  // namespace swimscope::poller
