#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "engine/common/net/port_holder.h"
#include "engine/monitor/session/demo/demo_cluster.h"
#include "engine/monitor/session/demo/demo_identity.h"
#include "engine/monitor/session/demo/demo_player.h"
#include "engine/monitor/session/demo/fault_injector.h"
#include "engine/monitor/session/demo/relay_policy.h"
#include "engine/monitor/session/host/peer_traffic.h"
#include "engine/node/app_protocols/app_node.h"

namespace swimscope::session {

/// One node of the demo cluster and its sockets. Use only on the loop's thread.
class DemoHost {
public:
    struct Config {
        DemoIdentity identity;
        /// Provides the timing, the keys, the label and the application.
        LiveSettings settings;
        std::function<LinkConditions(const DemoHost& from, const base::Endpoint& to)> findLink;
        /// Returns true if no demo node has the address.
        std::function<bool(const base::Endpoint& address)> isGuest;
        /// These are shared by all hosts and must outlive them.
        RelayPolicy& relays;
        PeerTraffic& traffic;
        DemoPlayer& player;
        /// If true, the node sends one broadcast when the first program outside the demo joins.
        bool sendsFirstBroadcast = false;
    };

    /// Returns the options of a demo node, without its address.
    static swim::Options makeNodeOptions(const LiveSettings& settings, const std::string& name);

    /// Creates a killed host without an address.
    DemoHost(net::Loop& loop, Config config);
    ~DemoHost();

    std::string name() const { return m_config.identity.name; }
    const DemoZone* zone() const { return m_config.identity.zone; }
    const base::Endpoint& address() const { return m_address; }
    DemoNode::State state() const;
    bool isResponsive() const { return m_state < DemoNode::State::Frozen; }
    /// Returns null while the host has no process.
    const swim::Node* node() const;
    /// Returns true if the member list has a node at `address`, in any state.
    bool listsNodeAt(const base::Endpoint& address) const;

    /// Starts a new node at `address`. Ends a previous one without a leave.
    base::Status start(base::Endpoint address);

    /// The remaining functions require a host that is not killed and has not left. A node that
    /// leaves keeps its process until it has announced the leave.
    void setState(DemoNode::State state);
    void join(std::vector<std::string> seeds);
    /// Returns true if no join is pending and the node lists the initial demo nodes.
    bool hasJoined() const;

private:
    struct Process;

    base::Result<std::unique_ptr<app_protocols::AppNode>> makeNode() const;
    void recordSent(const base::Endpoint& to, base::BytesView bytes);
    void recordReceived(const base::Endpoint& from, base::BytesView bytes);
    void stop();
    void drainEvents();
    void handleNodeEvent(const swim::Event& event);

    net::Loop& m_loop;
    Config m_config;
    base::Endpoint m_address;
    DemoNode::State m_state = DemoNode::State::Killed;
    std::int64_t m_startCount = 0;
    std::unique_ptr<Process> m_process;
    /// Reserves the address while the host is killed.
    std::unique_ptr<net::PortHolder> m_portHolder;
};

}  // namespace swimscope::session
