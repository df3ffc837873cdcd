#pragma once

#include <cstdint>
#include <deque>
#include <map>

#include "engine/capture/copy_detector.h"
#include "engine/capture/packet.h"
#include "engine/events/event_record.h"

namespace swimscope::session {

/// Sets capture::Packet::sentGroups and copyGroups, which link a packet to its messages.
///
///  - An outgoing message belongs to the latest command that has sent its bytes.
///  - The first UDP packet of a command starts a new copy group, so a text that is sent twice is
///    two messages. All copies in that group belong to the command.
///  - A reply to a Serf query has the groups of the query.
///  - A received TCP message has a copy group of its own.
///
/// Each table keeps its newest kMaxTaggedMessages entries. Performs no I/O.
class PacketTagger {
public:
    /// `copies` must outlive the tagger.
    explicit PacketTagger(capture::CopyDetector& copies) : m_copies(copies) {}

    /// Records that the command of `sent` is running.
    void beginSend(base::WallTime time, const events::MessageSent& sent);
    /// Sets the user message that the running command sends.
    void recordBytes(base::BytesView bytes);
    void tag(base::Instant now, capture::Packet& packet);

    /// Returns the events::MessageSent::group of a copy group, or 0.
    swim::CommandId findSentGroup(std::uint64_t copyGroup) const;
    /// Returns the copy group of the TCP message that has just arrived from `source`, or 0 if it
    /// was not captured.
    std::uint64_t takeTcpGroup(const base::Endpoint& source);

private:
    struct Send {
        swim::CommandId group = 0;
        base::WallTime time{};
        bool isReliable = false;
        std::size_t hash = 0;
        bool hasCopyGroup = false;
    };

    Send* findSend(const capture::Packet& packet, base::BytesView bytes);
    /// Returns 0 for Serf's own protocol messages.
    std::uint64_t findUdpGroup(base::Instant now, const capture::Packet& packet,
                               base::BytesView bytes);
    std::uint64_t findContentGroup(base::Instant now, const capture::Packet& packet,
                                   base::BytesView bytes);

    capture::CopyDetector& m_copies;
    Send m_running;
    /// Oldest first.
    std::deque<Send> m_sends;
    /// These are indexed by copy group, which increases with time.
    std::map<std::uint64_t, swim::CommandId> m_sentGroups;
    std::map<std::uint64_t, std::uint32_t> m_queryIds;
    std::map<std::uint64_t, base::Endpoint> m_tcpSources;
};

}  // namespace swimscope::session
