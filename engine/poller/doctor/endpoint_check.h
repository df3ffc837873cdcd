#pragma once

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/poller/activity.h"
#include "engine/poller/doctor/check_analysis.h"
#include "engine/poller/path/path_probe.h"
#include "engine/wire/stream_codec.h"

namespace swimscope::poller {

/// Checks one endpoint by sending the TCP requests chosen by nextCheckRequest() in sequence, with
/// UDP pings in parallel. Takes one round trip for a healthy node and about
/// PollerOptions::streamTimeout in the worst case, plus the path measurements of CheckScope::Node.
class EndpointCheck {
public:
    EndpointCheck(PollerContext& context, const CheckEndpoint& command);

    void begin(base::Instant now);
    /// Closes the open connection and ends the check.
    void cancel();

    /// The input handlers return true if the input belongs to this check.
    bool handlePing(base::Instant now, const wire::Ping& ping);
    bool handleAck(base::Instant now, const wire::Ack& ack);
    bool handleSendError(base::Instant now, const base::Endpoint& to,
                         const io::NetworkError& error);
    bool handleStreamOpened(base::Instant now, io::ExchangeId id);
    bool handleStreamData(base::Instant now, io::ExchangeId id, base::BytesView bytes);
    bool handleStreamEnded(base::Instant now, io::ExchangeId id);
    bool handleStreamFailed(base::Instant now, io::ExchangeId id, const io::NetworkError& error);
    bool handleHostResolved(base::Instant now, io::ResolveId id,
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
        /// True once the decoder has finished or failed.
        bool decoderDone = false;
        base::Instant startedAt{};
        base::Instant due{};
        /// Overall deadline, which also applies to a peer that trickles data.
        base::Instant hardDeadline{};
        RawCheckResponse raw;
        std::unique_ptr<wire::StreamDecoder> decoder;
    };
    struct PingAttempts {
        std::vector<std::uint32_t> seqNos;
        std::vector<base::Instant> sentAt;
        std::string name;
        /// If true, asks the checked node to ping this host instead of pinging the node.
        bool reverse = false;
        base::Instant due{};
        bool done = true;
    };

    base::Duration stepTimeout() const;
    const wire::Security& selectSecurity(CheckKind kind) const;
    void startWithAddresses(base::Instant now, std::vector<base::Endpoint> addresses);
    void startPings(base::Instant now);
    void sendPing(base::Instant now, PingAttempts& pinger, PingResult& pings);
    void retryPing(base::Instant now, PingAttempts& pinger, PingResult& pings);
    bool recordReply(base::Instant now, const PingAttempts& pinger, PingResult& pings,
                     std::uint32_t seqNo);
    void open(base::Instant now, CheckRequest request);
    void sendRequest(const CheckRequest& request);
    /// Sends more bytes to a peer that has not responded and may be waiting for more input. These
    /// are the rest of a partly sent label header, or otherwise line terminators for a text-based
    /// server.
    void sendFollowUpBytes(base::Instant now);
    void finishRequest(base::Instant now, RawCheckResponse::End end);
    void readMemberList(const wire::PushPull& table);
    void addLiveMember(ListedMember member);
    /// Starts the next request, or ends the check if there is none.
    void advance(base::Instant now);
    bool isCurrentStream(io::ExchangeId id) const { return m_connection && m_connection->id == id; }

    PollerContext& m_context;
    EndpointCheckResult m_result;
    /// `m_versions` holds the version bytes of the local node. `m_unlabeled` and `m_otherKey` are
    /// copies of the security settings, one without the label and one with a different primary key.
    /// They are used to test whether the peer expects those settings instead.
    const base::Bytes m_versions;
    wire::Security m_unlabeled;
    wire::Security m_otherKey;
    std::optional<io::ResolveId> m_resolving;
    base::Instant m_resolveDue{};
    std::vector<base::Endpoint> m_addresses;
    std::size_t m_address = 0;
    std::optional<Connection> m_connection;
    PingAttempts m_unnamed;
    PingAttempts m_named;
    PingAttempts m_reverse;
    std::unique_ptr<PathProbe> m_pathProbe;
    bool m_done = false;
};

}  // namespace swimscope::poller
