#pragma once

#include <string_view>

#include "engine/base/address.h"
#include "engine/base/bytes.h"
#include "engine/base/time.h"
#include "engine/io/exchange_id.h"
#include "engine/io/failure.h"
#include "engine/poller/activity.h"
#include "engine/wire/stream_codec.h"

namespace swimscope::poller {

/// Base class for one request on an outbound TCP connection. The destructor closes the connection.
class TcpRequest {
public:
    /// Starts connecting immediately, with `timeout` as the connect timeout. `name` is the expected
    /// node name.
    TcpRequest(PollerContext& context, const base::Endpoint& at, std::string_view name,
               base::Duration timeout)
        : m_context(context),
          m_address(at),
          m_stream(context.sender.open(at, timeout, name)),
          m_tcpOnly(context.knownMembers.isTcpOnly(at)) {}
    virtual ~TcpRequest() { close(); }
    TcpRequest(const TcpRequest&) = delete;
    TcpRequest& operator=(const TcpRequest&) = delete;

    io::ExchangeId stream() const { return m_stream; }
    /// Returns true if the peer accepted the connection.
    bool isConnectionAccepted() const { return m_accepted; }
    bool isDone() const { return m_done; }
    /// Returns true if the request uses dskit's TCP transport.
    bool isTcpOnly() const { return m_tcpOnly; }
    /// Returns the time at which data last arrived, or Instant::min() if none has.
    base::Instant lastReceivedAt() const { return m_lastReceivedAt; }

    void handleStreamOpened(base::Instant now) {
        if (m_accepted || m_done) {
            return;
        }
        m_accepted = true;
        if (m_tcpOnly) {
            m_context.sender.sendDskitStreamType(m_stream);
        }
        m_context.sender.sendLabel(m_stream);
        sendRequest(now);
    }
    void handleStreamData(base::Instant now, base::BytesView bytes) {
        if (m_accepted && !m_done) {
            m_lastReceivedAt = now;
            read(now, bytes);
        }
    }
    virtual void handleStreamEnded(base::Instant now) = 0;
    /// Handles a connection failure.
    void handleStreamFailed(base::Instant now, const io::NetworkError& error) {
        m_open = false;
        handleError(now, error);
    }
    virtual void expire(base::Instant now) = 0;
    virtual base::Instant deadline() const = 0;

protected:
    /// Sends the request. Called once the connection is established.
    virtual void sendRequest(base::Instant now) = 0;
    virtual void read(base::Instant now, base::BytesView bytes) = 0;
    virtual void handleError(base::Instant now, const io::NetworkError& error) = 0;

    PollerContext& context() { return m_context; }
    const PollerContext& context() const { return m_context; }
    const base::Endpoint& address() const { return m_address; }
    const wire::Security& requestSecurity() const {
        return m_context.peerSecurity.forRequests(m_address);
    }
    /// Records the encryption of a complete response. Returns true if the node rejected the
    /// request's encryption and another configured setting may work.
    bool recordEncryption(const wire::StreamDecoder& response) {
        m_context.contacts->addResponder(m_address);
        return m_context.peerSecurity.handleResponse(
            m_address, response.keyIndex(), std::holds_alternative<wire::Err>(response.message()));
    }
    /// Delays later polls if `response` expanded by more than kMaxFreeCompressionRatio.
    void chargeDecompression(const wire::StreamDecoder& response) {
        const std::size_t cost = response.decompressionBufferSize() / kMaxFreeCompressionRatio;
        if (cost > response.bytesReceived()) {
            m_context.budget.chargeTcp(m_lastReceivedAt, cost - response.bytesReceived());
        }
    }
    void finish() {
        m_done = true;
        close();
    }

private:
    void close() {
        if (m_open) {
            m_open = false;
            m_context.sender.close(m_stream);
        }
    }

    PollerContext& m_context;
    base::Endpoint m_address;
    io::ExchangeId m_stream;
    bool m_tcpOnly;
    bool m_open = true;
    bool m_accepted = false;
    bool m_done = false;
    base::Instant m_lastReceivedAt = base::Instant::min();
};

}  // namespace swimscope::poller
