#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/monitor/diagnosis/product/state_builder.h"

/// Decodes the key-value store that dskit (Loki, Mimir, Tempo, Cortex) gossips over
/// memberlist, including its hash rings.
namespace swimscope::products {

/// The instances of one hash ring, whose key is the scope. The key of a record is the instance ID,
/// and the version is the heartbeat.
inline constexpr std::string_view kRingTable = "ring";
/// The partitions and the owners of one partition ring, whose key is the scope. The version of a
/// record is the time of its last change.
inline constexpr std::string_view kPartitionTable = "partition";
inline constexpr std::string_view kOwnerTable = "owner";
/// The keys of the undecoded values that have the codec of a ring. The value is that codec.
inline constexpr std::string_view kUndecodedRingTable = "undecoded-ring";
/// Maximum number of rings that are tracked, and of undecoded keys that are named.
inline constexpr std::size_t kMaxDskitPairs = 1000;

/// One user message, or one element of a push/pull state.
struct DskitPair {
    /// For example, "collectors/ring".
    std::string key;
    /// The value as encoded by `codec`.
    base::Bytes value;
    std::string codec;
    bool deleted = false;
};

/// Name of the codec whose values decodeRing() can decode.
inline constexpr const char* kRingCodec = "ringDesc";
inline constexpr const char* kPartitionRingCodec = "partitionRingDesc";

struct RingInstance {
    std::string id;
    /// Service address of the instance. Its port differs from the gossip port.
    std::string address;
    /// "ACTIVE", "LEAVING", "PENDING", "JOINING", "LEFT", "READONLY", or "UNKNOWN(6)" for the
    /// number 6.
    std::string state;
    /// Empty if zones are not used.
    std::string zone;
    bool readOnly = false;
    /// Time of the last heartbeat in Unix seconds, by the instance's own clock. 0 if it is unset.
    std::uint32_t heartbeat = 0;
    std::size_t tokenCount = 0;
    /// Time of the registration in the ring, in the same form as `heartbeat`.
    std::uint32_t registered = 0;
    /// Share of the token space of the instance's zone, in millionths (dskit, ring/ring.go,
    /// CountTokens).
    std::uint32_t ownership = 0;

    /// Returns true if the instance is starting or stopping.
    bool isInTransition() const;
    bool hasKnownState() const;
    /// Returns true if writes skip the instance. Mimir sets a flag, and Cortex a state.
    bool isReadOnly() const { return readOnly || state == "READONLY"; }
};

/// See dskit, ring/partition_ring_desc.proto.
enum class PartitionState : std::uint8_t { Unknown, Pending, Active, Inactive, Deleted };

struct PartitionEntry {
    std::int32_t id = 0;
    PartitionState state = PartitionState::Unknown;
};

struct OwnerEntry {
    std::int32_t partition = 0;
    bool isDeleted = false;
};

/// Decodes a user message. Returns nullopt if it is malformed or lacks the key or the codec.
std::optional<DskitPair> decodeDskitMessage(base::BytesView bytes);

/// Decodes a push/pull user state of length-prefixed pairs, up to the first malformed one. Returns
/// false if there is no valid pair.
bool decodeDskitState(base::BytesView bytes, diagnosis::StateBuilder& out);

/// Decodes the first `limit` instances of a ring. Returns nullopt if the value is malformed.
std::optional<std::vector<RingInstance>> decodeRing(base::BytesView value, std::size_t limit);

inline constexpr std::string_view kLoki = "Loki";
/// Returns kLoki, "Mimir/Cortex" or "Tempo" if only that product has a ring with this key, or else
/// "".
std::string_view findRingProduct(std::string_view key);

/// Returns the value of an instance's record, which has the number of tokens instead of the tokens.
std::string encodeInstanceValue(const RingInstance& instance);
RingInstance readInstance(const poller::StateRecord& record);
PartitionEntry readPartition(const poller::StateRecord& record);
OwnerEntry readOwner(const poller::StateRecord& record);
PartitionState toPartitionState(int number);

}  // namespace swimscope::products
