#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "engine/simulator/sim/cluster/cluster_options.h"
#include "tests/studies/checks/invariant.h"

/// Invariants on whole nodes and on the cluster.
namespace swimscope::sim {

/// The broadcast queue never exceeds its limit.
class QueuesWithinLimits : public Invariant {
public:
    const char* name() const override { return "queues within limits"; }
    void onSample(const GroundTruth& truth, HostId observer, const NodeSample& sample,
                  Violations& violations) override;
};

/// Checks that a node's next deadline is in the future after the node has run its expired timers.
/// Otherwise the event loop would spin.
class DeadlinesInFuture : public Invariant {
public:
    const char* name() const override { return "deadlines in the future"; }
    void onSample(const GroundTruth& truth, HostId observer, const NodeSample& sample,
                  Violations& violations) override;
};

/// No UDP packet that a node fills by itself exceeds Options::udpBufferSize. As in memberlist, the
/// limit excludes the checksum header. The application chooses the size of a direct UDP message, so
/// a link that has carried one is not checked.
class PacketsWithinBufferSize : public Invariant {
public:
    explicit PacketsWithinBufferSize(ClusterOptions options) : m_options(std::move(options)) {}

    const char* name() const override { return "packets within buffer size"; }
    void onMessage(const MessageView& message) override;
    void onFaultApplied(const GroundTruth& truth, base::Instant now, const Fault& fault,
                        Violations& violations) override;
    void onRunEnded(const GroundTruth& truth, base::Instant now, Violations& violations) override;

private:
    using SenderAndRecipient = std::pair<HostId, HostId>;

    ClusterOptions m_options;
    /// The first oversized packet of each link.
    std::map<SenderAndRecipient, Violation> m_oversized;
    std::set<SenderAndRecipient> m_uncheckedLinks;
};

/// No process completes more than kMaxProbesPerInterval probes within one probe interval.
class ProbeRateWithinLimit : public Invariant {
public:
    /// A slow probe, the probe that waited for it, a probe whose timer ran late, and a regular one.
    static constexpr std::size_t kMaxProbesPerInterval = 4;

    explicit ProbeRateWithinLimit(ClusterOptions options) : m_options(std::move(options)) {}

    const char* name() const override { return "probe rate within limit"; }
    void onEvent(const RowChange& change, Violations& violations) override;

private:
    ClusterOptions m_options;
    /// End times of the probes of the last interval, by host and generation.
    std::map<std::pair<HostId, std::uint32_t>, std::deque<base::Instant>> m_recentProbes;
};

/// Checks two rules in runs without packet loss. First, a probe between two hosts that no fault has
/// affected always succeeds. Second, an unaffected host never declares another unaffected host
/// dead. The second rule applies only if all faults were process stops and starts. With other
/// faults, a slow node can suspect a healthy one, and that suspicion can expire on any node before
/// the refutation arrives. This is normal SWIM behavior, which Lifeguard only mitigates.
class NoFalseDeath : public Invariant {
public:
    const char* name() const override { return "no false positives"; }
    void onEvent(const RowChange& change, Violations& violations) override;
};

/// Without packet loss, every broadcast reaches every host that stayed up and was unaffected by
/// faults. Gossip delivery is probabilistic, so this is checked only if the chance of missing a
/// host is below one in ten million: the retransmit limit is at least kMinRetransmitLimit, and at
/// least half of the hosts are running.
class BroadcastsDelivered : public Invariant {
public:
    static constexpr std::uint32_t kMinRetransmitLimit = 32;

    explicit BroadcastsDelivered(std::uint32_t retransmitMult) : m_retransmitMult(retransmitMult) {}

    const char* name() const override { return "broadcasts delivered"; }
    void onEvent(const RowChange& change, Violations& violations) override;
    void onFaultApplied(const GroundTruth& truth, base::Instant now, const Fault& fault,
                        Violations& violations) override;
    void onRunEnded(const GroundTruth& truth, base::Instant now, Violations& violations) override;

private:
    struct PendingBroadcast {
        HostId from = kNoHost;
        /// Generation (start count) of the sending process. It reveals whether the sender has
        /// restarted since, in which case the broadcast may be lost.
        std::uint32_t generation = 0;
        base::Instant at{};
        /// Hosts that must still receive the broadcast, with their generation at the time it was
        /// sent.
        std::map<HostId, std::uint32_t> recipients;
    };

    std::uint32_t m_retransmitMult;
    std::map<base::Bytes, PendingBroadcast> m_sent;
};

/// Time after which BroadcastsDelivered reports a broadcast as missing. It is longer than any queue
/// takes to drain.
inline constexpr base::Duration kBroadcastTimeout = std::chrono::seconds(60);

}  // namespace swimscope::sim
