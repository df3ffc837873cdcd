#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Parses and writes JSON. This header hides nlohmann/json, which is slow to compile. Thread-safe.
namespace swimscope::json {

/// Maximum number of values in a parsed document, which limits it to about 500 MB of memory.
inline constexpr std::size_t kMaxValues = 4'000'000;

enum class Type : std::uint8_t {
    Null,
    Bool,
    Number,
    String,
    Array,
    Object,
    /// Not part of JSON, but of the notation of payloads. It is written as `text(children…)`.
    Call,
};

/// A JSON value. Unlike nlohmann::json, it keeps the digits of a number and the order and
/// duplicates of keys, so that a peer's document is displayed as it was sent.
struct Value {
    Type type = Type::Null;
    /// The unescaped content of a string, or the literal of a number or a Boolean.
    std::string text{};
    /// The elements of an array or the members of an object.
    std::vector<Value> children{};
    /// The name of this value in its object.
    std::string key{};
    /// True if `key` is the text of a key that is not a string, as in `{7:"ok"}`. Not part of JSON.
    bool hasLiteralKey = false;

    bool operator==(const Value&) const = default;

    /// Appends a member to an object.
    void add(std::string name, Value value);
    /// Follows a path of keys such as "spec/containers". Returns a null value if a key is missing.
    /// The last of several equal keys counts.
    const Value& at(std::string_view path) const;
    /// Returns nullopt unless this is a number without a fraction or exponent that fits the result.
    std::optional<std::int64_t> toInteger() const;
    /// Returns nullopt unless this is a number. The result is the nearest double.
    std::optional<double> toDouble() const;
};

/// Like ==, but ignores the keys of `a` and `b` themselves.
bool haveSameContent(const Value& a, const Value& b);

/// `text` may contain any bytes.
Value makeString(std::string_view text);
/// `literal` must be a valid JSON number, such as "1.500". It is written unchanged.
Value makeNumber(std::string literal);
Value makeBool(bool value);
/// Returns a value such as `bytes("a\x00")`. A string argument is written with the escapes \", \\,
/// \n, \r, \t and \xNN, which keep all its bytes.
Value makeCall(std::string_view name, Value argument);

/// Parses an untrusted document (RFC 8259). A byte in a string that is not valid UTF-8 becomes text
/// such as "\xff". Returns nullopt if the document is malformed, has more than `maxDepth` nested
/// arrays and objects, or exceeds kMaxValues.
std::optional<Value> parse(std::string_view document, std::size_t maxDepth);

enum class Layout : std::uint8_t {
    Compact,
    /// One value per line, indented by two spaces per level for up to 12 levels.
    Indented,
};
/// Writes JSON without a final line break. It is valid unless it has a call. Control characters and
/// invisible or deceptive characters are escaped, so that a name cannot pose as another. A byte
/// that is not valid UTF-8 becomes text such as "\xff", as in terminal output.
std::string write(const Value& value, Layout layout = Layout::Compact);
/// Appends `text` in quotation marks, with the same escaping as write().
void appendString(std::string& out, std::string_view text);

}  // namespace swimscope::json
