#include "engine/payload/payload_source.h"

#include <algorithm>
#include <utility>

#include "engine/payload/call_spelling.h"
#include "engine/payload/limits.h"
#include "engine/payload/payload_tree.h"
#include "engine/payload/protobuf_json.h"
#include "engine/payload/send_time.h"

namespace swimscope::payload {

namespace {

using Syntax = PayloadSource::Syntax;

/// Short lines keep an editor fast, because each keystroke lays out its whole line again.
constexpr std::size_t kHexBytesPerLine = 16;
/// Qt drops a byte order mark, and converts the other characters to line breaks.
constexpr std::string_view kCharactersLostInEditors[] = {"\ufeff", "\u2028", "\u2029", "\ufdd0",
                                                         "\ufdd1"};
/// Precedes the name of the format in a preview.
constexpr std::string_view kLabelSeparator = "· ";

bool isEditableText(base::BytesView bytes) {
    const std::string_view text = base::asText(bytes);
    const auto occurs = [text](std::string_view character) {
        return text.find(character) != text.npos;
    };
    return base::isPrintableUtf8(bytes) && std::ranges::none_of(kCharactersLostInEditors, occurs);
}

bool encodesTo(const PayloadSource& source, base::BytesView bytes,
               const PayloadSchema& schema = {}) {
    const auto encoded = encodePayload(source, schema, base::WallTime());
    return encoded && base::equal(encoded->bytes, bytes);
}

/// `decoded` has the outer form or the tree, as `form` states.
std::optional<PayloadSource> toStructuredSource(base::BytesView bytes,
                                                const DecodedPayload& decoded, PayloadForm form,
                                                const PayloadSchema& schema = {}) {
    if (!decoded.isStructured()) {
        return std::nullopt;
    }
    const base::BytesView body = bytes.subspan(decoded.typeByte ? 1 : 0);
    const Syntax syntax = findPayloadCodec(decoded.format)->syntax;
    const bool isOuterForm = form == PayloadForm::Outer;
    PayloadSource source{syntax,
                         isOuterForm && syntax == Syntax::Json ? std::string(base::asText(body))
                                                               : json::write(decoded.value),
                         decoded.typeByte, base::toBytes(body), isOuterForm};
    const bool isEditable =
        source.text.size() <= kMaxDecodedBytes && isEditableText(base::asBytes(source.text));
    if (!isEditable || !encodesTo(source, bytes, schema)) {
        return std::nullopt;
    }
    return source;
}

base::Phrase describeTextPosition(std::string_view text, std::size_t offset) {
    std::size_t line = 1;
    std::size_t column = 1;
    for (const char byte : text.substr(0, offset)) {
        if (byte == '\n') {
            ++line;
            column = 1;
        } else if (base::startsCodePoint(byte)) {
            ++column;
        }
    }
    return base::phrase("line {0}, column {1}", std::to_string(line), std::to_string(column));
}

SourceError makeLocatedError(const base::Phrase& error, std::string_view text, std::size_t offset) {
    return {.text = base::phrase("{0} ({1})", error, describeTextPosition(text, offset)),
            .offset = offset};
}

SourceResult<EncodedPayload> encodeHexText(std::string_view text) {
    EncodedPayload result;
    if (base::fromHex(text, result.bytes)) {
        return result;
    }
    const std::string digits = "0123456789abcdefABCDEF";
    std::size_t offset = text.find_first_not_of(digits + ": \t\r\n");
    if (offset == text.npos) {
        // The number of digits is odd, so report the first digit without a partner next to it.
        offset = text.find_first_of(digits);
        while (text.find_first_of(digits, offset + 1) == offset + 1) {
            offset = text.find_first_of(digits, offset + 2);
        }
    }
    return std::unexpected(
        SourceError{base::phrase("Invalid hex at {0}: expected pairs of digits (0-9, a-f)",
                                 describeTextPosition(text, offset)),
                    offset});
}

/// Returns the format of a label such as "· JSON (guess)" in any language, or null.
const PayloadCodec* findLabeledCodec(std::string_view label) {
    if (!label.starts_with(kLabelSeparator)) {
        return nullptr;
    }
    std::string name;
    for (const char letter : label.substr(kLabelSeparator.size())) {
        const char lower = static_cast<char>(letter | 0x20);
        if (lower < 'a' || lower > 'z') {
            break;
        }
        name += lower;
    }
    return findPayloadCodec(name);
}

bool startsWithMisspelledCall(std::string_view text) {
    const std::optional<TypedCall> call = findTypedCall(text);
    return call && call->isMisspelled();
}

/// Returns the offset in `text` of the first misspelled call that the parser has accepted.
std::optional<std::size_t> findMisspelledCall(std::string_view text, const json::Value& value,
                                              const ValueSpan& span) {
    if (value.type == json::Type::Call && startsWithMisspelledCall(text.substr(span.begin))) {
        return span.begin;
    }
    for (std::size_t i = 0; i < std::min(value.children.size(), span.children.size()); ++i) {
        if (const auto offset = findMisspelledCall(text, value.children[i], span.children[i])) {
            return offset;
        }
    }
    return std::nullopt;
}

bool namesProtobufType(const json::Value& value) {
    return isCall(value, syntaxName(Syntax::Protobuf)) && value.children.size() == 2 &&
           value.children.front().type == json::Type::String;
}

/// Parses a tree, and separates it from what names its format and type byte: the calls around it,
/// and the label of a preview. It cannot be copied, because it points into its own members.
class PayloadText {
public:
    explicit PayloadText(std::string_view text) : m_text(text), m_parsed(parseNotation(text)) {
        if (m_parsed.value) {
            m_misspelledOffset = findMisspelledCall(text, *m_parsed.value, m_parsed.span);
        } else if (startsWithMisspelledCall(text.substr(m_parsed.offset))) {
            m_misspelledOffset = m_parsed.offset;
        }
        if (m_parsed.value && !m_misspelledOffset) {
            m_tree = &*m_parsed.value;
            unwrapCalls();
            readLabel();
        }
    }
    PayloadText(const PayloadText&) = delete;
    PayloadText& operator=(const PayloadText&) = delete;

