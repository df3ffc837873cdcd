#include "engine/monitor/recording/store/summary_queries.h"

#include <algorithm>
#include <set>
#include <utility>

#include "engine/monitor/diagnosis/input/saved_member.h"
#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/recording/codec/text_codec.h"
#include "engine/monitor/recording/store/rtt_summarizer.h"
#include "engine/monitor/recording/store/schema.h"

namespace swimscope::recording::storage {

namespace {

/// Returns the enumerator up to `last` that has the given name.
template <typename Enum>
Enum parseColumn(Database& database, std::string_view name, Enum last,
                 const char* (*getName)(Enum)) {
    for (int number = 0; number <= static_cast<int>(last); ++number) {
        if (name == getName(static_cast<Enum>(number))) {
            return static_cast<Enum>(number);
        }
    }
    database.failAsDamaged();
    return last;
}

template <typename T>
T takeDecoded(Database& database, base::Result<T> decoded) {
    if (!decoded) {
        database.failAsDamaged();
        return {};
    }
    return *std::move(decoded);
}

/// Removes the oldest entries beyond `limit`.
template <typename T>
void keepLast(std::vector<T>& list, std::size_t limit, Summary& summary) {
    if (list.size() > limit) {
        list.erase(list.begin(), list.end() - static_cast<std::ptrdiff_t>(limit));
        summary.isTruncated = true;
    }
}

/// Calls `onSpan` for the most recent rows of `table` that overlap `range`. The selected `columns`
/// start at index 2. Returns false if there are more than `limit` rows.
bool querySpans(Database& database, const std::string& table, const std::string& columns,
                TimeRange range, std::size_t limit,
                const std::function<void(TimeRange, const Row&)>& onSpan) {
    const base::WallTime start = queryExtent(database).value_or(TimeRange{}).from;
    const base::WallTime end = queryObservedUntil(database);
    if (range.until < start) {
        return true;
    }
    const std::string select = "SELECT from_ms, coalesce(until_ms, ?3), " + columns + " FROM " +
                               table + " WHERE from_ms <= ?2 AND ";
    std::size_t count = 0;
    // Two queries, because SQLite would scan the whole table for their disjunction.
    for (const char* condition : {"until_ms IS NULL AND ?3 >= ?1 LIMIT ?4",
                                  "until_ms >= ?1 ORDER BY until_ms DESC LIMIT ?4"}) {
        database.run(select + condition, {range.from, range.until, end, limit + 1 - count},
                     [&](const Row& row) {
                         ++count;
                         if (count <= limit) {
                             onSpan(row.range(0), row);
                         }
                     });
    }
    return count <= limit;
}

void queryPeriods(Database& database, TimeRange range, Summary& summary) {
    std::vector<TimeRange>& periods = summary.observed;
    database.run(
        "SELECT from_ms, until_ms FROM periods WHERE until_ms >= ? AND from_ms <= ? "
        "ORDER BY id DESC LIMIT ?",
        {range.from, range.until, kMaxPeriods + 1}, [&](const Row& row) {
            const TimeRange time = row.range(0);
            if (!periods.empty() && time.until > periods.back().from) {
                database.failAsDamaged();
            }
            periods.push_back(time);
        });
    std::ranges::reverse(periods);
    keepLast(periods, kMaxPeriods, summary);
}

void sortIntervals(Database& database, std::vector<StateInterval>& intervals) {
    std::ranges::sort(intervals, {}, [](const StateInterval& interval) {
        return std::pair(interval.time.from, interval.time.until);
    });
    const auto overlap = [](const StateInterval& a, const StateInterval& b) {
        return a.time.until > b.time.from;
    };
    if (std::ranges::adjacent_find(intervals, overlap) != intervals.end()) {
        database.failAsDamaged();
    }
}

void queryLanes(Database& database, TimeRange range, Summary& summary) {
    std::map<std::string, std::vector<StateInterval>> lanes;
    const base::WallTime start = queryExtent(database).value_or(TimeRange{}).from;
    const auto addInterval = [&](TimeRange time, const Row& row) {
        time.from = std::clamp(start, time.from, time.until);
        // Longer names are truncated, so the intervals of different nodes could overlap.
        if (row.blob(2).size() <= kMaxTextBytes) {
            lanes[row.text(2)].push_back(
                {time, parseColumn(database, row.text(3), MemberState::Unknown,
                                   diagnosis::memberStateName)});
        }
    };
    summary.isTruncated |=
        !querySpans(database, "node_states", "node, state", range, kMaxIntervals, addInterval);
    for (auto& [name, intervals] : lanes) {
        NodeLane lane{name, {}, {}, std::move(intervals)};
        sortIntervals(database, lane.intervals);
        database.run("SELECT address FROM nodes WHERE name = ?", {name},
                     [&](const Row& row) { lane.address = row.text(0); });
        database.run("SELECT key, value FROM node_tags WHERE node = ?", {name},
                     [&](const Row& row) { lane.tags.emplace(row.text(0), row.text(1)); });
        summary.nodes.push_back(std::move(lane));
    }
}

void queryLeaders(Database& database, TimeRange range, Summary& summary) {
    if (!hasTable(database, OptionalTable::Leaders)) {
        return;
    }
    std::map<std::string, std::vector<LeaderInterval>> lanes;
    const base::WallTime start = queryExtent(database).value_or(TimeRange{}).from;
    const auto addInterval = [&](TimeRange time, const Row& row) {
        time.from = std::clamp(start, time.from, time.until);
        lanes[row.text(2)].push_back({time, row.text(3), row.integer(4, 1) == 1});
    };
    summary.isTruncated |= !querySpans(database, "leaders", "site, leader, is_outage", range,
                                       kMaxLeaderIntervals, addInterval);
    for (auto& [site, intervals] : lanes) {
        std::ranges::sort(intervals, {}, [](const LeaderInterval& interval) {
            return std::pair(interval.time.from, interval.time.until);
        });
        summary.leaders.push_back({site, std::move(intervals)});
    }
}

void querySuspicions(Database& database, TimeRange range, Summary& summary) {
    database.run(
        "SELECT at_ms, node, suspected_by FROM suspicions WHERE at_ms BETWEEN ? AND ? "
        "ORDER BY at_ms DESC, rowid DESC LIMIT ?",
        {range.from, range.until, kMaxSuspicions + 1}, [&](const Row& row) {
            summary.suspicions.push_back({row.time(0), row.text(1), row.text(2)});
        });
    std::ranges::reverse(summary.suspicions);
    keepLast(summary.suspicions, kMaxSuspicions, summary);
}

RttRollup parseRollup(const Row& row) {
    const auto count = [&](int column) {
        return static_cast<std::uint32_t>(row.integer(column, kMaxBucketPings));
    };
    const auto rtt = [&](int column) {
        return std::chrono::microseconds(
            row.isNull(column) ? 0 : row.integer(column, kMaxStoredRtt.count()));
    };
    return {row.range(0), count(2), count(3), rtt(4), rtt(5), row.text(6)};
}

/// `parts` must not be empty.
RttRollup mergeRollups(std::vector<RttRollup> parts) {
    RttRollup merged = std::ranges::max(parts, {}, &RttRollup::p99);
    merged.time = {parts.front().time.from, parts.back().time.until};
    merged.answered = merged.lost = 0;
    for (const RttRollup& part : parts) {
        merged.answered += part.answered;
        merged.lost += part.lost;
    }
    std::ranges::sort(parts, {}, &RttRollup::p50);
    std::uint64_t below = 0;
    for (auto part = parts.begin(); part != parts.end() && 2 * below < merged.answered; ++part) {
        merged.p50 = part->p50;
        below += part->answered;
    }
    return merged;
}

/// Returns a bucket length that divides the observed part of `range` into at most kMaxRttBuckets.
/// Charts compress the gaps, so a long gap must not coarsen the rest.
base::Duration chooseBucketLength(Database& database, TimeRange range) {
    const auto divide = [](base::Duration time, std::int64_t buckets) -> base::Duration {
        return kClusterRttBucket * (1 + time / (kClusterRttBucket * buckets));
    };
    Summary outline;
    queryPeriods(database, range, outline);
    base::Duration observed{};
    for (const TimeRange& period : outline.observed) {
        observed += std::min(period.until, range.until) - std::max(period.from, range.from);
    }
    const base::Duration evenLength = divide(range.length(), kMaxRttBuckets - 1);
    // Each period can begin and end with a partial bucket.
    const std::int64_t wholeBuckets = kMaxRttBuckets - 2 * std::ssize(outline.observed);
    if (wholeBuckets <= 0 || observed <= base::Duration()) {
        return evenLength;
    }
    return std::min(evenLength, divide(observed, wholeBuckets));
}

/// Merges the rows of `select` into at most kMaxRttBuckets. Bucket boundaries are multiples of the
/// bucket length, so that they stay in place while a live range moves.
std::vector<RttRollup> queryRollups(Database& database, const std::string& select, TimeRange range,
                                    const Value& node) {
    const TimeRange extent = queryExtent(database).value_or(TimeRange{});
    range = {std::max(range.from, extent.from), std::min(range.until, extent.until)};
    if (range.until < range.from) {
        return {};
    }
    const base::Duration length = chooseBucketLength(database, range);
    const auto findBucket = [&](const RttRollup& rollup) {
        return std::max(rollup.time.from, range.from).time_since_epoch() / length;
    };
    std::vector<RttRollup> merged;
    std::vector<RttRollup> parts;
    database.run(select + " from_ms BETWEEN ?2 AND ?3 AND until_ms > ?4 ORDER BY from_ms",
                 {node, range.from - kMaxNodeRttBucket, range.until, range.from},
                 [&](const Row& row) {
                     RttRollup rollup = parseRollup(row);
                     if (rollup.time.from > range.until ||
                         (!parts.empty() && rollup.time.from < parts.back().time.from)) {
                         database.failAsDamaged();
                     }
                     if (!parts.empty() && findBucket(rollup) != findBucket(parts.back()) &&
                         std::cmp_less(merged.size() + 1, kMaxRttBuckets)) {
                         merged.push_back(mergeRollups(std::exchange(parts, {})));
                     }
                     parts.push_back(std::move(rollup));
                 });
    if (!parts.empty()) {
        merged.push_back(mergeRollups(std::move(parts)));
    }
    return merged;
}

/// An export can end before a finding does, but contains the finding's last version.
void markUnresolved(diagnosis::Finding& finding) {
    finding.state = diagnosis::FindingState::Active;
    finding.until.reset();
    finding.endMargin = {};
}

/// Ends a finding that a later session does not continue. Its condition may persist.
void markNoLongerChecked(diagnosis::Finding& finding) {
    finding.state = diagnosis::FindingState::Resolved;
    finding.until = finding.since;
    finding.endMargin = diagnosis::kUnboundedMargin;
}

/// Applies the state of a row to its finding. Summarizer ends the row of an unrestored finding
/// without rewriting the data.
void applyRowState(diagnosis::Finding& finding, bool isResolved) {
    if (!isResolved) {
        markUnresolved(finding);
    } else if (!finding.until) {
        markNoLongerChecked(finding);
    }
}

/// Returns all saved nodes, including those that Swimscope ran.
std::vector<diagnosis::SavedMember> querySavedMembers(Database& database) {
    std::vector<diagnosis::SavedMember> members;
    database.run("SELECT data FROM nodes WHERE length(data) > 0 ORDER BY name LIMIT ?",
                 {diagnosis::kMaxTracked}, [&](const Row& row) {
                     if (auto member = decodeMember(row.blob(0))) {
                         members.push_back(*std::move(member));
                     }
                 });
    return members;
}

/// Ends the active findings that may concern another cluster than that of the saved nodes. They
/// stay in `history`, so that the next status groups its incidents as the summary does.
void endForeignFindings(Database& database, base::WallTime end,
                        diagnosis::HistoryRestored& history) {
    if (database.queryInteger("SELECT count(*) FROM nodes WHERE length(data) = 0") == 0) {
        return;
    }
    std::set<std::string_view> saved;
    for (const diagnosis::SavedMember& member : history.members) {
        saved.insert(member.name);
    }
    const auto isSaved = [&saved](const std::string& node) { return saved.contains(node); };
    for (diagnosis::SavedFinding& entry : history.findings) {
        diagnosis::Finding& finding = entry.finding;
        // A partition names only its smaller groups, and may separate the two clusters.
        const bool isForeign = finding.cause == diagnosis::CauseCode::Partition ||
                               finding.nodes.empty() ||
                               !std::ranges::all_of(finding.nodes, isSaved);
        if (isForeign) {
            markNoLongerChecked(finding);
            entry.observedUntil = end;
        }
    }
}

}  // namespace

void queryOutline(Database& database, TimeRange range, FindingCache& cache, Summary& summary) {
    queryPeriods(database, range, summary);
    FindingCache previous = std::exchange(cache, {});
    const auto addFinding = [&](TimeRange time, const Row& row) {
        FindingSpan span{time, row.integer(3, 1) == 1, {}, row.time(4)};
        const FindingCache::key_type key{row.integer(2), time.from, time.until};
        if (auto cached = previous.extract(key)) {
            span.finding = cached.mapped();
            cache.insert(std::move(cached));
        } else {
            database.run("SELECT data FROM findings WHERE rowid = ?", {row.integer(2)},
                         [&](const Row& data) {
                             span.finding = takeDecoded(database, decodeFinding(data.blob(0)));
                         });
            if (span.isResolved && database.status()) {
                cache.emplace(key, span.finding);
            }
        }
        applyRowState(span.finding, span.isResolved);
        summary.findings.push_back(std::move(span));
    };
    summary.isTruncated |= !querySpans(database, "findings", "rowid, is_resolved, detected_ms",
                                       range, kMaxFindingSpans, addFinding);
    std::ranges::sort(summary.findings, {}, [](const FindingSpan& span) {
        return std::tie(span.time.from, span.finding.id);
    });
}

std::vector<diagnosis::SavedMember> querySavedNodes(Database& database) {
    std::vector<diagnosis::SavedMember> members = querySavedMembers(database);
    const auto isSwimscope = [](const auto& member) { return diagnosis::isSwimscopeNode(member); };
    if (!std::ranges::all_of(members, isSwimscope)) {
        std::erase_if(members, isSwimscope);
    }
    return members;
}

diagnosis::HistoryRestored queryLastState(Database& database) {
    diagnosis::HistoryRestored history;
    history.members = querySavedMembers(database);
    std::set<std::string> clusterNodes;
    for (const diagnosis::SavedMember& member : history.members) {
        if (!diagnosis::isSwimscopeNode(member)) {
            clusterNodes.insert(member.name);
        }
    }
    if (clusterNodes.empty()) {
        history.members.clear();
    }
    history.requiresEncryption = queryConnection(database).requiresEncryption;
    // Later periods belong to sessions that did not reach the cluster, and so restored nothing.
    const base::WallTime observedUntil = queryObservedUntil(database);
    std::optional<base::WallTime> lastState;
    database.run(
        "SELECT node, max(coalesce(until_ms, ?)) FROM node_states "
        "WHERE node IN (SELECT name FROM nodes WHERE length(data) > 0) GROUP BY node",
        {observedUntil}, [&](const Row& row) {
            if (clusterNodes.contains(std::string(row.text(0)))) {
                lastState = std::max(lastState.value_or(row.time(1)), row.time(1));
            }
        });
    const base::WallTime end = lastState.value_or(observedUntil);
    database.run(
        "SELECT from_ms, data FROM findings "
        "WHERE NOT is_resolved AND coalesce(until_ms, ?) = ? LIMIT ?",
        {observedUntil, end, diagnosis::kMaxFindings}, [&](const Row& row) {
            if (auto finding = decodeFinding(row.blob(1))) {
                markUnresolved(*finding);
                history.findings.push_back({*std::move(finding), row.time(0), end});
            }
        });
    // Only the loss of the connection is observed while that loss lasts.
    const auto lost = std::ranges::find(history.findings, diagnosis::CauseCode::ConnectionLost,
                                        [](const auto& saved) { return saved.finding.cause; });
    for (diagnosis::SavedFinding& saved : history.findings) {
        if (lost != history.findings.end() && saved.since < lost->since) {
            saved.observedUntil = lost->since;
        }
    }
    endForeignFindings(database, end, history);
    database.run(
        "SELECT from_ms, until_ms, data FROM findings "
        "WHERE is_resolved AND until_ms <= ? ORDER BY until_ms DESC LIMIT ?",
        {end, diagnosis::kMaxResolvedFindings}, [&](const Row& row) {
            if (auto finding = decodeFinding(row.blob(2))) {
                applyRowState(*finding, /*isResolved=*/true);
                history.findings.push_back({*std::move(finding), row.time(0), row.time(1)});
            }
        });
    return history;
}

void queryDetails(Database& database, TimeRange range, Summary& summary) {
    queryLanes(database, range, summary);
    queryLeaders(database, range, summary);
    summary.events = queryEvents(database, range, kMaxEvents + 1);
    keepLast(summary.events, kMaxEvents, summary);
    querySuspicions(database, range, summary);
    summary.rtt = queryRollups(database,
                               "SELECT from_ms, until_ms, answered, lost, p50_us, p99_us, "
                               "slowest_node FROM cluster_rtt WHERE",
                               range, {});
}

std::vector<SummaryEvent> queryEvents(Database& database, TimeRange range, std::size_t limit) {
    using Kind = diagnosis::Change::Kind;
    std::vector<SummaryEvent> found;
    database.run(
        "SELECT at_ms, kind, severity, node, data FROM events WHERE at_ms BETWEEN ? AND ? "
        "ORDER BY at_ms DESC, rowid DESC LIMIT ?",
        {range.from, range.until, limit}, [&](const Row& row) {
            found.push_back(
                {row.time(0),
                 parseColumn(database, row.text(1), Kind::LeaderChanged, diagnosis::changeName),
                 parseColumn(database, row.text(2), diagnosis::Severity::Critical,
                             diagnosis::severityName),
                 row.text(3), takeDecoded(database, decodePhrase(row.blob(4)))});
        });
    std::ranges::reverse(found);
    return found;
}

std::vector<RttRollup> queryNodeRtt(Database& database, const std::string& node, TimeRange range) {
    return queryRollups(
        database,
        "SELECT from_ms, until_ms, answered, lost, p50_us, p99_us, ?1 FROM node_rtt "
        "WHERE node_id = (SELECT id FROM nodes WHERE name = ?1) AND",
        range, node);
}

}  // namespace swimscope::recording::storage
