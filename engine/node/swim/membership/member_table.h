#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/common/base/cow_array.h"
#include "engine/common/base/prefetch.h"
#include "engine/common/base/random.h"
#include "engine/node/swim/member.h"
#include "engine/node/swim/membership/suspicion.h"
#include "engine/node/swim/shared_pools.h"

namespace swimscope::swim {

/// Index of a row in a member table. The index is also the ID under which IdentityPool interns the
/// member's name.
using Slot = std::uint32_t;

/// Number of members that announce a given set of versions. A cluster has few distinct sets.
struct VersionCount {
    Versions versions;
    std::size_t alive = 0;
    std::size_t all = 0;
};

/// A node's member list. Each row takes 16 bytes in copy-on-write blocks, plus 4 bytes in the probe
/// order. Names, addresses and metadata are interned in SharedPools, which simulated nodes share.
/// No behavior depends on hash table order.
class MemberTable {
public:
    static constexpr Slot kNone = IdentityPool::kNone;

    explicit MemberTable(std::shared_ptr<SharedPools> pools = std::make_shared<SharedPools>());
    /// Copies the rows but not the suspicions, which are local to a node.
    MemberTable(const MemberTable& other);
    MemberTable& operator=(MemberTable&& other) noexcept = default;

    /// Returns the row with this name, or kNone.
    Slot find(std::string_view name) const {
        return findRowByNameId(m_pools->identities.findName(name));
    }
    /// Overload for callers that already have the hash of the name.
    Slot find(std::string_view name, std::uint32_t hash) const {
        return findRowByNameId(m_pools->identities.findName(name, hash));
    }
    /// Prefetches the memory that find() will read. Call IdentityPool::prefetchHash() first.
    void prefetch(std::uint32_t hash) const {
        const Slot name = m_pools->identities.findNameByHash(hash);
        m_pools->identities.prefetchName(name);
        if (name < m_rows.size()) {
            base::prefetch(&m_rows[name]);
        }
    }
    bool contains(Slot slot) const {
        return slot < m_rows.size() && m_rows[slot].identity != kNoIdentity;
    }

    State state(Slot slot) const { return static_cast<State>(m_rows[slot].state); }
    std::uint32_t incarnation(Slot slot) const { return m_rows[slot].incarnation; }
    base::Instant stateChangedAt(Slot slot) const { return toInstant(m_rows[slot].since); }
    /// Returns the ID under which the member's name, address, metadata and versions are interned in
    /// the IdentityPool.
    std::uint32_t identityId(Slot slot) const { return m_rows[slot].identity - 1; }
    const IdentityRef& identityRef(Slot slot) const {
        return m_pools->identities.identity(identityId(slot));
    }
    const Identity& identity(Slot slot) const { return *identityRef(slot); }
    std::string_view name(Slot slot) const { return identity(slot).name(); }
    MemberRef view(Slot slot) const {
        return {&identity(slot), incarnation(slot), state(slot), stateChangedAt(slot)};
    }
    Member member(Slot slot) const {
        return {identityRef(slot), incarnation(slot), state(slot), stateChangedAt(slot)};
    }

    /// Prefetches the table of row blocks.
    void prefetch() const { m_rows.prefetchBlocks(); }

    void reserve(std::size_t rows);
    /// Adds a row at a random position in the probe order. The name must not be in the table.
    Slot insert(const IdentityView& identity, std::uint32_t incarnation, State state,
                base::Instant now, base::Random& random);
    /// Replaces the member's address, metadata and versions. The name must stay the same.
    void setIdentity(Slot slot, const IdentityView& identity);
    void setIncarnation(Slot slot, std::uint32_t incarnation);
    void setState(Slot slot, State state, base::Instant now);

    /// Returns the row's active suspicion, or null if there is none.
    Suspicion* suspicion(Slot slot);
    const Suspicion* suspicion(Slot slot) const;
    Suspicion& startSuspicion(Slot slot, Suspicion suspicion);
    /// Removes the row's suspicion. Returns true if there was one.
    bool endSuspicion(Slot slot) { return m_suspicions.erase(slot) > 0; }

    /// Returns all rows in the current, random probe order.
    std::span<const Slot> probeOrder() const { return m_probeOrder; }
    /// Visits all rows in index order, which is faster than iterating over probeOrder().
    template <typename Visit>
    void forEach(Visit visit) const {
        for (Slot slot = 0; slot < m_rows.size(); ++slot) {
            if (m_rows[slot].identity != kNoIdentity) {
                visit(slot);
            }
        }
    }
    std::size_t size() const { return m_probeOrder.size(); }
    /// Returns the number of alive and suspect members.
    std::size_t liveCount() const { return m_count[0] + m_count[1]; }
    std::size_t count(State state) const { return m_count[static_cast<std::size_t>(state)]; }
    std::span<const VersionCount> versionCounts() const { return m_versions; }
    /// Returns the size in bytes of all rows encoded as push/pull entries (protocol.md 2.4).
    std::size_t wireSize() const { return m_wireSize; }
    /// Returns the size in bytes of the alive message for a row (protocol.md 1.2).
    std::size_t aliveMessageSize(Slot slot) const;
    const std::shared_ptr<SharedPools>& pools() const { return m_pools; }
    /// Returns a revision number that changes whenever a row changes. Two tables that use the same
    /// SharedPools and have the same revision have identical contents.
    std::uint64_t revision() const { return m_revision; }

