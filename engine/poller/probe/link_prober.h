#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/poller/activity.h"
#include "engine/poller/pending_acks.h"

namespace swimscope::poller {

/// Sends indirect probes within the rate limits and the traffic budget. A probe that the
/// PairingPolicy does not allow is skipped and has no result.
///
/// A probe that gets a nack or no response is sent once more. This host pings both nodes together
/// with that last attempt, which separates a failed link from a node that is down or slow. The RTT
/// from this host to the helper is subtracted from the duration of a probe.
///
/// A one-way test checks whether packets from node `from` arrive at node `to`. The prober asks `to`
/// to ping this host. That ping reveals the sequence number that `to` is waiting for. The prober
/// then pings `from` with that number and with `to` as the reply address. If `to` relays the
/// resulting ack, the direction works. A normal ping cannot test one direction, because it needs
/// both.
class LinkProber {
public:
    /// `perHelper` is the maximum number of requests per second to one node.
    LinkProber(PollerContext& context, double perHelper);

    /// Queues a probe from `from` to `to`.
    void addProbe(const LinkNode& from, const LinkNode& to);
    /// Queues a probe that consists of the last attempt only.
    void addRetest(const LinkNode& from, const LinkNode& to);
    /// Queues a one-way test. Its result is a copy of `probed` with `oneWayDelivered` set. There is
    /// no result if inbound UDP is blocked. Does nothing unless PollerOptions::self is set.
    void addOneWayTest(const LinkNode& from, const LinkNode& to, const LinkProbed& probed);
    /// Cancels all probes.
    void clear();

    /// Returns the number of probes that have not been sent yet.
    std::size_t queuedCount() const { return m_tasks.size(); }
    /// Returns the number of probes that have been skipped since clear().
    std::size_t skippedCount() const { return m_skippedCount; }
    bool isIdle() const { return m_tasks.empty() && m_probes.empty(); }
    /// Returns true if any node has responded since clear().
    bool hasResponse() const { return m_hasResponse; }

    /// These handlers return true if the message belongs to this prober.
    bool handleAck(base::Instant now, const wire::Ack& ack);
    bool handleNack(base::Instant now, const wire::Nack& nack);
    bool handlePing(const wire::Ping& ping);
    /// Handles timeouts and sends the queued probes that the limits allow.
    void advance(base::Instant now);
    std::optional<base::Instant> deadline() const;
    /// Returns the results collected since the last call.
    std::vector<LinkProbed> takeResults() { return std::exchange(m_results, {}); }

private:
    struct Task {
        LinkNode from;
        LinkNode to;
        bool isLastAttempt = false;
        /// Set for a one-way test.
        std::optional<LinkProbed> probed = {};
        /// While the task waits for a poll: the time of its next check, and the end of the wait.
        base::Instant notBefore = base::Instant::min();
        std::optional<base::Instant> pollDeadline = {};

        const base::Endpoint& helper() const { return probed ? to.address : from.address; }
    };
    struct Probe {
        Task task;
        base::Instant sentAt{};
        /// True once the helper of a one-way test has pinged this host.
        bool isPingReceived = false;
    };
    struct DirectPing {
        base::Endpoint address;
        base::Instant sentAt{};
    };
    /// The direct pings to one node.
    struct Baseline {
        base::Instant lastSentAt = base::Instant::min();
        /// The RTT of the last acked ping, and when that ping was sent.
        std::optional<base::Duration> rtt;
        base::Instant measuredAt = base::Instant::min();
    };

    base::Instant readyAt(const Task& task) const;
    /// Sends, postpones or skips the task, as the PairingPolicy decides.
    void start(base::Instant now, Task task);
    void send(base::Instant now, Task task);
    /// Pings `node` unless that was done within `maxAge`.
    void pingDirectly(base::Instant now, const LinkNode& node, base::Duration maxAge);
    /// Returns the RTT from this host to `node`, if a ping sent at or after `since` was acked.
    std::optional<base::Duration> findRtt(const LinkNode& node, base::Instant since) const;
    void finish(base::Instant now, Probe probe, LinkProbed::Verdict verdict);

    PollerContext& m_context;
    base::Duration m_helperInterval;
    std::deque<Task> m_tasks;
    PendingAcks<Probe> m_probes;
    PendingAcks<DirectPing> m_pings;
    /// At most kMaxHosts entries.
    std::map<base::Endpoint, Baseline> m_baselines;
    std::vector<LinkProbed> m_results;
    std::size_t m_skippedCount = 0;
    bool m_hasResponse = false;
};

/// Returns the earlier of two deadlines, or nullopt if neither is set.
inline std::optional<base::Instant> earlierOf(std::optional<base::Instant> a,
                                              std::optional<base::Instant> b) {
    return !a || (b && *b < *a) ? b : a;
}

}  // namespace swimscope::poller
