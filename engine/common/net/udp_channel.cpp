#include "engine/common/net/udp_channel.h"

#include <array>
#include <utility>

#include "engine/common/net/asio_address.h"
#include "engine/common/net/error_text.h"
#include "engine/common/net/limits.h"
#include "engine/common/platform/network.h"

namespace swimscope::net {

// Shared with the pending wait handler, which may run after the channel is destroyed.
struct UdpChannel::State {
    State(Loop& eventLoop, asio::ip::udp::socket udpSocket, Owner& channelOwner)
        : loop(eventLoop), socket(std::move(udpSocket)), owner(&channelOwner) {}

    Loop& loop;
    asio::ip::udp::socket socket;
    /// Null after the channel is destroyed.
    Owner* owner;
    bool v6 = false;
    /// True if bound to ::, which also carries IPv4 through mapped addresses.
    bool dualStack = false;
    std::array<std::uint8_t, kReceiveBuffer> buffer;
};

UdpChannel::UdpChannel(Loop& loop, asio::ip::udp::socket socket, Owner& owner)
    : m_state(std::make_shared<State>(loop, std::move(socket), owner)) {
    asio::error_code ignored;
    m_state->socket.non_blocking(true, ignored);
    const auto local = m_state->socket.local_endpoint(ignored).address();
    m_state->v6 = local.is_v6();
    m_state->dualStack = local.is_v6() && local.is_unspecified();
}

UdpChannel::~UdpChannel() {
    asio::error_code ignored;
    m_state->owner = nullptr;
    m_state->socket.close(ignored);
}

void UdpChannel::start() {
    waitForDatagrams(m_state);
}

void UdpChannel::poll() {
    const std::shared_ptr<State> state = m_state;
    receive(*state);
}

bool UdpChannel::canReach(const base::IpAddress& ip) const {
    return ip.isV4() ? !m_state->v6 || m_state->dualStack : ip.isV6() && m_state->v6;
}

std::uint64_t UdpChannel::droppedPackets() const {
    return platform::countDroppedPackets(m_state->socket.native_handle());
}

std::optional<io::NetworkError> UdpChannel::send(const base::Endpoint& to, base::BytesView bytes) {
    const auto address = toSocketFamily(to.ip, m_state->v6);
    if (!address) {
        return io::NetworkError{
            io::Failure::NoNetwork,
            base::phrase("{0} is not in the address family (IPv4 or IPv6) of the bind address",
                         to.toString())};
    }
    asio::error_code error;
    m_state->socket.send_to(asio::buffer(bytes.data(), bytes.size()), {*address, to.port}, 0,
                            error);
    if (!error) {
        return std::nullopt;
    }
    if (error == asio::error::would_block) {
        return io::NetworkError{io::Failure::Other, base::phrase("the send buffer is full")};
    }
    return toNetworkError(error);
}

void UdpChannel::waitForDatagrams(const std::shared_ptr<State>& state) {
    state->socket.async_wait(asio::ip::udp::socket::wait_read,
                             [state](const asio::error_code& error) {
                                 if (!error && state->owner) {
                                     receive(*state);
                                 }
                                 if (!error && state->owner) {
                                     waitForDatagrams(state);
                                 }
                             });
}

void UdpChannel::receive(State& state) {
    for (int count = 0; count < kDatagramsPerWakeUp; ++count) {
        asio::ip::udp::endpoint from;
        asio::error_code error;
        const std::size_t size =
            state.socket.receive_from(asio::buffer(state.buffer), from, 0, error);
        if (error == asio::error::would_block) {
            break;
        }
        if (error) {
            // Ignore ICMP errors caused by earlier packets and keep reading.
            continue;
        }
        state.owner->onDatagram(state.loop.now(), fromAsio(from), {state.buffer.data(), size});
        if (!state.owner) {
            return;
        }
    }
    state.owner->onDatagramBatchEnd();
}

}  // namespace swimscope::net
