#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <variant>

#include "engine/common/base/localized_text.h"

namespace swimscope::base {

/// Cause of an error, for code that must distinguish causes. No code decides by an error's text.
enum class ErrorCode : std::uint8_t {
    Other,
    InvalidArgument,
    TooLarge,
    AddressInUse,
    /// The node is not in the member list.
    UnknownNode,
    /// The node has died or left.
    NodeGone,
    /// The address is that of the local node.
    LocalAddress,
    /// The local node has left the cluster.
    HasLeft,
    QueueFull,
    Timeout,
    /// A name did not resolve, or a connection was refused or reset.
    Unreachable,
    /// The peer or the local node refused the exchange, as after a key mismatch or a veto.
    Rejected,
    /// The delegate protocol versions of two nodes do not overlap.
    DelegateVersion,
    /// A file is damaged, or has another format or an unsupported version.
    InvalidContent,
    /// Another session is writing the file.
    Locked,
};

/// The text of an Error. Its own type keeps it from becoming a new Error without the code.
class ErrorText : public LocalizedText {
public:
    ErrorText() = default;
    explicit ErrorText(LocalizedText text) : LocalizedText(std::move(text)) {}
};

/// A failure, described by one human-readable sentence.
struct Error {
    Error() = default;
    Error(LocalizedText description, ErrorCode cause = ErrorCode::Other)
        : text(std::move(description)), code(cause) {}
    /// Deleted, because `Error{result.error()}` would lose the error code. Use `result.failure()`.
    Error(const ErrorText&) = delete;

    ErrorText text;
    ErrorCode code = ErrorCode::Other;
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
    const ErrorText& error() const { return std::get<1>(m_state).text; }
    /// Returns the error with its code. Valid only after a failure.
    const Error& failure() const { return std::get<1>(m_state); }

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
    const ErrorText& error() const { return m_error->text; }
    /// Returns the error with its code. Valid only after a failure.
    const Error& failure() const { return *m_error; }

private:
    std::optional<Error> m_error;
};

}  // namespace swimscope::base
