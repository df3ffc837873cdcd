#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/result.h"
#include "engine/monitor/session/demo/demo_caption.h"
#include "engine/monitor/session/settings/live_settings.h"
#include "engine/monitor/session/settings/session_context.h"

namespace swimscope::session {

struct DemoNode {
    /// Ordered by severity.
    enum class State : std::uint8_t {
        Running,
        /// Some of the node's outgoing UDP packets are dropped.
        Lossy,
        /// The node accepts connections but handles nothing, like a process after SIGSTOP.
        Frozen,
        /// The node has closed its sockets without a leave, like a process after SIGKILL.
        Killed,
        /// The node leaves gracefully, or has left and stopped.
        Left,
    };

    std::string name;
    base::Endpoint address;
    State state = State::Running;
    /// True for a node of the zone that partition() has separated.
    bool isCutOff = false;
};

/// A program or command with which the user can join the demo cluster.
struct ExampleProgram {
    /// "Python", "Go" or "Serf".
    std::string language;
    /// Empty if `source` is a shell command.
    std::string fileName;
    std::string source;
};

/// Six or more real nodes on loopback, which run on one thread of their own. A session or any other
/// program joins them like any other cluster. DemoMessenger and DemoProtocol are their application.
/// The nodes and the session share a clock, which can be paused unless another program uses them.
/// Any thread may call the methods, which wait briefly for the cluster's thread.
class DemoCluster {
public:
    /// Starts the nodes with the timing, keys, label and application of `settings`. Blocks until
    /// they have joined each other, which takes a few milliseconds and fails after 5 s.
    static base::Result<std::unique_ptr<DemoCluster>> start(const LiveSettings& settings);
    /// Stops the nodes without a leave. Destroy a session first, so that its local node can leave.
    virtual ~DemoCluster() = default;

    /// Returns `settings` with the cluster's nodes as seeds. The default bind address becomes an
    /// ephemeral port on loopback, because port 7946 may belong to an agent on this host. The
    /// default polls and pings become more frequent, so that faults show sooner.
    LiveSettings sessionSettings(LiveSettings settings) const;

    /// Returns all nodes in the order of their addition.
    virtual std::vector<DemoNode> nodes() const = 0;
    /// Returns the address of the first running node, or of the first node if none is running.
    base::Endpoint joinAddress() const;
    /// Returns the examples with joinAddress() and the label filled in. Empty if the cluster is
    /// encrypted.
    virtual std::vector<ExampleProgram> examplePrograms() const = 0;

    /// Returns the value for SessionContext::peerTraffic: the UDP packets that the nodes send, and
    /// those that they receive from other programs. A packet that a fault drops is not included.
    /// It also carries a notice for each fault and repair.
    virtual std::shared_ptr<PeerTraffic> traffic() const = 0;

    /// Returns the value for SessionContext::clock.
    virtual std::shared_ptr<net::SharedClock> clock() const = 0;

    /// See DemoPlayer. The setters have no effect while DemoPlayback::blockReason is set.
    virtual DemoPlayback playback() const = 0;
    virtual void setPlaying(bool isPlaying) = 0;
    virtual void setSlowMotion(bool isSlowMotion) = 0;
    virtual void step() = 0;
    /// Makes the captions follow a message. Each fault and repair does the same for its node.
    virtual void followMessage(DemoMessage message) = 0;
    /// Makes the captions follow the session's local node, which is now Killed, Frozen or Running.
    virtual void followLocalNode(const std::string& name, DemoNode::State state) = 0;

    /// Returns true if the nodes gossip a received broadcast again, which is the default.
    virtual bool isRelaying() const = 0;
    /// Returns false in a Serf cluster, whose protocol requires the relays.
    virtual bool canStopRelaying() const = 0;
    virtual void setRelaying(bool isEnabled) = 0;
    /// Call before sending `payload` to `node` over UDP, so that the node does not relay it. On the
    /// wire, such a message is equal to a broadcast.
    virtual void expectDirectMessage(const std::string& node, const base::Bytes& payload) = 0;

    /// Returns true between partition() and heal().
    virtual bool isPartitioned() const = 0;

    /// Puts a node into `state`, which must be more severe than its current state. Only a
    /// responsive node can leave.
    virtual base::Status degrade(const std::string& name, DemoNode::State state) = 0;
    base::Status kill(const std::string& name) { return degrade(name, DemoNode::State::Killed); }
    /// Continues a frozen node.
    virtual base::Status resume(const std::string& name) = 0;
    /// Returns false once all of kDemoIdentities have been added.
    virtual bool canAddNode() const = 0;
    /// Starts another node, which joins through one peer.
    virtual base::Status addNode() = 0;
    /// Replaces a frozen or stopped node with a new one at the same address, which joins its peers.
    virtual base::Status restart(const std::string& name) = 0;
    /// Cuts the links between the first zone, which includes the nodes of other programs, and the
    /// other zones. A poller reaches both sides.
    virtual void partition() = 0;
    /// Ends the partition and the packet loss, and resumes the frozen nodes.
    virtual void heal() = 0;
};

}  // namespace swimscope::session
