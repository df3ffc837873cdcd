#include <array>
#include <cstddef>
#include <cstdint>
#include <format>
#include <string>
#include <string_view>
#include <utility>

#include "engine/common/base/bytes.h"
#include "engine/node/library/cluster.h"

namespace swimscope::cluster_api {

namespace {

struct MetricField {
    std::string_view name;
    std::uint64_t Metrics::* value;
};

constexpr auto kMetricFields = std::to_array<MetricField>({
    {"udpPacketsReceived", &Metrics::udpPacketsReceived},
    {"udpPacketsSent", &Metrics::udpPacketsSent},
    {"udpBytesReceived", &Metrics::udpBytesReceived},
    {"udpBytesSent", &Metrics::udpBytesSent},
    {"udpErrors", &Metrics::udpErrors},
    {"tcpAccepted", &Metrics::tcpAccepted},
    {"tcpDialed", &Metrics::tcpDialed},
    {"tcpBytesReceived", &Metrics::tcpBytesReceived},
    {"tcpBytesSent", &Metrics::tcpBytesSent},
    {"tcpErrors", &Metrics::tcpErrors},
    {"probes", &Metrics::probes},
    {"probesFailed", &Metrics::probesFailed},
    {"pushPulls", &Metrics::pushPulls},
    {"aliveMessages", &Metrics::aliveMessages},
    {"suspectMessages", &Metrics::suspectMessages},
    {"deadMessages", &Metrics::deadMessages},
    {"refutations", &Metrics::refutations},
    {"queuedBroadcasts", &Metrics::queuedBroadcasts},
    {"queuedSends", &Metrics::queuedSends},
    {"queuedEvents", &Metrics::queuedEvents},
});
static_assert(sizeof(Metrics) == kMetricFields.size() * sizeof(std::uint64_t),
              "List each field of Metrics");

}  // namespace

std::string toText(MemberState state) {
    switch (state) {
        case MemberState::Alive:
            return "Alive";
        case MemberState::Suspect:
            return "Suspect";
        case MemberState::Dead:
            return "Dead";
        case MemberState::Left:
            return "Left";
    }
    return std::to_string(std::to_underlying(state));
}

std::string toText(ErrorCode code) {
    switch (code) {
        case ErrorCode::None:
            return "None";
        case ErrorCode::InvalidArgument:
            return "InvalidArgument";
        case ErrorCode::TooLarge:
            return "TooLarge";
        case ErrorCode::AddressInUse:
            return "AddressInUse";
        case ErrorCode::UnknownMember:
            return "UnknownMember";
        case ErrorCode::MemberGone:
            return "MemberGone";
        case ErrorCode::HasLeft:
            return "HasLeft";
        case ErrorCode::QueueFull:
            return "QueueFull";
        case ErrorCode::Timeout:
            return "Timeout";
        case ErrorCode::Unreachable:
            return "Unreachable";
        case ErrorCode::Rejected:
            return "Rejected";
        case ErrorCode::IncompatibleVersion:
            return "IncompatibleVersion";
        case ErrorCode::System:
            return "System";
        case ErrorCode::NoPeers:
            return "NoPeers";
        case ErrorCode::NameTaken:
            return "NameTaken";
    }
    return std::to_string(std::to_underlying(code));
}

std::string toText(JoinState state) {
    switch (state) {
        case JoinState::Joining:
            return "Joining";
        case JoinState::Joined:
            return "Joined";
        case JoinState::Alone:
            return "Alone";
        case JoinState::NameTaken:
            return "NameTaken";
        case JoinState::Left:
            return "Left";
    }
    return std::to_string(std::to_underlying(state));
}

std::string toText(NoticeLevel level) {
    switch (level) {
        case NoticeLevel::Info:
            return "Info";
        case NoticeLevel::Warning:
            return "Warning";
        case NoticeLevel::Error:
            return "Error";
    }
    return std::to_string(std::to_underlying(level));
}

std::string toText(Timing timing) {
    switch (timing) {
        case Timing::Lan:
            return "Lan";
        case Timing::Wan:
            return "Wan";
        case Timing::Local:
            return "Local";
    }
    return std::to_string(std::to_underlying(timing));
}

std::string toText(const VersionRange& versions) {
    return std::format("{} ({} to {})", versions.current, versions.min, versions.max);
}

std::string toText(const Member& member) {
    return std::format("{} ({})", base::printable(member.name), member.address());
}

std::string toText(const Message& message) {
    const std::size_t size = message.bytes.size();
    return std::format("{} {} from {} ({})", size, size == 1 ? "byte" : "bytes", message.from,
                       message.reliable ? "TCP" : "UDP");
}

std::string toText(const Error& error) {
    return error.text;
}

std::string toText(const OperationResult& result) {
    return result.text;
}

std::string toText(const Metrics& metrics) {
    std::string text;
    for (const MetricField& field : kMetricFields) {
        text += std::format("{}{}={}", text.empty() ? "" : " ", field.name, metrics.*field.value);
    }
    return text;
}

}  // namespace swimscope::cluster_api
