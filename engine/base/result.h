#pragma once

#include <optional>
#include <utility>
#include <variant>

#include "engine/base/localized_text.h"

namespace swimscope::base {

/// A failure, described by one human-readable sentence.
struct Error {
    LocalizedText text;
};

/// Either a value or an Error. Used instead of exceptions, so that input from peers never throws.
template <typename T>
class [[nodiscard]] Result {
public:
    Result(T value) : m_state(std::in_place_index<0>, std::move(value)) {}
    Result(Error error) : m_state(std::in_place_index<1>, std::move(error)) {}

    explicit operator bool() const { return m_state.index() == 0; }
    const T& operator*() const& { return std::get<0>(m_state); }
    T& operator*() & { return std::get<0>(m_state); }
    T&& operator*() && { return std::get<0>(std::move(m_state)); }
    const T* operator->() const { return &std::get<0>(m_state); }
    T* operator->() { return &std::get<0>(m_state); }
    /// Returns the error message. Valid only if there is no value.
    const LocalizedText& error() const { return std::get<1>(m_state).text; }

private:
    std::variant<T, Error> m_state;
};

/// Success or an Error, for operations that return no value.
class [[nodiscard]] Status {
public:
    Status() = default;
    Status(Error error) : m_error(std::move(error)) {}

    explicit operator bool() const { return !m_error.has_value(); }
    /// Returns the error message. Valid only on failure.
    const LocalizedText& error() const { return m_error->text; }

private:
    std::optional<Error> m_error;
};

}  // namespace swimscope::base
