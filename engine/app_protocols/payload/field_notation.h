#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "engine/base/bytes.h"
#include "engine/json/json.h"

/// JSON with fields whose bytes are written as escaped text:
///
///  - `base64("SET a\r\n")` is a string with the Base64 form of those bytes.
///  - `bytes("\x00\xff")` is a binary field of msgpack, protobuf or gob.
///
/// The notation is not valid JSON, so no JSON document can be mistaken for it. All functions accept
/// untrusted input and are thread-safe.
namespace swimscope::app_protocols {

inline constexpr std::string_view kBase64Call = "base64";
inline constexpr std::string_view kBytesCall = "bytes";

enum class FieldKind : std::uint8_t {
    Text,
    /// A string that is not printable.
    Binary,
    /// A msgpack extension with its header, or a custom encoding of gob.
    Opaque,
};
/// Returns what a decoder shows in place of a field with `bytes`, or nullopt for the usual string
/// or hex. An empty function replaces nothing.
using FieldReader =
    std::function<std::optional<json::Value>(base::BytesView bytes, FieldKind kind)>;
std::optional<json::Value> readField(const FieldReader& reader, base::BytesView bytes,
                                     FieldKind kind);
/// Like readField(), for a string that can be text or binary.
std::optional<json::Value> readStringField(const FieldReader& reader, base::BytesView bytes);

/// Returns the argument of `value` if it is a call of `name`.
std::optional<base::BytesView> findCallArgument(const json::Value& value, std::string_view name);

struct ParsedNotation {
    /// Has a json::Type::Call for each field in the notation.
    json::ParseResult result;
    /// `text` with a string of equal length in place of each call, for json::locateValues().
    std::string document;
};
ParsedNotation parseNotation(std::string_view text);

/// Returns the offset behind the call or string that starts at `offset` in valid notation.
std::size_t findQuotedEnd(std::string_view text, std::size_t offset);

/// These change only the whitespace between the tokens of valid notation.
std::string indentNotation(std::string_view text);
std::string compactNotation(std::string_view text);

}  // namespace swimscope::app_protocols
