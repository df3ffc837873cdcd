#include "engine/capture/spread_tracker.h"

#include <algorithm>
#include <bit>
#include <utility>

#include "engine/app_protocols/incoming.h"
#include "engine/app_protocols/message_kind.h"
#include "engine/app_protocols/serf/serf_codec.h"
#include "engine/base/natural_order.h"
#include "engine/capture/limits.h"
#include "engine/capture/packet_description.h"
#include "engine/diagnosis/product/product.h"
#include "engine/events/recipients.h"

namespace swimscope::capture {

namespace {

std::optional<app_protocols::AppEvent> decodeSerfContent(base::BytesView bytes) {
    const auto type = static_cast<app_protocols::SerfType>(bytes.front());
    if (type == app_protocols::SerfType::UserEvent) {
        const auto event = app_protocols::decodeSerfUserEvent(bytes.subspan(1));
        return app_protocols::UserEvent{event->name, event->payload, event->ltime, event->coalesce};
    }
    if (type == app_protocols::SerfType::Query) {
        const auto query = app_protocols::decodeSerfQuery(bytes.subspan(1));
        if (!query->name.starts_with("_serf_")) {
            return app_protocols::QueryReceived{query->name, query->sourceNode, query->payload};
        }
    }
    return std::nullopt;
}

std::optional<app_protocols::AppEvent> decodeContent(const Packet& packet, base::BytesView bytes) {
    if (app_protocols::looksLikeSerfMessage(bytes)) {
        return decodeSerfContent(bytes);
    }
    const auto via = packet.isTcp ? swim::MessageTransport::Stream : swim::MessageTransport::Packet;
    app_protocols::SeenIds none;
    app_protocols::AppOutput out;
    app_protocols::handleUserMessage({packet.from, via, base::toBytes(bytes)}, none, out);
    auto& message = std::get<app_protocols::AppMessage>(out.events.front());
    if (message.bytes.size() > kMaxPartBytes) {
        message.omitted = message.bytes.size() - kMaxPartBytes;
        message.bytes.resize(kMaxPartBytes);
        message.bytes.shrink_to_fit();
    }
    return std::move(message);
}

void describeContent(const diagnosis::Product& product, app_protocols::AppEvent& content) {
    if (auto* event = std::get_if<app_protocols::UserEvent>(&content)) {
        product.unwrapEvent(*event);
    }
    auto* message = std::get_if<app_protocols::AppMessage>(&content);
    if (message == nullptr || message->hasEnvelope) {
        return;
    }
    if (const auto description = product.describeMessage(message->bytes)) {
        message->kind = description->format;
        message->productId = std::string(product.traits().id);
    }
}

}  // namespace

void SpreadTracker::add(base::Instant now, Packet& packet) {
    for (const base::BytesView payload : listUserPayloads(packet)) {
        const std::uint64_t group = m_copies.findOrAddGroup(now, packet.time, payload);
        const auto [entry, isNew] = m_messages.try_emplace(group);
        Message& message = entry->second;
        if (isNew) {
            message.startedAt = now;
            message.content = decodeContent(packet, payload);
            message.bytes = payload.size();
            m_bytes += payload.size();
        }
        addCopy(message, packet);
        if (!message.content) {
            continue;
        }
        packet.copyGroups.push_back(group);
        if (message.copyCount <= kMaxTransmissions || std::has_single_bit(message.copyCount)) {
            m_changed.insert(group);
        }
    }
}

void SpreadTracker::addCopy(Message& message, const Packet& packet) {
    ++message.copyCount;
    const bool isFirstCopy = message.recipients.insert(packet.to).second;
    if (!isFirstCopy && message.copies.size() >= kMaxTransmissions) {
        return;
    }
    constexpr std::size_t kTreeNodeBytes = sizeof(Copy) + 4 * sizeof(void*);
    message.copies.insert({packet.time, packet.from, packet.to, packet.isTcp});
    message.bytes += kTreeNodeBytes;
    m_bytes += kTreeNodeBytes;
}

std::optional<events::Spread> SpreadTracker::takeFinished(base::Instant now) {
    while (!m_messages.empty()) {
        const bool isFull =
            m_messages.size() > CopyDetector::kMaxMessages || m_bytes > kMaxSpreadBytes;
        if (!isFull && now <= m_messages.begin()->second.startedAt + CopyDetector::kCopyWindow) {
            break;
        }
        const auto oldest = m_messages.extract(m_messages.begin());
        m_copies.endGroupsUpTo(oldest.key());
        m_changed.erase(oldest.key());
        m_bytes -= oldest.mapped().bytes;
        if (oldest.mapped().content) {
            events::Spread spread = makeSpread(oldest.key(), oldest.mapped());
            spread.isFinal = true;
            return spread;
        }
    }
    return std::nullopt;
}

std::optional<events::Spread> SpreadTracker::takeChanged() {
    if (m_changed.empty()) {
        return std::nullopt;
    }
    const std::uint64_t group = m_changed.extract(m_changed.begin()).value();
    return makeSpread(group, m_messages.at(group));
}

std::optional<base::WallTime> SpreadTracker::oldestTime() const {
    if (m_messages.empty()) {
        return std::nullopt;
    }
    return m_messages.begin()->second.copies.begin()->time;
}

events::Spread SpreadTracker::makeSpread(std::uint64_t group, const Message& message) const {
    const Copy& first = *message.copies.begin();
    events::Spread spread{.copyGroup = group,
                          .time = first.time,
                          .message = *message.content,
                          .origin = m_cluster.findName(first.from),
                          .transmissionCount = message.copyCount};
    describeContent(m_cluster.product(), spread.message);

    std::set<std::string, std::less<>> covered{spread.origin};
    for (const Copy& copy : message.copies) {
        const std::string recipient = m_cluster.findName(copy.to);
        const bool isFirstCopy = covered.insert(recipient).second;
        if (isFirstCopy) {
            spread.reached.push_back(recipient);
        }
        spread.transmissions.push_back({copy.time - first.time, m_cluster.findName(copy.from),
                                        recipient, copy.isTcp, isFirstCopy});
    }
    if (first.isTcp && message.recipients.size() == 1) {
        // The message was not meant for the other nodes.
        return spread;
    }
    const std::vector<std::string_view> nodes = m_cluster.listNodes(first.to, first.time);
    spread.missedCount = nodes.size();
    for (const std::string_view node : covered) {
        const auto [begin, end] = std::equal_range(nodes.begin(), nodes.end(), node);
        spread.missedCount -= static_cast<std::size_t>(end - begin);
    }
    for (const std::string_view node : nodes) {
        if (spread.missed.size() == events::kMaxListedUnknownRecipients) {
            break;
        }
        if (!covered.contains(node)) {
            spread.missed.emplace_back(node);
        }
    }
    std::ranges::sort(spread.missed, [](const std::string& a, const std::string& b) {
        return base::compareNatural(a, b) < 0;
    });
    return spread;
}

}  // namespace swimscope::capture
