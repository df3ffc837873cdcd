#pragma once

#include <QList>
#include <QPointer>
#include <QString>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/result.h"
#include "engine/monitor/session/session.h"
#include "engine/simulator/sim/cluster/fault.h"

namespace swimscope::sim {
class Cluster;
}

namespace swimscope::gui {
class ConnectionDoctor;
class SessionBridge;
struct ConnectionSettings;
}  // namespace swimscope::gui

namespace swimscope::gui::test {

/// The nodes of the simulated demo cluster and the local node.
constexpr int kDemoMembers = 6;
/// Simulated time in which a session connects, joins, leaves or completes a command.
constexpr std::chrono::seconds kSettleTime{3};

/// A simulated network with a cluster, on which bridges run their sessions. Each session is a real
/// LiveEngine with a real recording, but has no thread, socket or child process. Time passes only
/// in advance() and run(), so the load of the machine does not affect the results.
///
/// The first five nodes have the names of demo nodes. A demo session replaces the cluster, and
/// its DemoCluster controls the new nodes. The nodes do not echo messages. GUI thread only.
class SimulatedCluster {
public:
    struct Options {
        std::size_t nodes = 5;
        std::uint64_t seed = 1;
        swim::Timing timing = swim::Timing::Local;
        std::vector<base::Bytes> keys{};
        bool isSerf = false;
    };
    using SessionResult = base::Result<std::unique_ptr<session::Session>>;

    SimulatedCluster();
    ~SimulatedCluster();
    SimulatedCluster(const SimulatedCluster&) = delete;
    SimulatedCluster& operator=(const SimulatedCluster&) = delete;

    /// Gives `bridge` simulated sessions and the simulated clock, and includes it in drain().
    void attach(SessionBridge& bridge);
    void attach(ConnectionDoctor& doctor);

    /// Drains, lets `duration` of simulated time pass, and drains again.
    void advance(base::Duration duration = kSettleTime);
    /// Advances in steps of 250 ms until `isDone` returns true, for a state that does not last.
    /// Returns false after a simulated minute.
    [[nodiscard]] bool advanceUntil(const std::function<bool()>& isDone);
    /// Applies all events to the models of the attached bridges, waits for their worker threads,
    /// and processes the posted Qt events. No simulated time passes.
    void drain();
    /// Lets simulated time pass. The timers of the bridges fetch the events later.
    void run(base::Duration duration);

    /// Replaces the network with a new one. The sessions on the previous network freeze.
    void reset(const Options& options);
    /// Returns the address of the first node.
    std::string seed() const;
    /// Returns an address that refuses connections until a session binds it. `number` is 1 to 9.
    static QString spareAddress(int number);
    /// Returns the highest host ID. The host after the initial nodes is stopped.
    std::size_t size() const;
    base::Status apply(const sim::Fault& fault);
    /// Returns the simulator of the current network, without locking it. Use it only after drain(),
    /// when no other thread is destroying a session.
    sim::Cluster& simulator() const;
    void kill(const QString& node);
    /// Sends a UDP user message from a node to a member.
    void send(const QString& from, const QString& to, const std::string& text);
    bool hasSession() const;
    /// Renumbers or unplugs the host of the oldest running session, if there is one.
    void setSessionAddress(std::optional<base::IpAddress> ip);

    /// Starts a session on a host of its own, which has the IP address of `settings.bind` if that
    /// is a spareAddress(). The source of the settings is ignored.
    SessionResult startSession(const ConnectionSettings& settings);
    SessionResult startSession(session::LiveSettings settings,
                               std::shared_ptr<capture::PacketQueue> packets);

private:
    class Network;
    class Session;
    class Demo;

    /// Returns true if nothing remains to be processed.
    bool processEvents();

    std::shared_ptr<Network> m_network;
    /// Shared with the clocks of the bridges. It continues across reset().
    const std::shared_ptr<base::WallTime> m_wallTime;
    QList<QPointer<SessionBridge>> m_bridges;
    QList<QPointer<ConnectionDoctor>> m_doctors;
};

}  // namespace swimscope::gui::test
