#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/cow_array.h"
#include "engine/base/memory.h"
#include "engine/base/random.h"
#include "engine/swim/member.h"
#include "engine/swim/membership/suspicion.h"
#include "engine/swim/shared_pools.h"

namespace swimscope::swim {

/// The place of a row: the number of its name in the identity pool.
using Slot = std::uint32_t;

/// How many rows announce the same versions; a cluster has few different ones.
struct VersionCount {
    Versions versions;
    std::size_t alive = 0;
    std::size_t all = 0;
};

/// What one node believes about all members. A row takes 16 bytes, in blocks that copies of the
/// table share until one of them writes, plus 4 bytes for its place in the probe order; names and
/// identities stand in the shared pools. Nothing depends on the order of a hash table. It is one
/// class because a change of one row keeps names, probe order and counts in step.
class MemberTable {
public:
    static constexpr Slot kNone = IdentityPool::kNone;

    explicit MemberTable(std::shared_ptr<SharedPools> pools = std::make_shared<SharedPools>());
    /// Suspicions are not copied: they belong to the node that has them.
    MemberTable(const MemberTable& other);
    MemberTable& operator=(MemberTable&& other) noexcept = default;

    /// kNone when there is no row of that name.
    Slot find(std::string_view name) const { return rowOf(m_pools->identities.findName(name)); }
    /// The same for who knows the hash of the name.
    Slot find(std::string_view name, std::uint32_t hash) const {
        return rowOf(m_pools->identities.findName(name, hash));
    }
    /// Begins to fetch what find will look at, of a name whose hash was fetched before.
    void prefetch(std::uint32_t hash) const {
        const Slot name = m_pools->identities.guessName(hash);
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
    base::Instant since(Slot slot) const { return toInstant(m_rows[slot].since); }
    /// In the shared pool of identities.
    std::uint32_t identityId(Slot slot) const { return m_rows[slot].identity - 1; }
    const IdentityRef& identityRef(Slot slot) const {
        return m_pools->identities.identity(identityId(slot));
    }
    const Identity& identity(Slot slot) const { return *identityRef(slot); }
    std::string_view name(Slot slot) const { return identity(slot).name(); }
    MemberRef view(Slot slot) const {
        return {&identity(slot), incarnation(slot), state(slot), since(slot)};
    }
    Member member(Slot slot) const {
        return {identityRef(slot), incarnation(slot), state(slot), since(slot)};
    }

    /// Fetches what is needed to reach any row.
    void prefetch() const { m_rows.prefetchBlocks(); }

    /// Makes room for so many rows at once.
    void reserve(std::size_t rows);
    /// Adds a row whose name is not in the table yet, at a random place of the probe order.
    Slot insert(const IdentityView& identity, std::uint32_t incarnation, State state,
                base::Instant now, base::Random& random);
    /// Takes what the node now says about itself; the name must be that of the row.
    void setIdentity(Slot slot, const IdentityView& identity);
    void setIncarnation(Slot slot, std::uint32_t incarnation);
    void setState(Slot slot, State state, base::Instant now);

    /// Nothing while the row is not under suspicion.
    Suspicion* suspicion(Slot slot);
    const Suspicion* suspicion(Slot slot) const;
    Suspicion& startSuspicion(Slot slot, Suspicion suspicion);
    /// True when there was one.
    bool endSuspicion(Slot slot) { return m_suspicions.erase(slot) > 0; }

    /// All rows, in no meaningful order.
    std::span<const Slot> order() const { return m_order; }
    /// All rows by place, which is quicker to walk.
    template <typename Visit>
    void forEach(Visit visit) const {
        for (Slot slot = 0; slot < m_rows.size(); ++slot) {
            if (m_rows[slot].identity != kNoIdentity) {
                visit(slot);
            }
        }
    }
    std::size_t size() const { return m_order.size(); }
    /// Rows that are alive or suspect.
    std::size_t liveCount() const { return m_count[0] + m_count[1]; }
    std::size_t count(State state) const { return m_count[static_cast<std::size_t>(state)]; }
    std::span<const VersionCount> versionCounts() const { return m_versions; }
    /// Bytes of all rows as push/pull entries (protocol.md 2.4).
    std::size_t wireSize() const { return m_wireSize; }
    /// Bytes of the alive message about a row (protocol.md 1.2).
    std::size_t aliveSize(Slot slot) const;
    const std::shared_ptr<SharedPools>& pools() const { return m_pools; }
    /// Equal only for the same rows in the same states, whichever table over these pools has them.
    std::uint64_t lastChange() const { return m_lastChange; }

    /// The next row of the probe round, each once and in random order; kNone at the end of the
    /// round, after which a new one begins.
    Slot nextInRound(base::Random& random);

    /// Removes the rows for which `gone` holds, telling `removed` before.
    template <typename Predicate, typename Callback>
    void reap(Predicate shouldRemove, Callback onRemove) {
        std::size_t remaining = 0;
        // NOLINTNEXTLINE(modernize-loop-convert): the loop modifies m_order and runs callbacks.
        for (std::size_t i = 0; i < m_order.size(); ++i) {
            const Slot slot = m_order[i];
            if (shouldRemove(slot)) {
                onRemove(slot);
                release(slot);
            } else {
                m_order[remaining++] = slot;
            }
        }
        m_order.resize(remaining);
    }

    /// Up to `count` different rows for which `fits` holds, at random: exhaustive in small tables,
    /// by a bounded number of draws in big ones (protocol.md 5.6).
    template <typename Filter>
    std::vector<Slot> choose(std::size_t count, base::Random& random, Filter filter) const {
        std::vector<Slot> chosen;
        if (m_order.size() < 3 * count) {
            std::vector<Slot> all(m_order);
            random.shuffle(std::span<Slot>(all));
            for (std::size_t i = 0; i < all.size() && chosen.size() < count; ++i) {
                if (filter(all[i])) {
                    chosen.push_back(all[i]);
                }
            }
            return chosen;
        }
        for (std::size_t i = 0; i < 3 * m_order.size() && chosen.size() < count; ++i) {
            const Slot slot = m_order[random.below(m_order.size())];
            bool taken = false;
            for (const Slot other : chosen) {
                taken = taken || other == slot;
            }
            if (!taken && filter(slot)) {
                chosen.push_back(slot);
            }
        }
        return chosen;
    }

    /// Visits the rows of `theirs`, a table over the same pools, that would tell us something: all
    /// but those that say alive of the very identity and an incarnation that we know.
    template <typename Visit>
    void forEachDifference(const MemberTable& remote, Visit visit) const {
        for (Slot slot = 0; slot < remote.m_rows.size(); ++slot) {
            if (remote.m_rows[slot].identity != kNoIdentity &&
                mayChangeRow(remote.m_rows[slot], slot)) {
                visit(slot);
            }
        }
    }

private:
    /// Since in nanoseconds: 62 bits are 73 years either way.
    struct Entry {
        /// One above the number in the pool; a new block is all zero and so holds nobody.
        std::uint32_t identity = 0;
        std::uint32_t incarnation = 0;
        std::int64_t since : 62 = 0;
        std::uint64_t state : 2 = 0;
    };
    static_assert(sizeof(Entry) == 16);
    using Rows = base::CowArray<Entry>;
    static constexpr std::uint32_t kNoIdentity = 0;

    /// The number of a name is that of its row, if it has one.
    Slot rowOf(Slot name) const { return contains(name) ? name : kNone; }
    static base::Instant toInstant(std::int64_t since);
    /// The row, to be written to.
    Entry& edit(Slot slot) {
        m_lastChange = ++m_pools->lastChange;
        return m_rows.edit(slot);
    }
    void addToTotals(const Entry& entry);
    void removeFromTotals(const Entry& entry);
    VersionCount& versionCount(const Entry& entry);
    /// Bytes of its push/pull entry (protocol.md 2.4).
    std::size_t entryWireSize(const Entry& entry) const;
    void release(Slot slot);
    /// Changes a row and what is counted of it.
    template <typename Change>
    void modify(Slot slot, Change modify);
    bool mayChangeRow(const Entry& remote, Slot slot) const;

    std::shared_ptr<SharedPools> m_pools;
    Rows m_rows;
    std::vector<Slot> m_order;
    std::size_t m_probeIndex = 0;
    std::map<Slot, Suspicion> m_suspicions;
    std::size_t m_count[4] = {};
    std::vector<VersionCount> m_versions;
    std::size_t m_wireSize = 0;
    std::uint64_t m_lastChange = 0;
};

}  // namespace swimscope::swim
