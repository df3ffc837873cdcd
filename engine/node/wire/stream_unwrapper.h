#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "engine/common/base/bytes.h"
#include "engine/common/base/localized_text.h"
#include "engine/common/msgpack/scanner.h"
#include "engine/node/wire/security.h"

namespace swimscope::wire {

/// Reason why a stream could not be decoded (protocol.md 2.4).
enum class StreamFault {
    /// The label header is invalid or does not match the configured label.
    BadLabel,
    Undecryptable,        ///< No installed key decrypts it (wrong key).
    NotEncrypted,         ///< The stream is plaintext, but encryption is required.
    EncryptedWithoutKey,  ///< The stream is encrypted, but no key is installed.
    BadCompress,
    BadMessage,  ///< Undecodable header, node or ping.
    /// The message type is unknown or not valid on this stream. The stream is closed without a
    /// response.
    UnknownType,
    TooLarge,
    Truncated,  ///< The peer closed before sending a complete message.
};

struct StreamError {
    StreamFault fault = StreamFault::Truncated;
    base::LocalizedText reason;
};

/// The largest encrypted block and the largest user state that a stream may have.
enum class SizeLimits : std::uint8_t {
    Memberlist,  ///< kMaxEncryptedStream and kMaxUserState, as a member applies them.
    /// kMaxInflated for both. A node also sends a state that its peers reject, and an observer must
    /// read that state to explain its size.
    Observer,
};

/// Incrementally removes the label, the encryption and the compression from one direction of a
/// stream (protocol.md 2.4).
class StreamUnwrapper {
public:
    /// `security` must outlive the unwrapper.
    StreamUnwrapper(const Security& security, bool expectsLabel, SizeLimits limits);
    // Not copyable, because m_layer points into the object.
    StreamUnwrapper(const StreamUnwrapper&) = delete;
    StreamUnwrapper& operator=(const StreamUnwrapper&) = delete;

    /// Appends input and unwraps as much as possible. Do not call this again after an error.
    std::optional<StreamError> feed(base::BytesView bytes);
    /// Decompresses as much as possible of a truncated or corrupt compress message. Supports only
    /// the map form, which all known encoders write. Do not call feed() afterward.
    void inflatePartial();

    /// Returns the available part of the message, starting with its type byte. The view is empty
    /// until all layers are removed, and valid until the next feed().
    base::BytesView message() const { return m_step == Step::Done ? rest() : base::BytesView(); }
    /// Returns true if the data was decrypted or decompressed, so further input cannot add to it.
    bool isComplete() const { return m_layer != &m_input; }
    std::size_t bytesReceived() const { return m_input.size(); }
    /// Returns the keyring index of the key that decrypted the stream, or nullopt for plaintext.
    std::optional<std::size_t> keyIndex() const { return m_keyIndex; }
    bool wasCompressed() const { return m_layer == &m_inflated; }
    /// Return the bytes that precede and that follow the end of a valid label header, and the
    /// result of the decryption. The views are valid until the next feed().
    base::BytesView labelHeader() const { return base::BytesView(m_input).first(m_labelSize); }
    base::BytesView afterLabel() const { return base::BytesView(m_input).subspan(m_labelSize); }
    base::BytesView decrypted() const { return m_plain; }
    std::size_t decompressionBufferSize() const { return m_inflated.capacity(); }

private:
    /// Stages in order. The function of a stage leaves m_step unchanged if it needs more input.
    enum class Step { Label, Encryption, Compression, Done };

    std::optional<StreamError> readLabel();
    std::optional<StreamError> decrypt();
    std::optional<StreamError> decompress();
    void enterLayer(const base::Bytes& layer, Step step);
    base::BytesView rest() const { return base::BytesView(*m_layer).subspan(m_offset); }

    const Security& m_security;
    SizeLimits m_limits;
    Step m_step;
    base::Bytes m_input;
    base::Bytes m_plain;
    base::Bytes m_inflated;
    /// The buffer that is being parsed: the raw input, the decrypted data or the decompressed data.
    const base::Bytes* m_layer = &m_input;
    std::size_t m_offset = 0;
    std::size_t m_labelSize = 0;
    std::optional<std::size_t> m_keyIndex;
    /// Finds the end of the compress message.
    msgpack::Scanner m_scanner;
};

}  // namespace swimscope::wire
