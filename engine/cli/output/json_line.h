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

/// Text as a JSON string with its quotes. Letters that a reader could not see are escaped, and
/// bytes that are no UTF-8 become "\xff" as on a terminal, so that a line is valid JSON whatever a
/// peer calls itself, and nobody is taken for another.
std::string jsonString(std::string_view text);

/// One flat JSON object on one line, in the order in which fields are added.
class JsonLine {
public:
    JsonLine& add(std::string_view key, std::string_view value);
    JsonLine& add(std::string_view key, const char* value) {
        return add(key, std::string_view(value));
    }
    JsonLine& add(std::string_view key, bool value);
    JsonLine& add(std::string_view key, std::uint64_t value);
    JsonLine& add(std::string_view key, std::uint32_t value) {
        return add(key, std::uint64_t{value});
    }
    /// With three decimals.
    JsonLine& add(std::string_view key, double value);
    JsonLine& add(std::string_view key, const std::map<std::string, std::string>& values);
    JsonLine& add(std::string_view key, const std::vector<std::string>& values);
    JsonLine& addNull(std::string_view key);
    /// Under `textKey` when the bytes are printable UTF-8, else as hexadecimal under `hexKey`.
    JsonLine& addBytes(base::BytesView bytes, std::string_view textKey = "text",
                       std::string_view hexKey = "hex");

    /// The whole object and a newline.
    std::string finish();

private:
    friend class MemberLineBuilder;
    /// Up to the colon; the value goes behind it. Keys are words of ours.
    std::string& begin(std::string_view key);
    JsonLine& raw(std::string_view key, std::string_view value);

    std::string m_text;
};

/// Lines about one member after the other that differ in "node" and "address": what stands around
/// these is written once.
class MemberLineBuilder {
public:
    /// With at least one field.
    explicit MemberLineBuilder(JsonLine prefix);
    /// What follows the address from now on; at least one field.
    void setSuffix(JsonLine suffix);
    /// Valid until the next call. Nothing is written as an empty address.
    const std::string& build(std::string_view node, const std::optional<base::Endpoint>& address);

private:
    std::string m_line;
    /// The quote in front of the node is part of the beginning, that behind the address of the
    /// rest.
    std::size_t m_prefixLength;
    std::string m_suffix;
};

}  // namespace swimscope::cli
