#pragma once

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/base/time.h"
#include "engine/common/base/variant.h"
#include "engine/simulator/sim/ids.h"
#include "engine/simulator/sim/network/latency.h"
#include "engine/simulator/sim/network/network.h"

/// Faults, repairs and operator actions that can be applied to a simulated cluster. They are plain
/// values shared by scripts, tests and the GUI.
namespace swimscope::sim {

/// Kills the process, like kill -9. It sends nothing more, its connections are reset, and its port
/// refuses new ones.
struct Kill {
    HostId host = kNoHost;
};
/// Pauses the process, like SIGSTOP. It handles no input or timers, but the kernel still accepts
/// connections.
struct Pause {
    HostId host = kNoHost;
};
/// Resumes a paused process. Queued input is delivered first, then the missed timers fire.
struct Resume {
    HostId host = kNoHost;
};
/// Starts a new process with the same name and an empty member list. It joins through any running
/// host.
struct Restart {
    HostId host = kNoHost;
    /// If true, the host moves to a new address and releases the old one.
    bool newAddress = false;
    /// Replacement metadata, if set.
    std::optional<base::Bytes> meta = std::nullopt;
    /// Name under which the restarted node joins the cluster, or empty to keep the current one. The
    /// simulated host that runs the node has a separate name, which does not change.
    std::string nodeName = {};
    /// Address to advertise instead of the host's real address.
    std::optional<base::Endpoint> advertiseAddress = std::nullopt;
};
/// Makes a node leave gracefully. By default, the process then exits. Otherwise a peer that missed
/// the leave message would still get acks from the process and gossip that it is alive.
struct LeaveGracefully {
    HostId host = kNoHost;
    /// If true, the process keeps running after it has left.
    bool keepRunning = false;
};
/// Delays the handling of every input by `delay`, preserving order. A zero latency removes the
/// delay.
struct Slow {
    HostId host = kNoHost;
    Latency delay;
};
/// Disables one part of a process while the rest keeps running.
struct Disable {
    enum class Subsystem : std::uint8_t {
        None,  ///< Restores normal operation.
        /// Simulates file descriptor exhaustion. The kernel still accepts TCP connections, but the
        /// process does not read from them and cannot open new ones.
        Tcp,
        /// Simulates a callback that never returns. The process answers only TCP pings, and its
        /// timers do not fire.
        Gossip,
    };
    HostId host = kNoHost;
    Subsystem subsystem = Subsystem::None;
};
/// Blocks a host's traffic periodically, as in the Lifeguard paper's experiment. Traffic is blocked
/// for the duration `blocked` and then passes for the duration `open`. The host's timers keep
/// running. Setting `blocked` to 0 ends the cycle.
struct Stutter {
    HostId host = kNoHost;
    base::Duration blocked{};
    base::Duration open{};
};
/// Pauses the process periodically, as CPU throttling or garbage collection does. The process is
/// paused for the duration `paused`, handles its queued input in a burst and runs for the duration
/// `running`. Setting `paused` to 0 ends the cycle. A host has one cycle, so Stall and Stutter
/// replace each other.
struct Stall {
    HostId host = kNoHost;
    base::Duration paused{};
    base::Duration running{};
};
/// Blocks all traffic between two hosts, or only from `from` to `to` if `oneWay` is set.
struct Cut {
    HostId from = kNoHost;
    HostId to = kNoHost;
    bool oneWay = false;
};
/// Restores a link that was cut.
struct RestoreLink {
    HostId from = kNoHost;
    HostId to = kNoHost;
};
/// Partitions the network so that hosts reach only their own group. Unlisted hosts form one
/// additional group.
struct Partition {
    std::vector<std::vector<HostId>> groups;
};
/// Removes all cuts, partitions, delays and pauses, and resets every link to its initial settings.
/// Dead hosts are not restarted.
struct Heal {};

/// Selects network links. If only `from` is set, all links of that host are selected. If both hosts
/// are set, both directions between them are selected. If neither is set (kNoHost), all links are
/// selected. A host may also be an attached state machine, such as a poller (see Cluster::attach).
struct LinkSelector {
    HostId from = kNoHost;
    HostId to = kNoHost;
};
/// A firewall rule that drops either UDP or TCP traffic on the selected links.
struct Block {
    LinkSelector links;
    Transport transport = Transport::Datagram;
    /// False removes the rule.
    bool enabled = true;
    /// If true, the rule is a local firewall on `links.from` that rejects all outgoing traffic on
    /// any transport and returns an error to the sender.
    bool rejectLocally = false;
};
struct SetLoss {
    LinkSelector links;
    double probability = 0;
};
struct SetLatency {
    LinkSelector links;
    Latency latency;
};
struct SetDuplicate {
    LinkSelector links;
    double probability = 0;
};
struct SetReorder {
    LinkSelector links;
    double probability = 0;
    base::Duration maxDelay = std::chrono::milliseconds(20);
};
/// See Link::mtu.
struct SetMtu {
    LinkSelector links;
    std::uint64_t bytes = 0;
};
/// See Link::rateLimit. Excess UDP packets are dropped, and TCP slows down.
struct SetRateLimit {
    LinkSelector links;
    std::uint64_t bytesPerSecond = 0;
};

/// Drops a UDP packet in flight. See MessageView::serial.
struct DropPacket {
    std::uint64_t serial = 0;
};

/// Adds a host whose node joins through any running host.
struct AddHost {
    /// If empty, the next default name is used, such as "n-0051".
    std::string name;
    /// If set, the new node takes the name of the given host, which causes a name conflict. The
    /// simulation still identifies the new host by its own host name.
    HostId duplicateNameOf = kNoHost;
};
/// Performs a push/pull with each seed in turn, or with every running host if `seeds` is empty.
struct JoinHosts {
    HostId host = kNoHost;
    std::vector<HostId> seeds;
};
/// Broadcasts a user message. memberlist gossips it only from the sender and leaves relaying to the
/// application. The simulated application relays each message when it first receives it.
struct BroadcastText {
    HostId host = kNoHost;
    base::Bytes bytes;
};
/// Sends a user message to one node over TCP (`reliable`) or UDP.
struct SendText {
    HostId host = kNoHost;
    HostId to = kNoHost;
    base::Bytes bytes;
    bool reliable = true;
};
struct SetMeta {
    HostId host = kNoHost;
    base::Bytes meta;
};
struct RotateKey {
    enum class Step : std::uint8_t { Add, Use, Remove };
    HostId host = kNoHost;
    Step step = Step::Add;
    base::Bytes key;
};

struct Fault : std::variant<Kill, Pause, Resume, Restart, LeaveGracefully, Slow, Stutter, Stall,
                            Cut, RestoreLink, Partition, Heal, Block, Disable, SetLoss, SetLatency,
                            SetDuplicate, SetReorder, SetMtu, SetRateLimit, AddHost, JoinHosts,
                            BroadcastText, SendText, SetMeta, RotateKey, DropPacket> {
    SWIMSCOPE_DECLARE_VARIANT(Fault);
};

}  // namespace swimscope::sim