    /// Returns the next row to probe. Each round visits every row once in random order and ends
    /// with kNone.
    Slot nextProbeTarget(base::Random& random);

    /// Removes the rows for which `shouldRemove` returns true, calling `onRemove` before each
    /// removal.
    template <typename Predicate, typename Callback>
    void reap(Predicate shouldRemove, Callback onRemove) {
        std::size_t remaining = 0;
        // NOLINTNEXTLINE(modernize-loop-convert): the loop modifies m_order and runs callbacks.
        for (std::size_t i = 0; i < m_probeOrder.size(); ++i) {
            const Slot slot = m_probeOrder[i];
            if (shouldRemove(slot)) {
                onRemove(slot);
                release(slot);
            } else {
                m_probeOrder[remaining++] = slot;
            }
        }
        m_probeOrder.resize(remaining);
    }

    /// Picks up to `count` distinct random rows that pass `filter`. Small tables are searched
    /// exhaustively, and large ones with a bounded number of attempts (protocol.md 5.6).
    template <typename Filter>
    std::vector<Slot> pickRandomRows(std::size_t count, base::Random& random, Filter filter) const {
        std::vector<Slot> chosen;
        if (m_probeOrder.size() < 3 * count) {
            std::vector<Slot> all(m_probeOrder);
            random.shuffle(std::span<Slot>(all));
            for (std::size_t i = 0; i < all.size() && chosen.size() < count; ++i) {
                if (filter(all[i])) {
                    chosen.push_back(all[i]);
                }
            }
            return chosen;
        }
        for (std::size_t i = 0; i < 3 * m_probeOrder.size() && chosen.size() < count; ++i) {
            const Slot slot = m_probeOrder[random.nextBelow(m_probeOrder.size())];
            const bool taken = std::ranges::find(chosen, slot) != chosen.end();
            if (!taken && filter(slot)) {
                chosen.push_back(slot);
            }
        }
        return chosen;
    }

    /// Visits each row of `remote` that could change this table in a merge. Alive rows whose
    /// address, metadata, versions and incarnation are already known are skipped. Both tables must
    /// use the same SharedPools, because rows are compared by their interned IDs.
    template <typename Visit>
    void forEachDifference(const MemberTable& remote, Visit visit) const {
        for (Slot slot = 0; slot < remote.m_rows.size(); ++slot) {
            if (remote.m_rows[slot].identity != kNoIdentity &&
                canMergeChangeRow(remote.m_rows[slot], slot)) {
                visit(slot);
            }
        }
    }

private:
    /// Packed row. `since` is in nanoseconds, and its 62 bits cover 73 years in each direction.
    struct Entry {
        /// ID of the member's record in the IdentityPool plus one, so that a zero-initialized row
        /// is empty.
        std::uint32_t identity = 0;
        std::uint32_t incarnation = 0;
        std::int64_t since : 62 = 0;
        std::uint64_t state : 2 = 0;
    };
    static_assert(sizeof(Entry) == 16);
    using Rows = base::CowArray<Entry>;
    static constexpr std::uint32_t kNoIdentity = 0;

    /// Returns the row for a name ID, or kNone if the name is not in this table.
    Slot findRowByNameId(Slot name) const { return contains(name) ? name : kNone; }
    static base::Instant toInstant(std::int64_t since);
    /// Returns a row for writing and gives the table a new revision number.
    Entry& mutableEntry(Slot slot) {
        m_revision = ++m_pools->lastRevision;
        return m_rows.edit(slot);
    }
    void addToTotals(const Entry& entry);
    void removeFromTotals(const Entry& entry);
    VersionCount& versionCount(const Entry& entry);
    /// Returns the size in bytes of a row's push/pull entry (protocol.md 2.4).
    std::size_t entryWireSize(const Entry& entry) const;
    void release(Slot slot);
    /// Applies `change` to a row and updates the totals.
    template <typename Change>
    void modifyAndUpdateTotals(Slot slot, Change modify);
    bool canMergeChangeRow(const Entry& remote, Slot slot) const;

    std::shared_ptr<SharedPools> m_pools;
    Rows m_rows;
    std::vector<Slot> m_probeOrder;
    std::size_t m_probeIndex = 0;
    std::map<Slot, Suspicion> m_suspicions;
    std::size_t m_count[4] = {};
    std::vector<VersionCount> m_versions;
    std::size_t m_wireSize = 0;
    std::uint64_t m_revision = 0;
};

}  // namespace swimscope::swim
