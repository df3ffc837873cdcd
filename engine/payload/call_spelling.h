#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

/// Recognizes the calls of the notation in spellings and encodings that its parser rejects, so that
/// such text can be refused. Nothing is ever encoded from these results. All functions accept
/// untrusted input and are thread-safe.
namespace swimscope::payload {

char toLowerAscii(char letter);

struct TypedCall {
    /// The correct spelling, such as "msgpack".
    std::string_view name;
    /// The text up to and including the opening parenthesis.
    std::string_view typed;
    /// True if the call is a value inside a payload, and cannot be a whole payload.
    bool isField = false;

    bool isMisspelled() const { return typed != std::string(name) + '('; }
};

/// Returns the known call at the start of `text`. Letter case, spaces, underscores, invisible
/// characters and full-width forms do not count. The first argument must start like one of that
/// call, so that text such as "Time (UTC)" and "TYPE(key)" is no call.
std::optional<TypedCall> findTypedCall(std::string_view text);

/// Returns `bytes` as UTF-8 if it starts like UTF-16 or UTF-32, with or without a byte order mark.
/// The result is inexact for characters above U+FFFF, which no call has.
std::optional<std::string> narrowWideText(std::string_view bytes);

}  // namespace swimscope::payload
