#include "tests/studies/scenario.h"

#include <algorithm>
#include <cstdio>
#include <span>
#include <utility>

#include "engine/apps/tags.h"

namespace swimscope::sim {

namespace {

using diagnosis::CauseCode;
using namespace std::chrono_literals;

/// Returns a partition that separates `hosts` from all remaining hosts, including ones added later.
Partition makeIsolatingPartition(std::vector<HostId> hosts) {
    Partition partition;
    partition.groups.push_back(std::move(hosts));
    return partition;
}

void killNode(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    env.applyFault(Kill{target});
    env.beginCondition(CauseCode::Dead, {target});
}

void pauseNode(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    env.applyFault(Pause{target});
    env.beginCondition(CauseCode::Hung, {target});
}

/// Splits the cluster into two groups and reserves at least two hosts in each, because a group with
/// a single host would be diagnosed as an isolated node. The local node stays with the hosts that
/// are not split off.
void partitionCluster(IncidentEnvironment& env) {
    std::vector<HostId> hosts = env.runningHosts();
    std::erase(hosts, env.cluster().find(std::string(kLocalNodeName)));
    env.random().shuffle(std::span(hosts));
    for (const HostId pinned : {hosts[0], hosts[1], hosts.end()[-1], hosts.end()[-2]}) {
        env.reserveHost(pinned);
    }
    for (const HostId host : hosts) {
        env.markAffected(host);
    }
    const std::vector<HostId> all = hosts;
    const auto cut =
        hosts.begin() + static_cast<std::ptrdiff_t>(2 + env.random().nextBelow(hosts.size() - 3));
    hosts.erase(cut, hosts.end());
    env.partitionGroup = hosts;
    env.applyFault(makeIsolatingPartition(hosts));
    env.beginCondition(CauseCode::Partition, {});
    // The hosts in the smaller group cannot reach the majority, so a diagnosis that reports them as
    // isolated also counts as correct.
    const bool larger = 2 * hosts.size() > all.size();
    const auto rest = all.begin() + static_cast<std::ptrdiff_t>(hosts.size());
    env.beginCondition(CauseCode::Isolated, larger ? std::vector<HostId>(rest, all.end()) : hosts);
}

void isolateNode(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    env.applyFault(makeIsolatingPartition({target}));
    env.beginCondition(CauseCode::Isolated, {target});
}

/// Repeatedly isolates a node until most peers suspect it, and reconnects it before it is declared
/// dead. A node that all peers consider dead gets no more gossip and would stay isolated.
void runFlapCycle(IncidentEnvironment& env, HostId target) {
    const swim::Options& node = env.cluster().options().node;
    const base::Duration suspicion =
        swim::suspicionTimeout(node.suspicionMult, env.cluster().size(), node.probeInterval);
    env.applyFault(makeIsolatingPartition({target}));
    const std::size_t cut = env.beginCondition(CauseCode::Isolated, {target});
    env.schedule(2 * node.probeInterval + 3 * suspicion / 4, [&env, cut] {
        env.applyFault(Partition{});
        env.endCondition(cut);
    });
    env.schedule(suspicion + 8 * node.probeInterval, [&env, target] { runFlapCycle(env, target); });
}

void startFlapping(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    env.beginCondition(CauseCode::Flapping, {target});
    runFlapCycle(env, target);
}

void addPacketLoss(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    // Drop 25% to 40% of the target's packets. In effect only UDP is lost, because TCP retransmits.
    env.applyFault(SetLoss{{target, kNoHost}, 0.25 + 0.15 * env.random().nextDouble()});
    env.beginCondition(CauseCode::PacketLoss, {target});
}

/// Disables the TCP fallback ping on one node, so that blocking its UDP traffic makes it suspect
/// healthy peers.
void turnOffTcpPings(ClusterOptions& options, base::Random&) {
    options.nodeOverrides[kPreparedHost] = options.node;
    options.nodeOverrides[kPreparedHost].disableTcpPings = true;
}
void causeFalseSuspicions(IncidentEnvironment& env) {
    env.markAffected(kPreparedHost);
    env.applyFault(Block{{kPreparedHost, kNoHost}, Transport::Datagram});
    env.beginCondition(CauseCode::FalseSuspicions, {kPreparedHost});
    env.beginCondition(CauseCode::UdpBlocked, {kPreparedHost});
}

void cutRandomLink(IncidentEnvironment& env, bool oneWay) {
    const HostId from = env.pickHost();
    const HostId to = env.pickHost();
    env.markAffected(from);
    env.markAffected(to);
    env.applyFault(Cut{from, to, oneWay});
    env.beginCondition(oneWay ? CauseCode::LinkOneWay : CauseCode::LinkBroken, {from, to});
}
void breakLink(IncidentEnvironment& env) {
    cutRandomLink(env, /*oneWay=*/false);
}
void breakLinkOneWay(IncidentEnvironment& env) {
    cutRandomLink(env, /*oneWay=*/true);
}

void addLinkLatency(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    // Choose a latency well above normal for this timing, but low enough that probes still succeed.
    const base::Duration far = env.cluster().options().node.probeTimeout / 8;
    const base::Duration least = std::max<base::Duration>(far, 40ms);
    env.applyFault(SetLatency{{target, kNoHost}, Latency::uniform(least, least + least / 5)});
    env.beginCondition(CauseCode::SlowLink, {target});
}

/// Adds a second host that uses the name of a running node. The cluster ignores the second host, so
/// the conflict can be detected only by polling that host's address directly.
void addDuplicateName(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    env.applyFault(AddHost{"impostor", target});
    const auto impostor = static_cast<HostId>(env.cluster().size());
    env.reserveHost(impostor);
    env.seeds = {env.cluster().host(env.pickHost()).address().toString(),
                 env.cluster().host(impostor).address().toString()};
}
void injectDuplicateName(IncidentEnvironment& env) {
    env.beginCondition(CauseCode::DuplicateName, {});
}

void addSimilarName(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    std::string name = env.name(target);
    name[0] = 'N';
    env.applyFault(AddHost{name, kNoHost});
    const auto added = static_cast<HostId>(env.cluster().size());
    env.reserveHost(added);
    env.markAffected(target);
    env.markAffected(added);
    env.beginCondition(CauseCode::SimilarNames, {target, added});
}

void setMismatchedTiming(ClusterOptions& options, base::Random& random) {
    swim::Options& node = options.nodeOverrides[kPreparedHost] = options.node;
    node.probeInterval *= random.nextBelow(2) == 0 ? 2 : 3;
    node.probeTimeout *= 2;
}
void injectSettingMismatch(IncidentEnvironment& env) {
    env.markAffected(kPreparedHost);
    env.beginCondition(CauseCode::SettingDiffers, {kPreparedHost});
}

void setMismatchedVersion(ClusterOptions& options, base::Random&) {
    options.nodeOverrides[kPreparedHost] = options.node;
    options.nodeOverrides[kPreparedHost].versions.pMax = 4;
}
void injectVersionMismatch(IncidentEnvironment& env) {
    env.markAffected(kPreparedHost);
    env.beginCondition(CauseCode::VersionDiffers, {kPreparedHost});
}

void enableEncryption(ClusterOptions& options, base::Random&) {
    options.security.keys = {base::Bytes(16, 1)};
}
/// Rotates all nodes except one to a new primary key.
void rotateKeyOnAllButOneNode(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    for (const RotateKey::Step step : {RotateKey::Step::Add, RotateKey::Step::Use}) {
        for (const HostId host : env.runningHosts()) {
            if (host != target) {
                env.applyFault(RotateKey{host, step, rotatedKey()});
            }
        }
    }
    // Accept a key mismatch finding about any node (empty list), not only the one that skipped the
    // rotation. A simulated node that restarts reverts to the old key, so it then has a mismatch
    // too.
    env.beginCondition(CauseCode::KeyMismatch, {});
}

void startEncryptionRollout(ClusterOptions& options, base::Random& random) {
    enableEncryption(options, random);
    options.security.acceptsPlaintext = true;
}
void sendPlaintext(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    env.cluster().sendCommand(target, swim::SetGossipVerify{std::nullopt, /*outgoing=*/false});
    env.beginCondition(CauseCode::PartlyEncrypted, {target});
}

void enableSerf(ClusterOptions& options, base::Random&) {
    options.simulateSerf = true;
    options.meta = [](HostId) { return apps::encodeTagMap({{"role", "web"}}); };
}
/// Gives some agents a stale leave intent that was issued before the target last joined.
void addStaleLeaveIntent(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    std::size_t holders = 1 + env.random().nextBelow(3);
    for (const HostId host : env.availableHosts()) {
        if (holders > 0) {
            env.cluster().host(host).application().agent->addLeaveIntent(env.name(target));
            env.reserveHost(host);
            --holders;
        }
    }
    env.beginCondition(CauseCode::StaleLeaveIntent, {target});
}
/// Makes a node leave while one agent misses the leave message and keeps trying to reconnect.
void dropLeaveMessage(IncidentEnvironment& env) {
    const HostId leaver = env.pickHost();
    const HostId holder = env.pickHost();
    env.markAffected(leaver);
    env.markAffected(holder);
    env.applyFault(LeaveGracefully{leaver});
    env.schedule(10s, [&env, leaver, holder] {
        env.cluster().host(holder).application().agent->dropLeaveMessage(env.name(leaver));
        env.beginCondition(CauseCode::StaleMember, {leaver});
    });
}
/// Makes one Serf agent miss user events, so that its state diverges from that of its peers. A
/// finding about any node counts as correct, because an agent that restarts lacks these events too.
void dropUserEvents(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    for (const HostId host : env.runningHosts()) {
        if (host != target) {
            env.cluster().host(host).application().agent->addUserEvents(100);
        }
    }
    env.beginCondition(CauseCode::StateDiverged, {});
}

void blockTransport(IncidentEnvironment& env, Transport transport, CauseCode cause) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    env.applyFault(Block{{target, kNoHost}, transport});
    env.beginCondition(cause, {target});
}
void blockUdp(IncidentEnvironment& env) {
    blockTransport(env, Transport::Datagram, CauseCode::UdpBlocked);
}
void blockTcp(IncidentEnvironment& env) {
    blockTransport(env, Transport::Stream, CauseCode::TcpBlocked);
}

void disableSubsystem(IncidentEnvironment& env, Disable::Subsystem part, CauseCode cause) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    env.applyFault(Disable{target, part});
    env.beginCondition(cause, {target});
}
void exhaustDescriptors(IncidentEnvironment& env) {
    disableSubsystem(env, Disable::Subsystem::Tcp, CauseCode::FdExhaustion);
}
void stallGossip(IncidentEnvironment& env) {
    disableSubsystem(env, Disable::Subsystem::Gossip, CauseCode::GossipStalled);
}

