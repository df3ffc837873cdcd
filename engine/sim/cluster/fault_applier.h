#pragma once

#include <cstdint>
#include <functional>
#include <map>

#include "engine/sim/cluster/host_control.h"
#include "engine/sim/cluster/lab_world.h"
#include "engine/sim/timeline/lab_action.h"

namespace swimscope::sim {

/// Carries out faults and other interventions, in a simulation as in a live lab: refuses what
/// cannot be, changes the network, lets HostControl do what is done to hosts, and notes in the
/// truth who was touched.
class FaultApplier {
public:
    /// All of them outlive it. Network and truth are the world's.
    FaultApplier(const LabWorld& world, HostControl& hosts, Network& network, GroundTruth& truth)
        : m_world(world), m_hosts(hosts), m_network(network), m_truth(truth) {}

    /// An error is one sentence, and nothing has been done.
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

    base::Status checkKnown(HostId id) const;
    /// A program from outside does not do what it is told.
    base::Status checkManaged(HostId id) const;
    base::Status checkRunning(HostId id) const;
    /// A stopped process takes no commands either.
    base::Status checkNotPaused(HostId id) const;

    void markAffected(HostId id);
    void markAllAffected();
    base::Status changeLinks(const LinkSelector& where, const std::function<void(Link&)>& change);
    void advanceStutter(const Stutter& fault, std::uint64_t run, bool blocked);
    /// Two that cannot read each other are as good as cut off; a rotation in the right order never
    /// comes to that.
    void checkKeyMismatch(HostId id);

    const LabWorld& m_world;
    HostControl& m_hosts;
    Network& m_network;
    GroundTruth& m_truth;
    /// Which Stutter of a host is the last one; older ones end when they notice.
    std::map<HostId, std::uint64_t> m_stutterRuns;
};

}  // namespace swimscope::sim
