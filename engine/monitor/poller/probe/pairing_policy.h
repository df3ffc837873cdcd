#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "engine/common/base/address.h"
#include "engine/common/base/time.h"

namespace swimscope::poller {

struct PollerContext;

/// One end of a link.
struct LinkNode {
    std::string name;
    base::Endpoint address;
};

/// Decides whether the poller may make one node send a packet to another. memberlist piggybacks
/// gossip on every packet, so a probe between two clusters would merge them.
///
/// Terms:
/// - A member list *connects* two nodes if it has both as alive or suspect, each at its address.
/// - A complete list *separates* them if it has one as live, while the other has left, is missing
///   or has another address. A dead entry separates nothing, because it still receives gossip.
///
/// Rules:
/// 1. The newest list that connects or separates the nodes decides. A node can move to another
///    cluster with its name and address, so an older list proves nothing.
/// 2. That list must be younger than kMaxListAge, and a leave message of either node must have had
///    time to reach its sender. Otherwise the policy requests a poll.
/// 3. The local node's list does not count, because it is outdated after a suspend or an outage.
/// 4. A node whose own list has no peer is never paired. It has restarted without joining.
///    Neither is a node whose latest list is outside the ClusterBoundary.
/// 5. A routine probe must also directly follow a poll of its helper; see followsPoll().
class PairingPolicy {
public:
    enum class Decision : std::uint8_t { Allowed, Refused, NeedsPoll };

    /// memberlist's default GossipToTheDeadTime. A node that fails after a poll receives its
    /// cluster's gossip for at least this long, so a probe within this time discloses nothing new.
    static constexpr base::Duration kMaxListAge = std::chrono::seconds(30);

    /// Bounds the time that a routine probe can lose in the sender's identification and in a queue.
    static constexpr base::Duration kMaxRoutineDelay = std::chrono::seconds(2);

    /// `context` must outlive the policy.
    explicit PairingPolicy(const PollerContext& context) : m_context(context) {}

    /// Call this immediately before sending, because a decision can expire in a queue.
    Decision check(base::Instant now, const LinkNode& a, const LinkNode& b);
    /// Returns true if `helper` has just returned a list that has `target` alive at its address.
    /// The helper then gossips to that address anyway.
    bool followsPoll(base::Instant now, const LinkNode& helper, const LinkNode& target) const;
    /// Requests the member list of `node`.
    void requestPoll(base::Instant now, LinkNode node);
    /// Records a leave message from piggybacked gossip. Unknown names are ignored.
    void handleLeave(base::Instant now, std::string_view name);

    /// Returns when takePollRequest() must be called, or nullopt if there is no request.
    std::optional<base::Instant> deadline() const;
    /// Returns the next node whose member list the policy needs, once.
    std::optional<LinkNode> takePollRequest();

private:
    /// Returns when the deciding list was requested, or nullopt unless it connects the nodes.
    std::optional<base::Instant> findConnectionTime(const LinkNode& a, const LinkNode& b) const;
    /// Implements rule 4.
    bool isApart(const LinkNode& node) const;
    bool hasLeftSince(const LinkNode& node, base::Instant time) const;
    void requestPollOfEither(base::Instant now, const LinkNode& a, const LinkNode& b);

    const PollerContext& m_context;
    /// Time of the last leave message by name. An entry expires with the lists that it affects.
    std::map<std::string, base::Instant> m_leaves;
    std::deque<LinkNode> m_pollRequests;
    std::string m_lastPolledName;
    base::Instant m_pollRequestedAt = base::Instant::min();
};

}  // namespace swimscope::poller
