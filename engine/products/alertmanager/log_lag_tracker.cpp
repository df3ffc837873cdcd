#include "engine/products/alertmanager/log_lag_tracker.h"

#include <algorithm>

#include "engine/products/alertmanager/alertmanager_codec.h"

namespace swimscope::products {

namespace {

/// The default of Alertmanager's `--cluster.peer-timeout`.
constexpr base::Duration kPeerTimeout = std::chrono::seconds(15);
constexpr std::size_t kMinLatePolls = 3;
constexpr base::Duration kLatePollWindow = std::chrono::seconds(90);
/// Polls that follow each other sooner count as one.
constexpr base::Duration kLatePollSpacing = std::chrono::seconds(2);
/// More than two of the default gossip intervals, so that an update in flight does not count.
constexpr base::Duration kMinRepeatedEntryLag = std::chrono::milliseconds(500);
constexpr std::uint64_t kMaxRepeatMilliseconds = 20'000;
constexpr std::size_t kMinRepeatedEntries = 3;

base::Duration measureEntryLag(const CopyTracker::MissedUpdate& update, base::Instant polledAt) {
    // The limit prevents an overflow.
    constexpr std::uint64_t kMaxMilliseconds = std::uint64_t{365} * 24 * 3600 * 1000;
    const std::chrono::milliseconds age(
        std::min(update.newestVersion - update.version, kMaxMilliseconds));
    return std::max<base::Duration>(age + (polledAt - update.receivedAt), polledAt - update.since);
}

}  // namespace

void LogLagTracker::countRepeatedEntries(const CopyTracker& copies,
                                         const poller::MemberView& view) {
    const auto previous = copies.copies().find(view.observer);
    if (previous == copies.copies().end() || !view.hasCompleteState()) {
        return;
    }
    const base::Instant polledAt = previous->second.requestedAt;
    std::size_t count = 0;
    for (const CopyTracker::MissedUpdate& update :
         copies.findMissedUpdates(view.observer, kNotificationTable, polledAt - kLatePollWindow)) {
        const auto record = view.state->records(kNotificationTable, update.scope).find(update.key);
        const bool isReplacedSoon = record && record->version > update.version &&
                                    record->version - update.version <= kMaxRepeatMilliseconds;
        if (isReplacedSoon && measureEntryLag(update, polledAt) > kMinRepeatedEntryLag) {
            ++count;
        }
    }
    if (count == 0) {
        return;
    }
    Replica& replica = m_replicas[view.observer];
    replica.repeats.erase(replica.repeats.begin(),
                          replica.repeats.lower_bound(view.requestedAt - kLatePollWindow));
    replica.repeats[view.requestedAt] = count;
    replica.laggedAt = view.requestedAt;
}

void LogLagTracker::handleCopy(const CopyTracker& copies, const std::string& node) {
    const auto copy = copies.copies().find(node);
    if (copy == copies.copies().end()) {
        return;
    }
    const base::Instant polledAt = copy->second.requestedAt;
    Replica& replica = m_replicas[node];
    replica.polledAt = polledAt;
    replica.recheckAt.reset();
    LatePoll poll{polledAt};
    for (const CopyTracker::MissedUpdate& update :
         copies.findMissedUpdates(node, kNotificationTable, polledAt - kLatePollWindow)) {
        const base::Duration lag = measureEntryLag(update, polledAt);
        const base::Instant due =
            std::max(update.since, copy->second.syncingSince) + kRecordPropagationTime;
        if (lag > kRecordPropagationTime) {
            replica.laggedAt = polledAt;
        }
        if (lag > kPeerTimeout && polledAt >= due) {
            ++poll.entries;
            poll.lag = std::max(poll.lag, lag);
        } else if (lag > kRecordPropagationTime) {
            // A lag ends with the next push/pull, so the regular polls could miss its peak.
            const base::Instant lateAt = std::max(due, polledAt + kPeerTimeout - lag);
            replica.recheckAt = std::min(lateAt, replica.recheckAt.value_or(lateAt));
        }
    }
    std::deque<LatePoll>& late = replica.latePolls;
    if (poll.entries == 0) {
        return;
    }
    if (late.empty() || polledAt >= late.back().at + kLatePollSpacing) {
        late.push_back(poll);
    }
    if (late.size() > kMinLatePolls) {
        late.pop_front();
    }
    replica.recheckAt = late.back().at + kLatePollSpacing;
}

bool LogLagTracker::Replica::isLagConfirmed(base::Instant now) const {
    return latePolls.size() == kMinLatePolls && now < latePolls.front().at + kLatePollWindow;
}

std::size_t LogLagTracker::Replica::countRepeats(base::Instant now) const {
    std::size_t total = 0;
    for (const auto& [at, count] : repeats) {
        if (now < at + kLatePollWindow) {
            total += count;
        }
    }
    return total;
}

bool LogLagTracker::hasSignOfDuplicates(base::Instant now) const {
    return std::ranges::any_of(m_replicas, [now](const auto& entry) {
        const std::deque<LatePoll>& late = entry.second.latePolls;
        const bool wasLate = !late.empty() && now < late.back().at + kLatePollWindow;
        return wasLate || entry.second.countRepeats(now) > 0;
    });
}

std::vector<std::string> LogLagTracker::listUndecided(base::Instant now) const {
    std::vector<std::string> names;
    for (const auto& [node, replica] : m_replicas) {
        const bool isReported =
            replica.isLagConfirmed(now) || replica.countRepeats(now) >= kMinRepeatedEntries;
        if (replica.laggedAt > now - kLatePollWindow && !isReported) {
            names.push_back(node);
        }
    }
    return names;
}

void LogLagTracker::report(const RuleContext& context, Reporter& out) const {
    const ClusterSnapshot& snapshot = context.snapshot;
    std::vector<std::string> names;
    std::vector<Phrase> evidence;
    for (const auto& [node, replica] : m_replicas) {
        const std::deque<LatePoll>& late = replica.latePolls;
        if (!isRunningPeer(snapshot, node)) {
            continue;
        }
        if (replica.isLagConfirmed(snapshot.now())) {
            const LatePoll& worst = *std::ranges::max_element(late, {}, &LatePoll::lag);
            names.push_back(node);
            evidence.push_back(plural(
                worst.entries,
                "{0} had not received {1} update, at least {2} after its notification",
                "{0} had not received {1} updates, one of them at least {2} after its notification",
                node, worst.entries,
                formatDuration(std::chrono::floor<std::chrono::seconds>(worst.lag))));
        } else if (const std::size_t repeats = replica.countRepeats(snapshot.now());
                   repeats >= kMinRepeatedEntries) {
            names.push_back(node);
            evidence.push_back(
                phrase("{0} lacked the log entries of {1} notifications, each of which was "
                       "followed by another one within 20 s",
                       node, repeats));
        } else if (replica.recheckAt) {
            out.awaitPoll(snapshot, node, replica.polledAt, *replica.recheckAt);
        }
    }
    if (names.empty()) {
        return;
    }
    FindingBuilder& finding = out.add("notification-lag");
    for (const std::string& name : names) {
        finding.culprit(name);
    }
    finding.text(phrase("Notification log lags on {0}", formatList(names, 2)))
        .evidence(evidence)
        .evidence(phrase(
            "A replica repeats each notification whose log entry it has not received in time"))
        .advice(phrase("Check the metric alertmanager_cluster_messages_queued on each replica. If "
                       "it grows, lower cluster.gossip-interval and cluster.pushpull-interval, or "
                       "send fewer notifications."));
}

}  // namespace swimscope::products
