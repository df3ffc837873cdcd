#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/monitor/poller/activity.h"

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
    /// `perHelper` is the maximum number of requests per second to one node. `onProgress` is called
    /// after a probe has ended, and should call advance() and takeResults().
    LinkProber(PollerContext& context, double perHelper, io::DeferredCall::Function onProgress);

    /// Queues a probe from `from` to `to`.
    void addProbe(const LinkNode& from, const LinkNode& to);
    /// Like addProbe(), for a probe that is sent only directly after a poll of `from`. The limit
    /// per helper does not delay it.
    void addRoutineProbe(const LinkNode& from, const LinkNode& to);
    /// Queues a probe that consists of the last attempt only.
    void addRetest(const LinkNode& from, const LinkNode& to);
    /// Queues a one-way test. Its result is a copy of `probed` with `oneWayDelivered` set. There is
    /// no result if inbound UDP is blocked. Does nothing unless PollerOptions::self is set.
    void addOneWayTest(const LinkNode& from, const LinkNode& to, const LinkProbed& probed);
    /// Cancels all probes.
    void clear();

    /// Returns the number of probes that have not been sent yet.
    std::size_t queuedCount() const { return m_queue.size(); }
    /// Returns the number of probes that have been skipped since clear().
    std::size_t skippedCount() const { return m_skippedCount; }
    bool isIdle() const { return m_queue.empty() && m_probes.empty(); }
    /// Returns true if any node has responded since clear().
    bool hasResponse() const { return m_hasResponse; }

    /// Sends the queued probes that the limits allow.
    void advance(base::Instant now);
    std::optional<base::Instant> deadline() const;
    /// Returns the results collected since the last call.
    std::vector<LinkProbed> takeResults() { return std::exchange(m_results, {}); }

private:
    struct Attempt {
        LinkNode from;
        LinkNode to;
        bool isLastAttempt = false;
        /// Set for a one-way test.
        std::optional<LinkProbed> probed = {};
        /// While the attempt waits for a poll: the time of its next check, and the end of the wait.
        base::Instant notBefore = base::Instant::min();
        std::optional<base::Instant> pollDeadline = {};
        /// True for the first attempt of a routine probe.
        bool isRoutine = false;

        const base::Endpoint& helper() const { return probed ? to.address : from.address; }
    };
    /// The direct pings to one node.
    struct Baseline {
        base::Instant lastSentAt = base::Instant::min();
        /// The RTT of the last acked ping, and when that ping was sent.
        std::optional<base::Duration> rtt;
        base::Instant measuredAt = base::Instant::min();
    };

    base::Instant readyAt(const Attempt& attempt) const;
    /// Sends, postpones or skips the attempt, as the PairingPolicy decides.
    void start(base::Instant now, Attempt attempt);
    io::Task<> probe(Attempt attempt);
    io::Task<> testOneWay(Attempt attempt);
    /// Records the end of an attempt. Returns false if a second attempt has been queued.
    bool concludeAttempt(const Attempt& attempt, const Input& reply);
    /// Pings `node` unless that was done within `maxAge`.
    void pingDirectly(base::Instant now, const LinkNode& node, base::Duration maxAge);
    /// Returns the RTT from this host to `node`, if a ping sent at or after `since` was acked.
    std::optional<base::Duration> findRtt(const LinkNode& node, base::Instant since) const;
    io::Task<> measureRtt(LinkNode node);

    PollerContext& m_context;
    base::Duration m_helperInterval;
    std::deque<Attempt> m_queue;
    /// At most kMaxHosts entries.
    std::map<base::Endpoint, Baseline> m_baselines;
    std::vector<LinkProbed> m_results;
    std::size_t m_skippedCount = 0;
    bool m_hasResponse = false;
    io::DeferredCall m_onProgress;
    io::TaskGroup m_probes;
    io::TaskGroup m_pings;
};

}  // namespace swimscope::poller
