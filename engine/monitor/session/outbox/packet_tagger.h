#pragma once

#include <cstdint>
#include <deque>
#include <map>

#include "engine/monitor/capture/message_tracker.h"
#include "engine/monitor/capture/packet.h"

namespace swimscope::session {

/// Sets capture::Packet::messageIds for the session's own packets, which are captured independently
/// of the handling of their messages.
///
///  - A UDP message has the ID that capture::MessageTracker assigns to its bytes.
///  - A reply to a Serf query has the ID of the query.
///  - An outgoing TCP message belongs to the latest command that has sent its bytes.
///  - A received TCP message gets a new ID, which its record then takes.
///
/// Each table keeps its newest kMaxTaggedMessages entries. Performs no I/O.
class PacketTagger {
public:
    /// `messages` must outlive the tagger.
    explicit PacketTagger(capture::MessageTracker& messages) : m_messages(messages) {}

    void recordSend(const events::MessageRecord& message, base::BytesView bytes);
    void tag(base::Instant now, capture::Packet& packet);
    /// Returns the ID for the TCP message that has just arrived from `source`.
    events::MessageId takeTcpId(const base::Endpoint& source, base::WallTime time);

private:
    struct Send {
        events::MessageId id = 0;
        base::WallTime time{};
        std::size_t hash = 0;

        bool operator==(const Send&) const = default;
    };

    /// These return 0 if the bytes belong to no message.
    events::MessageId findTcpId(const capture::Packet& packet, base::BytesView bytes);
    events::MessageId findUdpId(base::Instant now, const capture::Packet& packet,
                                base::BytesView bytes);

    capture::MessageTracker& m_messages;
    /// Oldest first.
    std::deque<Send> m_sends;
    /// The keys increase with time.
    std::map<events::MessageId, std::uint32_t> m_queryIds;
    std::map<events::MessageId, base::Endpoint> m_tcpSources;
};

}  // namespace swimscope::session
