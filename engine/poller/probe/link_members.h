#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/poller/activity.h"
#include "engine/poller/pending_acks.h"

namespace swimscope::poller {

/// Who takes part in a round of links, and our own round trip to each: every one is pinged by
/// ourselves, up to three times, at the rate of all borrowed pings.
class LinkMembers {
public:
    struct Member {
        std::string name;
        base::Endpoint address;
        /// Nothing when it answered no ping.
        std::optional<base::Duration> rtt;
    };

    explicit LinkMembers(PollerContext& context) : m_context(context) {}

    /// Takes in everybody who lives now, or of these names only; pings leave with expire().
    void collect(base::Instant now, const std::set<std::string>& nodeNames);
    void clear();

    std::size_t size() const { return m_members.size(); }
    const Member& operator[](std::size_t index) const { return m_members[index]; }
    /// Whether contacts still say that it lives.
    bool isLive(std::size_t index) const;

    /// Every member has answered or been given up.
    bool isDone() const { return m_pingedCount == m_members.size() && m_pending.empty(); }
    bool hasAnyAck() const {
        return std::any_of(m_members.begin(), m_members.end(),
                           [](const Member& member) { return member.rtt.has_value(); });
    }
    /// True when it was for one of these pings.
    bool handleAck(base::Instant now, const wire::Ack& handleAck);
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