/// Restarts the process every few seconds, each time under a new name.
void crashRepeatedly(IncidentEnvironment& env, HostId target, int time) {
    Restart restart{target};
    restart.nodeName = env.name(target) + "-" + std::to_string(time);
    env.applyFault(restart);
    env.schedule(Latency::uniform(8s, 15s).draw(env.random()),
                 [&env, target, time] { crashRepeatedly(env, target, time + 1); });
}
void startCrashLoop(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    crashRepeatedly(env, target, 1);
    // Accept a crash loop finding about any node name (empty list), because the node gets a new
    // name with every restart.
    env.beginCondition(CauseCode::CrashLoop, {});
}

void restartWithAdvertiseAddress(IncidentEnvironment& env, HostId host,
                                 const base::Endpoint& address) {
    Restart restart{host};
    restart.advertiseAddress = address;
    env.markAffected(host);
    env.applyFault(restart);
}

/// Forwards TCP connections for one address to each of two hosts in turn.
void alternatePortForwarding(IncidentEnvironment& env, base::Endpoint address, HostId current,
                             HostId other) {
    env.cluster().forwardPort(address, current);
    env.schedule(Latency::uniform(2s, 6s).draw(env.random()), [&env, address, current, other] {
        alternatePortForwarding(env, address, other, current);
    });
}
void shareAddress(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    const HostId other = env.pickHost();
    const base::Endpoint address = env.cluster().host(target).address();
    env.markAffected(target);
    restartWithAdvertiseAddress(env, other, address);
    alternatePortForwarding(env, address, other, target);
    env.beginCondition(CauseCode::DuplicateAddress, {target, other});
}

