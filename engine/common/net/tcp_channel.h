#pragma once

#include <memory>
#include <string>
#include <vector>

#include <asio/ip/tcp.hpp>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/io/exchange_id.h"
#include "engine/common/io/failure.h"
#include "engine/common/net/loop.h"

namespace swimscope::net {

/// Accepts and opens TCP streams and transfers their data to and from the owner. The channel
/// assigns even IDs to accepted streams, and the caller assigns odd IDs to outbound ones. Owner
/// callbacks are never invoked from inside a call to the channel.
///
/// Under load, inbound data waits in the kernel instead of being refused, because a memberlist
/// sender closes its connection without reading and would never see a refusal. No connection is
/// accepted at kMaxInboundConnections or while the owner is busy. Beyond kInboundReadBudget,
/// streams that have used their allowance are read one at a time, and the oldest paused one is
/// next.
class TcpChannel {
public:
    class Owner {
    public:
        virtual ~Owner() = default;
        /// Returns false to leave new connections in the listen queue. While one is waiting, the
        /// call is repeated at least once per kAcceptBackoffMax.
        virtual bool canAccept() = 0;
        virtual void onStreamOpened(io::ExchangeId id) = 0;
        virtual void onStreamAccepted(io::ExchangeId id, const base::Endpoint& from) = 0;
        /// `bytes` is valid only during the call.
        virtual void onStreamData(io::ExchangeId id, base::BytesView bytes) = 0;
        /// Called when input waits for the read budget. See io::StateMachine::streamPaused().
        virtual void onStreamPaused(io::ExchangeId id) = 0;
        /// Called when the peer has closed its sending side.
        virtual void onStreamEnded(io::ExchangeId id) = 0;
        /// Called when the stream has failed and no longer exists.
        virtual void onStreamFailed(io::ExchangeId id, const io::NetworkError& error) = 0;
    };

    TcpChannel(Loop& loop, std::vector<asio::ip::tcp::acceptor> acceptors, Owner& owner);
    /// Closes all sockets immediately.
    ~TcpChannel();
    TcpChannel(const TcpChannel&) = delete;
    TcpChannel& operator=(const TcpChannel&) = delete;

    /// Starts accepting connections.
    void start();
    /// Admits no further connection. Those in the listen queue are still accepted, because their
    /// senders may have written a whole message. The listeners close once that queue is empty.
    void stopListening();
    /// Returns true if a listener is open, or an inbound stream that the owner has not closed.
    bool isReceiving() const;
    void open(io::ExchangeId id, const base::Endpoint& to, base::Duration timeout);
    /// Queues bytes for sending. Drops them if the stream has failed or been closed.
    void send(io::ExchangeId id, base::Bytes bytes);
    /// Closes a stream gracefully: flushes, shuts down the sending side and waits briefly for the
    /// peer to close. An inbound stream that is silent or paused is reset instead, because after a
    /// graceful close the late write of a slow sender would succeed.
    void close(io::ExchangeId id);
    /// Returns true if an outbound stream has the local address `from`.
    bool hasOutboundStream(const base::Endpoint& from) const;
    /// Returns the local address of an open stream.
    base::Endpoint findLocalAddress(io::ExchangeId id) const;
    /// Returns true if no stream is open, flushing or lingering.
    bool isIdle() const;

private:
    struct State;
    std::shared_ptr<State> m_state;
};

}  // namespace swimscope::net
