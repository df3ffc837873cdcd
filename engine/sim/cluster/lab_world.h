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

/// A cluster of real nodes in which one can intervene. A simulation and a live lab differ in what
/// the clock is, in how traffic passes, and in how a host is controlled (HostControl): faults,
/// notes and pictures stand above that and know no difference.
class LabWorld {
public:
    virtual ~LabWorld() = default;

    /// What the clock is: virtual time, or the computer's.
    virtual base::Instant now() const = 0;
    /// Events so far.
    virtual std::uint64_t steps() const = 0;

    /// How it was made.
    virtual const ClusterOptions& options() const = 0;
    /// Its hosts, in the order in which they came, and how they really are.
    virtual const GroundTruth& truth() const = 0;
    /// Null unless a process that is ours runs on the host.
    virtual const swim::Node* node(HostId host) const = 0;
    virtual const base::Endpoint& addressOf(HostId host) const = 0;
    /// Whoever speaks from that address, kNoHost for a stranger. Streams come from ports of their
    /// own.
    virtual HostId findSender(const base::Endpoint& from) const = 0;
    /// What the host reads or sends comes late.
    virtual bool isDelayed(HostId host) const = 0;
    /// Datagrams that the host's computer had no room for.
    virtual std::uint64_t datagramsLost(HostId) const { return 0; }

    /// How traffic passes.
    virtual const Network& network() const = 0;
    virtual Traffic traffic() const = 0;
    /// What is in the air, in no order that means anything.
    virtual void forEachMessage(const std::function<void(const MessageView&)>& visitor) const = 0;

    virtual const Statistics& statistics() const = 0;
};

}  // namespace swimscope::sim