/// Gives the poller a seed address that alternates between two members.
void addLoadBalancer(IncidentEnvironment& env) {
    const base::Endpoint frontend{base::IpAddress::v4(192, 0, 2, 50), kSimPort};
    alternatePortForwarding(env, frontend, env.pickHost(), env.pickHost());
    env.seeds = {frontend.toString()};
}
void injectLoadBalancer(IncidentEnvironment& env) {
    env.beginCondition(CauseCode::LoadBalancer, {});
}

void swapAddresses(IncidentEnvironment& env) {
    const HostId host = env.pickHost();
    const HostId other = env.pickHost();
    const base::Endpoint first = env.cluster().host(host).address();
    restartWithAdvertiseAddress(env, host, env.cluster().host(other).address());
    restartWithAdvertiseAddress(env, other, first);
    env.beginCondition(CauseCode::SwappedAddresses, {host, other});
}

/// Simulates NAT. Traffic to the node's advertised address reaches the node, but the node's replies
/// have a different source address.
void hideBehindNat(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    const base::Endpoint outer{base::IpAddress::v4(198, 51, 100, 7), kSimPort};
    env.cluster().forwardPort(outer, target);
    restartWithAdvertiseAddress(env, target, outer);
    env.beginCondition(CauseCode::BehindNat, {target});
}

