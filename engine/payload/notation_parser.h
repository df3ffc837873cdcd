#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "engine/payload/json_scalars.h"
#include "engine/payload/limits.h"
#include "engine/payload/notation.h"

namespace swimscope::payload {

/// A recursive descent parser. Each read function returns false with the offset at the error.
class NotationParser {
public:
    enum class Grammar : std::uint8_t { Json, Notation };
    /// The valid parts of the result. With Limits, those are the offset, the flags and the outer
    /// span, and the memory does not grow with the number of values.
    enum class Output : std::uint8_t { Limits, Values, ValuesAndSpans };

    NotationParser(std::string_view text, Grammar grammar, Output output)
        : m_text(text), m_isJson(grammar == Grammar::Json), m_output(output) {}

    ParsedNotation parse() {
        if (!m_isJson) {
            take("\ufeff");
        }
        json::Value value;
        skipWhitespace();
        m_result.span.keyBegin = m_offset;
        if (readValue(value, m_result.span, 0) && (!m_isJson || m_offset == m_text.size())) {
            m_result.value = std::move(value);
        }
        m_result.offset = m_offset;
        return std::move(m_result);
    }

private:
    /// Leaves room for the calls that name the format and the type byte.
    static constexpr std::size_t kMaxNotationDepth = kMaxJsonDepth + 2;

    char peek() const { return m_offset < m_text.size() ? m_text[m_offset] : '\0'; }

    bool take(char letter) {
        if (peek() != letter) {
            return false;
        }
        ++m_offset;
        return true;
    }

    bool take(std::string_view token) {
        if (!m_text.substr(m_offset).starts_with(token)) {
            return false;
        }
        m_offset += token.size();
        return true;
    }

    bool takeDigits() {
        const std::size_t start = m_offset;
        while (peek() >= '0' && peek() <= '9') {
            ++m_offset;
        }
        return m_offset > start;
    }

    void skipWhitespace() {
        // The first test rejects nearly every character.
        while (peek() <= ' ' && std::string_view(" \t\r\n").contains(peek())) {
            ++m_offset;
        }
    }

    /// Also consumes the whitespace after the value.
    bool readValue(json::Value& value, ValueSpan& span, std::size_t depth,
                   bool isArgument = false) {
        ++m_valueCount;
        if (m_valueCount > json::kMaxValues) {
            m_result.exceedsLimits = true;
            return false;
        }
        span.begin = m_offset;
        bool isValid = false;
        if (take('{')) {
            value.type = json::Type::Object;
            isValid = readChildren(value, span, '}', depth + 1);
        } else if (take('[')) {
            value.type = json::Type::Array;
            isValid = readChildren(value, span, ']', depth + 1);
        } else if (peek() == '"') {
            isValid = readString(value, isArgument);
        } else if (peek() >= 'a' && peek() <= 'z') {
            isValid = readWord(value, span, depth);
        } else {
            isValid = readNumber(value);
        }
        if (isValid) {
            span.end = m_offset;
            skipWhitespace();
        }
        return isValid;
    }

    bool readChildren(json::Value& parent, ValueSpan& span, char closer, std::size_t depth) {
        if (depth > (m_isJson ? kMaxJsonDepth : kMaxNotationDepth)) {
            m_result.exceedsLimits = true;
            return false;
        }
        const bool areArguments = parent.type == json::Type::Call;
        skipWhitespace();
        const bool canBeEmpty = !areArguments || parent.text == kNowCall;
        if (canBeEmpty && take(closer)) {
            return true;
        }
        // Most containers are small, and moving their values costs more than reading them.
        constexpr std::size_t kUsualChildren = 4;
        parent.children.reserve(kUsualChildren);
        const bool hasSpans = m_output == Output::ValuesAndSpans;
        span.children.reserve(hasSpans ? kUsualChildren : 0);
        do {
            skipWhitespace();
            if (m_output == Output::Limits) {
                parent.children.clear();
            }
            json::Value& child = parent.children.emplace_back();
            ValueSpan& childSpan = hasSpans ? span.children.emplace_back() : m_unusedSpan;
            childSpan.keyBegin = m_offset;
            if (parent.type == json::Type::Object && !readKey(child, depth)) {
                return false;
            }
            if (!readValue(child, childSpan, depth, areArguments)) {
                return false;
            }
        } while (take(','));
        return take(closer);
    }

    bool readKey(json::Value& member, std::size_t depth) {
        const std::size_t start = m_offset;
        json::Value key;
        ValueSpan span;
        if (peek() == '{' || peek() == '[' || !readValue(key, span, depth)) {
            return false;
        }
        if (key.type == json::Type::String) {
            member.key = std::move(key.text);
        } else if (m_isJson || std::ranges::any_of(key.children, hasChildren)) {
            m_offset = start;
            return false;
        } else {
            member.key = json::write(key);
            member.hasLiteralKey = true;
            m_result.hasLiteralKeys = true;
        }
        if (!take(':')) {
            return false;
        }
        skipWhitespace();
        return true;
    }

    static bool hasChildren(const json::Value& value) { return !value.children.empty(); }

