#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <vector>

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
