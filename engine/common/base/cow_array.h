#pragma once

#include <array>
#include <cstddef>
#include <iterator>
#include <utility>
#include <vector>

#include "engine/common/base/prefetch.h"
#include "engine/common/base/ref.h"

namespace swimscope::base {

/// A growable copy-on-write array. Copies share blocks until one of them writes, so a copy costs
/// one pointer per block and thousands of similar arrays use little more memory than one. Different
/// copies may be used on different threads.
template <typename T, std::size_t BlockSize = 256>
class CowArray {
public:
    using Block = std::array<T, BlockSize>;
    static constexpr std::size_t kBlockSize = BlockSize;

    /// Read-only forward iterator.
    class Iterator {
    public:
        using iterator_category = std::forward_iterator_tag;
        using value_type = T;
        using difference_type = std::ptrdiff_t;
        using pointer = const T*;
        using reference = const T&;

        Iterator() = default;
        Iterator(const CowArray& array, std::size_t index) : m_array(&array), m_index(index) {}
        const T& operator*() const { return (*m_array)[m_index]; }
        const T* operator->() const { return &**this; }
        Iterator& operator++() {
            ++m_index;
            return *this;
        }
        Iterator operator++(int) { return {*m_array, m_index++}; }
        bool operator==(const Iterator&) const = default;

    private:
        const CowArray* m_array = nullptr;
        std::size_t m_index = 0;
    };

    Iterator begin() const { return {*this, 0}; }
    Iterator end() const { return {*this, m_size}; }
    bool empty() const { return m_size == 0; }
    std::size_t size() const { return m_size; }

    const T& operator[](std::size_t index) const {
        return (*m_blocks[index / BlockSize])[index % BlockSize];
    }
    /// Returns a mutable reference, first copying the block if another array shares it.
    T& edit(std::size_t index) { return m_blocks[index / BlockSize].edit()[index % BlockSize]; }
    void append(T element) {
        grow(m_size + 1);
        edit(m_size - 1) = std::move(element);
    }
    /// Grows the array to `size`, value-initializing new elements. Never shrinks.
    void grow(std::size_t size) {
        while (m_blocks.size() * BlockSize < size) {
            m_blocks.push_back(Ref<Block>::make());
        }
        if (size > m_size) {
            m_size = size;
        }
    }

    /// Prefetches the block table into the CPU cache.
    void prefetchBlocks() const { prefetch(m_blocks.data()); }

    /// Returns true if both arrays share the given block, in which case its elements are equal.
    bool sharesBlock(std::size_t block, const CowArray& other) const {
        return block < m_blocks.size() && block < other.m_blocks.size() &&
               m_blocks[block] == other.m_blocks[block];
    }

private:
    std::vector<Ref<Block>> m_blocks;
    std::size_t m_size = 0;
};

}  // namespace swimscope::base