    /// Returns null if the text is invalid.
    json::Value* tree() const { return m_tree; }
    const ValueSpan& span() const { return *m_span; }
    /// Returns null unless the text names a format.
    const PayloadCodec* codec() const { return m_codec; }
    std::optional<std::uint8_t> typeByte() const { return m_typeByte; }
    /// Returns the name in `protobuf("NAME", …)`, or null.
    const std::string* typeName() const { return m_typeName; }
    bool hasLiteralKeys() const { return m_parsed.hasLiteralKeys; }
    bool hasMisspelledCall() const { return m_misspelledOffset.has_value(); }
    /// Returns the known call with which the text starts, in any spelling.
    std::optional<TypedCall> findFirstCall() const { return findTypedCall(m_text); }
    bool isBare() const { return m_codec == nullptr && !m_typeByte; }

    /// Returns the text of the tree. Bare text includes the surrounding whitespace.
    std::string_view treeText() const {
        return isBare() ? m_text : m_text.substr(m_span->begin, m_span->end - m_span->begin);
    }

    /// Returns true if the text was meant as notation that is not plain JSON, even if it is
    /// invalid.
    bool resemblesNotation() const {
        const std::string_view start = m_text.substr(m_parsed.span.begin);
        if (!start.starts_with('{') && !start.starts_with('[')) {
            const std::string_view name = start.substr(0, start.find('('));
            const bool isKnownCall = name == kTypeByteCall || findPayloadCodec(name) != nullptr;
            return m_parsed.hasCalls && isKnownCall;
        }
        if (m_tree != nullptr) {
            return m_parsed.hasCalls || m_parsed.hasLiteralKeys || m_parsed.hasByteEscapes;
        }
        // Text such as "[INFO] Starting…" is neither.
        const bool hasInvalidCall = m_parsed.hasCalls && !m_parsed.value;
        return hasInvalidCall || findCut() || endsWithFormatLabel();
    }

