#pragma once

#include <chrono>

namespace swimscope::diagnosis {

/// The interval between two queries of one HTTP API, and therefore the resolution of the leader
/// series.
inline constexpr std::chrono::seconds kRaftQueryInterval{10};
/// The time without an answer after which an unknown leader is reported. It exceeds the backoff of
/// a known API, so that one failed query raises no warning.
inline constexpr std::chrono::seconds kRaftSilenceTime{30};

}  // namespace swimscope::diagnosis