void advertiseLoopback(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    restartWithAdvertiseAddress(env, target, {base::IpAddress::v4(127, 0, 0, 1), kSimPort});
    env.beginCondition(CauseCode::BadAdvertiseAddress, {target});
}

/// Gives two agents the same node ID, as if their disks were cloned from one image.
void assignDuplicateId(ClusterOptions& options, base::Random&) {
    options.meta = [](HostId host) {
        const HostId image = host == kPreparedHost + 1 ? kPreparedHost : host;
        char id[40];
        std::snprintf(id, sizeof id, "6ba7b810-9dad-11d1-80b4-%012u", image);
        return apps::encodeTagMap(
            {{"role", "node"}, {"dc", "dc1"}, {"vsn", "2"}, {"build", "1.17.0:abc"}, {"id", id}});
    };
}
void injectDuplicateId(IncidentEnvironment& env) {
    env.markAffected(kPreparedHost);
    env.markAffected(kPreparedHost + 1);
    env.beginCondition(CauseCode::DuplicateId, {kPreparedHost, kPreparedHost + 1});
}

/// Starts the nodes with empty member lists, so that the scenario can keep half of them from
/// joining the first host and form two separate clusters.
void configureUnjoinedNodes(ClusterOptions& options, base::Random&) {
    options.converged = false;
}
/// Joins one host to another, retrying in case of packet loss.
void joinWithRetry(IncidentEnvironment& env, HostId host, HostId other) {
    if (!env.cluster().host(host).node().find(env.name(other))) {
        env.applyFault(JoinHosts{host, {other}});
        env.schedule(2s, [&env, host, other] { joinWithRetry(env, host, other); });
    }
}
void formTwoClusters(IncidentEnvironment& env) {
    std::vector<HostId> second;
    for (auto id = static_cast<HostId>(env.cluster().size() / 2 + 1); id <= env.cluster().size();
         ++id) {
        second.push_back(id);
    }
    env.seeds = {env.cluster().host(1).address().toString()};
    // Exclude three nodes in each group from other faults, so that both groups keep at least that
    // size. The diagnosis reports a group as a separate cluster only if it has three or more nodes,
    // because two nodes could have been started manually.
    for (HostId nth = 0; nth < 3; ++nth) {
        env.reserveHost(1 + nth);
        env.reserveHost(second.back() - nth);
    }
    env.partitionGroup = second;
    env.applyFault(makeIsolatingPartition(second));
    for (const HostId host : second) {
        env.schedule(1s, [&env, host, last = second.back()] { joinWithRetry(env, host, last); });
    }
}
void mergeClusters(IncidentEnvironment& env) {
    env.applyFault(Partition{});
    joinWithRetry(env, 1, static_cast<HostId>(env.cluster().options().nodes));
    env.beginCondition(CauseCode::Merged, {});
}

void leaveAndKeepRunning(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    env.applyFault(LeaveGracefully{target, /*keepRunning=*/true});
    env.beginCondition(CauseCode::LeftButRunning, {target});
}

/// Returns the simulated endpoints that belong to the machine running Swimscope: the poller and, in
/// Join mode, Swimscope's own cluster node.
std::vector<HostId> localHosts(const IncidentEnvironment& env) {
    std::vector<HostId> hosts{kFirstAttachedId};
    if (const HostId node = env.cluster().find(std::string(kLocalNodeName)); node != kNoHost) {
        hosts.push_back(node);
    }
    return hosts;
}

/// Drops all traffic to and from the local host.
void disconnectLocalHost(IncidentEnvironment& env) {
    for (const HostId host : localHosts(env)) {
        env.applyFault(Block{{host, kNoHost}, Transport::Datagram});
        env.applyFault(Block{{host, kNoHost}, Transport::Stream});
    }
    env.connectionLost = true;
    env.beginCondition(CauseCode::ConnectionLost, {});
}

