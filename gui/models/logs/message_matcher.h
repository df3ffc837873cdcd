#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "engine/capture/packet.h"
#include "gui/models/connection/outgoing_message.h"

namespace swimscope::gui {

struct LoggedMessage;

/// Recognizes the captured packets that carry one message of the message log.
///
/// A candidate is a packet with the content of the message, near the time of the message.
///  - A plain message has no ID, so every candidate matches. A direct message must also have the
///    same direction and transport, and a sent one must go to one of its recipients.
///  - A Serf event has a Lamport time, and a query has an ID. Of the IDs with this content, the
///    message has the one that first appeared nearest to its time. The packets with that ID match
///    at any time, including the acks and responses of a query.
class MessageMatcher {
public:
    /// `productId` selects the envelope of user events.
    MessageMatcher(const LoggedMessage& message, std::string productId);

    /// Determines the ID. Call this for every stored packet, oldest first, before matches().
    void scan(const capture::Packet& packet);
    /// `peer` is the node at the packet's address, if it is known.
    bool matches(const capture::Packet& packet, const std::optional<NodeName>& peer) const;
    base::WallTime time() const { return m_time; }

private:
    bool isSerfMessage() const;
    bool isInTimeWindow(const capture::Packet& packet) const;
    bool matchesRoute(const capture::Packet& packet, const std::optional<NodeName>& peer) const;
    bool matchesPlainMessage(base::BytesView bytes) const;
    bool hasPayload(base::BytesView payload) const;
    bool hasContent(const std::string& name, base::BytesView payload) const;
    /// These return the ID of a Serf message if it has the content of the logged message.
    std::optional<std::uint64_t> readId(base::BytesView bytes) const;
    std::optional<std::uint64_t> readEventId(base::BytesView bytes) const;
    bool isReplyToQuery(base::BytesView bytes) const;

    OutgoingMessage m_content;
    base::WallTime m_time;
    bool m_isOutgoing;
    bool m_isResponse;
    std::string m_productId;
    /// The time between the message and the first packet of each ID.
    std::map<std::uint64_t, base::Duration> m_distances;
    std::optional<std::uint64_t> m_id;
};

}  // namespace swimscope::gui
