#include "engine/monitor/session/outbox/packet_tagger.h"

#include <algorithm>
#include <string_view>

#include "engine/monitor/capture/limits.h"
#include "engine/monitor/capture/packet_description.h"
#include "engine/monitor/session/limits.h"
#include "engine/node/app_protocols/message_kind.h"
#include "engine/node/app_protocols/serf/serf_codec.h"

namespace swimscope::session {

namespace {

/// Uses only the start of the bytes, because a capture truncates a large message.
std::size_t hashMessageStart(base::BytesView bytes) {
    return std::hash<std::string_view>()(base::asText(bytes).substr(0, capture::kMaxPartBytes / 2));
}

template <typename Value>
void storeForMessage(std::map<events::MessageId, Value>& table, events::MessageId id,
                     const Value& value) {
    table[id] = value;
    if (table.size() > kMaxTaggedMessages) {
        table.erase(table.begin());
    }
}

/// Returns 0 if no message has the value.
template <typename Value>
events::MessageId findNewestMessage(const std::map<events::MessageId, Value>& table,
                                    const Value& value) {
    const auto found = std::find_if(table.rbegin(), table.rend(),
                                    [&value](const auto& entry) { return entry.second == value; });
    return found == table.rend() ? 0 : found->first;
}

}  // namespace

void PacketTagger::recordSend(const events::MessageRecord& message, base::BytesView bytes) {
    const Send send{message.id, message.time, hashMessageStart(bytes)};
    const bool isFurtherRecipient = !m_sends.empty() && m_sends.back() == send;
    if (isFurtherRecipient) {
        return;
    }
    m_sends.push_back(send);
    if (m_sends.size() > kMaxTaggedMessages) {
        m_sends.pop_front();
    }
}

void PacketTagger::tag(base::Instant now, capture::Packet& packet) {
    for (const base::BytesView bytes : capture::listUserPayloads(packet)) {
        const events::MessageId id =
            packet.isTcp ? findTcpId(packet, bytes) : findUdpId(now, packet, bytes);
        if (id != 0) {
            packet.messageIds.push_back(id);
        }
    }
}

events::MessageId PacketTagger::findTcpId(const capture::Packet& packet, base::BytesView bytes) {
    if (!packet.isOutgoing()) {
        const events::MessageId id = m_messages.makeId(packet.time);
        storeForMessage(m_tcpSources, id, packet.from);
        return id;
    }
    const std::size_t hash = hashMessageStart(bytes);
    const auto found = std::find_if(m_sends.rbegin(), m_sends.rend(), [&](const Send& send) {
        // A TCP message is captured when its connection ends, which can follow later commands.
        return send.time <= packet.time && send.hash == hash;
    });
    return found == m_sends.rend() ? 0 : found->id;
}

events::MessageId PacketTagger::findUdpId(base::Instant now, const capture::Packet& packet,
                                          base::BytesView bytes) {
    using app_protocols::SerfType;
    if (!app_protocols::looksLikeSerfMessage(bytes) ||
        app_protocols::hasSerfType(bytes, SerfType::UserEvent)) {
        return m_messages.reserveId(now, packet.time, bytes, packet.isOutgoing());
    }
    if (app_protocols::hasSerfType(bytes, SerfType::Query)) {
        const events::MessageId id =
            m_messages.reserveId(now, packet.time, bytes, packet.isOutgoing());
        if (const auto query = app_protocols::decodeSerfQuery(bytes.subspan(1))) {
            storeForMessage(m_queryIds, id, query->id);
        }
        return id;
    }
    if (app_protocols::hasSerfType(bytes, SerfType::QueryResponse)) {
        const auto reply = app_protocols::decodeSerfQueryResponse(bytes.subspan(1));
        return reply ? findNewestMessage(m_queryIds, reply->id) : 0;
    }
    return 0;
}

events::MessageId PacketTagger::takeTcpId(const base::Endpoint& source, base::WallTime time) {
    const events::MessageId id = findNewestMessage(m_tcpSources, source);
    m_tcpSources.erase(id);
    return id != 0 ? id : m_messages.makeId(time);
}

}  // namespace swimscope::session
