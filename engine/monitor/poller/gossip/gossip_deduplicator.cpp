#include "engine/monitor/poller/gossip/gossip_deduplicator.h"

#include <algorithm>
#include <span>

#include "engine/common/base/bytes.h"
#include "engine/monitor/poller/limits.h"

namespace swimscope::poller {

namespace {

/// FNV-1a hasher. Each field is prefixed with its length to keep field boundaries unambiguous.
class FieldHasher {
public:
    explicit FieldHasher(std::uint64_t seed) : m_value(14695981039346656037ull ^ seed) {}

    FieldHasher& add(base::BytesView bytes) {
        add(bytes.size());
        for (const std::uint8_t byte : bytes) {
            addByte(byte);
        }
        return *this;
    }
    FieldHasher& add(std::string_view text) { return add(base::asBytes(text)); }
    FieldHasher& add(std::uint64_t number) {
        for (int shift = 0; shift < 64; shift += 8) {
            addByte(static_cast<std::uint8_t>(number >> shift));
        }
        return *this;
    }
    std::uint64_t value() const { return m_value; }

private:
    void addByte(std::uint8_t byte) { m_value = (m_value ^ byte) * 1099511628211ull; }

    std::uint64_t m_value;
};

std::uint64_t hashMessage(const GossipReceived& gossip, std::uint64_t seed) {
    return FieldHasher(seed)
        .add(static_cast<std::uint64_t>(gossip.kind))
        .add(gossip.node)
        .add(gossip.incarnation)
        .add(gossip.from)
        .add(gossip.address.ip.bytes())
        .add(gossip.address.port)
        .add(gossip.bytes)
        .value();
}

}  // namespace

GossipDeduplicator::Digest GossipDeduplicator::computeDigest(const GossipReceived& gossip) {
    return {hashMessage(gossip, 0), hashMessage(gossip, 0x9e3779b97f4a7c15ull)};
}

void GossipDeduplicator::record(GossipReceived& gossip) {
    const Digest digest = computeDigest(gossip);
    const auto [entry, isNew] = m_known.try_emplace(digest);
    if (isNew) {
        m_order.push_back(digest);
    }
    std::vector<std::uint64_t>& senders = entry->second;
    const std::uint64_t sender =
        FieldHasher(0).add(gossip.senderAddress.ip.bytes()).add(gossip.senderAddress.port).value();
    if (senders.size() < kMaxGossipSenders &&
        std::find(senders.begin(), senders.end(), sender) == senders.end()) {
        senders.push_back(sender);
    }
    gossip.isFirst = isNew;
    gossip.senderCount = static_cast<std::uint32_t>(senders.size());
    if (m_order.size() > kMaxGossip) {
        m_known.erase(m_order.front());
        m_order.pop_front();
    }
}

}  // namespace swimscope::poller
