#pragma once

#include <string>
#include <string_view>

#include "engine/common/base/bytes.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/products/dskit/ring_status.h"
#include "tests/support/alertmanager_state.h"

/// Helpers that build the push/pull state of Loki, Mimir, Tempo and Cortex for tests.
namespace swimscope::test {

/// Returns the merged rings of a status, the ingester ring first.
inline std::vector<products::RingStatus> readRings(const diagnosis::ClusterStatus& status) {
    return status.mergedState ? products::readMergedRings(*status.mergedState)
                              : std::vector<products::RingStatus>();
}

/// Encodes bytes as a Snappy block that contains only literals.
inline base::Bytes snappyLiteralBlock(base::BytesView bytes) {
    base::Bytes block;
    appendVarint(block, bytes.size());
    while (!bytes.empty()) {
        const std::size_t length = std::min<std::size_t>(bytes.size(), 60);
        block.push_back(static_cast<std::uint8_t>((length - 1) << 2));
        block.insert(block.end(), bytes.begin(),
                     bytes.begin() + static_cast<std::ptrdiff_t>(length));
        bytes = bytes.subspan(length);
    }
    return block;
}

/// Builds ring state. Example: `RingBuilder("collectors/ring").instance("ingester-0",
/// "10.0.0.1:9095", 0, "eu-a").build()`.
class RingBuilder {
public:
    explicit RingBuilder(std::string key) : m_key(std::move(key)) {}

    RingBuilder& instance(std::string_view id, std::string_view address, std::uint8_t state,
                          std::string_view zone, std::uint64_t heartbeat = 0,
                          std::uint64_t registered = 0, bool isReadOnly = false) {
        base::Bytes instance;
        appendProtoField(instance, 1, address);
        instance.push_back(2 << 3);
        appendVarint(instance, heartbeat);
        instance.insert(instance.end(), {3 << 3, state});
        appendProtoField(instance, 6, base::Bytes{1, 2, 3});
        appendProtoField(instance, 7, zone);
        if (registered > 0) {
            instance.push_back(8 << 3);
            appendVarint(instance, registered);
        }
        if (isReadOnly) {
            instance.insert(instance.end(), {11 << 3, 1});
        }
        base::Bytes entry;
        appendProtoField(entry, 1, id);
        appendProtoField(entry, 2, instance);
        appendProtoField(m_ring, 1, entry);
        return *this;
    }
    /// Adds a partition and its owners to the partition ring "collectors/partitions".
    RingBuilder& partition(std::uint8_t id, products::PartitionState state,
                           const std::vector<std::string>& owners, std::uint64_t changedAt = 1,
                           std::uint64_t ownedAt = 0) {
        base::Bytes entry{1 << 3, id};
        base::Bytes description{2 << 3, static_cast<std::uint8_t>(state), 3 << 3};
        appendVarint(description, changedAt);
        appendProtoField(entry, 2, description);
        appendProtoField(m_partitions, 1, entry);
        for (const std::string& owner : owners) {
            entry.clear();
            appendProtoField(entry, 1, owner);
            base::Bytes ownership{1 << 3, id, 2 << 3, 1, 3 << 3};
            appendVarint(ownership, ownedAt);
            appendProtoField(entry, 2, ownership);
            appendProtoField(m_partitions, 2, entry);
        }
        return *this;
    }

    /// Adds a ring without instances, whose key can identify the product.
    RingBuilder& addEmptyRing(std::string_view key) {
        add(key, products::kRingCodec, snappyLiteralBlock({}));
        return *this;
    }
    /// Adds a key with a different codec and a value of `size` bytes.
    RingBuilder& addOtherKey(std::string_view key, std::string_view codec, std::size_t size) {
        add(key, codec, base::Bytes(size, 0xff));
        return *this;
    }
    base::Bytes build() {
        add(m_key, products::kRingCodec, snappyLiteralBlock(m_ring));
        if (!m_partitions.empty()) {
            add("collectors/partitions", products::kPartitionRingCodec,
                snappyLiteralBlock(m_partitions));
        }
        return m_state;
    }

private:
    void add(std::string_view key, std::string_view codec, const base::Bytes& value) {
        base::Bytes pair;
        appendProtoField(pair, 1, key);
        appendProtoField(pair, 2, value);
        appendProtoField(pair, 3, codec);
        for (int shift = 24; shift >= 0; shift -= 8) {
            m_state.push_back(static_cast<std::uint8_t>(pair.size() >> shift));
        }
        m_state.insert(m_state.end(), pair.begin(), pair.end());
    }

    std::string m_key;
    base::Bytes m_ring;
    base::Bytes m_partitions;
    base::Bytes m_state;
};

}  // namespace swimscope::test
