#include "engine/common/net/tcp_stream.h"

#include <utility>

#include <asio/post.hpp>
#include <asio/write.hpp>

#include "engine/common/net/error_text.h"
#include "engine/common/net/limits.h"
#include "engine/common/net/open_socket.h"

namespace swimscope::net {

using asio::ip::tcp;

TcpStream::TcpStream(Owner& owner, io::ExchangeId id, tcp::socket socket)
    : m_owner(owner), m_id(id), m_socket(std::move(socket)), m_timer(m_socket.get_executor()) {}

tcp::endpoint TcpStream::localEndpoint() const {
    asio::error_code ignored;
    return m_socket.local_endpoint(ignored);
}

void TcpStream::dial(const tcp::endpoint& to, base::Duration timeout) {
    if (const asio::error_code error = openSocket(m_socket, to.protocol())) {
        failLater(toNetworkError(error));
        return;
    }
    expireAfter(timeout, {io::Failure::TimedOut, base::phrase("Connection timed out")});
    m_socket.async_connect(to, [self = shared_from_this()](const asio::error_code& error) {
        if (self->m_closed) {
            return;
        }
        self->m_timer.cancel();
        ++self->m_timerGeneration;
        if (error) {
            self->fail(toNetworkError(error));
        } else {
            self->handleConnected();
        }
    });
}

void TcpStream::adopt() {
    m_open = true;
    asio::error_code ignored;
    m_socket.set_option(tcp::no_delay(true), ignored);
    m_socket.non_blocking(true, ignored);
}

void TcpStream::handleConnected() {
    adopt();
    if (m_closing) {
        expireAfter(kFlushTimeout, {});
    } else {
        m_owner.streamOpened(*this);
    }
    if (!m_closed) {
        startReading();
        flush();
    }
}

void TcpStream::startReading() {
    m_socket.async_wait(tcp::socket::wait_read,
                        [self = shared_from_this()](const asio::error_code& error) {
                            if (!self->m_closed && !error) {
                                self->read();
                            }
                        });
}

void TcpStream::resumeReading() {
    if (m_paused) {
        m_paused = false;
        startReading();
    }
}

void TcpStream::read() {
    for (int i = 0; i < kReadsPerWakeUp; ++i) {
        if (!m_closing && !m_owner.admitRead(*this)) {
            pauseIfReadable();
            return;
        }
        if (!readOnce()) {
            return;
        }
    }
    startReading();
}

/// A stream without input waits for its peer, so it does not count as paused.
void TcpStream::pauseIfReadable() {
    std::uint8_t byte = 0;
    asio::error_code error;
    m_socket.receive(asio::buffer(&byte, 1), tcp::socket::message_peek, error);
    if (error == asio::error::would_block) {
        startReading();
    } else if (error && error != asio::error::eof) {
        fail(toNetworkError(error));
    } else {
        m_paused = true;
        m_owner.streamPaused(*this);
    }
}

/// Reads once. Returns false if no data is available or the stream has ended.
bool TcpStream::readOnce() {
    const std::span<std::uint8_t> bytes = m_owner.readBuffer();
    asio::error_code error;
    const std::size_t size = m_socket.read_some(asio::buffer(bytes.data(), bytes.size()), error);
    if (error == asio::error::would_block) {
        startReading();
        return false;
    }
    if (error == asio::error::eof) {
        m_peerEnded = true;
        if (m_closing) {
            finishClose();
        } else {
            m_owner.streamEnded(*this);
        }
        return false;
    }
    if (error) {
        fail(toNetworkError(error));
        return false;
    }
    m_hasTraffic = true;
    // After close(), incoming data is discarded.
    if (!m_closing) {
        m_owner.streamData(*this, bytes.first(size));
    }
    return !m_closed;
}

void TcpStream::append(base::Bytes bytes) {
    if (m_closing || bytes.empty()) {
        return;
    }
    if (m_queuedBytes + bytes.size() > kMaxQueuedPerStream) {
        failLater(
            {io::Failure::Other, base::phrase("send queue full (the peer is reading too slowly)")});
        return;
    }
    m_hasTraffic = true;
    m_queuedBytes += bytes.size();
    m_queue.push_back(std::move(bytes));
    flush();
}

void TcpStream::flush() {
    if (!m_open || m_writing || m_closed) {
        return;
    }
    if (m_queue.empty()) {
        if (m_closing) {
            finishClose();
        }
        return;
    }
    std::vector<asio::const_buffer> buffers;
    for (const base::Bytes& chunk : m_queue) {
        buffers.push_back(asio::buffer(chunk));
    }
    m_writing = true;
    asio::async_write(m_socket, buffers,
                      [self = shared_from_this(), chunks = std::ssize(buffers)](
                          const asio::error_code& error, std::size_t count) {
                          self->m_writing = false;
                          if (error) {
                              self->fail(toNetworkError(error));
                              return;
                          }
                          self->m_queuedBytes -= count;
                          self->m_queue.erase(self->m_queue.begin(),
                                              self->m_queue.begin() + chunks);
                          self->flush();
                      });
}

void TcpStream::close() {
    if (m_closing) {
        return;
    }
    m_closing = true;
    if (!m_open) {
        // Abort the connection attempt if there is nothing to send.
        if (m_queue.empty()) {
            closeNow();
        }
        return;
    }
    expireAfter(kFlushTimeout, {});
    flush();
}

/// Shuts down the sending side once the queue is empty. The socket is closed when the peer closes
/// or the linger time expires.
void TcpStream::finishClose() {
    if (!m_queue.empty()) {
        return;
    }
    asio::error_code error;
    m_socket.shutdown(tcp::socket::shutdown_send, error);
    if (error || m_peerEnded) {
        closeNow();
        return;
    }
    expireAfter(kLinger, {});
}

void TcpStream::expireAfter(base::Duration delay, io::NetworkError reason) {
    m_timer.expires_after(delay);
    // Asio cannot cancel a wait that has already expired, so an outdated handler may run without an
    // error code. The generation number detects that case.
    m_timer.async_wait([self = shared_from_this(), reason = std::move(reason),
                        round = ++m_timerGeneration](const asio::error_code& error) {
        if (!error && !self->m_closed && round == self->m_timerGeneration) {
            self->fail(reason);
        }
    });
}

void TcpStream::fail(const io::NetworkError& error) {
    if (m_closed) {
        return;
    }
    const auto self = shared_from_this();
    closeNow();
    if (!m_closing) {
        m_owner.streamFailed(*this, error);
    }
}

bool TcpStream::isAwaitingInput() const {
    return m_paused || (!m_hasTraffic && !m_peerEnded);
}

void TcpStream::reset() {
    asio::error_code ignored;
    m_socket.set_option(asio::socket_base::linger(/*enabled=*/true, /*timeout=*/0), ignored);
    closeNow();
}

void TcpStream::failLater(io::NetworkError error) {
    asio::post(m_socket.get_executor(),
               [self = shared_from_this(), error = std::move(error)] { self->fail(error); });
}

void TcpStream::closeNow() {
    if (m_closed) {
        return;
    }
    const auto self = shared_from_this();
    m_closed = true;
    asio::error_code ignored;
    m_timer.cancel();
    m_socket.close(ignored);
    m_owner.streamClosed(*this);
}

}  // namespace swimscope::net
