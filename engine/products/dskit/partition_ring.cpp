#include "engine/products/dskit/partition_ring.h"

#include <algorithm>

#include "dskit/dskit.pb.h"
#include "engine/monitor/diagnosis/limits.h"
#include "engine/products/dskit/ring_thresholds.h"
#include "engine/products/protobuf_parse.h"

namespace swimscope::products {

namespace {

/// Like kPartitionTable, with a dskit::MergedPartitionPb as the value.
constexpr std::string_view kMergedPartitionTable = "merged-partition";

bool isTombstone(const PartitionEntry& entry) {
    return entry.state == PartitionState::Deleted;
}

bool isTombstone(const OwnerEntry& entry) {
    return entry.isDeleted;
}

/// An instance that owns several partitions has one entry for each, with an ID such as "a/1".
std::string toInstanceId(const std::string& ownerId, std::int32_t partition) {
    const std::string suffix = '/' + std::to_string(partition);
    return ownerId.substr(0, ownerId.size() - (ownerId.ends_with(suffix) ? suffix.size() : 0));
}

base::WallTime toChangeTime(std::uint64_t version) {
    return base::WallTime(std::chrono::seconds(static_cast<std::uint32_t>(version)));
}

std::string formatPartitionState(PartitionState state) {
    constexpr const char* kNames[] = {"Unknown", "Pending", "Active", "Inactive", "Deleted"};
    return kNames[static_cast<int>(state)];
}

}  // namespace

bool RingPartition::hasHealthyOwner() const {
    return std::ranges::any_of(owners, &PartitionOwner::isHealthy);
}

Phrase PartitionRing::summary() const {
    std::size_t active = 0;
    std::size_t owned = 0;
    for (const RingPartition& partition : partitions) {
        if (partition.state == PartitionState::Active) {
            ++active;
            if (partition.hasHealthyOwner()) {
                ++owned;
            }
        }
    }
    return phrase("{0} of {1} active partitions with a live owner", owned, active);
}

bool PartitionRing::lacksActivePartition() const {
    return std::ranges::none_of(partitions, [](const RingPartition& partition) {
        return partition.state == PartitionState::Active ||
               partition.state == PartitionState::Unknown;
    });
}

void PartitionRingMerger::merge(const poller::DecodedState& state, base::Instant now,
                                const ReferenceClocks& clocks) {
    const auto wasFutureEntryDropped = [&](const auto& merged) {
        return now > merged.versionListedAt + kHeartbeatWatchTime &&
               clocks.isImpossible(toChangeTime(merged.version), merged.versionSince);
    };
    const auto mergeRecords = [&](const poller::RecordList& records, auto read, auto& merged) {
        for (const poller::StateRecord record : records) {
            const auto entry = read(record);
            auto known = merged.find(record.key);
            if (known == merged.end()) {
                if (m_entryCount >= kMaxStateRecords) {
                    continue;
                }
                ++m_entryCount;
                known = merged.try_emplace(std::string(record.key)).first;
                known->second = {entry, record.version, now};
            } else if (record.version == known->second.version) {
                if (isTombstone(entry)) {
                    known->second.entry = entry;
                }
            } else if (record.version > known->second.version ||
                       wasFutureEntryDropped(known->second)) {
                known->second = {entry, record.version, now};
            }
            if (record.version == known->second.version) {
                known->second.versionListedAt = now;
            }
            known->second.listedAt = now;
        }
    };
    for (const poller::RecordTable& table : state.tables) {
        if (table.kind != kPartitionTable ||
            (m_entryCount >= kMaxStateRecords && !m_rings.contains(table.scope))) {
            continue;
        }
        if (!m_rings.contains(table.scope)) {
            ++m_entryCount;
        }
        Ring& ring = m_rings[table.scope];
        ring.listedAt = now;
        // The owners come first, so that the limit cannot leave a partition without them.
        mergeRecords(state.records(kOwnerTable, table.scope), readOwner, ring.owners);
        mergeRecords(table.records, readPartition, ring.partitions);
    }
}

void PartitionRingMerger::removeUnlisted(base::Instant time) {
    const auto isUnlisted = [time](const auto& entry) { return entry.second.listedAt < time; };
    for (auto& [key, ring] : m_rings) {
        m_entryCount -= std::erase_if(ring.partitions, isUnlisted);
        m_entryCount -= std::erase_if(ring.owners, isUnlisted);
    }
    m_entryCount -= std::erase_if(m_rings, isUnlisted);
}

std::vector<PartitionRing> PartitionRingMerger::listRings() const {
    std::vector<PartitionRing> all;
    for (const auto& [key, ring] : m_rings) {
        std::map<std::int32_t, RingPartition> byId;
        for (const auto& [name, partition] : ring.partitions) {
            if (!isTombstone(partition.entry)) {
                byId[partition.entry.id] = {partition.entry.id, partition.entry.state,
                                            static_cast<std::uint32_t>(partition.version)};
            }
        }
        for (const auto& [id, owner] : ring.owners) {
            const auto owned = byId.find(owner.entry.partition);
            if (owned != byId.end() && !isTombstone(owner.entry)) {
                owned->second.owners.push_back({toInstanceId(id, owned->first)});
            }
        }
        // A running owner creates its partition, so an empty ring is not in use.
        if (byId.empty()) {
            continue;
        }
        all.push_back({key});
        for (auto& entry : byId) {
            all.back().partitions.push_back(std::move(entry.second));
        }
    }
    return all;
}

std::vector<FutureEntry> PartitionRingMerger::listFutureEntries(
    const ReferenceClocks& clocks) const {
    const auto dateOf = [](const auto& merged) { return toChangeTime(merged.version); };
    std::vector<FutureEntry> entries;
    for (const auto& [key, ring] : m_rings) {
        for (const auto& [name, partition] : ring.partitions) {
            if (clocks.isImpossible(dateOf(partition), partition.versionSince)) {
                entries.push_back(
                    {phrase("partition {0} in {1}", partition.entry.id, key), dateOf(partition)});
            }
        }
        for (const auto& [id, owner] : ring.owners) {
            if (clocks.isImpossible(dateOf(owner), owner.versionSince)) {
                entries.push_back({phrase("owner {0} in {1}", id, key), dateOf(owner)});
            }
        }
    }
    return entries;
}

void addMergedPartitions(std::span<const PartitionRing> rings, StateBuilder& out) {
    for (const PartitionRing& ring : rings) {
        out.selectTable(kMergedPartitionTable, ring.key);
        for (const RingPartition& partition : ring.partitions) {
            dskit::MergedPartitionPb pb;
            pb.set_id(partition.id);
            pb.set_state(static_cast<int>(partition.state));
            for (const PartitionOwner& owner : partition.owners) {
                dskit::MergedOwnerPb& stored = *pb.add_owners();
                stored.set_id(owner.id);
                stored.set_node(owner.node);
                stored.set_is_in_ring(owner.isInRing);
                stored.set_is_healthy(owner.isHealthy);
            }
            out.add({std::to_string(partition.id), partition.since, pb.SerializeAsString()});
        }
    }
}

std::vector<PartitionRing> readMergedPartitions(const poller::DecodedState& state) {
    std::vector<PartitionRing> rings;
    for (const poller::RecordTable& table : state.tables) {
        if (table.kind != kMergedPartitionTable) {
            continue;
        }
        PartitionRing ring{table.scope};
        for (const poller::StateRecord record : table.records) {
            const auto pb = parseRecord<dskit::MergedPartitionPb>(record.value);
            RingPartition partition{pb.id(), toPartitionState(pb.state()),
                                    static_cast<std::uint32_t>(record.version)};
            for (const dskit::MergedOwnerPb& owner : pb.owners()) {
                partition.owners.push_back(
                    {owner.id(), owner.node(), owner.is_in_ring(), owner.is_healthy()});
            }
            ring.partitions.push_back(std::move(partition));
        }
        std::ranges::sort(ring.partitions, {}, &RingPartition::id);
        rings.push_back(std::move(ring));
    }
    return rings;
}

StateTable describePartitions(const PartitionRing& ring) {
    StateTable table{"ringPartition",
                     base::verbatim(ring.key.substr(ring.key.rfind('/') + 1)),
                     phrase("Ring {0}: {1}", ring.key, ring.summary()),
                     {{"id", phrase("Partition")},
                      {"state", phrase("State")},
                      {"changedAt", phrase("Last change")},
                      {"owners", phrase("Owners")},
                      {"unhealthyOwners", phrase("Unhealthy owners"), true},
                      {"ring"}}};
    for (const RingPartition& partition : ring.partitions) {
        std::vector<std::string> owners;
        std::vector<std::string> unhealthy;
        std::vector<std::string> nodes;
        for (const PartitionOwner& owner : partition.owners) {
            owners.push_back(owner.id);
            nodes.push_back(owner.node);
            if (!owner.isHealthy) {
                unhealthy.push_back(owner.id);
            }
        }
        const bool lacksOwner =
            partition.state == PartitionState::Active && !partition.hasHealthyOwner();
        table.rows.push_back({std::to_string(partition.id),
                              {{std::uint64_t{static_cast<std::uint32_t>(partition.id)}},
                               {formatPartitionState(partition.state), lacksOwner},
                               {toStateTime(base::WallTime(std::chrono::seconds(partition.since)))},
                               {owners},
                               {unhealthy, !unhealthy.empty()},
                               {ring.key}},
                              nodes});
    }
    return table;
}

}  // namespace swimscope::products
