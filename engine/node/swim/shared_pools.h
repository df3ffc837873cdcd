#pragma once

#include <memory>
#include <vector>

#include "engine/node/swim/membership/identity_pool.h"
#include "engine/node/swim/scratch_buffers.h"
#include "engine/node/swim/shared_bytes.h"

namespace swimscope::swim {

/// Caches the latest encoded alive message for each member record in the IdentityPool, so that
/// thousands of simulated nodes can share one copy. Enabled only if the pool never removes records,
/// because their IDs could otherwise be reused.
class AliveMessageCache {
public:
    explicit AliveMessageCache(bool enabled) : m_enabled(enabled) {}

    bool isEnabled() const { return m_enabled; }
    template <typename Encode>
    SharedBytes message(std::uint32_t identity, std::uint32_t incarnation, Encode encode) {
        if (!m_enabled) {
            return SharedBytes::make(encode());
        }
        if (identity >= m_entries.size()) {
            m_entries.resize(identity + std::size_t{1});
        }
        CacheEntry& entry = m_entries[identity];
        if (entry.bytes == nullptr || entry.incarnation != incarnation) {
            entry = {SharedBytes::make(encode()), incarnation};
        }
        return entry.bytes;
    }

private:
    struct CacheEntry {
        SharedBytes bytes;
        std::uint32_t incarnation = 0;
    };
    bool m_enabled;
    std::vector<CacheEntry> m_entries;
};

/// Storage that several nodes on the same thread can share. A standalone node has its own instance.
/// All nodes of a simulation share one instance, so that each member's name, address and metadata
/// are stored once instead of once per node.
struct SharedPools {
    explicit SharedPools(IdentityPool::Retention keep = IdentityPool::Retention::WhileUsed)
        : identities(keep), aliveCache(keep == IdentityPool::Retention::Always) {}

    IdentityPool identities;
    AliveMessageCache aliveCache;
    /// If true, a push/pull between nodes that share these pools passes member tables instead of
    /// encoded bytes. The merge result is the same either way. Ignored if a label or encryption is
    /// in use.
    bool directTableExchange = false;
    /// The last revision number that was assigned to any member table that uses these pools.
    std::uint64_t lastRevision = 0;
    ScratchBuffers buffers;
};

}  // namespace swimscope::swim
