#include "engine/simulator/lab/scene/spread_tracker.h"

#include <algorithm>

#include "engine/simulator/lab/scene/member_entries.h"

namespace swimscope::lab {

bool carriesUpdate(const Packet& packet, const Spread& spread) {
    if (spread.entry) {
        return std::ranges::any_of(packet.updates, [&spread](const Entry& update) {
            return update.isSameUpdate(*spread.entry);
        });
    }
    return std::ranges::count(packet.data, spread.text, &DataRecord::pair) > 0;
}

namespace {

/// Returns the sender of a packet that delivers the update to `host` at `now`, or kNoHost.
HostId findSource(std::span<const Packet> packets, HostId host, base::Instant now,
                  const Spread& spread) {
    for (const Packet& packet : packets) {
        const bool isDelivered = packet.to == host && packet.arrival == now && !packet.lostAt;
        if (isDelivered &&
            (packet.kind == Packet::Kind::PushPull || carriesUpdate(packet, spread))) {
            return packet.from;
        }
    }
    return kNoHost;
}

template <typename Event>
const swim::Member* findChangedMember(const Event& event) {
    if constexpr (requires { event.member; }) {
        return &event.member;
    } else {
        return nullptr;
    }
}

}  // namespace

void SpreadTracker::handleEvent(HostId observer, const swim::Event& event) {
    m_changed.insert(observer);
    if (const auto* refuted = std::get_if<swim::SelfRefuted>(&event)) {
        handleEntry({observer, swim::State::Alive, refuted->incarnation});
        return;
    }
    if (const auto* message = std::get_if<swim::MessageReceived>(&event)) {
        for (auto& [origin, spread] : m_spreads) {
            if (!spread.entry && spread.text == base::asText(message->bytes)) {
                spread.receipts.try_emplace(
                    observer,
                    Spread::Receipt{m_cluster.now(), m_cluster.findSender(message->from)});
            }
        }
        return;
    }
    const swim::Member* member =
        std::visit([](const auto& item) { return findChangedMember(item); }, event);
    const HostId subject =
        member ? m_cluster.findMember(member->name(), member->identity->address()) : kNoHost;
    if (subject == kNoHost) {
        return;
    }
    if (std::holds_alternative<swim::NodeJoined>(event)) {
        handleJoin(observer, subject, member->incarnation);
    }
    handleEntry({subject, member->state, member->incarnation});
}

void SpreadTracker::handleJoin(HostId host, HostId subject, std::uint32_t incarnation) {
    if (host != subject) {
        // After a reap, the subject can return with the incarnation at which it was dead.
        const auto highest = m_versions.find(subject);
        if (highest != m_versions.end() && highest->second.first == incarnation &&
            highest->second.second >= swim::State::Dead) {
            highest->second = {0, swim::State::Alive};
        }
        return;
    }
    // A new process has no updates, and its incarnation starts again.
    m_versions.erase(host);
    for (auto& [origin, spread] : m_spreads) {
        spread.receipts.erase(host);
        spread.transmissions.erase(host);
    }
}

void SpreadTracker::handleEntry(const Entry& entry) {
    // The initial nodes of a converged cluster list each other without an update.
    const bool isInitial = m_cluster.options().converged &&
                           entry.subject <= m_cluster.options().nodes &&
                           m_cluster.host(entry.subject).generation() == 1;
    const std::pair initial(isInitial ? 1u : 0u, swim::State::Alive);
    auto& highest = m_versions.try_emplace(entry.subject, initial).first->second;
    if (const std::pair version(entry.incarnation, entry.state); version > highest) {
        highest = version;
        m_spreads[entry.subject] = {.start = m_cluster.now(), .entry = entry};
        for (HostId host = 1; host <= m_cluster.size(); ++host) {
            m_changed.insert(host);
        }
    }
}

void SpreadTracker::handleBroadcast(const sim::BroadcastText& broadcast) {
    Spread& spread = m_spreads[broadcast.host];
    spread = {.start = m_cluster.now(), .text = std::string(base::asText(broadcast.bytes))};
    spread.receipts[broadcast.host] = {m_cluster.now(), kNoHost};
}

void SpreadTracker::update(std::span<const Packet> packets) {
    for (const Packet& packet : packets) {
        if (packet.arrival == m_cluster.now()) {
            m_changed.insert(packet.to);
        }
        if (packet.id <= m_lastCountedPacket) {
            continue;
        }
        m_lastCountedPacket = packet.id;
        for (auto& [origin, spread] : m_spreads) {
            if (!packet.isTcp && carriesUpdate(packet, spread)) {
                countTransmission(packet, spread);
            }
        }
    }
    for (const HostId host : std::exchange(m_changed, {})) {
        addReceipts(host, packets);
    }
}

void SpreadTracker::countTransmission(const Packet& packet, Spread& spread) {
    std::uint32_t& count = spread.transmissions[packet.from];
    if (spread.entry && spread.entry->state == swim::State::Suspect) {
        const Entry& update =
            *std::ranges::find(packet.updates, spread.entry->subject, &Entry::subject);
        // The buddy system adds a suspect message to a ping without taking it from the queue.
        const bool isPingOfSubject =
            packet.kind == Packet::Kind::Ping && packet.to == update.subject;
        const bool hasBuddySystem = m_cluster.options().protocol == sim::Protocol::Lifeguard;
        if (hasBuddySystem && isPingOfSubject && update.suspectedBy == packet.from) {
            return;
        }
        HostId& previous = m_sentSuspicions[{packet.from, update.subject}];
        if (previous != update.suspectedBy) {
            previous = update.suspectedBy;
            count = 0;
        }
    }
    ++count;
}

void SpreadTracker::addReceipts(HostId host, std::span<const Packet> packets) {
    for (auto& [origin, spread] : m_spreads) {
        if (!spread.receipts.contains(host) && hasUpdate(host, spread)) {
            spread.receipts[host] = {m_cluster.now(),
                                     findSource(packets, host, m_cluster.now(), spread)};
        }
    }
}

bool SpreadTracker::hasUpdate(HostId host, const Spread& spread) const {
    if (spread.entry) {
        const auto entry = findEntry(m_cluster, host, spread.entry->subject);
        return entry && entry->isSameUpdate(*spread.entry);
    }
    const auto& store = m_cluster.host(host).application().store;
    return store && store->contains(spread.text);
}

const Spread* SpreadTracker::findRawSpread(HostId host) const {
    const auto found = m_spreads.find(host);
    return found == m_spreads.end() ? nullptr : &found->second;
}

std::optional<Spread> SpreadTracker::findSpread(HostId host) const {
    const Spread* raw = findRawSpread(host);
    if (!raw) {
        return std::nullopt;
    }
    Spread spread = *raw;
    for (HostId other = 1; other <= m_cluster.size(); ++other) {
        if (m_cluster.node(other) && (other != host || spread.includesSubject())) {
            ++spread.nodeCount;
        } else {
            spread.receipts.erase(other);
        }
    }
    return spread;
}

}  // namespace swimscope::lab