    SourceError describeSyntaxError() const {
        if (m_misspelledOffset) {
            return describeMisspelledCall();
        }
        const std::size_t offset = m_parsed.offset;
        const base::Phrase position = describeTextPosition(m_text, offset);
        if (m_parsed.exceedsLimits) {
            return {.text = base::phrase("Invalid JSON: too many values or nested levels")};
        }
        if (const std::optional<std::size_t> cut = findCut()) {
            return makeLocatedError(
                base::phrase("Cannot send shortened text: copy the whole payload"), m_text, *cut);
        }
        if (offset >= m_text.size()) {
            return {.text = base::phrase("Invalid JSON at {0}: unexpected end of input", position),
                    .offset = offset};
        }
        return {.text = describeUnexpectedInput(position), .offset = offset};
    }

private:
    base::Phrase describeUnexpectedInput(const base::Phrase& position) const {
        if (m_hasInvalidTypeByte) {
            return base::phrase("Invalid type byte at {0}: expected a number from 0 to 255",
                                position);
        }
        const std::string_view rest = m_text.substr(m_parsed.offset);
        const char lower = static_cast<char>(rest.front() | 0x20);
        if (lower >= 'a' && lower <= 'z' && !m_parsed.value) {
            return base::phrase("Invalid JSON at {0}: expected a comma, or text in double quotes",
                                position);
        }
        const std::size_t length =
            std::max<std::size_t>(base::utf8SequenceLength(base::asBytes(rest)), 1);
        return base::phrase("Invalid JSON at {0}: unexpected \"{1}\"", position,
                            rest.substr(0, length));
    }

    SourceError describeMisspelledCall() const {
        const TypedCall call = *findTypedCall(m_text.substr(*m_misspelledOffset));
        return {.text = base::phrase(
                    "Invalid spelling at {0}: expected \"{1}(\" in ASCII, without spaces",
                    describeTextPosition(m_text, *m_misspelledOffset), call.name),
                .offset = m_misspelledOffset};
    }

    /// Returns the offset of the ellipsis that cuts off text that is valid up to its last word.
    std::optional<std::size_t> findCut() const {
        if (m_tree != nullptr) {
            return std::nullopt;
        }
        const std::string_view content = m_text.substr(0, m_text.find_last_not_of(" \r\n") + 1);
        for (const std::string_view line : {content, content.substr(0, content.rfind(" · "))}) {
            // A preview ends with the first ellipsis, and a truncated Phrase with the second.
            for (const std::string_view ellipsis : {"…", "..."}) {
                const std::size_t cut = line.size() - ellipsis.size();
                // After a whole value, a word is ordinary text, as in "[1] Starting…".
                const std::size_t end =
                    m_parsed.value ? m_parsed.offset : m_text.find(' ', m_parsed.offset);
                const bool isInLabel =
                    m_parsed.value && m_text.substr(m_parsed.offset).starts_with("·");
                if (line.ends_with(ellipsis) && (end >= cut || isInLabel)) {
                    return cut;
                }
            }
        }
        return std::nullopt;
    }

    void unwrapCalls() {
        if (isCall(*m_tree, kTypeByteCall) && m_tree->children.size() == 2) {
            const std::optional<std::int64_t> number = m_tree->children.front().toInteger();
            if (!number || !std::in_range<std::uint8_t>(*number)) {
                m_parsed.offset = m_span->children.front().begin;
                m_hasInvalidTypeByte = true;
                m_tree = nullptr;
                return;
            }
            m_typeByte = static_cast<std::uint8_t>(*number);
            enterLastArgument();
        }
        const bool namesType = namesProtobufType(*m_tree);
        if (namesType) {
            m_typeName = &m_tree->children.front().text;
        }
        if (namesType || (m_tree->type == json::Type::Call && m_tree->children.size() == 1)) {
            m_codec = findPayloadCodec(m_tree->text);
            if (m_codec != nullptr) {
                enterLastArgument();
            }
        } else if (m_typeByte && m_tree->type == json::Type::String) {
            m_codec = &findPayloadCodec(Syntax::Text);
        }
    }

    void enterLastArgument() {
        m_tree = &m_tree->children.back();
        m_span = &m_span->children.back();
    }

    bool endsWithFormatLabel() const {
        const std::size_t start = m_text.rfind(kLabelSeparator);
        return start != m_text.npos && findLabeledCodec(m_text.substr(start)) != nullptr;
    }

