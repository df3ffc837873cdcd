#pragma once

#include <algorithm>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "engine/common/base/check.h"
#include "engine/common/base/time.h"
#include "engine/monitor/capture/tap.h"
#include "engine/monitor/diagnosis/input/saved_history.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/session/live/live_engine.h"
#include "engine/simulator/sim/cluster/cluster.h"
#include "engine/simulator/sim/network/tcp_simulator.h"

namespace swimscope::session {

/// A host on a simulated network that runs a LiveEngine, as LiveDriver does on a real host. It has
/// one interface, which can be unplugged or renumbered, and it can be suspended.
class SimulatedHost final : public Environment {
public:
    explicit SimulatedHost(sim::Cluster& cluster, std::uint64_t seed = 1)
        : m_cluster(cluster), m_random(seed) {}

    /// Returns the default settings, with the keys and the label of the cluster and without seeds.
    LiveSettings makeSettings(AccessMode mode) const {
        LiveSettings settings;
        settings.mode = mode;
        settings.name = "swimscope";
        settings.acceptedRisks = events::listProgramRisks();
        settings.keys = m_cluster.options().security.keys;
        settings.label = m_cluster.options().security.label;
        return settings;
    }
    base::Status start(LiveSettings settings) {
        m_settings = settings;
        auto config = checkSettings(std::move(settings),
                                    {.history = std::exchange(context.history, {}),
                                     .formerPeers = std::exchange(context.formerPeers, {}),
                                     .tunePoller = withSeededNonces(context.tunePoller),
                                     .tuneNode = withSeededNonces(context.tuneNode)});
        if (!config) {
            return config.error();
        }
        config->isRemote = isRemote;
        m_engine = std::make_unique<LiveEngine>(now(), *std::move(config), *this);
        m_isInEngine = true;
        const base::Status status = m_engine->bind();
        m_isInEngine = false;
        if (status) {
            run([this] { m_engine->start(now()); });
        }
        return status;
    }
    swim::CommandId submit(SessionCommand command) {
        run([&] { m_engine->execute(now(), ++m_lastId, std::move(command)); });
        return m_lastId;
    }
    void restore(const diagnosis::HistoryRestored& history) {
        run([&] { m_engine->restore(now(), history); });
    }
    void finish() {
        run([this] { m_engine->finish(now()); });
    }
    bool isStarted() const { return m_engine != nullptr; }
    bool hasEnded() const { return m_engine->hasEnded(); }
    /// Returns the state from which a remote session would continue after a reconnection.
    SessionState sessionState() const { return m_engine->state(); }
    /// Passes an input to the session's analyzer.
    void apply(const diagnosis::Input& input) {
        run([&] { m_engine->analyzer().apply(now(), input); });
    }
    /// Returns the latest status. The reference is valid until the simulation continues.
    const diagnosis::ClusterStatus& status() const {
        base::check(m_engine->analyzer().checkInvariants());
        return m_engine->analyzer().status();
    }

    /// Applies a link fault, such as sim::SetLoss, to all current and future sockets of this host.
    /// `fault.links` is ignored.
    template <typename LinkFault>
    void addLinkFault(LinkFault fault) {
        m_linkFaults.push_back([fault](sim::HostId port) mutable {
            fault.links = {port};
            return sim::Fault(fault);
        });
        updateFirewall();
    }
    /// Applies sim::Heal to the cluster, and removes the link faults of this host.
    void healAll() {
        m_linkFaults.clear();
        m_separatedHosts.clear();
        applyFault(sim::Heal{});
        updateFirewall();
    }
    /// Blocks all traffic between the local node and `hosts`, replacing the previous set. The
    /// poller still reaches them. A sim::Partition does not apply to this host.
    void separateLocalNode(std::vector<sim::HostId> hosts) {
        blockLocalNode(false);
        m_separatedHosts = std::move(hosts);
        blockLocalNode(true);
    }

