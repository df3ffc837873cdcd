#pragma once

#include <memory>
#include <vector>

#include "engine/swim/membership/identity_pool.h"
#include "engine/swim/scratch_buffers.h"
#include "engine/swim/shared_bytes.h"

namespace swimscope::swim {

/// The last alive message about each identity, so that thousands of nodes that retell it hold it
/// once. Only for pools that keep their identities.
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

/// What the nodes of one thread may share. A node by itself has its own; in a simulation all nodes
/// live in one, so that what a node says about itself is stored once and not once per listener.
struct SharedPools {
    explicit SharedPools(IdentityPool::Retention keep = IdentityPool::Retention::WhileUsed)
        : identities(keep), aliveCache(keep == IdentityPool::Retention::Always) {}

    IdentityPool identities;
    AliveMessageCache aliveCache;
    /// Push/pulls between nodes that share these hand over tables instead of their bytes, when the
    /// stream would be neither labelled nor encrypted. The outcome is the same.
    bool exchangesTables = false;
    /// Numbers the changes of all tables.
    std::uint64_t lastChange = 0;
    ScratchBuffers buffers;
};

}  // namespace swimscope::swim
