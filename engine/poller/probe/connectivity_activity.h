#pragma once

#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "engine/poller/activity.h"
#include "engine/poller/pending_acks.h"
#include "engine/poller/probe/connectivity_participants.h"
#include "engine/poller/probe/link_round.h"

namespace swimscope::poller {

/// Measures connectivity by asking every live member to probe every other member. A round has three
/// phases:
/// 1. Ping each member directly. The round-trip time is later subtracted from indirect probe times.
/// 2. Request an indirect probe for each pair. A nack or timeout must occur twice to count.
/// 3. For failed pairs, test each direction separately if PollerOptions::self is set.
/// To test the direction from node `from` to node `to`, the poller asks `to` to ping this host.
/// That ping reveals the sequence number that `to` is waiting for. The poller then pings `from`
/// with that number and with `to` as the reply address. If `to` relays the resulting ack, the
/// direction works. A normal ping cannot test one direction, because it needs both.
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
        /// Used only when a single direction is tested, which starts by asking the destination node
        /// to ping this host. `token` is the target name that identifies that ping. `pingReceived`
        /// is true once the ping has arrived.
        std::string token;
        bool pingReceived = false;
    };
    struct LinkVerdictCounts {
        std::size_t reachable = 0;
        std::size_t unreachable = 0;
        std::size_t unresponsive = 0;
        std::size_t skipped = 0;
    };

    void beginRound(base::Instant now);
    void endRound(base::Instant now);
    /// Emits the round's result, then completes the command or schedules the next round.
    void reportResult(base::Instant now, bool ok, base::Phrase text);
    void advance(base::Instant now);
    /// takeReadyTask() removes the first task that the rate limit allows now. readyAt() returns the
    /// time at which one will be allowed.
    std::optional<LinkTask> takeReadyTask(base::Instant now);
    std::optional<base::Instant> nextProbeTime(base::Instant now) const;
    void sendReadyProbes(base::Instant now);
    void sendProbe(base::Instant now, const LinkTask& task);
    void sendOneWayProbe(base::Instant now, const LinkTask& task);
    void scheduleOneWayTests(std::size_t a, std::size_t b);
    void scheduleRemainingOneWayTests();
    void handleProbeAck(base::Instant now, const PendingProbe& probe);
    void handleProbeNack(base::Instant now, const PendingProbe& probe);
    void handleProbeTimeout(const PendingProbe& probe);
    void emitOneWayResult(const PendingProbe& probe, bool delivers);
    LinkProbed makeLinkEvent(const LinkTask& task) const;
    base::Duration elapsedMinusHelperRtt(const PendingProbe& probe, base::Instant now) const;

    std::optional<PollerCommandId> m_id;
    base::Duration m_interval{};
    std::set<std::string> m_nodeNames;
    Phase m_phase = Phase::Idle;
    base::Instant m_nextRound{};

    ConnectivityParticipants m_members{context()};

    LinkRound m_round;
    /// Retries, deferred probes and one-way tests.
    std::deque<LinkTask> m_tasks;
    PendingAcks<PendingProbe> m_pending;
    using NodeIndexPair = std::pair<std::size_t, std::size_t>;
    /// Failed links of this round, at most kMaxFailedLinks.
    std::map<NodeIndexPair, LinkProbed> m_failed;
    /// Node pairs whose two directions are already scheduled to be tested separately. The lower
    /// node index comes first.
    std::set<NodeIndexPair> m_planned;
    LinkVerdictCounts m_counts;
};

}  // namespace swimscope::poller
