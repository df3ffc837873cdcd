#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <vector>

#include "engine/sim/ids.h"
#include "engine/swim/member.h"

namespace swimscope::sim {

/// Tracks which observers report each member as anything other than alive. It is updated from
/// events, which avoids scanning thousands of member lists.
class StateTally {
public:
    /// Records that `observer` reports `subject` in `state`. Alive removes the entry.
    void setState(HostId observer, HostId subject, swim::State state);
    /// Records that `observer` has reaped `subject`.
    void markUnlisted(HostId observer, HostId subject);
    /// Records that `subject` is new and `observer` does not list it yet.
    void markNotYetListed(HostId observer, HostId subject);
    /// Removes all states reported by `observer`, whose process has terminated.
    void clearObserver(HostId observer);

    /// Returns how many observers report the member as suspect, dead or left, indexed by
    /// swim::State.
    const std::array<std::uint32_t, 4>& stateCounts(HostId subject) const;
    /// Returns how many observers have reaped the member or have never listed it.
    std::uint32_t unlistedCount(HostId subject) const;
    /// Returns true if the member was added to a running cluster, so some observers may not list it
    /// yet.
    bool isNewcomer(HostId subject) const { return m_newcomers.contains(subject); }
    /// Returns all non-alive states that an observer reports.
    const std::map<HostId, swim::State>& reportedStates(HostId observer) const;
    /// Returns the members that an observer has reaped or has never listed.
    const std::set<HostId>& unlistedMembers(HostId observer) const;
    std::size_t size() const { return m_size; }
    /// Returns a counter that increases with every change.
    std::uint64_t revision() const { return m_changes; }
    /// Returns true if an entry was dropped because the size limit was reached.
    bool hasOverflowed() const { return m_overflowed; }

private:
    void markListed(HostId observer, HostId subject);

    std::vector<std::map<HostId, swim::State>> m_states;
    std::vector<std::array<std::uint32_t, 4>> m_stateCounts;
    std::vector<std::set<HostId>> m_unlistedBy;
    std::vector<std::uint32_t> m_unlisted;
    std::set<HostId> m_newcomers;
    std::size_t m_size = 0;
    std::uint64_t m_changes = 0;
    bool m_overflowed = false;
};

}  // namespace swimscope::sim
