#pragma once

#include <cstddef>
#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/phrase.h"
#include "engine/common/base/time.h"
#include "engine/payload/schema.h"

/// Converts between a payload and the text that a user edits, for the GUI and the CLI. All
/// functions accept untrusted input and are thread-safe.
namespace swimscope::payload {

/// The editable form of a payload.
struct PayloadSource {
    enum class Syntax : std::uint8_t {
        /// Any bytes, which are sent unchanged.
        Text,
        /// Pairs of digits. Whitespace and colons are ignored.
        Hex,
        /// This syntax and the following ones are a tree in the notation of notation.h. A format or
        /// a type byte in the text overrides that of the source. JSON takes its whitespace from the
        /// sample, and is sent as typed if there is none.
        Json,
        Msgpack,
        Protobuf,
        /// Requires `sample`.
        Gob,
    };
    Syntax syntax = Syntax::Text;
    std::string text{};
    /// Precedes the encoded text. Empty input stays empty, because a program can crash on a type
    /// byte without a body.
    std::optional<std::uint8_t> typeByte{};
    /// A payload without its type byte, which supplies what the text cannot express.
    base::Bytes sample{};
    /// True if `text` was edited from the outer form of `sample`, which then also supplies the
    /// types that this form has lost.
    bool isOuterForm = false;

    bool operator==(const PayloadSource&) const = default;
};

/// Returns the value of --format for `syntax`, such as "msgpack".
std::string_view syntaxName(PayloadSource::Syntax syntax);
std::optional<PayloadSource::Syntax> parseSyntaxName(std::string_view name);

struct EncodedPayload {
    base::Bytes bytes{};
    /// Names the first field with opaque content whose size differs from that in the sample.
    base::Phrase warning{};
    /// True if the text has `now()`, so that it must be encoded again for each send.
    bool usesSendTime = false;
};
/// The reason why a source cannot be encoded.
struct SourceError {
    /// Includes the line and column of `offset`.
    base::Phrase text;
    /// A byte offset in the text of the source, or its size if the text is incomplete.
    std::optional<std::size_t> offset{};
};
template <typename Value>
using SourceResult = std::expected<Value, SourceError>;

/// Field names need `schema`, and `now()` needs `sendTime`.
SourceResult<EncodedPayload> encodePayload(const PayloadSource& source,
                                           const PayloadSchema& schema = {},
                                           std::optional<base::WallTime> sendTime = std::nullopt);

/// What a user has selected besides the text.
struct SourceOptions {
    std::optional<PayloadSource::Syntax> syntax{};
    std::optional<std::uint8_t> typeByte{};
    /// A received payload. Its format and type byte apply unless something else names a format.
    base::Bytes sample{};
    PayloadSchema schema{};
};
/// Returns the source for typed or pasted text, which can be self-contained text or a preview.
/// Other text is literal unless the options select a format. With the syntax Text or Hex, all text
/// is literal.
///
/// Fails for notation without a format, for masked or shortened text without a format, and for text
/// that contradicts the options. encodePayload() reports all other errors.
SourceResult<PayloadSource> readPayloadSource(const std::string& text,
                                              const SourceOptions& options = {});
/// Returns true for self-contained text that is not plain, and for a preview with its label.
bool namesPayloadFormat(std::string_view text);

/// Each returns a source that encodes to `bytes`, or nullopt if there is none. The type byte is
/// that of decodePayload().
PayloadSource toHexSource(base::BytesView bytes);
std::optional<PayloadSource> toTextSource(base::BytesView bytes);
/// The text of the result is the tree of decodePayloadTree(), or the outer form if the tree is too
/// long for an editor.
std::optional<PayloadSource> toJsonSource(base::BytesView bytes, const PayloadSchema& schema = {});
/// The text of the result is valid JSON: the value of decodePayload(), or the payload's own JSON.
std::optional<PayloadSource> toOuterSource(base::BytesView bytes);
/// Returns the first of the JSON, text and hex sources that exists.
PayloadSource toReadableSource(base::BytesView bytes, const PayloadSchema& schema = {});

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
PayloadSource indentSource(PayloadSource source, const PayloadSchema& schema = {});

}  // namespace swimscope::payload
