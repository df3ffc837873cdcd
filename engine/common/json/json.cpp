#include "engine/common/json/json.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include <nlohmann/json.hpp>

#include "engine/common/base/bytes.h"

namespace swimscope::json {

namespace {

/// Deeper levels are not indented further, which limits the growth of the text.
constexpr std::size_t kMaxIndentedDepth = 12;

/// Replaces each byte that is not valid UTF-8 with `prefix` and an escape such as "\xff". The
/// library rejects such bytes, and a replacement character would lose their value.
std::string escapeInvalidBytes(std::string_view text, std::string_view prefix) {
    const auto isAscii = [](char c) { return static_cast<std::uint8_t>(c) < 0x80; };
    std::string valid(text.begin(), std::ranges::find_if_not(text, isAscii));
    text.remove_prefix(valid.size());
    while (!text.empty()) {
        const std::size_t length = base::utf8SequenceLength(base::asBytes(text));
        if (length == 0) {
            valid.append(prefix).append(base::printable(text.substr(0, 1)));
        }
        valid += text.substr(0, length);
        text.remove_prefix(std::max<std::size_t>(length, 1));
    }
    return valid;
}

/// Builds a Value from the events of the library's parser. A handler returns false to stop it.
class ValueBuilder final : public nlohmann::json::json_sax_t {
public:
    explicit ValueBuilder(std::size_t maxDepth) : m_maxDepth(maxDepth) {}

    Value take() { return std::move(m_open.front().children.front()); }

    bool null() override { return add({}); }
    bool boolean(bool value) override { return add(makeBool(value)); }
    bool number_integer(number_integer_t value) override {
        return add(makeNumber(std::to_string(value)));
    }
    bool number_unsigned(number_unsigned_t value) override {
        return add(makeNumber(std::to_string(value)));
    }
    bool number_float(number_float_t, const std::string& token) override {
        // The token has the decimal point of the C locale, which Qt sets from the environment.
        std::string literal = token;
        if (const auto point = literal.find_first_not_of("+-0123456789Ee"); point != literal.npos) {
            literal[point] = '.';
        }
        return add(makeNumber(std::move(literal)));
    }
    bool string(std::string& text) override { return add(makeString(text)); }
    bool binary(binary_t&) override { return false; }
    bool key(std::string& name) override {
        m_key = name;
        return true;
    }
    bool start_object(std::size_t) override { return open(Type::Object); }
    bool start_array(std::size_t) override { return open(Type::Array); }
    bool end_object() override { return close(); }
    bool end_array() override { return close(); }
    bool parse_error(std::size_t, const std::string&, const nlohmann::json::exception&) override {
        return false;
    }

private:
    bool add(Value value) {
        m_open.back().add(std::exchange(m_key, {}), std::move(value));
        ++m_count;
        return m_count <= kMaxValues;
    }
    bool open(Type type) {
        m_open.push_back({type, {}, {}, std::exchange(m_key, {})});
        return m_open.size() - 1 <= m_maxDepth;
    }
    bool close() {
        Value container = std::move(m_open.back());
        m_open.pop_back();
        m_key = container.key;
        return add(std::move(container));
    }

