#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/monitor/capture/packet.h"
#include "engine/monitor/events/feed.h"
#include "engine/monitor/events/traffic_summary.h"

namespace swimscope::capture {

/// The most important reason why a capture does not show all gossip.
struct CaptureNotice {
    enum class Kind : std::uint8_t {
        /// The file cannot be opened, is damaged, or has an unsupported link type.
        Unreadable,
        /// The snapshot length or a port filter has cut packets.
        Truncated,
        /// No given key decrypts some or all of the gossip.
        KeyNeeded,
        /// All gossip has another label than the given one.
        OtherLabel,
        NoGossip,
        /// All gossip is from or to one host, although the cluster has more.
        OneHost,
    };
    Kind kind = Kind::NoGossip;
    /// Complete sentences, with the tcpdump command if one would help.
    base::Phrase text{};

    bool operator==(const CaptureNotice&) const = default;
};

/// Describes all that has been read of a capture so far.
struct CaptureSummary {
    std::uint64_t frameCount = 0;
    /// Number of UDP packets and TCP messages that were decoded as gossip.
    std::uint64_t packetCount = 0;
    /// Times of the first and the latest of those packets.
    base::WallTime from{};
    base::WallTime until{};
    /// From 0 to 1. Unset for a pipe.
    std::optional<double> fraction{};
    /// Can change or disappear until `isFinished`.
    std::optional<CaptureNotice> notice{};
    events::TrafficSummary traffic{};
    /// True in the last step.
    bool isFinished = false;

    bool operator==(const CaptureSummary&) const = default;
};

/// What was read since the previous step: at most about 2,000 packets or 4 MB.
struct CaptureStep {
    /// Numbered from 1, with both addresses. The port of a node that has dialed is its gossip port
    /// if the node is known.
    std::vector<Packet> packets{};
    /// The status comes first if a node has changed; see events::Capabilities::hasDiagnosis. Then
    /// follow journal entries, suspicions and messages. The times are those of the capture.
    std::vector<events::FeedRecord> records{};
    /// Set while a later step can have older records: the time of the oldest one.
    std::optional<base::WallTime> openSince{};
    CaptureSummary summary{};
};

}  // namespace swimscope::capture