    bool readWord(json::Value& value, ValueSpan& span, std::size_t depth) {
        constexpr std::string_view kNameLetters =
            "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
        const std::string_view rest = m_text.substr(m_offset);
        const std::string_view word = rest.substr(0, rest.find_first_not_of(kNameLetters));
        if (word == "null") {
            return take(word);
        }
        value.text = word;
        if (word == "true" || word == "false") {
            value.type = json::Type::Bool;
            return take(word);
        }
        if (m_isJson || !take(value.text + '(')) {
            return false;
        }
        m_result.hasCalls = true;
        value.type = json::Type::Call;
        return readChildren(value, span, ')', depth + 1);
    }

    bool readNumber(json::Value& value) {
        // A number with fewer digits and no exponent is always within the range of a double.
        constexpr std::size_t kMaxPlainDigits = 300;
        const std::size_t start = m_offset;
        take('-');
        if (!take('0') && !takeDigits()) {
            return false;
        }
        if (take('.') && !takeDigits()) {
            return false;
        }
        const bool hasExponent = take('e') || take('E');
        if (hasExponent && !take('+')) {
            take('-');
        }
        if (hasExponent && !takeDigits()) {
            return false;
        }
        value.type = json::Type::Number;
        value.text = m_text.substr(start, m_offset - start);
        if ((hasExponent || value.text.size() > kMaxPlainDigits) && !value.toDouble()) {
            m_offset = start;
            return false;
        }
        return true;
    }

    /// Only the argument of a call can contain arbitrary bytes.
    bool readString(json::Value& value, bool isArgument) {
        value.type = json::Type::String;
        ++m_offset;
        const std::size_t start = m_offset;
        while (!take('"')) {
            const char letter = peek();
            // A line break would be ambiguous, because protocols differ in their line endings.
            const bool needsEscape =
                isArgument ? letter == '\n' : static_cast<std::uint8_t>(letter) < ' ';
            if (m_offset == m_text.size() || needsEscape) {
                return false;
            }
            if (letter != '\\') {
                const std::string_view rest = m_text.substr(m_offset);
                const auto end = std::ranges::find_if(rest.substr(1), [](char next) {
                    return next == '"' || next == '\\' || static_cast<std::uint8_t>(next) < ' ';
                });
                const std::string_view run(rest.begin(), end);
                value.text += run;
                m_offset += run.size();
            } else if (!readEscape(value.text, isArgument)) {
                return false;
            }
        }
        const std::size_t invalid = isArgument ? m_text.npos : findInvalidUtf8(value.text);
        if (invalid == m_text.npos) {
            return true;
        }
        if (!m_isJson) {
            m_offset = start + invalid;
            return false;
        }
        value.type = json::Type::Call;
        value.add({}, json::makeString(std::exchange(value.text, std::string(kStringCall))));
        return true;
    }

    bool readEscape(std::string& out, bool isArgument) {
        constexpr std::string_view kLetters = "\"\\/bfnrt";
        constexpr std::string_view kEscaped = "\"\\/\b\f\n\r\t";
        const std::string_view rest = m_text.substr(m_offset);
        if (rest.size() >= 2 && kLetters.find(rest[1]) != kLetters.npos) {
            out += kEscaped[kLetters.find(rest[1])];
            m_offset += 2;
            return true;
        }
        if (const auto byte = m_isJson ? std::nullopt : peekHexEscape(m_offset, "\\x", 1)) {
            if (!isArgument) {
                m_result.hasByteEscapes = true;
            }
            out += static_cast<char>(*byte);
            m_offset += 4;
            return true;
        }
        return readUnicodeEscape(out);
    }

    bool readUnicodeEscape(std::string& out) {
        const std::optional<std::uint32_t> unit = peekHexEscape(m_offset, "\\u", 2);
        if (!unit) {
            return false;
        }
        std::uint32_t code = *unit;
        if (code >= 0xd800 && code <= 0xdfff) {
            const std::uint32_t low = peekHexEscape(m_offset + 6, "\\u", 2).value_or(0);
            if (code >= 0xdc00 || low < 0xdc00 || low > 0xdfff) {
                return false;
            }
            code = 0x10000 + ((code & 0x3ff) << 10) + (low & 0x3ff);
            m_offset += 6;
        }
        m_offset += 6;
        appendUtf8(out, code);
        return true;
    }

    std::optional<std::uint32_t> peekHexEscape(std::size_t offset, std::string_view prefix,
                                               std::size_t byteCount) const {
        const std::string_view rest = m_text.substr(offset);
        base::Bytes bytes;
        if (!rest.starts_with(prefix) ||
            !base::fromHex(rest.substr(prefix.size(), 2 * byteCount), bytes) ||
            bytes.size() != byteCount) {
            return std::nullopt;
        }
        std::uint32_t number = 0;
        for (const std::uint8_t byte : bytes) {
            number = number << 8 | byte;
        }
        return number;
    }

    const std::string_view m_text;
    const bool m_isJson;
    const Output m_output;
    std::size_t m_offset = 0;
    std::size_t m_valueCount = 0;
    ValueSpan m_unusedSpan;
    ParsedNotation m_result;
};

}  // namespace swimscope::payload
