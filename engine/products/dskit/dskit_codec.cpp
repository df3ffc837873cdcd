#include "engine/products/dskit/dskit_codec.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "dskit/dskit.pb.h"
#include "engine/node/wire/snappy.h"
#include "engine/products/protobuf_parse.h"

namespace swimscope::products {

namespace {

/// Protobuf tag of an entry in the ring's instance map.
constexpr std::uint8_t kRingEntryTag = 0x0a;
/// Protobuf tags of the entries in the two maps of a partition ring.
constexpr std::uint8_t kPartitionEntryTag = 0x0a;
constexpr std::uint8_t kOwnerEntryTag = 0x12;
constexpr int kOwnerDeleted = 2;
/// 2,048 Mimir ingesters with 512 tokens each. A larger ring has no ownership.
constexpr std::size_t kMaxSortedTokens = 1 << 20;
/// Charged for each pair, so that the budget also limits the time for many small ones.
constexpr std::size_t kPairOverhead = 128;
constexpr std::size_t kMaxRingInstances = 20'000;
/// Only Cortex has READONLY (pkg/ring/ring.proto).
constexpr std::array<const char*, 6> kRingStates = {"ACTIVE",  "LEAVING", "PENDING",
                                                    "JOINING", "LEFT",    "READONLY"};

/// Decodes the first pair in `state` and advances `state` past it.
std::optional<DskitPair> takePair(base::BytesView& state) {
    constexpr std::size_t kLength = 4;
    if (state.size() < kLength) {
        return std::nullopt;
    }
    const std::size_t length = std::size_t{state[0]} << 24 | std::size_t{state[1]} << 16 |
                               std::size_t{state[2]} << 8 | std::size_t{state[3]};
    if (length > state.size() - kLength) {
        return std::nullopt;
    }
    const base::BytesView pair = state.subspan(kLength, length);
    state = state.subspan(kLength + length);
    return decodeDskitMessage(pair);
}

std::uint32_t clampTimestamp(std::int64_t seconds) {
    return static_cast<std::uint32_t>(std::clamp<std::int64_t>(seconds, 0, UINT32_MAX));
}

std::string ringStateName(int state) {
    return state >= 0 && state < static_cast<int>(kRingStates.size())
               ? kRingStates[static_cast<std::size_t>(state)]
               : "UNKNOWN(" + std::to_string(state) + ")";
}

/// The tokens of one zone, each with the index of its instance.
using ZoneTokens = std::vector<std::pair<std::uint32_t, std::uint32_t>>;

/// A token owns the range from the preceding token of its zone up to itself.
void assignOwnership(ZoneTokens& tokens, std::vector<RingInstance>& instances) {
    constexpr std::int64_t kTokenSpace = std::int64_t{1} << 32;
    std::ranges::sort(tokens);
    std::map<std::uint32_t, std::int64_t> owned;
    std::int64_t previous = tokens.back().first - kTokenSpace;
    for (const auto& [token, index] : tokens) {
        owned[index] += token - std::exchange(previous, token);
    }
    for (const auto& [index, size] : owned) {
        instances[index].ownership = static_cast<std::uint32_t>(size * 1'000'000 / kTokenSpace);
    }
}

/// Takes the size of a compressed value from the budget. Snappy data starts with that size.
bool chargeDecompression(base::BytesView value, diagnosis::StateBuilder& out) {
    const std::uint64_t size = base::takeVarint(value).value_or(0);
    return size <= app_protocols::kMaxProtobuf && out.charge(size);
}

/// Returns false if the ring is malformed or too large.
bool addRingRecords(const DskitPair& pair, diagnosis::StateBuilder& out) {
    const auto instances = decodeRing(pair.value, kMaxRingInstances + 1);
    if (!instances || instances->size() > kMaxRingInstances) {
        return false;
    }
    out.selectTable(kRingTable, pair.key);
    for (const RingInstance& instance : *instances) {
        out.add({instance.id, instance.heartbeat, encodeInstanceValue(instance)});
    }
    if (instances->size() > 1) {
        out.setNamesPeer();
    }
    return true;
}

/// Returns false if the ring is malformed or too large. Adds no record in that case, because a
/// partition would appear to lack its owners.
bool addPartitionRecords(const DskitPair& pair, diagnosis::StateBuilder& out) {
    const auto inflated = wire::snappyDecompress(pair.value, app_protocols::kMaxProtobuf);
    if (!inflated) {
        return false;
    }
    poller::RecordList partitions;
    poller::RecordList owners;
    for (base::BytesView rest = *inflated; !rest.empty();) {
        dskit::PartitionEntryPb partition;
        dskit::OwnerEntryPb owner;
        if (partitions.size() + owners.size() == kMaxRingInstances) {
            return false;
        }
        if (rest.front() == kPartitionEntryTag) {
            if (!takeField(rest, kPartitionEntryTag, partition)) {
                return false;
            }
            dskit::PartitionEntryPb value;
            value.set_id(partition.id());
            value.mutable_partition()->set_state(partition.partition().state());
            partitions.add({std::to_string(partition.id()),
                            clampTimestamp(partition.partition().state_timestamp()),
                            value.SerializeAsString()});
        } else {
            if (!takeField(rest, kOwnerEntryTag, owner) ||
                owner.id().size() > kMaxIdentifierBytes) {
                return false;
            }
            dskit::OwnerPb value;
            value.set_partition(owner.owner().partition());
            value.set_state(owner.owner().state());
            owners.add({owner.id(), clampTimestamp(owner.owner().updated_timestamp()),
                        value.SerializeAsString()});
        }
    }
    for (const auto& [kind, records] :
         {std::pair(kPartitionTable, &partitions), std::pair(kOwnerTable, &owners)}) {
        out.selectTable(kind, pair.key);
        for (const poller::StateRecord record : *records) {
            out.add(record);
        }
    }
    return true;
}

/// Returns false if the value has another codec, or is malformed or too large.
bool addPairRecords(const DskitPair& pair, diagnosis::StateBuilder& out) {
    if (pair.codec == kRingCodec) {
        return chargeDecompression(pair.value, out) && addRingRecords(pair, out);
    }
    return pair.codec == kPartitionRingCodec && chargeDecompression(pair.value, out) &&
           addPartitionRecords(pair, out);
}

}  // namespace

bool RingInstance::isInTransition() const {
    return state == "PENDING" || state == "JOINING" || state == "LEAVING";
}

bool RingInstance::hasKnownState() const {
    return std::ranges::count(kRingStates, state) > 0;
}

std::optional<DskitPair> decodeDskitMessage(base::BytesView bytes) {
    dskit::PairPb pb;
    if (!parse(pb, bytes)) {
        return std::nullopt;
    }
    if (pb.key().empty() || pb.key().size() > kMaxIdentifierBytes || pb.codec().empty()) {
        return std::nullopt;
    }
    return DskitPair{pb.key(), base::toBytes(std::string_view(pb.value())), pb.codec(),
                     pb.deleted()};
}

bool decodeDskitState(base::BytesView bytes, diagnosis::StateBuilder& out) {
    // The pairs are in random order, and the program name must not depend on it.
    std::map<std::string, std::string_view> programs;
    std::size_t count = 0;
    std::size_t undecodedCount = 0;
    std::size_t unnamedBytes = 0;
    for (; !bytes.empty(); ++count) {
        const std::optional<DskitPair> pair = takePair(bytes);
        if (!pair || !out.charge(kPairOverhead)) {
            out.truncate();
            break;
        }
        if (pair->deleted) {
            continue;
        }
        if (!addPairRecords(*pair, out)) {
            ++undecodedCount;
            if (undecodedCount <= kMaxDskitPairs) {
                out.addUndecoded(pair->key, pair->value.size());
            } else {
                unnamedBytes += pair->value.size();
            }
            if (pair->codec == kRingCodec || pair->codec == kPartitionRingCodec) {
                out.selectTable(kUndecodedRingTable);
                out.add({pair->key, 0, pair->codec});
            }
        } else if (const std::string_view program = findRingProduct(pair->key); !program.empty()) {
            programs.emplace(pair->key, program);
        }
    }
    if (unnamedBytes > 0) {
        out.addUndecoded("", unnamedBytes);
    }
    if (!programs.empty()) {
        out.setProgramName(programs.begin()->second);
    }
    return count > 0;
}

/// Parses the ring's map one entry at a time to limit memory use. If the whole message were parsed
/// at once, each empty two-byte entry would occupy about 100 bytes.
std::optional<std::vector<RingInstance>> decodeRing(base::BytesView value, std::size_t limit) {
    const auto inflated = wire::snappyDecompress(value, app_protocols::kMaxProtobuf);
    if (!inflated) {
        return std::nullopt;
    }
    std::vector<RingInstance> instances;
    std::map<std::string, ZoneTokens> zones;
    std::size_t tokenCount = 0;
    for (base::BytesView rest = *inflated; !rest.empty() && instances.size() < limit;) {
        dskit::EntryPb pb;
        if (!takeField(rest, kRingEntryTag, pb)) {
            return std::nullopt;
        }
        const dskit::InstancePb& from = pb.instance();
        if (std::max({pb.id().size(), from.address().size(), from.zone().size()}) >
            kMaxIdentifierBytes) {
            return std::nullopt;
        }
        // The limit bounds the time and memory for sorting.
        for (const std::uint32_t token : from.tokens()) {
            ++tokenCount;
            if (tokenCount <= kMaxSortedTokens) {
                zones[from.zone()].emplace_back(token,
                                                static_cast<std::uint32_t>(instances.size()));
            }
        }
        instances.push_back({pb.id(), from.address(), ringStateName(from.state()), from.zone(),
                             from.read_only(), clampTimestamp(from.timestamp()),
                             static_cast<std::size_t>(from.tokens_size()),
                             clampTimestamp(from.registered_timestamp())});
    }
    for (auto& [zone, tokens] : zones) {
        if (tokenCount <= kMaxSortedTokens) {
            assignOwnership(tokens, instances);
        }
    }
    return instances;
}

std::string_view findRingProduct(std::string_view key) {
    // Mimir is a fork of Cortex, and has kept its keys.
    constexpr std::string_view kMimirOrCortex = "Mimir/Cortex";
    constexpr std::pair<std::string_view, std::string_view> kProducts[] = {
        {"scheduler", kLoki},
        {"index-gateway", kLoki},
        {"pattern-ring", kLoki},
        {"rulers", kLoki},
        {"ingest-limits", kLoki},
        {"store-gateway", kMimirOrCortex},
        {"overrides-exporter", kMimirOrCortex},
        {"metrics-generator", "Tempo"},
        {"live-store", "Tempo"},
        {"backend-worker", "Tempo"}};
    const std::string_view withoutPrefix = key.substr(key.rfind('/') + 1);
    for (const auto& [name, product] : kProducts) {
        if (name == withoutPrefix) {
            return product;
        }
    }
    return {};
}

std::string encodeInstanceValue(const RingInstance& instance) {
    dskit::InstanceRecordPb pb;
    pb.set_address(instance.address);
    pb.set_state(instance.state);
    pb.set_zone(instance.zone);
    pb.set_read_only(instance.readOnly);
    pb.set_token_count(instance.tokenCount);
    pb.set_registered(instance.registered);
    pb.set_ownership(instance.ownership);
    return pb.SerializeAsString();
}

RingInstance readInstance(const poller::StateRecord& record) {
    const auto pb = parseRecord<dskit::InstanceRecordPb>(record.value);
    return {std::string(record.key),
            pb.address(),
            pb.state(),
            pb.zone(),
            pb.read_only(),
            static_cast<std::uint32_t>(record.version),
            pb.token_count(),
            pb.registered(),
            pb.ownership()};
}

PartitionEntry readPartition(const poller::StateRecord& record) {
    const auto pb = parseRecord<dskit::PartitionEntryPb>(record.value);
    return {pb.id(), toPartitionState(pb.partition().state())};
}

OwnerEntry readOwner(const poller::StateRecord& record) {
    const auto pb = parseRecord<dskit::OwnerPb>(record.value);
    return {pb.partition(), pb.state() == kOwnerDeleted};
}

PartitionState toPartitionState(int number) {
    const bool isKnown = number >= 0 && number <= static_cast<int>(PartitionState::Deleted);
    return isKnown ? static_cast<PartitionState>(number) : PartitionState::Unknown;
}

}  // namespace swimscope::products
