#include "engine/apps/display_tags.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "engine/apps/app_protocol.h"
#include "engine/apps/limits.h"
#include "engine/apps/msgpack_json.h"
#include "engine/apps/tags.h"
#include "engine/wire/checksum.h"

namespace swimscope::apps {

namespace {

void appendUtf8(std::string& text, std::uint32_t code) {
    constexpr std::uint32_t kLeadBits[] = {0x00, 0xc0, 0xe0, 0xf0};
    const int trailing = (code >= 0x80) + (code >= 0x800) + (code >= 0x10000);
    text += static_cast<char>(kLeadBits[trailing] | code >> (6 * trailing));
    for (int i = trailing - 1; i >= 0; --i) {
        text += static_cast<char>(0x80 | (code >> (6 * i) & 0x3f));
    }
}

constexpr std::size_t kMaxCanonicalDepth = 32;

std::string quoteJson(std::string_view text) {
    std::string out = "\"";
    for (const char letter : text) {
        if (static_cast<std::uint8_t>(letter) < ' ') {
            out += "\\u00" + base::toHex(base::asBytes({&letter, 1}));
        } else {
            out.append(letter == '"' || letter == '\\' ? "\\" : "").push_back(letter);
        }
    }
    return out + '"';
}

/// Gives "1.0" and "1e0" the form "1". A number that a double might round stays unchanged.
std::string normalizeLiteral(std::string_view word) {
    constexpr std::size_t kExactDigits = 15;
    const char* end = word.data() + word.size();
    double number = 0;
    const auto parsed = std::from_chars(word.data(), end, number);
    if (word.size() > kExactDigits || parsed.ec != std::errc() || parsed.ptr != end) {
        return std::string(word);
    }
    char text[32];
    return {
        text,
        std::to_chars(text, std::end(text), number, std::chars_format::general, kExactDigits).ptr};
}

/// Flattens a JSON object (RFC 8259) into fields, or converts a document to its canonical form.
class JsonFieldReader {
public:
    explicit JsonFieldReader(std::string_view json) : m_rest(json) {}

    /// Returns no fields unless the whole input is one object within the limits.
    Tags read() {
        return readDocument("") && m_fields.size() <= kMaxMetaFields ? std::move(m_fields) : Tags{};
    }
    /// Returns true if the whole input is one object, with any number of fields.
    bool isObject() { return readDocument(std::nullopt); }
    std::optional<std::string> readCanonical() {
        skipWhitespace();
        std::string out;
        const bool ok = (m_rest.starts_with('{') || m_rest.starts_with('[')) && appendValue(out, 0);
        skipWhitespace();
        return ok && m_rest.empty() ? std::optional(std::move(out)) : std::nullopt;
    }

private:
    bool appendValue(std::string& out, std::size_t depth) {
        if (accept('{')) {
            return depth < kMaxCanonicalDepth && appendObject(out, depth + 1);
        }
        if (accept('[')) {
            return depth < kMaxCanonicalDepth && appendArray(out, depth + 1);
        }
        if (std::string text; accept('"')) {
            const bool ok = readString(text);
            out += quoteJson(text);
            return ok;
        }
        const std::string_view start = m_rest;
        const bool ok = readLiteral();
        out += normalizeLiteral(start.substr(0, start.size() - m_rest.size()));
        return ok;
    }

    bool appendArray(std::string& out, std::size_t depth) {
        out += '[';
        for (bool isFirst = true; !accept(']'); isFirst = false) {
            out += isFirst ? "" : ",";
            if ((!isFirst && !accept(',')) || !appendValue(out, depth)) {
                return false;
            }
        }
        out += ']';
        return true;
    }

    bool appendObject(std::string& out, std::size_t depth) {
        std::multimap<std::string, std::string> members;
        while (!accept('}')) {
            std::string key;
            if ((!members.empty() && !accept(',')) || !accept('"') || !readString(key) ||
                !accept(':') || !appendValue(members.emplace(key, "")->second, depth)) {
                return false;
            }
        }
        out += '{';
        for (const auto& [key, value] : members) {
            out += (out.back() == '{' ? "" : ",") + quoteJson(key) + ':' + value;
        }
        out += '}';
        return true;
    }

    bool readDocument(const std::optional<std::string>& prefix) {
        const bool ok = accept('{') && readObject(prefix, 1);
        skipWhitespace();
        return ok && m_rest.empty();
    }

    void skipWhitespace() {
        m_rest.remove_prefix(std::min(m_rest.find_first_not_of(" \t\r\n"), m_rest.size()));
    }

    bool accept(char token) {
        skipWhitespace();
        const bool found = m_rest.starts_with(token);
        m_rest.remove_prefix(found ? 1 : 0);
        return found;
    }

    /// Parses a JSON object after its opening brace. Adds fields only if `prefix` is set.
    bool readObject(const std::optional<std::string>& prefix, std::size_t depth) {
        if (accept('}')) {
            return true;
        }
        do {
            std::string key;
            if (!accept('"') || !readString(key) || !accept(':') ||
                !readValue(prefix ? std::optional(*prefix + key) : std::nullopt, depth)) {
                return false;
            }
        } while (accept(','));
        return accept('}');
    }

