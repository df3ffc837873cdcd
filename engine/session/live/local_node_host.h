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

/// A speaking node on real sockets: machine and driver together, and the seeds it keeps asking
/// until one answers. Lives on the loop's thread; must not be destroyed from its own callbacks.
class LocalNodeHost {
public:
    struct Callbacks {
        std::function<void(base::Instant, apps::AppNode::AnyEvent)> onEvent;
        /// No seed answered, and they will be asked again; or one did. With the node's own words.
        std::function<void(bool failed, const base::LocalizedText& text)> onSeedResult;
    };
    /// Ids from here on are our own questions to the node; their outcomes are not shown.
    static constexpr swim::CommandId kInternalIds = swim::CommandId{1} << 63;

    LocalNodeHost(net::Loop& loop, std::unique_ptr<net::Sockets> sockets, swim::Options options,
                  wire::Security security, std::unique_ptr<apps::AppProtocol> app,
                  std::uint64_t seed, Callbacks callbacks,
                  const std::string& resolvConf = net::kResolvConf);
    ~LocalNodeHost();

    void start();
    /// From now on others are answered while our loop is at heavy work. To be called again once
    /// keys may have changed. Returns an error the first time that the helper thread cannot start;
    /// later calls retry.
    base::Status startFallbackResponder();
    /// At the end of the session's tick: how long it is until the next one. That comes just before
    /// a probe, since waking up costs more than either. In a small cluster the stand-in sleeps
    /// until it is overdue, which is in time for whoever waits a whole probe interval for an ack.
    base::Duration prepareNextTick();
    void joinSeeds(std::vector<std::string> seeds);
    void stopJoining();
    /// Seeds are asked, and none has answered yet.
    bool isJoining() const { return m_seeds.shouldRetry(); }
    void command(swim::CommandId id, swim::Command command);
    /// What members told the watcher beside us.
    void injectGossip(const poller::GossipMessage& message);

    apps::AppNode& appNode() { return m_appNode; }
    const apps::AppNode& appNode() const { return m_appNode; }
    bool isIdle() const { return m_driver.isIdle(); }
    std::uint64_t datagramsLost() const { return m_driver.droppedPackets(); }

private:
    static constexpr swim::CommandId kSeedJoin = kInternalIds + 1;

    void drain(base::Instant now);
    void handleSeedResult(const swim::CommandResult& result);
    /// The seeds have led back to this node, and to nobody else.
    bool joinedOnlySelf() const;
    void contactSeeds();

    net::Loop& m_loop;
    Callbacks m_callbacks;
    apps::AppNode m_appNode;
    const int m_udpSocket;
    net::Driver m_driver;
    std::unique_ptr<FallbackPingResponder> m_fallback;
    bool m_fallbackFailed = false;
    SeedRetry m_seeds{{}};
    /// One of the streams that we took was our own.
    bool m_dialedSelf = false;
    std::vector<apps::AppNode::AnyEvent> m_events;
    /// Expires with the host, for what is still planned then.
    std::shared_ptr<LocalNodeHost*> m_self = std::make_shared<LocalNodeHost*>(this);
};

}  // namespace swimscope::session
