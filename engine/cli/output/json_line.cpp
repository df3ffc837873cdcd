#include "engine/cli/output/json_line.h"

#include <algorithm>
#include <array>
#include <cstdio>
#include <utility>

#include "engine/base/format.h"
#include "engine/cli/output/wall_time.h"

namespace swimscope::cli {

namespace {

/// Returns the JSON escape for a code point, using a surrogate pair above U+FFFF.
std::string escapeCodePoint(char32_t ch) {
    if (ch > 0xffff) {
        const char32_t beyond = ch - 0x10000;
        return escapeCodePoint(0xd800 + (beyond >> 10)) +
               escapeCodePoint(0xdc00 + (beyond & 0x3ff));
    }
    std::array<char, 8> buffer{};
    std::snprintf(buffer.data(), buffer.size(), "\\u%04x", static_cast<unsigned>(ch));
    return buffer.data();
}

/// Returns true for the ASCII characters that need no escaping in JSON.
bool isJsonSafeChar(char ch) {
    return ch >= ' ' && ch <= '~' && ch != '"' && ch != '\\';
}

/// Appends `text` to `out` in the format of jsonString().
void append(std::string& out, std::string_view text) {
    out += '"';
    const bool latin = base::isLatinSpoof(text);
    while (!text.empty()) {
        const auto plain =
            std::find_if_not(text.begin(), text.end(), isJsonSafeChar) - text.begin();
        out += text.substr(0, static_cast<std::size_t>(plain));
        text.remove_prefix(static_cast<std::size_t>(plain));
        if (text.empty()) {
            break;
        }
        const std::size_t length = base::utf8SequenceLength(base::asBytes(text));
        if (length == 0) {
            // JSON cannot represent a byte that is not valid UTF-8. Write the byte as a \xNN
            // escape, as in text output, because a replacement character would lose its value.
            out += "\\" + base::printable(text.substr(0, 1));
            text.remove_prefix(1);
            continue;
        }
        const std::string_view sequence = text.substr(0, length);
        const char32_t ch = base::decodeCodePoint(base::asBytes(sequence));
        if (ch == '\n') {
            out += "\\n";
        } else if (ch < 0x20 || (ch >= 0x7f && ch < 0xa0) || base::isDeceptiveCodePoint(ch) ||
                   (latin && base::isLatinHomoglyph(ch))) {
            out += escapeCodePoint(ch);
        } else {
            out += ch == '"' || ch == '\\' ? "\\" : "";
            out += sequence;
        }
        text.remove_prefix(length);
    }
    out += '"';
}

}  // namespace

std::string jsonString(std::string_view text) {
    std::string out;
    append(out, text);
    return out;
}

JsonLine JsonLine::record() {
    JsonLine line;
    line.m_text = kJsonRecordPrefix;
    return line;
}

std::string& JsonLine::beginField(std::string_view key) {
    m_text += m_text.empty() ? "{\"" : ",\"";
    m_text += key;
    return m_text += "\":";
}

JsonLine& JsonLine::addRaw(std::string_view key, std::string_view value) {
    beginField(key) += value;
    return *this;
}

JsonLine& JsonLine::add(std::string_view key, std::string_view value) {
    append(beginField(key), value);
    return *this;
}

JsonLine& JsonLine::add(std::string_view key, bool value) {
    return addRaw(key, value ? "true" : "false");
}

JsonLine& JsonLine::add(std::string_view key, std::uint64_t value) {
    return addRaw(key, std::to_string(value));
}

JsonLine& JsonLine::add(std::string_view key, double value) {
    return addRaw(key, base::formatFixed(value, 3));
}

JsonLine& JsonLine::add(std::string_view key, const std::map<std::string, std::string>& values) {
    std::string& out = beginField(key);
    char before = '{';
    for (const auto& [name, value] : values) {
        out += std::exchange(before, ',');
        append(out, name);
        out += ':';
        append(out, value);
    }
    out += values.empty() ? "{}" : "}";
    return *this;
}

JsonLine& JsonLine::add(std::string_view key, const std::vector<std::string>& values) {
    std::string list;
    for (const std::string& value : values) {
        list += list.empty() ? "[" : ",";
        list += jsonString(value);
    }
    return addRaw(key, list.empty() ? "[]" : list + "]");
}

JsonLine& JsonLine::addMilliseconds(std::string_view key, std::optional<base::Duration> time) {
    return time ? add(key, base::toMilliseconds(*time)) : addNull(key);
}

JsonLine& JsonLine::addObject(std::string_view key, const JsonLine& object) {
    return addRaw(key, object.m_text.empty() ? "{}" : object.m_text + "}");
}

JsonLine& JsonLine::addObjects(std::string_view key, const std::vector<JsonLine>& objects) {
    std::string items;
    for (const JsonLine& object : objects) {
        items += (items.empty() ? "" : ",") + (object.m_text.empty() ? "{" : object.m_text) + "}";
    }
    return addRaw(key, "[" + items + "]");
}

JsonLine& JsonLine::addNull(std::string_view key) {
    return addRaw(key, "null");
}

JsonLine& JsonLine::addBytes(base::BytesView bytes, std::string_view textKey,
                             std::string_view hexKey) {
    if (base::isPrintableUtf8(bytes)) {
        return add(textKey, base::asText(bytes));
    }
    return add(hexKey, base::toHex(bytes));
}

std::string JsonLine::finish() {
    m_text += m_text.empty() ? "{}\n" : "}\n";
    return std::move(m_text);
}

JsonLine beginLine(const char* event, base::WallTime wall) {
    return JsonLine::record()
        .add("event", event)
        .add("at", base::formatTime(wall, base::TimeStyle::Iso));
}

}  // namespace swimscope::cli
