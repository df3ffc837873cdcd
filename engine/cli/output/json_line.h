#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/bytes.h"

namespace swimscope::cli {

/// Returns text as a quoted JSON string. Invisible and deceptive characters are escaped, and
/// invalid UTF-8 bytes become "\xff" as in terminal output. Any node name therefore yields valid
/// JSON and cannot pose as another name.
std::string jsonString(std::string_view text);

/// Start of every line that a command prints with --json. Increment the schema version when an
/// event or key is removed or changes its meaning.
inline constexpr const char* kJsonRecordPrefix = R"({"schema":1)";

/// Builds one flat JSON object on a single line. Fields appear in the order in which they are
/// added.
class JsonLine {
public:
    /// Starts a top-level object with the schema version. Nested objects use the constructor.
    static JsonLine record();

    JsonLine& add(std::string_view key, std::string_view value);
    JsonLine& add(std::string_view key, const char* value) {
        return add(key, std::string_view(value));
    }
    JsonLine& add(std::string_view key, bool value);
    JsonLine& add(std::string_view key, std::uint64_t value);
    JsonLine& add(std::string_view key, std::uint32_t value) {
        return add(key, std::uint64_t{value});
    }
    /// Adds a number with three decimals.
    JsonLine& add(std::string_view key, double value);
    JsonLine& add(std::string_view key, const std::map<std::string, std::string>& values);
    JsonLine& add(std::string_view key, const std::vector<std::string>& values);
    JsonLine& addNull(std::string_view key);
    /// Adds the bytes under `textKey` if they are printable UTF-8, and otherwise in hexadecimal
    /// under `hexKey`.
    JsonLine& addBytes(base::BytesView bytes, std::string_view textKey = "text",
                       std::string_view hexKey = "hex");

    /// Returns the complete object with a trailing newline.
    std::string finish();

private:
    friend class MemberLineBuilder;
    /// Appends the key and colon, and returns the buffer for the value. Keys are literals and are
    /// not escaped.
    std::string& beginField(std::string_view key);
    JsonLine& addRaw(std::string_view key, std::string_view value);

    std::string m_text;
};

/// Builds many JSON lines that differ only in "node" and "address", formatting the shared fields
/// once.
class MemberLineBuilder {
public:
    /// `prefix` contains the fields before "node" and must not be empty.
    explicit MemberLineBuilder(JsonLine prefix);
    /// Sets the fields that follow "address" in subsequent lines. There must be at least one.
    void setSuffix(JsonLine suffix);
    /// Returns the line for one member, valid until the next call. A missing address is written as
    /// an empty string.
    const std::string& build(std::string_view node, const std::optional<base::Endpoint>& address);

private:
    std::string m_line;
    /// A line consists of the prefix, the node name and address, and the suffix. The prefix ends
    /// with the quote that opens the node name. The suffix starts with the quote that closes the
    /// address.
    std::size_t m_prefixLength;
    std::string m_suffix;
};

}  // namespace swimscope::cli
