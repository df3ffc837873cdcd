#include "engine/wire/stream_codec.h"

#include <algorithm>
#include <utility>

#include "engine/wire/cipher.h"
#include "engine/wire/foreign.h"
#include "engine/wire/label.h"
#include "engine/wire/limits.h"
#include "engine/wire/lzw.h"
#include "engine/wire/msgpack_reader.h"
#include "engine/wire/snappy.h"
#include "engine/wire/stream_layout.h"

namespace swimscope::wire {

using base::phrase;
using Fault = StreamFault;

namespace {

bool isOutOfRange(std::int64_t value, std::size_t limit) {
    return value < 0 || static_cast<std::uint64_t>(value) > limit;
}

/// Algorithm ID of Snappy, which Loki, Mimir, Tempo and Cortex can be configured to use.
/// memberlist's LZW is 0.
constexpr std::uint8_t kSnappy = 1;

LzwResult inflateMessage(const Compress& compress, base::Bytes& out) {
    if (compress.algo != kSnappy) {
        return lzwDecompress(compress.buf, kMaxInflated, out);
    }
    auto inflated = snappyDecompress(compress.buf, kMaxInflated);
    if (!inflated) {
        return LzwResult::Corrupt;
    }
    out = *std::move(inflated);
    return LzwResult::Ok;
}

}  // namespace

StreamDecoder::StreamDecoder(const Security& security, Role role, NodeParsing nodes)
    : m_security(security),
      m_role(role),
      m_nodes(nodes),
      m_step(role == Role::Acceptor ? Step::Label : Step::FirstType) {}

StreamDecoder::Progress StreamDecoder::feed(base::BytesView bytes) {
    if (m_progress != Progress::NeedMore) {
        return m_progress;
    }
    if (bytes.size() > kMaxStream - m_input.size()) {
        return fail(Fault::TooLarge, phrase("TCP message exceeds the size limit"));
    }
    m_input.insert(m_input.end(), bytes.begin(), bytes.end());
    return advance();
}

StreamDecoder::Progress StreamDecoder::endOfInput() {
    if (m_progress != Progress::NeedMore) {
        return m_progress;
    }
    return fail(Fault::Truncated,
                m_input.empty() ? phrase("connection closed before any data was received")
                                : phrase("connection closed before the message was complete"));
}

bool StreamDecoder::needsErrResponse() const {
    if (m_role != Role::Acceptor || m_progress != Progress::Failed) {
        return false;
    }
    return m_fault == StreamFault::Undecryptable || m_fault == StreamFault::NotEncrypted ||
           m_fault == StreamFault::EncryptedWithoutKey || m_fault == StreamFault::BadCompress;
}

std::optional<MessageType> StreamDecoder::type() const {
    const bool known = m_step == Step::Value || m_step == Step::Tail;
    return known ? std::optional(m_type) : std::nullopt;
}

base::BytesView StreamDecoder::partialPushPull() {
    if (m_step == Step::Compressed) {
        inflatePartial();
    }
    const bool inside = m_step == Step::Value || m_step == Step::Tail;
    return inside && m_type == MessageType::PushPull
               ? base::BytesView(*m_layer).subspan(m_bodyStart)
               : base::BytesView();
}

/// Decompresses as much as possible of a truncated or corrupt compress message. Supports only the
/// map form, which all known encoders write.
void StreamDecoder::inflatePartial() {
    MsgpackReader reader(base::BytesView(*m_layer).subspan(m_bodyStart));
    MsgpackReader::StructForm form{};
    std::uint32_t fields = 0;
    if (!reader.readStruct(form, fields) || form != MsgpackReader::StructForm::Map) {
        return;
    }
    std::string_view key;
    while (fields-- > 0 && reader.readText(key)) {
        std::uint64_t algorithm = 0;
        if (key == "Algo") {
            if (!reader.readUnsigned(/*max=*/255, algorithm) || algorithm != 0) {
                return;
            }
            continue;
        }
        if (key != "Buf") {
            if (!reader.skip()) {
                return;
            }
            continue;
        }
        base::BytesView front;
        m_inflated.clear();
        if (reader.readPartialString(front)) {
            lzwDecompressPartial(front, kMaxInflated, m_inflated);
        }
        break;
    }
    if (!m_inflated.empty()) {
        m_layer = &m_inflated;
        m_type = static_cast<MessageType>(m_inflated[0]);
        m_bodyStart = 1;
        m_step = Step::Value;
    }
}

StreamDecoder::Progress StreamDecoder::advance() {
    for (;;) {
        const Step before = m_step;
        const std::size_t offsetBefore = m_offset;
        switch (m_step) {
            case Step::Label:
                m_progress = readLabel();
                break;
            case Step::FirstType:
                m_progress = detectEncryption();
                break;
            case Step::Block:
                m_progress = readEncryptedBlock();
                break;
            case Step::Compressed:
                m_progress = readCompressed();
                break;
            case Step::BodyType:
                m_progress = readBodyType();
                break;
            case Step::Value:
                m_progress = readValue();
                break;
            case Step::Tail:
                m_progress = awaitTrailingBytes();
                break;
        }
        const bool moved = m_step != before || m_offset != offsetBefore;
        if (m_progress != Progress::NeedMore || !moved) {
            return m_progress;
        }
    }
}

StreamDecoder::Progress StreamDecoder::fail(StreamFault fault, base::LocalizedText reason) {
    m_progress = Progress::Failed;
    m_fault = fault;
    m_reason = std::move(reason);
    return m_progress;
}

/// Returns NeedMore if more input can still complete the message. Decrypted or decompressed data is
/// already complete, so missing bytes there cause a Truncated failure.
StreamDecoder::Progress StreamDecoder::requireMoreInput() {
    return m_complete
               ? fail(Fault::Truncated, phrase("message is shorter than its declared length"))
               : Progress::NeedMore;
}

base::BytesView StreamDecoder::rest() const {
    return base::BytesView(*m_layer).subspan(m_offset);
}

bool StreamDecoder::isAllowedType(MessageType type) const {
    if (m_role == Role::Acceptor) {
        return type == MessageType::Ping || type == MessageType::PushPull ||
               type == MessageType::User;
    }
    return type == MessageType::Ack || type == MessageType::PushPull || type == MessageType::Err;
}

StreamDecoder::Progress StreamDecoder::readLabel() {
    if (const auto other = detectForeignProtocol(rest())) {
        return fail(Fault::UnknownType, *other);
    }
    const LabelCheck label = checkLabel(rest(), m_security);
    switch (label.verdict) {
        case LabelCheck::Verdict::Accepted:
            m_offset += label.headerLength;
            m_step = Step::FirstType;
            return Progress::NeedMore;
        case LabelCheck::Verdict::Refused:
            return fail(Fault::BadLabel, label.reason);
        default:
            return Progress::NeedMore;
    }
}

StreamDecoder::Progress StreamDecoder::detectEncryption() {
    const base::BytesView bytes = rest();
    if (bytes.empty()) {
        return Progress::NeedMore;
    }
    if (bytes[0] != kEncryptByte) {
        if (m_security.encryptionEnabled() && m_security.verifyIncoming) {
            return fail(Fault::NotEncrypted, phrase("message not encrypted (encryption required)"));
        }
        m_step = Step::BodyType;
        return Progress::NeedMore;
    }
    if (!m_security.encryptionEnabled()) {
        return fail(Fault::EncryptedWithoutKey,
                    phrase("message encrypted, but no key is configured"));
    }
    if (bytes.size() < kEncryptStreamHeader) {
        return Progress::NeedMore;
    }
    for (std::size_t i = 1; i < kEncryptStreamHeader; ++i) {
        m_blockLength = m_blockLength << 8 | bytes[i];
    }
    if (m_blockLength > kMaxEncryptedStream) {
        return fail(Fault::TooLarge, phrase("encrypted block exceeds the size limit"));
    }
    m_step = Step::Block;
    return Progress::NeedMore;
}

StreamDecoder::Progress StreamDecoder::readEncryptedBlock() {
    const base::BytesView bytes = rest();
    if (bytes.size() < kEncryptStreamHeader + m_blockLength) {
        return Progress::NeedMore;
    }
    const base::Bytes aad = streamAad(bytes.first(kEncryptStreamHeader), m_security);
    const auto opened = decryptWithKeyring(
        m_security.keyring, bytes.subspan(kEncryptStreamHeader, m_blockLength), aad, m_plain);
    if (!opened) {
        return fail(Fault::Undecryptable, opened.error());
    }
    m_keyIndex = *opened;
    m_complete = true;
    m_layer = &m_plain;
    m_offset = 0;
    m_step = Step::BodyType;
    return Progress::NeedMore;
}

StreamDecoder::Progress StreamDecoder::readBodyType() {
    const base::BytesView bytes = rest();
    if (bytes.empty()) {
        return requireMoreInput();
    }
    m_type = static_cast<MessageType>(bytes[0]);
    const bool outermost = m_layer != &m_inflated;
    if (m_type == MessageType::Compress && outermost) {
        m_step = Step::Compressed;
    } else if (isAllowedType(m_type)) {
        m_step = Step::Value;
    } else {
        return fail(Fault::UnknownType,
                    phrase("unexpected message type {0} ({1}) on a TCP connection", bytes[0],
                           std::string_view(messageTypeName(bytes[0]))));
    }
    ++m_offset;
    m_bodyStart = m_offset;
    return Progress::NeedMore;
}

StreamDecoder::Progress StreamDecoder::readCompressed() {
    switch (m_scanner.advance(rest())) {
        case MsgpackScanner::State::NeedMore:
            return requireMoreInput();
        case MsgpackScanner::State::Invalid:
            return fail(Fault::BadCompress, phrase("malformed compressed message"));
        case MsgpackScanner::State::Done:
            break;
    }
    const auto compress = decodeCompress(rest(), m_scratch);
    if (!compress) {
        return fail(Fault::BadCompress, compress.error());
    }
    if (compress->algo > kSnappy) {
        return fail(Fault::BadCompress, phrase("unknown compression algorithm"));
    }
    const LzwResult result = inflateMessage(*compress, m_inflated);
    if (result != LzwResult::Ok) {
        return fail(Fault::BadCompress,
                    result == LzwResult::Corrupt
                        ? phrase("corrupt compressed data")
                        : phrase("decompressed message exceeds the size limit"));
    }
    if (m_inflated.empty()) {
        return fail(Fault::BadCompress, phrase("decompressed message is empty"));
    }
    m_complete = true;
    m_layer = &m_inflated;
    m_offset = 0;
    m_scanner = {};
    m_step = Step::BodyType;
    return Progress::NeedMore;
}

/// Scans one msgpack value at a time. Only the header is decoded here, because its counts are
/// needed. The other values are decoded later, because views into the buffer become invalid when
/// the buffer grows.
StreamDecoder::Progress StreamDecoder::readValue() {
    if (m_complete && m_headerDone) {
        // The buffer is complete, so finish() can decode the values in a single pass.
        return finish();
    }
    switch (m_scanner.advance(rest())) {
        case MsgpackScanner::State::NeedMore:
            return requireMoreInput();
        case MsgpackScanner::State::Invalid:
            return fail(Fault::BadMessage, phrase("the message is malformed"));
        case MsgpackScanner::State::Done:
            break;
    }
    const base::BytesView value = rest().first(m_scanner.length());
    m_offset += m_scanner.length();
    m_scanner = {};
    if (!m_headerDone) {
        m_headerDone = true;
        return handleHeader(value);
    }
    if (--m_valuesLeft == 0) {
        m_step = Step::Tail;
    }
    return Progress::NeedMore;
}

StreamDecoder::Progress StreamDecoder::handleHeader(base::BytesView value) {
    if (m_type == MessageType::User) {
        const auto header = decodeUserMsgHeader(value, m_scratch);
        if (!header) {
            return fail(Fault::BadMessage, header.error());
        }
        if (isOutOfRange(header->userMsgLen, kMaxUserMessage)) {
            return fail(Fault::TooLarge, phrase("user message exceeds the size limit"));
        }
        m_tailLength = static_cast<std::size_t>(header->userMsgLen);
        m_step = Step::Tail;
        return Progress::NeedMore;
    }
    if (m_type != MessageType::PushPull) {
        return finish();
    }
    const auto header = decodePushPullHeader(value, m_scratch);
    if (!header) {
        return fail(Fault::BadMessage, header.error());
    }
    if (isOutOfRange(header->nodes, kMaxPushPullNodes)) {
        return fail(Fault::TooLarge, phrase("push/pull node count exceeds the limit"));
    }
    if (isOutOfRange(header->userStateLen, kMaxUserState)) {
        return fail(Fault::TooLarge, phrase("user state exceeds the size limit"));
    }
    m_valuesLeft = static_cast<std::size_t>(header->nodes);
    m_tailLength = static_cast<std::size_t>(header->userStateLen);
    m_step = m_valuesLeft == 0 ? Step::Tail : Step::Value;
    return Progress::NeedMore;
}

StreamDecoder::Progress StreamDecoder::awaitTrailingBytes() {
    return rest().size() < m_tailLength ? requireMoreInput() : finish();
}

template <typename T>
StreamDecoder::Progress StreamDecoder::finishSimpleMessage(base::Result<T> decoded) {
    if (!decoded) {
        return fail(Fault::BadMessage, decoded.error());
    }
    m_message = *decoded;
    return Progress::Done;
}

StreamDecoder::Progress StreamDecoder::finish() {
    m_scratch.clear();
    const base::BytesView body = base::BytesView(*m_layer).subspan(m_bodyStart);
    switch (m_type) {
        case MessageType::Ping:
            return finishSimpleMessage(decodePing(body, m_scratch));
        case MessageType::Ack:
            return finishSimpleMessage(decodeAck(body, m_scratch));
        case MessageType::Err:
            return finishSimpleMessage(decodeErr(body, m_scratch));
        case MessageType::User:
            m_message = UserMessage{rest().first(m_tailLength)};
            return Progress::Done;
        default:
            return finishPushPull(body);
    }
}

StreamDecoder::Progress StreamDecoder::finishPushPull(base::BytesView body) {
    const auto header = takePushPullHeader(body, m_scratch);
    if (!header) {
        return fail(Fault::BadMessage, header.error());
    }
    PushPull out{*header, {}, {}};
    if (m_nodes == NodeParsing::Deferred) {
        m_message = std::move(out);
        return Progress::Done;
    }
    const auto count = static_cast<std::size_t>(header->nodes);
    auto nodes = NodeStates::decode(count, body, m_scratch);
    if (!nodes) {
        return fail(Fault::BadMessage, nodes.error());
    }
    if (nodes->size() < count) {
        return fail(Fault::Truncated,
                    phrase("push/pull contains fewer nodes than its header declares"));
    }
    out.nodes = *std::move(nodes);
    if (body.size() < m_tailLength) {
        return fail(Fault::Truncated, phrase("user state is shorter than its declared length"));
    }
    out.userState = body.first(m_tailLength);
    m_message = std::move(out);
    return Progress::Done;
}

}  // namespace swimscope::wire
