#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

#include "engine/capture/message_path.h"
#include "engine/capture/packet.h"
#include "engine/events/capture_state.h"

namespace swimscope::capture {

/// Determines whether each UDP message of a capture was sent to every node. It must never report a
/// loss that did not happen, so it omits a message of which the capture can lack a copy.
///
/// memberlist fills each ping and ack with queued broadcasts. An *underfilled probe* is such a
/// packet that is at most half full, and shows that the sender has no other broadcast queued. A
/// node is *steady* for a message if it sent such probes from before the first copy until after the
/// last.
///
/// A message is checked only if:
///  - the capture has packets between all pairs of nodes. A capture on one of several hosts
///    does not.
///  - no packet was dropped or unreadable while it spread.
///  - its senders are steady. Otherwise copies can precede the capture or still be queued.
///
/// A node that has joined, left or died meanwhile is ignored, unless it is the first sender. A
/// steady node without a copy has missed the message. That is a lost broadcast only if the message
/// was gossiped: a copy shared a compound packet, or a sender repeated it to other nodes in a later
/// gossip round.
///
/// A node that learns old data from a push/pull can gossip it again, and the nodes that already
/// have it do not relay it. A miss is therefore omitted if the same bytes were seen before, if the
/// first sender has just joined, or if nodes relay other messages but not this one.
///
/// Memory is bounded. Performs no I/O and is not thread-safe.
class BroadcastCheck {
public:
    /// Records the activity of the nodes. Call it for every UDP packet.
    void addPacket(const CapturedCluster& cluster, const Packet& packet);
    /// Records that the capture may lack packets up to the latest one.
    void addGap() { m_gapAt = m_latest; }
    /// Continues the counts with another capture.
    void restart();
    /// Counts a message whose first copy was at `time`, once no further copy is expected. `hash`
    /// identifies its bytes. `copies` must be sorted by time and not be empty.
    events::MessageReach addMessage(const CapturedCluster& cluster, base::WallTime time,
                                    std::size_t hash, std::span<const CapturedCopy> copies);

    const events::BroadcastResult& result() const { return m_result; }

private:
    struct Node {
        /// The current series of underfilled probes, in which no pause exceeds kCopyWindow.
        base::WallTime firstUnderfilledAt = base::WallTime::max();
        base::WallTime lastUnderfilledAt{};
        /// When gossip last showed that the node has joined, left or died.
        base::WallTime changedAt{};
        std::set<const Node*> peers{};

        bool isSteady(base::WallTime first, base::WallTime last) const {
            return firstUnderfilledAt < first && lastUnderfilledAt > last;
        }
        /// Includes a change shortly before `time`, which not all nodes have received yet.
        bool hasChangedSince(base::WallTime time) const;
    };

    /// Returns null for an empty name and beyond kMaxCheckedNodes.
    Node* addNode(std::string_view name);
    const Node* findNode(std::string_view name) const;
    void readMembership(const Packet& packet, const Part& part);
    /// Returns true if the hash is new.
    bool rememberMessage(std::size_t hash);
    /// Updates BroadcastResult::missingLink.
    bool checkCoverage(const std::vector<std::string_view>& members);
    /// Returns the number of members that have missed the message, or nullopt if that is unknown.
    std::optional<std::size_t> countMisses(const std::vector<std::string_view>& members,
                                           const std::set<std::string, std::less<>>& senders,
                                           const std::set<std::string, std::less<>>& recipients,
                                           base::WallTime first, base::WallTime last) const;

    std::map<std::string, Node, std::less<>> m_nodes;
    /// The last members between all of which the capture has packets.
    std::vector<std::string> m_coveredMembers;
    /// The hashes of the last kMaxRememberedMessages messages.
    std::unordered_set<std::size_t> m_hashes;
    std::deque<std::size_t> m_hashOrder;
    base::WallTime m_latest{};
    base::WallTime m_gapAt{};
    events::BroadcastResult m_result;
};

}  // namespace swimscope::capture