/// Makes the local firewall reject all outgoing traffic with an error.
void enableLocalFirewall(IncidentEnvironment& env) {
    for (const HostId host : localHosts(env)) {
        Block firewall{{host, kNoHost}};
        firewall.rejectLocally = true;
        env.applyFault(firewall);
    }
    env.connectionLost = true;
    env.beginCondition(CauseCode::LocalFirewall, {});
}

struct EquivalentCause {
    CauseCode actual;
    CauseCode diagnosed;
    /// Most capable access mode in which the two causes still produce the same symptoms. From least
    /// to most capable, the modes are TCP polling, polling with UDP pings, and joining.
    AccessMode maxMode;
};
/// Pairs of causes that cannot be distinguished from the available data.
constexpr EquivalentCause kEquivalents[] = {
    // In both cases the node accepts a TCP connection and never replies. Only a UDP ping
    // distinguishes the two causes.
    {CauseCode::GossipStalled, CauseCode::Hung, AccessMode::ObserveTcp},
    // The node suspects its peers because their UDP packets do not reach it, so both codes describe
    // the same fault.
    {CauseCode::FalseSuspicions, CauseCode::UdpBlocked, AccessMode::Join},
    // A node that raises false suspicions is eventually marked dead by its peers and then stops
    // receiving gossip. It then has the same symptoms as an isolated node.
    {CauseCode::FalseSuspicions, CauseCode::Isolated, AccessMode::ObserveTcp},
    {CauseCode::FalseSuspicions, CauseCode::Flapping, AccessMode::ObserveTcp},
};

}  // namespace

/// Each host is down for a few seconds. The restarts are spread over the whole incident.
void startRollingRestart(IncidentEnvironment& env) {
    const std::vector<HostId> hosts = env.availableHosts();
    for (const HostId host : hosts) {
        env.reserveHost(host);
        env.markAffected(host);
    }
    const auto turns = static_cast<std::int64_t>(std::max<std::size_t>(1, hosts.size()));
    const base::Duration pace = env.duration / turns;
    for (std::size_t i = 0; i < hosts.size(); ++i) {
        const base::Duration turn = pace * static_cast<std::int64_t>(i);
        const HostId host = hosts[i];
        env.schedule(turn, [&env, host] { env.applyFault(Kill{host}); });
        env.schedule(turn + std::min<base::Duration>(pace / 2, 6s), [&env, host] {
            env.applyFault(Restart{host, /*newAddress=*/false, std::nullopt});
        });
    }
    env.beginCondition(CauseCode::Restarting, hosts);
}

base::Bytes rotatedKey() {
    return base::Bytes(16, 2);
}

