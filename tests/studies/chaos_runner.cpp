#include "tests/studies/chaos_runner.h"

#include <bit>
#include <utility>

#include "engine/simulator/sim/script/fault_text.h"
#include "tests/studies/checks/invariant_listener.h"

namespace swimscope::sim {

namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

/// Minimum number of hosts left running, so that there is still a cluster to check.
constexpr std::size_t kMinRunningHosts = 3;
constexpr std::size_t kMaxAddedHosts = 3;
/// Two nodes that have marked each other dead can reap each other after a join, before either
/// refutation arrives. memberlist never reconnects such nodes. The test therefore allows a second
/// join, just as real agents retry their joins.
constexpr int kMaxJoinAttempts = 2;

std::vector<HostId> runningHosts(const Cluster& cluster) {
    std::vector<HostId> running;
    for (HostId id = 1; id <= cluster.size(); ++id) {
        if (cluster.truth().host(id).isActive()) {
            running.push_back(id);
        }
    }
    return running;
}

std::string formatMember(const std::optional<swim::Member>& member) {
    return member ? std::string(swim::stateName(member->state)) + " " +
                        std::to_string(member->incarnation) + " at " +
                        member->identity->address().toString()
                  : "not listed";
}

/// Describes the first error in the observer's member list, or returns nullopt if the list is
/// correct.
std::optional<std::string> findDisagreement(const Cluster& cluster, HostId observer,
                                            const std::vector<HostId>& running) {
    const swim::Node& node = cluster.host(observer).node();
    for (const HostId id : running) {
        const std::string& name = cluster.host(id).name();
        const auto self = cluster.host(id).node().find(name);
        const auto seen = node.find(name);
        if (!self || !seen || seen->state != swim::State::Alive ||
            seen->incarnation != self->incarnation ||
            !base::equal(seen->identity->meta(), self->identity->meta()) ||
            seen->identity->address() != self->identity->address()) {
            return "node " + cluster.host(observer).name() + " lists " + name + " as " +
                   formatMember(seen) + ", but that node lists itself as " + formatMember(self);
        }
    }
    if (node.liveCount() != running.size()) {
        return cluster.host(observer).name() + " lists " + std::to_string(node.liveCount()) +
               " live nodes, but " + std::to_string(running.size()) + " are running";
    }
    return std::nullopt;
}

std::optional<std::string> findAnyDisagreement(const Cluster& cluster) {
    const auto running = runningHosts(cluster);
    for (const HostId id : running) {
        if (auto found = findDisagreement(cluster, id, running)) {
            return found;
        }
    }
    return std::nullopt;
}

std::string describeDisagreement(const Cluster& cluster) {
    return findAnyDisagreement(cluster).value_or("the member lists agreed only briefly");
}

}  // namespace

std::string ChaosResult::reproCommand() const {
    return "swimscope-study chaos --seed " + std::to_string(seed);
}

base::Duration convergenceBound(const swim::Options& node, std::size_t nodes) {
    const auto n = static_cast<std::int64_t>(nodes);
    const std::int64_t health = node.awarenessMaxMultiplier;
    const base::Duration round = n * node.probeInterval * health;
    const base::Duration suspicion =
        node.suspicionMaxTimeoutMult *
        swim::suspicionTimeout(node.suspicionMult, nodes, node.probeInterval);
    const base::Duration gossip =
        4 * node.gossipInterval * swim::retransmitLimit(node.retransmitMult, nodes);
    const auto pushPulls = static_cast<std::int64_t>(2 + 2 * std::bit_width(nodes));
    const base::Duration exchange =
        pushPulls * swim::pushPullScale(node.pushPullInterval, nodes) + node.tcpTimeout;
    return 2 * round + suspicion + node.gossipToTheDeadTime + round + gossip + exchange;
}

bool isFullyConverged(const Cluster& cluster) {
    return !findAnyDisagreement(cluster);
}

