#include "gui/models/logs/message_matcher.h"

#include <algorithm>
#include <utility>

#include "engine/app_protocols/envelope/envelope.h"
#include "engine/app_protocols/serf/serf_codec.h"
#include "engine/capture/packet_description.h"
#include "engine/products/products.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/logs/logged_message.h"

namespace swimscope::gui {

namespace {

/// Covers the retransmissions of a broadcast with the WAN preset, and memberlist's TCP timeout.
constexpr base::Duration kMaxTransmitTime = std::chrono::seconds(10);
/// The engine timestamps a packet and its message separately.
constexpr base::Duration kTimestampTolerance = std::chrono::milliseconds(250);
/// The capture and the message log truncate a payload at different sizes, both above this one.
constexpr std::size_t kMaxComparedBytes = 32'768;

std::optional<app_protocols::SerfQueryResponse> readQueryReply(base::BytesView bytes) {
    if (!app_protocols::hasSerfType(bytes, app_protocols::SerfType::QueryResponse)) {
        return std::nullopt;
    }
    auto reply = app_protocols::decodeSerfQueryResponse(bytes.subspan(1));
    return reply ? std::optional(*std::move(reply)) : std::nullopt;
}

}  // namespace

MessageMatcher::MessageMatcher(const LoggedMessage& message, std::string productId)
    : m_content(message.content),
      m_time(message.at),
      m_isOutgoing(message.outgoing),
      m_isResponse(message.isResponse),
      m_productId(std::move(productId)) {}

void MessageMatcher::scan(const capture::Packet& packet) {
    if (!isSerfMessage()) {
        return;
    }
    for (const base::BytesView bytes : capture::listUserPayloads(packet)) {
        const std::optional<std::uint64_t> id = readId(bytes);
        if (!id || !isInTimeWindow(packet)) {
            continue;
        }
        m_distances.try_emplace(*id, std::chrono::abs(packet.time - m_time));
        if (!m_id || m_distances[*id] < m_distances[*m_id]) {
            m_id = id;
        }
    }
}

bool MessageMatcher::matches(const capture::Packet& packet,
                             const std::optional<NodeName>& peer) const {
    const std::vector<base::BytesView> payloads = capture::listUserPayloads(packet);
    if (m_id) {
        return std::ranges::any_of(payloads, [this](base::BytesView bytes) {
            return readId(bytes) == m_id || isReplyToQuery(bytes);
        });
    }
    if (!isInTimeWindow(packet) || !matchesRoute(packet, peer)) {
        return false;
    }
    return std::ranges::any_of(payloads, [this](base::BytesView bytes) {
        return isSerfMessage() ? readId(bytes).has_value() : matchesPlainMessage(bytes);
    });
}

bool MessageMatcher::isSerfMessage() const {
    return m_content.delivery == events::Delivery::UserEvent ||
           m_content.delivery == events::Delivery::Query;
}

bool MessageMatcher::isInTimeWindow(const capture::Packet& packet) const {
    base::Duration before = kTimestampTolerance;
    base::Duration after = kMaxTransmitTime;
    if (isSerfMessage()) {
        // Includes the first packet of an equal message that is still being retransmitted.
        before = kMaxTransmitTime;
    } else if (m_content.delivery == events::Delivery::Reliable && !m_isOutgoing) {
        // The packet has the time of the first byte, and the message that of the last.
        std::swap(before, after);
    } else if (m_content.delivery == events::Delivery::BestEffort && m_isOutgoing) {
        after = kTimestampTolerance;
    }
    return packet.time >= m_time - before && packet.time <= m_time + after;
}

bool MessageMatcher::matchesRoute(const capture::Packet& packet,
                                  const std::optional<NodeName>& peer) const {
    if (packet.isTcp != (m_content.delivery == events::Delivery::Reliable)) {
        return false;
    }
    if (!isDirectDelivery(m_content.delivery)) {
        return true;
    }
    if (!m_isOutgoing) {
        return !packet.isOutgoing();
    }
    return packet.isOutgoing() && (!peer || m_content.nodes.contains(*peer));
}

bool MessageMatcher::matchesPlainMessage(base::BytesView bytes) const {
    if (!m_content.envelope) {
        return hasPayload(bytes);
    }
    const auto envelope = app_protocols::decodeEnvelope(bytes);
    return envelope && hasPayload(envelope->bytes);
}

bool MessageMatcher::hasPayload(base::BytesView payload) const {
    return base::asText(payload).substr(0, kMaxComparedBytes) ==
           base::asText(toBytesView(m_content.payload)).substr(0, kMaxComparedBytes);
}

bool MessageMatcher::hasContent(const std::string& name, base::BytesView payload) const {
    return hasPayload(payload) && QString::fromStdString(name) == m_content.name;
}

std::optional<std::uint64_t> MessageMatcher::readId(base::BytesView bytes) const {
    if (m_content.delivery == events::Delivery::UserEvent) {
        return readEventId(bytes);
    }
    if (m_isResponse) {
        const auto reply = readQueryReply(bytes);
        const bool isResponse = reply && (reply->flags & app_protocols::kSerfFlagAck) == 0;
        if (isResponse && m_content.nodes.contains(NodeName(reply->from)) &&
            hasPayload(reply->payload)) {
            return reply->id;
        }
    } else if (app_protocols::hasSerfType(bytes, app_protocols::SerfType::Query)) {
        const auto query = app_protocols::decodeSerfQuery(bytes.subspan(1));
        if (query && hasContent(query->name, query->payload)) {
            return query->id;
        }
    }
    return std::nullopt;
}

std::optional<std::uint64_t> MessageMatcher::readEventId(base::BytesView bytes) const {
    if (!app_protocols::hasSerfType(bytes, app_protocols::SerfType::UserEvent)) {
        return std::nullopt;
    }
    const auto event = app_protocols::decodeSerfUserEvent(bytes.subspan(1));
    if (!event) {
        return std::nullopt;
    }
    app_protocols::UserEvent unwrapped{event->name, event->payload};
    products::all().find(m_productId).unwrapEvent(unwrapped);
    if (hasContent(event->name, event->payload) || hasContent(unwrapped.name, unwrapped.payload)) {
        return event->ltime;
    }
    return std::nullopt;
}

bool MessageMatcher::isReplyToQuery(base::BytesView bytes) const {
    if (m_content.delivery != events::Delivery::Query || m_isResponse) {
        return false;
    }
    const auto reply = readQueryReply(bytes);
    return reply && reply->id == m_id;
}

}  // namespace swimscope::gui
