#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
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
    };
    Syntax syntax = Syntax::Text;
    std::string text{};
    /// Precedes the encoded text.
    std::optional<std::uint8_t> typeByte{};
    /// See MsgpackDocument::signedKeys.
    std::set<std::string> signedKeys{};

    bool operator==(const PayloadSource&) const = default;
};

/// Parses the value of --type-byte, a decimal number.
base::Result<std::uint8_t> parseTypeByte(std::string_view text);

struct EncodedPayload {
    base::Bytes bytes{};
    /// Empty if the source is valid. Includes the line and column of `errorOffset`.
    base::Phrase error{};
    /// A byte offset in the text of the source, or its size if the text is incomplete.
    std::optional<std::size_t> errorOffset{};
};
EncodedPayload encodePayload(const PayloadSource& source);

/// Each returns a source that encodes to `bytes`, or nullopt if there is none. Only msgpack can
/// encode to other bytes, with the same values and types. The type byte is that of decodePayload().
PayloadSource toHexSource(base::BytesView bytes);
std::optional<PayloadSource> toTextSource(base::BytesView bytes);
/// The syntax of the result is Json or Msgpack.
std::optional<PayloadSource> toJsonSource(base::BytesView bytes);
/// Returns the first of the JSON, text and hex sources that exists.
PayloadSource toReadableSource(base::BytesView bytes);

}  // namespace swimscope::app_protocols
