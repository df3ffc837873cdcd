#pragma once

#include <cstddef>
#include <vector>

/// Hints that reduce page faults and cache misses, which are the main cost of merging thousands of
/// members at once. The hints never affect results and may do nothing. All functions are
/// thread-safe.
namespace swimscope::base {

/// Prefetches `address` into the CPU cache. The address does not have to be valid.
inline void prefetch(const void* address) {
    __builtin_prefetch(address);
    // Prevents GCC from treating a prefetch-only function as side-effect free and removing its
    // calls.
    asm volatile("");
}

/// Faults in the pages of a range that is about to be written, using a single system call.
void prefault(void* first, std::size_t bytes);

/// Reserves and prefaults storage for a vector that is about to be filled to `size`.
template <typename T>
void reserveAndPrefault(std::vector<T>& elements, std::size_t size) {
    elements.reserve(size);
    prefault(elements.data(), size * sizeof(T));
}

/// Grows the heap ahead of many small allocations totaling `bytes`. On threads other than the main
/// thread, glibc would otherwise grow it by one page per system call.
void growHeap(std::size_t bytes);

/// Returns free heap pages to the operating system. Intended for applications; the library must not
/// call it.
void trimHeap();

}  // namespace swimscope::base
