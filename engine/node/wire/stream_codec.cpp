#include "engine/node/wire/stream_codec.h"

#include <utility>

#include "engine/node/wire/limits.h"

namespace swimscope::wire {

using base::phrase;
using Fault = StreamFault;

namespace {

bool isOutOfRange(std::int64_t value, std::size_t limit) {
    return value < 0 || static_cast<std::uint64_t>(value) > limit;
}

bool isAllowedType(StreamDecoder::Role role, MessageType type) {
    if (role == StreamDecoder::Role::Acceptor) {
        return type == MessageType::Ping || type == MessageType::PushPull ||
               type == MessageType::User;
    }
    return type == MessageType::Ack || type == MessageType::PushPull || type == MessageType::Err;
}

}  // namespace

StreamDecoder::StreamDecoder(const Security& security, Role role, NodeParsing nodes,
                             SizeLimits limits)
    : m_role(role),
      m_nodes(nodes),
      m_limits(limits),
      m_unwrapper(security, /*expectsLabel=*/role == Role::Acceptor, limits) {}

StreamDecoder::Progress StreamDecoder::feed(base::BytesView bytes) {
    if (m_progress != Progress::NeedMore) {
        return m_progress;
    }
    if (auto error = m_unwrapper.feed(bytes)) {
        return fail(error->fault, std::move(error->reason));
    }
    m_progress = advance();
    return m_progress;
}

StreamDecoder::Progress StreamDecoder::endOfInput() {
    if (m_progress != Progress::NeedMore) {
        return m_progress;
    }
    return fail(Fault::Truncated,
                bytesReceived() == 0 ? phrase("connection closed before any data was received")
                                     : phrase("connection closed before the message was complete"));
}

bool StreamDecoder::needsErrResponse() const {
    if (m_role != Role::Acceptor || m_progress != Progress::Failed) {
        return false;
    }
    const bool isEncryptionFault = fault() == StreamFault::Undecryptable ||
                                   fault() == StreamFault::NotEncrypted ||
                                   fault() == StreamFault::EncryptedWithoutKey;
    return isEncryptionFault || fault() == StreamFault::BadCompress;
}

std::optional<MessageType> StreamDecoder::type() const {
    const base::BytesView bytes = m_unwrapper.message();
    if (bytes.empty() || !isAllowedType(m_role, static_cast<MessageType>(bytes[0]))) {
        return std::nullopt;
    }
    return static_cast<MessageType>(bytes[0]);
}

base::BytesView StreamDecoder::partialPushPull() {
    m_unwrapper.inflatePartial();
    return type() == MessageType::PushPull ? body() : base::BytesView();
}

/// Decodes only the header early, because its counts are needed. The other values are decoded at
/// the end, because views into the input become invalid when it grows.
StreamDecoder::Progress StreamDecoder::advance() {
    const base::BytesView bytes = m_unwrapper.message();
    if (bytes.empty()) {
        return requireMoreInput();
    }
    if (!type()) {
        return fail(Fault::UnknownType,
                    phrase("unexpected message type {0} ({1}) on a TCP connection", bytes[0],
                           std::string_view(messageTypeName(bytes[0]))));
    }
    if (const Progress header = m_offset == 0 ? readHeader() : Progress::Done;
        header != Progress::Done) {
        return header;
    }
    if (m_valuesLeft > 0 && m_unwrapper.isComplete()) {
        // No more input can arrive, so the nodes need not be scanned before they are decoded.
        return finish();
    }
    for (; m_valuesLeft > 0; --m_valuesLeft) {
        if (const Progress value = scanValue(); value != Progress::Done) {
            return value;
        }
    }
    return body().size() - m_offset < m_tailLength ? requireMoreInput() : finish();
}

StreamDecoder::Progress StreamDecoder::fail(StreamFault fault, base::LocalizedText reason) {
    m_progress = Progress::Failed;
    m_error = {fault, std::move(reason)};
    return m_progress;
}

/// Returns NeedMore if more input can still complete the message. Decrypted or decompressed data is
/// already complete, so missing bytes there cause a Truncated failure.
StreamDecoder::Progress StreamDecoder::requireMoreInput() {
    return m_unwrapper.isComplete()
               ? fail(Fault::Truncated, phrase("message is shorter than its declared length"))
               : Progress::NeedMore;
}

StreamDecoder::Progress StreamDecoder::scanValue() {
    switch (m_scanner.advance(body().subspan(m_offset))) {
        case msgpack::Scanner::State::NeedMore:
            return requireMoreInput();
        case msgpack::Scanner::State::Invalid:
            return fail(Fault::BadMessage, phrase("the message is malformed"));
        case msgpack::Scanner::State::Done:
            break;
    }
    m_offset += m_scanner.length();
    m_scanner = {};
    return Progress::Done;
}

StreamDecoder::Progress StreamDecoder::readHeader() {
    if (const Progress scanned = scanValue(); scanned != Progress::Done) {
        return scanned;
    }
    const base::BytesView value = body().first(m_offset);
    if (type() == MessageType::User) {
        const auto header = decodeUserMsgHeader(value, m_scratch);
        if (!header) {
            return fail(Fault::BadMessage, header.error().text);
        }
        if (isOutOfRange(header->userMsgLen, kMaxUserMessage)) {
            return fail(Fault::TooLarge, phrase("user message exceeds the size limit"));
        }
        m_tailLength = static_cast<std::size_t>(header->userMsgLen);
    }
    if (type() != MessageType::PushPull) {
        return Progress::Done;
    }
    const auto header = decodePushPullHeader(value, m_scratch);
    if (!header) {
        return fail(Fault::BadMessage, header.error().text);
    }
    if (isOutOfRange(header->nodes, kMaxPushPullNodes)) {
        return fail(Fault::TooLarge, phrase("push/pull node count exceeds the limit"));
    }
    const std::size_t maxState = m_limits == SizeLimits::Observer ? kMaxInflated : kMaxUserState;
    if (isOutOfRange(header->userStateLen, maxState)) {
        return fail(Fault::TooLarge, phrase("user state exceeds the size limit"));
    }
    m_valuesLeft = static_cast<std::size_t>(header->nodes);
    m_tailLength = static_cast<std::size_t>(header->userStateLen);
    return Progress::Done;
}

template <typename T>
StreamDecoder::Progress StreamDecoder::finishSimpleMessage(base::Result<T> decoded) {
    if (!decoded) {
        return fail(Fault::BadMessage, decoded.error().text);
    }
    m_message = *decoded;
    return Progress::Done;
}

StreamDecoder::Progress StreamDecoder::finish() {
    m_scratch.clear();
    switch (*type()) {
        case MessageType::Ping:
            return finishSimpleMessage(decodePing(body(), m_scratch));
        case MessageType::Ack:
            return finishSimpleMessage(decodeAck(body(), m_scratch));
        case MessageType::Err:
            return finishSimpleMessage(decodeErr(body(), m_scratch));
        case MessageType::User:
            m_message = UserMessage{body().subspan(m_offset, m_tailLength)};
            return Progress::Done;
        default:
            return finishPushPull();
    }
}

StreamDecoder::Progress StreamDecoder::finishPushPull() {
    base::BytesView rest = body();
    const auto header = takePushPullHeader(rest, m_scratch);
    if (!header) {
        return fail(Fault::BadMessage, header.error().text);
    }
    PushPull out{*header, {}, {}};
    if (m_nodes == NodeParsing::Deferred) {
        m_message = std::move(out);
        return Progress::Done;
    }
    const auto count = static_cast<std::size_t>(header->nodes);
    auto nodes = NodeStates::decode(count, rest, m_scratch);
    if (!nodes) {
        return fail(Fault::BadMessage, nodes.error().text);
    }
    if (nodes->size() < count) {
        return fail(Fault::Truncated,
                    phrase("push/pull contains fewer nodes than its header declares"));
    }
    out.nodes = *std::move(nodes);
    if (rest.size() < m_tailLength) {
        return fail(Fault::Truncated, phrase("user state is shorter than its declared length"));
    }
    out.userState = rest.first(m_tailLength);
    m_message = std::move(out);
    return Progress::Done;
}

}  // namespace swimscope::wire
