#include "engine/common/net/driver.h"

#include <map>
#include <utility>
#include <vector>

#include "engine/common/net/bound_socket.h"
#include "engine/common/net/limits.h"
#include "engine/common/net/resolver.h"
#include "engine/common/net/shared_clock.h"
#include "engine/common/net/tcp_channel.h"
#include "engine/common/net/timer_set.h"
#include "engine/common/net/udp_channel.h"

namespace swimscope::net {

namespace {

std::vector<asio::ip::tcp::acceptor> takeAcceptors(Sockets& sockets) {
    std::vector<asio::ip::tcp::acceptor> acceptors;
    for (BoundSocket& bound : sockets.boundSockets()) {
        acceptors.push_back(std::move(bound.acceptor));
    }
    return acceptors;
}

}  // namespace

struct Driver::Impl final : UdpChannel::Owner, TcpChannel::Owner {
    Impl(Loop& eventLoop, std::unique_ptr<Sockets> sockets, io::StateMachine& stateMachine,
         std::function<void(base::Instant)> drainedCallback, const std::string& resolvConf)
        : loop(eventLoop),
          machine(stateMachine),
          onDrained(std::move(drainedCallback)),
          deadlineTimer(eventLoop),
          drainTimer(eventLoop),
          resolver(eventLoop, {resolvConf}, {kResolvConf}),
          tcpChannel(eventLoop, takeAcceptors(*sockets), *this) {
        for (BoundSocket& bound : sockets->boundSockets()) {
            withScopeId(bound.local);
            if (SharedClock* clock = loop.clock()) {
                clock->addUdpPort(bound.local.port);
            }
            udpChannels.push_back(std::make_unique<UdpChannel>(loop, std::move(bound.udp), *this));
        }
    }

    void onDatagram(base::Instant now, const base::Endpoint& from, base::BytesView bytes) override;
    void onDatagramBatchEnd() override {
        busyTime = {};
        armTimer();
    }
    bool canAccept() override { return !acceptCondition || acceptCondition(); }
    void onStreamOpened(io::ExchangeId id) override;
    void onStreamAccepted(io::ExchangeId id, const base::Endpoint& from) override;
    void onStreamData(io::ExchangeId id, base::BytesView bytes) override;
    void onStreamPaused(io::ExchangeId id) override;
    void onStreamEnded(io::ExchangeId id) override;
    void onStreamFailed(io::ExchangeId id, const io::NetworkError& error) override;

    /// Adds a scope ID (interface index) to a link-local IPv6 address that lacks one. memberlist
    /// messages carry no scope IDs, so the one from the most recent link-local address that had one
    /// is used.
    base::Endpoint withScopeId(base::Endpoint at);
    /// Completes an input from a stream or the timer, which began at `start`.
    void finishInput(base::Instant start);
    void drainAndArmTimer(base::Instant now);
    void drain(base::Instant now);
    void perform(base::Instant now, io::Action& action);
    void send(base::Instant now, const io::SendDatagram& datagram);
    void resolve(const io::Resolve& request);
    void armTimer();
    void expire();

