#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "engine/monitor/diagnosis/input/input.h"
#include "engine/monitor/poller/options.h"
#include "engine/node/swim/options.h"

namespace swimscope::capture {
class PacketQueue;
}
namespace swimscope::events {
struct EventRecord;
}

namespace swimscope::net {
class SharedClock;
}
namespace swimscope::recording {
class EntrySink;
}

namespace swimscope::session {

class PeerTraffic;

/// What a session receives from its program, as opposed to the user's settings.
struct SessionContext {
    /// If set, receives the same entries as a recording, on the engine thread.
    std::shared_ptr<recording::EntrySink> entrySink{};
    /// If set, receives the engine's traffic while it is enabled. An attached session has none.
    std::shared_ptr<capture::PacketQueue> packets{};
    /// The packets between other nodes, with which the session lists the transmissions of each
    /// message; see DemoCluster::traffic(). If unset, the session opens LiveSettings::capture.
    std::shared_ptr<PeerTraffic> peerTraffic{};
    /// If set, replaces this host's clocks; see DemoCluster::clock(). The session's destructor
    /// returns it to real time, because a leave needs its timers.
    std::shared_ptr<net::SharedClock> clock{};
    /// The nodes and findings that a remote engine restores, because that engine has no recording.
    diagnosis::HistoryRestored history{};
    /// SessionState::peers of the previous engine. The nodes of `history` at these addresses are
    /// former members, through which the local node may join again.
    std::vector<std::string> formerPeers{};
    /// The pods of a KubeSource when a remote engine starts. They replace the seeds.
    diagnosis::PodsListed pods{};
    /// Variables ("NAME=value") that direct the prompts of ssh or kubectl to a program. If there
    /// are any, the command has no access to the terminal.
    std::vector<std::string> askpassEnvironment{};
    /// Hooks with which a test overrides options after the settings are applied. They do not reach
    /// an engine in another process.
    std::function<void(poller::PollerOptions&)> tunePoller{};
    std::function<void(swim::Options&)> tuneNode{};
    /// Hook with which an engine test receives the internal events, on the engine thread.
    std::function<void(const events::EventRecord&)> inspectEvent{};
};

}  // namespace swimscope::session
