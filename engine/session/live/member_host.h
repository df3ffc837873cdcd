#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "engine/dialect/dialect_node.h"
#include "engine/net/driver.h"
#include "engine/net/loop.h"
#include "engine/session/live/ping_stand_in.h"
#include "engine/session/live/seed_retry.h"
#include "engine/watch/event.h"

namespace swimscope::session {

/// A speaking node on real sockets: machine and driver together, and the seeds it keeps asking
/// until one answers. Lives on the loop's thread; must not be destroyed from its own callbacks.
class MemberHost {
public:
    struct Callbacks {
        std::function<void(base::Instant, dialect::DialectNode::AnyEvent)> onEvent;
        /// No seed answered, and they will be asked again; or one did. With the node's own words.
        std::function<void(bool problem, const base::Words& text)> onSeeds;
    };
    /// Ids from here on are our own questions to the node; their outcomes are not shown.
    static constexpr swim::CommandId kOwnIds = swim::CommandId{1} << 63;

    MemberHost(net::Loop& loop, std::unique_ptr<net::Sockets> sockets, swim::Options options,
               wire::Security security, std::unique_ptr<dialect::Dialect> dialect,
               std::uint64_t seed, Callbacks callbacks,
               const std::string& resolvConf = net::kResolvConf);
    ~MemberHost();

    void start();
    /// From now on others are answered while our loop is at heavy work. To be called again once
    /// keys may have changed. Returns an error the first time that the helper thread cannot start;
    /// later calls retry.
    base::Status answerWhileBusy();
    /// At the end of the session's tick: how long it is until the next one. That comes just before
    /// a probe, since waking up costs more than either. In a small cluster the stand-in sleeps
    /// until it is overdue, which is in time for whoever waits a whole probe interval for an ack.
    base::Duration restUntilTick();
    void joinSeeds(std::vector<std::string> seeds);
    void stopJoining();
    /// Seeds are asked, and none has answered yet.
    bool joining() const { return m_seeds.wanted(); }
    void command(swim::CommandId id, swim::Command command);
    /// What members told the watcher beside us.
    void overhear(const watch::GossipMessage& message);

    dialect::DialectNode& dialectNode() { return m_dialectNode; }
    const dialect::DialectNode& dialectNode() const { return m_dialectNode; }
    bool idle() const { return m_driver.idle(); }
    std::uint64_t datagramsLost() const { return m_driver.datagramsLost(); }

private:
    static constexpr swim::CommandId kSeedJoin = kOwnIds + 1;

    void drain(base::Instant now);
    void seedsOutcome(const swim::Outcome& outcome);
    /// The seeds have led back to this node, and to nobody else.
    bool metOnlyItself() const;
    void askSeeds();

    net::Loop& m_loop;
    Callbacks m_callbacks;
    dialect::DialectNode m_dialectNode;
    const int m_udpSocket;
    net::Driver m_driver;
    std::unique_ptr<PingStandIn> m_standIn;
    bool m_standInFailed = false;
    SeedRetry m_seeds{{}};
    /// One of the streams that we took was our own.
    bool m_metItself = false;
    std::vector<dialect::DialectNode::AnyEvent> m_events;
    /// Expires with the host, for what is still planned then.
    std::shared_ptr<MemberHost*> m_self = std::make_shared<MemberHost*>(this);
};

}  // namespace swimscope::session
