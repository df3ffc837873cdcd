#include "tests/studies/scenario.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <span>
#include <utility>

#include "engine/monitor/diagnosis/thresholds.h"
#include "engine/node/app_protocols/tags.h"
#include "tests/support/product_state.h"

namespace swimscope::sim {

namespace {

using diagnosis::CauseCode;
using namespace std::chrono_literals;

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
/// a single host would be diagnosed as an isolated node.
void partitionCluster(IncidentEnvironment& env) {
    std::vector<HostId> hosts = env.runningHosts();
    env.random().shuffle(std::span(hosts));
    for (const HostId pinned : {hosts[0], hosts[1], hosts.end()[-1], hosts.end()[-2]}) {
        env.reserveHost(pinned);
    }
    for (const HostId host : hosts) {
        env.markAffected(host);
    }
    const auto cut =
        hosts.begin() + static_cast<std::ptrdiff_t>(2 + env.random().nextBelow(hosts.size() - 3));
    hosts.erase(cut, hosts.end());
    env.partitionGroup = hosts;
    env.separate(hosts);
    env.beginCondition(CauseCode::Partition, {});
}

void isolateNode(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    env.partitionGroup = {target};
    env.separate({target});
    env.beginCondition(CauseCode::Isolated, {target});
}

/// Repeatedly isolates a node until most peers suspect it, and reconnects it before it is declared
/// dead. A node that all peers consider dead gets no more gossip and would stay isolated.
void runFlapCycle(IncidentEnvironment& env, HostId target) {
    const swim::Options& node = env.cluster().options().node;
    const base::Duration suspicion =
        swim::suspicionTimeout(node.suspicionMult, env.cluster().size(), node.probeInterval);
    env.separate({target});
    const std::size_t cut = env.beginSideEffect(CauseCode::Isolated, {target});
    env.schedule(2 * node.probeInterval + 3 * suspicion / 4, [&env, cut] {
        env.separate({});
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
    options.meta = [](HostId) { return app_protocols::encodeTagMap({{"role", "web"}}); };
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
void crashRepeatedly(IncidentEnvironment& env, HostId target) {
    Restart restart{target};
    restart.nodeName =
        env.name(target) + "-" + std::to_string(env.cluster().truth().host(target).generation);
    env.applyFault(restart);
    env.schedule(Latency::uniform(8s, 15s).draw(env.random()),
                 [=, &env] { crashRepeatedly(env, target); });
}
void startCrashLoop(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    // Accept a crash loop finding about any node name (empty list), because the node gets a new
    // name with every restart.
    env.beginCondition(CauseCode::CrashLoop, {});
    crashRepeatedly(env, target);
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
    env.beginSideEffect(CauseCode::AnotherName, {target, other});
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
    env.beginSideEffect(CauseCode::AnotherName, {host, other});
}

/// Simulates NAT. Traffic to the node's advertised address reaches the node, but the node's replies
/// have a different source address.
void hideBehindNat(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    const base::Endpoint outer{base::IpAddress::v4(198, 51, 100, 7), kSimPort};
    env.cluster().forwardPort(outer, target);
    restartWithAdvertiseAddress(env, target, outer);
    env.beginCondition(CauseCode::BehindNat, {target});
    // If the node is a seed, that address now acts as a port forward.
    env.beginSideEffect(CauseCode::LoadBalancer, {});
}

void advertiseLoopback(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    restartWithAdvertiseAddress(env, target, {base::IpAddress::v4(127, 0, 0, 1), kSimPort});
    env.beginCondition(CauseCode::BadAdvertiseAddress, {target});
}

constexpr HostId kConsulServer = 1;

/// Returns the metadata of a Consul agent that has the node ID of the host `image`.
base::Bytes encodeConsulTags(HostId host, HostId image) {
    char id[40];
    std::snprintf(id, sizeof id, "6ba7b810-9dad-11d1-80b4-%012u", image);
    app_protocols::Tags tags{
        {"role", "node"}, {"dc", "dc1"}, {"vsn", "2"}, {"build", "1.17.0:abc"}, {"id", id}};
    if (host == kConsulServer) {
        tags["role"] = "consul";
        tags["bootstrap"] = "1";
    }
    return app_protocols::encodeTagMap(tags);
}

/// Gives two Consul clients the same node ID, as if their disks were cloned from one image.
void assignDuplicateId(ClusterOptions& options, base::Random&) {
    options.meta = [](HostId host) {
        return encodeConsulTags(host, host == kPreparedHost + 1 ? kPreparedHost : host);
    };
}

/// The announcement of Consul's leader is a user event.
void announceLeader(IncidentEnvironment& env) {
    env.reserveHost(kConsulServer);
    for (const HostId host : env.runningHosts()) {
        if (auto& agent = env.cluster().host(host).application().agent) {
            agent->addUserEvents(1);
        }
    }
}

void injectDuplicateId(IncidentEnvironment& env) {
    announceLeader(env);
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
    env.separate(second);
    for (const HostId host : second) {
        env.schedule(1s, [&env, host, last = second.back()] { joinWithRetry(env, host, last); });
    }
}
/// The clusters first run for a while, because a merge of new processes looks like a scale-up.
constexpr int kProbesBeforeMerge = 120;
void mergeClusters(IncidentEnvironment& env) {
    env.schedule(kProbesBeforeMerge * env.cluster().options().node.probeInterval, [&env] {
        env.separate({});
        joinWithRetry(env, 1, static_cast<HostId>(env.cluster().options().nodes));
        env.beginCondition(CauseCode::Merged, {});
    });
}

void leaveAndKeepRunning(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    env.applyFault(LeaveGracefully{target, /*keepRunning=*/true});
    env.beginCondition(CauseCode::LeftButRunning, {target});
}

/// Drops all traffic to and from the local host.
void disconnectLocalHost(IncidentEnvironment& env) {
    env.applyObserverFault(Block{{}, Transport::Datagram});
    env.applyObserverFault(Block{{}, Transport::Stream});
    env.connectionLost = true;
    env.beginCondition(CauseCode::ConnectionLost, {});
}

/// Makes the local firewall reject all outgoing traffic with an error.
void enableLocalFirewall(IncidentEnvironment& env) {
    env.applyObserverFault(Block{.links = {}, .rejectLocally = true});
    env.connectionLost = true;
    env.beginCondition(CauseCode::LocalFirewall, {});
    env.beginSideEffect(CauseCode::ConnectionLost, {});
}

double drawModerateLoss(IncidentEnvironment& env) {
    return 0.15 + 0.15 * env.random().nextDouble();
}
void addLocalPacketLoss(IncidentEnvironment& env) {
    env.applyObserverFault(SetLoss{{}, drawModerateLoss(env)});
    env.beginCondition(CauseCode::LocalPacketLoss, {});
    // Pings and polls from this host do fail, so these symptoms are true of any node.
    env.beginSideEffect(CauseCode::Unresponsive, {});
    env.beginSideEffect(CauseCode::Unreachable, {});
}
void addNetworkPacketLoss(IncidentEnvironment& env) {
    for (const HostId host : env.runningHosts()) {
        env.markAffected(host);
    }
    env.applyFault(SetLoss{{}, drawModerateLoss(env)});
    env.beginCondition(CauseCode::NetworkPacketLoss, {});
}

/// Gives every node a long tag, so that a member list of five nodes exceeds one packet.
void padMetadata(ClusterOptions& options, base::Random&) {
    options.meta = [isSerf = options.simulateSerf](HostId) {
        const app_protocols::Tags tags{{"pad", std::string(300, 'x')}};
        return isSerf ? app_protocols::encodeTagMap(tags) : *app_protocols::encodeTagText(tags);
    };
}
void limitMtu(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    env.applyFault(SetMtu{{target}, 1000 + env.random().nextBelow(400)});
    env.beginCondition(CauseCode::Mtu, {target});
}
/// Limits a node to about the bandwidth that its probes need.
void limitRate(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    const double perInterval = 150 + 250 * env.random().nextDouble();
    const double interval = base::toSeconds(env.cluster().options().node.probeInterval);
    env.applyFault(SetRateLimit{{target}, static_cast<std::uint64_t>(perInterval / interval)});
    env.beginCondition(CauseCode::PacketLoss, {target}).acceptsSymptom = true;
}

/// Raises a node's round-trip time above the probe timeout. No packet is lost.
void slowDownNode(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    const base::Duration timeout = env.cluster().options().node.probeTimeout;
    const base::Duration delay =
        Latency::uniform(timeout * 6 / 10, timeout * 8 / 10).draw(env.random());
    env.applyFault(SetLatency{{target}, Latency::uniform(delay, delay + delay / 10)});
    env.beginCondition(CauseCode::SlowNode, {target});
}

void stallNode(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    const Latency phase = Latency::uniform(1s, 4s);
    env.applyFault(Stall{target, phase.draw(env.random()), phase.draw(env.random())});
    env.beginCondition(CauseCode::Stalls, {target});
}

/// Cuts all links between two groups of at least two nodes. One more node reaches both groups.
void partitionWithBridge(IncidentEnvironment& env) {
    std::vector<HostId> hosts = env.runningHosts();
    env.random().shuffle(std::span(hosts));
    for (const HostId host : hosts) {
        env.reserveHost(host);
        env.markAffected(host);
    }
    const std::size_t bridge = 2 + env.random().nextBelow(hosts.size() - 4);
    for (std::size_t left = 0; left < bridge; ++left) {
        for (std::size_t right = bridge + 1; right < hosts.size(); ++right) {
            env.applyFault(Cut{hosts[left], hosts[right]});
        }
    }
    env.beginCondition(CauseCode::PartialPartition, {});
}

/// Drops most packets of one node, so that its TCP connections often time out too.
void addHeavyLoss(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    env.applyFault(SetLoss{{target, kNoHost}, 0.45 + 0.1 * env.random().nextDouble()});
    env.beginCondition(CauseCode::PacketLoss, {target});
}

constexpr HostId kRackCount = 3;

void assignRacks(ClusterOptions& options, base::Random&) {
    options.meta = [isSerf = options.simulateSerf](HostId host) {
        const app_protocols::Tags tags{{"rack", "r" + std::to_string(host % kRackCount)}};
        return isSerf ? app_protocols::encodeTagMap(tags) : *app_protocols::encodeTagText(tags);
    };
}

/// Kills all available nodes of one rack.
void killRack(IncidentEnvironment& env) {
    std::vector<HostId> rack = env.availableHosts();
    std::erase_if(rack, [](HostId host) { return host % kRackCount != 0; });
    for (const HostId host : rack) {
        env.reserveHost(host);
        env.markAffected(host);
        env.applyFault(Kill{host});
    }
    env.beginCondition(CauseCode::Dead, rack);
}

/// Drops all traffic of one node, including that of the session.
void disconnectNode(IncidentEnvironment& env) {
    const HostId target = env.pickHost();
    env.markAffected(target);
    env.applyFault(Block{{target, kNoHost}, Transport::Datagram});
    env.applyFault(Block{{target, kNoHost}, Transport::Stream});
}

/// No member list can lead to a node whose advertise address is wrong.
void useAllNodesAsSeeds(IncidentEnvironment& env) {
    for (const HostId host : env.runningHosts()) {
        env.reserveHost(host);
        env.seeds.push_back(env.cluster().host(host).address().toString());
    }
}

/// Joins the host to the first host every 15 seconds, as Alertmanager does with its peers.
void rejoinPeriodically(IncidentEnvironment& env, HostId host) {
    env.applyFault(JoinHosts{host, {1}});
    env.schedule(15s, [&env, host] { rejoinPeriodically(env, host); });
}

void advertiseOnAll(IncidentEnvironment& env, base::IpAddress (*addressOf)(HostId)) {
    const std::vector<HostId> hosts = env.runningHosts();
    for (const HostId host : hosts) {
        env.applyFault(Kill{host});
    }
    for (const HostId host : hosts) {
        restartWithAdvertiseAddress(env, host, {addressOf(host), kSimPort});
        if (host != 1) {
            rejoinPeriodically(env, host);
        }
    }
    env.beginCondition(CauseCode::BadAdvertiseAddress, hosts);
}

void advertiseWrongNetwork(IncidentEnvironment& env) {
    advertiseOnAll(env, [](HostId host) {
        return base::IpAddress::v4(198, 51, 100, static_cast<std::uint8_t>(host));
    });
}

void advertiseLoopbackOnAll(IncidentEnvironment& env) {
    advertiseOnAll(env, [](HostId) { return base::IpAddress::v4(127, 0, 0, 1); });
}

/// With loss, TCP pings fail too and no refutation spreads, so the cluster really falls apart.
void removeLoss(ClusterOptions& options, base::Random&) {
    options.link.loss = 0;
}

/// Blocks UDP on every link between two nodes. Pings from this host still pass.
void blockUdpBetweenAll(IncidentEnvironment& env) {
    const std::vector<HostId> hosts = env.runningHosts();
    for (const HostId host : hosts) {
        env.reserveHost(host);
        env.markAffected(host);
        for (HostId peer = 1; peer < host; ++peer) {
            env.applyFault(Block{{host, peer}, Transport::Datagram});
        }
    }
    env.beginCondition(CauseCode::UdpBlocked, {});
}

void assignOneIdToAll(ClusterOptions& options, base::Random&) {
    options.meta = [](HostId host) { return encodeConsulTags(host, /*image=*/1); };
}

void injectDuplicateIdOnAll(IncidentEnvironment& env) {
    announceLeader(env);
    for (const HostId host : env.runningHosts()) {
        env.markAffected(host);
    }
    env.beginCondition(CauseCode::DuplicateId, {});
}

/// Injects different faults into two nodes.
void injectTwoFaults(IncidentEnvironment& env) {
    std::array faults{killNode,      pauseNode, isolateNode,  blockUdp, blockTcp,
                      addPacketLoss, limitMtu,  slowDownNode, stallNode};
    env.random().shuffle(std::span(faults.begin(), faults.end()));
    faults[0](env);
    faults[1](env);
}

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
}

void replaceNodes(IncidentEnvironment& env) {
    const auto count = std::min<std::int64_t>(std::ssize(env.availableHosts()), env.duration / 15s);
    for (std::int64_t i = 0; i < count; ++i) {
        Restart restart{env.pickHost()};
        restart.nodeName = "new-" + std::to_string(i + 1);
        env.markAffected(restart.host);
        const base::Duration turn = env.duration * i / count;
        env.schedule(turn, [&env, host = restart.host] { env.applyFault(Kill{host}); });
        env.schedule(turn + 4s, [&env, restart] { env.applyFault(restart); });
    }
}

base::Bytes rotatedKey() {
    return base::Bytes(16, 2);
}

const std::vector<Scenario>& scenarios() {
    constexpr const char* kNoSession = "no seed responds, so the endpoint check gives the result";
    static const std::vector<Scenario> kScenarios = {
        {.name = "dead", .inject = killNode, .blocksPolls = true, .producesSymptom = true},
        {.name = "partition", .inject = partitionCluster, .minNodes = 4, .producesSymptom = true},
        {.name = "isolated", .inject = isolateNode, .minNodes = 4, .producesSymptom = true},
        {.name = "connection-lost",
         .inject = disconnectLocalHost,
         .whyOnlyEarly = kNoSession,
         .producesSymptom = true},
        {.name = "local-firewall",
         .inject = enableLocalFirewall,
         .whyOnlyEarly = kNoSession,
         .producesSymptom = true},
        // The poller pings members one at a time, so detecting packet loss takes longer in larger
        // clusters. Keep the cluster small and allow extra time.
        {.name = "packet-loss",
         .minMode = AccessMode::Observe,
         .inject = addPacketLoss,
         .minNodes = 4,
         .maxNodes = 12,
         .extraDelay = 40s,
         .producesSymptom = true},
        {.name = "link-broken",
         .minMode = AccessMode::Observe,
         .inject = breakLink,
         .minNodes = 4,
         .maxNodes = 16,
         .extraDelay = 60s},
        {.name = "link-one-way",
         .minMode = AccessMode::Observe,
         .inject = breakLinkOneWay,
         .minNodes = 4,
         .maxNodes = 16,
         .extraDelay = 60s},
        {.name = "udp-blocked",
         .minMode = AccessMode::Observe,
         .inject = blockUdp,
         .extraDelay = 10s,
         .producesSymptom = true},
        {.name = "tcp-blocked",
         .minMode = AccessMode::Observe,
         .inject = blockTcp,
         .blocksPolls = true,
         .needsPoll = true,
         .producesSymptom = true},
        {.name = "hung", .inject = pauseNode, .blocksPolls = true, .producesSymptom = true},
        {.name = "fd-exhaustion",
         .minMode = AccessMode::Observe,
         .inject = exhaustDescriptors,
         .blocksPolls = true,
         .needsPoll = true,
         .producesSymptom = true},
        {.name = "gossip-stalled",
         .inject = stallGossip,
         .blocksPolls = true,
         .producesSymptom = true},
        {.name = "flapping", .inject = startFlapping, .minNodes = 4, .extraDelay = 60s},
        {.name = "crash-loop",
         .inject = startCrashLoop,
         .extraDelay = 20s,
         .producesSymptom = true},
        {.name = "duplicate-address",
         .inject = shareAddress,
         .minNodes = 4,
         .producesSymptom = true},
        {.name = "load-balancer",
         .inject = injectLoadBalancer,
         .minNodes = 4,
         .setUp = addLoadBalancer,
         .presentFromStart = true,
         .extraDelay = 10s},
        {.name = "swapped-addresses",
         .inject = swapAddresses,
         .minNodes = 4,
         .producesSymptom = true},
        {.name = "behind-nat", .minMode = AccessMode::Observe, .inject = hideBehindNat},
        // After a quick restart, the peers keep the old address, at which the node still acks.
        {.name = "bad-advertise-address",
         .inject = advertiseLoopback,
         .needsPoll = true,
         .producesSymptom = true},
        {.name = "duplicate-name",
         .inject = injectDuplicateName,
         .setUp = addDuplicateName,
         .presentFromStart = true},
        {.name = "similar-names", .inject = addSimilarName},
        {.name = "duplicate-id",
         .inject = injectDuplicateId,
         .minNodes = 4,
         .configure = assignDuplicateId,
         .presentFromStart = true},
        // Only reverse probes distinguish this merge from a scale-up.
        {.name = "merged",
         .minMode = AccessMode::Observe,
         .inject = mergeClusters,
         .minNodes = 6,
         .configure = configureUnjoinedNodes,
         .setUp = formTwoClusters,
         .whyOnlyEarly = "merged member lists do not show their origin",
         .extraDelay = kProbesBeforeMerge * 1s},
        {.name = "left-but-running", .inject = leaveAndKeepRunning, .extraDelay = 10s},
        {.name = "partly-encrypted",
         .inject = sendPlaintext,
         .minNodes = 5,
         .configure = startEncryptionRollout},
        // To tell diverged Serf state from gossip that is still spreading, the diagnosis needs two
        // polls of every node with time in between. Allow extra time for this.
        {.name = "state-diverged",
         .inject = dropUserEvents,
         .minNodes = 5,
         .configure = enableSerf,
         .extraDelay = 10s},
        {.name = "key-mismatch",
         .inject = rotateKeyOnAllButOneNode,
         .minNodes = 5,
         .configure = enableEncryption,
         .producesSymptom = true},
        {.name = "version-differs",
         .inject = injectVersionMismatch,
         .configure = setMismatchedVersion,
         .presentFromStart = true},
        {.name = "mtu",
         .minMode = AccessMode::Observe,
         .inject = limitMtu,
         .minNodes = 5,
         .configure = padMetadata,
         .blocksPolls = true,
         .extraDelay = 40s,
         .needsPoll = true,
         .producesSymptom = true},
        {.name = "slow-node",
         .minMode = AccessMode::Observe,
         .inject = slowDownNode,
         .minNodes = 4,
         .extraDelay = 20s,
         .producesSymptom = true},
        {.name = "stalls",
         .minMode = AccessMode::Observe,
         .inject = stallNode,
         .minNodes = 4,
         .extraDelay = 40s,
         .producesSymptom = true},
        {.name = "local-packet-loss",
         .minMode = AccessMode::Observe,
         .inject = addLocalPacketLoss,
         .minNodes = 4,
         .extraDelay = 40s},
        {.name = "network-packet-loss",
         .minMode = AccessMode::Observe,
         .inject = addNetworkPacketLoss,
         .minNodes = 4,
         .extraDelay = 40s,
         .producesSymptom = true},
        {.name = "partial-partition",
         .minMode = AccessMode::Observe,
         .inject = partitionWithBridge,
         .minNodes = 7,
         .maxNodes = 30,
         .extraDelay = 40s,
         .producesSymptom = true},
        {.name = "rate-limit",
         .minMode = AccessMode::Observe,
         .inject = limitRate,
         .minNodes = 5,
         .configure = padMetadata,
         .blocksPolls = true,
         .extraDelay = 40s},
        {.name = "heavy-loss",
         .minMode = AccessMode::Observe,
         .inject = addHeavyLoss,
         .minNodes = 5,
         .maxNodes = 12,
         .blocksPolls = true,
         .extraDelay = 40s},
        {.name = "rack-down",
         .inject = killRack,
         .minNodes = 12,
         .configure = assignRacks,
         .blocksPolls = true},
        {.name = "all-advertise-wrong",
         .minMode = AccessMode::Observe,
         .inject = advertiseWrongNetwork,
         .maxNodes = 6,
         .setUp = useAllNodesAsSeeds},
        {.name = "all-advertise-loopback",
         .inject = advertiseLoopbackOnAll,
         .maxNodes = 6,
         .setUp = useAllNodesAsSeeds},
        {.name = "all-udp-blocked",
         .minMode = AccessMode::Observe,
         .inject = blockUdpBetweenAll,
         .maxNodes = 12,
         .configure = removeLoss,
         .extraDelay = 20s},
        {.name = "all-duplicate-id",
         .inject = injectDuplicateIdOnAll,
         .minNodes = 4,
         .configure = assignOneIdToAll,
         .presentFromStart = true},
        {.name = "two-faults",
         .minMode = AccessMode::Observe,
         .inject = injectTwoFaults,
         .minNodes = 7,
         .maxNodes = 12,
         .configure = padMetadata,
         .blocksPolls = true,
         .extraDelay = 40s},
    };
    return kScenarios;
}

const std::vector<Scenario>& repeatableScenarios() {
    static const std::vector<Scenario> kRepeatable = [] {
        std::vector<Scenario> all{{.name = "link-down", .inject = disconnectNode, .minNodes = 4}};
        for (const char* name : {"dead",
                                 "hung",
                                 "fd-exhaustion",
                                 "gossip-stalled",
                                 "crash-loop",
                                 "stalls",
                                 "rack-down",
                                 "partition",
                                 "partial-partition",
                                 "isolated",
                                 "flapping",
                                 "link-broken",
                                 "link-one-way",
                                 "udp-blocked",
                                 "all-udp-blocked",
                                 "tcp-blocked",
                                 "mtu",
                                 "slow-node",
                                 "rate-limit",
                                 "packet-loss",
                                 "heavy-loss",
                                 "network-packet-loss",
                                 "local-packet-loss",
                                 "connection-lost",
                                 "local-firewall"}) {
            all.push_back(*findScenario(name));
        }
        return all;
    }();
    return kRepeatable;
}

const Scenario* findScenario(const std::string& name) {
    const auto found =
        std::find_if(scenarios().begin(), scenarios().end(),
                     [&name](const Scenario& scenario) { return scenario.name == name; });
    return found == scenarios().end() ? nullptr : &*found;
}

}  // namespace swimscope::sim
