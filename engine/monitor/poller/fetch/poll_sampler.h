#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/monitor/poller/activity.h"
#include "engine/monitor/poller/fetch/poll_round.h"

namespace swimscope::poller {

/// Selects the nodes that each poll round fetches, and decides which member lists are stale.
///
/// While nothing changes, a round is narrow and polls the node that has waited longest. Earlier
/// lists stay current for a limited time, because no change has been observed since. A change makes
/// the following rounds wide: they poll as many nodes as the rate limit allows in a few seconds,
/// which is every node of a small cluster. The lists that a wide round has not replaced may predate
/// the change and become stale. Performs no I/O.
class PollSampler {
public:
    explicit PollSampler(PollerContext& context) : m_context(context) {}

    /// Makes the next rounds wide, because the cluster may have changed.
    void widen(base::Instant now);
    /// Makes the next rounds wide for a shorter time, because polling has started or restarted.
    void restart(base::Instant now);

    /// Starts a round. A full round includes every node.
    void beginRound(base::Instant now, base::Duration interval, bool isFull);
    /// Adds known live members to the round until it is full, and returns them, most urgent first.
    std::vector<PollTarget> selectMembers();
    /// Returns the dead, left and reaped nodes among `candidates` that this round rechecks.
    std::vector<PollTarget> selectDownNodes(std::vector<PollTarget> candidates);
    bool isSelected(const base::Endpoint& address) const {
        return m_scope == PollScope::Full || m_selected.contains(address);
    }
    /// Ends the round. `hasResponse` is true if any node returned its member list.
    void endRound(base::Instant now, bool hasResponse);
    /// Returns the time between the starts of the last round and the next one.
    base::Duration roundPeriod(base::Instant now) const;
    /// Returns true if the last round was narrow and the next one will be wide.
    bool isWideningDue(base::Instant now) const {
        return m_scope == PollScope::Narrow && now < m_wideUntil;
    }

    /// Call this before the view is added to the known members.
    void recordView(base::Instant now, const MemberView& view);
    void recordFailure(base::Instant now, const base::Endpoint& address);
    /// Returns true if a poll of `address` has ended after `time`.
    bool wasPolledAfter(const base::Endpoint& address, base::Instant time) const;

    PollScope scope() const { return m_scope; }
    base::Instant roundStart() const { return m_roundStart; }
    /// See PollProgress::staleBefore.
    base::Instant staleBefore() const { return m_staleBefore; }

private:
    struct Host {
        base::Instant polledAt = base::Instant::min();
        bool isFailing = false;
        /// True if a changed member list adds the node or does not report it alive.
        bool isUrgent = false;
    };
    struct ViewDigest {
        std::size_t hash = 0;
        base::Instant receivedAt{};
    };

    Host findHost(const base::Endpoint& address) const;
    Host& editHost(const base::Endpoint& address);
    /// Keeps the `count` most urgent targets, in order.
    void keepMostUrgent(std::vector<PollTarget>& targets, std::size_t count);
    std::size_t sampleSize(PollScope scope) const;
    bool isChange(const MemberView& view);
    void markStale(base::Instant before);

    PollerContext& m_context;
    std::map<base::Endpoint, Host> m_hosts;
    /// The current member lists by observer name, or by address if the name is unknown.
    std::map<std::string, ViewDigest> m_digests;
    PollScope m_scope = PollScope::Full;
    std::set<base::Endpoint> m_selected;
    /// True if the round omits a live member.
    bool m_hasOmissions = false;
    base::Instant m_roundStart{};
    base::Duration m_interval{};
    base::Instant m_wideUntil = base::Instant::min();
    /// Time of the last change. Member lists from before that time may be outdated.
    base::Instant m_changedAt = base::Instant::min();
    base::Instant m_staleBefore = base::Instant::min();
};

}  // namespace swimscope::poller
