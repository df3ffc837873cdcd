#include "engine/app_protocols/limits.h"
#include "engine/app_protocols/payload/payload.h"
#include "engine/app_protocols/payload/payload_source.h"
#include "engine/capture/dissector.h"
#include "engine/capture/limits.h"
#include "engine/capture/packet_description.h"
#include "tests/fuzz/front_ends.h"
#include "tests/fuzz/fuzz_security.h"
#include "tests/fuzz/fuzz_target.h"

namespace swimscope::fuzz {
namespace {

void checkRanges(const capture::Field& field, std::size_t enclosingSize) {
    require(!field.range || field.range->offset + field.range->size <= enclosingSize);
    for (const capture::Field& child : field.children) {
        checkRanges(child, field.bytes ? field.bytes->size() : enclosingSize);
    }
}

void describeParts(std::vector<capture::Part> parts, bool isTcp) {
    std::size_t total = 0;
    for (const capture::Part& part : parts) {
        require(part.bytes.size() <= part.size && (part.bytes.empty() || !part.isWithheld));
        total += part.bytes.size();
    }
    require(!parts.empty() && total <= capture::kMaxPacketBytes);
    const capture::Packet packet{.isTcp = isTcp, .parts = std::move(parts)};
    const capture::Field root = capture::describe(packet);
    touch(root.value.english());
    checkRanges(root, 0);
    displayPackets({{packet}});
}

/// Changes the editor's text at places and with characters that `noise` selects.
void editAsText(app_protocols::PayloadSource source, const base::Bytes& expected,
                base::BytesView noise) {
    constexpr std::string_view kInsertions[] = {"\"",           "\\", "\\x", ")", "bytes(\"",
                                                "base64(\"\")", ",",  ":",   "]", "\n"};
    constexpr std::size_t kMaxEdits = 8;
    require(app_protocols::encodePayload(source).bytes == expected);
    for (const std::uint8_t byte : noise.last(std::min(noise.size(), kMaxEdits))) {
        app_protocols::PayloadSource edited = source;
        edited.text.replace(source.text.size() * byte / 256, byte % 3,
                            kInsertions[byte % std::size(kInsertions)]);
        const app_protocols::EncodedPayload encoded = app_protocols::encodePayload(edited);
        require(encoded.errorOffset.value_or(0) <= edited.text.size());
        touch(app_protocols::describeResizedField(edited).english());
        if (encoded.error.empty()) {
            require(app_protocols::encodePayload(app_protocols::indentSource(edited)).bytes ==
                    encoded.bytes);
            source = std::move(edited);
        }
    }
}

void decodeAsPayload(base::BytesView bytes) {
    const app_protocols::DecodedPayload payload = app_protocols::decodePayload(bytes);
    if (payload.isStructured()) {
        require(json::parse(json::write(payload.value), /*maxDepth=*/2048).has_value());
    }
    const app_protocols::PayloadSource source = app_protocols::toReadableSource(bytes);
    const app_protocols::EncodedPayload encoded = app_protocols::encodePayload(source);
    if (source.syntax == app_protocols::PayloadSource::Syntax::Protobuf) {
        require(base::equal(encoded.bytes, bytes));
    }
    for (const auto& reading : app_protocols::listPayloadReadings(bytes, source, bytes.size())) {
        require(app_protocols::encodePayload(reading.source).error.empty());
    }
    require(app_protocols::previewPayloadTree(bytes, 80).english().find('\n') == std::string::npos);
    require(json::write(app_protocols::decodePayloadTree(bytes).value).size() <=
            app_protocols::findDecodingBudget(bytes.size()));
    editAsText(app_protocols::indentSource(source), encoded.bytes, bytes);
}

}  // namespace
}  // namespace swimscope::fuzz

SWIMSCOPE_FUZZ_TARGET(capture) {
    using namespace swimscope;
    const base::BytesView bytes(data, size);
    fuzz::decodeAsPayload(bytes);
    for (const wire::Security& security : fuzz::securities()) {
        fuzz::describeParts(capture::dissectDatagram(bytes, security), /*isTcp=*/false);
        for (const auto side : {capture::StreamSide::Dialer, capture::StreamSide::Acceptor}) {
            fuzz::describeParts(capture::dissectStream(bytes, side, security), /*isTcp=*/true);
        }
    }
    // A remote engine can send any bytes as a message.
    fuzz::describeParts(
        {{},
         {capture::Part::Kind::Message, size == 0 ? std::uint8_t{} : data[size - 1], size,
          base::toBytes(bytes.first(std::min(size, capture::kMaxPartBytes)))}},
        /*isTcp=*/size % 2 == 0);
    return 0;
}