const std::vector<Scenario>& scenarios() {
    static const std::vector<Scenario> kScenarios = {
        {.cause = CauseCode::Dead, .inject = killNode},
        {.cause = CauseCode::Restarting,
         .inject = startRollingRestart,
         .minNodes = 8,
         .extraDelay = 20s},
        {.cause = CauseCode::Partition, .inject = partitionCluster, .minNodes = 4},
        {.cause = CauseCode::Isolated, .inject = isolateNode, .minNodes = 4},
        {.cause = CauseCode::ConnectionLost,
         .inject = disconnectLocalHost,
         .needsEarlyPolling = true},
        {.cause = CauseCode::LocalFirewall,
         .inject = enableLocalFirewall,
         .needsEarlyPolling = true},
        {.cause = CauseCode::FalseSuspicions,
         .inject = causeFalseSuspicions,
         .minNodes = 6,
         .configure = turnOffTcpPings},
        // The poller pings members one at a time, so detecting packet loss takes longer in larger
        // clusters. Keep the cluster small and allow extra time.
        {.cause = CauseCode::PacketLoss,
         .minMode = AccessMode::Observe,
         .inject = addPacketLoss,
         .minNodes = 4,
         .maxNodes = 12,
         .extraDelay = 40s},
        {.cause = CauseCode::LinkBroken,
         .minMode = AccessMode::Observe,
         .inject = breakLink,
         .minNodes = 4,
         .maxNodes = 16,
         .extraDelay = 60s},
        {.cause = CauseCode::LinkOneWay,
         .minMode = AccessMode::Observe,
         .inject = breakLinkOneWay,
         .minNodes = 4,
         .maxNodes = 16,
         .extraDelay = 60s},
        {.cause = CauseCode::UdpBlocked,
         .minMode = AccessMode::Observe,
         .inject = blockUdp,
         .extraDelay = 10s},
        {.cause = CauseCode::TcpBlocked, .minMode = AccessMode::Observe, .inject = blockTcp},
        {.cause = CauseCode::Hung, .inject = pauseNode},
        {.cause = CauseCode::FdExhaustion,
         .minMode = AccessMode::Observe,
         .inject = exhaustDescriptors},
        {.cause = CauseCode::GossipStalled, .inject = stallGossip},
        {.cause = CauseCode::Flapping, .inject = startFlapping, .minNodes = 4, .extraDelay = 60s},
        {.cause = CauseCode::CrashLoop, .inject = startCrashLoop, .extraDelay = 20s},
        {.cause = CauseCode::DuplicateAddress, .inject = shareAddress, .minNodes = 4},
        {.cause = CauseCode::LoadBalancer,
         .inject = injectLoadBalancer,
         .minNodes = 4,
         .setUp = addLoadBalancer,
         .presentFromStart = true,
         .extraDelay = 10s},
        {.cause = CauseCode::SwappedAddresses, .inject = swapAddresses, .minNodes = 4},
        {.cause = CauseCode::BehindNat, .minMode = AccessMode::Observe, .inject = hideBehindNat},
        {.cause = CauseCode::BadAdvertiseAddress, .inject = advertiseLoopback},
        {.cause = CauseCode::DuplicateName,
         .inject = injectDuplicateName,
         .setUp = addDuplicateName,
         .presentFromStart = true},
        {.cause = CauseCode::SimilarNames, .inject = addSimilarName},
        {.cause = CauseCode::DuplicateId,
         .inject = injectDuplicateId,
         .minNodes = 4,
         .configure = assignDuplicateId,
         .presentFromStart = true},
        {.cause = CauseCode::Merged,
         .inject = mergeClusters,
         .minNodes = 6,
         .configure = configureUnjoinedNodes,
         .setUp = formTwoClusters,
         .needsEarlyPolling = true},
        {.cause = CauseCode::StaleMember,
         .inject = dropLeaveMessage,
         .minNodes = 6,
         .configure = enableSerf,
         .extraDelay = 10s},
        {.cause = CauseCode::StaleLeaveIntent,
         .inject = addStaleLeaveIntent,
         .minNodes = 6,
         .configure = enableSerf},
        {.cause = CauseCode::LeftButRunning, .inject = leaveAndKeepRunning, .extraDelay = 10s},
        {.cause = CauseCode::PartlyEncrypted,
         .inject = sendPlaintext,
         .minNodes = 5,
         .configure = startEncryptionRollout},
        // To tell diverged Serf state from gossip that is still spreading, the diagnosis needs two
        // polls of every node with time in between. Allow extra time for this.
        {.cause = CauseCode::StateDiverged,
         .inject = dropUserEvents,
         .minNodes = 5,
         .configure = enableSerf,
         .extraDelay = 10s},
        {.cause = CauseCode::KeyMismatch,
         .inject = rotateKeyOnAllButOneNode,
         .minNodes = 5,
         .configure = enableEncryption},
        {.cause = CauseCode::SettingDiffers,
         .minMode = AccessMode::Observe,
         .inject = injectSettingMismatch,
         .minNodes = 4,
         .maxNodes = 30,
         .configure = setMismatchedTiming,
         .presentFromStart = true,
         .extraDelay = 130s},
        {.cause = CauseCode::VersionDiffers,
         .inject = injectVersionMismatch,
         .configure = setMismatchedVersion,
         .presentFromStart = true},
        {.cause = CauseCode::SlowLink,
         .minMode = AccessMode::Observe,
         .inject = addLinkLatency,
         .minNodes = 5,
         .extraDelay = 20s},
    };
    return kScenarios;
}

const Scenario* findScenario(CauseCode cause) {
    const auto found =
        std::find_if(scenarios().begin(), scenarios().end(),
                     [cause](const Scenario& scenario) { return scenario.cause == cause; });
    return found == scenarios().end() ? nullptr : &*found;
}

std::vector<CauseCode> acceptedCauses(CauseCode cause, AccessMode mode) {
    std::vector<CauseCode> names{cause};
    for (const EquivalentCause& item : kEquivalents) {
        if (item.actual == cause && mode <= item.maxMode) {
            names.push_back(item.diagnosed);
        }
    }
    return names;
}

}  // namespace swimscope::sim
