#include "engine/simulator/sim/network/virtual_transport.h"

#include <utility>

namespace swimscope::sim {

namespace {

constexpr base::Duration kResolveTime = std::chrono::milliseconds(1);

MessageView makeMessageView(const InFlightPacket& packet) {
    return {.transport = Transport::Datagram,
            .serial = packet.serial,
            .from = packet.from,
            .to = packet.to,
            .sent = packet.sent,
            .arrival = packet.arrival,
            .size = packet.bytes.size(),
            .bytes = packet.bytes};
}

}  // namespace

VirtualTransport::VirtualTransport(VirtualClock& clock, const GroundTruth& truth,
                                   const Link& defaultLink, base::Random& random,
                                   RunMonitor& monitor, TransportHandler& handler)
    : m_clock(clock),
      m_truth(truth),
      m_random(random),
      m_monitor(monitor),
      m_handler(handler),
      m_network(defaultLink),
      m_streams(clock.scheduler(), m_network, random, handler, monitor) {}

void VirtualTransport::performAction(HostId from, io::Action& action) {
    if (checkCanSend(from, action)) {
        std::visit([this, from](auto& item) { (*this)(from, item); }, action);
    }
}

void VirtualTransport::operator()(HostId from, io::SendDatagram& action) {
    ++m_traffic.datagrams;
    m_traffic.datagramBytes += action.bytes.size();
    InFlightPacket packet;
    packet.from = from;
    packet.to = m_network.hostAt(action.to);
    packet.target = action.to;
    packet.source = m_handler.addressOf(from);
    packet.sent = m_clock.now();
    packet.bytes = std::move(action.bytes);
    if (packet.to == kNoHost || !m_network.canReach(packet.from, packet.to, Transport::Datagram)) {
        recordLoss(packet);
        return;
    }
    base::Random& random =
        isAttachedMachine(from) || isAttachedMachine(packet.to) ? m_attachedRandom : m_random;
    const PacketDelivery delivery = sampleDelivery(m_network.link(packet.from, packet.to), random);
    const auto queued =
        m_network.admit(packet.sent, from, packet.to, Transport::Datagram, packet.bytes.size());
    if (delivery.lost || !queued) {
        recordLoss(packet);
        return;
    }
    packet.arrival = packet.sent + *queued + delivery.delay;
    if (delivery.duplicated) {
        ++m_traffic.datagramsDuplicated;
        InFlightPacket second = packet;
        second.arrival = packet.sent + *queued + delivery.secondDelay;
        schedulePacket(std::move(packet));
        schedulePacket(std::move(second));
        return;
    }
    schedulePacket(std::move(packet));
}

void VirtualTransport::schedulePacket(InFlightPacket packet) {
    const base::Instant arrival = packet.arrival;
    const std::uint32_t slot = m_packets.insert(std::move(packet));
    const InFlightPacket& launched = m_packets.at(slot);
    m_clock.scheduler().schedule(arrival, ScheduledEventKind::Datagram, slot);
    m_monitor.onMessageSent(makeMessageView(launched));
}

void VirtualTransport::recordLoss(const InFlightPacket& packet) {
    ++m_traffic.datagramsLost;
    m_monitor.onMessageLost(makeMessageView(packet));
}

void VirtualTransport::operator()(HostId from, io::OpenStream& action) {
    m_streams.open(m_clock.now(), from, action);
}

void VirtualTransport::operator()(HostId from, io::SendOnStream& action) {
    m_streams.send(m_clock.now(), from, std::move(action));
}

void VirtualTransport::operator()(HostId from, io::CloseStream& action) {
    m_streams.close(m_clock.now(), from, action.id);
}

void VirtualTransport::operator()(HostId from, io::Resolve& action) {
    ResolvedInput answer{action.id, {}};
    if (const HostId named = m_truth.find(action.host); named != kNoHost) {
        answer.addresses.push_back({m_handler.addressOf(named).ip, action.port});
    }
    deliverLater(from, kResolveTime, std::move(answer));
}

void VirtualTransport::deliverLater(HostId to, base::Duration delay, Input input) {
    m_clock.scheduleAt(m_clock.now() + delay, [this, to, generation = m_handler.generationOf(to),
                                               input = std::move(input)] {
        if (m_handler.generationOf(to) == generation) {
            m_handler.deliver(to, input);
        }
    });
}

bool VirtualTransport::checkCanSend(HostId from, const io::Action& action) {
    const bool forbidden = m_network.isSendRejected(from);
    if (!forbidden && m_handler.canPerform(from, action)) {
        return true;
    }
    const auto error = networkError(forbidden ? io::Failure::Forbidden : io::Failure::Other);
    const auto* datagram = std::get_if<io::SendDatagram>(&action);
    if (const auto* dial = std::get_if<io::OpenStream>(&action)) {
        StreamInput input;
        input.kind = StreamInput::Kind::Failed;
        input.id = dial->id;
        input.failure = error.kind;
        deliverLater(from, {}, std::move(input));
    } else if (datagram != nullptr && isAttachedMachine(from)) {
        // Report the UDP send error only to non-members, such as a poller. A cluster node would
        // ignore the error.
        m_clock.scheduleAt(m_clock.now(), [this, from, error, to = datagram->to] {
            m_handler.onDatagramFailed(from, to, error);
        });
    }
    return false;
}

Traffic VirtualTransport::traffic() const {
    Traffic traffic = m_traffic;
    traffic.streams += m_streams.totals().dialed;
    traffic.streamMessages += m_streams.totals().segments;
    traffic.streamBytes += m_streams.totals().bytes;
    return traffic;
}

base::Status VirtualTransport::dropMessage(std::uint64_t serial) {
    InFlightPacket* packet = m_packets.find(serial);
    if (packet == nullptr || packet->dropped) {
        return base::Error{base::phrase("packet {0} is no longer in flight", serial)};
    }
    packet->dropped = true;
    return {};
}

}  // namespace swimscope::sim
