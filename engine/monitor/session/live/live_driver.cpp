#include "engine/monitor/session/live/live_driver.h"

#include <stdexcept>
#include <utility>

#include "engine/common/net/bound_socket.h"
#include "engine/common/net/driver.h"
#include "engine/common/net/local_address.h"
#include "engine/common/platform/process.h"
#include "engine/monitor/capture/tap.h"
#include "engine/monitor/session/host/address_choice.h"
#include "engine/monitor/session/host/entropy.h"
#include "engine/monitor/session/host/peer_traffic.h"
#include "engine/monitor/session/live/fallback_ping_responder.h"

namespace swimscope::session {

namespace {

class SocketTransport final : public Transport {
public:
    SocketTransport(net::Loop& loop, std::unique_ptr<net::Sockets> sockets, std::string resolvConf,
                    std::shared_ptr<capture::PacketQueue> packets, LiveEngine& engine,
                    std::function<void(base::Instant)> onDrained)
        : m_loop(loop),
          m_engine(engine),
          m_sockets(std::move(sockets)),
          m_resolvConf(std::move(resolvConf)),
          m_packets(std::move(packets)),
          m_onDrained(std::move(onDrained)) {
        if (!m_sockets->boundSockets().empty()) {
            m_endpoint = m_sockets->localEndpoint();
            m_udpSocket = m_sockets->boundSockets().front().udp.native_handle();
        }
    }