    void readLabel() {
        const std::string_view rest = m_text.substr(m_parsed.offset);
        if (m_tree == nullptr || rest.empty()) {
            return;
        }
        if (m_codec == nullptr && isContainer(*m_tree)) {
            m_codec = findLabeledCodec(rest);
        }
        if (!rest.starts_with(kLabelSeparator) || m_codec == nullptr) {
            m_tree = nullptr;
        }
    }

    const std::string_view m_text;
    ParsedNotation m_parsed;
    json::Value* m_tree = nullptr;
    const ValueSpan* m_span = &m_parsed.span;
    const PayloadCodec* m_codec = nullptr;
    std::optional<std::uint8_t> m_typeByte;
    const std::string* m_typeName = nullptr;
    bool m_hasInvalidTypeByte = false;
    std::optional<std::size_t> m_misspelledOffset;
};

/// Returns the offset of `wanted`, which is a part of `value`, or of its key.
std::optional<std::size_t> findValueOffset(const json::Value& value, const ValueSpan& span,
                                           const json::Value* wanted) {
    if (&value == wanted) {
        return span.keyBegin;
    }
    for (std::size_t i = 0; i < std::min(value.children.size(), span.children.size()); ++i) {
        if (const auto offset = findValueOffset(value.children[i], span.children[i], wanted)) {
            return offset;
        }
    }
    return std::nullopt;
}

/// Returns true if `value` has a call that the outer form with escaped fields lacks.
bool hasTypedCall(const json::Value& value) {
    if (value.type == json::Type::Call) {
        return !findCallArgument(value, kBytesCall) && !findCallArgument(value, kBase64Call);
    }
    return std::ranges::any_of(value.children, hasTypedCall);
}

base::Result<const MessageType*> findNamedType(const PayloadSchema& schema, std::string_view name) {
    const Schema empty;
    return (schema.schema ? *schema.schema : empty).findType(name);
}

/// Replaces each `protobuf("NAME", …)` in a field with its bytes. The result has only the error.
EncodedValue encodeNamedContent(json::Value& value, const PayloadSchema& schema) {
    for (json::Value& child : value.children) {
        if (EncodedValue inner = encodeNamedContent(child, schema); !inner.error.empty()) {
            return inner;
        }
    }
    if (!namesProtobufType(value)) {
        return {};
    }
    const base::Result<const MessageType*> type =
        findNamedType(schema, value.children.front().text);
    if (!type) {
        return {.error = type.error().phrase(), .invalid = &value};
    }
    EncodedValue encoded =
        encodeTree(makeProtobufCodec(*type), value.children.back(), {}, PayloadForm::Typed);
    if (encoded.error.empty()) {
        replaceContent(value, json::makeCall(syntaxName(Syntax::Hex),
                                             json::makeString(base::toHex(encoded.bytes))));
    }
    return encoded;
}

/// Encodes the tree of `text`, without a type byte.
SourceResult<EncodedPayload> encodePayloadText(const PayloadText& text, const PayloadCodec& codec,
                                               const PayloadSource& source,
                                               const PayloadSchema& schema,
                                               std::optional<base::WallTime> sendTime) {
    json::Value& tree = *text.tree();
    EncodedValue encoded;
    if (containsKeyMask(source.text)) {
        encoded.invalid = findEditedKeyMask(codec, tree, source.sample);
    }
    const SendTimeResult time = insertSendTime(codec, tree, sendTime);
    if (time.invalid != nullptr) {
        encoded.invalid = time.invalid;
        encoded.error = sendTime ? base::phrase(
                                       "Invalid call: expected now(), or now(\"s\") with one of "
                                       "the units s, ms, us and ns")
                                 : base::phrase("Invalid call: only a message can have now()");
    } else if (encoded.invalid != nullptr) {
        encoded.error = describeKeyMask();
    } else if (encoded = encodeNamedContent(tree, schema); encoded.error.empty()) {
        // JSON without a sample takes the whitespace from its own text.
        const bool isTypedJson = codec.syntax == Syntax::Json && source.sample.empty();
        const bool isOuterForm = source.isOuterForm && text.isBare();
        encoded = encodeTree(
            codec, tree,
            isTypedJson ? base::asBytes(text.treeText()) : base::BytesView(source.sample),
            isOuterForm ? PayloadForm::Outer : PayloadForm::Typed);
    }
    if (encoded.error.empty()) {
        return EncodedPayload{.bytes = std::move(encoded.bytes),
                              .warning = std::move(encoded.warning),
                              .usesSendTime = time.isUsed};
    }
    return std::unexpected(makeLocatedError(
        encoded.error, source.text,
        findValueOffset(tree, text.span(), encoded.invalid).value_or(text.span().begin)));
}

/// Returns the type that the text names, or else the assigned one, which can be null.
SourceResult<const MessageType*> findMessageType(const PayloadText& text,
                                                 std::optional<std::uint8_t> typeByte,
                                                 const PayloadSchema& schema) {
    if (text.typeName() == nullptr) {
        return schema.findAssignedType(typeByte);
    }
    const auto type = findNamedType(schema, *text.typeName());
    if (!type) {
        return std::unexpected(SourceError{type.error().phrase()});
    }
    return *type;
}

/// Returns the last protobuf field whose key starts at or before `offset`, or null.
json::Value* findProtobufField(json::Value& value, const ValueSpan& span, std::size_t offset) {
    json::Value* field = nullptr;
    for (std::size_t i = 0; isContainer(value) && i < value.children.size(); ++i) {
        if (span.children[i].keyBegin > offset) {
            break;
        }
        if (json::Value* inner = findProtobufField(value.children[i], span.children[i], offset)) {
            field = inner;
        } else if (value.type == json::Type::Object) {
            field = &value.children[i];
        }
    }
    return field;
}

void addFieldReadings(base::BytesView bytes, const PayloadSource& source, std::size_t offset,
                      std::vector<PayloadReading>& readings) {
    constexpr std::size_t kMaxQuotedBytes = 36;
    const PayloadText text(source.text);
    if (text.tree() == nullptr || !text.isBare()) {
        return;
    }
    json::Value* field = findProtobufField(*text.tree(), text.span(), offset);
    if (field == nullptr) {
        return;
    }
    const json::Value original = *field;
    json::Value message{json::Type::Object, {}, {original}};
    const base::Bytes fieldBytes =
        encodeTree(findPayloadCodec(Syntax::Protobuf), message, {}, PayloadForm::Typed).bytes;
    const bool isIndented = source.text.contains('\n');
    for (const json::Value& reading : listProtobufFieldReadings(fieldBytes)) {
        *field = reading;
        PayloadSource other = source;
        other.text =
            json::write(*text.tree(), isIndented ? json::Layout::Indented : json::Layout::Compact);
        if (reading != original && encodesTo(other, bytes)) {
            const std::string name = '"' + reading.key + "\": " + json::write(reading);
            readings.push_back(
                {base::verbatim(base::truncateText(name, kMaxQuotedBytes)), std::move(other)});
        }
    }
}

/// Returns true if `text` would not be sent literally if it were UTF-8.
bool isWideNotation(std::string_view text) {
    const std::optional<std::string> narrow = narrowWideText(text);
    if (!narrow) {
        return false;
    }
    const PayloadText parsed(*narrow);
    if (parsed.codec() != nullptr || parsed.hasMisspelledCall()) {
        return true;
    }
    return parsed.findFirstCall() || parsed.resemblesNotation();
}

/// Returns an empty phrase unless the text has a known call in a form that cannot be sent.
base::Phrase describeMistypedCall(const PayloadText& parsed, std::string_view text) {
    if (parsed.hasMisspelledCall()) {
        return parsed.describeSyntaxError().text;
    }
    if (const std::optional<TypedCall> call = parsed.findFirstCall(); call && call->isField) {
        return base::phrase(
            "Invalid payload: {0}(…) is only a field. Put it inside a format such as json([…]), or "
            "write the bytes as text(\"…\") or hex(\"…\")",
            call->name);
    }
    if (isWideNotation(text)) {
        return base::phrase(
            "Invalid encoding: expected the notation in UTF-8, not UTF-16 or UTF-32");
    }
    return {};
}

/// Returns the source of text that names no format, and for which none is selected.
SourceResult<PayloadSource> readUnnamedText(const PayloadText& parsed, PayloadSource literal) {
    if (const base::Phrase mistake = describeMistypedCall(parsed, literal.text); !mistake.empty()) {
        return std::unexpected(SourceError{
            base::phrase("{0}. To send the input unchanged, select the text format", mistake)});
    }
    if (parsed.resemblesNotation()) {
        if (parsed.tree() == nullptr) {
            return std::unexpected(parsed.describeSyntaxError());
        }
        return std::unexpected(SourceError{base::phrase(
            "Cannot send the payload: its notation names no format. Select the format")});
    }
    if (containsKeyMask(literal.text)) {
        return std::unexpected(
            SourceError{base::phrase("Cannot send a masked gossip key. To send a row of asterisks, "
                                     "select the text format")});
    }
    return literal;
}

}  // namespace

std::string_view syntaxName(Syntax syntax) {
    return findPayloadCodec(syntax).id;
}

std::optional<Syntax> parseSyntaxName(std::string_view name) {
    std::string lower(name);
    std::ranges::transform(lower, lower.begin(), toLowerAscii);
    const PayloadCodec* codec = findPayloadCodec(lower);
    return codec == nullptr ? std::nullopt : std::optional(codec->syntax);
}

SourceResult<EncodedPayload> encodePayload(const PayloadSource& source, const PayloadSchema& schema,
                                           std::optional<base::WallTime> sendTime) {
    Syntax syntax = source.syntax;
    std::optional<std::uint8_t> typeByte = source.typeByte;
    SourceResult<EncodedPayload> result;
    if (syntax == Syntax::Text) {
        result->bytes = base::toBytes(source.text);
    } else if (syntax == Syntax::Hex) {
        result = encodeHexText(source.text);
    } else {
        const PayloadText text(source.text);
        if (text.tree() == nullptr) {
            return std::unexpected(text.describeSyntaxError());
        }
        if (text.codec() != nullptr) {
            syntax = text.codec()->syntax;
        }
        if (text.typeByte()) {
            typeByte = text.typeByte();
        }
        const SourceResult<const MessageType*> type = findMessageType(text, typeByte, schema);
        if (!type) {
            return std::unexpected(type.error());
        }
        result = encodePayloadText(
            text, syntax == Syntax::Protobuf ? makeProtobufCodec(*type) : findPayloadCodec(syntax),
            source, schema, sendTime);
    }
    if (!result) {
        return result;
    }
    // The protobuf "{}" also has no bytes, but the user has entered that message.
    const bool isEmptyInput = result->bytes.empty() && syntax != Syntax::Protobuf;
    if (typeByte && !isEmptyInput) {
        result->bytes.insert(result->bytes.begin(), *typeByte);
    }
    return result;
}

SourceResult<PayloadSource> readPayloadSource(const std::string& text,
                                              const SourceOptions& options) {
    const DecodedPayload sample =
        options.sample.empty() ? DecodedPayload()
                               : decodePayload(options.sample, PayloadForm::Typed, options.schema);
    PayloadSource source{options.syntax.value_or(Syntax::Text), text, options.typeByte};
    if (sample.isStructured()) {
        source.syntax = options.syntax.value_or(findPayloadCodec(sample.format)->syntax);
        source.typeByte = options.typeByte ? options.typeByte : sample.typeByte;
        source.sample =
            base::toBytes(base::BytesView(options.sample).subspan(sample.typeByte ? 1 : 0));
    }
    if (options.syntax && !findPayloadCodec(*options.syntax).hasFields()) {
        return source;
    }
    const PayloadText parsed(text);
    const PayloadCodec* named = parsed.tree() ? parsed.codec() : nullptr;
    if (named == nullptr && source.syntax == Syntax::Text) {
        return readUnnamedText(parsed, std::move(source));
    }
    if (parsed.tree() == nullptr) {
        return source;
    }
    if (parsed.isBare()) {
        source.isOuterForm =
            !source.sample.empty() && !parsed.hasLiteralKeys() && !hasTypedCall(*parsed.tree());
        return source;
    }
    if (named != nullptr && options.syntax.value_or(named->syntax) != named->syntax) {
        return std::unexpected(SourceError{
            base::phrase("Invalid format: the payload names the format {0}", named->id)});
    }
    if (parsed.typeByte() && options.typeByte && parsed.typeByte() != options.typeByte) {
        return std::unexpected(SourceError{base::phrase(
            "Invalid type byte: the payload has the type byte {0}", int{*parsed.typeByte()})});
    }
    source.typeByte = parsed.typeByte() ? parsed.typeByte() : options.typeByte;
    if (named == nullptr) {
        return source;
    }
    source.syntax = named->syntax;
    if (named->hasFields()) {
        return source;
    }
    // These syntaxes take the argument itself as their text.
    source.text = parsed.tree()->text;
    const auto encoded =
        encodePayloadText(parsed, *named, {named->syntax, text}, options.schema, std::nullopt);
    if (!encoded) {
        return std::unexpected(encoded.error());
    }
    return source;
}

bool namesPayloadFormat(std::string_view text) {
    const PayloadText parsed(text);
    return parsed.tree() != nullptr && parsed.codec() != nullptr;
}

PayloadSource toHexSource(base::BytesView bytes) {
    PayloadSource source{Syntax::Hex};
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        if (i > 0) {
            source.text += i % kHexBytesPerLine == 0 ? '\n' : ' ';
        }
        source.text += base::toHex(bytes.subspan(i, 1));
    }
    return source;
}

