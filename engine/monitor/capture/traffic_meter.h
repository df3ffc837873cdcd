#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "engine/monitor/capture/message_path.h"
#include "engine/monitor/capture/packet.h"
#include "engine/monitor/events/traffic_summary.h"

namespace swimscope::capture {

/// Builds the events::TrafficSummary of a capture. It counts every message, but adds a UDP message
/// to the distribution only if the capture has all of its copies, which requires:
///
///  - packets between all pairs of nodes. A capture on one of several hosts lacks them.
///  - no dropped or unreadable packet while the message spread.
///  - steady senders. Otherwise copies can precede the capture or still be queued.
///  - a copy to each sender but the first.
///
/// memberlist fills each ping and ack with queued broadcasts. An *underfilled probe* is such a
/// packet that is at most half full, and shows that the sender has no other broadcast queued. A
/// node is *steady* for a message if it sent such probes from before the first copy until after the
/// last.
///
/// Memory is bounded. Performs no I/O and is not thread-safe.
class TrafficMeter {
public:
    /// The position of a kind in events::TrafficSummary::kinds.
    using KindIndex = std::size_t;

    /// Records the activity of the nodes. Call it for every packet that is gossip.
    void addPacket(const CapturedCluster& cluster, const Packet& packet);
    /// Counts `packet` if one of its parts has an error. A node's UDP packet then is a gap.
    void countIfRejected(const CapturedCluster& cluster, const Packet& packet);
    /// Counts a packet of which the capture has only the start.
    void countCutPacket(bool isTcp);
    /// Records that the capture may lack packets up to the latest one.
    void addGap() { m_gapAt = m_latest; }
    /// Continues the counts with another capture.
    void restart();

    /// Counts a message at its first copy.
    KindIndex countMessage(const events::MessageRecord& message, bool isTcp);
    /// Counts the copies of a UDP message once no further one is expected. `copies` must be sorted
    /// by time and not be empty.
    events::MessageReach countCopies(const CapturedCluster& cluster, KindIndex kind,
                                     events::MessageRecord message,
                                     std::span<const CapturedCopy> copies);

    const events::TrafficSummary& summary() const { return m_summary; }

private:
    struct Node {
        /// The current series of underfilled probes, in which no pause exceeds kCopyWindow.
        base::WallTime firstUnderfilledAt = base::WallTime::max();
        base::WallTime lastUnderfilledAt{};
        std::set<const Node*> peers{};
    };

    /// Returns null for an empty name and beyond kMaxCheckedNodes.
    Node* addNode(std::string_view name);
    const Node* findNode(std::string_view name) const;
    void countRejection(base::Phrase reason);
    /// Updates events::TrafficSummary::missingLink.
    bool checkCoverage(const std::vector<std::string_view>& members);
    /// Returns true if no copy can precede the capture, be missing from it or still be queued.
    bool hasWholePeriod(const CapturedCluster& cluster, base::WallTime time,
                        std::span<const CapturedCopy> copies) const;

    std::map<std::string, Node, std::less<>> m_nodes;
    /// The last members between all of which the capture has packets.
    std::vector<std::string> m_coveredMembers;
    base::WallTime m_latest{};
    base::WallTime m_gapAt{};
    /// False until the first packet of each capture.
    bool m_hasPackets = false;
    events::TrafficSummary m_summary;
};

}  // namespace swimscope::capture
