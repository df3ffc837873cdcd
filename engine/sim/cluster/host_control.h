#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "engine/base/result.h"
#include "engine/sim/cluster/fault.h"
#include "engine/swim/command.h"

namespace swimscope::sim {

/// Ids of commands that a lab gives by itself; outcomes from kOwnIds on are not reported.
inline constexpr swim::CommandId kInternalCommandId = swim::CommandId{1} << 63;
inline constexpr swim::CommandId kInternalJoinId = kInternalCommandId + 1;
inline constexpr swim::CommandId kInternalLeaveId = kInternalCommandId + 2;

/// How the hosts of a LabWorld are controlled: what a FaultApplier does things with. Whoever is
/// named exists and is ours. Each call keeps the truth in step. An error is one sentence.
class HostControl {
public:
    virtual ~HostControl() = default;

    /// Whether this world can do such a thing at all.
    virtual base::Status checkSupported(const Fault&) const { return {}; }
    /// Tells whoever watches that it was done.
    virtual void onFaultApplied(const Fault& fault) = 0;

    /// One more host, on which nothing runs yet. `nodeName` as in HostConfig.
    virtual base::Result<HostId> addHost(const std::string& name, const std::string& nodeName) = 0;
    /// What the next process on a host that has none is to be.
    virtual base::Status prepareRestart(const Restart& restart) = 0;
    /// A new process.
    virtual void boot(HostId host) = 0;
    /// The process is gone at once, with everything that waited for it.
    virtual void terminate(HostId host) = 0;
    /// Lets it join through one of the others, and again until one has answered.
    virtual void joinAnyPeer(HostId host) = 0;
    virtual void command(HostId host, swim::Command command, swim::CommandId id) = 0;

    virtual void setPaused(HostId host, bool paused) = 0;
    virtual void setInputDelay(HostId host, const Latency& delay) = 0;
    virtual void setBlocked(HostId host, bool blocked) = 0;
    virtual void setLeaving(HostId host) = 0;
    virtual void disable(HostId, Disable::Part) {}
    /// Ends everything that was done to it and can be ended: it leaves all the same.
    virtual void heal(HostId host) = 0;

    /// Metadata that the node announces when it is told to look again.
    virtual base::Status setMeta(HostId host, const base::Bytes& meta) = 0;
    /// Returns the bytes to send, or an error if a recipient would discard or misread them.
    virtual base::Result<base::Bytes> encodeMessage(const SendText& send) { return send.bytes; }
    virtual base::Result<swim::Broadcast> encodeBroadcast(const BroadcastText& broadcast) = 0;

    /// A datagram in the air that shall not arrive, or later.
    virtual base::Status dropMessage(std::uint64_t serial) = 0;
    virtual base::Status delayMessage(std::uint64_t serial, base::Duration delay) = 0;

    /// Does something that much later, unless the world is gone by then.
    virtual void schedule(base::Duration delay, std::function<void()> callback) = 0;
};

}  // namespace swimscope::sim
