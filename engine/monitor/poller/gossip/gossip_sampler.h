#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/monitor/poller/activity.h"
#include "engine/monitor/poller/gossip/gossip_deduplicator.h"

namespace swimscope::poller {

/// Collects piggybacked gossip by pinging the live members in turn. Each ack consumes one
/// retransmission of every broadcast that it carries, so the rate is capped in total and per
/// member. Pings missed during a system suspend are not sent later. A member that does not ack is
/// pinged again ahead of its turn, which quickly distinguishes packet loss from a blocked port.
/// Without UDP, the same rotation measures the RTT over TCP.
/// Also sends the single pings of PingMember, which do not affect the sampling.
class GossipSampler final : public Activity {
public:
    using Activity::Activity;

    bool handleCommand(base::Instant now, PollerCommandId id,
                       const PollerCommand& command) override;
    void stop(base::Instant now) override;
    bool handleGossip(base::Instant now, const base::Endpoint& from, wire::MessageType type,
                      base::BytesView body) override;
    void expire(base::Instant now) override;
    std::optional<base::Instant> deadline() const override;

private:
    io::Task<> pingOnce(PollerCommandId id, std::string name);
    io::Task<> sample(std::string name, base::Endpoint address);
    io::Task<> sampleOverTcp(std::string name, base::Endpoint address);
    bool usesUdp() const { return m_requiresUdp || context().isUdpAllowed; }
    const KnownMember* nextTarget(base::Instant now);
    bool hasTargets() const { return m_id || !context().priorityTargets.empty(); }
    void recordMiss(const std::string& name);

    std::optional<PollerCommandId> m_id;
    base::Duration m_interval{};
    /// See SampleGossip::requiresUdp.
    bool m_requiresUdp = false;
    base::Instant m_next{};
    /// Name of the last member pinged in round-robin order.
    std::string m_last;
    /// Times of the round-robin pings within PollerOptions::sampleSpacing, by member.
    std::map<std::string, base::Instant, std::less<>> m_recentPings;
    /// The spacing does not apply before this time, so that the gossip about a failure is
    /// collected.
    base::Instant m_symptomEnd = base::Instant::min();
    /// Consecutive missed acks per member, and the members queued for a retry.
    std::map<std::string, std::uint32_t> m_missed;
    std::deque<std::string> m_retryQueue;
    bool m_lastWasRetry = false;
    GossipDeduplicator m_deduplicator;
    io::TaskGroup m_samples;
    io::TaskGroup m_singlePings;
};

/// Decodes a gossip message, leaving the sender fields unset. On failure, returns nullopt and sets
/// `reason`.
std::optional<GossipReceived> decodeGossip(wire::MessageType type, base::BytesView body,
                                           base::LocalizedText& reason);

}  // namespace swimscope::poller
