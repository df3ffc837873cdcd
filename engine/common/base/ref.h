#pragma once

#include <atomic>
#include <cstddef>
#include <utility>

namespace swimscope::base {

/// Nullable, reference-counted, copy-on-write pointer. Like std::shared_ptr<const T> but half the
/// size, for tables that store one per row. Different copies may be used on different threads.
template <typename T>
class Ref {
public:
    Ref() = default;
    Ref(std::nullptr_t) {}
    template <typename... Arguments>
    static Ref make(Arguments&&... arguments) {
        Ref result;
        result.m_storage = new Storage{{1}, T(std::forward<Arguments>(arguments)...)};
        return result;
    }
    Ref(const Ref& other) : m_storage(other.m_storage) {
        if (m_storage != nullptr) {
            m_storage->refCount.fetch_add(1, std::memory_order_relaxed);
        }
    }
    Ref(Ref&& other) noexcept : m_storage(std::exchange(other.m_storage, nullptr)) {}
    Ref& operator=(Ref other) noexcept {
        std::swap(m_storage, other.m_storage);
        return *this;
    }
    ~Ref() {
        if (m_storage != nullptr) {
            // NOLINTNEXTLINE(clang-analyzer-cplusplus.NewDelete): the use count is not modeled.
            release(m_storage);
        }
    }

    const T& operator*() const { return m_storage->value; }
    const T* operator->() const { return &m_storage->value; }
    explicit operator bool() const { return m_storage != nullptr; }
    /// Returns a mutable reference, first copying the value if it is shared. The pointer must not
    /// be null.
    T& edit() {
        if (m_storage->refCount.load(std::memory_order_acquire) > 1) {
            detach();
        }
        return m_storage->value;
    }
    /// Compares identity, not value.
    bool operator==(const Ref&) const = default;

private:
    struct Storage {
        std::atomic<std::size_t> refCount;
        T value;
    };

    // Not inlined, to avoid duplicating the copy and destruction code of T at every use.
    [[gnu::noinline]] void detach() { *this = make(m_storage->value); }
    [[gnu::noinline]] static void release(Storage* storage) {
        if (storage->refCount.fetch_sub(1, std::memory_order_acq_rel) == 1) {
            delete storage;
        }
    }

    Storage* m_storage = nullptr;
};

}  // namespace swimscope::base
