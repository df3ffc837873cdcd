#pragma once

#include <chrono>
#include <cstddef>

#include "engine/base/time.h"

/// Every limit of what waits for a program that does not ask, and of what it is told unasked.
namespace swimscope::cluster {

/// Messages that wait for their handler, by number and bytes; a further one is dropped and counted.
inline constexpr std::size_t kMaxQueuedMessages = 100'000;
inline constexpr std::size_t kMaxQueuedBytes = 64u << 20;
/// Notices that wait; a further one is dropped.
inline constexpr std::size_t kMaxQueuedNotices = 1'000;
/// So many items go into the inbox together.
inline constexpr std::size_t kInboxBatchSize = 64;
/// When more changes of members wait, only the last one of each member is kept.
inline constexpr std::size_t kMaxQueuedChanges = 100'000;
/// Seeds that have not answered are asked again after this, then after twice as long, and so on.
inline constexpr base::Duration kSeedBackoffMin = std::chrono::seconds(1);
inline constexpr base::Duration kSeedBackoffMax = std::chrono::seconds(8);
/// What is wrong with peers is told at most as often as this, each kind by itself.
inline constexpr base::Duration kWarningInterval = std::chrono::seconds(10);

}  // namespace swimscope::cluster
