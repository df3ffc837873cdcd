#include "engine/simulator/sim/cluster/host_manager.h"

#include <algorithm>
#include <utility>

#include "engine/node/swim/membership/member_table.h"
#include "engine/simulator/sim/limits.h"

namespace swimscope::sim {

namespace {

/// Derives a well-separated random seed for each process from the cluster seed.
std::uint64_t deriveProcessSeed(std::uint64_t seed, HostId host, std::uint32_t generation) {
    base::Random random(seed ^ (std::uint64_t{host} << 32) ^
                        (std::uint64_t{generation} * 0x9e3779b9u));
    return random.next();
}

}  // namespace

HostManager::HostManager(const ClusterOptions& options, VirtualClock& clock,
                         VirtualTransport& transport, RunMonitor& monitor, GroundTruth& truth,
                         base::Random& random)
    : m_options(options),
      m_clock(clock),
      m_transport(transport),
      m_monitor(monitor),
      m_truth(truth),
      m_random(random),
      m_pools(std::make_shared<swim::SharedPools>(swim::IdentityPool::Retention::Always)),
      m_runner(clock, transport, monitor, random, *this) {
    m_pools->directTableExchange = options.inMemoryPushPull;
}

void HostManager::start() {
    for (std::size_t i = 0; i < std::min(m_options.nodes, kMaxHosts); ++i) {
        static_cast<void>(addHost({}, {}));
    }
    if (m_options.converged) {
        startConverged();
    } else {
        startCold();
    }
}

Host& HostManager::createProcess(HostId id) {
    Host& host = at(id);
    m_transport.network().attach(id, host.address());
    host.boot(deriveProcessSeed(m_options.seed, id, host.generation() + 1), m_pools);
    m_truth.host(id).markStarted();
    m_truth.host(id).nodeName = host.config().nodeName;
    return host;
}

void HostManager::startCold() {
    const auto count = static_cast<std::int64_t>(m_hosts.size());
    for (std::int64_t i = 0; i < count; ++i) {
        const auto id = static_cast<HostId>(i + 1);
        m_clock.scheduleAt(m_clock.now() + m_options.joinSpread * i / count, [this, id] {
            boot(id);
            if (id > 1) {
                sendCommand(id, swim::Join{{m_hosts.front()->address().toString()}},
                            kInternalJoinId);
            }
        });
    }
}

void HostManager::startConverged() {
    swim::MemberTable allMembers(m_pools);
    for (const auto& item : m_hosts) {
        const Host& host = *item;
        const swim::IdentityView identity{host.name(), host.address(), host.config().meta,
                                          host.config().options.versions};
        allMembers.insert(identity, /*incarnation=*/1, swim::State::Alive, m_clock.now(), m_random);
    }
    for (const auto& item : m_hosts) {
        Host& host = *item;
        createProcess(host.id());
        m_monitor.convergence().addConvergedParticipant(host.id(), host.name());
        for (std::size_t i = 0; m_options.simulateSerf && i < m_hosts.size(); ++i) {
            host.application().agent->addMember(m_hosts[i]->name(), m_hosts[i]->address());
        }
        host.node().start(m_clock.now(), allMembers);
        m_runner.drainOutput(host);
    }
    m_monitor.convergence().markConverged(m_clock.now());
}

void HostManager::onFaultApplied(const Fault& fault) {
    m_monitor.onFaultApplied(m_clock.now(), fault);
}

base::Result<HostId> HostManager::addHost(const std::string& name, const std::string& nodeName) {
    if (m_hosts.size() >= kMaxHosts) {
        return base::Error{base::phrase("a cluster supports at most {0} nodes", kMaxHosts)};
    }
    const auto id = static_cast<HostId>(m_hosts.size() + 1);
    HostConfig plan;
    plan.name = name.empty() ? m_options.hostName(id) : name;
    plan.nodeName = nodeName;
    plan.options = restrictToProtocol(m_options.optionsFor(id), m_options.protocol);
    plan.security = m_options.security;
    plan.agent = m_options.simulateSerf;
    if (m_options.hasKeyValueStore) {
        plan.store.emplace(swim::retransmitLimit(plan.options.retransmitMult, m_options.nodes));
    }
    if (m_options.meta) {
        plan.meta = m_options.meta(id);
    }
    m_truth.add(plan.name);
    m_monitor.convergence().addHost();
    m_hosts.push_back(
        std::make_unique<Host>(id, std::move(plan), makeSimAddress(++m_lastAddressNumber)));
    return id;
}

void HostManager::prepareRestart(const Restart& restart) {
    Host& host = at(restart.host);
    if (restart.newAddress) {
        m_transport.network().detach(host.address());
        host.setAddress(makeSimAddress(++m_lastAddressNumber));
    }
    if (restart.meta) {
        host.application().meta = *restart.meta;
    }
    host.setIdentity(restart.nodeName, restart.advertiseAddress);
}

void HostManager::boot(HostId id) {
    Host& host = createProcess(id);
    m_monitor.convergence().addParticipant(id, host.name(), m_clock.now());
    host.node().start(m_clock.now());
    m_runner.drainOutput(host);
}

void HostManager::terminate(HostId id) {
    Host& host = at(id);
    // End the connections while the process still counts as running, so that they can send resets.
    m_transport.streams().onProcessEnded(m_clock.now(), id);
    host.halt();
    m_truth.host(id).markStopped(m_clock.now());
    m_monitor.convergence().removeParticipant(id, m_clock.now());
}

void HostManager::joinAnyPeer(HostId id) {
    std::vector<HostId> peers;
    for (HostId other = 1; other <= size(); ++other) {
        if (other != id && m_truth.host(other).isActive()) {
            peers.push_back(other);
        }
    }
    if (!peers.empty()) {
        const HostId seed = peers[m_random.nextBelow(peers.size())];
        sendCommand(id, swim::Join{{at(seed).address().toString()}}, kInternalJoinId);
    }
}

void HostManager::sendCommand(HostId id, swim::Command command, swim::CommandId commandId) {
    Host& host = at(id);
    if (host.isRunning()) {
        host.node().submitCommand(m_clock.now(), commandId, std::move(command));
        m_runner.drainOutput(host);
    }
}

void HostManager::setPaused(HostId id, bool paused) {
    Host& host = at(id);
    if (host.isPaused() == paused) {
        return;
    }
    host.setPaused(paused);
    m_truth.host(id).paused = paused;
    if (!paused) {
        m_runner.processInbox(host);
        m_runner.runExpiredTimers(host);
    }
}

void HostManager::setInputDelay(HostId id, const Latency& delay) {
    at(id).setInputDelay(delay);
    m_runner.processInbox(at(id));
}

void HostManager::setBlocked(HostId id, bool blocked) {
    Host& host = at(id);
    if (host.isBlocked() == blocked) {
        return;
    }
    host.setBlocked(blocked);
    if (!blocked) {
        std::vector<io::Action> actions;
        actions.swap(host.outbox());
        for (io::Action& action : actions) {
            m_transport.performAction(id, action);
        }
        m_runner.processInbox(host);
    }
}

void HostManager::setLeaving(HostId id) {
    m_truth.host(id).leaving = true;
    m_monitor.convergence().removeParticipant(id, m_clock.now());
}

void HostManager::disable(HostId id, Disable::Subsystem part) {
    Host& host = at(id);
    const bool wasStalled = areTimersStalled(host);
    host.disabled = part;
    if (wasStalled && !areTimersStalled(host)) {
        m_runner.runExpiredTimers(host);
    }
}

void HostManager::heal(HostId id) {
    Host& host = at(id);
    host.setInputDelay({});
    setBlocked(id, false);
    if (host.isRunning()) {
        setPaused(id, false);
        disable(id, Disable::Subsystem::None);
        m_runner.processInbox(host);
    }
}

void HostManager::broadcast(const BroadcastText& message) {
    Host& host = at(message.host);
    auto& store = host.application().store;
    if (!store) {
        m_broadcastRelays[message.bytes] = {message.host};
        sendCommand(message.host, swim::Broadcast{message.bytes}, kInternalCommandId);
        return;
    }
    // An idle node skips its gossip ticks, and would otherwise send at once for a past tick.
    m_runner.runExpiredTimers(host);
    const KeyValueStore::Record record = store->write(base::asText(message.bytes));
    m_runner.drainOutput(host);
    if (!KeyValueStore::isOversized(record.pair)) {
        return;
    }
    for (const swim::Member& member : host.node().members()) {
        const bool isLive =
            member.state == swim::State::Alive || member.state == swim::State::Suspect;
        if (isLive && member.name() != host.node().options().name) {
            sendCommand(
                message.host,
                swim::SendReliable{std::string(member.name()), base::toBytes(record.encode())},
                kInternalCommandId);
        }
    }
}

base::Status HostManager::dropMessage(std::uint64_t serial) {
    return m_transport.dropMessage(serial);
}

void HostManager::schedule(base::Duration delay, std::function<void()> callback) {
    m_clock.scheduleAt(m_clock.now() + delay, std::move(callback));
}

void HostManager::onNodeEvent(Host& host, swim::Event& event) {
    if (auto& agent = host.application().agent) {
        agent->handleEvent(event);
        const auto* query = std::get_if<swim::MessageReceived>(&event);
        if (const auto response = query ? agent->answerAddressQuery(query->bytes) : std::nullopt) {
            schedule({}, [this, id = host.id(), response] {
                sendCommand(id, *response, kInternalCommandId);
            });
        }
        // A real Serf agent broadcasts a leave intent before it leaves, so its peers record it as
        // left even if memberlist declares it dead. The simulation does not send that message. To
        // get the same result, mark a dead member as left if it was leaving and could have reached
        // this agent.
        if (const auto* died = std::get_if<swim::NodeDied>(&event)) {
            const HostId deadHost = m_truth.find(died->member.name());
            if (deadHost != kNoHost && m_truth.host(deadHost).leaving &&
                m_transport.network().canReach(deadHost, host.id())) {
                agent->markLeft(std::string(died->member.name()));
            }
        }
    }
    m_monitor.recordEvent(m_clock.now(), host.id(), event);
    if (const auto* message = std::get_if<swim::MessageReceived>(&event);
        message != nullptr && host.application().store) {
        host.application().store->handleMessage(base::asText(message->bytes));
    } else if (message != nullptr && !m_broadcastRelays.empty()) {
        relayBroadcast(host.id(), *message);
    }
    if (const auto* result = std::get_if<swim::CommandResult>(&event);
        result != nullptr && result->id >= kInternalCommandId) {
        handleInternalCommandResult(host.id(), *result);
        return;
    }
    m_monitor.publishEvent(m_clock.now(), host.id(), std::move(event));
}

void HostManager::relayBroadcast(HostId id, const swim::MessageReceived& message) {
    const auto found = m_broadcastRelays.find(message.bytes);
    if (found == m_broadcastRelays.end() || !found->second.insert(id).second) {
        return;
    }
    const std::uint32_t generation = at(id).generation();
    m_clock.scheduleAt(m_clock.now(), [this, id, generation, bytes = message.bytes] {
        if (generationOf(id) == generation) {
            sendCommand(id, swim::Broadcast{bytes}, kInternalCommandId);
        }
    });
}

void HostManager::handleInternalCommandResult(HostId id, const swim::CommandResult& result) {
    const std::uint32_t generation = at(id).generation();
    if (result.id == kInternalLeaveId && result.final) {
        m_clock.scheduleAt(m_clock.now(), [this, id, generation] {
            if (generationOf(id) == generation) {
                terminate(id);
            }
        });
    }
    if (result.id != kInternalJoinId || !result.final || result.ok) {
        return;
    }
    m_clock.scheduleAt(m_clock.now() + kJoinRetry, [this, id, generation] {
        if (generationOf(id) == generation && m_truth.host(id).isActive()) {
            joinAnyPeer(id);
        }
    });
}

}  // namespace swimscope::sim
