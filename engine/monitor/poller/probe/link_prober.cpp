#include "engine/monitor/poller/probe/link_prober.h"

#include <algorithm>

#include "engine/monitor/poller/limits.h"

namespace swimscope::poller {

namespace {

/// Exceeds the longest common probe timeout (3 s in memberlist's WAN profile).
constexpr base::Duration kLinkReplyTimeout = std::chrono::seconds(5);
/// Maximum age of the helper's RTT for the first attempt of a probe.
constexpr base::Duration kBaselineMaxAge = std::chrono::seconds(60);
/// A direct ping that was sent at most this long before a probe counts as simultaneous.
constexpr base::Duration kSimultaneousPingAge = std::chrono::milliseconds(250);
constexpr base::Duration kPairingRecheckInterval = std::chrono::milliseconds(250);
/// Start of the target name that identifies the ping of a one-way test.
constexpr std::string_view kOneWayPrefix = "swimscope-link-";

}  // namespace

LinkProber::LinkProber(PollerContext& context, double perHelper,
                       io::DeferredCall::Function onProgress)
    : m_context(context),
      m_helperInterval(intervalForRate(perHelper)),
      m_onProgress(context.waiters, std::move(onProgress)) {}

void LinkProber::addProbe(const LinkNode& from, const LinkNode& to) {
    m_queue.push_back({from, to});
}

void LinkProber::addRoutineProbe(const LinkNode& from, const LinkNode& to) {
    m_queue.push_back({.from = from, .to = to, .isRoutine = true});
}

void LinkProber::addRetest(const LinkNode& from, const LinkNode& to) {
    m_queue.push_back({from, to, /*isLastAttempt=*/true});
}

void LinkProber::addOneWayTest(const LinkNode& from, const LinkNode& to, const LinkProbed& probed) {
    if (m_context.options.self) {
        m_queue.push_front({from, to, /*isLastAttempt=*/false, probed});
    }
}

void LinkProber::clear() {
    m_queue.clear();
    m_probes.cancel();
    m_pings.cancel();
    m_baselines.clear();
    m_results.clear();
    m_skippedCount = 0;
    m_hasResponse = false;
}

base::Instant LinkProber::readyAt(const Attempt& attempt) const {
    if (attempt.isRoutine) {
        return std::max({attempt.notBefore, m_context.budget.availableAt(),
                         m_context.probeLimiter.globalReadyAt()});
    }
    return std::max(attempt.notBefore, m_context.probeLimiter.readyAt(
                                           m_context.budget.availableAt(), attempt.helper()));
}

void LinkProber::advance(base::Instant now) {
    while (m_probes.size() < kMaxPendingAcks && m_context.probeLimiter.globalReadyAt() <= now) {
        const auto ready =
            std::find_if(m_queue.begin(), m_queue.end(),
                         [&](const Attempt& attempt) { return readyAt(attempt) <= now; });
        if (ready == m_queue.end()) {
            return;
        }
        Attempt attempt = std::move(*ready);
        m_queue.erase(ready);
        start(now, std::move(attempt));
    }
}

std::optional<base::Instant> LinkProber::deadline() const {
    const base::Instant earliest =
        std::max(m_context.probeLimiter.globalReadyAt(), m_context.budget.availableAt());
    std::optional<base::Instant> first;
    // This function runs after every event, so stop at the first attempt that waits only for the
    // overall limits.
    for (auto attempt = m_queue.begin();
         attempt != m_queue.end() && first != earliest && m_probes.size() < kMaxPendingAcks;
         ++attempt) {
        first = earlierOf(first, readyAt(*attempt));
    }
    return first;
}

void LinkProber::start(base::Instant now, Attempt attempt) {
    if (attempt.isRoutine && !m_context.pairing.followsPoll(now, attempt.from, attempt.to)) {
        ++m_skippedCount;
        return;
    }
    const PairingPolicy::Decision decision = m_context.pairing.check(now, attempt.from, attempt.to);
    if (decision == PairingPolicy::Decision::Allowed) {
        attempt.pollDeadline.reset();
        m_context.probeLimiter.recordRequest(now, attempt.helper(), m_helperInterval);
        m_probes.add(attempt.probed ? testOneWay(std::move(attempt)) : probe(std::move(attempt)));
        return;
    }
    if (!attempt.pollDeadline) {
        attempt.pollDeadline = now + m_context.options.streamTimeout;
    }
    if (decision == PairingPolicy::Decision::NeedsPoll && now < *attempt.pollDeadline) {
        // Without any ack, a slow poll would be mistaken for blocked UDP.
        if (!m_hasResponse) {
            pingDirectly(now, attempt.from, kBaselineMaxAge);
        }
        attempt.notBefore = now + kPairingRecheckInterval;
        m_queue.push_back(std::move(attempt));
    } else if (!attempt.probed) {
        ++m_skippedCount;
    }
}

io::Task<> LinkProber::probe(Attempt attempt) {
    const LinkNode& from = attempt.from;
    const LinkNode& to = attempt.to;
    const base::Instant sentAt = m_context.now();
    if (attempt.isLastAttempt) {
        pingDirectly(sentAt, from, kSimultaneousPingAge);
        pingDirectly(sentAt, to, kSimultaneousPingAge);
    } else {
        const bool isKnown = findRtt(from, base::Instant::min()).has_value();
        pingDirectly(sentAt, from, isKnown ? kBaselineMaxAge : kSimultaneousPingAge);
    }
    const std::uint32_t seqNo = m_context.sender.nextSeqNo();
    Inbox inbox(m_context.waiters);
    inbox.expect(AckKey{seqNo});
    inbox.expect(NackKey{seqNo});
    ++m_context.indirectProbes;
    m_context.sender.sendIndirectPing(from.address, seqNo, to.address, to.name);

    const Input reply = co_await inbox.receive(sentAt + kLinkReplyTimeout);
    if (!concludeAttempt(attempt, reply)) {
        co_return;
    }
    std::optional<base::Duration> timeAtHelper;
    if (const auto rtt = findRtt(from, base::Instant::min())) {
        timeAtHelper = std::max(base::Duration::zero(), reply.elapsed - *rtt);
    }
    LinkProbed& link = m_results.emplace_back();
    link.from = from.name;
    link.to = to.name;
    if (reply.kind == Input::Ack) {
        link.verdict = LinkProbed::Verdict::Reachable;
        link.rtt = timeAtHelper;
    } else if (reply.kind == Input::Nack) {
        link.verdict = LinkProbed::Verdict::Unreachable;
        link.probeTimeout = timeAtHelper;
        const auto helperRtt = findRtt(from, sentAt - kSimultaneousPingAge);
        const auto targetRtt = findRtt(to, sentAt - kSimultaneousPingAge);
        link.isInconclusive = !helperRtt || !targetRtt ||
                              2 * std::chrono::abs(*helperRtt - *targetRtt) >= link.probeTimeout;
    } else {
        link.verdict = LinkProbed::Verdict::HelperUnresponsive;
    }
}

io::Task<> LinkProber::testOneWay(Attempt attempt) {
    const LinkNode& from = attempt.from;
    const LinkNode& to = attempt.to;
    if (!m_context.canRequestReversePing(to.address)) {
        m_onProgress.request();
        co_return;
    }
    const base::Instant end = m_context.now() + kLinkReplyTimeout;
    Inbox inbox(m_context.waiters);
    const std::uint32_t seqNo = m_context.requestReversePing(inbox, to.address, kOneWayPrefix);
    inbox.expect(AckKey{seqNo});
    inbox.expect(NackKey{seqNo});

    Input reply = co_await inbox.receive(end);
    const bool wasPinged = reply.kind == Input::Ping;
    if (wasPinged) {
        // Send twice, because the packet from this host may itself be lost.
        for (int i = 0; i < 2; ++i) {
            ++m_context.pings;
            m_context.sender.sendPingWithReplyAddress(from.address, reply.ping->seqNo, from.name,
                                                      to.address, to.name);
        }
        reply = co_await inbox.receive(end);
    }
    if (!concludeAttempt(attempt, reply)) {
        co_return;
    }
    // If the helper's ping never arrived, no ack was triggered and a nack proves nothing.
    if (reply.kind == Input::Ack || (reply.kind == Input::Nack && wasPinged)) {
        attempt.probed->oneWayDelivered = reply.kind == Input::Ack;
        m_results.push_back(*std::move(attempt.probed));
    }
}

bool LinkProber::concludeAttempt(const Attempt& attempt, const Input& reply) {
    m_onProgress.request();
    if (reply.kind != Input::Timeout) {
        m_hasResponse = true;
    }
    if (reply.kind == Input::Ack || attempt.isLastAttempt) {
        return true;
    }
    m_queue.push_front(attempt);
    m_queue.front().isLastAttempt = true;
    m_queue.front().isRoutine = false;
    return false;
}

void LinkProber::pingDirectly(base::Instant now, const LinkNode& node, base::Duration maxAge) {
    if (m_baselines.size() >= kMaxHosts) {
        m_baselines.clear();
    }
    Baseline& baseline = m_baselines[node.address];
    if (baseline.lastSentAt < now - maxAge && m_pings.size() < kMaxPendingAcks) {
        baseline.lastSentAt = now;
        m_pings.add(measureRtt(node));
    }
}

io::Task<> LinkProber::measureRtt(LinkNode node) {
    const base::Instant sentAt = m_context.now();
    Inbox inbox(m_context.waiters);
    m_context.sendPing(inbox, node.address, node.name);
    const Input reply = co_await inbox.receive(sentAt + kLinkReplyTimeout);
    if (reply.kind == Input::Ack) {
        Baseline& baseline = m_baselines[node.address];
        baseline.rtt = reply.elapsed;
        baseline.measuredAt = sentAt;
        m_hasResponse = true;
    }
}

std::optional<base::Duration> LinkProber::findRtt(const LinkNode& node, base::Instant since) const {
    const auto known = m_baselines.find(node.address);
    return known != m_baselines.end() && known->second.measuredAt >= since ? known->second.rtt
                                                                           : std::nullopt;
}

}  // namespace swimscope::poller
