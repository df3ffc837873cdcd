#pragma once

#include <cstdint>
#include <expected>
#include <ostream>
#include <string>
#include <utility>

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
    /// Deleted, because `Error{other.text}` would lose the error code.
    Error(const ErrorText&) = delete;

    const Phrase& phrase() const { return text.phrase(); }
    const std::string& english() const { return text.text(); }

    /// Lets a function fail with `return Error{...}`, and forward with `return result.error()`.
    template <typename Value>
    operator std::expected<Value, Error>() const {
        return std::unexpected(*this);
    }
    friend std::ostream& operator<<(std::ostream& out, const Error& error) {
        return out << error.text;
    }

    ErrorText text;
    ErrorCode code = ErrorCode::Other;
};

/// Either a value or an Error. Used instead of exceptions, so that input from peers never throws.
/// Reading the wrong one aborts, because the build enables the assertions of libstdc++.
template <typename Value>
using Result = std::expected<Value, Error>;

/// Success or an Error, for operations that return no value.
using Status = Result<void>;

}  // namespace swimscope::base
