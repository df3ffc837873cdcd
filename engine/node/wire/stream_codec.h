#pragma once

#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "engine/common/base/bytes.h"
#include "engine/common/msgpack/scanner.h"
#include "engine/node/wire/message.h"
#include "engine/node/wire/message_codec.h"
#include "engine/node/wire/node_states.h"
#include "engine/node/wire/security.h"
#include "engine/node/wire/stream_unwrapper.h"

namespace swimscope::wire {

struct PushPull {
    PushPullHeader header;
    NodeStates nodes;
    base::BytesView userState;
};

struct UserMessage {
    base::BytesView bytes;
};

/// The message carried in one direction of a stream. Its views point into the decoder that produced
/// it.
using StreamMessage = std::variant<Ping, Ack, PushPull, UserMessage, Err>;

/// Incremental decoder for one direction of a stream: label, encryption, compression and body
/// (protocol.md 2.4). Never throws, and allocates only in proportion to the input (decompression is
/// capped by kMaxInflated).
class StreamDecoder {
public:
    /// The end of the connection that is reading. Only the dialing side writes a label header.
    enum class Role { Acceptor, Dialer };
    enum class Progress { NeedMore, Done, Failed };
    /// How the nodes and user state of a push/pull are parsed. Eager parses them once the message
    /// is complete. Deferred leaves them to a PushPullReader, which also handles truncated
    /// messages.
    enum class NodeParsing { Eager, Deferred };

    /// `security` must outlive the decoder.
    StreamDecoder(const Security& security, Role role, NodeParsing nodes = NodeParsing::Eager,
                  SizeLimits limits = SizeLimits::Memberlist);
    // Not copyable, because decoded views point into the decoder.
    StreamDecoder(const StreamDecoder&) = delete;
    StreamDecoder& operator=(const StreamDecoder&) = delete;

    Progress feed(base::BytesView bytes);
    /// Signals that the peer has closed its side. An incomplete message fails as Truncated.
    Progress endOfInput();

    /// Returns the decoded message. Valid after Progress::Done.
    const StreamMessage& message() const { return m_message; }
    /// Returns the cause of the failure. Valid after Progress::Failed.
    StreamFault fault() const { return m_error.fault; }
    const base::LocalizedText& faultReason() const { return m_error.reason; }
    /// Returns true if protocol.md 2.4 requires an err response for this fault.
    bool needsErrResponse() const;
    /// Returns the message type once the outer layers are decoded, even if the body is incomplete.
    std::optional<MessageType> type() const;
    /// Returns the decodable part of a push/pull body, without its type byte. Works after a failure
    /// and on truncated compressed data. Returns an empty view for other messages. The view points
    /// into the decoder; do not call feed() afterward.
    base::BytesView partialPushPull();
    /// Returns the number of bytes received so far.
    std::size_t bytesReceived() const { return m_unwrapper.bytesReceived(); }
    /// Returns the keyring index of the key that decrypted the stream, or nullopt for plaintext.
    std::optional<std::size_t> keyIndex() const { return m_unwrapper.keyIndex(); }
    /// Returns true if the body was compressed.
    bool wasCompressed() const { return m_unwrapper.wasCompressed(); }
    /// Returns the number of bytes allocated for decompression, even if it failed.
    std::size_t decompressionBufferSize() const { return m_unwrapper.decompressionBufferSize(); }
    /// Returns the layers around the message, as far as they have been removed.
    const StreamUnwrapper& layers() const { return m_unwrapper; }

private:
    Progress advance();
    Progress fail(StreamFault fault, base::LocalizedText reason);
    Progress requireMoreInput();
    /// Advances m_offset past the next msgpack value. Returns Done if the value is complete.
    Progress scanValue();
    /// Reads the counts of a push/pull or user message. Returns Done if they are valid.
    Progress readHeader();
    Progress finish();
    Progress finishPushPull();
    template <typename T>
    Progress finishSimpleMessage(base::Result<T> decoded);

    /// Returns the available part of the message, without its type byte.
    base::BytesView body() const { return m_unwrapper.message().subspan(1); }

    Role m_role;
    NodeParsing m_nodes;
    SizeLimits m_limits;
    StreamUnwrapper m_unwrapper;
    Progress m_progress = Progress::NeedMore;

    msgpack::Scanner m_scanner;
    /// Offset in body() of the first byte after the scanned values. 0 until the first value, which
    /// is the header, has been read.
    std::size_t m_offset = 0;
    std::size_t m_valuesLeft = 0;
    std::size_t m_tailLength = 0;

    Scratch m_scratch;
    StreamMessage m_message;
    StreamError m_error;
};

/// Encodes one direction of a stream, with optional compression and encryption. `message` is the
/// complete message, starting with its type byte. The dialing side must write encodeLabelHeader()
/// first.
base::Bytes encodeStream(base::BytesView message, const Security& security, bool compress,
                         const NonceGenerator& nonces);
/// The two steps of encodeStream(), for callers that send one message repeatedly. Compression costs
/// about ten times as much as encryption.
base::Bytes compressStream(base::BytesView message);
base::Bytes sealStream(base::Bytes message, const Security& security, const NonceGenerator& nonces);
/// Returns the label header (0xf4, length, label), or empty bytes without a label.
base::Bytes encodeLabelHeader(const Security& security);

/// Encodes a complete push/pull message: header, nodes and user state.
base::Bytes encodePushPull(bool join, std::span<const PushNodeState> nodes,
                           base::BytesView userState);
base::Bytes encodeUserStream(base::BytesView bytes);

}  // namespace swimscope::wire
