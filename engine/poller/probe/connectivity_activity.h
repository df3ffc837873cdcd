#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "engine/poller/activity.h"
#include "engine/poller/pending_acks.h"
#include "engine/poller/probe/link_members.h"
#include "engine/poller/probe/link_round.h"

namespace swimscope::poller {

/// Borrowed pings: every living member is asked to ping every other. A round has three parts.
///
/// 1. Each member is pinged by ourselves: what a helper's answer takes, less this, is between the
///    helper and its target.
/// 2. Each pair is asked for. A nack or silence is believed when it comes twice.
/// 3. Where two do not reach each other, each of its directions is tried alone, if Options::self is
/// known: `to` is
///    asked to ping us, which shows the number that it waits for, and `from` gets a ping with that
///    number whose ack is to go to `to`. What `to` then relays to us says whether it arrived. A
///    ping alone can not tell, because its ack needs the other direction.
class ConnectivityActivity final : public Activity {
public:
    using Activity::Activity;

    bool handleCommand(base::Instant now, PollerCommandId id,
                       const PollerCommand& command) override;
    void stop(base::Instant now) override;
    bool handleAck(base::Instant now, const base::Endpoint& from, const wire::Ack& ack) override;
    bool handleNack(base::Instant now, const base::Endpoint& from, const wire::Nack& nack) override;
    bool handlePing(base::Instant now, const base::Endpoint& from, const wire::Ping& ping) override;
    void expire(base::Instant now) override;
    std::optional<base::Instant> deadline() const override;

private:
    enum class Phase { Idle, Waiting, Baseline, Probing, OneWayTests };
    struct PendingProbe {
        LinkTask task;
        base::Instant sentAt{};
        /// Of a direction: who its ping is for, and whether it came.
        std::string token;
        bool pingReceived = false;
    };
    struct Counts {
        std::size_t reachable = 0;
        std::size_t unreachable = 0;
        std::size_t unresponsive = 0;
        std::size_t skipped = 0;
    };

    void beginRound(base::Instant now);
    void endRound(base::Instant now);
    /// Ends it with what came of it, or waits for the next one.
    void reportResult(base::Instant now, bool ok, base::Phrase text);
    void advance(base::Instant now);
    /// The first task that may leave now, or when one may.
    std::optional<LinkTask> takeReady(base::Instant now);
    std::optional<base::Instant> readyAt(base::Instant now) const;
    void sendReadyProbes(base::Instant now);
    void sendProbe(base::Instant now, const LinkTask& task);
    void sendOneWayProbe(base::Instant now, const LinkTask& task);
    void planDirections(std::size_t a, std::size_t b);
    void planRemainingDirections();
    void handleProbeAck(base::Instant now, const PendingProbe& probe);
    void handleProbeNack(base::Instant now, const PendingProbe& probe);
    void handleProbeTimeout(const PendingProbe& probe);
    void emitOneWayResult(const PendingProbe& probe, bool delivers);
    LinkProbed makeLinkEvent(const LinkTask& task) const;
    base::Duration adjustedElapsed(const PendingProbe& probe, base::Instant now) const;

    std::optional<PollerCommandId> m_id;
    base::Duration m_interval{};
    std::set<std::string> m_nodeNames;
    Phase m_phase = Phase::Idle;
    base::Instant m_nextRound{};

    LinkMembers m_members{context()};

    LinkRound m_round;
    /// Second tries, and directions.
    std::deque<LinkTask> m_tasks;
    PendingAcks<PendingProbe> m_pending;
    using Pair = std::pair<std::size_t, std::size_t>;
    /// At most kMaxFailedLinks.
    std::map<Pair, LinkProbed> m_failed;
    /// Whose directions are tried, the smaller number first.
    std::set<Pair> m_planned;
    Counts m_counts;
};

}  // namespace swimscope::poller
