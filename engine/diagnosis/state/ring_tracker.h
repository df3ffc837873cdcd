#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/apps/user_state.h"
#include "engine/diagnosis/state/ring_membership.h"

namespace swimscope::diagnosis {

class Archive;

/// Merges the dskit hash rings of all responses, as dskit does, and measures the heartbeats. Every
/// result is as of the latest response. Heartbeats are compared with the median clock of the live
/// instances, so the clock of this host decides only a tie.
class RingTracker {
public:
    enum class Heartbeat : std::uint8_t {
        Current,    ///< Recent, advancing, disabled in the whole ring, or irrelevant.
        Undecided,  ///< Old or offset. Further polls show whether it advances.
        Stopped,
        Skewed,  ///< Advancing, but offset from the heartbeats of the other instances.
    };
    struct Instance {
        apps::RingInstance entry;
        /// The member that runs the instance, or the instance ID if no member has matched.
        std::string node;
        /// The member's gossip address. Empty unless the member is alive or suspect.
        std::optional<base::Endpoint> liveAddress;
        Heartbeat heartbeat = Heartbeat::Current;
        /// Age of the last heartbeat, and the offset of the instance's clock from the median.
        base::Duration age{};
        base::Duration skew{};
        /// When the current state and the current heartbeat were first seen, and when a response
        /// last listed the instance.
        base::Instant stateSince{};
        base::Instant heartbeatSince{};
        base::Instant listedAt{};
        bool hasAdvanced = false;
        /// True if the instance had registered long before it appeared, so it was in another ring.
        bool isFromOtherRing = false;
    };
    struct Ring {
        /// By ID, including the LEFT tombstones.
        std::map<std::string, Instance> instances;
        /// The smallest step of any heartbeat, which is at least the heartbeat period. Empty if no
        /// heartbeat has advanced.
        std::optional<base::Duration> period;
    };

    /// `wallTime` is the time of the response by this host's clock, if it is known.
    void handleView(const poller::MemberView& view, const apps::RingState& state,
                    std::optional<apps::WallTime> wallTime);

    /// Returns the rings by key. They have at most kMaxStateRecords instances in total.
    const std::map<std::string, Ring>& rings() const { return m_rings; }
    const RingMembership& membership() const { return m_membership; }
    /// Returns the time of the latest response.
    base::Instant updatedAt() const { return m_updatedAt; }
    /// Returns the nodes that are not live in gossip and whose heartbeat has stopped.
    const std::set<std::string>& orphans() const { return m_orphans; }
    /// Returns and clears the former orphans that are no longer in any ring.
    std::set<std::string> takeForgottenNodes() { return std::exchange(m_forgotten, {}); }

private:
    friend void transfer(Archive&, RingTracker&);

    void merge(const poller::MemberView& view, const apps::RingState::Ring& reported,
               base::Duration sinceLastResponse);
    std::optional<base::Duration> estimateClockOffset(std::optional<apps::WallTime> wallTime) const;
    Heartbeat classify(const Ring& ring, const Instance& instance) const;

    std::map<std::string, Ring> m_rings;
    std::size_t m_instanceCount = 0;
    RingMembership m_membership;
    base::Instant m_updatedAt{};
    std::set<std::string> m_orphans;
    std::set<std::string> m_forgotten;
};

}  // namespace swimscope::diagnosis