    bool readArray(std::size_t depth) {
        if (accept(']')) {
            return true;
        }
        do {
            if (!readValue(std::nullopt, depth)) {
                return false;
            }
        } while (accept(','));
        return accept(']');
    }

    bool readValue(const std::optional<std::string>& field, std::size_t depth) {
        if (depth > kMaxMetaDepth) {
            return false;
        }
        if (accept('{')) {
            return readObject(field ? std::optional(*field + '.') : std::nullopt, depth + 1);
        }
        const std::string_view start = m_rest;
        std::string value;
        bool ok = false;
        if (accept('"')) {
            ok = readString(value);
        } else {
            ok = accept('[') ? readArray(depth + 1) : readLiteral();
            value = start.substr(0, start.size() - m_rest.size());
        }
        if (field) {
            m_fields.insert_or_assign(*field, std::move(value));
        }
        return ok;
    }

    /// Checks only the characters of a number, because the number is displayed unchanged.
    bool readLiteral() {
        const std::string_view word = m_rest.substr(0, m_rest.find_first_of(",]} \t\r\n"));
        m_rest.remove_prefix(word.size());
        return word == "true" || word == "false" || word == "null" ||
               (!word.empty() && word.find_first_not_of("+-.0123456789Ee") == word.npos);
    }

    /// Reads the rest of a string, including the closing quote.
    bool readString(std::string& text) {
        while (!m_rest.empty()) {
            const char letter = m_rest.front();
            if (letter == '\\') {
                if (!readEscape(text)) {
                    return false;
                }
                continue;
            }
            m_rest.remove_prefix(1);
            if (letter == '"') {
                return true;
            }
            text += letter;
        }
        return false;
    }

    bool readEscape(std::string& text) {
        if (const auto unit = readCodeUnit(0, 0xffff)) {
            const bool isSurrogate = *unit >= 0xd800 && *unit <= 0xdfff;
            const auto low =
                isSurrogate && *unit < 0xdc00 ? readCodeUnit(0xdc00, 0xdfff) : std::nullopt;
            if (low) {
                appendUtf8(text, 0x10000 + ((*unit - 0xd800) << 10) + (*low - 0xdc00));
            } else {
                appendUtf8(text, isSurrogate ? 0xfffd : *unit);
            }
            return true;
        }
        const std::size_t escape =
            m_rest.size() < 2 ? m_rest.npos : std::string_view("\"\\/bfnrt").find(m_rest[1]);
        if (escape == m_rest.npos) {
            return false;
        }
        text += "\"\\/\b\f\n\r\t"[escape];
        m_rest.remove_prefix(2);
        return true;
    }

    /// Consumes a UTF-16 escape sequence if its value is in the given range.
    std::optional<std::uint32_t> readCodeUnit(std::uint32_t min, std::uint32_t max) {
        constexpr std::size_t kLength = 6;
        if (m_rest.size() < kLength || !m_rest.starts_with("\\u")) {
            return std::nullopt;
        }
        std::uint32_t unit = 0;
        const char* end = m_rest.data() + kLength;
        if (std::from_chars(m_rest.data() + 2, end, unit, 16).ptr != end || unit < min ||
            unit > max) {
            return std::nullopt;
        }
        m_rest.remove_prefix(kLength);
        return unit;
    }

    std::string_view m_rest;
    Tags m_fields;
};

}  // namespace

PayloadFormat detectPayloadFormat(base::BytesView payload) {
    if (payload.empty()) {
        return PayloadFormat::Empty;
    }
    if (JsonFieldReader(base::asText(payload)).isObject()) {
        return PayloadFormat::Json;
    }
    if (const auto converted = msgpackToJson(payload); converted && converted->starts_with('{')) {
        return PayloadFormat::Msgpack;
    }
    return decodeTagText(payload).empty() ? PayloadFormat::Unknown : PayloadFormat::TagText;
}

std::optional<std::string> toCanonicalJson(base::BytesView bytes) {
    if (bytes.size() > kMaxDecodedBytes) {
        return std::nullopt;
    }
    const std::optional<std::string> converted = msgpackToJson(bytes);
    return JsonFieldReader(converted ? std::string_view(*converted) : base::asText(bytes))
        .readCanonical();
}

std::uint32_t digestByValue(base::BytesView bytes) {
    const std::optional<std::string> json = toCanonicalJson(bytes);
    return wire::crc32(json ? base::asBytes(*json) : bytes);
}

Tags readDisplayTags(base::BytesView meta) {
    if (meta.size() <= kMaxMetaBytes) {
        // Fields take precedence, because JSON that contains "=" can also be valid tag text.
        const std::optional<std::string> converted = msgpackToJson(meta);
        Tags fields =
            JsonFieldReader(converted ? std::string_view(*converted) : base::asText(meta)).read();
        if (!fields.empty()) {
            return fields;
        }
    }
    return readTags(meta);
}

}  // namespace swimscope::apps
