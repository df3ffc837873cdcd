#include "engine/session/live/fallback_ping_responder.h"

#include <array>
#include <atomic>
#include <cerrno>
#include <chrono>
#include <mutex>
#include <optional>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

#include <poll.h>
#include <sys/eventfd.h>
#include <sys/socket.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "engine/base/random.h"
#include "engine/net/asio_address.h"
#include "engine/session/entropy.h"
#include "engine/session/limits.h"
#include "engine/swim/reply_address.h"
#include "engine/wire/packet_codec.h"

namespace swimscope::session {

namespace {

wire::Security cloneSecurity(const wire::Security& security) {
    auto keys = wire::Keyring::create(security.keyring.keys(), security.keyring.primary());
    return {keys ? *std::move(keys) : wire::Keyring(),
            security.label,
            security.skipInboundLabelCheck,
            security.verifyIncoming,
            security.verifyOutgoing,
            security.protocolVersion};
}

bool isReadable(int descriptor, int timeoutMs) {
    pollfd request{descriptor, POLLIN, 0};
    return ::poll(&request, 1, timeoutMs) > 0;
}

/// Arms the timer so that its descriptor becomes readable after `time`.
void setTimer(int timer, base::Duration time) {
    const auto seconds = std::chrono::floor<std::chrono::seconds>(time);
    const itimerspec once{{}, {seconds.count(), std::chrono::nanoseconds(time - seconds).count()}};
    ::timerfd_settime(timer, 0, &once, nullptr);
}

/// Owns the file descriptor that the system call `call` returned. Throws if the call failed.
struct OwnedDescriptor {
    OwnedDescriptor(int result, const char* call) : fd(result) {
        if (fd < 0) {
            throw std::system_error(errno, std::generic_category(), call);
        }
    }
    OwnedDescriptor(const OwnedDescriptor&) = delete;
    OwnedDescriptor& operator=(const OwnedDescriptor&) = delete;
    ~OwnedDescriptor() { ::close(fd); }

    const int fd;
};

}  // namespace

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
          security(cloneSecurity(initialSecurity)) {
        setTimer(wakeTimer.fd, base::Duration(1));
        thread = std::thread([this] { run(); });
    }

    void run();
    /// Waits until `descriptor` is readable. Returns false if the responder is stopped first.
    bool waitReadable(int descriptor) const;
    bool isEngineHung() const;
    bool receivePacket();
    void forwardToEngine(const base::Endpoint& endpoint, base::BytesView bytes);
    void onMessage(wire::MessageType type, base::BytesView body) override;
    void onPacketFault(wire::PacketFault, const base::LocalizedText&, base::BytesView) override {}
    void sendAck(const base::Endpoint& to, std::uint32_t seqNo);

    net::Loop& loop;
    const int socket;
    const OwnedDescriptor stopEvent{eventfd(0, EFD_CLOEXEC), "eventfd"};
    /// Timer that wakes the helper thread. Its descriptor is readable except while a sleepFor()
    /// period is running.
    const OwnedDescriptor wakeTimer{::timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC),
                                    "timerfd_create"};
    const Node node;
    const std::shared_ptr<PacketHandoff> handover;

    /// Used only by the helper thread.
    std::array<std::uint8_t, wire::kMaxDatagram> buffer{};
    asio::ip::udp::endpoint from;
    /// A legitimate ping never decompresses to more than the maximum packet size.
    wire::PacketDecoder decoder{wire::kMaxDatagram};
    wire::Scratch scratch;
    base::Random random{randomSeed()};

    std::mutex mutex;
    wire::Security security;
    std::thread thread;
};

bool FallbackPingResponder::Impl::waitReadable(int descriptor) const {
    std::array<pollfd, 2> request{{{descriptor, POLLIN, 0}, {stopEvent.fd, POLLIN, 0}}};
    ::poll(request.data(), request.size(), -1);
    return request[1].revents == 0;
}

void FallbackPingResponder::Impl::run() {
    while (waitReadable(wakeTimer.fd) && waitReadable(socket) &&
           !isReadable(stopEvent.fd, static_cast<int>(kEngineStallThreshold.count()))) {
        while (!isEngineHung() && !isReadable(stopEvent.fd, 0) && receivePacket()) {
        }
    }
}

bool FallbackPingResponder::Impl::isEngineHung() const {
    const std::lock_guard lock(handover->mutex);
    return handover->since && Clock::now() - *handover->since > kMaxFallbackTime;
}

/// Reads and handles one packet. Returns false if none is waiting.
bool FallbackPingResponder::Impl::receivePacket() {
    auto length = static_cast<socklen_t>(from.capacity());
    const ssize_t size =
        ::recvfrom(socket, buffer.data(), buffer.size(), MSG_DONTWAIT, from.data(), &length);
    if (size < 0) {
        // Errors other than EAGAIN and EBADF were caused by an earlier packet, for example through
        // ICMP. More packets may be waiting, so keep reading.
        return errno != EAGAIN && errno != EBADF;
    }
    from.resize(length);
    const base::BytesView bytes(buffer.data(), static_cast<std::size_t>(size));
    {
        const std::lock_guard lock(mutex);
        decoder.decode(bytes, security, *this);
    }
    forwardToEngine(net::fromAsio(from), bytes);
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
    if (!ping || (!ping->node.empty() && ping->node != node.name) ||
        (node.namesRequired && ping->sourceNode.empty())) {
        return;
    }
    sendAck(swim::replyAddress(ping->sourceAddr, ping->sourcePort, net::fromAsio(from)),
            ping->seqNo);
}

void FallbackPingResponder::Impl::sendAck(const base::Endpoint& to, std::uint32_t seqNo) {
    const auto address = net::toSocketFamily(to.ip, from.address().is_v6());
    if (!address) {
        return;
    }
    wire::PacketOptions options;
    random.fill(options.nonce);
    const base::Bytes ack = wire::encoded(wire::Ack{seqNo, std::nullopt});
    const base::BytesView only(ack);
    const base::Bytes packet = wire::encodePacket({&only, 1}, security, options);
    const asio::ip::udp::endpoint endpoint(*address, to.port);
    ::sendto(socket, packet.data(), packet.size(), MSG_DONTWAIT, endpoint.data(),
             static_cast<socklen_t>(endpoint.size()));
}

FallbackPingResponder::FallbackPingResponder(net::Loop& loop, int udpSocket, Node node,
                                             const wire::Security& security, PacketHandler onPacket)
    : m_impl(std::make_unique<Impl>(loop, udpSocket, std::move(node), security,
                                    std::move(onPacket))) {}

FallbackPingResponder::~FallbackPingResponder() {
    eventfd_write(m_impl->stopEvent.fd, 1);
    m_impl->thread.join();
}

void FallbackPingResponder::sleepFor(base::Duration time) {
    setTimer(m_impl->wakeTimer.fd, time);
}

void FallbackPingResponder::setSecurity(const wire::Security& security) {
    const std::lock_guard lock(m_impl->mutex);
    wire::Security& current = m_impl->security;
    if (current.keyring.keys() != security.keyring.keys() ||
        current.verifyIncoming != security.verifyIncoming ||
        current.verifyOutgoing != security.verifyOutgoing) {
        current = cloneSecurity(security);
    }
}

}  // namespace swimscope::session
