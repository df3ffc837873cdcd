#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/common/base/time.h"
#include "engine/node/swim/event.h"
#include "engine/simulator/sim/ids.h"

namespace swimscope::sim {

/// Tracks whether every host lists exactly the running hosts, in constant time per event. Each
/// host's set of live members is stored as the sum of the 64-bit hashes of their names. That sum is
/// compared with the sum for the running hosts.
class ConvergenceTracker {
public:
    void addHost();
    /// Adds `host` to the set of hosts that every node must list. Also starts checking the member
    /// list of `host`, which is initially empty.
    void addParticipant(HostId host, const std::string& name, base::Instant now);
    /// Like addParticipant(), for a host that starts with a complete member list. Call
    /// markConverged() after adding the last such host.
    void addConvergedParticipant(HostId host, const std::string& name);
    void markConverged(base::Instant now);
    /// Removes a host that has died or is leaving.
    void removeParticipant(HostId host, base::Instant now);
    void handleEvent(HostId observer, base::Instant now, const swim::Event& event);
    bool isConverged() const { return m_convergedCount == m_participants; }
    /// Returns the time at which all hosts converged, or nullopt if they currently disagree.
    std::optional<base::Instant> convergedSince() const { return m_convergedSince; }
    /// Number of hosts with a correct member list, and total number of participating hosts.
    std::size_t convergedCount() const { return m_convergedCount; }
    std::size_t participantCount() const { return m_participants; }

private:
    struct ListDigest {
        std::uint64_t key = 0;
        std::uint64_t liveSum = 0;
        bool participates = false;
    };

    void adjustDigest(HostId observer, std::uint64_t delta, base::Instant now);
    void recount(base::Instant now);
    void updateConvergedSince(base::Instant now);

    std::vector<ListDigest> m_lists;
    std::uint64_t m_expected = 0;
    std::size_t m_convergedCount = 0;
    std::size_t m_participants = 0;
    std::optional<base::Instant> m_convergedSince;
};

}  // namespace swimscope::sim
