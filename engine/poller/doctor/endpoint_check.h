#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/poller/activity.h"
#include "engine/poller/doctor/check_analysis.h"
#include "engine/wire/stream_codec.h"

namespace swimscope::poller {

/// One contact on the doctor's table: experiments on streams, one after the other as
/// nextCheckRequest() wants them, and pings beside them. Takes about Options::streamTimeout at the
/// worst, and one round trip where everything is well.
class EndpointCheck {
public:
    EndpointCheck(PollerContext& context, const CheckEndpoint& command);

    void begin(base::Instant now);
    /// Closes what is open.
    void cancel();

    /// True when it was meant for this one.
    bool handlePing(base::Instant now, const wire::Ping& handlePing);
    bool handleAck(base::Instant now, const wire::Ack& handleAck);
    bool handleSendError(base::Instant now, const base::Endpoint& to,
                         const io::NetworkError& error);
    bool handleOpened(base::Instant now, io::ExchangeId id);
    bool handleData(base::Instant now, io::ExchangeId id, base::BytesView bytes);
    bool handleEnded(base::Instant now, io::ExchangeId id);
    bool handleFailed(base::Instant now, io::ExchangeId id, const io::NetworkError& error);
    bool handleResolved(base::Instant now, io::ResolveId id,
                        std::span<const base::Endpoint> addresses,
                        const base::LocalizedText& reason);
    void expire(base::Instant now);
    std::optional<base::Instant> deadline() const;

    bool isDone() const { return m_done; }
    const EndpointCheckResult& result() const { return m_result; }

private:
    struct Connection {
        io::ExchangeId id;
        CheckRequest request;
        bool open = false;
        /// The codec is done with it, one way or the other.
        bool decoderDone = false;
        base::Instant startedAt{};
        base::Instant due{};
        /// Nobody may take longer, drop by drop.
        base::Instant hardDeadline{};
        RawCheckResponse raw;
        std::unique_ptr<wire::StreamDecoder> decoder;
    };
    struct Pinger {
        std::vector<std::uint32_t> seqNos;
        std::vector<base::Instant> sentAt;
        std::string name;
        /// Asks the contact to ping us instead.
        bool reverse = false;
        base::Instant due{};
        bool done = true;
    };

    base::Duration stepTimeout() const;
    const wire::Security& securityFor(CheckKind kind) const;
    void startWithAddresses(base::Instant now, std::vector<base::Endpoint> addresses);
    void startPings(base::Instant now);
    void sendPing(base::Instant now, Pinger& pinger, PingResult& pings);
    void retryPing(base::Instant now, Pinger& pinger, PingResult& pings);
    bool recordReply(base::Instant now, const Pinger& pinger, PingResult& pings,
                     std::uint32_t seqNo);
    void open(base::Instant now, CheckRequest request);
    void sendRequest(const CheckRequest& request);
    /// More for somebody who keeps silent: it may wait for the end of something.
    void sendFollowUp(base::Instant now);
    void finishRequest(base::Instant now, RawCheckResponse::End end);
    void readMemberList(const wire::PushPull& table);
    void addLiveMember(ListedMember member);
    /// Begins the next experiment, or ends the examination when there is none.
    void advance(base::Instant now);
    bool isCurrentStream(io::ExchangeId id) const { return m_connection && m_connection->id == id; }

    PollerContext& m_context;
    EndpointCheckResult m_result;
    /// Ours without the label, and with another key first.
    const base::Bytes m_versions;
    wire::Security m_unlabeled;
    wire::Security m_otherKey;
    std::optional<io::ResolveId> m_resolving;
    base::Instant m_resolveDue{};
    std::vector<base::Endpoint> m_addresses;
    std::size_t m_address = 0;
    std::optional<Connection> m_connection;
    Pinger m_unnamed;
    Pinger m_named;
    Pinger m_reverse;
    bool m_done = false;
};

}  // namespace swimscope::poller