    /// Gives the interface a new address, or unplugs it. Open TCP connections fail.
    void setAddress(std::optional<base::IpAddress> ip) {
        m_ip = ip;
        if (m_engine) {
            run([this] {
                for (Socket* socket : m_sockets) {
                    socket->replug();
                }
                m_engine->drain(now());
            });
        }
    }
    const std::optional<base::IpAddress>& address() const { return m_ip; }
    /// Drops all UDP packets to and from this host.
    void setUdpBlocked(bool isBlocked) { m_isUdpBlocked = isBlocked; }
    /// Drops the UDP packets from one address to this host.
    void dropUdpFrom(base::Endpoint source) { m_droppedSource = source; }
    /// Stops the engine for `duration` while the cluster runs. The host wakes up with the address
    /// `ip`.
    void suspend(base::Duration duration, std::optional<base::IpAddress> ip) {
        m_isSuspended = true;
        updateFirewall();
        m_cluster.runFor(duration);
        m_isSuspended = false;
        m_armed.reset();
        setAddress(ip);
    }
    /// Drops all traffic to and from this host, while its interface stays up.
    void setCutOff(bool isCutOff) {
        m_isCutOff = isCutOff;
        updateFirewall();
    }
    /// Kills the session, and starts it again after `downtime` with its members and findings.
    void restart(base::Duration downtime) {
        context.history = diagnosis::saveHistory(status(), clocksAt(status().at).wall);
        crashAndStart(downtime, m_settings);
    }
    /// Kills the session and closes its sockets.
    void crash() {
        m_isSuspended = true;
        m_engine.reset();
    }
    /// Kills the session, and starts an unrelated one after `downtime`.
    void crashAndStart(base::Duration downtime, LiveSettings settings) {
        crash();
        m_cluster.runFor(downtime);
        m_isSuspended = false;
        m_armed.reset();
        base::check(static_cast<bool>(start(std::move(settings))));
    }
    bool hasLocalNode() const {
        return std::ranges::any_of(m_sockets, [](const Socket* open) { return open->isNode(); });
    }

    base::Result<std::unique_ptr<Transport>> openTransport(
        std::span<const base::Endpoint> listen) override {
        base::Endpoint at = listen.front();
        requestedBinds.push_back(at);
        at.port = at.port == 0 ? m_nextPort++ : at.port;
        const auto usesPort = [&at](const Socket* open) {
            return open->localEndpoint().port == at.port;
        };
        if (failsToBind || !at.ip.isV4() || std::ranges::any_of(m_sockets, usesPort)) {
            return base::Error{base::verbatim("address already in use")};
        }
        return std::unique_ptr<Transport>(std::make_unique<Socket>(*this, at));
    }
    std::unique_ptr<Transport> openClientTransport(io::StateMachine& machine) override {
        auto socket = std::make_unique<Socket>(*this, base::Endpoint{{}, m_nextPort++});
        socket->attach(machine, /*security=*/{}, /*involvesPoller=*/{});
        socket->start();
        return socket;
    }
    base::Result<std::shared_ptr<PeerTraffic>> startCapture(std::vector<base::Endpoint>) override {
        return base::Error{base::verbatim("The simulator has no capture")};
    }
    std::vector<base::IpAddress> interfaces() const override {
        const auto loopback = base::IpAddress::v4(127, 0, 0, 1);
        return m_ip ? std::vector{*m_ip, loopback} : std::vector{loopback};
    }
    std::optional<base::IpAddress> findRoute(const base::IpAddress&) const override { return m_ip; }
    ClockReading clocksAt(base::Instant time) const override {
        return {time, bootTime + time.time_since_epoch()};
    }
    base::Duration cpuTime() const override {
        return readCpuTime ? readCpuTime() : base::Duration();
    }
    std::uint64_t drawSeed() override { return m_random.next(); }
    recording::EntrySink* recorder() const override { return entrySink; }

    /// The hooks of all sessions, and the history of the next one.
    SessionContext context;
    /// Receives the events of the session. If it is not set, they are stored in `records`.
    std::function<void(const events::EventRecord&)> onRecord;
    std::deque<events::EventRecord> records;
    /// Receives the actions of the poller and the local node.
    std::function<void(const io::Action&)> onAction;
    /// Number of TCP connections that a local node has opened. A join starts with one.
    std::size_t nodeConnections = 0;
    /// The primary address of each attempt to bind. Only IPv4 addresses succeed.
    std::vector<base::Endpoint> requestedBinds;
    bool failsToBind = false;
    /// Wall time at which the simulation began.
    base::WallTime bootTime;
    /// The CPU clock. If it is not set, work takes no time.
    std::function<base::Duration()> readCpuTime;
    /// If set before start(), receives the recording of the session.
    recording::EntrySink* entrySink = nullptr;
    /// If set, the state machines are behind a tap, so the faults that select the local node do not
    /// apply.
    std::shared_ptr<capture::PacketQueue> packets;
    /// See SessionConfig::isRemote.
    bool isRemote = false;

private:
    class Socket;

    static bool isLocalNode(io::StateMachine* machine) {
        return dynamic_cast<app_protocols::AppNode*>(machine) != nullptr ||
               dynamic_cast<FaultInjector*>(machine) != nullptr;
    }

