#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/products/copy_tracker.h"
#include "engine/products/product_api.h"

namespace swimscope::products {

/// Finds the replicas whose notification log stays older than a peer's. A replica waits for the
/// peer timeout and then repeats each notification whose log entry has not arrived.
///
/// Terms. The *lag* of an entry is the time from a peer's notification to a poll of the replica
/// that still lacks it. A poll is *late* if some lag exceeds the default peer timeout of 15
/// seconds.
///
/// Rules.
///  1. The lag is a lower bound that does not use the wall clock of this host. The peer's clock had
///     reached at least its newest entry when the peer responded, and the time between the two
///     fetches is added or subtracted.
///  2. An entry counts only if the peer had reported it 5 seconds before the poll, so that a skew
///     between the replicas' clocks cannot turn an update in flight into a lag.
///  3. Three late polls within 90 seconds are reported. The tracker requests them once a lag
///     exceeds 5 seconds.
///  4. The replicas' timers are independent, so the margin before a repetition can be far below the
///     peer timeout. The repetition also ends the lag, because it writes a new entry. An entry is
///     therefore *repeated* if it lagged by half a second in one poll, and the next poll has a
///     version that is at most 20 seconds newer. Three such entries within 90 seconds are reported.
class LogLagTracker {
public:
    /// Applies rule 4. `copies` must not have received `view` yet.
    void countRepeatedEntries(const CopyTracker& copies, const poller::MemberView& view);
    /// Measures the lag in the latest copy of `node`.
    void handleCopy(const CopyTracker& copies, const std::string& node);
    void remove(const std::string& node) { m_replicas.erase(node); }
    void report(const RuleContext& context, Reporter& out) const;
    /// Returns the replicas that have lagged within the last 90 seconds, but not yet by rule 3
    /// or 4.
    std::vector<std::string> listUndecided(base::Instant now) const;
    /// Returns true if there was a late poll or a repeated entry within the last 90 seconds.
    bool hasSignOfDuplicates(base::Instant now) const;

private:
    struct LatePoll {
        base::Instant at{};
        std::size_t entries = 0;
        base::Duration lag{};
    };
    struct Replica {
        /// The most recent ones, oldest first.
        std::deque<LatePoll> latePolls;
        base::Instant polledAt{};
        /// Set if another poll after this time can confirm a lag.
        std::optional<base::Instant> recheckAt;
        /// The last poll with a lag of more than 5 seconds or a repeated entry.
        std::optional<base::Instant> laggedAt;
        /// The number of repeated entries in each recent poll that had any.
        std::map<base::Instant, std::size_t> repeats;

        bool isLagConfirmed(base::Instant now) const;
        std::size_t countRepeats(base::Instant now) const;
    };

    std::map<std::string, Replica> m_replicas;
};

}  // namespace swimscope::products
