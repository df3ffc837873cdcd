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

/// Configuration from which a live lab node is started.
struct LiveHostConfig {
    std::string name;
    /// The name, advertise address and bind port are overwritten at startup.
    swim::Options options;
    sim::SecurityConfig secrets;
    /// Application protocol, "plain" or "serf".
    std::string app = "plain";
    base::Bytes meta;
    apps::Tags tags;
};

/// One live lab node with its own sockets. It models a process that can be killed, paused, slowed
/// down and restarted. Runs on the loop thread and must not be killed from its own callback.
class LiveHost {
public:
    using EventHandler = std::function<void(base::Instant now, apps::AppNode::AnyEvent event)>;

    LiveHost(net::Loop& loop, LiveNetwork& network, sim::HostId id, LiveHostConfig config,
             EventHandler onEvent);
    ~LiveHost();

    sim::HostId id() const { return m_id; }
    /// Returns the current or most recent listen address.
    const base::Endpoint& address() const { return m_address; }

    /// Binds the node's sockets to `endpoint`.
    base::Status bind(const base::Endpoint& endpoint);
    /// Starts a new instance of the node on the bound sockets and increments generation().
    void start();
    /// Closes the sockets immediately without sending anything, like kill -9. The port stays
    /// reserved for a restart.
    void kill();

    bool isRunning() const { return m_process != nullptr; }
    /// Returns the number of times the node has been started.
    std::uint32_t generation() const { return m_generation; }
    /// Returns the node. Valid only while the host is running.
    const swim::Node& node() const;
    apps::AppNode& appNode();
    void submitCommand(swim::CommandId id, swim::Command command);
    void setMeta(base::Bytes meta) { m_config.meta = std::move(meta); }

    void setPaused(bool paused);
    bool isPaused() const;
    void setBlocked(bool blocked);
    bool isBlocked() const;
    /// Delays the node's processing. A zero latency removes the delay.
    void setProcessingDelay(const sim::Latency& delay);
    bool isSlow() const { return m_processingDelay != sim::Latency{}; }

    bool dropMessage(std::uint64_t serial);
    bool delayMessage(std::uint64_t serial, base::Duration by);
    bool hasOutboundConnection(const base::Endpoint& from) const;
    /// Returns true if all pending TCP data has been sent.
    bool isFlushed() const;
    /// Returns the number of UDP packets dropped because a kernel buffer or an internal queue was
    /// full.
    std::uint64_t datagramsLost() const;

private:
    struct Process;

    void drainEvents(base::Instant now);
    void flush();

    net::Loop& m_loop;
    LiveNetwork& m_network;
    sim::HostId m_id;
    LiveHostConfig m_config;
    EventHandler m_onEvent;
    base::Endpoint m_address;
    std::unique_ptr<net::Sockets> m_sockets;
    std::unique_ptr<net::PortHolder> m_portHolder;
    std::unique_ptr<Process> m_process;
    sim::Latency m_processingDelay;
    std::uint32_t m_generation = 0;
    std::vector<apps::AppNode::AnyEvent> m_events;
};

}  // namespace swimscope::session
