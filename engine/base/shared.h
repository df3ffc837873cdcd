#pragma once

#include <utility>

#include "engine/base/ref.h"

namespace swimscope::base {

/// A large value in little room, wherever many hold the same one or none at all: copies share it,
/// and the one that T begins with takes no memory. Whoever changes it takes a copy, so it may be
/// read by several threads.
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

    /// `change` is given a copy to change.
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
