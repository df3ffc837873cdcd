#include "engine/apps/dskit/dskit.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

#include "dskit.pb.h"
#include "engine/apps/protobuf_parse.h"
#include "engine/wire/snappy.h"

namespace swimscope::apps {

namespace {

/// Protobuf tag of an entry in the ring's instance map.
constexpr std::uint8_t kRingEntryTag = 0x0a;
/// 2,048 Mimir ingesters with 512 tokens each. A larger ring has no ownership.
constexpr std::size_t kMaxSortedTokens = 1 << 20;
constexpr std::array<const char*, 5> kRingStates = {"ACTIVE", "LEAVING", "PENDING", "JOINING",
                                                    "LEFT"};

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

std::string stateName(int state) {
    return state >= 0 && state < static_cast<int>(kRingStates.size())
               ? kRingStates[static_cast<std::size_t>(state)]
               : "?";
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

}  // namespace

std::optional<DskitPair> decodeDskitMessage(base::BytesView bytes) {
    dskit::PairPb pb;
    if (!parse(pb, bytes) || pb.key().empty() || pb.key().size() > kMaxIdentifierBytes ||
        pb.codec().empty()) {
        return std::nullopt;
    }
    return DskitPair{pb.key(), base::toBytes(std::string_view(pb.value())), pb.codec(),
                     pb.deleted()};
}

std::vector<DskitPair> decodeDskitState(base::BytesView bytes) {
    std::vector<DskitPair> pairs;
    while (pairs.size() < kMaxDskitPairs) {
        auto pair = takePair(bytes);
        if (!pair) {
            break;
        }
        pairs.push_back(*std::move(pair));
    }
    return pairs;
}

/// Parses the ring's map one entry at a time to limit memory use. If the whole message were parsed
/// at once, each empty two-byte entry would occupy about 100 bytes.
std::optional<std::vector<RingInstance>> decodeRing(base::BytesView value, std::size_t limit) {
    const auto inflated = wire::snappyDecompress(value, kMaxProtobuf);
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
        // Zero is the filler of encodeRing(). The limit bounds the time and memory for sorting.
        for (const std::uint32_t token : from.tokens()) {
            if (token != 0 && ++tokenCount <= kMaxSortedTokens) {
                zones[from.zone()].emplace_back(token,
                                                static_cast<std::uint32_t>(instances.size()));
            }
        }
        instances.push_back({pb.id(), from.address(), stateName(from.state()), from.zone(),
                             from.read_only(), clampTimestamp(from.timestamp()),
                             static_cast<std::size_t>(from.tokens_size()),
                             clampTimestamp(from.registered_timestamp()), from.ownership()});
    }
    for (auto& [zone, tokens] : zones) {
        if (tokenCount <= kMaxSortedTokens) {
            assignOwnership(tokens, instances);
        }
    }
    return instances;
}

std::string_view findRingProduct(std::string_view key) {
    constexpr std::pair<std::string_view, std::string_view> kProducts[] = {
        {"/scheduler", "Loki"},           {"/index-gateway", "Loki"},
        {"/pattern-ring", "Loki"},        {"/store-gateway", "Mimir"},
        {"/overrides-exporter", "Mimir"}, {"/metrics-generator", "Tempo"}};
    for (const auto& [suffix, product] : kProducts) {
        if (key.ends_with(suffix)) {
            return product;
        }
    }
    return {};
}

void appendDskitPair(const DskitPair& pair, base::Bytes& state) {
    dskit::PairPb pb;
    pb.set_key(pair.key);
    pb.set_value(std::string(base::asText(pair.value)));
    pb.set_codec(pair.codec);
    pb.set_deleted(pair.deleted);
    const std::string bytes = pb.SerializeAsString();
    for (const int shift : {24, 16, 8, 0}) {
        state.push_back(static_cast<std::uint8_t>(bytes.size() >> shift));
    }
    state.insert(state.end(), bytes.begin(), bytes.end());
}

base::Bytes encodeRing(const std::vector<RingInstance>& instances) {
    base::Bytes ring;
    for (const RingInstance& instance : instances) {
        dskit::EntryPb pb;
        pb.set_id(instance.id);
        dskit::InstancePb& to = *pb.mutable_instance();
        to.set_address(instance.address);
        to.set_state(
            static_cast<int>(std::find(kRingStates.begin(), kRingStates.end(), instance.state) -
                             kRingStates.begin()));
        to.set_zone(instance.zone);
        to.set_read_only(instance.readOnly);
        to.set_timestamp(instance.heartbeat);
        to.mutable_tokens()->Resize(static_cast<int>(instance.tokenCount), 0);
        to.set_registered_timestamp(instance.registered);
        to.set_ownership(instance.ownership);
        ring.push_back(kRingEntryTag);
        appendDelimited(pb, ring);
    }
    return wire::snappyCompress(ring);
}

}  // namespace swimscope::apps
