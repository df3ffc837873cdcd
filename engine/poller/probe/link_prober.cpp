#include "engine/poller/probe/link_prober.h"

#include <algorithm>
#include <charconv>

#include "engine/poller/limits.h"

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

LinkProber::LinkProber(PollerContext& context, double perHelper)
    : m_context(context), m_helperInterval(intervalForRate(perHelper)) {}

void LinkProber::addProbe(const LinkNode& from, const LinkNode& to) {
    m_tasks.push_back({from, to});
}

void LinkProber::addRetest(const LinkNode& from, const LinkNode& to) {
    m_tasks.push_back({from, to, /*isLastAttempt=*/true});
}

void LinkProber::addOneWayTest(const LinkNode& from, const LinkNode& to, const LinkProbed& probed) {
    if (m_context.options.self) {
        m_tasks.push_front({from, to, /*isLastAttempt=*/false, probed});
    }
}

void LinkProber::clear() {
    m_tasks.clear();
    m_probes.clear();
    m_pings.clear();
    m_baselines.clear();
    m_results.clear();
    m_skippedCount = 0;
    m_hasResponse = false;
}

base::Instant LinkProber::readyAt(const Task& task) const {
    return std::max(task.notBefore,
                    m_context.probeLimiter.readyAt(m_context.budget.availableAt(), task.helper()));
}

void LinkProber::advance(base::Instant now) {
    while (m_pings.takeDue(now)) {
    }
    while (auto probe = m_probes.takeDue(now)) {
        finish(now, *std::move(probe), LinkProbed::Verdict::HelperUnresponsive);
    }
    while (m_probes.size() < kMaxPendingAcks && m_context.probeLimiter.globalReadyAt() <= now) {
        const auto ready = std::find_if(m_tasks.begin(), m_tasks.end(),
                                        [&](const Task& task) { return readyAt(task) <= now; });
        if (ready == m_tasks.end()) {
            return;
        }
        Task task = std::move(*ready);
        m_tasks.erase(ready);
        start(now, std::move(task));
    }
}

std::optional<base::Instant> LinkProber::deadline() const {
    const base::Instant earliest =
        std::max(m_context.probeLimiter.globalReadyAt(), m_context.budget.availableAt());
    std::optional<base::Instant> first;
    // This function runs after every event, so stop at the first task that waits only for the
    // overall limits.
    for (auto task = m_tasks.begin();
         task != m_tasks.end() && first != earliest && m_probes.size() < kMaxPendingAcks; ++task) {
        first = earlierOf(first, readyAt(*task));
    }
    return earlierOf(first, m_probes.deadline());
}

void LinkProber::start(base::Instant now, Task task) {
    const PairingPolicy::Decision decision = m_context.pairing.check(now, task.from, task.to);
    if (decision == PairingPolicy::Decision::Allowed) {
        task.pollDeadline.reset();
        send(now, std::move(task));
        return;
    }
    if (!task.pollDeadline) {
        task.pollDeadline = now + m_context.options.streamTimeout;
    }
    if (decision == PairingPolicy::Decision::NeedsPoll && now < *task.pollDeadline) {
        // Without any ack, a slow poll would be mistaken for blocked UDP.
        if (!m_hasResponse) {
            pingDirectly(now, task.from, kBaselineMaxAge);
        }
        task.notBefore = now + kPairingRecheckInterval;
        m_tasks.push_back(std::move(task));
    } else if (!task.probed) {
        ++m_skippedCount;
    }
}

void LinkProber::send(base::Instant now, Task task) {
    LinkNode target = task.to;
    if (!task.probed && task.isLastAttempt) {
        pingDirectly(now, task.from, kSimultaneousPingAge);
        pingDirectly(now, task.to, kSimultaneousPingAge);
    } else if (!task.probed) {
        const bool isKnown = findRtt(task.from, base::Instant::min()).has_value();
        pingDirectly(now, task.from, isKnown ? kBaselineMaxAge : kSimultaneousPingAge);
    }
    const std::uint32_t seqNo = m_context.sender.nextSeqNo();
    if (task.probed) {
        target = {std::string(kOneWayPrefix) + std::to_string(seqNo),
                  m_context.options.localAddressFor(task.helper())};
    }
    ++m_context.indirectProbes;
    m_context.probeLimiter.recordRequest(now, task.helper(), m_helperInterval);
    m_context.sender.sendIndirectPing(task.helper(), seqNo, target.address, target.name);
    m_probes.add(seqNo, now + kLinkReplyTimeout, {std::move(task), now});
}

