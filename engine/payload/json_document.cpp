#include "engine/payload/json_document.h"

#include <algorithm>
#include <string>
#include <utility>

#include "engine/payload/limits.h"
#include "engine/payload/notation_parser.h"

namespace swimscope::payload {

namespace {

/// Returns the first part of `value` that JSON cannot express, or null.
const json::Value* findNonJsonValue(const json::Value& value) {
    if (value.hasLiteralKey ||
        (value.type == json::Type::Call && !findCallArgument(value, kStringCall))) {
        return &value;
    }
    for (const json::Value& child : value.children) {
        if (const json::Value* found = findNonJsonValue(child)) {
            return found;
        }
    }
    return nullptr;
}

class JsonDocumentWriter {
public:
    /// `isJson` is false if `sample` has calls, which must not be copied.
    JsonDocumentWriter(std::string_view sample, bool isJson) : m_sample(sample), m_isJson(isJson) {}

    std::string writeDocument(const json::Value& value, const ParsedNotation& parsed) {
        if (!parsed.value) {
            writeNew(value);
            return std::move(m_out);
        }
        copy(0, parsed.span.begin);
        write(value, *parsed.value, parsed.span);
        copy(parsed.span.end, m_sample.size());
        return std::move(m_out);
    }

private:
    void copy(std::size_t begin, std::size_t end) { m_out += m_sample.substr(begin, end - begin); }

    void write(const json::Value& value, const json::Value& original, const ValueSpan& span) {
        const bool canCopy = m_isJson || original.children.empty();
        const bool haveChildren = !value.children.empty() && !original.children.empty();
        if (canCopy && json::haveSameContent(value, original)) {
            copy(span.begin, span.end);
        } else if (isContainer(value) && value.type == original.type && haveChildren) {
            writeChildren(value, original, span);
        } else {
            writeNew(value);
        }
    }

    void writeChildren(const json::Value& value, const json::Value& original,
                       const ValueSpan& span) {
        const std::vector<ValueSpan>& spans = span.children;
        const std::vector<ChildOrigin> origins = matchChildren(value, original);
        copy(span.begin, spans.front().keyBegin);
        for (std::size_t i = 0; i < value.children.size(); ++i) {
            const json::Value& child = value.children[i];
            const std::optional<std::size_t> origin = origins[i].index;
            if (i > 0) {
                writeSeparator(spans,
                               value.children.size() == spans.size() ? i : origin.value_or(i));
            }
            if (origin && original.children[*origin].key == child.key) {
                copy(spans[*origin].keyBegin, spans[*origin].begin);
            } else {
                writeNewKey(child);
            }
            if (origin) {
                write(child, original.children[*origin], spans[*origin]);
            } else {
                writeNew(child);
            }
        }
        copy(spans.back().end, span.end);
    }

    /// Copies the comma and the whitespace before the child `index`, or the nearest ones.
    void writeSeparator(const std::vector<ValueSpan>& spans, std::size_t index) {
        if (spans.size() < 2) {
            m_out += ',';
            return;
        }
        index = std::clamp<std::size_t>(index, 1, spans.size() - 1);
        copy(spans[index - 1].end, spans[index].keyBegin);
    }

    void writeNewKey(const json::Value& member) {
        json::appendString(m_out, member.key);
        m_out += ':';
    }

    void writeNew(const json::Value& value) {
        if (const auto bytes = findCallArgument(value, kStringCall)) {
            writeRawString(*bytes);
            return;
        }
        if (!isContainer(value)) {
            m_out += json::write(value);
            return;
        }
        const bool isObject = value.type == json::Type::Object;
        m_out += isObject ? '{' : '[';
        for (const json::Value& child : value.children) {
            if (&child != &value.children.front()) {
                m_out += ',';
            }
            if (isObject) {
                writeNewKey(child);
            }
            writeNew(child);
        }
        m_out += isObject ? '}' : ']';
    }

    /// Unlike json::appendString(), keeps the bytes that are not valid UTF-8.
    void writeRawString(base::BytesView bytes) {
        m_out += '"';
        for (const std::uint8_t byte : bytes) {
            if (byte < ' ' || byte == '"' || byte == '\\') {
                m_out += "\\u00" + base::toHex({&byte, 1});
            } else {
                m_out += static_cast<char>(byte);
            }
        }
        m_out += '"';
    }

    const std::string_view m_sample;
    const bool m_isJson;
    std::string m_out;
};

}  // namespace

std::optional<json::Value> decodeJsonDocument(base::BytesView bytes, PayloadForm form) {
    const std::string_view text = base::asText(bytes);
    const std::size_t start = text.find_first_not_of(" \t\r\n");
    if (start == text.npos || (text[start] != '{' && text[start] != '[')) {
        return std::nullopt;
    }
    // The forms differ only for invalid UTF-8, and the notation's parser is three times as fast.
    if (form == PayloadForm::Outer && findInvalidUtf8(text) != text.npos) {
        return json::parse(text, kMaxJsonDepth);
    }
    return NotationParser(text, NotationParser::Grammar::Json, NotationParser::Output::Values)
        .parse()
        .value;
}

bool hasByteBeforeJson(base::BytesView bytes) {
    return base::asText(bytes.first(std::min<std::size_t>(bytes.size(), 2))).find_first_of("{[") ==
           1;
}

EncodedValue encodeJsonDocument(const json::Value& value, base::BytesView sample, PayloadForm) {
    if (const json::Value* invalid = findNonJsonValue(value)) {
        if (invalid->hasLiteralKey) {
            return {.error = base::phrase("Invalid key: JSON has only string keys"),
                    .invalid = invalid};
        }
        if (isCall(*invalid, kBytesCall)) {
            return {.error = base::phrase("JSON has no binary fields. Use base64 instead of bytes"),
                    .invalid = invalid};
        }
        return {.error = base::phrase("Invalid value: expected {0}", base::verbatim("JSON")),
                .invalid = invalid};
    }
    const std::string_view text = base::asText(sample);
    ParsedNotation parsed = parseJsonDocument(text);
    if (!parsed.value) {
        parsed = parseNotation(text);
    }
    if (parsed.offset != text.size() || parsed.hasLiteralKeys || parsed.hasByteEscapes) {
        parsed.value.reset();
    }
    return {base::toBytes(JsonDocumentWriter(text, !parsed.hasCalls).writeDocument(value, parsed))};
}

}  // namespace swimscope::payload
