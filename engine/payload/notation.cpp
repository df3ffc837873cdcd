#include "engine/payload/notation.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "engine/payload/json_scalars.h"
#include "engine/payload/limits.h"

namespace swimscope::payload {

namespace {

/// A recursive descent parser. Each read function returns false with the offset at the error.
class NotationParser {
public:
    enum class Grammar : std::uint8_t { Json, Notation };

    NotationParser(std::string_view text, Grammar grammar)
        : m_text(text), m_isJson(grammar == Grammar::Json) {}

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
        while (std::string_view(" \t\r\n").find(peek()) != m_text.npos) {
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
        span.children.reserve(kUsualChildren);
        do {
            skipWhitespace();
            json::Value& child = parent.children.emplace_back();
            ValueSpan& childSpan = span.children.emplace_back();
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
    std::size_t m_offset = 0;
    std::size_t m_valueCount = 0;
    ParsedNotation m_result;
};

/// Pairs the children of two containers. Each step considers only those that have no partner yet.
class ChildMatcher {
public:
    ChildMatcher(const json::Value& edited, const json::Value& original)
        : m_edited(edited.children),
          m_original(original.children),
          m_origins(m_edited.size()),
          m_isTaken(m_original.size()) {}

    std::vector<ChildOrigin> matchMembers() {
        matchByName([](const json::Value& member) { return member.key; });
        // A member with a new key is a renamed one, unless it is another scalar.
        for (std::size_t i = 0; i < std::min(m_edited.size(), m_original.size()); ++i) {
            const bool isScalar = m_edited[i].children.empty();
            if (!isScalar || json::haveSameContent(m_edited[i], m_original[i])) {
                link(i, i);
            }
        }
        return std::move(m_origins);
    }

    std::vector<ChildOrigin> matchElements() {
        const std::size_t common = std::min(m_edited.size(), m_original.size());
        std::size_t matched = 0;
        while (matched < common && linkIfEqual(matched, matched)) {
            ++matched;
        }
        for (std::size_t back = 1; back <= common - matched; ++back) {
            linkIfEqual(m_edited.size() - back, m_original.size() - back);
        }
        if (std::ranges::count(m_isTaken, false) > 1 || m_edited.size() != m_original.size()) {
            matchByName([](const json::Value& element) { return json::write(element); });
        }
        matchInOrder();
        return std::move(m_origins);
    }

private:
    void link(std::size_t edited, std::size_t original) {
        if (!m_origins[edited].index && !m_isTaken[original]) {
            m_origins[edited].index = original;
            m_isTaken[original] = true;
        }
    }

    bool linkIfEqual(std::size_t edited, std::size_t original) {
        const bool isEqual = m_edited[edited] == m_original[original];
        if (isEqual) {
            link(edited, original);
        }
        return isEqual;
    }

    void matchByName(std::string (*nameOf)(const json::Value&)) {
        std::set<std::pair<std::string, std::size_t>> candidates;
        for (std::size_t i = 0; i < m_original.size(); ++i) {
            if (!m_isTaken[i]) {
                candidates.emplace(nameOf(m_original[i]), i);
            }
        }
        for (std::size_t i = 0; i < m_edited.size() && !candidates.empty(); ++i) {
            if (m_origins[i].index) {
                continue;
            }
            const std::pair<std::string, std::size_t> first(nameOf(m_edited[i]), 0);
            const auto found = candidates.lower_bound(first);
            if (found != candidates.end() && found->first == first.first) {
                link(i, found->second);
                candidates.erase(found);
            }
        }
    }

    void matchInOrder() {
        std::size_t next = 0;
        std::size_t previous = 0;
        for (std::size_t i = 0; i < m_edited.size() && !m_original.empty(); ++i) {
            while (next < m_original.size() && m_isTaken[next]) {
                ++next;
            }
            if (next < m_original.size()) {
                link(i, next);
            }
            if (!m_origins[i].index) {
                m_origins[i] = {previous, /*isAdded=*/true};
            }
            previous = *m_origins[i].index;
        }
    }

    const std::vector<json::Value>& m_edited;
    const std::vector<json::Value>& m_original;
    std::vector<ChildOrigin> m_origins;
    std::vector<bool> m_isTaken;
};

}  // namespace

ParsedNotation parseNotation(std::string_view text) {
    return NotationParser(text, NotationParser::Grammar::Notation).parse();
}

ParsedNotation parseJsonDocument(std::string_view text) {
    return NotationParser(text, NotationParser::Grammar::Json).parse();
}

std::size_t findInvalidUtf8(std::string_view text) {
    for (std::size_t offset = 0; offset < text.size();) {
        const base::BytesView rest = base::asBytes(text.substr(offset));
        const std::size_t length = rest.front() < 0x80 ? 1 : base::utf8SequenceLength(rest);
        if (length == 0) {
            return offset;
        }
        offset += length;
    }
    return text.npos;
}

bool isContainer(const json::Value& value) {
    return value.type == json::Type::Object || value.type == json::Type::Array;
}

bool isCall(const json::Value& value, std::string_view name) {
    return value.type == json::Type::Call && value.text == name;
}

void replaceContent(json::Value& value, json::Value content) {
    value.type = content.type;
    value.text = std::move(content.text);
    value.children = std::move(content.children);
}

json::Value makeBytesCall(std::string_view name, base::BytesView bytes) {
    return json::makeCall(name, json::makeString(base::asText(bytes)));
}

json::Value wrapInTypeByteCall(std::optional<std::uint8_t> typeByte, json::Value content) {
    if (!typeByte) {
        return content;
    }
    json::Value call = json::makeCall(kTypeByteCall, json::makeNumber(std::to_string(*typeByte)));
    call.add({}, std::move(content));
    return call;
}

std::optional<base::BytesView> findCallArgument(const json::Value& value, std::string_view name) {
    if (!isCall(value, name) || value.children.size() != 1 ||
        value.children.front().type != json::Type::String) {
        return std::nullopt;
    }
    return base::asBytes(value.children.front().text);
}

std::vector<ChildOrigin> matchChildren(const json::Value& edited, const json::Value& original) {
    if (edited.type != original.type) {
        return std::vector<ChildOrigin>(edited.children.size());
    }
    ChildMatcher matcher(edited, original);
    return edited.type == json::Type::Object ? matcher.matchMembers() : matcher.matchElements();
}

}  // namespace swimscope::payload
