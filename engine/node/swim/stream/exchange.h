#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/base/time.h"
#include "engine/common/io/exchange_id.h"
#include "engine/node/swim/event.h"
#include "engine/node/swim/reliable_message.h"
#include "engine/node/wire/stream_codec.h"

namespace swimscope::swim {

/// State of one request and its optional response on a stream (protocol.md 2.4). Holds the decoder
/// for incoming data and the purpose of the stream. The owner performs all I/O.
class Exchange {
public:
    enum class Kind : std::uint8_t { Inbound, PushPull, TcpPing, UserMessage };

    static Exchange inbound(io::ExchangeId id, const base::Endpoint& from,
                            const wire::Security& security);
    /// `join` is the ID of the join that this exchange belongs to, or 0 for a periodic push/pull.
    static Exchange pushPull(io::ExchangeId id, const base::Endpoint& to, std::uint64_t join,
                             const wire::Security& security);
    static Exchange tcpPing(io::ExchangeId id, const base::Endpoint& to, std::uint32_t seqNo,
                            base::Bytes request, const wire::Security& security);
    static Exchange userMessage(io::ExchangeId id, const base::Endpoint& to, std::string node,
                                CommandId command, ReliableMessage message,
                                const wire::Security& security);

    io::ExchangeId id() const { return m_id; }
    Kind kind() const { return m_kind; }
    const base::Endpoint& peer() const { return m_peer; }
    CommandId commandId() const { return m_command; }
    std::uint64_t joinId() const { return m_join; }
    std::uint32_t seqNo() const { return m_seqNo; }
    /// Returns the expected name of the peer, or an empty string if it is unknown.
    const std::string& peerName() const { return m_node; }
    Exchange&& withPeerName(std::string_view node) && {
        m_node = std::string(node);
        return std::move(*this);
    }
    /// Returns true for an outbound push/pull that carries only the local node's entry. See
    /// PeerFilter::withholdsMemberList().
    bool isFiltered() const { return m_isFiltered; }
    void setFiltered(bool isFiltered) { m_isFiltered = isFiltered; }
    /// Valid only for Kind::UserMessage.
    const ReliableMessage& message() const { return *m_message; }
    /// Returns the ping of Kind::TcpPing.
    const base::Bytes& request() const { return m_request; }
    wire::StreamDecoder& decoder() { return *m_decoder; }
    const wire::StreamDecoder& decoder() const { return *m_decoder; }

    /// Returns the time at which dialing started. For an inbound stream, returns the time at which
    /// it was accepted plus the duration of its pauses.
    base::Instant startedAt() const { return m_startedAt; }
    void setStartedAt(base::Instant when) { m_startedAt = when; }
    /// Returns the time at which data was last received.
    base::Instant lastDataAt() const { return m_lastDataAt; }
    void setLastDataAt(base::Instant when) { m_lastDataAt = when; }
    /// Returns true for an inbound push/pull that counts against kMaxInboundPushPulls.
    bool isInboundPushPull() const { return m_isInboundPushPull; }
    void markInboundPushPull() { m_isInboundPushPull = true; }

    void setOpened() { m_opened = true; }
    bool isOpened() const { return m_opened; }

    /// Describes why the peer's message could not be decoded (see the table in protocol.md 2.4).
    /// Valid only after the decoder has failed.
    base::Phrase describeFault() const;
    /// Describes a connection failure or timeout.
    base::Phrase describeConnectionError(const base::LocalizedText& reason) const;

private:
    Exchange(Kind kind, io::ExchangeId id, const base::Endpoint& peer,
             const wire::Security& security);

    Kind m_kind;
    io::ExchangeId m_id;
    base::Endpoint m_peer;
    std::unique_ptr<wire::StreamDecoder> m_decoder;
    CommandId m_command = 0;
    std::uint64_t m_join = 0;
    std::uint32_t m_seqNo = 0;
    std::string m_node;
    std::optional<ReliableMessage> m_message;
    base::Bytes m_request;
    base::Instant m_startedAt{};
    bool m_opened = false;
    bool m_isFiltered = false;
    base::Instant m_lastDataAt{};
    bool m_isInboundPushPull = false;
};

}  // namespace swimscope::swim
