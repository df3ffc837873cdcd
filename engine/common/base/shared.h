#pragma once

#include <utility>

#include "engine/common/base/ref.h"

namespace swimscope::base {

/// Compact storage for a large value that is often copied or left at its default. Copies share the
/// value, and the default value needs no allocation. A modification replaces the value with a
/// changed copy, so several threads may read the shared value.
template <typename T>
class Shared {
public:
    Shared() = default;
    Shared(T value) : m_value(value == T() ? Ref<T>() : Ref<T>::make(std::move(value))) {}

    const T& operator*() const {
        static const T kNone{};
        return m_value ? *m_value : kNone;
    }
    const T* operator->() const { return &**this; }
    operator const T&() const { return **this; }

    /// Calls `modify` on a copy of the value and stores the result.
    template <typename Change>
    void modify(Change modify) {
        T value = **this;
        modify(value);
        *this = Shared(std::move(value));
    }

    friend bool operator==(const Shared& a, const Shared& b) {
        return a.m_value == b.m_value || *a == *b;
    }

private:
    Ref<T> m_value;
};

}  // namespace swimscope::base
