#pragma once

#include <cstddef>
#include <vector>

/// Hints to the system for whoever takes in thousands of members at once, which is mostly a matter
/// of touching memory. None of them changes a result, and each may do nothing. Any thread.
namespace swimscope::base {

/// Begins to bring what is at this address into the processor's cache. It need not be valid.
inline void prefetch(const void* address) {
    __builtin_prefetch(address);
    // Without it GCC finds that a function which only prefetches does nothing, and drops its calls.
    asm volatile("");
}

/// These bytes are about to be written: their pages are asked for at once, not one by one.
void prefault(void* first, std::size_t bytes);

/// As reserve, for a vector that is about to be filled to that size.
template <typename T>
void reserveToFill(std::vector<T>& elements, std::size_t size) {
    elements.reserve(size);
    prefault(elements.data(), size * sizeof(T));
}

/// So many bytes are about to be allocated in small pieces. The GNU C library would grow the heap
/// of any thread but the first by one page and one system call at a time.
void growHeap(std::size_t bytes);

/// Gives pages that hold only freed memory back to the system. For programs, not for the library.
void trimHeap();

}  // namespace swimscope::base
