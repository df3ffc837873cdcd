#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/base/phrase.h"
#include "engine/common/json/json.h"
#include "engine/payload/notation.h"
#include "engine/payload/schema.h"

/// The decoder for all bytes that an application defines: messages, metadata, ack payloads and
/// state. A schema is optional, and must outlive the results. All functions accept untrusted input
/// and are thread-safe.
namespace swimscope::payload {

struct DecodedPayload {
    enum class Format : std::uint8_t {
        Binary,
        Text,
        Json,
        Msgpack,
        Protobuf,
        Gob,
        /// A message with gossip keys, which must not be displayed; see containsKeys().
        Keys,
    };
    Format format = Format::Binary;
    /// The first byte, if `format` applies only to the rest.
    std::optional<std::uint8_t> typeByte{};
    /// An object or array if isStructured(). protobuf_json.h and gob_json.h have the notations.
    json::Value value{};
    /// The name of a product's message type or of a compression, which replaces that of `format`.
    std::string productFormat{};
    /// True if a Binary payload appears to be gob that lacks its type definitions.
    bool isUntypedGob = false;
    /// True if a Binary payload is compressed, and its content is too large or damaged.
    bool isOpaque = false;
    /// The assigned type, if it fits. `value` then has its names.
    const MessageType* type = nullptr;
    /// The assigned type, if it does not fit.
    const MessageType* unfitType = nullptr;

    bool isStructured() const {
        return value.type == json::Type::Object || value.type == json::Type::Array;
    }
    /// Returns true if unrelated bytes can match the format by chance.
    bool isGuess() const {
        const bool isStated = !productFormat.empty() || type != nullptr;
        return !isStated && (typeByte || format == Format::Protobuf);
    }
    /// Returns a name such as "msgpack", "type 1 + JSON (guess)" or "home.Reading", and states if
    /// the assigned type does not fit.
    base::Phrase describeFormat() const;
};

/// Returns protobuf if the type that is assigned to the first byte or to the role fits. Otherwise
/// returns the first of these formats that consumes the whole payload:
///
///  1. JSON, also after a type byte
///  2. Printable text, which therefore wins over every binary format
///  3. msgpack, also after a type byte
///  4. gob, also after a type byte
///  5. protobuf
///  6. Printable text or protobuf after a type byte
///
/// Only maps and arrays count as JSON or msgpack. A payload above kMaxDecodedBytes is Text or
/// Binary.
DecodedPayload decodePayload(base::BytesView bytes, PayloadForm form = PayloadForm::Outer,
                             const PayloadSchema& schema = {});
/// Like decodePayload(), but the value is the tree of payload_tree.h, which is displayed, edited
/// and compared.
DecodedPayload decodePayloadTree(base::BytesView bytes, const PayloadSchema& schema = {});
/// Returns the trees of all formats that consume the whole payload, in the order of detection.
std::vector<DecodedPayload> listPayloadDecodings(base::BytesView bytes);

/// Returns text from which readPayloadSource() restores the format, the type byte and all values
/// with their types, such as `type(1,msgpack({…}))`. Plain JSON and plain text have no call. The
/// result is empty for Format::Keys. Text with field names needs the same schema.
std::string toSelfContainedText(base::BytesView bytes, json::Layout layout = json::Layout::Compact,
                                const PayloadSchema& schema = {});

/// Returns true if `bytes` or one of its fields contains a known gossip key.
bool containsKnownKeyInFields(base::BytesView bytes);

/// Returns one line with about `maxChars` characters of the content: text, compact JSON, or hex
/// with ASCII. The name of a binary format comes last, so that a narrow column shows the content.
base::Phrase previewPayload(base::BytesView bytes, std::size_t maxChars,
                            const PayloadSchema& schema = {});

/// Like previewPayload(), but shows the tree and the type byte, as in `type(1,{…}) · msgpack
/// (guess)`. readPayloadSource() accepts such a line.
base::Phrase previewPayloadTree(base::BytesView bytes, std::size_t maxChars,
                                const PayloadSchema& schema = {});

}  // namespace swimscope::payload
