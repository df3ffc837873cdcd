#pragma once

namespace swimscope::base {

/// Prefetches `address` into the CPU cache. The address does not have to be valid.
///
/// The nodes of a large simulation do not fit in the cache. The benchmark coldJoin/1000 takes 19%
/// longer without PacketHandler::prefetchMessages(), 15% longer without
/// Cluster::prefetchUpcoming(), and over 30% longer without any prefetching.
inline void prefetch(const void* address) {
    __builtin_prefetch(address);
    // Prevents GCC from treating a prefetch-only function as side-effect free and removing its
    // calls.
    asm volatile("");
}

}  // namespace swimscope::base
