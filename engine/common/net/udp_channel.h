#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include <asio/ip/udp.hpp>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/io/failure.h"
#include "engine/common/net/loop.h"

namespace swimscope::net {

/// Transfers packets between one UDP socket and its owner. Receives into a single reusable buffer
/// to avoid allocations, and reads a bounded batch per wake-up, because a wake-up costs more than a
/// read.
class UdpChannel {
public:
    class Owner {
    public:
        virtual ~Owner() = default;
        /// `bytes` is valid only during the call. The owner may destroy the channel in this
        /// callback.
        virtual void onDatagram(base::Instant now, const base::Endpoint& from,
                                base::BytesView bytes) = 0;
        /// Called after the last packet of a batch.
        virtual void onDatagramBatchEnd() = 0;
    };

    UdpChannel(Loop& loop, asio::ip::udp::socket socket, Owner& owner);
    ~UdpChannel();

    void start();
    /// Passes a batch of waiting packets to the owner without waiting for the event loop. Must not
    /// be called from the owner's callbacks.
    void poll();
    /// Returns true if the socket's address family can reach `ip`.
    bool canReach(const base::IpAddress& ip) const;
    /// Returns the number of packets that the kernel dropped for this socket because of a full
    /// buffer or a bad checksum. Returns 0 if the kernel does not report it.
    std::uint64_t droppedPackets() const;
    /// Sends a packet without blocking. Returns the error, or nullopt on success.
    std::optional<io::NetworkError> send(const base::Endpoint& to, base::BytesView bytes);

private:
    struct State;
    static void waitForDatagrams(const std::shared_ptr<State>& state);
    static void receive(State& state);

    std::shared_ptr<State> m_state;
};

}  // namespace swimscope::net
