#pragma once

#include <algorithm>
#include <cstdlib>
#include <new>

#ifdef __APPLE__
#include <malloc/malloc.h>
#else
#include <malloc.h>
#endif

/// Measures the heap usage of a test program. Replaces the global new and delete operators, so
/// include it in at most one source file per program.
namespace swimscope::test {

/// Bytes currently allocated, and the peak since the last reset.
struct HeapUsage {
    std::size_t current = 0;
    std::size_t peak = 0;
};
inline HeapUsage g_heap;

inline std::size_t measureBlock(void* block) {
#ifdef __APPLE__
    return malloc_size(block);
#else
    return malloc_usable_size(block);
#endif
}

inline void* trackedAlloc(std::size_t size) {
    void* block = std::malloc(size == 0 ? 1 : size);
    if (block == nullptr) {
        throw std::bad_alloc();
    }
    g_heap.current += measureBlock(block);
    g_heap.peak = std::max(g_heap.peak, g_heap.current);
    return block;
}

inline void trackedFree(void* block) noexcept {
    if (block != nullptr) {
        g_heap.current -= std::min(g_heap.current, measureBlock(block));
        std::free(block);
    }
}

}  // namespace swimscope::test

void* operator new(std::size_t size) {
    return swimscope::test::trackedAlloc(size);
}
void* operator new[](std::size_t size) {
    return swimscope::test::trackedAlloc(size);
}
void* operator new(std::size_t size, const std::nothrow_t&) noexcept {
    return swimscope::test::trackedAlloc(size);
}
void* operator new[](std::size_t size, const std::nothrow_t&) noexcept {
    return swimscope::test::trackedAlloc(size);
}
void operator delete(void* block) noexcept {
    swimscope::test::trackedFree(block);
}
void operator delete[](void* block) noexcept {
    swimscope::test::trackedFree(block);
}
void operator delete(void* block, std::size_t) noexcept {
    swimscope::test::trackedFree(block);
}
void operator delete[](void* block, std::size_t) noexcept {
    swimscope::test::trackedFree(block);
}
