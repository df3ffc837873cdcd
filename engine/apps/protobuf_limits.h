#pragma once

#include <cstddef>

/// Resource limits for decoding untrusted protobuf messages.
namespace swimscope::apps {

/// Maximum protobuf message size, equal to memberlist's limit for user messages.
inline constexpr std::size_t kMaxProtobuf = 20u << 20;
/// Maximum number of keyed parts (silences, notification log and so on) in one Alertmanager
/// push/pull state. Grafana uses three per organization.
inline constexpr std::size_t kMaxAlertmanagerParts = 10'000;
/// Maximum number of records of one kind decoded from one state.
inline constexpr std::size_t kMaxAlertmanagerRecords = 10000;
/// Maximum numbers of keys and ring instances decoded from one dskit state.
inline constexpr std::size_t kMaxDskitPairs = 1000;
inline constexpr std::size_t kMaxRingInstances = 20'000;

}  // namespace swimscope::apps
