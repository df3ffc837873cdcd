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

/// Who believes a member to be anything but alive, kept up to date from reports so that nobody has
/// to look into thousands of tables.
class StateTally {
public:
    /// `observer` holds `subject` for `state` now. Alive forgets the entry.
    void setState(HostId observer, HostId subject, swim::State state);
    /// `observer` has forgotten `subject` and lists it no more.
    void markUnlisted(HostId observer, HostId subject);
    /// `subject` has come, and `observer` does not list it yet.
    void markNotYetListed(HostId observer, HostId subject);
    /// The process of `observer` has ended, and its beliefs with it.
    void clearObserver(HostId observer);

    /// How many suspect the member, hold it dead, hold it for left; by swim::State.
    const std::array<std::uint32_t, 4>& stateCounts(HostId subject) const;
    /// How many have forgotten the member, or never met it, and do not list it.
    std::uint32_t unlistedCount(HostId subject) const;
    /// It came while the others ran: who does not list it may not have heard of it yet.
    bool isNewcomer(HostId subject) const { return m_newcomers.contains(subject); }
    /// Everything an observer holds but alive.
    const std::map<HostId, swim::State>& statesReportedBy(HostId observer) const;
    /// Whom an observer does not list, because it has forgotten or never met it.
    const std::set<HostId>& unlistedBy(HostId observer) const;
    std::size_t size() const { return m_size; }
    /// Grows with every change.
    std::uint64_t changes() const { return m_changes; }
    /// Some belief was not kept, for want of room.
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
