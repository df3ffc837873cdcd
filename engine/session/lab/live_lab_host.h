#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/apps/app_node.h"
#include "engine/net/driver.h"
#include "engine/net/gated_machine.h"
#include "engine/net/loop.h"
#include "engine/net/port_holder.h"
#include "engine/net/sockets.h"
#include "engine/session/lab/live_lab_network.h"
#include "engine/sim/cluster/host.h"

namespace swimscope::session {

/// What is decided before a node of a live lab exists.
struct LiveHostConfig {
    std::string name;
    /// Its addresses are filled in.
    swim::Options options;
    sim::Secrets secrets;
    /// "plain" or "serf".
    std::string app = "plain";
    base::Bytes meta;
    apps::Tags tags;
};

/// One node of a live lab on its own sockets: a process that can be killed, stopped and made late,
/// one life after the other. Lives on the loop's thread; must not be killed from its own callback.
/// It is one class because whatever happens to a process happens to one node and its sockets.
class LiveHost {
public:
    using OnEvent = std::function<void(base::Instant now, apps::AppNode::AnyEvent event)>;

    LiveHost(net::Loop& loop, LiveNetwork& network, sim::HostId id, LiveHostConfig config,
             OnEvent onEvent);
    ~LiveHost();

    sim::HostId id() const { return m_id; }
    const LiveHostConfig& config() const { return m_config; }
    const std::string& name() const { return m_config.name; }
    /// Where it listens, or did last.
    const base::Endpoint& address() const { return m_address; }

    /// Its sockets; an error is one sentence.
    base::Status bind(const base::Endpoint& endpoint);
    /// A new life on the bound sockets.
    void start();
    /// As kill -9: the sockets are closed at once and nothing is said. Nobody else gets the port as
    /// long as the host may come back to it.
    void kill();

    bool isRunning() const { return m_process != nullptr; }
    /// 0 before the first.
    std::uint32_t generation() const { return m_generation; }
    /// Only while it runs.
    const swim::Node& node() const;
    apps::AppNode& appNode();
    void command(swim::CommandId id, swim::Command command);
    /// The dialect was given something to say: lets the node notice.
    void wake();
    void setMeta(base::Bytes meta) { m_config.meta = std::move(meta); }

    void setPaused(bool paused);
    bool isPaused() const;
    void setBlocked(bool blocked);
    bool isBlocked() const;
    /// No latency ends it.
    void setProcessingDelay(const sim::Latency& delay);
    bool isSlow() const { return m_processingDelay != sim::Latency{}; }
    void setLeaving() { m_leaving = true; }
    bool isLeaving() const { return m_leaving; }

    bool dropMessage(std::uint64_t serial);
    bool delayMessage(std::uint64_t serial, base::Duration by);
    bool hasDialedFrom(const base::Endpoint& from) const;
    /// Everything that it said on streams has left.
    bool isIdle() const;
    /// That the kernel or we had no room for.
    std::uint64_t datagramsLost() const;

private:
    struct Process;

    void drain(base::Instant now);
    void flush();

    net::Loop& m_loop;
    LiveNetwork& m_network;
    sim::HostId m_id;
    LiveHostConfig m_config;
    OnEvent m_onEvent;
    base::Endpoint m_address;
    std::unique_ptr<net::Sockets> m_sockets;
    std::unique_ptr<net::PortHolder> m_portHolder;
    std::unique_ptr<Process> m_process;
    sim::Latency m_processingDelay;
    std::uint32_t m_generation = 0;
    bool m_leaving = false;
    std::vector<apps::AppNode::AnyEvent> m_events;
};

}  // namespace swimscope::session
