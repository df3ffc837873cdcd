#include "engine/monitor/poller/path/ping_series.h"

#include <algorithm>
#include <map>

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

/// The targets of the pending indirect probes, by sequence number.
using PendingPeers = std::map<std::uint32_t, std::string>;

/// Asks `helper` to ping a random member. Returns false if that member is not eligible.
bool probeRandomPeer(PollerContext& context, Inbox& inbox, const LinkNode& helper,
                     PendingPeers& pending) {
    const auto members = context.knownMembers.all();
    if (members.empty()) {
        return false;
    }
    const KnownMember& peer = members[context.random.nextBelow(members.size())];
    if (peer.address() == helper.address || !context.knownMembers.canPing(peer)) {
        return false;
    }
    const LinkNode target{std::string(peer.name()), peer.address()};
    if (context.pairing.check(context.now(), helper, target) != PairingPolicy::Decision::Allowed) {
        return false;
    }
    const std::uint32_t seqNo = context.sender.nextSeqNo();
    pending.emplace(seqNo, target.name);
    inbox.expect(AckKey{seqNo});
    inbox.expect(NackKey{seqNo});
    context.probeLimiter.recordRequest(context.now(), helper.address, base::Duration{});
    ++context.indirectProbes;
    context.sender.sendIndirectPing(helper.address, seqNo, target.address, target.name);
    return true;
}

}  // namespace

io::Task<PingSeriesCompleted> runPingSeries(PollerContext& context, const base::Endpoint& address,
                                            const std::string& node) {
    const base::Instant start = context.now();
    const base::Instant plannedEnd = start + kSeriesDuration;
    const base::Instant latestEnd = start + kMaxSeriesDuration;
    PingSeriesCompleted series{node, address};
    Inbox inbox(context.waiters);
    std::map<std::uint32_t, std::size_t> pingIndexes;
    PendingPeers peers;
    base::Instant lastAckAt = start;
    // Packet loss causes link scans that exhaust the shared rate limit, so the series has its own.
    base::Instant nextPeerProbe = start;
    bool isComplete = false;

    while (!isComplete && context.now() < latestEnd) {
        const base::Instant sentAt = context.now();
        pingIndexes.emplace(context.sendPing(inbox, address, node), series.pings.size());
        series.pings.push_back({sentAt, std::nullopt});

        const base::Duration backoff = sentAt - lastAckAt - kSeriesBackoffDelay;
        const bool isResponsive = lastAckAt > start && backoff <= base::Duration{};
        // A nack follows only after the probe timeout, so leave time for it before the series ends.
        const bool isPeerProbeDue =
            sentAt >= nextPeerProbe && sentAt + context.options.pingTimeout < plannedEnd;
        if (isResponsive && isPeerProbeDue &&
            probeRandomPeer(context, inbox, {node, address}, peers)) {
            nextPeerProbe = sentAt + intervalForRate(context.options.linksPerHelper);
        }

        base::Instant nextPing =
            std::min(sentAt + std::clamp(backoff, kSeriesInterval, kMaxSeriesInterval), latestEnd);
        while (context.now() < nextPing) {
            const Input reply = co_await inbox.receive(nextPing);
            if (const auto peer = peers.extract(reply.seqNo)) {
                series.peers.push_back({peer.mapped(), reply.kind == Input::Ack});
            } else if (const auto index = pingIndexes.extract(reply.seqNo)) {
                PingSample& ping = series.pings[index.mapped()];
                ping.rtt = reply.elapsed;
                lastAckAt = context.now();
                nextPing = std::min(nextPing, lastAckAt + kSeriesInterval);
                if (ping.sentAt + kSeriesInterval >= plannedEnd) {
                    isComplete = true;
                }
            }
        }
    }

    // The acks for the last pings are still in transit.
    while (isComplete && !series.pings.back().rtt) {
        series.pings.pop_back();
    }
    co_return series;
}

}  // namespace swimscope::poller