    base::Endpoint localEndpoint() const override { return m_endpoint; }
    void attach(io::StateMachine& machine, std::function<const wire::Security&()> security,
                PeerPredicate involvesPoller) override {
        m_machine = &machine;
        if (m_packets) {
            m_machine =
                &m_tap.emplace(machine, *m_packets,
                               capture::Tap::Sources{
                                   std::move(security), [this] { return m_loop.now(); },
                                   [this] { return m_loop.wallTime(); }, std::move(involvesPoller),
                                   [this](capture::Packet& packet) {
                                       return m_engine.inspectPacket(m_loop.now(), packet);
                                   },
                                   [this] { return m_engine.inspectsAllDatagrams(); }});
        }
        m_driver.emplace(m_loop, std::move(m_sockets), *m_machine, m_onDrained, m_resolvConf);
        m_driver->setConnectHandler([this](const base::Endpoint& source) {
            m_engine.addOwnConnection(m_loop.now(), source);
        });
    }
    void start() override { m_driver->start(); }
    void flush() override { m_driver->flush(); }
    bool hasOutboundStream(const base::Endpoint& from) const override {
        return m_driver->hasOutboundStream(from);
    }
    bool isIdle() const override { return m_driver->isIdle(); }
    std::uint64_t droppedPackets() const override { return m_driver->droppedPackets(); }
    base::Status startFallbackResponder(const swim::Node& node,
                                        std::optional<base::Bytes> ackPayload) override;
    void pauseFallbackResponder(base::Duration time) override {
        if (m_fallback) {
            m_fallback->sleepFor(time);
        }
    }

private:
    net::Loop& m_loop;
    LiveEngine& m_engine;
    base::Endpoint m_endpoint;
    int m_udpSocket = -1;
    std::unique_ptr<net::Sockets> m_sockets;
    const std::string m_resolvConf;
    const std::shared_ptr<capture::PacketQueue> m_packets;
    const std::function<void(base::Instant)> m_onDrained;
    std::optional<capture::Tap> m_tap;
    io::StateMachine* m_machine = nullptr;
    std::optional<net::Driver> m_driver;
    std::optional<FallbackPingResponder> m_fallback;
    bool m_fallbackFailed = false;
};

base::Status SocketTransport::startFallbackResponder(const swim::Node& node,
                                                     std::optional<base::Bytes> ackPayload) {
    if (m_fallback) {
        m_fallback->setSecurity(node.security());
        return {};
    }
    try {
        m_fallback.emplace(m_loop, m_udpSocket,
                           FallbackPingResponder::Node{node.options().name, std::move(ackPayload)},
                           node.security(),
                           [this](const base::Endpoint& from, base::BytesView bytes) {
                               m_machine->datagram(m_loop.now(), from, bytes);
                               flush();
                           });
    } catch (const std::runtime_error& error) {
        if (!m_fallbackFailed) {
            m_fallbackFailed = true;
            return base::Error{
                base::phrase("Cannot start the thread that responds to pings under load: {0}",
                             std::string(error.what()))};
        }
    }
    return {};
}

/// Returns the only sink that is set, `both` if both are set, or null.
recording::EntrySink* selectSink(recording::EntrySink* first, recording::EntrySink* second,
                                 recording::EntrySink* both) {
    if (first && second) {
        return both;
    }
    return first ? first : second;
}

}  // namespace

LiveDriver::LiveDriver(net::Loop& loop, SessionConfig config, Sink sink)
    : m_loop(loop),
      m_resolvConf(config.settings.dnsConfig.empty() ? net::kResolvConf
                                                     : config.settings.dnsConfig),
      m_packets(config.context.packets),
      m_sink(std::move(sink)),
      m_recorder(config.settings.recording ? std::make_unique<Recorder>(*config.settings.recording)
                                           : nullptr),
      m_extraSink(config.context.entrySink),
      m_entrySink(selectSink(m_recorder.get(), m_extraSink.get(), this)),
      m_engine(loop.now(), std::move(config), *this),
      m_timer(loop) {}

void LiveDriver::run(const std::function<void(base::Instant)>& input) {
    // A transport calls back when the engine flushes it. The engine drains its events anyway.
    if (m_isInEngine) {
        return;
    }
    m_isInEngine = true;
    input(m_loop.now());
    if (auto notice = m_recorder ? m_recorder->takeNotice() : std::nullopt) {
        m_engine.notify(*std::move(notice));
    }
    m_isInEngine = false;
    for (events::EventRecord& record : m_engine.takeEvents()) {
        if (auto* metrics = std::get_if<events::NodeMetrics>(&record.event)) {
            metrics->dropped = m_dropped();
        }
        m_sink(std::move(record));
    }
    if (auto history = m_recorder ? m_recorder->takeJournalHistory() : std::nullopt) {
        const base::Instant now = m_loop.now();
        m_sink({0, now, clocksAt(now).wall, *std::move(history)});
    }
    if (const base::Instant deadline = m_engine.deadline(); deadline != m_armed) {
        m_armed = deadline;
        m_timer.cancel();
        m_timer.after(deadline - m_loop.now(), [this] {
            m_armed.reset();
            run([this](base::Instant now) { m_engine.expire(now); });
        });
    }
    if (m_onFinished && m_engine.hasEnded()) {
        std::exchange(m_onFinished, {})();
    }
}

void LiveDriver::start() {
    run([this](base::Instant now) { m_engine.start(now); });
}

void LiveDriver::execute(swim::CommandId id, SessionCommand command) {
    run([&](base::Instant now) { m_engine.execute(now, id, std::move(command)); });
}

void LiveDriver::restore(const diagnosis::HistoryRestored& history) {
    run([&](base::Instant now) { m_engine.restore(now, history); });
}

void LiveDriver::setPods(const diagnosis::PodsListed& pods) {
    run([&](base::Instant now) { m_engine.setPods(now, pods); });
}

void LiveDriver::finish(std::function<void()> done) {
    m_onFinished = std::move(done);
    run([this](base::Instant now) { m_engine.finish(now); });
}

base::Result<std::unique_ptr<Transport>> LiveDriver::openTransport(
    std::span<const base::Endpoint> listen) {
    auto sockets = net::Sockets::bind(m_loop, listen);
    if (!sockets) {
        return sockets.error();
    }
    return std::unique_ptr<Transport>(std::make_unique<SocketTransport>(
        m_loop, *std::move(sockets), m_resolvConf, m_packets, m_engine,
        [this](base::Instant) { run([this](base::Instant now) { m_engine.drain(now); }); }));
}

std::unique_ptr<Transport> LiveDriver::openClientTransport(io::StateMachine& machine) {
    auto transport = std::make_unique<SocketTransport>(
        m_loop, net::Sockets::makeEmpty(), m_resolvConf, /*packets=*/nullptr, m_engine,
        [this](base::Instant) { run([this](base::Instant now) { m_engine.drain(now); }); });
    transport->attach(machine, /*security=*/{}, /*involvesPoller=*/{});
    transport->start();
    return transport;
}

base::Result<std::shared_ptr<PeerTraffic>> LiveDriver::startCapture(
    std::vector<base::Endpoint> addresses) {
    return PeerTraffic::startTcpdump(std::move(addresses));
}

std::vector<base::IpAddress> LiveDriver::interfaces() const {
    return interfaceAddresses();
}

std::optional<base::IpAddress> LiveDriver::findRoute(const base::IpAddress& peer) const {
    return net::findSourceAddress(peer);
}

ClockReading LiveDriver::clocksAt(base::Instant now) const {
    // The engine may have been busy since `now`. That time must not look like a clock jump.
    return {now, m_loop.wallTime() - (m_loop.now() - now)};
}

base::Duration LiveDriver::cpuTime() const {
    return platform::threadCpuTime();
}

void LiveDriver::add(recording::Entry entry) {
    m_extraSink->add(entry);
    m_recorder->add(std::move(entry));
}

std::uint64_t LiveDriver::drawSeed() {
    return randomSeed();
}

}  // namespace swimscope::session