std::optional<PayloadSource> toTextSource(base::BytesView bytes) {
    if (isEditableText(bytes)) {
        return PayloadSource{Syntax::Text, std::string(base::asText(bytes))};
    }
    const base::BytesView body = bytes.subspan(1);
    if (isEditableText(body) && decodePayload(bytes).typeByte) {
        return PayloadSource{Syntax::Text, std::string(base::asText(body)), bytes.front()};
    }
    return std::nullopt;
}

std::optional<PayloadSource> toJsonSource(base::BytesView bytes, const PayloadSchema& schema) {
    const DecodedPayload tree = decodePayloadTree(bytes, schema);
    if (auto source = toStructuredSource(bytes, tree, PayloadForm::Typed, schema);
        source && !bytes.empty()) {
        return source;
    }
    return toOuterSource(bytes);
}

std::optional<PayloadSource> toOuterSource(base::BytesView bytes) {
    return toStructuredSource(bytes, decodePayload(bytes), PayloadForm::Outer);
}

PayloadSource toReadableSource(base::BytesView bytes, const PayloadSchema& schema) {
    if (auto source = toJsonSource(bytes, schema)) {
        return *std::move(source);
    }
    if (auto source = toTextSource(bytes)) {
        return *std::move(source);
    }
    return toHexSource(bytes);
}

