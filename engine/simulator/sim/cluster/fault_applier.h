#pragma once

#include <cstdint>
#include <functional>
#include <map>

#include "engine/simulator/sim/cluster/host_manager.h"

namespace swimscope::sim {

/// Applies faults to a simulated cluster. It validates each fault, updates the network, delegates
/// host operations to HostManager, and records in GroundTruth which hosts a fault has affected.
class FaultApplier {
public:
    /// All arguments must outlive the applier.
    FaultApplier(HostManager& hosts, Network& network, GroundTruth& truth)
        : m_hosts(hosts), m_network(network), m_truth(truth) {}

    /// Applies a fault. On error, nothing is changed.
    base::Status apply(const Fault& fault);

private:
    /// The current Stutter or Stall fault of a host.
    struct Cycle {
        /// Incremented when the cycle is replaced, which invalidates its pending timer.
        std::uint64_t id = 0;
        bool pausesProcess = false;
        base::Duration stopped{};
        base::Duration running{};
    };

    base::Status operator()(const Kill& fault);
    base::Status operator()(const Pause& fault);
    base::Status operator()(const Resume& fault);
    base::Status operator()(const Restart& fault);
    base::Status operator()(const LeaveGracefully& fault);
    base::Status operator()(const Slow& fault);
    base::Status operator()(const Stutter& fault);
    base::Status operator()(const Stall& fault);
    base::Status operator()(const Cut& fault);
    base::Status operator()(const RestoreLink& fault);
    base::Status operator()(const Partition& fault);
    base::Status operator()(const Heal& fault);
    base::Status operator()(const Block& fault);
    base::Status operator()(const Disable& fault);
    base::Status operator()(const SetLoss& fault);
    base::Status operator()(const SetLatency& fault);
    base::Status operator()(const SetDuplicate& fault);
    base::Status operator()(const SetReorder& fault);
    base::Status operator()(const SetMtu& fault);
    base::Status operator()(const SetRateLimit& fault);
    base::Status operator()(const DropPacket& fault);
    base::Status operator()(const AddHost& fault);
    base::Status operator()(const JoinHosts& fault);
    base::Status operator()(const BroadcastText& fault);
    base::Status operator()(const SendText& fault);
    base::Status operator()(const SetMeta& fault);
    base::Status operator()(const RotateKey& fault);

    base::Status requireKnownHost(HostId id) const;
    base::Status requireRunningHost(HostId id) const;
    /// Like requireRunningHost(), but also fails if the process is paused, because a paused process
    /// cannot handle commands.
    base::Status requireUnpausedHost(HostId id) const;

    void markAffected(HostId id);
    void markAllAffected();
    base::Status changeLinks(const LinkSelector& where, const std::function<void(Link&)>& change);
    /// Validates the hosts of `links` and marks them as affected.
    base::Status selectLinks(const LinkSelector& links);
    base::Status startCycle(HostId host, Cycle cycle);
    void advanceCycle(HostId host, std::uint64_t id, bool isStopped);
    /// Marks the host as affected by a fault if the host or one of its peers lacks the other's
    /// primary key. Such a mismatch is equivalent to a cut link. A correctly ordered key rotation
    /// never causes one.
    void markAffectedIfKeysMismatch(HostId id);

    HostManager& m_hosts;
    Network& m_network;
    GroundTruth& m_truth;
    std::map<HostId, Cycle> m_cycles;
};

}  // namespace swimscope::sim
