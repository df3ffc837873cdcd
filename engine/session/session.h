#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "engine/apps/event.h"
#include "engine/base/result.h"
#include "engine/events/event_batch.h"
#include "engine/poller/options.h"
#include "engine/session/command.h"
#include "engine/swim/options.h"

namespace swimscope::session {

/// A running source of reports that takes commands. Its engine thread is its own; every method may
/// be called from any one thread and none blocks, the destructor aside.
class Session {
public:
    virtual ~Session() = default;

    /// Returns the command's id at once; the outcome is a report with that id.
    virtual swim::CommandId submit(SessionCommand command) = 0;
    /// Swaps what has been reported since the last call into `batch`; false when nothing has.
    virtual bool take(events::EventBatch& batch) = 0;
};

/// What a live session with a real cluster needs to know: one value from the dialog, the profile or
/// the command line to the engine.
struct LiveSettings {
    /// How it begins; SetModeCommand changes it while the session runs.
    AccessMode mode = AccessMode::ObserveTcp;
    /// "HOST[:PORT]" or "NAME/HOST[:PORT]" of any members.
    std::vector<std::string> seeds;
    /// "IP:PORT", "IP" or ":PORT". A member listens there, by default on 0.0.0.0:7946; who only
    /// reads binds it too, by default on every address and a port that the kernel chooses. Port 0
    /// lets the kernel choose. Of several between blanks or commas, those without a port take that
    /// of the first.
    std::string bind;
    /// "IP:PORT" or "IP" where others reach us; empty is found out.
    std::string advertise;
    /// Raw gossip keys, primary first.
    std::vector<base::Bytes> keys;
    std::string label;
    /// A proxy has already taken the label off what comes in (protocol.md 3.5).
    bool skipInboundLabelCheck = false;
    /// memberlist protocol that we speak, 1 to 5.
    std::uint8_t protocolVersion = 2;
    /// How the applications' bytes are read: "auto", "plain", "serf" (also Consul and Nomad) or
    /// "alertmanager". A member speaks plain or serf; with "auto" what the first answer shows.
    std::string app = "auto";
    /// File that names the DNS server for seeds; empty is the system's.
    std::string dnsConfig;
    /// Where the names, addresses and last verdicts of the cluster's members are kept from one
    /// start to the next; no keys and no payloads. Made when it is missing; empty: nowhere.
    std::string stateFile;
    /// The folder that keeps which nodes of this computer's ended while nobody could hear their
    /// goodbye, for every cluster and program. Made when that happens; empty: nowhere.
    std::string unackedLeaveDir;

    /// Between two rounds in which everybody's table is read; 0 takes one round.
    base::Duration pollInterval = std::chrono::seconds(5);
    /// Tells our node's figures each second while they change; off: only to who asks.
    bool emitMetrics = true;
    /// A member reads a quiet cluster less often, while nothing is wrong or undecided: its own node
    /// hears what happens. Its answered probes and its push/pulls are then told together, at most
    /// five seconds late and before anything else.
    bool idleBackoff = false;
    /// Begin with a round of peeks (and taps) by itself; off: only commands.
    bool autoStart = true;
    /// Asks everybody whom tables name, however many live outside of the seeds' networks; a member
    /// does in any case.
    bool allowAnySubnet = false;
    /// Measures the links by itself while members doubt each other.
    bool autoMeasure = false;
    /// Asks agents of Serf where those are whom their lists alone remember, as LocateFailedCommand
    /// does.
    bool lookUpFailed = false;
    /// The last word on the watcher's limits.
    std::function<void(poller::PollerOptions&)> tunePoller;

    // What follows is for a member.

    /// Name of the local node (default: "swimscope-HOST").
    std::string name;
    /// Joins even if a Serf cluster lists `name` for a failed or left agent.
    bool allowNameReuse = false;
    /// The seeds may be of several clusters, and joining makes one of them.
    bool allowMerge = false;
    swim::Timing timing = swim::Timing::Lan;
    /// With keys: refuse plaintext; encrypt what we send. Both off is the first step to switch
    /// encryption on in a running cluster.
    bool verifyIncoming = true;
    bool verifyOutgoing = true;
    apps::Tags tags;
    /// Sent unchanged, even if empty, and without the `swimscope` tag. At most 512 bytes.
    std::optional<base::Bytes> meta;
    /// Tags may make us a server of somebody's product: its agents then take us for one of theirs.
    bool allowServerTags = false;
    /// Blocks of addresses that may enter, "10.0.0.0/8"; none is everybody.
    std::vector<std::string> allow;
    /// Bytes of one datagram that we try to stay within, 256 to 65507.
    std::size_t udpBufferSize = 1400;
    bool compression = true;
    /// A dead node's name may be taken over from another address after this; 0 is never.
    base::Duration deadNodeReclaimTime{};
    /// Send nothing to an address without a node's name: seeds are then NAME/HOST:PORT.
    bool requireNodeNames = false;
    /// Ask by stream whether a node lives when it does not answer by datagram.
    bool tcpPings = true;
    /// Names of nodes that are not asked by stream.
    std::vector<std::string> noTcpPingsTo;
    /// The last word on every option of our node, after the settings above and the timing.
    std::function<void(swim::Options&)> tuneNode;
    /// More than 0: that many real nodes on loopback inside this process, joined as one more.
    std::size_t demoNodes = 0;
};

/// Starts a session with a real cluster on its own engine thread: a watcher always, and a node
/// beside it while the contact level is Join. An error is one sentence: a port in use, a bad key, a
/// bad address. An unreachable seed is no error: it is asked again, with notices, while the session
/// runs. `onWake` is called on the engine thread, at most once per taken batch, and only
/// wakes a loop. The destructor leaves politely when we have joined (at most about 6 s).
base::Result<std::unique_ptr<Session>> startLive(LiveSettings settings,
                                                 std::function<void()> onWake);

}  // namespace swimscope::session
