#include "engine/session/remote/message.h"

#include <algorithm>
#include <array>
#include <type_traits>

#include "engine/diagnosis/analyzer.h"
#include "engine/diagnosis/archive/state_layout.h"

namespace swimscope::diagnosis {

/// Transfers one flag per alternative instead of an index, so that the layout hash covers them all.
template <typename... Types>
void transfer(Archive& archive, std::variant<Types...>& variant) {
    const auto transferAlternative = [&]<typename Type>(Type* active) {
        if (archive.transferNumber(active != nullptr, 1) == 0) {
            return;
        }
        active = archive.isLoading() ? &variant.template emplace<Type>() : active;
        if constexpr (!std::is_empty_v<Type>) {
            archive(*active);
        }
    };
    (transferAlternative(std::get_if<Types>(&variant)), ...);
}

namespace {

/// The poller options that the programs override; see LiveSettings::tunePoller.
struct PollerOverrides {
    base::Duration minInterval{};
    double samplesPerSecond = 0;
    double linksPerHelper = 0;
    bool hasOwnAddress = false;
};

void transferPollerOverrides(Archive& archive, std::function<void(poller::PollerOptions&)>& tune) {
    poller::PollerOptions tuned;
    tuned.self.emplace();
    if (tune) {
        tune(tuned);
    }
    PollerOverrides overrides{tuned.minInterval, tuned.samplesPerSecond, tuned.linksPerHelper,
                              tuned.self.has_value()};
    archive(overrides);
    if (archive.require(overrides.minInterval >= base::Duration::zero() &&
                        overrides.samplesPerSecond > 0 && overrides.linksPerHelper > 0)) {
        tune = [overrides](poller::PollerOptions& options) {
            options.minInterval = overrides.minInterval;
            options.samplesPerSecond = overrides.samplesPerSecond;
            options.linksPerHelper = overrides.linksPerHelper;
            options.self = overrides.hasOwnAddress ? options.self : std::nullopt;
        };
    }
}

}  // namespace

// The binding names all settings, so that a new one is a compile error until it is considered here.
static void transfer(Archive& archive, session::remote::StartRequest& request) {
    auto& [mode, seeds, bind, advertise, keys, keyFile, label, skipInboundLabelCheck,
           protocolVersion, app, dnsConfig, expectedNodes, pods, recording, entrySink, history,
           remote, pollInterval, rateLimit, emitMetrics, autoStart, allowAnySubnet, tunePoller,
           name, acceptedRisks, joinConfirmation, allowMerge, timing, verifyIncoming,
           verifyOutgoing, tags, meta, allowServerTags, ackPayload, allow, tuneNode] =
        request.settings;
    archive(mode, seeds, bind, advertise, keys, label, skipInboundLabelCheck, protocolVersion, app,
            dnsConfig, expectedNodes, pods, history, remote.keyFile, pollInterval, rateLimit,
            emitMetrics, autoStart, allowAnySubnet, name, acceptedRisks, joinConfirmation,
            allowMerge, timing, verifyIncoming, verifyOutgoing, tags, meta, allowServerTags,
            ackPayload, allow);
    transferPollerOverrides(archive, tunePoller);
    archive(request.previous);
}

}  // namespace swimscope::diagnosis

namespace swimscope::session::remote {

namespace {

/// Size of the big-endian length that precedes each message.
constexpr std::size_t kLengthBytes = 4;

}  // namespace

const std::string& buildId() {
    static const std::string kId = [] {
        // An archive starts with the hash of its layout.
        const base::Bytes messages = diagnosis::Archive::save(Message());
        const base::Bytes state = diagnosis::Analyzer().saveState();
        std::array<std::uint8_t, 4> hash{};
        for (std::size_t i = 0; i < 2 * hash.size(); ++i) {
            hash[i / 2] ^= static_cast<std::uint8_t>((messages[i] ^ state[i]) << i % 2);
        }
        return SWIMSCOPE_VERSION "-" + base::toHex(hash);
    }();
    return kId;
}

std::string encodeMessage(const Message& message) {
    const base::Bytes body = diagnosis::Archive::save(message);
    std::string bytes;
    for (std::size_t i = kLengthBytes; i-- > 0;) {
        bytes += static_cast<char>(body.size() >> 8 * i);
    }
    return bytes.append(base::asText(body));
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
    Message message;
    if (diagnosis::Archive::load(bytes.subspan(kLengthBytes, length), message) !=
        diagnosis::Archive::LoadResult::Loaded) {
        return protocolError();
    }
    return std::optional(std::move(message));
}

base::Error protocolError() {
    return {base::phrase("The other side sent invalid data")};
}

}  // namespace swimscope::session::remote
