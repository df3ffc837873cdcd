#pragma once

#include <compare>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/common/base/time.h"
#include "engine/monitor/events/message_record.h"

/// What a capture has measured of the peers' messages. The wire does not show for which nodes a
/// message was meant, so nothing here calls a message lost.
namespace swimscope::events {

/// The transport of a message, with its type byte or format.
struct TrafficKind {
    /// A stable name for JSON and filters, such as "udp-json" or "tcp-type-1".
    std::string id{};
    base::Phrase name{};

    bool operator==(const TrafficKind&) const = default;
};

/// Returns an empty kind if the payload was not recorded.
TrafficKind classifyMessage(const MessageRecord& message);

/// To how many of the other live nodes a message was sent.
struct SentShare {
    std::size_t sent = 0;
    std::size_t total = 0;

    /// Returns text such as "3/19", for filters.
    std::string toString() const { return std::to_string(sent) + "/" + std::to_string(total); }
    auto operator<=>(const SentShare&) const = default;
};

/// The messages of one kind. The copies of a UDP message count about ten seconds after the last.
struct KindTraffic {
    TrafficKind kind{};
    bool isTcp = false;
    std::uint64_t count = 0;
    /// Sizes of the payloads in bytes.
    std::size_t minSize = 0;
    std::size_t maxSize = 0;
    /// Counts the messages by the number of nodes to which they were sent. A message counts only if
    /// the capture has all of its copies; see capture::TrafficMeter.
    std::map<SentShare, std::uint64_t> distribution{};
    /// Number of messages that `distribution` lacks for good.
    std::uint64_t omittedCount = 0;
    /// The fewest and the most copies that one node has sent of a message in `distribution`.
    std::size_t minTransmissions = 0;
    std::size_t maxTransmissions = 0;
    /// Number of messages that a node has sent on after a copy was sent to it.
    std::uint64_t relayedCount = 0;

    std::uint64_t measuredCount() const;
    bool operator==(const KindTraffic&) const = default;
};

struct RejectedPackets {
    base::Phrase reason{};
    std::uint64_t count = 0;

    bool operator==(const RejectedPackets&) const = default;
};

struct TrafficSummary {
    /// The time that the captured packets span, without the pauses between captures.
    base::Duration duration{};
    /// Both are in the order of their first appearance.
    std::vector<KindTraffic> kinds{};
    std::vector<RejectedPackets> rejected{};
    /// Two nodes between which the capture had no packet when the last message was counted.
    std::optional<std::pair<std::string, std::string>> missingLink{};

    std::uint64_t messageCount() const;
    std::uint64_t rejectedCount() const;
    /// Returns messages per second, or nullopt for a capture of less than a second.
    std::optional<double> findRate(const KindTraffic& traffic) const;
    bool operator==(const TrafficSummary&) const = default;
};

/// One row of the table that the GUI and the CLI show.
struct TrafficRow {
    /// True if the row belongs to the last row without this flag.
    bool isDetail = false;
    base::Phrase label{};
    base::Phrase value{};
    /// The messages that the row counts. `kindId` is empty if it counts no particular ones.
    std::string kindId{};
    std::optional<SentShare> share{};

    bool operator==(const TrafficRow&) const = default;
};

/// `droppedCount` is unset if the source does not report dropped packets, as a file does not.
/// A kind of protobuf has the name of the type that `schema` assigns to it.
std::vector<TrafficRow> tabulateTraffic(const TrafficSummary& summary,
                                        std::optional<std::uint64_t> droppedCount,
                                        const payload::SchemaRef& schema = {});

}  // namespace swimscope::events
