#include "engine/monitor/capture/traffic_meter.h"

#include <algorithm>
#include <chrono>
#include <ranges>
#include <utility>

#include "engine/monitor/capture/limits.h"

namespace swimscope::capture {

namespace {

/// Half of memberlist's default UDPBufferSize, before compression.
constexpr std::uint64_t kMaxUnderfilledBytes = 700;
/// Time within which a node relays a message. It covers four gossip intervals of the WAN preset.
constexpr base::Duration kSettleTime = std::chrono::seconds(2);

bool isUnderfilledProbe(const Packet& packet) {
    bool isProbe = false;
    std::uint64_t size = 0;
    for (const Part& part : packet.parts) {
        if (part.isValidMessage()) {
            const wire::MessageType type = part.messageType();
            if (type == wire::MessageType::Ping || type == wire::MessageType::Ack) {
                isProbe = true;
            } else {
                size += part.size;
            }
        }
    }
    return isProbe && size <= kMaxUnderfilledBytes;
}

/// The first sender can get its own message back, which is no relay when it repeats it.
bool wasRelayed(std::span<const CapturedCopy> copies) {
    std::set<base::Endpoint> recipients;
    for (const CapturedCopy& copy : copies) {
        if (copy.from != copies.front().from && recipients.contains(copy.from)) {
            return true;
        }
        recipients.insert(copy.to);
    }
    return false;
}

void countTransmissions(std::span<const CapturedCopy> copies, events::KindTraffic& traffic) {
    std::map<base::Endpoint, std::size_t> bySender;
    for (const CapturedCopy& copy : copies) {
        ++bySender[copy.from];
    }
    const auto [fewest, most] = std::ranges::minmax(bySender | std::views::values);
    const bool isFirst = traffic.maxTransmissions == 0;
    traffic.minTransmissions = isFirst ? fewest : std::min(traffic.minTransmissions, fewest);
    traffic.maxTransmissions = std::max(traffic.maxTransmissions, most);
}

}  // namespace

TrafficMeter::Node* TrafficMeter::addNode(std::string_view name) {
    if (const auto found = m_nodes.find(name); found != m_nodes.end()) {
        return &found->second;
    }
    const bool canAdd =
        !name.empty() && name.size() <= kMaxCheckedNameBytes && m_nodes.size() < kMaxCheckedNodes;
    return canAdd ? &m_nodes[std::string(name)] : nullptr;
}

const TrafficMeter::Node* TrafficMeter::findNode(std::string_view name) const {
    const auto found = m_nodes.find(name);
    return found == m_nodes.end() ? nullptr : &found->second;
}

void TrafficMeter::addPacket(const CapturedCluster& cluster, const Packet& packet) {
    if (m_hasPackets && packet.time > m_latest) {
        m_summary.duration += packet.time - m_latest;
    }
    m_hasPackets = true;
    m_latest = std::max(m_latest, packet.time);
    Node* const sender = packet.isTcp ? nullptr : addNode(cluster.findName(packet.from));
    if (sender == nullptr) {
        return;
    }
    if (const Node* recipient = addNode(cluster.findName(packet.to))) {
        sender->peers.insert(recipient);
    }
    if (isUnderfilledProbe(packet)) {
        if (packet.time > sender->lastUnderfilledAt + kCopyWindow) {
            sender->firstUnderfilledAt = packet.time;
        }
        sender->lastUnderfilledAt = std::max(sender->lastUnderfilledAt, packet.time);
    }
}

void TrafficMeter::countIfRejected(const CapturedCluster& cluster, const Packet& packet) {
    const auto rejected =
        std::ranges::find_if(packet.parts, [](const Part& part) { return !part.error.empty(); });
    if (rejected == packet.parts.end()) {
        return;
    }
    countRejection(rejected->error);
    if (!packet.isTcp && !cluster.findName(packet.from).empty()) {
        addGap();
    }
}

void TrafficMeter::countCutPacket(bool isTcp) {
    countRejection(base::phrase("cut by the snapshot length"));
    if (!isTcp) {
        addGap();
    }
}

void TrafficMeter::countRejection(base::Phrase reason) {
    std::vector<events::RejectedPackets>& rejected = m_summary.rejected;
    auto entry = std::ranges::find(rejected, reason, &events::RejectedPackets::reason);
    if (entry == rejected.end() && rejected.size() >= kMaxRejectionReasons) {
        reason = base::phrase("other reasons");
        entry = std::ranges::find(rejected, reason, &events::RejectedPackets::reason);
    }
    if (entry == rejected.end()) {
        entry = rejected.insert(entry, {std::move(reason)});
    }
    ++entry->count;
}

void TrafficMeter::restart() {
    m_nodes.clear();
    m_coveredMembers.clear();
    m_hasPackets = false;
    m_summary.missingLink.reset();
}

TrafficMeter::KindIndex TrafficMeter::countMessage(const events::MessageRecord& message,
                                                   bool isTcp) {
    std::vector<events::KindTraffic>& kinds = m_summary.kinds;
    events::TrafficKind kind = events::classifyMessage(message);
    const auto isSameKind = [&](const events::KindTraffic& traffic) {
        return traffic.kind.id == kind.id && traffic.isTcp == isTcp;
    };
    auto entry = std::ranges::find_if(kinds, isSameKind);
    if (kind.id.empty() || (entry == kinds.end() && kinds.size() >= kMaxMessageKinds)) {
        kind = {.name =
                    isTcp ? base::phrase("TCP, other kinds") : base::phrase("UDP, other kinds")};
        entry = std::ranges::find_if(kinds, isSameKind);
    }
    if (entry == kinds.end()) {
        entry = kinds.insert(entry,
                             {.kind = std::move(kind), .isTcp = isTcp, .minSize = message.size()});
    }
    ++entry->count;
    entry->minSize = std::min(entry->minSize, message.size());
    entry->maxSize = std::max(entry->maxSize, message.size());
    return static_cast<KindIndex>(entry - kinds.begin());
}

bool TrafficMeter::checkCoverage(const std::vector<std::string_view>& members) {
    m_summary.missingLink.reset();
    if (std::ranges::equal(members, m_coveredMembers)) {
        return true;
    }
    for (auto a = members.begin(); a != members.end(); ++a) {
        const Node* const first = findNode(*a);
        for (auto b = a + 1; b != members.end(); ++b) {
            const Node* const second = findNode(*b);
            const bool areKnown = first != nullptr && second != nullptr;
            if (!areKnown || !(first->peers.contains(second) || second->peers.contains(first))) {
                m_summary.missingLink.emplace(*a, *b);
                return false;
            }
        }
    }
    m_coveredMembers.assign(members.begin(), members.end());
    return true;
}

bool TrafficMeter::hasWholePeriod(const CapturedCluster& cluster, base::WallTime time,
                                  std::span<const CapturedCopy> copies) const {
    const auto toTime = [time](const CapturedCopy& copy) {
        return time + std::chrono::duration_cast<base::WallTime::duration>(copy.elapsed);
    };
    const base::WallTime first = toTime(copies.front());
    const base::WallTime last = toTime(copies.back());
    const bool isInsideCapture = m_gapAt < first - kSettleTime && last + kSettleTime <= m_latest;
    if (!isInsideCapture || copies.size() >= kMaxTransmissions) {
        return false;
    }
    return std::ranges::all_of(copies, [&](const CapturedCopy& copy) {
        const Node* const sender = findNode(cluster.findName(copy.from));
        return sender != nullptr && sender->firstUnderfilledAt < first &&
               sender->lastUnderfilledAt > last;
    });
}

events::MessageReach TrafficMeter::countCopies(const CapturedCluster& cluster, KindIndex kind,
                                               events::MessageRecord message,
                                               std::span<const CapturedCopy> copies) {
    events::KindTraffic& traffic = m_summary.kinds.at(kind);
    if (wasRelayed(copies)) {
        ++traffic.relayedCount;
    }
    const std::vector<std::string_view> members =
        cluster.listNodes(copies.front().to, message.time);
    const std::size_t memberCount = members.size();
    if (memberCount > 1 && checkCoverage(members) &&
        hasWholePeriod(cluster, message.time, copies)) {
        addMessagePath(cluster, copies, message);
        const events::SentShare share{message.counts.sent, message.counts.total()};
        // The total lacks the first sender, and each other sender without a copy.
        const bool hasOneOrigin = share.total + 1 == memberCount;
        const bool hasRoom =
            traffic.distribution.size() < kMaxSentShares || traffic.distribution.contains(share);
        if (hasOneOrigin && hasRoom) {
            ++traffic.distribution[share];
            countTransmissions(copies, traffic);
            return share.sent < share.total ? events::MessageReach::SomeNodes
                                            : events::MessageReach::NoKnownMiss;
        }
    }
    ++traffic.omittedCount;
    return events::MessageReach::NoKnownMiss;
}

}  // namespace swimscope::capture
