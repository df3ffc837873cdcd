#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/time.h"
#include "engine/common/json/json.h"

namespace swimscope::cli {

/// Builds one JSON object on a single line. Fields appear in the order in which they are
/// added. See json::write() for the escaping.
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
    JsonLine& addIfNotEmpty(std::string_view key, std::string_view value);
    JsonLine& addIfTrue(std::string_view key, bool value);
    JsonLine& addTime(std::string_view key, base::WallTime time);
    /// Adds a duration in milliseconds, or null if there is none.
    JsonLine& addMilliseconds(std::string_view key, std::optional<base::Duration> time);
    JsonLine& addObject(std::string_view key, const JsonLine& object);
    JsonLine& addObjects(std::string_view key, const std::vector<JsonLine>& objects);
    /// Adds nothing for a null value.
    JsonLine& addIfNotNull(std::string_view key, const json::Value& value);
    JsonLine& addNull(std::string_view key);
    /// Adds the bytes under `textKey` if they are printable UTF-8, and otherwise in hexadecimal
    /// under `hexKey`.
    JsonLine& addBytes(base::BytesView bytes, std::string_view textKey = "text",
                       std::string_view hexKey = "hex");

    /// Returns the complete object with a trailing newline.
    std::string finish() const;

private:
    /// Appends the key of a field. The caller appends the value.
    void beginField(std::string_view key);
    /// Adds a value that is valid JSON already.
    JsonLine& addLiteral(std::string_view key, std::string_view literal);
    void appendTo(std::string& out) const;

    /// The serialized fields, without the enclosing braces.
    std::string m_fields;
};

/// Starts a top-level object with the keys "schema", "event" and "at".
JsonLine beginLine(const char* event, base::WallTime wall);

}  // namespace swimscope::cli
