#include "engine/simulator/sim/script/assertion_checker.h"

#include <algorithm>

#include "engine/simulator/sim/state_text.h"

namespace swimscope::sim {

namespace {

using AssertionFailure = std::optional<base::Phrase>;

std::vector<HostId> resolveObservers(const Cluster& cluster, const std::vector<HostId>& named,
                                     HostId subject) {
    if (!named.empty()) {
        return named;
    }
    std::vector<HostId> all;
    for (HostId id = 1; id <= cluster.size(); ++id) {
        if (cluster.truth().host(id).isActive() && id != subject) {
            all.push_back(id);
        }
    }
    return all;
}

base::Phrase statePhrase(const std::optional<swim::State>& state) {
    return state ? formatState(*state) : base::phrase("not listed");
}

AssertionFailure check(const Cluster& cluster, const AssertionHistory&,
                       const ConvergedAssertion& assertion) {
    if (cluster.convergence().isConverged() == assertion.expected) {
        return std::nullopt;
    }
    return base::phrase("{0} of {1} nodes have a member list that matches the set of running nodes",
                        cluster.convergence().convergedCount(),
                        cluster.convergence().participantCount());
}

AssertionFailure check(const Cluster& cluster, const AssertionHistory&,
                       const StateAssertion& assertion) {
    const std::string& name = cluster.host(assertion.subject).name();
    for (const HostId id : resolveObservers(cluster, assertion.observers, assertion.subject)) {
        if (!cluster.host(id).isRunning()) {
            return base::phrase("{0} is not running", cluster.host(id).name());
        }
        const auto member = cluster.host(id).node().find(name);
        const auto state = member ? std::optional(member->state) : std::nullopt;
        if (state != assertion.state) {
            return base::phrase("{0} reports {1} as {2} (expected: {3})", cluster.host(id).name(),
                                name, statePhrase(state), statePhrase(assertion.state));
        }
    }
    return std::nullopt;
}

AssertionFailure check(const Cluster& cluster, const AssertionHistory& history,
                       const PastStateAssertion& assertion) {
    const std::string& name = cluster.host(assertion.subject).name();
    HostId reporter = kNoHost;
    for (const HostId id : resolveObservers(cluster, assertion.observers, kNoHost)) {
        if (reporter == kNoHost && history.wasEverReported(id, name, assertion.state)) {
            reporter = id;
        }
    }
    if ((reporter != kNoHost) == assertion.expected) {
        return std::nullopt;
    }
    if (reporter == kNoHost) {
        return base::phrase("no node has reported {0} as {1}", name, statePhrase(assertion.state));
    }
    return base::phrase("{0} reported {1} as {2}", cluster.host(reporter).name(), name,
                        statePhrase(assertion.state));
}

AssertionFailure check(const Cluster& cluster, const AssertionHistory&,
                       const MetaAssertion& assertion) {
    const std::string& name = cluster.host(assertion.subject).name();
    for (const HostId id : resolveObservers(cluster, assertion.observers, kNoHost)) {
        if (!cluster.host(id).isRunning()) {
            return base::phrase("{0} is not running", cluster.host(id).name());
        }
        const auto member = cluster.host(id).node().find(name);
        if (!member || base::asText(member->identity->meta()) != assertion.meta) {
            return base::phrase("{0} does not have the expected metadata for {1}",
                                cluster.host(id).name(), name);
        }
    }
    return std::nullopt;
}

AssertionFailure check(const Cluster& cluster, const AssertionHistory&,
                       const MaxFalseDeathsAssertion& assertion) {
    const std::uint64_t count = cluster.statistics().falseDeaths();
    if (count <= assertion.count) {
        return std::nullopt;
    }
    return base::counted(count, "running nodes were declared dead {0} time",
                         "running nodes were declared dead {0} times");
}

AssertionFailure check(const Cluster& cluster, const AssertionHistory&,
                       const MinFalseDeathsAssertion& assertion) {
    const std::uint64_t count = cluster.statistics().falseDeaths();
    if (count >= assertion.count) {
        return std::nullopt;
    }
    return base::counted(count, "running nodes were declared dead only {0} time",
                         "running nodes were declared dead only {0} times");
}

AssertionFailure check(const Cluster& cluster, const AssertionHistory&,
                       const IncarnationAssertion& assertion) {
    const std::string& name = cluster.host(assertion.subject).name();
    for (const HostId id : resolveObservers(cluster, assertion.observers, kNoHost)) {
        const Host& observer = cluster.host(id);
        const auto member = observer.isRunning() ? observer.node().find(name) : std::nullopt;
        const std::uint32_t incarnation = member ? member->incarnation : 0;
        if (incarnation != assertion.incarnation) {
            return base::phrase("{0} lists {1} at incarnation {2} (expected: {3})", observer.name(),
                                name, incarnation, assertion.incarnation);
        }
    }
    return std::nullopt;
}

AssertionFailure check(const Cluster& cluster, const AssertionHistory& history,
                       const FirstSuspicionAssertion& assertion) {
    const std::string& name = cluster.host(assertion.subject).name();
    const HostId first = history.firstSuspectingHost(name);
    if (first == assertion.by) {
        return std::nullopt;
    }
    if (first == kNoHost) {
        return base::phrase("no probe of {0} has failed", name);
    }
    return base::phrase("the first failed probe of {1} was sent by {0}", cluster.host(first).name(),
                        name);
}

AssertionFailure check(const Cluster& cluster, const AssertionHistory& history,
                       const NackCountAssertion& assertion) {
    const std::string& name = cluster.host(assertion.subject).name();
    const swim::ProbeFailed* last = history.lastFailure(name);
    if (last == nullptr) {
        return base::phrase("no probe of {0} has failed", name);
    }
    if (last->nacksReceived == assertion.received && last->nacksExpected == assertion.expected) {
        return std::nullopt;
    }
    return base::phrase("{0} of {1} helpers returned a nack for {2}", last->nacksReceived,
                        last->nacksExpected, name);
}

AssertionFailure check(const Cluster& cluster, const AssertionHistory&,
                       const HealthScoreAssertion& assertion) {
    const Host& host = cluster.host(assertion.subject);
    if (!host.isRunning()) {
        return base::phrase("{0} is not running", host.name());
    }
    const std::uint32_t score = host.node().timerSnapshot().health;
    if (score >= assertion.min && score <= assertion.max) {
        return std::nullopt;
    }
    return base::phrase("the health score of {0} is {1}", host.name(), score);
}

AssertionFailure check(const Cluster& cluster, const AssertionHistory&,
                       const RunningAssertion& assertion) {
    const ActualHostState& truth = cluster.truth().host(assertion.subject);
    if (truth.running && !truth.paused) {
        return std::nullopt;
    }
    return base::phrase("{0} is not running", truth.name);
}

AssertionFailure check(const Cluster& cluster, const AssertionHistory& history,
                       const ReceivedAssertion& assertion) {
    for (const HostId id : resolveObservers(cluster, assertion.hosts, kNoHost)) {
        if (!history.hasReceived(id, assertion.text)) {
            return base::phrase("{0} did not receive \"{1}\"", cluster.host(id).name(),
                                assertion.text);
        }
    }
    return std::nullopt;
}

AssertionFailure check(const Cluster& cluster, const AssertionHistory&,
                       const StoredAssertion& assertion) {
    const Host& host = cluster.host(assertion.subject);
    const auto& store = host.application().store;
    if (host.isRunning() && store && store->contains(assertion.pair)) {
        return std::nullopt;
    }
    return base::phrase("{0} does not store \"{1}\"", host.name(), assertion.pair);
}

/// Returns the highest host ID that an assertion names.
template <typename Assertion>
HostId findLastHost(const Assertion& assertion) {
    std::vector<HostId> hosts;
    if constexpr (requires { assertion.observers; }) {
        hosts = assertion.observers;
    } else if constexpr (requires { assertion.hosts; }) {
        hosts = assertion.hosts;
    }
    if constexpr (requires { assertion.subject; }) {
        hosts.push_back(assertion.subject);
    }
    return hosts.empty() ? kNoHost : std::ranges::max(hosts);
}

}  // namespace

void AssertionHistory::onEvent(const HostEvent& report) {
    if (const auto* message = std::get_if<swim::MessageReceived>(&report.event)) {
        m_received.emplace(report.observer, std::string(base::asText(message->bytes)));
    } else if (const auto* suspected = std::get_if<swim::NodeSuspected>(&report.event)) {
        m_reportedStates.emplace(report.observer, suspected->member.name(), swim::State::Suspect);
    } else if (const auto* died = std::get_if<swim::NodeDied>(&report.event)) {
        m_reportedStates.emplace(report.observer, died->member.name(), swim::State::Dead);
    } else if (const auto* left = std::get_if<swim::NodeLeft>(&report.event)) {
        m_reportedStates.emplace(report.observer, left->member.name(), swim::State::Left);
    } else if (const auto* joined = std::get_if<swim::NodeJoined>(&report.event)) {
        m_reportedStates.emplace(report.observer, joined->member.name(), swim::State::Alive);
    } else if (const auto* failed = std::get_if<swim::ProbeFailed>(&report.event)) {
        m_firstSuspectingHosts.emplace(failed->node, report.observer);
        m_failures.insert_or_assign(failed->node, *failed);
    }
}

HostId AssertionHistory::firstSuspectingHost(const std::string& subject) const {
    const auto found = m_firstSuspectingHosts.find(subject);
    return found == m_firstSuspectingHosts.end() ? kNoHost : found->second;
}

const swim::ProbeFailed* AssertionHistory::lastFailure(const std::string& subject) const {
    const auto found = m_failures.find(subject);
    return found == m_failures.end() ? nullptr : &found->second;
}

bool needsHistory(const ScriptAssertion& assertion) {
    const bool checksPastStates = std::holds_alternative<PastStateAssertion>(assertion) ||
                                  std::holds_alternative<FirstSuspicionAssertion>(assertion);
    const bool checksPastMessages = std::holds_alternative<NackCountAssertion>(assertion) ||
                                    std::holds_alternative<ReceivedAssertion>(assertion);
    return checksPastStates || checksPastMessages;
}

std::optional<base::Phrase> checkAssertion(const Cluster& cluster, const AssertionHistory& history,
                                           const ScriptAssertion& assertion) {
    // A script can name a node before the line that adds it.
    const HostId last = std::visit([](const auto& item) { return findLastHost(item); }, assertion);
    if (last > cluster.size()) {
        return base::phrase("node {0} does not exist", last);
    }
    return std::visit([&](const auto& item) { return check(cluster, history, item); }, assertion);
}

}  // namespace swimscope::sim
