#include "engine/session/live/packet_tagger.h"

#include <algorithm>
#include <string_view>

#include "engine/app_protocols/message_kind.h"
#include "engine/app_protocols/serf/serf_codec.h"
#include "engine/capture/limits.h"
#include "engine/capture/packet_description.h"
#include "engine/session/limits.h"

namespace swimscope::session {

namespace {

/// Uses only the start of the bytes, because a capture truncates a large message.
std::size_t hashMessageStart(base::BytesView bytes) {
    return std::hash<std::string_view>()(base::asText(bytes).substr(0, capture::kMaxPartBytes / 2));
}

template <typename Value>
void storeForGroup(std::map<std::uint64_t, Value>& table, std::uint64_t group, const Value& value) {
    table[group] = value;
    if (table.size() > kMaxTaggedMessages) {
        table.erase(table.begin());
    }
}

/// Returns 0 if no group has the value.
template <typename Value>
std::uint64_t findNewestGroup(const std::map<std::uint64_t, Value>& table, const Value& value) {
    const auto found = std::find_if(table.rbegin(), table.rend(),
                                    [&value](const auto& entry) { return entry.second == value; });
    return found == table.rend() ? 0 : found->first;
}

}  // namespace

void PacketTagger::beginSend(base::WallTime time, const events::MessageSent& sent) {
    m_running = {sent.group, time, sent.delivery == events::Delivery::Reliable};
}

void PacketTagger::recordBytes(base::BytesView bytes) {
    m_running.hash = hashMessageStart(bytes);
    const bool isFurtherRecipient = !m_sends.empty() && m_sends.back().group == m_running.group &&
                                    m_sends.back().hash == m_running.hash;
    if (isFurtherRecipient) {
        return;
    }
    m_sends.push_back(m_running);
    if (m_sends.size() > kMaxTaggedMessages) {
        m_sends.pop_front();
    }
}

void PacketTagger::tag(base::Instant now, capture::Packet& packet) {
    const std::vector<base::BytesView> payloads = capture::listUserPayloads(packet);
    if (!packet.isTcp) {
        for (const base::BytesView bytes : payloads) {
            const std::uint64_t copyGroup = findUdpGroup(now, packet, bytes);
            if (copyGroup != 0) {
                packet.copyGroups.push_back(copyGroup);
            }
            if (const swim::CommandId sentGroup = findSentGroup(copyGroup); sentGroup != 0) {
                packet.sentGroups.push_back(sentGroup);
            }
        }
        return;
    }
    if (payloads.empty()) {
        return;
    }
    if (!packet.isOutgoing()) {
        packet.copyGroups.push_back(m_copies.makeGroup(packet.time));
        storeForGroup(m_tcpSources, packet.copyGroups.back(), packet.from);
    } else if (const Send* send = findSend(packet, payloads.front())) {
        packet.sentGroups.push_back(send->group);
    }
}

PacketTagger::Send* PacketTagger::findSend(const capture::Packet& packet, base::BytesView bytes) {
    const std::size_t hash = hashMessageStart(bytes);
    const auto found = std::find_if(m_sends.rbegin(), m_sends.rend(), [&](const Send& send) {
        // A TCP message is captured when its connection ends, which can follow later commands.
        const bool isPossible = packet.isTcp ? send.time <= packet.time : !send.isReliable;
        return isPossible && send.hash == hash;
    });
    return found == m_sends.rend() ? nullptr : &*found;
}

std::uint64_t PacketTagger::findUdpGroup(base::Instant now, const capture::Packet& packet,
                                         base::BytesView bytes) {
    using app_protocols::SerfType;
    if (!app_protocols::looksLikeSerfMessage(bytes) ||
        app_protocols::hasSerfType(bytes, SerfType::UserEvent)) {
        return findContentGroup(now, packet, bytes);
    }
    if (app_protocols::hasSerfType(bytes, SerfType::Query)) {
        const std::uint64_t group = findContentGroup(now, packet, bytes);
        if (const auto query = app_protocols::decodeSerfQuery(bytes.subspan(1))) {
            storeForGroup(m_queryIds, group, query->id);
        }
        return group;
    }
    if (app_protocols::hasSerfType(bytes, SerfType::QueryResponse)) {
        const auto reply = app_protocols::decodeSerfQueryResponse(bytes.subspan(1));
        return reply ? findNewestGroup(m_queryIds, reply->id) : 0;
    }
    return 0;
}

std::uint64_t PacketTagger::findContentGroup(base::Instant now, const capture::Packet& packet,
                                             base::BytesView bytes) {
    Send* send = packet.isOutgoing() ? findSend(packet, bytes) : nullptr;
    if (send != nullptr && !send->hasCopyGroup) {
        send->hasCopyGroup = true;
        m_copies.endGroup(bytes);
    }
    const std::uint64_t group = m_copies.findOrAddGroup(now, packet.time, bytes);
    if (send != nullptr) {
        storeForGroup(m_sentGroups, group, send->group);
    }
    return group;
}

swim::CommandId PacketTagger::findSentGroup(std::uint64_t copyGroup) const {
    const auto found = m_sentGroups.find(copyGroup);
    return found == m_sentGroups.end() ? 0 : found->second;
}

std::uint64_t PacketTagger::takeTcpGroup(const base::Endpoint& source) {
    const std::uint64_t group = findNewestGroup(m_tcpSources, source);
    m_tcpSources.erase(group);
    return group;
}

}  // namespace swimscope::session
