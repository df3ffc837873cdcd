#include "tests/studies/incident_oracle.h"

#include <algorithm>
#include <optional>
#include <span>
#include <string_view>

#include "tests/studies/scenario.h"

namespace swimscope::sim {

namespace {

using diagnosis::CauseCode;

/// Returns the nodes that a finding blames, or all its nodes if it blames none in particular.
std::span<const std::string> blamedNodes(const diagnosis::Finding& finding) {
    const std::span<const std::string> nodes(finding.nodes);
    return finding.culpritCount == 0 ? nodes
                                     : nodes.first(std::min(finding.culpritCount, nodes.size()));
}

/// Returns the name of the member in a Suspected or Died event, or nullopt for other events.
std::optional<std::string_view> suspectedOrDeadMemberName(const swim::Event& event) {
    if (const auto* suspected = std::get_if<swim::NodeSuspected>(&event)) {
        return suspected->member.name();
    }
    if (const auto* died = std::get_if<swim::NodeDied>(&event)) {
        return died->member.name();
    }
    return std::nullopt;
}

}  // namespace

void IncidentOracle::onEvent(const events::EventRecord& record) {
    const auto* event = std::get_if<swim::Event>(&record.event);
    const auto subjectName = event == nullptr ? std::nullopt : suspectedOrDeadMemberName(*event);
    const HostId host = subjectName ? m_env.cluster().find(*subjectName) : kNoHost;
    if (host != kNoHost && host <= m_hosts.size()) {
        m_hosts[indexOf(host)].lastSuspected = record.instant;
    }
}

IncidentOracle::ActualState IncidentOracle::actualState(HostId id) const {
    const ActualHostState& host = m_env.cluster().truth().host(id);
    const std::string& nodeName = m_env.cluster().host(id).config().nodeName;
    const bool renamed = !nodeName.empty() && nodeName != host.name;
    const bool isLocal = host.name == kLocalNodeName;
    if (host.generation == 0 || renamed || isLocal || (host.running && host.leaving)) {
        return ActualState::NotCounted;
    }
    if (m_env.connectionLost) {
        return ActualState::Unobservable;
    }
    if (!host.running) {
        return host.leaving ? ActualState::Left : ActualState::Dead;
    }
    return host.paused ? ActualState::Unresponsive : ActualState::Alive;
}

bool IncidentOracle::isSuspected(HostId host) const {
    const StateTally& tally = m_env.log().stateTally();
    const auto& counts = tally.stateCounts(host);
    return counts[1] + counts[2] + counts[3] + tally.unlistedCount(host) > 0;
}

bool IncidentOracle::suspectsLiveNode(HostId host) const {
    const auto& states = m_env.log().stateTally().reportedStates(host);
    return std::any_of(states.begin(), states.end(), [this](const auto& entry) {
        const ActualHostState& subject = m_env.cluster().truth().host(entry.first);
        return subject.running && !subject.paused && entry.second != swim::State::Left;
    });
}

bool IncidentOracle::isReportedAlive(HostId subject) const {
    const auto running = m_env.runningHosts();
    return std::any_of(running.begin(), running.end(), [&](HostId host) {
        const auto member = m_env.cluster().host(host).node().find(m_env.name(subject));
        return member &&
               (member->state == swim::State::Alive || member->state == swim::State::Suspect);
    });
}

/// Returns true if the host was recently missing from the member list of a running node.
bool IncidentOracle::isMissing(const HostHistory& history) const {
    const std::string name = m_env.name(idOf(history));
    const auto running = m_env.runningHosts();
    const bool missing = std::any_of(running.begin(), running.end(), [&](HostId other) {
        return !m_env.cluster().host(other).node().find(name);
    });
    history.lastUnlisted = missing ? m_env.cluster().now() : history.lastUnlisted;
    return isWithinGracePeriod(history.lastUnlisted);
}

HostId IncidentOracle::idOf(const HostHistory& history) const {
    return static_cast<HostId>(&history - m_hosts.data() + 1);
}

/// Returns true if the incident affects the host and UDP was recently blocked between the host and
/// several peers.
bool IncidentOracle::hasPacketLoss(const HostHistory& history) const {
    const HostId host = idOf(history);
    const auto partners = std::count_if(m_cut.begin(), m_cut.end(), [&](const auto& cut) {
        return (cut.first.first == host || cut.first.second == host) &&
               isWithinGracePeriod(cut.second);
    });
    return m_env.isAffected(host) && partners > 1;
}

bool IncidentOracle::isDownForMajority(HostId host) const {
    const StateTally& tally = m_env.log().stateTally();
    const auto& counts = tally.stateCounts(host);
    return 2 * (counts[1] + counts[2] + tally.unlistedCount(host)) >= m_env.runningHosts().size();
}

void IncidentOracle::updateCutLinks() {
    const Cluster& cluster = m_env.cluster();
    const auto passes = [&](HostId from, HostId to) {
        return cluster.network().canReach(from, to, Transport::Datagram);
    };
    for (HostId a = 1; a <= cluster.size(); ++a) {
        for (HostId b = a + 1; b <= cluster.size(); ++b) {
            if (!passes(a, b) || !passes(b, a)) {
                m_cut[{a, b}] = cluster.now();
            }
        }
    }
}

bool IncidentOracle::isLinkCut(const diagnosis::Finding& finding) const {
    if (finding.nodes.size() < 2) {
        return false;
    }
    const HostId a = m_env.cluster().find(finding.nodes[0]);
    const HostId b = m_env.cluster().find(finding.nodes[1]);
    const auto cut = m_cut.find(std::minmax(a, b));
    return cut != m_cut.end() && isWithinGracePeriod(cut->second);
}

void IncidentOracle::tick() {
    updateCutLinks();
    const Cluster& cluster = m_env.cluster();
    const base::Instant now = cluster.now();
    m_hosts.resize(cluster.size());
    for (HostId id = 1; id <= cluster.size(); ++id) {
        HostHistory& host = m_hosts[indexOf(id)];
        if (const ActualState state = actualState(id); state != host.state) {
            host.state = state;
            host.since = now;
        }
        const std::uint32_t generation = cluster.truth().host(id).generation;
        if (generation != host.generation) {
            host.lastRestart = generation > 1 ? now : host.lastRestart;
            host.generation = generation;
            host.since = now;
        }
        host.running =
            cluster.truth().host(id).running && cluster.host(id).config().nodeName.empty();
        host.lastUnreachable = host.state == ActualState::Alive ? host.lastUnreachable : now;
        host.lastDead = host.state == ActualState::Dead ? now : host.lastDead;
        host.lastSuspected = isSuspected(id) ? now : host.lastSuspected;
        host.lastFalseSuspicion = suspectsLiveNode(id) ? now : host.lastFalseSuspicion;
        const bool isMajorityDown = m_env.isAffected(id) && isDownForMajority(id);
        if (isMajorityDown && !host.isMajorityDown) {
            ++host.downCount;
        }
        host.isMajorityDown = isMajorityDown;
        host.lastMajorityDown = isMajorityDown ? now : host.lastMajorityDown;
        const bool stopped = host.state == ActualState::Dead || host.state == ActualState::Left;
        host.lastStaleAlive = stopped && isReportedAlive(id) ? now : host.lastStaleAlive;
    }
}

bool IncidentOracle::isWithinGracePeriod(base::Instant time) const {
    return time != base::Instant{} && m_env.cluster().now() - time <= m_grace;
}

const IncidentOracle::HostHistory* IncidentOracle::find(const std::string& name) const {
    const HostId host = m_env.cluster().find(name);
    return host == kNoHost || host > m_hosts.size() ? nullptr : &m_hosts[indexOf(host)];
}

bool IncidentOracle::matchesCondition(const InjectedCondition& condition,
                                      const diagnosis::Finding& finding) const {
    const auto right = acceptedCauses(condition.cause, m_mode);
    if (std::find(right.begin(), right.end(), finding.cause) == right.end() ||
        (condition.until && !isWithinGracePeriod(*condition.until))) {
        return false;
    }
    const auto named = blamedNodes(finding);
    return condition.culprits.empty() || named.empty() ||
           std::any_of(named.begin(), named.end(), [&condition](const std::string& name) {
               return std::find(condition.culprits.begin(), condition.culprits.end(), name) !=
                      condition.culprits.end();
           });
}

bool IncidentOracle::isCauseAccurate(CauseCode cause, const HostHistory& history) const {
    switch (cause) {
        case CauseCode::Dead:
        case CauseCode::NothingListens:
            return isWithinGracePeriod(history.lastDead);
        case CauseCode::Unreachable:
            return isWithinGracePeriod(history.lastUnreachable) || m_env.isAffected(idOf(history));
        case CauseCode::Suspected:
            return isWithinGracePeriod(history.lastSuspected) || isMissing(history);
        case CauseCode::FalseSuspicions:
            return isWithinGracePeriod(history.lastFalseSuspicion);
        // The following causes can be side effects of a different injected fault. A finding that
        // reports one of them counts as correct if the host actually showed that effect.
        case CauseCode::PacketLoss:
            return hasPacketLoss(history);
        case CauseCode::Isolated:
            return isWithinGracePeriod(history.lastMajorityDown) || hasPacketLoss(history);
        case CauseCode::Flapping:
            return history.downCount > 1;
        case CauseCode::BehindNat:
        case CauseCode::AnotherName:
            return m_env.isAffected(idOf(history));
        case CauseCode::StaleMember:
            return isWithinGracePeriod(history.lastStaleAlive);
        case CauseCode::Restarting:
            return isWithinGracePeriod(history.lastRestart);
        default:
            return false;
    }
}

bool IncidentOracle::isFindingAccurate(const diagnosis::Finding& finding) const {
    for (const InjectedCondition& condition : m_env.conditions()) {
        if (matchesCondition(condition, finding)) {
            return true;
        }
    }
    if (finding.cause == CauseCode::LinkBroken && isLinkCut(finding)) {
        return true;
    }
    const auto named = blamedNodes(finding);
    // Any host may occasionally suspect a healthy peer. If the injected fault does not affect the
    // host, a "false suspicions" finding about it is therefore accepted as info, but a warning or
    // critical finding counts as a false alarm.
    const auto isAffected = [this](const std::string& name) {
        const HostId host = m_env.cluster().find(name);
        return host != kNoHost && m_env.isAffected(host);
    };
    if (finding.cause == CauseCode::FalseSuspicions &&
        finding.severity != diagnosis::Severity::Info &&
        !std::all_of(named.begin(), named.end(), isAffected)) {
        return false;
    }
    return !named.empty() && std::all_of(named.begin(), named.end(), [&](const std::string& name) {
        const HostHistory* history = find(name);
        if (history == nullptr) {
            // The finding names a node that has since restarted under a different name. If the old
            // name was ever polled, it is correct to report that name as dead, unreachable or
            // suspected.
            return m_observedNames.contains(name) &&
                   (finding.cause == CauseCode::Dead || finding.cause == CauseCode::Unreachable ||
                    finding.cause == CauseCode::Suspected);
        }
        return history != nullptr && isCauseAccurate(finding.cause, *history);
    });
}

bool IncidentOracle::isFaultUnobservable() const {
    const std::vector<HostId>& side = m_env.partitionGroup;
    std::vector<HostId> affected;
    std::vector<HostId> otherGroup;
    for (HostId host = 1; host <= m_env.cluster().size(); ++host) {
        if (m_env.isAffected(host)) {
            affected.push_back(host);
        }
        // Collect the hosts on the other side of the partition, to check whether polling has found
        // both sides. Skip Swimscope's own node, because finding it in a member list is no evidence
        // that a second group exists.
        if (std::find(side.begin(), side.end(), host) == side.end() &&
            m_env.name(host) != kLocalNodeName) {
            otherGroup.push_back(host);
        }
    }
    const auto noneObserved = [this](const std::vector<HostId>& hosts) {
        return !hosts.empty() && std::none_of(hosts.begin(), hosts.end(), [this](HostId host) {
            return m_observedNames.contains(m_env.name(host));
        });
    };
    return noneObserved(affected) || noneObserved(side) ||
           (!side.empty() && noneObserved(otherGroup));
}

bool IncidentOracle::isRunning(const std::string& name) const {
    const HostHistory* history = find(name);
    return history != nullptr && history->running;
}

IncidentOracle::Score IncidentOracle::scoreVerdict(
    HostId host, const diagnosis::MemberStatus* reportedStatus) const {
    const HostHistory& history = m_hosts[indexOf(host)];
    if (history.state == ActualState::NotCounted || isWithinGracePeriod(history.since) ||
        !m_observedNames.contains(m_env.name(host))) {
        return Score::NotCounted;
    }
    // The diagnosis may omit a member that has left, because the cluster may already have reaped
    // it.
    const bool right = reportedStatus == nullptr
                           ? history.state == ActualState::Left
                           : isVerdictCorrect(history, reportedStatus->nodeVerdict());
    return right ? Score::Correct : Score::Wrong;
}

bool IncidentOracle::isVerdictCorrect(const HostHistory& history,
                                      const diagnosis::NodeVerdict& reportedStatus) const {
    const bool recentlySuspected = isWithinGracePeriod(history.lastSuspected);
    switch (history.state) {
        case ActualState::Alive:
            return reportedStatus.disputed ? recentlySuspected
                                           : reportedStatus.verdict == diagnosis::Verdict::Alive;
        case ActualState::Unresponsive:
            return reportedStatus.verdict != diagnosis::Verdict::Left &&
                   (reportedStatus.verdict != diagnosis::Verdict::Alive || !recentlySuspected);
        case ActualState::Dead:
            return reportedStatus.verdict == diagnosis::Verdict::Dead;
        case ActualState::Left:
            return reportedStatus.verdict == diagnosis::Verdict::Left;
        case ActualState::Unobservable:
            return reportedStatus.verdict == diagnosis::Verdict::Unknown;
        case ActualState::NotCounted:
            break;
    }
    return true;
}

const char* IncidentOracle::actualStateName(HostId host) const {
    static constexpr const char* kNames[] = {"not scored", "alive", "unresponsive",
                                             "dead",       "left",  "unobservable"};
    return kNames[static_cast<std::size_t>(m_hosts[indexOf(host)].state)];
}

}  // namespace swimscope::sim
