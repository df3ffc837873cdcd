#pragma once

#include <cstddef>

/// Every limit that a peer's bytes can run into on this floor.
namespace swimscope::apps {

/// As large as a memberlist user message can be.
inline constexpr std::size_t kMaxProtobuf = 20u << 20;
/// Parts of one state: Grafana has three for each organisation.
inline constexpr std::size_t kMaxAlertmanagerParts = 10'000;
/// Records of one kind read from one state.
inline constexpr std::size_t kMaxAlertmanagerRecords = 10000;
/// Keys of one dskit state, and instances read from its rings.
inline constexpr std::size_t kMaxDskitPairs = 1000;
inline constexpr std::size_t kMaxRingInstances = 20'000;

}  // namespace swimscope::apps