    Loop& loop;
    io::StateMachine& machine;
    std::function<void(base::Instant)> onDrained;
    std::function<bool()> acceptCondition;
    std::function<void(const base::Endpoint&)> connectHandler;
    TimerSet deadlineTimer;
    TimerSet drainTimer;
    std::optional<base::Instant> armed;
    Resolver resolver;
    /// Packets are sent through the first channel that can reach the destination.
    std::vector<std::unique_ptr<UdpChannel>> udpChannels;
    TcpChannel tcpChannel;
    /// With a shared clock, the source ports of the inbound streams that have sent no data yet.
    std::map<io::ExchangeId, std::uint16_t> silentStreams;
    std::uint32_t lastScopeId = 0;
    std::vector<io::Action> actions;
    bool draining = false;
    /// Time spent on streams and timers since the last check for packets.
    base::Duration busyTime{};
};

void Driver::Impl::onDatagram(base::Instant now, const base::Endpoint& from,
                              base::BytesView bytes) {
    if (SharedClock* clock = loop.clock()) {
        clock->recordPacket(from.port);
    }
    machine.datagram(now, withScopeId(from), bytes);
    // Do not re-arm the timer for each packet. onDatagramBatchEnd() does that once after the last
    // packet of the batch.
    drain(now);
}

void Driver::Impl::onStreamOpened(io::ExchangeId id) {
    const base::Instant now = loop.now();
    if (connectHandler) {
        connectHandler(tcpChannel.findLocalAddress(id));
    }
    machine.streamOpened(now, id);
    finishInput(now);
}

void Driver::Impl::onStreamAccepted(io::ExchangeId id, const base::Endpoint& from) {
    const base::Instant now = loop.now();
    // The dialing thread may not have registered its port yet, but does so before it sends.
    if (loop.clock()) {
        silentStreams[id] = from.port;
    }
    machine.streamAccepted(now, id, withScopeId(from));
    finishInput(now);
}

void Driver::Impl::onStreamData(io::ExchangeId id, base::BytesView bytes) {
    const base::Instant now = loop.now();
    if (const auto silent = silentStreams.extract(id)) {
        loop.clock()->recordRequest(silent.mapped());
    }
    machine.streamData(now, id, bytes);
    finishInput(now);
}

void Driver::Impl::onStreamPaused(io::ExchangeId id) {
    const base::Instant now = loop.now();
    machine.streamPaused(now, id);
    finishInput(now);
}

void Driver::Impl::onStreamEnded(io::ExchangeId id) {
    const base::Instant now = loop.now();
    silentStreams.erase(id);
    machine.streamEnded(now, id);
    finishInput(now);
}

void Driver::Impl::onStreamFailed(io::ExchangeId id, const io::NetworkError& error) {
    const base::Instant now = loop.now();
    silentStreams.erase(id);
    machine.streamFailed(now, id, error);
    finishInput(now);
}

base::Endpoint Driver::Impl::withScopeId(base::Endpoint at) {
    if (at.ip.isV6() && at.ip.isLinkLocal()) {
        if (at.ip.scopeId() != 0) {
            lastScopeId = at.ip.scopeId();
        }
        at.ip = at.ip.withScopeId(lastScopeId);
    }
    return at;
}

void Driver::Impl::finishInput(base::Instant start) {
    drainAndArmTimer(start);
    busyTime += loop.now() - start;
    if (busyTime >= kMaxPacketDelay && !draining) {
        for (const auto& channel : udpChannels) {
            channel->poll();
        }
    }
}

void Driver::Impl::drainAndArmTimer(base::Instant now) {
    drain(now);
    armTimer();
}

/// Performs the state machine's pending I/O actions and calls `onDrained`. Repeats until no actions
/// remain, because the callback may submit new work.
void Driver::Impl::drain(base::Instant now) {
    if (draining) {
        return;
    }
    draining = true;
    for (int round = 0; round < kMaxDrainRounds; ++round) {
        machine.takeActions(actions);
        if (actions.empty() && round > 0) {
            break;
        }
        for (io::Action& action : actions) {
            perform(now, action);
        }
        if (onDrained) {
            onDrained(now);
        }
        if (round + 1 == kMaxDrainRounds) {
            drainTimer.after({}, [this] { drainAndArmTimer(loop.now()); });
        }
    }
    draining = false;
}

void Driver::Impl::perform(base::Instant now, io::Action& action) {
    if (auto* datagram = std::get_if<io::SendDatagram>(&action)) {
        send(now, *datagram);
    } else if (auto* open = std::get_if<io::OpenStream>(&action)) {
        tcpChannel.open(open->id, withScopeId(open->to), open->timeout);
        if (SharedClock* clock = loop.clock()) {
            clock->addTcpPort(tcpChannel.findLocalAddress(open->id).port);
        }
    } else if (auto* bytes = std::get_if<io::SendOnStream>(&action)) {
        tcpChannel.send(bytes->id, std::move(bytes->bytes));
    } else if (auto* close = std::get_if<io::CloseStream>(&action)) {
        silentStreams.erase(close->id);
        tcpChannel.close(close->id);
    } else if (auto* request = std::get_if<io::Resolve>(&action)) {
        resolve(*request);
    }
}

void Driver::Impl::send(base::Instant now, const io::SendDatagram& datagram) {
    UdpChannel* selected = udpChannels.front().get();
    for (const auto& channel : udpChannels) {
        if (channel->canReach(datagram.to.ip)) {
            selected = channel.get();
            break;
        }
    }
    const auto failure = selected->send(withScopeId(datagram.to), datagram.bytes);
    if (failure) {
        machine.datagramFailed(now, datagram.to, *failure);
    }
}

void Driver::Impl::resolve(const io::Resolve& request) {
    resolver.resolve(request.host, request.port,
                     [this, id = request.id](const std::vector<base::Endpoint>& addresses,
                                             const base::LocalizedText& reason) {
                         const base::Instant now = loop.now();
                         machine.resolved(now, id, addresses, reason);
                         drainAndArmTimer(now);
                     });
}

void Driver::Impl::armTimer() {
    const auto deadline = machine.deadline();
    if (deadline == armed) {
        return;
    }
    armed = deadline;
    deadlineTimer.cancel();
    if (deadline) {
        deadlineTimer.after(*deadline - loop.now(), [this] { expire(); });
    }
}

void Driver::Impl::expire() {
    armed.reset();
    const base::Instant now = loop.now();
    machine.expire(now);
    finishInput(now);
}

Driver::Driver(Loop& loop, std::unique_ptr<Sockets> sockets, io::StateMachine& machine,
               std::function<void(base::Instant)> onDrained, const std::string& resolvConf)
    : m_impl(std::make_unique<Impl>(loop, std::move(sockets), machine, std::move(onDrained),
                                    resolvConf)) {}

Driver::~Driver() = default;

void Driver::setAcceptCondition(std::function<bool()> condition) {
    m_impl->acceptCondition = std::move(condition);
}

void Driver::setConnectHandler(std::function<void(const base::Endpoint& source)> handler) {
    m_impl->connectHandler = std::move(handler);
}

void Driver::start() {
    for (const auto& channel : m_impl->udpChannels) {
        channel->start();
    }
    m_impl->tcpChannel.start();
    flush();
}

void Driver::stopListening() {
    m_impl->tcpChannel.stopListening();
}

bool Driver::isReceiving() const {
    return m_impl->tcpChannel.isReceiving();
}

void Driver::flush() {
    m_impl->drainAndArmTimer(m_impl->loop.now());
}

std::uint64_t Driver::droppedPackets() const {
    std::uint64_t lost = 0;
    for (const auto& channel : m_impl->udpChannels) {
        lost += channel->droppedPackets();
    }
    return lost;
}

bool Driver::hasOutboundStream(const base::Endpoint& from) const {
    return m_impl->tcpChannel.hasOutboundStream(from);
}

bool Driver::isIdle() const {
    return m_impl->tcpChannel.isIdle();
}

}  // namespace swimscope::net