    /// A socket at one address of the host. The simulator cannot detach a state machine, so a port
    /// outlives its socket and then drops all traffic.
    struct Port final : io::StateMachine {
        explicit Port(SimulatedHost& owner) : host(owner) {}

        template <typename Input>
        void deliver(Input input) {
            if (machine != nullptr && !host.m_isSuspended) {
                input(*machine, host.now());
            }
        }
        void datagram(base::Instant, const base::Endpoint& from, base::BytesView bytes) override {
            if (!host.m_isUdpBlocked && from != host.m_droppedSource) {
                deliver([&](auto& to, auto time) { to.datagram(time, from, bytes); });
            }
        }
        void datagramFailed(base::Instant, const base::Endpoint& target,
                            const io::NetworkError& error) override {
            deliver([&](auto& to, auto time) { to.datagramFailed(time, target, error); });
        }
        void streamOpened(base::Instant, io::ExchangeId stream) override {
            deliver([&](auto& to, auto time) { to.streamOpened(time, stream); });
        }
        void streamAccepted(base::Instant, io::ExchangeId stream,
                            const base::Endpoint& from) override {
            deliver([&](auto& to, auto time) {
                streams.insert(stream.value);
                to.streamAccepted(time, stream, from);
            });
        }
        void streamData(base::Instant, io::ExchangeId stream, base::BytesView bytes) override {
            deliver([&](auto& to, auto time) { to.streamData(time, stream, bytes); });
        }
        void streamPayload(base::Instant, io::ExchangeId stream,
                           const io::PayloadRef& payload) override {
            deliver([&](auto& to, auto time) { to.streamPayload(time, stream, payload); });
        }
        void streamEnded(base::Instant, io::ExchangeId stream) override {
            deliver([&](auto& to, auto time) { to.streamEnded(time, stream); });
        }
        void streamFailed(base::Instant, io::ExchangeId stream,
                          const io::NetworkError& error) override {
            deliver([&](auto& to, auto time) {
                streams.erase(stream.value);
                to.streamFailed(time, stream, error);
            });
        }
        void resolved(base::Instant, io::ResolveId request, std::span<const base::Endpoint> found,
                      const base::LocalizedText& reason) override {
            deliver([&](auto& to, auto time) { to.resolved(time, request, found, reason); });
        }
        void expire(base::Instant) override {
            deliver([](auto& to, auto time) { to.expire(time); });
        }
        std::optional<base::Instant> deadline() const override {
            return machine && !host.m_isSuspended ? machine->deadline() : std::nullopt;
        }
        void takeActions(std::vector<io::Action>& out) override {
            out.clear();
            deliver([&](auto& from, auto) { from.takeActions(out); });
            for (const io::Action& action : out) {
                if (host.onAction) {
                    host.onAction(action);
                }
                if (const auto* open = std::get_if<io::OpenStream>(&action)) {
                    streams.insert(open->id.value);
                    host.nodeConnections += isLocalNode(machine) ? 1 : 0;
                } else if (const auto* close = std::get_if<io::CloseStream>(&action)) {
                    streams.erase(close->id.value);
                }
            }
            std::erase_if(out, [this](const io::Action& action) {
                return host.m_isUdpBlocked && std::holds_alternative<io::SendDatagram>(action);
            });
        }

        SimulatedHost& host;
        io::StateMachine* machine = nullptr;
        sim::HostId id = sim::kNoHost;
        std::set<std::uint64_t> streams;
    };

    class Socket final : public Transport {
    public:
        Socket(SimulatedHost& host, const base::Endpoint& bound) : m_host(host), m_bound(bound) {
            m_host.m_sockets.push_back(this);
        }
        ~Socket() override {
            std::erase(m_host.m_sockets, this);
            if (m_port != nullptr) {
                m_port->machine = nullptr;
                m_host.updateFirewall();
            }
        }

        /// Moves the socket to the host's current address.
        void replug() {
            if (m_port != nullptr) {
                for (const std::uint64_t stream : std::set(m_port->streams)) {
                    m_port->streamFailed({}, {stream}, sim::networkError(io::Failure::Reset));
                }
                m_port->machine = nullptr;
            }
            m_port = &m_host.m_ports.emplace_back(m_host);
            m_port->id = m_host.m_cluster.attach(
                *m_port, {m_host.m_ip.value_or(base::IpAddress::v4(127, 0, 0, 1)), m_bound.port},
                [&host = m_host] { host.run([&host] { host.m_engine->drain(host.now()); }); });
            m_port->machine = m_machine;
            m_host.updateFirewall();
            flush();
        }
        bool isNode() const { return m_isNode; }

