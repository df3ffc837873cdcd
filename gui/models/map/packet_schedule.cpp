#include "gui/models/map/packet_schedule.h"

#include <QSet>
#include <algorithm>

#include "engine/app_protocols/message_kind.h"
#include "engine/app_protocols/serf/serf_message.h"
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

}  // namespace

std::optional<MapPacket> MapPacket::fromCapture(const LoggedPacket& logged) {
    const auto& peer = logged.packet.isOutgoing() ? logged.toName : logged.fromName;
    if (!peer || logged.packet.isBetweenPeers()) {
        return std::nullopt;
    }
    MapPacket packet{.peer = *peer,
                     .label = nameMapPacket(logged),
                     .kind = logged.summary.kind,
                     .isOutgoing = logged.packet.isOutgoing(),
                     .isMeasurement = logged.packet.isMeasurement};
    if (const std::optional<capture::ProbeId>& probe = logged.summary.probe) {
        packet.exchange = probe->seqNo;
        packet.isReply = logged.summary.isReply;
    } else if (logged.packet.isTcp) {
        // Swimscope has dialed, because the source port of a peer's connection identifies no node.
        packet.exchange = 0;
        packet.isReply = !packet.isOutgoing;
    }
    return packet;
}

bool MapPacket::isRoutine() const {
    // A regular node probes indirectly only after a missed ack.
    if (kind == capture::PacketKind::IndirectProbe) {
        return isMeasurement;
    }
    return kind <= capture::PacketKind::PushPull;
}

double PacketFlight::progress(base::Instant now) const {
    return base::toSeconds(now - departure) / base::toSeconds(kDuration);
}

void PacketSchedule::add(const MapPacket& packet, base::Instant now) {
    expire(now);
    const bool isAwaited = takeRequest(packet);
    if (!isAwaited && !packet.isRoutine()) {
        clearRoutineLine(packet.peer);
    }
    base::Instant departure = now;
    for (const PacketFlight& flight : m_flights) {
        if (flight.packet.peer == packet.peer) {
            departure = flight.arrival();
        }
    }
    const base::Duration wait = departure - now;
    const bool isShown = isAwaited ? wait <= 2 * kMaxWait : hasRoomFor(packet, wait);
    if (!isShown) {
        return;
    }
    m_flights.push_back({packet, departure});
    if (packet.exchange && !packet.isReply) {
        m_requests.push_back(m_flights.back());
    }
}

void PacketSchedule::expire(base::Instant now) {
    static constexpr std::chrono::seconds kReplyTimeout{5};
    std::erase_if(m_flights, [now](const PacketFlight& flight) { return flight.arrival() <= now; });
    std::erase_if(m_requests, [now](const PacketFlight& request) {
        return request.departure + kReplyTimeout <= now;
    });
}

bool PacketSchedule::takeRequest(const MapPacket& reply) {
    if (!reply.isReply) {
        return false;
    }
    const auto isAnswered = [&reply](const PacketFlight& request) {
        return request.packet.peer == reply.peer && request.packet.exchange == reply.exchange &&
               request.packet.isOutgoing != reply.isOutgoing;
    };
    return std::erase_if(m_requests, isAnswered) > 0;
}

void PacketSchedule::clearRoutineLine(const NodeName& peer) {
    const auto isOnLine = [&peer](const PacketFlight& flight) {
        return flight.packet.peer == peer;
    };
    const auto isRoutineOnLine = [&](const PacketFlight& flight) {
        return isOnLine(flight) && flight.packet.isRoutine();
    };
    if (std::ranges::count_if(m_flights, isOnLine) ==
        std::ranges::count_if(m_flights, isRoutineOnLine)) {
        std::erase_if(m_flights, isRoutineOnLine);
        std::erase_if(m_requests, isRoutineOnLine);
    }
}

bool PacketSchedule::hasRoomFor(const MapPacket& packet, base::Duration wait) const {
    QSet<NodeName> lines{packet.peer};
    for (const PacketFlight& flight : m_flights) {
        const MapPacket& other = flight.packet;
        if (other.peer == packet.peer && other.kind == packet.kind &&
            other.isOutgoing == packet.isOutgoing) {
            return false;
        }
        lines << other.peer;
    }
    if (packet.isRoutine()) {
        return !packet.isReply && wait == base::Duration() && lines.size() <= kMaxRoutineLines;
    }
    return wait <= kMaxWait && lines.size() <= kMaxLines;
}

}  // namespace swimscope::gui
