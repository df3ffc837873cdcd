#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include "engine/net/driver.h"
#include "engine/net/loop.h"
#include "engine/net/timer_set.h"
#include "engine/poller/poller.h"
#include "engine/sim/cluster/lab_world.h"
#include "engine/sim/frame/lab_frame.h"

namespace swimscope::session {

/// Monitors the external nodes of a live lab, that is, user programs that joined the lab over real
/// sockets. It fetches their member lists and, if the lab is open to a network, measures the
/// connectivity between them. It uses its own sockets, bypasses injected faults and never joins.
/// Runs on the loop thread.
class ExternalNodeMonitor {
public:
    /// Called with a message when the network is found to block traffic between the external nodes
    /// (client isolation, as on guest Wi-Fi), and when that condition ends.
    using IsolationHandler = std::function<void(bool isolated, base::Phrase text)>;

    /// `world` must outlive the monitor.
    ExternalNodeMonitor(net::Loop& loop, const sim::LabWorld& world, IsolationHandler onIsolation);
    ~ExternalNodeMonitor();

    /// Binds the monitor's sockets to a local address.
    base::Status bind(const base::IpAddress& address);
    void start();
    /// Stops polling.
    void close();

    /// Returns the current snapshot; never null. The pointer changes only when the content does.
    const std::shared_ptr<const sim::LabExternalNodes>& externalNodes() const { return m_snapshot; }

private:
    struct PollState {
        poller::MemberViewRef view;
        base::Instant nextPoll{};
    };
    using NodePair = std::pair<std::string, std::string>;

    void tick();
    void fetchMemberLists();
    void measureConnectivity();
    void submit(poller::PollerCommand command);
    void drainEvents();
    void onMemberView(const poller::MemberViewRef& view);
    void publishSnapshot();
    void detectClientIsolation(sim::LabExternalNodes& snapshot) const;
    bool areOnSeparateHosts(const std::string& from, const std::string& to) const;

    net::Loop& m_loop;
    const sim::LabWorld& m_world;
    IsolationHandler m_onIsolation;
    base::IpAddress m_address;
    std::unique_ptr<poller::Poller> m_poller;
    std::unique_ptr<net::Driver> m_driver;
    std::map<sim::HostId, PollState> m_pollStates;
    /// For each pair of nodes, whether the first can reach the second.
    std::map<NodePair, bool> m_links;
    /// Nodes covered by the last connectivity measurement, and the time at which it started. The
    /// command ID below identifies the measurement in progress, or is 0 if there is none.
    std::set<std::string> m_measuredNodes;
    base::Instant m_measuredAt{};
    poller::PollerCommandId m_measuring = 0;
    poller::PollerCommandId m_lastId = 0;
    std::shared_ptr<const sim::LabExternalNodes> m_snapshot =
        std::make_shared<const sim::LabExternalNodes>();
    net::TimerSet m_timers{m_loop};
};

}  // namespace swimscope::session
