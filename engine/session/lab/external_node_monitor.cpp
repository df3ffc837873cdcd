#include "engine/session/lab/external_node_monitor.h"

#include <algorithm>
#include <variant>
#include <vector>

#include "engine/session/entropy.h"
#include "engine/session/limits.h"

namespace swimscope::session {

namespace {

/// Appends an entry for each host that is not alive according to `view`, the member list fetched
/// from the node `observer`.
void addReportedStates(const sim::GroundTruth& truth, sim::HostId observer,
                       const poller::MemberView& view, std::vector<sim::LabReportedState>& states) {
    for (sim::HostId subject = 1; subject <= truth.size(); ++subject) {
        const poller::ViewRow* row = view.find(truth.host(subject).name);
        const auto state = row != nullptr ? std::optional(row->state) : std::nullopt;
        if (state != swim::State::Alive && state != swim::State::Unknown) {
            states.push_back({observer, subject, state});
        }
    }
}

}  // namespace

ExternalNodeMonitor::ExternalNodeMonitor(net::Loop& loop, const sim::LabWorld& world,
                                         IsolationHandler onIsolation)
    : m_loop(loop), m_world(world), m_onIsolation(std::move(onIsolation)) {}

ExternalNodeMonitor::~ExternalNodeMonitor() = default;

base::Status ExternalNodeMonitor::bind(const base::IpAddress& address) {
    auto sockets = net::Sockets::bind(m_loop, {address, 0});
    if (!sockets) {
        return base::Error{sockets.error()};
    }
    m_address = address;
    poller::PollerOptions options;
    options.self = (*sockets)->localEndpoint();
    m_poller = std::make_unique<poller::Poller>(
        options, m_world.options().security.toWireSecurity(), randomSeed());
    // The lab runs in the scope of its own address.
    m_poller->contacts().addAdvertisedAddress(*options.self, *options.self);
    m_driver = std::make_unique<net::Driver>(m_loop, *std::move(sockets), *m_poller,
                                             [this](base::Instant) { drainEvents(); });
    return {};
}

void ExternalNodeMonitor::start() {
    m_driver->start();
    tick();
}

void ExternalNodeMonitor::close() {
    m_timers.cancel();
    m_driver.reset();
}

void ExternalNodeMonitor::tick() {
    fetchMemberLists();
    measureConnectivity();
    publishSnapshot();
    m_timers.after(kExternalPollInterval, [this] { tick(); });
}

void ExternalNodeMonitor::submit(poller::PollerCommand command) {
    m_poller->submitCommand(m_loop.now(), ++m_lastId, std::move(command));
    m_driver->flush();
}

void ExternalNodeMonitor::fetchMemberLists() {
    const base::Instant now = m_loop.now();
    for (sim::HostId id = 1; id <= m_world.truth().size(); ++id) {
        if (!m_world.truth().host(id).external) {
            continue;
        }
        PollState& node = m_pollStates[id];
        if (node.view != nullptr && now - node.view->receivedAt > kExternalTimeout) {
            node.view = nullptr;
        }
        if (now >= node.nextPoll) {
            node.nextPoll = now + (node.view != nullptr ? kExternalPollInterval : kExternalTimeout);
            submit(poller::FetchMembers{m_world.addressOf(id).toString()});
        }
    }
}

/// Measures connectivity between the external nodes (user programs that joined the lab). Does
/// nothing if the lab listens only on loopback, because programs on the same host can always reach
/// each other.
void ExternalNodeMonitor::measureConnectivity() {
    std::set<std::string> present;
    for (const auto& [id, node] : m_pollStates) {
        if (node.view != nullptr) {
            present.insert(m_world.truth().host(id).name);
        }
    }
    const base::Instant now = m_loop.now();
    const bool due = present != m_measuredNodes || now - m_measuredAt > kExternalMeasureInterval;
    if (m_address.isLoopback() || m_measuring != 0 || present.size() < 2 || !due) {
        return;
    }
    std::erase_if(m_links, [&present](const auto& link) {
        return !present.contains(link.first.first) || !present.contains(link.first.second);
    });
    m_measuredNodes = present;
    m_measuredAt = now;
    m_measuring = m_lastId + 1;
    submit(poller::MeasureConnectivity{std::move(present)});
}

void ExternalNodeMonitor::drainEvents() {
    std::vector<poller::PollerEvent> events;
    m_poller->takeEvents(events);
    for (const poller::PollerEvent& event : events) {
        if (const auto* answered = std::get_if<poller::FetchSucceeded>(&event)) {
            onMemberView(answered->view);
        } else if (const auto* link = std::get_if<poller::LinkProbed>(&event)) {
            if (link->verdict != poller::LinkProbed::Verdict::HelperUnresponsive) {
                m_links[{link->from, link->to}] =
                    link->verdict == poller::LinkProbed::Verdict::Reachable;
            }
        } else if (const auto* result = std::get_if<poller::PollerResult>(&event)) {
            if (result->final && result->id == m_measuring) {
                m_measuring = 0;
            }
        }
    }
}

void ExternalNodeMonitor::onMemberView(const poller::MemberViewRef& view) {
    for (auto& [id, node] : m_pollStates) {
        const bool matches = view->observer.empty()
                                 ? m_world.addressOf(id) == view->address
                                 : m_world.truth().host(id).name == view->observer;
        if (matches) {
            node.view = view;
        }
    }
}

/// Returns true if the two nodes run on different hosts and neither runs on the lab's host. Only
/// such a pair can show whether the network blocks traffic between its clients.
bool ExternalNodeMonitor::areOnSeparateHosts(const std::string& from, const std::string& to) const {
    const auto addressOf = [this](const std::string& name) {
        const sim::HostId id = m_world.truth().find(name);
        return id == sim::kNoHost ? m_address : m_world.addressOf(id).ip.unmapped();
    };
    const base::IpAddress a = addressOf(from);
    const base::IpAddress b = addressOf(to);
    return a != b && a != m_address && b != m_address;
}

/// Detects client isolation, where a network such as guest Wi-Fi blocks traffic between its
/// clients. The evidence is a connectivity measurement in which the external nodes ping each other.
/// The check needs only as many results as there are external nodes. That sample is representative,
/// because a measurement starts with one pair per node.
void ExternalNodeMonitor::detectClientIsolation(sim::LabExternalNodes& snapshot) const {
    std::size_t pairs = 0;
    std::size_t unreachable = 0;
    for (const auto& [pair, reaches] : m_links) {
        if (areOnSeparateHosts(pair.first, pair.second)) {
            ++pairs;
            unreachable += reaches ? 0 : 1;
        }
    }
    if (pairs == 0) {
        return;
    }
    if (pairs < m_measuredNodes.size()) {
        snapshot.reachability = m_snapshot->reachability;
        snapshot.separated = m_snapshot->separated;
        return;
    }
    snapshot.separated = unreachable * 10 >= pairs * 9;
    if (snapshot.separated) {
        snapshot.reachability = base::phrase(
            "This network blocks traffic between its hosts (client isolation), so healthy external "
            "nodes may suspect each other. Use a wired network or a phone hotspot, or make this "
            "host the access point.");
    } else if (unreachable == 0) {
        snapshot.reachability = base::phrase("The external nodes can reach each other.");
    } else {
        snapshot.reachability = base::phrase(
            "{0} of {1} pairs of external nodes cannot reach each other. Check the firewalls on "
            "their hosts.",
            unreachable, pairs);
    }
}

void ExternalNodeMonitor::publishSnapshot() {
    sim::LabExternalNodes snapshot;
    for (const auto& [id, node] : m_pollStates) {
        if (node.view != nullptr) {
            snapshot.lastPolled.emplace(id, node.view->receivedAt);
            addReportedStates(m_world.truth(), id, *node.view, snapshot.reportedStates);
        }
    }
    detectClientIsolation(snapshot);
    if (snapshot.separated != m_snapshot->separated && !snapshot.reachability.empty()) {
        m_onIsolation(snapshot.separated, snapshot.reachability);
    }
    if (!(snapshot == *m_snapshot)) {
        m_snapshot = std::make_shared<const sim::LabExternalNodes>(std::move(snapshot));
    }
}

}  // namespace swimscope::session