    const std::size_t m_maxDepth;
    /// The incomplete containers. The first one receives the document.
    std::vector<Value> m_open{Value{}};
    std::string m_key;
    std::size_t m_count = 0;
};

/// Returns true for the characters that the library leaves unescaped but a reader could misread.
bool isMisleading(char32_t code, bool isInLatinSpoof) {
    if (code < 0x7f) {
        return false;
    }
    const bool isControl = code < 0xa0;
    const bool imitatesLatin = isInLatinSpoof && base::isLatinHomoglyph(code);
    return isControl || imitatesLatin || base::isDeceptiveCodePoint(code);
}

bool isUnescapedAscii(char c) {
    const bool isPrintable = c >= ' ' && c <= '~';
    return isPrintable && c != '"' && c != '\\';
}

void appendEscapedString(std::string& out, std::string_view text) {
    const bool isSpoof = base::isLatinSpoof(text);
    const std::string quoted = nlohmann::json(escapeInvalidBytes(text, "")).dump();
    for (base::BytesView rest = base::asBytes(quoted); !rest.empty();) {
        const base::BytesView sequence = rest.first(base::utf8SequenceLength(rest));
        if (isMisleading(base::decodeCodePoint(sequence), isSpoof)) {
            const std::string escaped = nlohmann::json(std::string(base::asText(sequence)))
                                            .dump(-1, ' ', /*ensure_ascii=*/true);
            out.append(escaped, 1, escaped.size() - 2);
        } else {
            out += base::asText(sequence);
        }
        rest = rest.subspan(sequence.size());
    }
}

void appendExactString(std::string& out, std::string_view text) {
    constexpr std::string_view kEscaped = "\"\\\n\r\t";
    constexpr std::string_view kLetters = "\"\\nrt";
    out += '"';
    while (!text.empty()) {
        if (isUnescapedAscii(text.front())) {
            out += text.front();
            text.remove_prefix(1);
            continue;
        }
        const std::size_t length =
            std::max<std::size_t>(base::utf8SequenceLength(base::asBytes(text)), 1);
        if (const std::size_t index = kEscaped.find(text.front()); index != kEscaped.npos) {
            out += '\\';
            out += kLetters[index];
        } else {
            out += base::printable(text.substr(0, length));
        }
        text.remove_prefix(length);
    }
    out += '"';
}

void appendLineBreak(std::string& out, Layout layout, std::size_t depth) {
    if (layout == Layout::Indented) {
        out.append("\n").append(2 * std::min(depth, kMaxIndentedDepth), ' ');
    }
}

/// The library writes only the strings, because it cannot keep the digits of a number.
void appendValue(std::string& out, const Value& value, Layout layout, std::size_t depth) {
    if (value.type == Type::String) {
        appendString(out, value.text);
        return;
    }
    if (value.type == Type::Call) {
        out += value.text;
        out += '(';
        for (const Value& argument : value.children) {
            if (&argument != &value.children.front()) {
                out += layout == Layout::Indented ? ", " : ",";
            }
            if (argument.type == Type::String) {
                appendExactString(out, argument.text);
            } else {
                appendValue(out, argument, layout, depth);
            }
        }
        out += ')';
        return;
    }
    const bool isObject = value.type == Type::Object;
    if (!isObject && value.type != Type::Array) {
        out += value.type == Type::Null ? "null" : value.text;
        return;
    }
    out += isObject ? '{' : '[';
    for (const Value& child : value.children) {
        if (&child != &value.children.front()) {
            out += ',';
        }
        appendLineBreak(out, layout, depth + 1);
        if (isObject) {
            if (child.hasLiteralKey) {
                out += child.key;
            } else {
                appendString(out, child.key);
            }
            out += layout == Layout::Indented ? ": " : ":";
        }
        appendValue(out, child, layout, depth + 1);
    }
    if (!value.children.empty()) {
        appendLineBreak(out, layout, depth);
    }
    out += isObject ? '}' : ']';
}

}  // namespace

void Value::add(std::string name, Value value) {
    value.key = std::move(name);
    children.push_back(std::move(value));
}

const Value& Value::at(std::string_view path) const {
    static const Value kNull;
    const std::size_t slash = path.find('/');
    const auto member = std::find_if(children.rbegin(), children.rend(), [&](const Value& child) {
        return child.key == path.substr(0, slash);
    });
    if (type != Type::Object || member == children.rend()) {
        return kNull;
    }
    return slash == path.npos ? *member : member->at(path.substr(slash + 1));
}

std::optional<std::int64_t> Value::toInteger() const {
    std::int64_t number = 0;
    const char* end = text.data() + text.size();
    const auto parsed = std::from_chars(text.data(), end, number);
    if (type != Type::Number || parsed.ec != std::errc() || parsed.ptr != end) {
        return std::nullopt;
    }
    return number;
}

std::optional<double> Value::toDouble() const {
    if (type != Type::Number) {
        return std::nullopt;
    }
    const auto number = nlohmann::json::parse(text, nullptr, /*allow_exceptions=*/false);
    return number.is_number() ? std::optional(number.get<double>()) : std::nullopt;
}

bool haveSameContent(const Value& a, const Value& b) {
    return a.type == b.type && a.text == b.text && a.children == b.children;
}

Value makeString(std::string_view text) {
    return {Type::String, std::string(text)};
}

Value makeNumber(std::string literal) {
    return {Type::Number, std::move(literal)};
}

Value makeBool(bool value) {
    return {Type::Bool, value ? "true" : "false"};
}

Value makeCall(std::string_view name, Value argument) {
    Value call{Type::Call, std::string(name)};
    call.add({}, std::move(argument));
    return call;
}

std::optional<Value> parse(std::string_view document, std::size_t maxDepth) {
    // The library would take a null byte for the end of the document.
    if (document.find('\0') != document.npos) {
        return std::nullopt;
    }
    ValueBuilder builder(maxDepth);
    if (!nlohmann::json::sax_parse(escapeInvalidBytes(document, "\\"), &builder)) {
        return std::nullopt;
    }
    return builder.take();
}

void appendString(std::string& out, std::string_view text) {
    // The library creates a serializer for each string. Without this fast path, strings take 59% of
    // the CLI's CPU time for a new node with --json.
    if (std::ranges::all_of(text, [](char c) { return isUnescapedAscii(c); })) {
        out += '"';
        out += text;
        out += '"';
    } else {
        appendEscapedString(out, text);
    }
}

std::string write(const Value& value, Layout layout) {
    std::string out;
    appendValue(out, value, layout, 0);
    return out;
}

}  // namespace swimscope::json
