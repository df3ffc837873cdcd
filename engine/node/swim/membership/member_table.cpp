#include "engine/node/swim/membership/member_table.h"

#include <algorithm>
#include <iterator>

#include "engine/common/base/check.h"

namespace swimscope::swim {

namespace {

/// Returns the msgpack size of a string of `length` bytes (protocol.md 1.3).
std::size_t encodedStringSize(std::size_t length) {
    if (length < 32) {
        return 1 + length;
    }
    return (length < 0x10000 ? 3 : 5) + length;
}

/// Returns the msgpack size of an unsigned integer.
std::size_t encodedUintSize(std::uint32_t number) {
    if (number < 0x80) {
        return 1;
    }
    if (number < 0x100) {
        return 2;
    }
    return number < 0x10000 ? 3 : 5;
}

/// Returns the size of a push/pull entry, excluding the incarnation and state values (protocol.md
/// 2.4).
std::size_t entrySize(const Identity& identity) {
    constexpr std::size_t kMapAndKeys =
        1 + std::string_view("_Addr_Incarnation_Meta_Name_Port_State_Vsn").size();
    return kMapAndKeys + encodedStringSize(identity.ipBytes().size()) +
           encodedStringSize(identity.meta().size()) + encodedStringSize(identity.name().size()) +
           encodedUintSize(identity.port()) + encodedStringSize(identity.versions().bytes().size());
}

}  // namespace

MemberTable::MemberTable(std::shared_ptr<SharedPools> pools) : m_pools(std::move(pools)) {}

MemberTable::MemberTable(const MemberTable& other)
    : m_pools(other.m_pools),
      m_rows(other.m_rows),
      m_probeOrder(other.m_probeOrder),
      m_versions(other.m_versions),
      m_wireSize(other.m_wireSize),
      m_revision(other.m_revision) {
    std::copy(std::begin(other.m_count), std::end(other.m_count), std::begin(m_count));
    forEach([this](Slot slot) { m_pools->identities.retain(m_rows[slot].identity - 1); });
}

base::Instant MemberTable::toInstant(std::int64_t since) {
    return base::Instant(base::Duration(since));
}

VersionCount& MemberTable::versionCount(const Entry& entry) {
    const Versions& versions = m_pools->identities.identity(entry.identity - 1)->versions();
    for (auto& count : m_versions) {
        if (count.versions == versions) {
            return count;
        }
    }
    return m_versions.emplace_back(VersionCount{versions, 0, 0});
}

std::size_t MemberTable::entryWireSize(const Entry& entry) const {
    return entrySize(*m_pools->identities.identity(entry.identity - 1)) +
           encodedUintSize(entry.incarnation) + 1;
}

std::size_t MemberTable::aliveMessageSize(Slot slot) const {
    // An alive message is a push/pull entry without the state field, plus a type byte.
    constexpr std::size_t kStateKey = 1 + std::string_view("State").size();
    return 1 + entrySize(identity(slot)) - kStateKey + encodedUintSize(incarnation(slot));
}

void MemberTable::addToTotals(const Entry& entry) {
    ++m_count[entry.state];
    VersionCount& versions = versionCount(entry);
    ++versions.all;
    versions.alive += static_cast<State>(entry.state) == State::Alive;
    m_wireSize += entryWireSize(entry);
}

void MemberTable::removeFromTotals(const Entry& entry) {
    base::check(entry.identity != 0 && m_count[entry.state] > 0);
    --m_count[entry.state];
    VersionCount& versions = versionCount(entry);
    --versions.all;
    versions.alive -= static_cast<State>(entry.state) == State::Alive;
    m_wireSize -= entryWireSize(entry);
    if (versions.all == 0) {
        versions = m_versions.back();
        m_versions.pop_back();
    }
}

template <typename Change>
void MemberTable::modifyAndUpdateTotals(Slot slot, Change modify) {
    Entry& entry = mutableEntry(slot);
    removeFromTotals(entry);
    modify(entry);
    addToTotals(entry);
}

void MemberTable::reserve(std::size_t rows) {
    m_probeOrder.reserve(rows);
    m_pools->identities.reserve(rows);
}

Slot MemberTable::insert(const IdentityView& identity, std::uint32_t incarnation, State state,
                         base::Instant now, base::Random& random) {
    IdentityPool& pool = m_pools->identities;
    const std::uint32_t id = pool.intern(identity);
    pool.retain(id);
    const Slot slot = pool.nameId(id);
    m_rows.grow(slot + std::size_t{1});
    Entry& entry = mutableEntry(slot);
    base::check(entry.identity == 0);
    entry.identity = id + 1;
    entry.incarnation = incarnation;
    entry.since = now.time_since_epoch().count();
    entry.state = static_cast<std::uint8_t>(state);
    addToTotals(entry);
    const std::size_t position = random.nextBelow(m_probeOrder.size());
    m_probeOrder.push_back(slot);
    std::swap(m_probeOrder[position], m_probeOrder.back());
    return slot;
}

void MemberTable::setIdentity(Slot slot, const IdentityView& identity) {
    IdentityPool& pool = m_pools->identities;
    const std::uint32_t before = m_rows[slot].identity - 1;
    const std::uint32_t after = pool.intern(identity);
    if (after == before) {
        return;
    }
    pool.retain(after);
    modifyAndUpdateTotals(slot, [after](Entry& entry) { entry.identity = after + 1; });
    pool.release(before);
}

void MemberTable::setIncarnation(Slot slot, std::uint32_t incarnation) {
    if (m_rows[slot].incarnation != incarnation) {
        Entry& entry = mutableEntry(slot);
        m_wireSize += encodedUintSize(incarnation);
        m_wireSize -= encodedUintSize(entry.incarnation);
        entry.incarnation = incarnation;
    }
}

void MemberTable::setState(Slot slot, State state, base::Instant now) {
    Entry& entry = mutableEntry(slot);
    base::check(entry.identity != 0);
    const bool wasAlive = static_cast<State>(entry.state) == State::Alive;
    if (const bool isAlive = state == State::Alive; wasAlive != isAlive) {
        versionCount(entry).alive += isAlive ? std::size_t{1} : ~std::size_t{0};
    }
    --m_count[entry.state];
    ++m_count[static_cast<std::size_t>(state)];
    entry.state = static_cast<std::uint8_t>(state);
    entry.since = now.time_since_epoch().count();
}

Suspicion* MemberTable::suspicion(Slot slot) {
    const auto found = m_suspicions.find(slot);
    return found == m_suspicions.end() ? nullptr : &found->second;
}

const Suspicion* MemberTable::suspicion(Slot slot) const {
    const auto found = m_suspicions.find(slot);
    return found == m_suspicions.end() ? nullptr : &found->second;
}

Suspicion& MemberTable::startSuspicion(Slot slot, Suspicion suspicion) {
    return m_suspicions.insert_or_assign(slot, std::move(suspicion)).first->second;
}

Slot MemberTable::nextProbeTarget(base::Random& random) {
    if (m_probeIndex >= m_probeOrder.size()) {
        m_probeIndex = 0;
        return kNone;
    }
    // Incremental Fisher-Yates shuffle, so that the cost is spread over the round.
    const std::size_t picked = m_probeIndex + random.nextBelow(m_probeOrder.size() - m_probeIndex);
    std::swap(m_probeOrder[m_probeIndex], m_probeOrder[picked]);
    return m_probeOrder[m_probeIndex++];
}

void MemberTable::release(Slot slot) {
    m_suspicions.erase(slot);
    Entry& entry = mutableEntry(slot);
    removeFromTotals(entry);
    const std::uint32_t identity = entry.identity - 1;
    entry = Entry{};
    m_pools->identities.release(identity);
}

bool MemberTable::canMergeChangeRow(const Entry& remote, Slot slot) const {
    if (slot >= m_rows.size() || static_cast<State>(remote.state) != State::Alive) {
        return true;
    }
    const Entry& local = m_rows[slot];
    return local.identity != remote.identity || local.incarnation < remote.incarnation;
}

}  // namespace swimscope::swim
