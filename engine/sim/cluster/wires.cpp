#include "engine/sim/cluster/wires.h"

#include <utility>

namespace swimscope::sim {

namespace {

constexpr base::Duration kResolveTime = std::chrono::milliseconds(1);

MessageView view(const Flight& flight) {
    return {flight.serial,  kindOfDatagram(flight.bytes), flight.from, flight.to, flight.sent,
            flight.arrival, flight.bytes.size(),          flight.bytes};
}

base::Error notInTheAir(std::uint64_t serial) {
    return {base::sentence("message {0} is not in the air any more", serial)};
}

}  // namespace

Wires::Wires(VirtualClock& clock, const Truth& truth, const Link& everywhere, base::Random& random,
             Witnesses& witnesses, WireEnds& ends)
    : m_clock(clock),
      m_truth(truth),
      m_random(random),
      m_witnesses(witnesses),
      m_ends(ends),
      m_network(everywhere),
      m_streams(clock.planned(), m_network, random, ends) {}

void Wires::perform(HostId from, machine::Action& action) {
    if (getsOut(from, action)) {
        std::visit([this, from](auto& one) { (*this)(from, one); }, action);
    }
}

void Wires::operator()(HostId from, machine::SendDatagram& action) {
    ++m_traffic.datagrams;
    m_traffic.datagramBytes += action.bytes.size();
    Flight flight;
    flight.from = from;
    flight.to = m_network.at(action.to);
    flight.target = action.to;
    flight.source = m_ends.addressOf(from);
    flight.sent = m_clock.now();
    flight.bytes = std::move(action.bytes);
    if (flight.to == kNoHost || !m_network.passes(flight.from, flight.to, Transport::Datagram)) {
        return noteLost(flight);
    }
    base::Random& dice = isOutside(from) || isOutside(flight.to) ? m_outsideRandom : m_random;
    const DatagramFate passage = passDatagram(m_network.link(flight.from, flight.to), dice);
    if (passage.lost) {
        return noteLost(flight);
    }
    flight.arrival = m_clock.now() + passage.delay;
    if (passage.twice) {
        ++m_traffic.datagramsDoubled;
        Flight second = flight;
        second.arrival = m_clock.now() + passage.secondDelay;
        launch(std::move(flight));
        return launch(std::move(second));
    }
    launch(std::move(flight));
}

void Wires::launch(Flight flight) {
    const base::Instant arrival = flight.arrival;
    const std::uint32_t slot = m_flights.launch(std::move(flight));
    const Flight& launched = m_flights.at(slot);
    m_clock.planned().plan(arrival, What::Datagram, slot,
                           static_cast<std::uint32_t>(launched.serial));
    for (RunListener* watcher : m_witnesses.watchers()) {
        watcher->sent(view(launched));
    }
}

std::optional<Flight> Wires::land(const Moment& moment) {
    const Flight& waiting = m_flights.at(moment.index);
    // A delayed flight has an older moment that came first; its slot may even carry another one.
    if (static_cast<std::uint32_t>(waiting.serial) != moment.detail ||
        waiting.arrival != m_clock.now()) {
        return std::nullopt;
    }
    return m_flights.land(moment.index);
}

void Wires::noteArrived(const Flight& flight) {
    for (RunListener* watcher : m_witnesses.watchers()) {
        watcher->arrived(view(flight));
    }
}

void Wires::noteLost(const Flight& flight) {
    ++m_traffic.datagramsLost;
    for (RunListener* watcher : m_witnesses.watchers()) {
        watcher->lost(view(flight));
    }
}

void Wires::operator()(HostId from, machine::OpenStream& action) {
    m_streams.open(m_clock.now(), from, action);
}

void Wires::operator()(HostId from, machine::SendOnStream& action) {
    m_streams.send(m_clock.now(), from, std::move(action));
}

void Wires::operator()(HostId from, machine::CloseStream& action) {
    m_streams.close(m_clock.now(), from, action.id);
}

void Wires::operator()(HostId from, machine::Resolve& action) {
    ResolvedInput answer{action.id, {}};
    if (const HostId named = m_truth.find(action.host); named != kNoHost) {
        answer.addresses.push_back({m_ends.addressOf(named).ip, action.port});
    }
    deliverLater(from, kResolveTime, std::move(answer));
}

void Wires::deliverLater(HostId to, base::Duration after, Input input) {
    m_clock.at(m_clock.now() + after,
               [this, to, life = m_ends.lifeOf(to), input = std::move(input)] {
                   if (m_ends.lifeOf(to) == life) {
                       m_ends.deliver(to, input);
                   }
               });
}

bool Wires::getsOut(HostId from, const machine::Action& action) {
    const bool forbidden = m_network.forbids(from);
    if (!forbidden && m_ends.manages(from, action)) {
        return true;
    }
    const auto error =
        networkError(forbidden ? machine::Failure::Forbidden : machine::Failure::Other);
    const auto* datagram = std::get_if<machine::SendDatagram>(&action);
    if (const auto* dial = std::get_if<machine::OpenStream>(&action)) {
        StreamInput input;
        input.kind = StreamInput::Kind::Failed;
        input.id = dial->id;
        input.failure = error.how;
        deliverLater(from, {}, std::move(input));
    } else if (datagram != nullptr && isOutside(from)) {
        // A node of ours has no use for the news.
        m_clock.at(m_clock.now(), [this, from, error, to = datagram->to] {
            m_ends.datagramFailed(from, to, error);
        });
    }
    return false;
}

Traffic Wires::traffic() const {
    Traffic traffic = m_traffic;
    traffic.streams += m_streams.totals().dialled;
    traffic.streamMessages += m_streams.totals().segments;
    traffic.streamBytes += m_streams.totals().bytes;
    return traffic;
}

void Wires::forEachMessage(const std::function<void(const MessageView&)>& each) const {
    for (const Flight& flight : m_flights.slots()) {
        if (flight.serial != 0 && !flight.dropped) {
            each(view(flight));
        }
    }
    for (const Streams::Segment& segment : m_streams.segments()) {
        if (segment.used) {
            each({0, MessageKind::Stream, m_streams.sender(segment), m_streams.receiver(segment),
                  segment.sent, segment.arrival, sizeOf(segment.data), segment.data.bytes});
        }
    }
}

base::Status Wires::dropMessage(std::uint64_t serial) {
    const Flight* flight = m_flights.find(serial);
    if (flight == nullptr || flight->dropped) {
        return notInTheAir(serial);
    }
    m_flights.at(m_flights.slotOf(*flight)).dropped = true;
    return {};
}

base::Status Wires::delayMessage(std::uint64_t serial, base::Duration by) {
    const Flight* flight = m_flights.find(serial);
    if (flight == nullptr || flight->dropped) {
        return notInTheAir(serial);
    }
    const std::uint32_t slot = m_flights.slotOf(*flight);
    m_flights.at(slot).arrival += by;
    m_clock.planned().plan(flight->arrival, What::Datagram, slot,
                           static_cast<std::uint32_t>(serial));
    return {};
}

}  // namespace swimscope::sim
