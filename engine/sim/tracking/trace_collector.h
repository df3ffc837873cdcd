#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "engine/sim/cluster/cluster.h"
#include "engine/sim/frame/message_trace.h"
#include "engine/sim/tracking/state_recorder.h"
#include "engine/wire/packet_codec.h"

namespace swimscope::sim {

/// Records the messages about one host and the states that other nodes report for it.
class TraceCollector final : public RunListener {
public:
    TraceCollector(const Cluster& cluster, HostId subject);

    /// Records state changes. Call this after every simulation event.
    void update();
    /// Returns the time from which data is available.
    base::Instant startedAt() const { return m_startedAt; }
    /// Returns a counter that increases with every recorded change.
    std::uint64_t revision() const { return m_changes + m_states.revision(); }
    /// Discards data older than `when`.
    void discardBefore(base::Instant when);
    /// Fills `trace` with the data in its window, up to `trace.until`.
    void fillTrace(MessageTrace& trace) const;

    void onEvent(const events::EventRecord& record) override;
    void onMessageSent(const MessageView& message) override;
    void onMessageLost(const MessageView& message) override;
    void onMessageArrived(const MessageView& message) override;
    void onFaultApplied(base::Instant now, const Fault& fault) override;

private:
    /// A message queue in which each entry has a fixed sequence number. References to entries
    /// therefore stay valid when the oldest entries are discarded.
    struct MessageBuffer {
        std::deque<TraceMessage> messages;
        std::uint64_t discarded = 0;
        std::size_t omitted = 0;
    };
    struct BufferRef {
        bool aboutSubject = false;
        std::uint64_t number = 0;
    };

    TraceMessage makeTraceMessage(const MessageView& message);
    void storeMessage(TraceMessage message);
    TraceMessage* takeInFlight(std::uint64_t serial);
    void readDatagram(const MessageView& view, TraceMessage& message);
    /// Scans the messages in flight for new TCP segments, which are not reported to listeners.
    void collectTcpSegments();

    const Cluster& m_cluster;
    HostId m_subject;
    StateRecorder m_states;
    base::Instant m_startedAt{};
    MessageBuffer m_subjectMessages;
    MessageBuffer m_otherMessages;
    std::map<std::uint64_t, BufferRef> m_inFlight;
    /// Sender and sequence number of each direct or indirect probe of the traced node. Used to
    /// recognize the acks and nacks that answer these probes.
    std::set<std::pair<HostId, std::uint32_t>> m_probes;
    std::uint64_t m_segmentCount = 0;
    base::Instant m_segmentsAt{};
    std::vector<TraceMessage> m_currentSegments;
    std::uint64_t m_changes = 0;
    wire::PacketDecoder m_decoder;
    wire::Security m_security;
};

}  // namespace swimscope::sim
