#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "engine/apps/app_node.h"
#include "engine/net/driver.h"
#include "engine/net/loop.h"
#include "engine/poller/event.h"
#include "engine/session/live/fallback_ping_responder.h"
#include "engine/session/live/seed_retry.h"

namespace swimscope::session {

/// Runs the local node on real sockets and retries its seeds until one responds. Runs on the loop
/// thread and must not be destroyed from its own callbacks.
class LocalNodeHost {
public:
    struct Callbacks {
        std::function<void(base::Instant, apps::AppNode::AnyEvent)> onEvent;
        /// Called with the node's result text after each attempt to join the seeds. A failed
        /// attempt is retried.
        std::function<void(bool failed, const base::LocalizedText& text)> onSeedResult;
    };
    /// First ID of the range for internal commands. Their results are not reported.
    static constexpr swim::CommandId kInternalIds = swim::CommandId{1} << 63;

    LocalNodeHost(net::Loop& loop, std::unique_ptr<net::Sockets> sockets, swim::Options options,
                  wire::Security security, std::unique_ptr<apps::AppProtocol> app,
                  std::uint64_t seed, Callbacks callbacks,
                  const std::string& resolvConf = net::kResolvConf);
    ~LocalNodeHost();

    void start();
    /// Starts the helper thread that answers pings while the loop is busy. Call it again whenever
    /// the keys may have changed. Returns an error the first time that the thread cannot start;
    /// later calls retry.
    base::Status startFallbackResponder();
    /// Returns the delay until the session's next periodic tick. The tick is aligned with the
    /// node's next probe, so that the thread wakes once for both. In a small cluster, this function
    /// also puts the helper thread that acks pings during stalls to sleep until shortly after that
    /// tick is due. If the engine thread stalls, the helper still wakes in time to ack, because
    /// peers wait a full probe interval.
    base::Duration prepareNextTick();
    void joinSeeds(std::vector<std::string> seeds);
    void stopJoining();
    /// Returns true while the seeds are being contacted and none has responded.
    bool isJoining() const { return m_seeds.shouldRetry(); }
    void submitCommand(swim::CommandId id, swim::Command command);
    /// Passes gossip that the poller received to the local node.
    void injectGossip(const poller::GossipMessage& message);

    apps::AppNode& appNode() { return m_appNode; }
    const apps::AppNode& appNode() const { return m_appNode; }
    bool isFlushed() const { return m_driver.isIdle(); }
    std::uint64_t datagramsLost() const { return m_driver.droppedPackets(); }

private:
    static constexpr swim::CommandId kSeedJoin = kInternalIds + 1;

    void drainEvents(base::Instant now);
    void handleSeedResult(const swim::CommandResult& result);
    /// Returns true if the only seed that responded was the local node itself.
    bool hasJoinedOnlySelf() const;
    void contactSeeds();

    net::Loop& m_loop;
    Callbacks m_callbacks;
    apps::AppNode m_appNode;
    const int m_udpSocket;
    net::Driver m_driver;
    std::unique_ptr<FallbackPingResponder> m_fallback;
    bool m_fallbackFailed = false;
    SeedRetry m_seeds{{}};
    /// True if an accepted TCP connection came from the local node itself.
    bool m_dialedSelf = false;
    std::vector<apps::AppNode::AnyEvent> m_events;
    /// Lifetime guard for timers that fire after the host is destroyed.
    std::shared_ptr<LocalNodeHost*> m_self = std::make_shared<LocalNodeHost*>(this);
};

}  // namespace swimscope::session
