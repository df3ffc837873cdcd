#include "engine/products/copy_tracker.h"

#include <algorithm>
#include <set>
#include <utility>

#include "engine/monitor/diagnosis/limits.h"

namespace swimscope::products {

namespace {

/// Maximum number of records of all copies. A further copy is not compared.
constexpr std::size_t kMaxComparedRecords = 16 * kMaxStateRecords;

std::size_t countRecords(const CopyTracker::Copy& copy) {
    std::size_t count = 0;
    for (const auto& times : copy.times) {
        count += times.size();
    }
    return count;
}

/// `table` must belong to the copy.
const std::vector<CopyTracker::RecordTimes>& findTimes(const CopyTracker::Copy& copy,
                                                       const poller::RecordTable& table) {
    return copy.times[static_cast<std::size_t>(&table - copy.state->tables.data())];
}

std::vector<CopyTracker::RecordTimes> dateRecords(const poller::RecordTable& table,
                                                  const CopyTracker::Copy& previous,
                                                  base::Instant now) {
    std::vector<CopyTracker::RecordTimes> all(table.records.size(), {now, now, now});
    const poller::RecordTable* known =
        previous.state ? previous.state->findTable(table.kind, table.scope) : nullptr;
    for (std::size_t i = 0; known && i < all.size(); ++i) {
        const poller::StateRecord record = table.records[i];
        if (const auto index = known->records.findIndex(record.key)) {
            const poller::StateRecord before = known->records[*index];
            const CopyTracker::RecordTimes& times = findTimes(previous, *known)[*index];
            all[i] = {times.key, before.value == record.value ? times.value : now,
                      before.version == record.version ? times.version : now};
        }
    }
    return all;
}

}  // namespace

void CopyTracker::handleView(const poller::MemberView& view) {
    if (view.partial || view.observer.empty() || !canTrack(m_copies, view.observer)) {
        return;
    }
    Copy& stored = m_copies[view.observer];
    Copy copy{view.state, {}, view.requestedAt, view.receivedAt, stored.syncingSince};
    for (const poller::RecordTable& table : view.state->tables) {
        copy.times.push_back(dateRecords(table, stored, view.receivedAt));
    }
    if (!stored.state || (countRecords(copy) == 0 && countRecords(stored) > 0)) {
        copy.syncingSince = view.receivedAt;
    }
    stored = std::move(copy);
    std::size_t total = 0;
    for (const auto& entry : m_copies) {
        total += countRecords(entry.second);
    }
    m_skipped.erase(view.observer);
    if (total > kMaxComparedRecords || view.state->isTruncated) {
        m_copies.erase(view.observer);
        m_skipped.insert(view.observer);
    }
}

void CopyTracker::remove(const std::string& node) {
    m_copies.erase(node);
    m_skipped.erase(node);
}

std::vector<CopyTracker::Side> CopyTracker::listSides(const ClusterSnapshot& snapshot,
                                                      std::string_view kind, std::string_view scope,
                                                      std::string_view key,
                                                      Comparison comparison) const {
    const bool comparesValues = comparison == Comparison::Value;
    std::vector<Side> sides(1);
    for (const auto& [node, copy] : m_copies) {
        const poller::RecordTable* table = copy.state->findTable(kind, scope);
        if (!table || !isRunningPeer(snapshot, node)) {
            continue;
        }
        const auto index = table->records.findIndex(key);
        if (!index) {
            sides[0].nodes.push_back(node);
            sides[0].since = std::max(sides[0].since, copy.syncingSince);
            continue;
        }
        const poller::StateRecord record = table->records[*index];
        const RecordTimes& times = findTimes(copy, *table)[*index];
        const base::Instant since = comparesValues ? times.value : times.key;
        const auto known = std::find_if(sides.begin() + 1, sides.end(), [&](const Side& side) {
            return !comparesValues || side.record->value == record.value;
        });
        Side& side = known == sides.end() ? sides.emplace_back(Side{record, {}, since}) : *known;
        side.nodes.push_back(node);
        side.since = std::min(side.since, since);
    }
    return sides;
}

std::vector<CopyTracker::Difference> CopyTracker::findDifferences(const ClusterSnapshot& snapshot,
                                                                  std::string_view kind,
                                                                  Comparison comparison,
                                                                  const RecordFilter& isRelevant,
                                                                  Reporter& out) const {
    // Most copies are equal, so only the keys that differ from the first copy are examined.
    std::map<std::string_view, const poller::RecordList*> references;
    std::set<std::pair<std::string_view, std::string_view>> ids;
    const auto addDiffering = [&](std::string_view scope, const poller::RecordList& records,
                                  const poller::RecordList& others) {
        for (const poller::StateRecord record : records) {
            const std::optional<poller::StateRecord> other = others.find(record.key);
            const bool differs =
                !other || (comparison == Comparison::Value && other->value != record.value);
            if (differs && ids.size() < kMaxStateRecords) {
                ids.emplace(scope, record.key);
            }
        }
    };
    for (const auto& entry : m_copies) {
        for (const poller::RecordTable& table : entry.second.state->tables) {
            if (table.kind != kind) {
                continue;
            }
            const auto [reference, isFirst] = references.emplace(table.scope, &table.records);
            if (!isFirst) {
                addDiffering(table.scope, table.records, *reference->second);
                addDiffering(table.scope, *reference->second, table.records);
            }
        }
    }
    std::vector<Difference> differences;
    for (const auto& [scope, key] : ids) {
        std::vector<Side> sides = listSides(snapshot, kind, scope, key, comparison);
        const auto hasRelevantRecord = [&isRelevant](const Side& side) {
            return side.record && isRelevant(*side.record);
        };
        if (sides.size() < (sides[0].nodes.empty() ? 3 : 2) ||
            std::ranges::none_of(sides, hasRelevantRecord)) {
            continue;
        }
        const base::Instant due =
            std::ranges::max_element(sides, {}, &Side::since)->since + kRecordPropagationTime;
        bool isConfirmed = true;
        for (const Side& side : sides) {
            for (const std::string& node : side.nodes) {
                isConfirmed &= out.awaitPoll(snapshot, node, m_copies.at(node).requestedAt, due);
            }
        }
        if (isConfirmed) {
            differences.push_back({scope, std::move(sides)});
        }
    }
    return differences;
}

std::vector<CopyTracker::MissedUpdate> CopyTracker::findMissedUpdates(const std::string& node,
                                                                      std::string_view kind,
                                                                      base::Instant cutoff) const {
    const auto own = m_copies.find(node);
    if (own == m_copies.end()) {
        return {};
    }
    std::vector<MissedUpdate> all;
    for (const poller::RecordTable& table : own->second.state->tables) {
        if (table.kind != kind) {
            continue;
        }
        // By index in `table`.
        std::map<std::size_t, MissedUpdate> missed;
        for (const auto& [peer, copy] : m_copies) {
            const poller::RecordTable* other = copy.state->findTable(kind, table.scope);
            if (!other || peer == node || copy.receivedAt < cutoff) {
                continue;
            }
            std::uint64_t newest = 0;
            for (const poller::StateRecord record : other->records) {
                newest = std::max(newest, record.version);
            }
            for (std::size_t i = 0; i < other->records.size(); ++i) {
                const poller::StateRecord record = other->records[i];
                const auto index = table.records.findIndex(record.key);
                if (index && record.version > table.records[*index].version &&
                    record.version > missed[*index].version) {
                    missed[*index] = {table.scope,
                                      record.key,
                                      record.version,
                                      newest,
                                      findTimes(copy, *other)[i].version,
                                      copy.receivedAt};
                }
            }
        }
        for (const auto& entry : missed) {
            all.push_back(entry.second);
        }
    }
    return all;
}

}  // namespace swimscope::products
