#include "engine/node/wire/stream_unwrapper.h"

#include <utility>

#include "engine/common/msgpack/reader.h"
#include "engine/node/wire/cipher.h"
#include "engine/node/wire/foreign.h"
#include "engine/node/wire/label.h"
#include "engine/node/wire/limits.h"
#include "engine/node/wire/lzw.h"
#include "engine/node/wire/message_codec.h"
#include "engine/node/wire/snappy.h"
#include "engine/node/wire/stream_layout.h"

namespace swimscope::wire {

using base::phrase;

namespace {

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

/// Decompresses the body of a complete compress message into `out`.
std::optional<StreamError> inflateBody(base::BytesView body, base::Bytes& out) {
    const auto error = [](base::LocalizedText reason) {
        return StreamError{StreamFault::BadCompress, std::move(reason)};
    };
    Scratch scratch;
    const auto compress = decodeCompress(body, scratch);
    if (!compress) {
        return error(compress.error().text);
    }
    if (compress->algo > kSnappy) {
        return error(phrase("unknown compression algorithm"));
    }
    if (const LzwResult result = inflateMessage(*compress, out); result != LzwResult::Ok) {
        return error(result == LzwResult::Corrupt
                         ? phrase("corrupt compressed data")
                         : phrase("decompressed message exceeds the size limit"));
    }
    if (out.empty()) {
        return error(phrase("decompressed message is empty"));
    }
    return std::nullopt;
}

}  // namespace

StreamUnwrapper::StreamUnwrapper(const Security& security, bool expectsLabel, SizeLimits limits)
    : m_security(security),
      m_limits(limits),
      m_step(expectsLabel ? Step::Label : Step::Encryption) {}

std::optional<StreamError> StreamUnwrapper::feed(base::BytesView bytes) {
    if (bytes.size() > kMaxStream - m_input.size()) {
        return StreamError{StreamFault::TooLarge, phrase("TCP message exceeds the size limit")};
    }
    m_input.insert(m_input.end(), bytes.begin(), bytes.end());
    std::optional<StreamError> error;
    if (m_step == Step::Label) {
        error = readLabel();
    }
    if (m_step == Step::Encryption) {
        error = decrypt();
    }
    if (m_step == Step::Compression) {
        error = decompress();
    }
    return error;
}

void StreamUnwrapper::enterLayer(const base::Bytes& layer, Step step) {
    m_layer = &layer;
    m_offset = 0;
    m_step = step;
}

std::optional<StreamError> StreamUnwrapper::readLabel() {
    if (const auto other = detectForeignProtocol(rest())) {
        return StreamError{StreamFault::UnknownType, *other};
    }
    const LabelCheck label = checkLabel(rest(), m_security);
    if (label.verdict == LabelCheck::Verdict::Refused) {
        return StreamError{StreamFault::BadLabel, label.reason};
    }
    if (label.verdict == LabelCheck::Verdict::Accepted) {
        m_offset = m_labelSize = label.headerLength;
        m_step = Step::Encryption;
    }
    return std::nullopt;
}

std::optional<StreamError> StreamUnwrapper::decrypt() {
    const base::BytesView bytes = rest();
    if (bytes.empty()) {
        return std::nullopt;
    }
    if (bytes[0] != kEncryptByte) {
        if (m_security.encryptionEnabled() && m_security.verifyIncoming) {
            return StreamError{StreamFault::NotEncrypted,
                               phrase("message not encrypted (encryption required)")};
        }
        m_step = Step::Compression;
        return std::nullopt;
    }
    if (!m_security.encryptionEnabled()) {
        return StreamError{StreamFault::EncryptedWithoutKey,
                           phrase("message encrypted, but no key is configured")};
    }
    if (bytes.size() < kEncryptStreamHeader) {
        return std::nullopt;
    }
    std::size_t length = 0;
    for (std::size_t i = 1; i < kEncryptStreamHeader; ++i) {
        length = length << 8 | bytes[i];
    }
    const auto makeSizeError = [] {
        return StreamError{StreamFault::TooLarge, phrase("encrypted block exceeds the size limit")};
    };
    if (length > (m_limits == SizeLimits::Observer ? kMaxInflated : kMaxEncryptedStream)) {
        return makeSizeError();
    }
    if (bytes.size() < kEncryptStreamHeader + length) {
        return std::nullopt;
    }
    const base::Bytes aad = streamAad(bytes.first(kEncryptStreamHeader), m_security);
    const auto opened = decryptWithKeyring(
        m_security.keyring, bytes.subspan(kEncryptStreamHeader, length), aad, m_plain);
    // memberlist checks the size first, so the right key would not help.
    if (!opened && length > kMaxEncryptedStream) {
        return makeSizeError();
    }
    if (!opened) {
        return StreamError{StreamFault::Undecryptable, opened.error().text};
    }
    m_keyIndex = *opened;
    enterLayer(m_plain, Step::Compression);
    return std::nullopt;
}

std::optional<StreamError> StreamUnwrapper::decompress() {
    if (rest().empty() || rest()[0] != static_cast<std::uint8_t>(MessageType::Compress)) {
        m_step = Step::Done;
        return std::nullopt;
    }
    const base::BytesView body = rest().subspan(1);
    switch (m_scanner.advance(body)) {
        case msgpack::Scanner::State::NeedMore:
            return std::nullopt;
        case msgpack::Scanner::State::Invalid:
            return StreamError{StreamFault::BadCompress, phrase("malformed compressed message")};
        case msgpack::Scanner::State::Done:
            break;
    }
    auto error = inflateBody(body, m_inflated);
    if (!error) {
        enterLayer(m_inflated, Step::Done);
    }
    return error;
}

void StreamUnwrapper::inflatePartial() {
    if (m_step != Step::Compression) {
        return;
    }
    msgpack::Reader reader(rest().subspan(1));
    msgpack::Reader::StructForm form{};
    std::uint32_t fields = 0;
    if (!reader.readStruct(form, fields) || form != msgpack::Reader::StructForm::Map) {
        return;
    }
    std::string_view key;
    for (std::uint32_t i = 0; i < fields; ++i) {
        if (!reader.readText(key)) {
            break;
        }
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
        enterLayer(m_inflated, Step::Done);
    }
}

}  // namespace swimscope::wire
