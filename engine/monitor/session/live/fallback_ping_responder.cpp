#include "engine/monitor/session/live/fallback_ping_responder.h"

#include <array>
#include <cerrno>
#include <chrono>
#include <mutex>
#include <optional>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

#include "engine/common/io/contact_policy.h"
#include "engine/common/platform/network.h"
#include "engine/monitor/session/limits.h"
#include "engine/node/swim/reply_address.h"
#include "engine/node/wire/packet_codec.h"

namespace swimscope::session {

struct FallbackPingResponder::Impl final : wire::PacketSink {
    using Clock = std::chrono::steady_clock;

    /// Tracks the packets that are queued for the engine thread, and how long that thread has made
    /// no progress.
    struct PacketHandoff {
        explicit PacketHandoff(FallbackPingResponder::PacketHandler handler)
            : onPacket(std::move(handler)) {}

        const FallbackPingResponder::PacketHandler onPacket;
        std::mutex mutex;
        std::size_t bytes = 0;
        std::optional<Clock::time_point> since;
    };

    Impl(net::Loop& eventLoop, int udpSocket, Node localNode, const wire::Security& initialSecurity,
         PacketHandler onPacket)
        : loop(eventLoop),
          socket(udpSocket),
          node(std::move(localNode)),
          handover(std::make_shared<PacketHandoff>(std::move(onPacket))),
          security(initialSecurity) {
        if (!stopEvent.isValid() || !wakeTimer.isValid()) {
            throw std::system_error(errno, std::generic_category());
        }
        wakeTimer.start(base::Duration(1));
        thread = std::thread([this] { run(); });
    }

    void run();
    /// Waits until `descriptor` is readable. Returns false if the responder is stopped first.
    bool waitReadable(int descriptor) const;
    /// Returns true if the responder is stopped now or within `timeout`.
    bool waitForStop(base::Duration timeout) const;
    bool isEngineHung() const;
    bool receivePacket();
    void forwardToEngine(const base::Endpoint& endpoint, base::BytesView bytes);
    void onMessage(wire::MessageType type, base::BytesView body) override;
    void onPacketFault(wire::PacketFault, const base::LocalizedText&, base::BytesView) override {}
    void sendAck(const base::Endpoint& to, std::uint32_t seqNo);

    net::Loop& loop;
    const int socket;
    const platform::WakeupEvent stopEvent;
    /// Timer that wakes the helper thread. Its descriptor is readable except while a sleepFor()
    /// period is running.
    const platform::WakeupTimer wakeTimer;
    const Node node;
    const std::shared_ptr<PacketHandoff> handover;

    /// Used only by the helper thread.
    std::array<std::uint8_t, wire::kMaxDatagram> buffer{};
    base::Endpoint from;
    /// A legitimate ping never decompresses to more than the maximum packet size.
    wire::PacketDecoder decoder{wire::kMaxDatagram};
    wire::Scratch scratch;

    std::mutex mutex;
    wire::Security security;
    std::thread thread;
};

bool FallbackPingResponder::Impl::waitReadable(int descriptor) const {
    platform::waitReadable({descriptor, stopEvent.fd()});
    return !waitForStop({});
}

bool FallbackPingResponder::Impl::waitForStop(base::Duration timeout) const {
    return platform::waitReadable({stopEvent.fd()}, timeout);
}

void FallbackPingResponder::Impl::run() {
    while (waitReadable(wakeTimer.fd()) && waitReadable(socket) &&
           !waitForStop(kEngineStallThreshold)) {
        while (!isEngineHung() && !waitForStop({}) && receivePacket()) {
        }
    }
}

bool FallbackPingResponder::Impl::isEngineHung() const {
    const std::lock_guard lock(handover->mutex);
    return handover->since && Clock::now() - *handover->since > kMaxFallbackTime;
}

/// Reads and handles one packet. Returns false if none is waiting.
bool FallbackPingResponder::Impl::receivePacket() {
    const auto packet = platform::receivePacket(socket, buffer);
    if (!packet) {
        return false;
    }
    const base::IpAddress ip = *base::IpAddress::fromBytes(packet->address.bytes);
    from = {ip.withScopeId(packet->address.scopeId).unmapped(), packet->port};
    const base::BytesView bytes(buffer.data(), packet->size);
    {
        const std::lock_guard lock(mutex);
        decoder.decode(bytes, security, *this);
    }
    forwardToEngine(from, bytes);
    return true;
}

void FallbackPingResponder::Impl::forwardToEngine(const base::Endpoint& endpoint,
                                                  base::BytesView bytes) {
    {
        const std::lock_guard lock(handover->mutex);
        if (handover->bytes + bytes.size() > kMaxFallbackBytes) {
            return;
        }
        handover->bytes += bytes.size();
        handover->since = handover->since.value_or(Clock::now());
    }
    loop.post(
        [weak = std::weak_ptr<PacketHandoff>(handover), endpoint, copy = base::toBytes(bytes)] {
            if (const auto to = weak.lock()) {
                to->onPacket(endpoint, copy);
                const std::lock_guard lock(to->mutex);
                to->bytes -= copy.size();
                to->since = to->bytes > 0 ? std::optional(Clock::now()) : std::nullopt;
            }
        });
}

void FallbackPingResponder::Impl::onMessage(wire::MessageType type, base::BytesView body) {
    if (type != wire::MessageType::Ping) {
        return;
    }
    scratch.clear();
    const auto ping = wire::decodePing(body, scratch);
    if (!ping || (!ping->node.empty() && ping->node != node.name)) {
        return;
    }
    sendAck(swim::replyAddress(ping->sourceAddr, ping->sourcePort, from), ping->seqNo);
}

void FallbackPingResponder::Impl::sendAck(const base::Endpoint& to, std::uint32_t seqNo) {
    // The session's policy belongs to the engine thread, which sends any ack that is omitted here.
    io::ContactPolicy contacts;
    contacts.addResponder(from);
    if (!contacts.canContact(to)) {
        return;
    }
    const base::Bytes ack = wire::encoded(wire::Ack{seqNo, node.ackPayload});
    const base::BytesView only(ack);
    const base::Bytes packet = wire::encodePacket({&only, 1}, security, /*options=*/{});
    platform::sendPacket(socket, packet, {base::toBytes(to.ip.unmapped().bytes()), to.ip.scopeId()},
                         to.port);
}

FallbackPingResponder::FallbackPingResponder(net::Loop& loop, int udpSocket, Node node,
                                             const wire::Security& security, PacketHandler onPacket)
    : m_impl(std::make_unique<Impl>(loop, udpSocket, std::move(node), security,
                                    std::move(onPacket))) {}

FallbackPingResponder::~FallbackPingResponder() {
    m_impl->stopEvent.set();
    m_impl->thread.join();
}

void FallbackPingResponder::sleepFor(base::Duration time) {
    m_impl->wakeTimer.start(time);
}

void FallbackPingResponder::setSecurity(const wire::Security& security) {
    const std::lock_guard lock(m_impl->mutex);
    wire::Security& current = m_impl->security;
    if (current.keyring.keys() != security.keyring.keys() ||
        current.verifyIncoming != security.verifyIncoming ||
        current.verifyOutgoing != security.verifyOutgoing) {
        current = security;
    }
}

}  // namespace swimscope::session
