#include <algorithm>
#include <string>

#include "engine/payload/limits.h"
#include "engine/payload/payload.h"
#include "engine/payload/payload_source.h"
#include "engine/payload/payload_tree.h"
#include "tests/fuzz/fuzz_security.h"
#include "tests/fuzz/fuzz_target.h"

/// Treats each input as a received payload, and as typed text. In the second case, the bytes after
/// the first zero are the sample.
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
    fuzz::typePayload(base::asText(bytes));
    return 0;
}
