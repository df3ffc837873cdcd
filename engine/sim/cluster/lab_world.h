#pragma once

#include <cstdint>
#include <functional>

#include "engine/base/address.h"
#include "engine/base/time.h"
#include "engine/sim/cluster/cluster_options.h"
#include "engine/sim/cluster/ground_truth.h"
#include "engine/sim/cluster/run_listener.h"
#include "engine/sim/cluster/statistics.h"
#include "engine/sim/network/network.h"
#include "engine/swim/node.h"

namespace swimscope::sim {

/// Read-only interface to a lab cluster that runs the real protocol implementation. A lab is either
/// a simulation or a live lab, which uses real sockets and real time. Code that injects faults,
/// records history or builds display snapshots uses this interface, so it works with both kinds.
class LabWorld {
public:
    virtual ~LabWorld() = default;

    /// Returns the current time: virtual in a simulation, real in a live lab.
    virtual base::Instant now() const = 0;
    /// Returns the number of events processed so far.
    virtual std::uint64_t stepCount() const = 0;

    /// Returns the options that the cluster was created with.
    virtual const ClusterOptions& options() const = 0;
    /// Returns the actual state of all hosts, in the order in which they were added.
    virtual const GroundTruth& truth() const = 0;
    /// Returns the host's node. Returns null if the host is not running, or if it is a user's own
    /// program, whose state the lab cannot access.
    virtual const swim::Node* node(HostId host) const = 0;
    virtual const base::Endpoint& addressOf(HostId host) const = 0;
    /// Returns the host that sends from this address, or kNoHost if it is unknown. The address may
    /// differ from the host's listening address, because TCP connections use ephemeral source
    /// ports.
    virtual HostId findSender(const base::Endpoint& from) const = 0;
    /// Returns true if the host's input or output is delayed.
    virtual bool isDelayed(HostId host) const = 0;
    /// Returns the number of packets dropped because the host's receive buffer was full.
    virtual std::uint64_t datagramsLost(HostId) const { return 0; }

    /// Returns the current link settings, cuts and partitions.
    virtual const Network& network() const = 0;
    virtual Traffic traffic() const = 0;

    virtual const Statistics& statistics() const = 0;
};

}  // namespace swimscope::sim
