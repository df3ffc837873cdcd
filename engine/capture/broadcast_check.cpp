#include "engine/capture/broadcast_check.h"

#include <algorithm>
#include <chrono>

#include "engine/capture/limits.h"
#include "engine/wire/message_codec.h"

namespace swimscope::capture {

namespace {

/// Half of memberlist's default UDPBufferSize, before compression.
constexpr std::uint64_t kMaxUnderfilledBytes = 700;
/// Time within which a node relays a message, and within which gossip spreads a change of the
/// membership. It covers four gossip intervals of the WAN preset.
constexpr base::Duration kSettleTime = std::chrono::seconds(2);
/// The range of memberlist's presets for GossipInterval, with a margin for scheduling.
constexpr base::Duration kMinRoundInterval = std::chrono::milliseconds(50);
constexpr base::Duration kMaxRoundInterval = std::chrono::milliseconds(700);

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

/// A gossip round goes to several random nodes. A direct message that is retried or sent
/// periodically goes to one node, or to the same nodes each time.
bool hasGossipRounds(std::span<const CapturedCopy> copies, const base::Endpoint& sender) {
    std::vector<std::set<base::Endpoint>> rounds;
    base::Duration roundStart{};
    for (const CapturedCopy& copy : copies) {
        if (copy.from != sender) {
            continue;
        }
        const base::Duration pause = copy.elapsed - roundStart;
        if (!rounds.empty() && pause > kMaxRoundInterval) {
            break;
        }
        if (rounds.empty() || pause >= kMinRoundInterval) {
            rounds.emplace_back();
            roundStart = copy.elapsed;
        }
        rounds.back().insert(copy.to);
    }
    const auto isOtherRound = [&rounds](const auto& round) { return round != rounds.front(); };
    return rounds.front().size() > 1 && std::ranges::any_of(rounds, isOtherRound);
}

bool wasGossiped(std::span<const CapturedCopy> copies) {
    return std::ranges::any_of(copies, &CapturedCopy::isInCompound) ||
           hasGossipRounds(copies, copies.front().from);
}

}  // namespace

bool BroadcastCheck::Node::hasChangedSince(base::WallTime time) const {
    return changedAt > time - kSettleTime;
}

BroadcastCheck::Node* BroadcastCheck::addNode(std::string_view name) {
    if (const auto found = m_nodes.find(name); found != m_nodes.end()) {
        return &found->second;
    }
    const bool canAdd =
        !name.empty() && name.size() <= kMaxCheckedNameBytes && m_nodes.size() < kMaxCheckedNodes;
    return canAdd ? &m_nodes[std::string(name)] : nullptr;
}

const BroadcastCheck::Node* BroadcastCheck::findNode(std::string_view name) const {
    const auto found = m_nodes.find(name);
    return found == m_nodes.end() ? nullptr : &found->second;
}

void BroadcastCheck::addPacket(const CapturedCluster& cluster, const Packet& packet) {
    m_latest = std::max(m_latest, packet.time);
    for (const Part& part : packet.parts) {
        if (part.isValidMessage()) {
            readMembership(packet, part);
        }
    }
    Node* const sender = addNode(cluster.findName(packet.from));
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

void BroadcastCheck::readMembership(const Packet& packet, const Part& part) {
    if (part.messageType() == wire::MessageType::Dead) {
        wire::Scratch scratch;
        const auto dead = wire::decodeDead(part.messageBody(), scratch);
        if (Node* node = dead ? addNode(dead->node) : nullptr) {
            // The next probe starts a new series.
            *node = {.changedAt = packet.time, .peers = std::move(node->peers)};
        }
    } else if (part.messageType() == wire::MessageType::Alive) {
        wire::Scratch scratch;
        const auto alive = wire::decodeAlive(part.messageBody(), scratch);
        Node* const node = alive ? addNode(alive->node) : nullptr;
        // An established node also sends this message for new metadata and for a refutation.
        if (node != nullptr && node->firstUnderfilledAt > packet.time - kSettleTime) {
            node->changedAt = packet.time;
        }
    }
}

void BroadcastCheck::restart() {
    m_nodes.clear();
    m_coveredMembers.clear();
    m_result.missingLink.reset();
}

bool BroadcastCheck::rememberMessage(std::size_t hash) {
    if (!m_hashes.insert(hash).second) {
        return false;
    }
    m_hashOrder.push_back(hash);
    if (m_hashOrder.size() > kMaxRememberedMessages) {
        m_hashes.erase(m_hashOrder.front());
        m_hashOrder.pop_front();
    }
    return true;
}

bool BroadcastCheck::checkCoverage(const std::vector<std::string_view>& members) {
    m_result.missingLink.reset();
    if (std::ranges::equal(members, m_coveredMembers)) {
        return true;
    }
    for (auto a = members.begin(); a != members.end(); ++a) {
        const Node* const first = findNode(*a);
        for (auto b = a + 1; b != members.end(); ++b) {
            const Node* const second = findNode(*b);
            const bool areKnown = first != nullptr && second != nullptr;
            if (!areKnown || !(first->peers.contains(second) || second->peers.contains(first))) {
                m_result.missingLink.emplace(*a, *b);
                return false;
            }
        }
    }
    m_coveredMembers.assign(members.begin(), members.end());
    return true;
}

std::optional<std::size_t> BroadcastCheck::countMisses(
    const std::vector<std::string_view>& members, const std::set<std::string, std::less<>>& senders,
    const std::set<std::string, std::less<>>& recipients, base::WallTime first,
    base::WallTime last) const {
    for (const std::string& name : senders) {
        const Node* const node = findNode(name);
        if (node == nullptr || !(node->isSteady(first, last) || node->hasChangedSince(first))) {
            return std::nullopt;
        }
    }
    std::size_t misses = 0;
    bool hasUnknownNode = false;
    for (const std::string_view name : members) {
        const Node& node = *findNode(name);
        if (recipients.contains(name) || node.hasChangedSince(first)) {
            continue;
        }
        if (node.isSteady(first, last) && !senders.contains(name)) {
            ++misses;
        } else {
            hasUnknownNode = true;
        }
    }
    // A silent node can have crashed. A sender without a copy has either written the same bytes, or
    // has missed them until a push/pull.
    return misses == 0 && hasUnknownNode ? std::nullopt : std::optional(misses);
}

events::MessageReach BroadcastCheck::addMessage(const CapturedCluster& cluster, base::WallTime time,
                                                std::size_t hash,
                                                std::span<const CapturedCopy> copies) {
    using events::MessageReach;
    const bool isNew = rememberMessage(hash);
    const std::vector<std::string_view> members = cluster.listNodes(copies.front().to, time);
    std::set<std::string, std::less<>> senders;
    // The first sender needs no copy.
    std::set<std::string, std::less<>> recipients{cluster.findName(copies.front().from)};
    for (const CapturedCopy& copy : copies) {
        senders.insert(cluster.findName(copy.from));
        recipients.insert(cluster.findName(copy.to));
    }
    const auto toTime = [time](const CapturedCopy& copy) {
        return time + std::chrono::duration_cast<base::WallTime::duration>(copy.elapsed);
    };
    const base::WallTime first = toTime(copies.front());
    const base::WallTime last = toTime(copies.back());
    const bool isWhole = m_gapAt < first - kSettleTime && last + kSettleTime <= m_latest &&
                         copies.size() < kMaxTransmissions;
    const bool isCovered = members.size() > 1 && checkCoverage(members);
    const Node* const origin = findNode(cluster.findName(copies.front().from));
    const bool hasSteadyOrigin = origin != nullptr && origin->isSteady(first, last);
    std::optional<std::size_t> misses;
    if (isCovered && isWhole && hasSteadyOrigin) {
        misses = countMisses(members, senders, recipients, first, last);
    }
    if (!misses || (*misses > 0 && !isNew)) {
        ++m_result.uncheckedCount;
        return MessageReach::NoKnownMiss;
    }
    if (*misses > 0 && !wasGossiped(copies)) {
        ++m_result.partialCount;
        return MessageReach::SomeNodes;
    }
    const bool lacksUsualRelay = m_result.hasRelay && senders.size() == 1;
    if (*misses > 0 && (origin->hasChangedSince(first) || lacksUsualRelay)) {
        ++m_result.uncheckedCount;
        return MessageReach::NoKnownMiss;
    }
    if (senders.size() > 1) {
        m_result.hasRelay = true;
    }
    if (*misses == 0) {
        ++m_result.completeCount;
        return MessageReach::NoKnownMiss;
    }
    ++m_result.lostCount;
    return MessageReach::LostBroadcast;
}

}  // namespace swimscope::capture