std::vector<PayloadReading> listPayloadReadings(base::BytesView bytes, const PayloadSource& shown,
                                                std::size_t offset) {
    std::vector<PayloadReading> readings;
    if (shown.syntax == Syntax::Protobuf) {
        addFieldReadings(bytes, shown, offset, readings);
    }
    for (const DecodedPayload& decoded : listPayloadDecodings(bytes)) {
        std::optional<PayloadSource> source =
            toStructuredSource(bytes, decoded, PayloadForm::Typed);
        if (source && (source->syntax != shown.syntax || source->typeByte != shown.typeByte)) {
            readings.push_back({decoded.describeFormat(), *std::move(source)});
        }
    }
    return readings;
}

PayloadSource indentSource(PayloadSource source, const PayloadSchema& schema) {
    if (!findPayloadCodec(source.syntax).hasFields()) {
        return source;
    }
    const ParsedNotation parsed = parseNotation(source.text);
    const bool isTypedJson = source.syntax == Syntax::Json && source.sample.empty();
    if (isTypedJson || !parsed.value || parsed.offset != source.text.size()) {
        return source;
    }
    PayloadSource indented = source;
    indented.text = json::write(*parsed.value, json::Layout::Indented);
    const auto encoded = encodePayload(source, schema, base::WallTime());
    return encoded && encodesTo(indented, encoded->bytes, schema) ? indented : source;
}

}  // namespace swimscope::payload
