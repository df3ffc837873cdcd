#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/poller/activity.h"
#include "engine/poller/pending_acks.h"

namespace swimscope::poller {

/// The nodes that take part in a connectivity round, with the round-trip time from this host to
/// each. Pings each node up to three times, at the overall indirect probe rate.
class ConnectivityParticipants {
public:
    struct Member {
        std::string name;
        base::Endpoint address;
        /// Nullopt if the node acked no ping.
        std::optional<base::Duration> rtt;
    };

    explicit ConnectivityParticipants(PollerContext& context) : m_context(context) {}

    /// Selects all live nodes, or only those in `nodeNames` if it is not empty. The pings are sent
    /// by expire().
    void selectNodes(base::Instant now, const std::set<std::string>& nodeNames);
    void clear();

    std::size_t size() const { return m_members.size(); }
    const Member& operator[](std::size_t index) const { return m_members[index]; }
    /// Returns true if the node is still reported as live.
    bool isLive(std::size_t index) const;

    /// Returns true once every node has acked or used up its attempts.
    bool isDone() const { return m_pingedCount == m_members.size() && m_pending.empty(); }
    bool hasAnyAck() const {
        return std::any_of(m_members.begin(), m_members.end(),
                           [](const Member& member) { return member.rtt.has_value(); });
    }
    /// Returns true if the ack matches one of the pending pings that measure the round-trip time
    /// from this host to each node.
    bool handleAck(base::Instant now, const wire::Ack& ack);
    void expire(base::Instant now);
    std::optional<base::Instant> deadline() const;

private:
    struct BaselinePing {
        std::size_t index = 0;
        unsigned attempt = 1;
        base::Instant sentAt{};
    };
    void sendPing(base::Instant now, std::size_t index, unsigned attempt);

    PollerContext& m_context;
    std::vector<Member> m_members;
    std::size_t m_pingedCount = 0;
    base::Instant m_next{};
    PendingAcks<BaselinePing> m_pending;
};

}  // namespace swimscope::poller
