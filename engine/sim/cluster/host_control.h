#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "engine/base/result.h"
#include "engine/sim/cluster/fault.h"
#include "engine/swim/command.h"

namespace swimscope::sim {

/// IDs of node commands that the lab issues by itself, not at the user's request. Results with an
/// ID of kInternalCommandId or higher are not passed to listeners.
inline constexpr swim::CommandId kInternalCommandId = swim::CommandId{1} << 63;
inline constexpr swim::CommandId kInternalJoinId = kInternalCommandId + 1;
inline constexpr swim::CommandId kInternalLeaveId = kInternalCommandId + 2;

/// Interface through which a FaultApplier starts, stops and controls the hosts of a lab cluster.
/// Every host argument must exist and must be run by the lab, not by a user's own program. Each
/// call also updates GroundTruth, the record of each host's actual state.
class HostControl {
public:
    virtual ~HostControl() = default;

    /// Returns an error if this kind of lab does not support the fault.
    virtual base::Status checkSupported(const Fault&) const { return {}; }
    /// Notifies listeners that a fault was applied.
    virtual void onFaultApplied(const Fault& fault) = 0;

    /// Adds a host without starting a process on it. `nodeName` is empty unless the node's name
    /// differs from the host name.
    virtual base::Result<HostId> addHost(const std::string& name, const std::string& nodeName) = 0;
    /// Configures the next process of a host that is not running.
    virtual base::Status prepareRestart(const Restart& restart) = 0;
    /// Starts a new process on the host.
    virtual void boot(HostId host) = 0;
    /// Terminates the process immediately and discards its queued input.
    virtual void terminate(HostId host) = 0;
    /// Joins the host through one of its peers, retrying until the join succeeds.
    virtual void joinAnyPeer(HostId host) = 0;
    virtual void sendCommand(HostId host, swim::Command command, swim::CommandId id) = 0;

    virtual void setPaused(HostId host, bool paused) = 0;
    virtual void setInputDelay(HostId host, const Latency& delay) = 0;
    virtual void setBlocked(HostId host, bool blocked) = 0;
    virtual void setLeaving(HostId host) = 0;
    virtual void disable(HostId, Disable::Subsystem) {}
    /// Clears all reversible faults on the host. A leave in progress continues.
    virtual void heal(HostId host) = 0;

    /// Sets the metadata that the node announces on its next update.
    virtual base::Status setMeta(HostId host, const base::Bytes& meta) = 0;
    /// Returns the payload of a user message as it is sent on the wire, or an error if the
    /// receiving application would discard or misinterpret the payload.
    virtual base::Result<base::Bytes> encodeMessage(const SendText& send) { return send.bytes; }
    virtual base::Result<swim::Broadcast> encodeBroadcast(const BroadcastText& broadcast) = 0;
    /// Returns true if the host runs a KeyValueStore, which has queued the broadcast itself.
    virtual bool writeToStore(const BroadcastText&) { return false; }

    /// Drops a packet in flight.
    virtual base::Status dropMessage(std::uint64_t serial) = 0;

    /// Runs `callback` after `delay`, unless the lab has been destroyed by then.
    virtual void schedule(base::Duration delay, std::function<void()> callback) = 0;
};

}  // namespace swimscope::sim