        base::Endpoint localEndpoint() const override { return m_bound; }
        void attach(io::StateMachine& machine, std::function<const wire::Security&()> security,
                    PeerPredicate involvesPoller) override {
            m_isNode = isLocalNode(&machine);
            m_machine = &machine;
            if (m_host.packets && security) {
                m_machine = &m_tap.emplace(
                    machine, *m_host.packets,
                    capture::Tap::Sources{
                        std::move(security), [this] { return m_host.now(); },
                        [this] { return m_host.bootTime + m_host.now().time_since_epoch(); },
                        std::move(involvesPoller),
                        [this](capture::Packet& packet) {
                            return m_host.m_engine->inspectPacket(m_host.now(), packet);
                        }});
            }
        }
        void start() override { replug(); }
        void flush() override { m_host.m_cluster.drainActions(m_port->id); }
        bool hasOutboundStream(const base::Endpoint& from) const override {
            return from == m_host.m_cluster.addressOf(m_port->id);
        }
        bool isIdle() const override { return m_port->streams.empty(); }
        std::uint64_t droppedPackets() const override { return 0; }
        base::Status startFallbackResponder(const swim::Node&,
                                            std::optional<base::Bytes>) override {
            return {};
        }
        void pauseFallbackResponder(base::Duration) override {}

    private:
        SimulatedHost& m_host;
        const base::Endpoint m_bound;
        bool m_isNode = false;
        std::optional<capture::Tap> m_tap;
        io::StateMachine* m_machine = nullptr;
        Port* m_port = nullptr;
    };

    base::Instant now() const { return m_cluster.now(); }

    template <typename Options>
    static std::function<void(Options&)> withSeededNonces(std::function<void(Options&)> tune) {
        return [tune = std::move(tune)](Options& options) {
            options.nonceSource = wire::NonceSource::Seeded;
            if (tune) {
                tune(options);
            }
        };
    }

    void applyFault(const sim::Fault& fault) {
        base::check(static_cast<bool>(m_cluster.apply(fault)));
    }
    void block(sim::LinkSelector links, bool isBlocked) {
        for (const auto transport : {sim::Transport::Datagram, sim::Transport::Stream}) {
            applyFault(sim::Block{links, transport, isBlocked});
        }
    }
    void blockLocalNode(bool isBlocked) {
        for (const Port& port : m_ports) {
            for (const sim::HostId host : m_separatedHosts) {
                block({port.id, host},
                      isBlocked && dynamic_cast<app_protocols::AppNode*>(port.machine));
            }
        }
    }
    /// Cuts off the ports that are closed, unplugged or suspended, and applies the link faults.
    void updateFirewall() {
        for (const Port& port : m_ports) {
            block({port.id}, port.machine == nullptr || !m_ip || m_isSuspended || m_isCutOff);
            for (auto& makeFault : m_linkFaults) {
                applyFault(makeFault(port.id));
            }
        }
        blockLocalNode(true);
    }

    /// Passes an input to the engine, records the events and arms the timer.
    void run(const std::function<void()>& input) {
        if (m_isSuspended || std::exchange(m_isInEngine, true)) {
            return;
        }
        input();
        m_isInEngine = false;
        for (events::EventRecord& record : m_engine->takeEvents()) {
            if (onRecord) {
                onRecord(record);
            } else {
                records.push_back(std::move(record));
            }
        }
        const base::Instant due = std::max(m_engine->deadline(), now());
        if (std::exchange(m_armed, due) != due) {
            m_cluster.scheduleAt(due, [this, due] {
                if (m_armed == due) {
                    m_armed.reset();
                    run([this] { m_engine->expire(now()); });
                }
            });
        }
    }

    sim::Cluster& m_cluster;
    base::Random m_random;
    std::optional<base::IpAddress> m_ip = base::IpAddress::v4(10, 9, 0, 1);
    std::uint16_t m_nextPort = 40000;
    std::deque<Port> m_ports;
    std::vector<Socket*> m_sockets;
    std::vector<std::function<sim::Fault(sim::HostId)>> m_linkFaults;
    std::vector<sim::HostId> m_separatedHosts;
    bool m_isUdpBlocked = false;
    std::optional<base::Endpoint> m_droppedSource;
    LiveSettings m_settings;
    bool m_isCutOff = false;
    bool m_isSuspended = false;
    bool m_isInEngine = false;
    std::optional<base::Instant> m_armed;
    swim::CommandId m_lastId = 0;
    std::unique_ptr<LiveEngine> m_engine;
};

}  // namespace swimscope::session
