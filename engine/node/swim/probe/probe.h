#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "engine/common/base/time.h"
#include "engine/common/io/exchange_id.h"

namespace swimscope::swim {

/// State of one probe of one member (protocol.md 5.3): a direct ping, followed by indirect pings
/// and a TCP fallback. The owner performs all I/O.
class Probe {
public:
    enum class Step : std::uint8_t { Direct, Indirect };

    /// `incarnation` is the member's incarnation at the start of the probe. A resulting suspicion
    /// uses it, so that a refutation received in the meantime takes precedence.
    Probe(std::string node, std::uint32_t incarnation, std::uint32_t seqNo, base::Instant sentAt,
          base::Instant deadline)
        : m_node(std::move(node)),
          m_incarnation(incarnation),
          m_seqNo(seqNo),
          m_sentAt(sentAt),
          m_deadline(deadline) {}

    const std::string& targetName() const { return m_node; }
    std::uint32_t incarnation() const { return m_incarnation; }
    std::uint32_t seqNo() const { return m_seqNo; }
    base::Instant sentAt() const { return m_sentAt; }
    base::Instant deadline() const { return m_deadline; }
    Step step() const { return m_step; }

    /// Enters the indirect phase, after the direct ping timed out or could not be sent.
    void startIndirect() { m_step = Step::Indirect; }
    void expectNack() { ++m_nacksExpected; }
    void recordNack();
    void setStream(io::ExchangeId stream) { m_stream = stream; }
    void recordStreamAck() { m_streamAcked = true; }

    std::optional<io::ExchangeId> stream() const { return m_stream; }
    bool hasStreamAck() const { return m_streamAcked; }
    std::uint32_t nacksExpected() const { return m_nacksExpected; }
    std::uint32_t nacksReceived() const { return m_nacksReceived; }

    /// Returns the round-trip time, or nullopt once the probe is in its indirect phase.
    std::optional<base::Duration> roundTrip(base::Instant now) const;
    /// Returns the health score penalty for a failed probe. Missing nacks indicate a problem with
    /// the local node.
    std::int64_t healthPenalty() const;

private:
    std::string m_node;
    std::uint32_t m_incarnation;
    std::uint32_t m_seqNo;
    base::Instant m_sentAt;
    base::Instant m_deadline;
    Step m_step = Step::Direct;
    std::uint32_t m_nacksExpected = 0;
    std::uint32_t m_nacksReceived = 0;
    std::optional<io::ExchangeId> m_stream;
    bool m_streamAcked = false;
};

}  // namespace swimscope::swim
