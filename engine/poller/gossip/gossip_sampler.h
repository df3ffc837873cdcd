#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/poller/activity.h"
#include "engine/poller/gossip/gossip_deduplicator.h"
#include "engine/poller/pending_acks.h"

namespace swimscope::poller {

/// A live feed: the living are pinged in turn, and gossip rides on their acks. Its price is one
/// retransmission of each broadcast that comes, at whoever sends it, so its rate has a cap. Nothing
/// is made up for after a pause: a laptop that wakes sends no burst. Whose ping was lost is pinged
/// again out of turn, between the others, so that chance and a blocked port are soon told apart.
class GossipSampler final : public Activity {
public:
    using Activity::Activity;

    bool handleCommand(base::Instant now, PollerCommandId id,
                       const PollerCommand& command) override;
    void stop(base::Instant now) override;
    bool handleAck(base::Instant now, const base::Endpoint& from, const wire::Ack& ack) override;
    bool handleGossip(base::Instant now, const base::Endpoint& from, wire::MessageType type,
                      base::BytesView body) override;
    void expire(base::Instant now) override;
    std::optional<base::Instant> deadline() const override;

private:
    struct SentPing {
        std::string name;
        base::Endpoint to;
        base::Instant time{};
    };

    void pingNext(base::Instant now);
    const KnownMember* nextTarget();
    void recordMiss(const std::string& name);

    std::optional<PollerCommandId> m_id;
    base::Duration m_interval{};
    base::Instant m_next{};
    /// Who was pinged last.
    std::string m_last;
    /// How often in a row an ack did not come, and who is to be pinged again for it.
    std::map<std::string, std::uint32_t> m_missed;
    std::deque<std::string> m_retryQueue;
    bool m_lastWasRetry = false;
    PendingAcks<SentPing> m_sent;
    GossipDeduplicator m_deduplicator;
};

/// Reads a gossip message into a Heard without its teller; nothing, and `why`, when it can not be
/// read.
std::optional<GossipReceived> decodeGossip(wire::MessageType type, base::BytesView body,
                                           base::LocalizedText& reason);

}  // namespace swimscope::poller
