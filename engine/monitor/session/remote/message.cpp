#include "engine/monitor/session/remote/message.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/recording/codec/limits.h"
#include "engine/monitor/session/limits.h"
#include "engine/monitor/session/remote/message_codec.h"

namespace swimscope::session::remote {

namespace {

/// Size of the big-endian length that precedes each message.
constexpr std::size_t kLengthBytes = 4;
/// Separates the release from the protocol version in a stream version.
constexpr std::string_view kProtocolInfix = "-protocol-";

}  // namespace

std::string streamVersion() {
    return SWIMSCOPE_VERSION + std::string(kProtocolInfix) + std::to_string(kProtocolVersion) +
           "." + std::to_string(recording::codec::kFormatVersion);
}

base::Status checkStreamVersion(std::string_view version, bool requiresSameRelease) {
    const std::string own = streamVersion();
    const std::string quoted = base::truncateText(version, kMaxQuotedLength);
    if (requiresSameRelease && version != own) {
        return base::Error{base::phrase(
            "The other side runs swimscope-node {0}, but this program requires {1}. Install the "
            "same version on both sides.",
            quoted, own)};
    }
    if (!version.ends_with(own.substr(own.rfind(kProtocolInfix)))) {
        return base::Error{base::phrase(
            "The service runs swimscope-node {0}, whose protocol differs from that of {1}. Install "
            "the same version on both sides, and restart the service.",
            quoted, own)};
    }
    return {};
}

std::string encodeMessage(const Message& message) {
    const std::string body = encodeFrame(message);
    std::string bytes;
    for (std::size_t i = kLengthBytes; i-- > 0;) {
        bytes += static_cast<char>(body.size() >> 8 * i);
    }
    return bytes.append(body);
}

void StreamParser::feed(std::string_view bytes) {
    m_buffer.erase(0, std::exchange(m_offset, 0));
    m_buffer += bytes;
}

base::Result<std::optional<std::string>> StreamParser::takeLine() {
    const std::size_t end = m_buffer.find('\n', m_offset);
    const std::size_t length = std::min(end, m_buffer.size()) - m_offset;
    if (m_lineBytes + length > kMaxPreambleBytes) {
        return base::Error{
            base::phrase("The command printed more than 64 KiB of text. Check the login scripts.")};
    }
    if (end == std::string::npos) {
        return std::optional<std::string>();
    }
    m_lineBytes += length + 1;
    return std::optional(m_buffer.substr(std::exchange(m_offset, end + 1), length));
}

base::Result<std::optional<Message>> StreamParser::takeMessage() {
    const base::BytesView bytes = base::asBytes(m_buffer).subspan(m_offset);
    if (bytes.size() < kLengthBytes) {
        return std::optional<Message>();
    }
    std::size_t length = 0;
    for (const std::uint8_t byte : bytes.first(kLengthBytes)) {
        length = length << 8 | byte;
    }
    if (length > m_maxMessageBytes) {
        return protocolError();
    }
    if (bytes.size() < kLengthBytes + length) {
        return std::optional<Message>();
    }
    m_offset += kLengthBytes + length;
    auto message = decodeFrame(base::asText(bytes.subspan(kLengthBytes, length)));
    if (!message) {
        return message.error();
    }
    return std::optional(*std::move(message));
}

base::Error protocolError() {
    return {base::phrase("The other side sent invalid data")};
}

SWIMSCOPE_DEFINE_VARIANT(Message);

}  // namespace swimscope::session::remote
