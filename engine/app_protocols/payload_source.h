#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "engine/base/bytes.h"
#include "engine/base/result.h"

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
        /// A JSON value, which is validated and sent unchanged.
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
    /// Precedes the encoded text.
    std::optional<std::uint8_t> typeByte{};
    /// A payload without its type byte, which supplies the types that JSON cannot express: those
    /// of gob, and the signedness of msgpack's integers.
    base::Bytes sample{};

    bool operator==(const PayloadSource&) const = default;
};

/// Returns the value of --format for `syntax`, such as "msgpack".
std::string_view syntaxName(PayloadSource::Syntax syntax);

/// The options that select the encoding of a payload, in `send` and in the console.
struct PayloadOptions {
    /// Sets the option `name`, which must be one of kNames. Fails if `value` is invalid.
    base::Status set(std::string_view name, std::string_view value);
    /// Fails with the reason, and with the position of a syntax error.
    base::Result<base::Bytes> encode(std::string text) const;
    bool isPlainText() const;

    static constexpr std::string_view kNames[] = {"--format", "--sample", "--type-byte"};
    /// Defaults to the format of `sample`, and otherwise to text.
    std::optional<PayloadSource::Syntax> syntax{};
    /// Defaults to that of `sample`.
    std::optional<std::uint8_t> typeByte{};
    /// A whole received payload.
    base::Bytes sample{};
};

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

}  // namespace swimscope::app_protocols
