#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/bytes.h"
#include "engine/base/phrase.h"

/// Converts between a payload and the text that a user edits, for the GUI and the CLI. All
/// functions accept untrusted input and are thread-safe.
namespace swimscope::app_protocols {

/// The editable form of a payload.
struct PayloadSource {
    enum class Syntax : std::uint8_t {
        /// Any bytes, which are sent unchanged.
        Text,
        /// Pairs of digits. Whitespace and colons are ignored.
        Hex,
        /// A JSON value, which is validated and sent unchanged. This syntax and the following
        /// ones also accept the calls of field_notation.h.
        Json,
        /// A JSON value, which is sent as msgpack.
        Msgpack,
        /// A JSON value in the notation of protobuf_json.h.
        Protobuf,
        /// A JSON value in the notation of gob_json.h. Requires `sample`.
        Gob,
    };
    Syntax syntax = Syntax::Text;
    std::string text{};
    /// Precedes the encoded text. Empty input stays empty, because a program can crash on a type
    /// byte without a body.
    std::optional<std::uint8_t> typeByte{};
    /// A payload without its type byte, which supplies what the text cannot express.
    base::Bytes sample{};
    /// Set by indentSource(). JSON is then sent without whitespace, and followed by this text.
    std::optional<std::string> unindentedEnd{};

    bool operator==(const PayloadSource&) const = default;
};

/// Returns the value of --format for `syntax`, such as "msgpack".
std::string_view syntaxName(PayloadSource::Syntax syntax);
std::optional<PayloadSource::Syntax> parseSyntaxName(std::string_view name);

struct EncodedPayload {
    base::Bytes bytes{};
    /// Empty if the source is valid. Includes the line and column of `errorOffset`.
    base::Phrase error{};
    /// A byte offset in the text of the source, or its size if the text is incomplete.
    std::optional<std::size_t> errorOffset{};
};
EncodedPayload encodePayload(const PayloadSource& source);

/// Each returns a source that encodes to `bytes`, or nullopt if there is none. Only msgpack and
/// gob can encode to other bytes, with the same values and types. The type byte is that of
/// decodePayload().
PayloadSource toHexSource(base::BytesView bytes);
std::optional<PayloadSource> toTextSource(base::BytesView bytes);
/// The text of the result is JSON, in the format that decodePayload() detects.
std::optional<PayloadSource> toJsonSource(base::BytesView bytes);
/// Returns the first of the JSON, text and hex sources that exists.
PayloadSource toReadableSource(base::BytesView bytes);

/// Another source for the same bytes, with which the user corrects a guess.
struct PayloadReading {
    base::Phrase name;
    PayloadSource source;
};
/// Lists the other types of the protobuf field at byte `offset` in the text of `shown`, and then
/// the other formats of `bytes`, to which `shown` encodes.
std::vector<PayloadReading> listPayloadReadings(base::BytesView bytes, const PayloadSource& shown,
                                                std::size_t offset);

/// Puts each value on its own line, unless that would change the payload. JSON that the user has
/// typed keeps its layout.
PayloadSource indentSource(PayloadSource source);
/// Rewrites the readable Base64 and binary fields of an unedited source as escaped text. The result
/// encodes to the same bytes.
PayloadSource exposeFields(PayloadSource source);
/// Returns a warning about the first field in the notation whose size differs from that in the
/// sample, or an empty phrase.
base::Phrase describeResizedField(const PayloadSource& source);

}  // namespace swimscope::app_protocols
