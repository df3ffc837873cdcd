#pragma once

#include <cstdint>
#include <functional>
#include <map>

#include "engine/sim/cluster/host_control.h"
#include "engine/sim/cluster/lab_world.h"
#include "engine/sim/timeline/lab_action.h"

namespace swimscope::sim {

/// Applies faults and other user actions to a lab cluster, either simulated or on real sockets. It
/// validates each action, updates the network, delegates host operations to HostControl, and
/// records in GroundTruth which hosts a fault has affected.
class FaultApplier {
public:
    /// All arguments must outlive the applier. `network` and `truth` must belong to `world`.
    FaultApplier(const LabWorld& world, HostControl& hosts, Network& network, GroundTruth& truth)
        : m_world(world), m_hosts(hosts), m_network(network), m_truth(truth) {}

    /// Applies a fault. On error, nothing is changed.
    base::Status apply(const Fault& fault);
    base::Status applyAction(const LabAction& action);

private:
    base::Status operator()(const Kill& fault);
    base::Status operator()(const Pause& fault);
    base::Status operator()(const Resume& fault);
    base::Status operator()(const Restart& fault);
    base::Status operator()(const LeaveGracefully& fault);
    base::Status operator()(const Slow& fault);
    base::Status operator()(const Stutter& fault);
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
    base::Status operator()(const AddHost& fault);
    base::Status operator()(const JoinHosts& fault);
    base::Status operator()(const BroadcastText& fault);
    base::Status operator()(const SendText& fault);
    base::Status operator()(const SetMeta& fault);
    base::Status operator()(const RotateKey& fault);

    base::Status requireKnownHost(HostId id) const;
    /// Returns an error if the host is an external node (a user's own program), which the lab
    /// cannot control.
    base::Status requireManagedHost(HostId id) const;
    base::Status requireRunningHost(HostId id) const;
    /// Like checkRunning(), but also fails if the process is paused, because a paused process
    /// cannot handle commands.
    base::Status requireUnpausedHost(HostId id) const;

    void markAffected(HostId id);
    void markAllAffected();
    base::Status changeLinks(const LinkSelector& where, const std::function<void(Link&)>& change);
    void advanceStutter(const Stutter& fault, std::uint64_t run, bool blocked);
    /// Marks the host as affected by a fault if the host or one of its peers lacks the other's
    /// primary key. Such a mismatch is equivalent to a cut link. A correctly ordered key rotation
    /// never causes one.
    void markAffectedIfKeysMismatch(HostId id);

    const LabWorld& m_world;
    HostControl& m_hosts;
    Network& m_network;
    GroundTruth& m_truth;
    /// ID of each host's latest Stutter fault (periodic blocking of its traffic). A new fault
    /// replaces the previous one: a blocking cycle with an older ID stops when its next timer
    /// fires.
    std::map<HostId, std::uint64_t> m_stutterRuns;
};

}  // namespace swimscope::sim
