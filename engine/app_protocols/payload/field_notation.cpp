#include "engine/app_protocols/payload/field_notation.h"

#include <algorithm>
#include <map>
#include <utility>

#include "engine/app_protocols/limits.h"

namespace swimscope::app_protocols {

namespace {

constexpr std::string_view kJsonWhitespace = " \t\r\n";
/// Deeper levels are not indented further, as in json::write().
constexpr std::size_t kMaxIndentedLevels = 12;

/// Returns the offset behind the string whose opening quote is at `offset`, or the size of `text`.
std::size_t skipQuotedString(std::string_view text, std::size_t offset) {
    ++offset;
    while (offset < text.size() && text[offset] != '"') {
        offset += text[offset] == '\\' ? 2 : 1;
    }
    return std::min(offset + 1, text.size());
}

/// Appends the byte of the escape at the start of `text`, and returns its length or 0.
std::size_t readEscape(std::string_view text, std::string& bytes) {
    constexpr std::string_view kLetters = "\"\\nrt";
    constexpr std::string_view kEscaped = "\"\\\n\r\t";
    if (text.size() >= 2 && kLetters.find(text[1]) != kLetters.npos) {
        bytes += kEscaped[kLetters.find(text[1])];
        return 2;
    }
    base::Bytes byte;
    if (text.starts_with("\\x") && base::fromHex(text.substr(2, 2), byte) && byte.size() == 1) {
        bytes += static_cast<char>(byte.front());
        return 4;
    }
    return 0;
}

/// Reads `"…")` at `offset`, and moves `offset` behind it or else to the error.
std::optional<std::string> readCallArgument(std::string_view text, std::size_t& offset) {
    if (!text.substr(offset).starts_with('"')) {
        return std::nullopt;
    }
    std::string bytes;
    ++offset;
    while (offset < text.size() && text[offset] != '"') {
        std::size_t length = 1;
        if (text[offset] == '\\') {
            length = readEscape(text.substr(offset), bytes);
        } else {
            bytes += text[offset];
        }
        // A line break would be ambiguous, because protocols differ in their line endings.
        if (length == 0 || text[offset] == '\n') {
            return std::nullopt;
        }
        offset += length;
    }
    if (!text.substr(offset).starts_with("\")")) {
        offset = std::min(offset + 1, text.size());
        return std::nullopt;
    }
    offset += 2;
    return bytes;
}

/// Returns the name of the call that starts `text`, or an empty view.
std::string_view matchCallName(std::string_view text) {
    for (const std::string_view name : {kBase64Call, kBytesCall}) {
        if (text.starts_with(name) && text.substr(name.size()).starts_with('(')) {
            return name;
        }
    }
    return {};
}

}  // namespace

std::optional<json::Value> readField(const FieldReader& reader, base::BytesView bytes,
                                     FieldKind kind) {
    return reader ? reader(bytes, kind) : std::nullopt;
}

std::optional<json::Value> readStringField(const FieldReader& reader, base::BytesView bytes) {
    if (!reader) {
        return std::nullopt;
    }
    return reader(bytes, base::isPrintableUtf8(bytes) ? FieldKind::Text : FieldKind::Binary);
}

std::optional<base::BytesView> findCallArgument(const json::Value& value, std::string_view name) {
    if (value.type != json::Type::Call || value.text != name) {
        return std::nullopt;
    }
    return base::asBytes(value.children.front().text);
}

ParsedNotation parseNotation(std::string_view text) {
    std::string document(text);
    std::map<std::size_t, json::Value> calls;
    for (std::size_t offset = 0; offset < text.size();) {
        const std::string_view name = matchCallName(text.substr(offset));
        if (name.empty()) {
            offset = text[offset] == '"' ? skipQuotedString(text, offset) : offset + 1;
            continue;
        }
        const std::size_t start = offset;
        offset += name.size() + 1;
        const std::optional<std::string> bytes = readCallArgument(text, offset);
        if (!bytes) {
            return {{.errorOffset = offset}, {}};
        }
        calls[start] = json::makeCall(name, json::makeString(*bytes));
        document.replace(start, offset - start, '"' + std::string(offset - start - 2, ' ') + '"');
    }
    json::ParseResult result = json::parseStrictly(document, kMaxJsonDepth);
    if (!result.value || calls.empty()) {
        return {std::move(result), std::move(document)};
    }
    for (const json::LocatedValue& located : json::locateValues(document, *result.value)) {
        if (auto call = calls.extract(located.valueOffset)) {
            call.mapped().key = located.value->key;
            *located.value = std::move(call.mapped());
        }
    }
    if (!calls.empty()) {
        // A call cannot be a key.
        return {{.errorOffset = calls.begin()->first}, {}};
    }
    return {std::move(result), std::move(document)};
}

std::size_t findQuotedEnd(std::string_view text, std::size_t offset) {
    const std::size_t end = skipQuotedString(text, text.find('"', offset));
    return text[offset] == '"' ? end : end + 1;
}

std::string compactNotation(std::string_view text) {
    std::string out;
    for (std::size_t offset = 0; offset < text.size();) {
        const std::size_t end = text[offset] == '"' ? skipQuotedString(text, offset) : offset + 1;
        if (kJsonWhitespace.find(text[offset]) == kJsonWhitespace.npos) {
            out += text.substr(offset, end - offset);
        }
        offset = end;
    }
    return out;
}

std::string indentNotation(std::string_view text) {
    const std::string compact = compactNotation(text);
    std::string out;
    std::size_t depth = 0;
    const auto breakLine = [&] {
        out.append("\n").append(2 * std::min(depth, kMaxIndentedLevels), ' ');
    };
    for (std::size_t offset = 0; offset < compact.size();) {
        const std::string_view rest = std::string_view(compact).substr(offset);
        std::size_t length = 1;
        if (rest.front() == '"') {
            length = skipQuotedString(rest, 0);
        } else if (rest.starts_with("{}") || rest.starts_with("[]")) {
            length = 2;
        }
        const std::string_view token = rest.substr(0, length);
        if (token == "}" || token == "]") {
            --depth;
            breakLine();
        }
        out += token == ":" ? ": " : token;
        if (token == "{" || token == "[") {
            ++depth;
            breakLine();
        } else if (token == ",") {
            breakLine();
        }
        offset += length;
    }
    return out;
}

}  // namespace swimscope::app_protocols
