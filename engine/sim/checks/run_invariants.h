#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "engine/sim/checks/invariant.h"

/// Rules about nodes and about the cluster as a whole.
namespace swimscope::sim {

/// The broadcast queue keeps its limit.
class QueuesWithinLimits : public Invariant {
public:
    const char* name() const override { return "queues within limits"; }
    void onSample(const GroundTruth& truth, HostId observer, const NodeSample& sample,
                  Violations& violations) override;
};

/// After expire() the next deadline lies ahead, or a driver would spin.
class DeadlinesInFuture : public Invariant {
public:
    const char* name() const override { return "deadlines lie ahead"; }
    void onSample(const GroundTruth& truth, HostId observer, const NodeSample& sample,
                  Violations& violations) override;
};

/// Without loss, a probe between two hosts to which nothing was ever done is answered; and as long
/// as nothing was done to any link or process but ending and starting it, no such host declares
/// another dead. (Somebody slow may accuse the healthy, and what is retold may win before the
/// refutation has come round: that is the protocol, and what Lifeguard reduces. A first-hand error
/// is ours.)
class NoFalseDeath : public Invariant {
public:
    const char* name() const override { return "no false death"; }
    void onEvent(const RowChange& change, Violations& violations) override;
};

/// At no loss every broadcast reaches every host that stayed up and untouched. Gossip promises this
/// only with a probability, so it is demanded where missing somebody is less likely than one in ten
/// million: with a retransmit limit of at least kMinRetransmitLimit, and at least half of the hosts
/// running.
class BroadcastsDelivered : public Invariant {
public:
    static constexpr std::uint32_t kMinRetransmitLimit = 32;

    explicit BroadcastsDelivered(std::uint32_t retransmitMult) : m_retransmitMult(retransmitMult) {}

    const char* name() const override { return "broadcasts arrive"; }
    void onEvent(const RowChange& change, Violations& violations) override;
    void onFaultApplied(const GroundTruth& truth, base::Instant now, const Fault& fault,
                        Violations& violations) override;
    void end(const GroundTruth& truth, base::Instant now, Violations& violations) override;

private:
    struct PendingBroadcast {
        HostId from = kNoHost;
        /// The process that sent it; if it ended early, so may the broadcast have.
        std::uint32_t generation = 0;
        base::Instant at{};
        /// Hosts that have to hear it, with the process that ran then.
        std::map<HostId, std::uint32_t> recipients;
    };

    std::uint32_t m_retransmitMult;
    std::map<base::Bytes, PendingBroadcast> m_sent;
};

/// How long a broadcast may take before BroadcastsDelivered asks where it is: longer than any queue
/// needs to be spent.
inline constexpr base::Duration kBroadcastTimeout = std::chrono::seconds(60);

}  // namespace swimscope::sim
