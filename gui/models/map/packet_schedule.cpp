#include "gui/models/map/packet_schedule.h"

#include <algorithm>
#include <utility>

#include "engine/node/app_protocols/message_kind.h"
#include "engine/node/app_protocols/serf/serf_message.h"
#include "gui/models/common/text_format.h"
#include "gui/models/logs/packet_log_model.h"
#include "gui/models/map/map_snapshot.h"

namespace swimscope::gui {
namespace {

/// Serf's intents are user messages to memberlist, but the Console does not list them.
QString nameUserPacket(const capture::Packet& packet) {
    const auto isIntent = [](base::BytesView payload) {
        const bool hasIntentType =
            app_protocols::hasSerfType(payload, app_protocols::SerfType::Join) ||
            app_protocols::hasSerfType(payload, app_protocols::SerfType::Leave);
        return hasIntentType && app_protocols::looksLikeSerfMessage(payload);
    };
    const std::vector<base::BytesView> payloads = capture::listUserPayloads(packet);
    if (payloads.empty() || !std::ranges::all_of(payloads, isIntent)) {
        return MapText::tr("message");
    }
    return QString::fromLatin1(app_protocols::serfTypeName(payloads.front().front()));
}

/// Names the most significant message with memberlist's term.
QString nameMapPacket(const LoggedPacket& logged) {
    const capture::PacketSummary& summary = logged.summary;
    switch (summary.kind) {
        case capture::PacketKind::Alive:
            return QStringLiteral("alive");
        case capture::PacketKind::Leave:
            return QStringLiteral("leave");
        case capture::PacketKind::Suspect:
            return QStringLiteral("suspect");
        case capture::PacketKind::Dead:
            return QStringLiteral("dead");
        case capture::PacketKind::User:
            return nameUserPacket(logged.packet);
        case capture::PacketKind::Error:
            return MapText::tr("error");
        default:
            return TextFormat::escapeName(summary.types.empty() ? "TCP" : summary.types.front());
    }
}

std::size_t identifyGossip(const LoggedPacket& logged) {
    const std::vector<base::BytesView> payloads = capture::listUserPayloads(logged.packet);
    if (logged.summary.kind == capture::PacketKind::User && !payloads.empty()) {
        return qHashBits(payloads.front().data(), payloads.front().size());
    }
    return static_cast<std::size_t>(logged.summary.kind);
}

bool isReplyTo(const MapPacket& reply, const MapPacket& request) {
    const bool isReversed = reply.from == request.to && reply.to == request.from;
    const bool isSameExchange = isReversed && reply.exchange == request.exchange;
    return isSameExchange && reply.isReply && !request.isReply;
}

}  // namespace

std::optional<MapPacket> MapPacket::fromCapture(const LoggedPacket& logged) {
    const capture::Packet& captured = logged.packet;
    const bool hasBothNames = logged.fromName && logged.toName;
    const bool hasAnyName = logged.fromName || logged.toName;
    if (captured.isBetweenPeers() ? !hasBothNames : !hasAnyName) {
        return std::nullopt;
    }
    MapPacket packet{.from = logged.fromName, .to = logged.toName, .kind = logged.summary.kind};
    packet.summary = logged.summary.text;
    if (packet.kind > capture::PacketKind::PushPull) {
        packet.gossip = identifyGossip(logged);
    }
    // A regular node probes indirectly only after a missed ack.
    const bool isNotable = packet.gossip || packet.kind == capture::PacketKind::IndirectProbe;
    if (isNotable && !captured.isMeasurement) {
        packet.label = nameMapPacket(logged);
    }
    if (const std::optional<capture::ProbeId>& probe = logged.summary.probe) {
        packet.exchange = probe->seqNo;
        packet.isReply = logged.summary.isReply;
    } else if (captured.isTcp && !captured.isBetweenPeers()) {
        // Swimscope has dialed, because the source port of a peer's connection identifies no node.
        packet.exchange = 0;
        packet.isReply = !captured.isOutgoing();
    }
    return packet;
}

double PacketFlight::progress(base::Instant now) const {
    return base::toSeconds(now - departure) / base::toSeconds(kDuration);
}

void PacketSchedule::add(MapPacket packet, base::Instant now) {
    static constexpr std::chrono::seconds kMemory{2};
    std::erase_if(m_flights,
                  [now](const PacketFlight& flight) { return flight.arrival() + kMemory <= now; });

    base::Instant departure = now;
    bool isAwaited = false;
    for (PacketFlight& flight : m_flights) {
        MapPacket& earlier = flight.packet;
        if (isReplyTo(packet, earlier)) {
            departure = std::max(departure, flight.arrival());
            isAwaited = true;
            // A duplicate of the reply must not bypass the limits.
            earlier.exchange.reset();
        }
        if (!earlier.isNewGossip() || packet.gossip != earlier.gossip) {
            continue;
        }
        if (earlier.to == packet.from) {
            departure = std::max(departure, flight.arrival());
        }
        if (earlier.to == packet.to || earlier.from == packet.to) {
            packet.label.clear();
        }
    }

    const bool needsRequest = packet.isReply && !packet.isNewGossip();
    const bool isShown = isAwaited || (!needsRequest && hasRoomFor(packet, now));
    if (isShown && departure - now <= kMaxWait) {
        m_flights.push_back({std::move(packet), departure});
    }
}

bool PacketSchedule::hasRoomFor(const MapPacket& packet, base::Instant now) const {
    const auto count = std::ranges::count_if(m_flights, [&](const PacketFlight& flight) {
        return now < flight.arrival() && flight.packet.isDot() == packet.isDot() &&
               flight.packet.isNewGossip() == packet.isNewGossip();
    });
    if (packet.isDot()) {
        return count < kMaxDots;
    }
    return count < (packet.gossip ? kMaxGossip : kMaxIndirectProbes);
}

std::vector<PacketFlight> PacketSchedule::listFlights(base::Instant now) const {
    std::vector<PacketFlight> flights = m_flights;
    std::erase_if(flights, [now](const PacketFlight& flight) { return flight.arrival() <= now; });
    return flights;
}

}  // namespace swimscope::gui
