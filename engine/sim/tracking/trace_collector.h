#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/sim/cluster/cluster.h"
#include "engine/sim/frame/message_trace.h"
#include "engine/wire/packet_codec.h"

namespace swimscope::sim {

/// Writes down what is said and believed about one host from now on. Beliefs are looked up in the
/// tables of the nodes, since a node that never doubted hears a refutation without a word. It is
/// one class because each message may change what is told of all others.
class TraceCollector final : public RunListener {
public:
    TraceCollector(const Cluster& cluster, HostId subject);

    /// After every event.
    void update();
    /// When it began to watch.
    base::Instant startedAt() const { return m_startedAt; }
    /// Grows with everything that is written down.
    std::uint64_t changes() const { return m_changes; }
    /// What is older than that will not be asked for.
    void discardBefore(base::Instant when);
    /// What belongs to the window, up to `until`.
    void fillTrace(MessageTrace& trace) const;

    void onEvent(const events::EventRecord& record) override;
    void onMessageSent(const MessageView& message) override;
    void onMessageLost(const MessageView& message) override;
    void onMessageArrived(const MessageView& message) override;
    void onFaultApplied(base::Instant now, const Fault& fault) override;

private:
    /// A list whose oldest entries may go while others are known by their numbers.
    struct MessageBuffer {
        std::deque<TraceMessage> messages;
        std::uint64_t discarded = 0;
        std::size_t omitted = 0;
    };
    struct BufferRef {
        bool aboutSubject = false;
        std::uint64_t number = 0;
    };

    void resolveSubjectName();
    TraceMessage makeTraceMessage(const MessageView& message);
    void store(TraceMessage message);
    TraceMessage* takeInFlight(std::uint64_t serial);
    void readDatagram(const MessageView& view, TraceMessage& message);
    /// Streams say nothing of their pieces, which are found where they lie.
    void collectSegments();
    TraceStateChange lookUpState(HostId host) const;
    void updateState(HostId host);
    void updateAllStates();
    void updateStatuses();

    const Cluster& m_cluster;
    HostId m_subject;
    std::string m_name;
    base::Instant m_startedAt{};
    MessageBuffer m_subjectMessages;
    MessageBuffer m_otherMessages;
    std::map<std::uint64_t, BufferRef> m_inFlight;
    /// Probers of the subject, helpers included, with their numbers.
    std::set<std::pair<HostId, std::uint32_t>> m_probes;
    std::vector<TraceStateChange> m_stateChanges;
    std::vector<TraceStatusChange> m_statusChanges;
    /// The last of each host.
    std::vector<TraceStateChange> m_lastStates;
    std::vector<HostStatus> m_lastStatuses;
    std::vector<HostId> m_dirty;
    base::Instant m_nextFullScan{};
    std::uint64_t m_segmentCount = 0;
    base::Instant m_segmentsAt{};
    std::vector<TraceMessage> m_currentSegments;
    std::uint64_t m_changes = 0;
    wire::PacketDecoder m_decoder;
    wire::Security m_security;
};

}  // namespace swimscope::sim
