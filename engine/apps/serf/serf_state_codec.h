#pragma once

#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/apps/serf/serf_message.h"
#include "engine/base/result.h"

namespace swimscope::apps {

/// Name of the user event with which a Consul server announces that it has become the leader.
inline constexpr std::string_view kConsulLeaderEvent = "consul:new-leader";

/// Encodes a Serf push/pull user state, including its type byte.
base::Bytes encode(const SerfPushPull& state);
/// Decodes a Serf push/pull user state, including its type byte. Memory use is bounded by the input
/// size.
base::Result<SerfPushPull> decodeSerfPushPull(base::BytesView state);

/// The parts of a Serf push/pull state that describe the cluster. The names refer to the encoded
/// state and are in wire order. Decoding allocates no memory per member, because a poll round of
/// 1,000 agents has a million entries (tests/bench/diagnosis_bench.cpp).
struct SerfStateSummary {
    std::uint64_t ltime = 0;
    std::uint64_t eventLTime = 0;
    std::uint64_t queryLTime = 0;
    std::vector<std::pair<std::string_view, std::uint64_t>> statusLTimes;
    std::vector<std::string_view> leftMembers;
    /// The Lamport time and the server name of each "consul:new-leader" event (Consul,
    /// agent/consul/leader.go, leaderLoop).
    std::vector<std::pair<std::uint64_t, std::string_view>> leaders;
};
/// Returns nullopt if `state` is not a well-formed Serf push/pull user state. Omits names longer
/// than kMaxSerfNameBytes, because one such node must not hide the rest of the state.
std::optional<SerfStateSummary> summarizeSerfPushPull(base::BytesView state);

}  // namespace swimscope::apps