void LinkProber::pingDirectly(base::Instant now, const LinkNode& node, base::Duration maxAge) {
    if (m_baselines.size() >= kMaxHosts) {
        m_baselines.clear();
    }
    Baseline& baseline = m_baselines[node.address];
    if (baseline.lastSentAt >= now - maxAge) {
        return;
    }
    const std::uint32_t seqNo = m_context.sender.nextSeqNo();
    if (m_pings.add(seqNo, now + kLinkReplyTimeout, {node.address, now})) {
        baseline.lastSentAt = now;
        ++m_context.pings;
        m_context.sender.sendPing(node.address, seqNo, node.name);
    }
}

std::optional<base::Duration> LinkProber::findRtt(const LinkNode& node, base::Instant since) const {
    const auto known = m_baselines.find(node.address);
    return known != m_baselines.end() && known->second.measuredAt >= since ? known->second.rtt
                                                                           : std::nullopt;
}

bool LinkProber::handleAck(base::Instant now, const wire::Ack& ack) {
    if (const auto ping = m_pings.take(ack.seqNo)) {
        Baseline& baseline = m_baselines[ping->address];
        baseline.rtt = now - ping->sentAt;
        baseline.measuredAt = ping->sentAt;
    } else if (auto probe = m_probes.take(ack.seqNo)) {
        finish(now, *std::move(probe), LinkProbed::Verdict::Reachable);
    } else {
        return false;
    }
    m_hasResponse = true;
    return true;
}

bool LinkProber::handleNack(base::Instant now, const wire::Nack& nack) {
    auto probe = m_probes.take(nack.seqNo);
    if (!probe) {
        return false;
    }
    m_hasResponse = true;
    finish(now, *std::move(probe), LinkProbed::Verdict::Unreachable);
    return true;
}

bool LinkProber::handlePing(const wire::Ping& ping) {
    if (!ping.node.starts_with(kOneWayPrefix)) {
        return false;
    }
    std::uint32_t seqNo = 0;
    std::from_chars(ping.node.data() + kOneWayPrefix.size(), ping.node.data() + ping.node.size(),
                    seqNo);
    Probe* probe = m_probes.find(seqNo);
    if (probe == nullptr || !probe->task.probed) {
        return false;
    }
    if (!probe->isPingReceived) {
        probe->isPingReceived = true;
        const Task& task = probe->task;
        // Send twice, because the packet from this host may itself be lost.
        for (int i = 0; i < 2; ++i) {
            ++m_context.pings;
            m_context.sender.sendPingWithReplyAddress(task.from.address, ping.seqNo, task.from.name,
                                                      task.to.address, task.to.name);
        }
    }
    return true;
}

void LinkProber::finish(base::Instant now, Probe probe, LinkProbed::Verdict verdict) {
    using enum LinkProbed::Verdict;
    Task& task = probe.task;
    if (verdict != Reachable && !task.isLastAttempt) {
        task.isLastAttempt = true;
        m_tasks.push_front(std::move(task));
        return;
    }
    if (task.probed) {
        // If the helper's ping never arrived, no ack was triggered and a nack proves nothing.
        if (verdict == Reachable || (verdict == Unreachable && probe.isPingReceived)) {
            task.probed->oneWayDelivered = verdict == Reachable;
            m_results.push_back(*std::move(task.probed));
        }
        return;
    }
    LinkProbed& link = m_results.emplace_back();
    link.from = task.from.name;
    link.to = task.to.name;
    link.verdict = verdict;
    const auto knownRtt = findRtt(task.from, base::Instant::min());
    if (knownRtt && verdict != HelperUnresponsive) {
        (verdict == Reachable ? link.rtt : link.probeTimeout) =
            std::max(base::Duration::zero(), now - probe.sentAt - *knownRtt);
    }
    if (verdict == Unreachable) {
        const auto helperRtt = findRtt(task.from, probe.sentAt - kSimultaneousPingAge);
        const auto targetRtt = findRtt(task.to, probe.sentAt - kSimultaneousPingAge);
        link.isInconclusive = !helperRtt || !targetRtt ||
                              2 * std::chrono::abs(*helperRtt - *targetRtt) >= link.probeTimeout;
    }
}

}  // namespace swimscope::poller
