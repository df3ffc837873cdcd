#include <algorithm>
#include <string>

#include "engine/payload/comparison.h"
#include "engine/payload/field_values.h"
#include "engine/payload/limits.h"
#include "engine/payload/payload.h"
#include "engine/payload/payload_source.h"
#include "engine/payload/payload_tree.h"
#include "engine/payload/protobuf_json.h"
#include "engine/payload/type_suggestions.h"
#include "tests/fuzz/fuzz_security.h"
#include "tests/fuzz/fuzz_target.h"
#include "tests/support/sensor_schema.h"

/// Treats each input as a received payload with and without a schema, and as typed text. In the
/// second case, the bytes after the first zero are the sample.
namespace swimscope::fuzz {
namespace {

using payload::PayloadSource;

/// Returns nullopt if the source is invalid.
std::optional<base::Bytes> encodeSource(const PayloadSource& source) {
    const auto encoded = payload::encodePayload(source);
    if (!encoded) {
        require(encoded.error().offset.value_or(0) <= source.text.size());
        touch(encoded.error().text.english());
        return std::nullopt;
    }
    touch(encoded->warning.english());
    require(payload::encodePayload(payload::indentSource(source))->bytes == encoded->bytes);
    return encoded->bytes;
}

/// Returns nullopt if the text is refused.
std::optional<base::Bytes> encodeTypedText(std::string_view text,
                                           const payload::SourceOptions& options) {
    const auto source = payload::readPayloadSource(std::string(text), options);
    if (!source) {
        return std::nullopt;
    }
    return encodeSource(*source);
}

void showPayload(base::BytesView bytes) {
    const payload::DecodedPayload outer = payload::decodePayload(bytes);
    if (outer.isStructured()) {
        require(json::parse(json::write(outer.value), /*maxDepth=*/2048).has_value());
    }
    require(json::write(payload::decodePayloadTree(bytes).value).size() <=
            payload::findDecodingBudget(bytes.size()));
    require(payload::previewPayloadTree(bytes, 80).english().find('\n') == std::string::npos);
}

void copyAndSendPayload(const base::Bytes& bytes) {
    const std::string text = payload::toSelfContainedText(bytes);
    // Neither a message with gossip keys nor text that appears to be masked can be sent.
    if (text.empty() || payload::containsKeyMask(text)) {
        return;
    }
    require(encodeTypedText(text, {.sample = bytes}) == bytes);
    const std::string indented = payload::toSelfContainedText(bytes, json::Layout::Indented);
    require(encodeTypedText(indented, {.sample = bytes}) == bytes);

    const std::optional<base::Bytes> sent = encodeTypedText(text, {});
    if (!sent) {
        require(text.find("gob(") != std::string::npos);
        return;
    }
    // A shorter encoding of the same values can change which formats are guessed.
    if (sent->size() == bytes.size()) {
        require(payload::toSelfContainedText(*sent) == text);
    }
    require(encodeTypedText(text, {.sample = *sent}) == sent);
}

/// Changes the editor's text at places and with characters that the end of the payload selects.
void editPayload(const base::Bytes& bytes) {
    constexpr std::string_view kInsertions[] = {"\"", "\\", "\\x", ")",  "bytes(\"", "base64(\"\")",
                                                ",",  ":",  "]",   "\n", "1",        "msgpack("};
    constexpr std::size_t kMaxEdits = 8;
    PayloadSource source = payload::toReadableSource(bytes);
    require(encodeSource(source) == bytes);
    for (const auto& reading :
         payload::listPayloadReadings(bytes, source, source.text.size() / 2)) {
        require(encodeSource(reading.source) == bytes);
    }
    source = payload::indentSource(std::move(source));
    for (const std::uint8_t byte : base::BytesView(bytes).last(std::min(bytes.size(), kMaxEdits))) {
        PayloadSource edited = source;
        edited.text.replace(source.text.size() * byte / 256, byte % 3,
                            kInsertions[byte % std::size(kInsertions)]);
        if (encodeSource(edited)) {
            source = std::move(edited);
        }
    }
}

/// Checks the payload as each type of a schema.
void showNamedPayload(const base::Bytes& bytes) {
    static const payload::SchemaRef kSchema =
        test::loadSensorSchema({"Reading", "meta=Envelope", "state=State", "ack:7=Reading",
                                "Envelope.body=Envelope", "Envelope[kind=1].body=Reading"});
    using enum payload::PayloadRole;
    for (const payload::PayloadRole role : {Message, Meta, State, Ack}) {
        const payload::PayloadSchema schema{kSchema, role};
        const payload::PayloadSource source = payload::toReadableSource(bytes, schema);
        require(payload::encodePayload(source, schema)->bytes == bytes);
        require(!payload::previewPayloadTree(bytes, 80, schema).english().contains('\n'));
        for (const payload::TypeSuggestion& suggestion : payload::suggestTypes(bytes, schema)) {
            require(suggestion.explainedBytes <= suggestion.content.size());
        }
        const payload::DecodedPayload typed =
            payload::decodePayload(bytes, payload::PayloadForm::Typed, schema);
        if (typed.type != nullptr) {
            require(payload::encodeProtobuf(typed.value, typed.type).bytes ==
                    base::toBytes(base::BytesView(bytes).subspan(typed.typeByte ? 1 : 0)));
        }
        if (const auto field = payload::locateField(source.text, source.text.size() / 2)) {
            require(payload::FieldPath::parse(field->keyedPath.toString()) == field->keyedPath);
            touch(payload::formatFieldValues(payload::readField(typed, field->keyedPath), 80));
        }
        const base::BytesView half = base::BytesView(bytes).first(bytes.size() / 2);
        payload::listDifferences(bytes, half, /*maxBytes=*/1000, schema);
    }
}

void typePayload(std::string_view input) {
    using Syntax = PayloadSource::Syntax;
    const std::string_view text = input.substr(0, input.find('\0'));
    const base::Bytes sample = base::toBytes(input.substr(std::min(text.size() + 1, input.size())));
    constexpr std::optional<Syntax> kSyntaxes[] = {std::nullopt, Syntax::Json, Syntax::Msgpack,
                                                   Syntax::Protobuf};
    for (const std::optional<Syntax> syntax : kSyntaxes) {
        if (const auto bytes = encodeTypedText(text, {.syntax = syntax, .sample = sample})) {
            copyAndSendPayload(*bytes);
        }
    }
}

}  // namespace
}  // namespace swimscope::fuzz

SWIMSCOPE_FUZZ_TARGET(payload) {
    using namespace swimscope;
    const base::Bytes bytes(data, data + size);
    fuzz::showPayload(bytes);
    fuzz::copyAndSendPayload(bytes);
    fuzz::editPayload(bytes);
    fuzz::showNamedPayload(bytes);
    fuzz::typePayload(base::asText(bytes));
    return 0;
}
