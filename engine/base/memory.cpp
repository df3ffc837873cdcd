#include "engine/base/memory.h"

#include <cstdint>
#include <memory>

#include <malloc.h>
#include <sys/mman.h>
#include <unistd.h>

namespace swimscope::base {

namespace {

/// Size of the blocks that growHeap() allocates. It is small enough that malloc takes the blocks
/// from the heap; at twice this size, malloc would use mmap. prefault() also skips smaller ranges,
/// which are not worth a system call.
constexpr std::size_t kHeapStep = 1u << 16;

}  // namespace

void prefault([[maybe_unused]] void* first, [[maybe_unused]] std::size_t bytes) {
#ifdef MADV_POPULATE_WRITE
    if (bytes >= kHeapStep) {
        const std::size_t before =
            reinterpret_cast<std::uintptr_t>(first) % static_cast<std::size_t>(::getpagesize());
        ::madvise(static_cast<char*>(first) - before, before + bytes, MADV_POPULATE_WRITE);
    }
#endif
}

void growHeap(std::size_t bytes) {
    std::vector<std::unique_ptr<char[]>> steps(bytes / kHeapStep);
    std::vector<std::uintptr_t> addresses;
    addresses.reserve(steps.size());
    for (auto& step : steps) {
        step = std::make_unique_for_overwrite<char[]>(kHeapStep);
        addresses.push_back(reinterpret_cast<std::uintptr_t>(step.get()));
    }
    // Free the blocks before prefaulting them, because freeing can release their pages. Prefaulting
    // freed memory is safe because it does not modify the contents.
    steps.clear();
    for (const std::uintptr_t address : addresses) {
        prefault(reinterpret_cast<void*>(address), kHeapStep);
    }
}

void trimHeap() {
#ifdef M_TRIM_THRESHOLD
    malloc_trim(0);
#endif
}

}  // namespace swimscope::base
