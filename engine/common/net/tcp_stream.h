#pragma once

#include <deque>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include <asio/ip/tcp.hpp>
#include <asio/steady_timer.hpp>

#include "engine/common/base/bytes.h"
#include "engine/common/base/time.h"
#include "engine/common/io/exchange_id.h"
#include "engine/common/io/failure.h"

namespace swimscope::net {

/// One inbound or outbound TCP connection. The stream writes from a bounded queue, reads into the
/// owner's buffer and closes without losing data in flight. Pending Asio handlers keep the object
/// alive. No callbacks are made after the closure has been reported.
class TcpStream : public std::enable_shared_from_this<TcpStream> {
public:
    class Owner {
    public:
        virtual ~Owner() = default;
        virtual void streamOpened(TcpStream& stream) = 0;
        /// `bytes` is never empty and is valid only during the call.
        virtual void streamData(TcpStream& stream, base::BytesView bytes) = 0;
        virtual void streamEnded(TcpStream& stream) = 0;
        /// Reports an error, after streamClosed() has been called. Not called if the owner had
        /// already requested close().
        virtual void streamFailed(TcpStream& stream, const io::NetworkError& error) = 0;
        /// Called exactly once, when the socket is closed.
        virtual void streamClosed(TcpStream& stream) = 0;
        /// Called before each read until close(). Returns false to leave the data in the kernel
        /// until resumeReading() is called.
        virtual bool admitRead(TcpStream& stream) = 0;
        /// Called when input is waiting that admitRead() has refused.
        virtual void streamPaused(TcpStream& stream) = 0;
        /// Returns the buffer for the next read. It can be reused after streamData() returns.
        virtual std::span<std::uint8_t> readBuffer() = 0;
    };

    TcpStream(Owner& owner, io::ExchangeId id, asio::ip::tcp::socket socket);

    io::ExchangeId id() const { return m_id; }
    bool isClosed() const { return m_closed; }
    bool isClosing() const { return m_closing; }
    bool isPaused() const { return m_paused; }
    /// Returns the local endpoint.
    asio::ip::tcp::endpoint localEndpoint() const;

    void dial(const asio::ip::tcp::endpoint& to, base::Duration timeout);
    /// Prepares an already connected socket for use.
    void adopt();
    /// Starts reading. Must be called after adopt().
    void startReading();
    /// Continues reading if Owner::admitRead() has paused the stream.
    void resumeReading();
    /// Queues bytes for sending. Drops them if the stream is closing.
    void append(base::Bytes bytes);
    /// Flushes, shuts down the sending side and waits briefly for the peer to close. streamClosed()
    /// is the only later callback.
    void close();
    /// Returns true if the peer has sent data that is paused, or may still send its first data.
    bool isAwaitingInput() const;
    /// Like closeNow(), but sends a TCP reset, so that the peer's next write fails.
    void reset();
    /// Closes the socket immediately and reports `error`, unless close() was called before.
    void fail(const io::NetworkError& error);
    /// Like fail(), but deferred to the event loop.
    void failLater(io::NetworkError error);
    /// Closes the socket immediately without calling streamFailed().
    void closeNow();

private:
    void handleConnected();
    void read();
    bool readOnce();
    void pauseIfReadable();
    void flush();
    void finishClose();
    void expireAfter(base::Duration delay, io::NetworkError error);

    Owner& m_owner;
    const io::ExchangeId m_id;
    asio::ip::tcp::socket m_socket;
    asio::steady_timer m_timer;
    /// Incremented whenever the timer is set, so that stale expirations can be ignored.
    std::uint64_t m_timerGeneration = 0;
    /// Unsent data, including the entries of the write in progress.
    std::deque<base::Bytes> m_queue;
    std::size_t m_queuedBytes = 0;
    bool m_open = false;
    bool m_hasTraffic = false;
    bool m_paused = false;
    bool m_writing = false;
    bool m_peerEnded = false;
    bool m_closing = false;
    bool m_closed = false;
};

}  // namespace swimscope::net
