#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "engine/app_protocols/app_node.h"
#include "engine/net/driver.h"
#include "engine/net/port_holder.h"
#include "engine/session/demo/demo_cluster.h"

namespace swimscope::session {

/// One node of the demo cluster and its sockets. Use only on the loop's thread.
///
/// A running host has a node and a driver, an isolated host has only the node, and a killed host
/// has neither. Without a driver, a net::PortHolder reserves the address. The timers of an isolated
/// node stop with its driver, so the node does not suspect healthy peers when it returns.
class DemoHost {
public:
    struct Config {
        /// The advertise address and the bind port are overwritten.
        swim::Options options;
        /// Provides the keys, the label and the application.
        LiveSettings settings;
        app_protocols::Tags tags;
    };
    /// Called from within the driver, so it must not call any host.
    using MessageHandler = std::function<void(app_protocols::AppMessage)>;

    /// Creates a killed host without an address.
    DemoHost(net::Loop& loop, Config config, MessageHandler onMessage);

    const std::string& name() const { return m_config.options.name; }
    const base::Endpoint& address() const { return m_address; }
    DemoNode::State state() const;
    bool isRunning() const { return m_driver != nullptr; }
    bool isJoining() const { return m_pendingJoins > 0; }
    /// Returns the member list. The host must not be killed.
    std::vector<swim::Member> members() const;

    /// Listens on `address`. A killed host starts a new node, and an isolated host keeps its node.
    base::Status listen(base::Endpoint address);
    void kill();
    void isolate();

    /// The remaining functions require a running host.
    void join(std::vector<std::string> seeds);
    /// Sends `text` in the format of the message that it answers.
    void reply(const base::Endpoint& to, base::Bytes text, bool hasEnvelope);

private:
    base::Status startNode();
    void submit(swim::CommandId id, swim::Command command);
    void drainEvents();

    net::Loop& m_loop;
    Config m_config;
    MessageHandler m_onMessage;
    base::Endpoint m_address;
    std::unique_ptr<app_protocols::AppNode> m_node;
    std::unique_ptr<net::Driver> m_driver;
    std::unique_ptr<net::PortHolder> m_portHolder;
    int m_pendingJoins = 0;
};

}  // namespace swimscope::session
