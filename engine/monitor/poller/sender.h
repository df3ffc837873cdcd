#pragma once

#include <string_view>
#include <utility>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/random.h"
#include "engine/common/io/action.h"
#include "engine/common/io/contact_policy.h"
#include "engine/monitor/poller/peer_security.h"
#include "engine/node/wire/cipher.h"
#include "engine/node/wire/message.h"

namespace swimscope::poller {

/// Encodes all outgoing traffic of the poller. Supports only pings, indirect pings, the empty
/// push/pull, fixed byte sequences for endpoint checks, and user messages. By design, the
/// poller cannot send alive, suspect or dead messages or node records.
///
/// Enforces the contact policy. A packet is dropped if the policy refuses its destination or an
/// address that the receiver would send to. A name that the policy refuses is left out of a ping.
class Sender {
public:
    /// `security` and `contacts` must outlive the sender. `seed` determines the sequence numbers.
    Sender(const PeerSecurity& security, const io::ContactPolicy& contacts, std::uint64_t seed,
           wire::NonceSource nonceSource = wire::NonceSource::Secure);

    /// Returns the next ping sequence number, which is never 0.
    std::uint32_t nextSeqNo();

    void sendPing(const base::Endpoint& to, std::uint32_t seqNo, std::string_view node);
    /// Pads the ping to a UDP payload of `size` bytes, including the label and the encryption
    /// overhead. Sends an ordinary ping if `size` leaves no room for padding.
    void sendPaddedPing(const base::Endpoint& to, std::uint32_t seqNo, std::string_view node,
                        std::size_t size);
    /// Asks `helper` to ping `target` and to send a nack on timeout.
    void sendIndirectPing(const base::Endpoint& helper, std::uint32_t seqNo,
                          const base::Endpoint& target, std::string_view node);
    /// Pings `to` with `replyTo` as the source address in the ping. memberlist sends the ack to
    /// that address (protocol.md 4.1). If `replyTo` is waiting for an ack with `seqNo`, its
    /// reaction shows whether packets from `to` reach `replyTo`.
    void sendPingWithReplyAddress(const base::Endpoint& to, std::uint32_t seqNo,
                                  std::string_view node, const base::Endpoint& replyTo,
                                  std::string_view replyName);

    /// Sends a user message to a single member over UDP.
    void sendUserPacket(const base::Endpoint& to, base::BytesView payload);
    void sendUserStream(io::ExchangeId stream, base::BytesView payload,
                        const wire::Security& security);

    /// Opens a stream. If the policy refuses `to`, the stream appears in takeRefusedStreams().
    io::ExchangeId open(const base::Endpoint& to, base::Duration timeout,
                        std::string_view node = {});
    /// Sends the label header if a label is configured. Call once per stream, before any message.
    void sendLabel(io::ExchangeId stream);
    /// Sends a push/pull without nodes, user state or join flag.
    void sendEmptyPushPull(io::ExchangeId stream, const wire::Security& security);
    void sendStreamPing(io::ExchangeId stream, const base::Endpoint& to, std::uint32_t seqNo,
                        std::string_view node, const wire::Security& security);
    /// Sends the byte that starts a stream in dskit's transport. Must precede the label.
    void sendDskitStreamType(io::ExchangeId stream);
    /// sendLabelPrefix() sends the first byte of a label header, and sendLabelSuffix() completes
    /// the header with a dummy label. A peer that parses labels keeps the connection open between
    /// the two calls.
    void sendLabelPrefix(io::ExchangeId stream);
    void sendLabelSuffix(io::ExchangeId stream);
    /// Sends CRLF twice, which makes line-based servers such as HTTP return an error.
    void sendLineTerminators(io::ExchangeId stream);
    /// Sends a TLS ClientHello. The handshake is never completed.
    void sendTlsHello(io::ExchangeId stream);
    void close(io::ExchangeId stream);
    io::ResolveId resolve(std::string host, std::uint16_t port);

    /// Return the numbers of UDP packets and total bytes sent.
    std::uint64_t packetsSent() const { return m_packetsSent; }
    std::uint64_t bytesSent() const { return m_bytesSent; }
    void takeActions(std::vector<io::Action>& out);
    bool hasRefusedStreams() const { return !m_refusedStreams.empty(); }
    std::vector<io::OpenStream> takeRefusedStreams() { return std::exchange(m_refusedStreams, {}); }

private:
    std::string_view filterName(const base::Endpoint& to, std::string_view name) const {
        return m_contacts.canSendName(to, name) ? name : std::string_view();
    }
    void sendPacket(const base::Endpoint& to, base::BytesView message);
    void sendStreamMessage(io::ExchangeId id, base::BytesView message,
                           const wire::Security& security);
    void sendRaw(io::ExchangeId id, base::Bytes bytes);

    const PeerSecurity& m_security;
    const io::ContactPolicy& m_contacts;
    const wire::NonceSource m_nonceSource;
    base::Random m_random;
    std::uint32_t m_seqNo = 0;
    std::uint64_t m_lastStream = 0;
    std::uint64_t m_lastResolve = 0;
    std::uint64_t m_packetsSent = 0;
    std::uint64_t m_bytesSent = 0;
    std::vector<io::Action> m_actions;
    std::vector<io::OpenStream> m_refusedStreams;
};

}  // namespace swimscope::poller