ChaosRunner::ChaosRunner(std::uint64_t seed) : m_random(seed ^ 0xad5e75a1u) {
    m_result.seed = seed;
    m_options.seed = seed;
    m_options.nodes = 5 + m_random.nextBelow(5);
    m_options.node = ClusterOptions::defaultNodeOptions(swim::Timing::Local);
    m_options.converged = m_random.nextBelow(2) == 0;
    m_options.inMemoryPushPull = m_random.nextBelow(2) == 0;
    m_mildFaultsOnly = m_random.nextBelow(4) == 0;
    // Raise the retransmit multiplier. With the local profile's value of 2, two nodes that suspect
    // each other can both miss the refutation. They then stop probing each other, and convergence
    // time is unbounded.
    m_options.node.retransmitMult = m_mildFaultsOnly ? 40 : 8;
    if (m_random.nextBelow(4) == 0) {
        m_options.security.keys.emplace_back(16, static_cast<std::uint8_t>(seed));
    }
    if (m_random.nextBelow(4) == 0) {
        m_options.security.label = "adversary";
    }
    m_options.node.enableCompression = m_random.nextBelow(4) == 0;
    m_options.node.disableTcpPings = m_random.nextBelow(4) == 0;
    if (m_random.nextBelow(2) == 0) {
        m_options.link.latency = Latency::lognormal(milliseconds(2), 50);
    }
    m_result.nodes = m_options.nodes;
}

base::Duration ChaosRunner::randomDuration(base::Duration from, base::Duration to) {
    return Latency::uniform(from, to).draw(m_random);
}

HostId ChaosRunner::randomHost(const Cluster& cluster) {
    return static_cast<HostId>(1 + m_random.nextBelow(cluster.size()));
}

HostId ChaosRunner::randomRunningHost(const Cluster& cluster) {
    const auto running = runningHosts(cluster);
    return running[m_random.nextBelow(running.size())];
}

HostId ChaosRunner::randomUnpausedHost(const Cluster& cluster) {
    std::vector<HostId> awake;
    for (const HostId id : runningHosts(cluster)) {
        if (!cluster.host(id).isPaused()) {
            awake.push_back(id);
        }
    }
    return awake.empty() ? kNoHost : awake[m_random.nextBelow(awake.size())];
}

ChaosResult ChaosRunner::run(RunListener* listener) {
    Cluster cluster(m_options);
    InvariantListener invariants(cluster);
    if (listener != nullptr) {
        cluster.addListener(listener);
    }
    cluster.runFor(seconds(5));
    injectFaults(cluster, cluster.now() + randomDuration(seconds(20), seconds(90)));
    heal(cluster);
    for (const std::string& violation : invariants.finish()) {
        m_result.problems.push_back(violation);
    }
    m_result.hash = cluster.traceHash();
    m_result.virtualTime = cluster.now().time_since_epoch();
    return m_result;
}

void ChaosRunner::injectFaults(Cluster& cluster, base::Instant until) {
    while (cluster.now() < until) {
        injectRandomFault(cluster);
        cluster.runFor(randomDuration(milliseconds(50), seconds(6)));
    }
}

void ChaosRunner::apply(Cluster& cluster, const Fault& fault) {
    const auto nameOf = [&cluster](HostId id) { return cluster.host(id).name(); };
    m_result.scriptLines.push_back("at " + formatScriptDuration(cluster.now().time_since_epoch()) +
                                   " " + formatFault(fault, nameOf));
    if (const auto status = cluster.apply(fault); !status) {
        m_result.problems.push_back(m_result.scriptLines.back() + ": " + status.error().text);
    }
}

void ChaosRunner::injectRandomFault(Cluster& cluster) {
    apply(cluster, m_mildFaultsOnly ? randomMildFault(cluster) : randomFault(cluster));
}

Fault ChaosRunner::randomKillOrRestart(Cluster& cluster) {
    const HostId host = randomHost(cluster);
    const bool enough = runningHosts(cluster).size() > kMinRunningHosts;
    if (!cluster.truth().host(host).isActive() || m_random.nextBelow(3) == 0) {
        Restart restart{host, !m_mildFaultsOnly && m_random.nextBelow(4) == 0, std::nullopt};
        if (m_random.nextBelow(2) == 0) {
            restart.meta =
                base::toBytes("life " + std::to_string(cluster.host(host).generation() + 1));
        }
        return restart;
    }
    if (enough && !cluster.host(host).isPaused() && m_random.nextBelow(3) == 0) {
        return LeaveGracefully{host};
    }
    if (enough) {
        return Kill{host};
    }
    return randomHarmlessAction(cluster);
}

