#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/net/driver.h"
#include "engine/net/loop.h"
#include "engine/poller/poller.h"
#include "engine/sim/cluster/lab_world.h"
#include "engine/sim/frame/lab_frame.h"

namespace swimscope::session {

/// What a live lab learns of programs from outside by asking them: it reads their tables and, where
/// it is open to a network, lets them ping each other. It does so on sockets of its own, past all
/// that a person puts between nodes, and announces nothing. Lives on the loop's thread.
class ExternalNodeMonitor {
public:
    /// The network keeps the guests apart, or no longer does: one sentence.
    using IsolationHandler = std::function<void(bool isolated, base::Phrase text)>;

    /// The world outlives it.
    ExternalNodeMonitor(net::Loop& loop, const sim::LabWorld& world, IsolationHandler onIsolation);
    ~ExternalNodeMonitor();

    /// On that address of this computer. An error is one sentence.
    base::Status bind(const base::IpAddress& address);
    void start();
    /// Asks nobody any more.
    void close();

    /// Never null; another one when something has changed.
    const std::shared_ptr<const sim::LabExternalNodes>& externalNodes() const { return m_snapshot; }

private:
    struct PollState {
        poller::MemberViewRef view;
        base::Instant nextPoll{};
    };
    using Pair = std::pair<std::string, std::string>;

    void tick();
    void fetchMemberLists();
    void measureConnectivity();
    void submit(poller::PollerCommand command);
    void drain();
    void onView(const poller::MemberViewRef& view);
    void publish();
    void evaluateLinks(sim::LabExternalNodes& snapshot) const;
    bool areOnSeparateHosts(const std::string& from, const std::string& to) const;

    net::Loop& m_loop;
    const sim::LabWorld& m_world;
    IsolationHandler m_onIsolation;
    base::IpAddress m_address;
    std::unique_ptr<poller::Poller> m_poller;
    std::unique_ptr<net::Driver> m_driver;
    std::map<sim::HostId, PollState> m_pollStates;
    /// Whether the first reaches the second.
    std::map<Pair, bool> m_links;
    /// Who was asked last time, and when that began; the command that still goes on, 0 is none.
    std::set<std::string> m_measured;
    base::Instant m_measuredAt{};
    poller::PollerCommandId m_measuring = 0;
    poller::PollerCommandId m_lastId = 0;
    std::shared_ptr<const sim::LabExternalNodes> m_snapshot =
        std::make_shared<const sim::LabExternalNodes>();
    std::vector<poller::PollerEvent> m_events;
    /// Expires with the watch, for what is still planned then.
    std::shared_ptr<ExternalNodeMonitor*> m_alive = std::make_shared<ExternalNodeMonitor*>(this);
};

}  // namespace swimscope::session
