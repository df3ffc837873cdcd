#pragma once

#include <atomic>
#include <cstddef>
#include <utility>

namespace swimscope::base {

/// Holds a value together with its copies, or nothing: a std::shared_ptr<const T> of half the size,
/// for tables that have one in each row. Copies may be used by different threads.
template <typename T>
class Ref {
public:
    Ref() = default;
    Ref(std::nullptr_t) {}
    template <typename... Arguments>
    static Ref make(Arguments&&... arguments) {
        Ref made;
        made.m_held = new Held{{1}, T(std::forward<Arguments>(arguments)...)};
        return made;
    }
    Ref(const Ref& other) : m_held(other.m_held) {
        if (m_held != nullptr) {
            m_held->uses.fetch_add(1, std::memory_order_relaxed);
        }
    }
    Ref(Ref&& other) noexcept : m_held(std::exchange(other.m_held, nullptr)) {}
    Ref& operator=(Ref other) noexcept {
        std::swap(m_held, other.m_held);
        return *this;
    }
    ~Ref() {
        if (m_held != nullptr) {
            // NOLINTNEXTLINE(clang-analyzer-cplusplus.NewDelete): the use count is not modeled.
            release(m_held);
        }
    }

    const T& operator*() const { return m_held->value; }
    const T* operator->() const { return &m_held->value; }
    explicit operator bool() const { return m_held != nullptr; }
    /// For writing, when there is a value: what others hold too is copied first.
    T& edit() {
        if (m_held->uses.load(std::memory_order_acquire) > 1) {
            detach();
        }
        return m_held->value;
    }
    /// The very same one.
    bool operator==(const Ref&) const = default;

private:
    struct Held {
        std::atomic<std::size_t> uses;
        T value;
    };

    // Both stay calls, or the code that copies and destroys a T would stand at every use.
    [[gnu::noinline]] void detach() { *this = make(m_held->value); }
    [[gnu::noinline]] static void release(Held* held) {
        if (held->uses.fetch_sub(1, std::memory_order_acq_rel) == 1) {
            delete held;
        }
    }

    Held* m_held = nullptr;
};

}  // namespace swimscope::base