Fault ChaosRunner::randomMildFault(Cluster& cluster) {
    switch (m_random.nextBelow(4)) {
        case 0:
        case 1:
            return randomHarmlessAction(cluster);
        case 2:
            if (cluster.size() < m_options.nodes + kMaxAddedHosts) {
                return AddHost{};
            }
            break;
        default:
            break;
    }
    // Keep at least half of the hosts running. Gossip sent to a dead host is wasted, so with fewer
    // running hosts a broadcast may miss one by chance. The test would then report a lost broadcast
    // although there is no bug.
    if (2 * runningHosts(cluster).size() <= cluster.size() + 2) {
        return randomHarmlessAction(cluster);
    }
    return randomKillOrRestart(cluster);
}

Fault ChaosRunner::randomHarmlessAction(const Cluster& cluster) {
    const HostId host = randomUnpausedHost(cluster);
    if (host == kNoHost) {
        return Resume{randomRunningHost(cluster)};
    }
    const std::string text = "text " + std::to_string(++m_textCount);
    if (m_random.nextBelow(2) == 0) {
        return SetMeta{host, base::toBytes(text)};
    }
    return BroadcastText{host, base::toBytes(text)};
}

Partition ChaosRunner::randomPartition(const Cluster& cluster) {
    Partition partition{{{}, {}}};
    for (HostId id = 1; id <= cluster.size(); ++id) {
        partition.groups[m_random.nextBelow(2)].push_back(id);
    }
    return partition;
}

Fault ChaosRunner::randomLinkFault(Cluster& cluster) {
    LinkSelector where;
    if (m_random.nextBelow(2) == 0) {
        where.from = randomHost(cluster);
    }
    switch (m_random.nextBelow(4)) {
        case 0:
            return SetLoss{where, m_random.nextDouble() / 2};
        case 1:
            return SetLatency{
                where, Latency::uniform({}, randomDuration(milliseconds(1), milliseconds(400)))};
        case 2:
            return SetDuplicate{where, m_random.nextDouble() / 2};
        default:
            return SetReorder{where, m_random.nextDouble(),
                              randomDuration(milliseconds(1), milliseconds(300))};
    }
}

Fault ChaosRunner::randomFault(Cluster& cluster) {
    switch (m_random.nextBelow(10)) {
        case 0:
            return Pause{randomRunningHost(cluster)};
        case 1:
            return Resume{randomRunningHost(cluster)};
        case 2:
            return Slow{randomHost(cluster),
                        Latency::uniform({}, randomDuration(milliseconds(1), seconds(2)))};
        case 3:
            return Stutter{randomHost(cluster), randomDuration(milliseconds(10), seconds(8)),
                           randomDuration(milliseconds(1), seconds(1))};
        case 4: {
            const HostId from = randomHost(cluster);
            return Cut{from, static_cast<HostId>(1 + from % cluster.size()),
                       m_random.nextBelow(2) == 0};
        }
        case 5:
            return randomPartition(cluster);
        case 6:
            return Heal{};
        case 7:
            return randomLinkFault(cluster);
        case 8:
            return randomMildFault(cluster);
        default:
            return randomKillOrRestart(cluster);
    }
}

void ChaosRunner::heal(Cluster& cluster) {
    apply(cluster, Heal{});
    const base::Instant healed = cluster.now();
    const base::Duration bound = convergenceBound(m_options.node, cluster.size());
    bool agreed = false;
    for (int join = 0; !agreed && join < kMaxJoinAttempts; ++join) {
        apply(cluster, JoinHosts{randomRunningHost(cluster), {}});
        const base::Instant until = cluster.now() + bound;
        while (!agreed && cluster.now() < until) {
            cluster.runFor(seconds(1));
            agreed = cluster.convergence().isConverged() && isFullyConverged(cluster);
        }
    }
    m_result.convergenceTime = cluster.now() - healed;
    if (!agreed) {
        m_result.problems.push_back("the cluster did not converge within " +
                                    formatScriptDuration(bound) +
                                    " after the last join: " + describeDisagreement(cluster));
    }
    if (m_mildFaultsOnly) {
        // Allow time for the last broadcasts to be delivered.
        cluster.runFor(seconds(61));
    }
}

}  // namespace swimscope::sim
