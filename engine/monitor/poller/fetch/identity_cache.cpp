#include "engine/monitor/poller/fetch/identity_cache.h"

#include <cstdint>
#include <string_view>
#include <utility>

#include "engine/monitor/poller/limits.h"

namespace swimscope::poller {

namespace {

constexpr std::size_t kSlots = std::size_t{1} << 16;
/// Number of adjacent slots in which an identity may be stored.
constexpr std::size_t kWays = 8;
/// Number of cache slots that each insertion scans in order to evict node identities that no member
/// list references anymore. The whole table is thus scanned once every kSlots / kSlotsPerEviction
/// insertions, so unused entries cannot accumulate.
constexpr std::size_t kSlotsPerEviction = 16;

/// FNV-1a hash, which gives the same result on all platforms.
class Hash {
public:
    void add(base::BytesView bytes) {
        for (const std::uint8_t byte : bytes) {
            add(byte);
        }
        add(static_cast<std::uint8_t>(bytes.size()));
    }
    void add(std::uint8_t byte) { m_value = (m_value ^ byte) * 0x100000001b3u; }
    std::size_t value() const { return static_cast<std::size_t>(m_value ^ m_value >> 32); }

private:
    std::uint64_t m_value = 0xcbf29ce484222325u;
};

std::uint16_t effectivePort(const wire::PushNodeState& node, std::uint16_t port) {
    return node.port == 0 ? port : node.port;
}

/// Returns the node's address. An IP address of invalid length becomes an empty address.
base::Endpoint nodeAddress(const wire::PushNodeState& node, std::uint16_t port) {
    return {base::IpAddress::fromBytes(node.addr).value_or(base::IpAddress{}),
            effectivePort(node, port)};
}

bool matches(const wire::Identity& known, const wire::PushNodeState& node,
             const base::Endpoint& address) {
    if (known.name() != node.name) {
        return false;
    }
    const bool isSameAddress =
        known.port() == address.port && address.ip.equalsBytes(known.ipBytes());
    return isSameAddress && base::equal(known.meta(), node.meta) &&
           base::equal(known.versionBytes(), node.vsn);
}

}  // namespace

std::size_t estimateSize(const wire::Identity& identity) {
    return sizeof identity + identity.name().size() + identity.ipBytes().size() +
           identity.versionBytes().size() + identity.meta().size();
}

IdentityCache::IdentityCache() : m_slots(kSlots + kWays) {}

wire::IdentityRef IdentityCache::intern(const wire::PushNodeState& node, std::uint16_t port) {
    const base::Endpoint address = nodeAddress(node, port);
    Hash hash;
    hash.add(base::asBytes(node.name));
    hash.add(address.ip.bytes());
    hash.add(static_cast<std::uint8_t>(address.port));
    hash.add(static_cast<std::uint8_t>(address.port >> 8));
    hash.add(node.meta);
    hash.add(node.vsn);
    const std::size_t first = hash.value() % kSlots;
    std::size_t free = first;
    for (std::size_t slot = first + kWays; slot-- > first;) {
        const wire::IdentityRef& known = m_slots[slot];
        if (known && matches(*known, node, address)) {
            return known;
        }
        if (!known.isShared()) {
            free = slot;
        }
    }
    evictUnused();
    wire::IdentityRef identity = wire::Identity::create(node.name, address, node.meta, node.vsn);
    const std::size_t size = estimateSize(*identity);
    if (!m_slots[free].isShared() && m_storedBytes + size <= kMaxSharedIdentityBytes) {
        clear(m_slots[free]);
        m_slots[free] = identity;
        m_storedBytes += size;
    }
    return identity;
}

void IdentityCache::evictUnused() {
    for (std::size_t i = 0; i < kSlotsPerEviction; ++i) {
        m_evictionCursor = m_evictionCursor + 1 == m_slots.size() ? 0 : m_evictionCursor + 1;
        if (!m_slots[m_evictionCursor].isShared()) {
            clear(m_slots[m_evictionCursor]);
        }
    }
}

void IdentityCache::clear(wire::IdentityRef& slot) {
    if (slot) {
        m_storedBytes -= estimateSize(*slot);
        slot = {};
    }
}

}  // namespace swimscope::poller
