#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/json/json.h"

/// Parses the text of a payload's tree, which json::write() prints. The notation is JSON with calls
/// such as `bytes(msgpack({…}))`, keys that are not strings, and the escape \xNN. It is specified
/// in docs/reference/payloads.md. All functions accept untrusted input and are thread-safe.
namespace swimscope::payload {

inline constexpr std::string_view kBase64Call = "base64";
inline constexpr std::string_view kUnpaddedBase64Call = "unpaddedBase64";
inline constexpr std::string_view kBytesCall = "bytes";
inline constexpr std::string_view kStringCall = "string";
inline constexpr std::string_view kExtensionCall = "ext";
inline constexpr std::string_view kHexCall = "hex";
inline constexpr std::string_view kNowCall = "now";
inline constexpr std::string_view kTimeCall = "time";
inline constexpr std::string_view kTypeByteCall = "type";

enum class PayloadForm : std::uint8_t {
    /// Valid JSON, which loses the types that JSON lacks.
    Outer,
    /// Has calls for those types. A binary field is a call whose last argument is a string with the
    /// bytes of the field.
    Typed,
};

/// The byte offsets of a value in its text or payload. It has the same children as the value.
struct ValueSpan {
    /// Equal to `begin` unless the value is a member of an object.
    std::size_t keyBegin = 0;
    std::size_t begin = 0;
    std::size_t end = 0;
    std::vector<ValueSpan> children{};
};

struct ParsedNotation {
    /// Unset after an error.
    std::optional<json::Value> value{};
    ValueSpan span{};
    /// The offset of the error, or else of the text that follows the value and its whitespace.
    std::size_t offset = 0;
    bool exceedsLimits = false;
    /// True if the text up to `offset` has something that JSON lacks.
    bool hasCalls = false;
    bool hasLiteralKeys = false;
    bool hasByteEscapes = false;
};
/// Parses the value at the start of `text`.
ParsedNotation parseNotation(std::string_view text);
/// Like parseNotation(), but accepts only JSON, and only all of `text`. A string that is not valid
/// UTF-8 becomes `string("…")`.
ParsedNotation parseJsonDocument(std::string_view text);

/// Returns the offset of the first byte that is not valid UTF-8, or npos.
std::size_t findInvalidUtf8(std::string_view text);

bool isContainer(const json::Value& value);
bool isCall(const json::Value& value, std::string_view name);
/// Replaces `value`, but not its key.
void replaceContent(json::Value& value, json::Value content);
json::Value makeBytesCall(std::string_view name, base::BytesView bytes);
/// Returns `type(N, content)`, or `content` without a type byte.
json::Value wrapInTypeByteCall(std::optional<std::uint8_t> typeByte, json::Value content);
/// Returns the argument of `value` if it is a call of `name` with one string.
std::optional<base::BytesView> findCallArgument(const json::Value& value, std::string_view name);

/// The child of an original container from which an edited child takes its encoding.
struct ChildOrigin {
    std::optional<std::size_t> index{};
    /// True for an added element of an array. `index` is then that of a neighbor.
    bool isAdded = false;
};
/// Returns one origin for each child of `edited`. Members match by key. Elements match by value,
/// and the remaining ones by order. Nothing matches if the two values have different types.
std::vector<ChildOrigin> matchChildren(const json::Value& edited, const json::Value& original);

}  // namespace swimscope::payload
