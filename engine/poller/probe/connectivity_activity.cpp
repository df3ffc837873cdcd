#include "engine/poller/probe/connectivity_activity.h"

#include <algorithm>

#include "engine/poller/limits.h"

namespace swimscope::poller {

namespace {

/// Exceeds the longest common probe timeout (3 s in memberlist's WAN profile).
constexpr base::Duration kReplyTimeout = std::chrono::seconds(5);
constexpr unsigned kAttempts = 2;
/// Retry interval while fewer than two members are known.
constexpr base::Duration kMemberRecheckInterval = std::chrono::seconds(1);
/// Maximum number of tasks deferred because their helper is rate limited.
constexpr std::size_t kMaxDeferredTasks = 256;
constexpr const char* kToken = "swimscope-link-";

std::optional<base::Instant> earlierOf(std::optional<base::Instant> a,
                                       std::optional<base::Instant> b) {
    if (!a || !b) {
        return a ? a : b;
    }
    return std::min(*a, *b);
}

}  // namespace

bool ConnectivityActivity::handleCommand(base::Instant now, PollerCommandId id,
                                         const PollerCommand& command) {
    const auto* request = std::get_if<MeasureConnectivity>(&command);
    if (request == nullptr) {
        return false;
    }
    if (m_id) {
        stop(now);
    }
    if (context().knownMembers.nextPingable("") == nullptr &&
        context().knownMembers.liveCount() > 1) {
        context().completeCommand(
            id, /*ok=*/false,
            base::phrase("Cannot measure connectivity: this cluster does not use UDP"));
        return true;
    }
    if (request->interval <= base::Duration::zero() && context().knownMembers.liveCount() < 2) {
        context().completeCommand(id, /*ok=*/false,
                                  base::phrase("Cannot measure connectivity: fewer than two live "
                                               "nodes are known. Poll the cluster first."));
        return true;
    }
    m_id = id;
    m_interval = request->interval;
    m_nodeNames = request->nodeNames;
    beginRound(now);
    return true;
}

void ConnectivityActivity::stop(base::Instant) {
    if (m_id) {
        context().completeCommand(*m_id, /*ok=*/true,
                                  base::phrase("Connectivity measurement stopped"));
    }
    m_id.reset();
    m_phase = Phase::Idle;
    m_members.clear();
    m_pending.clear();
    m_tasks.clear();
}

void ConnectivityActivity::beginRound(base::Instant now) {
    m_members.selectNodes(now, m_nodeNames);
    m_failed.clear();
    m_planned.clear();
    m_tasks.clear();
    m_counts = {};
    m_round = LinkRound(m_members.size());
    if (m_members.size() < 2) {
        m_phase = Phase::Waiting;
        m_nextRound = now + kMemberRecheckInterval;
        return;
    }
    context().emitEvent(
        PollerResult{*m_id, /*final=*/false, /*ok=*/true,
                     base::phrase("Measuring connectivity for {1} node pairs ({0} nodes)",
                                  m_members.size(), m_round.pairCount())});
    m_phase = Phase::Baseline;
    advance(now);
}

void ConnectivityActivity::endRound(base::Instant now) {
    base::Phrase text = base::phrase(
        "Node pairs: {0} reachable, {1} unreachable, {2} unknown (no response from the source "
        "node)",
        m_counts.reachable, m_counts.unreachable, m_counts.unresponsive);
    if (m_counts.skipped > 0) {
        text = base::phrase("{0}, {1} skipped (node no longer alive)", text, m_counts.skipped);
    }
    reportResult(now, /*ok=*/true, std::move(text));
}

void ConnectivityActivity::reportResult(base::Instant now, bool ok, base::Phrase text) {
    if (m_interval <= base::Duration::zero()) {
        context().completeCommand(*m_id, ok, std::move(text));
        m_id.reset();
        m_phase = Phase::Idle;
        return;
    }
    context().emitEvent(PollerResult{*m_id, /*final=*/false, ok, std::move(text)});
    m_phase = Phase::Waiting;
    m_nextRound = now + m_interval;
}

/// Sends the probes that are due and advances through all completed phases.
void ConnectivityActivity::advance(base::Instant now) {
    if (m_phase == Phase::Waiting && now >= m_nextRound) {
        beginRound(now);
        return;
    }
    if (m_phase == Phase::Baseline) {
        m_members.expire(now);
        if (m_members.isDone() && !m_members.hasAnyAck()) {
            return reportResult(
                now, /*ok=*/false,
                base::phrase("Cannot measure connectivity: no node responds to pings. UDP is "
                             "blocked between this host and the cluster."));
        }
        if (m_members.isDone()) {
            m_phase = Phase::Probing;
        }
    }
    if (m_phase == Phase::Probing) {
        sendReadyProbes(now);
        if (m_tasks.empty() && m_pending.empty() && !m_round.current()) {
            scheduleRemainingOneWayTests();
            m_phase = Phase::OneWayTests;
        }
    }
    if (m_phase == Phase::OneWayTests) {
        sendReadyProbes(now);
        if (m_tasks.empty() && m_pending.empty()) {
            endRound(now);
        }
    }
}

std::optional<LinkTask> ConnectivityActivity::takeReadyTask(base::Instant now) {
    if (context().probeLimiter.globalReadyAt() > now) {
        return std::nullopt;
    }
    const auto ready = [&](const LinkTask& task) {
        return context().probeLimiter.readyAt(now, m_members[task.helper()].address) <= now;
    };
    const auto found = std::find_if(m_tasks.begin(), m_tasks.end(), ready);
    if (found != m_tasks.end()) {
        const LinkTask task = *found;
        m_tasks.erase(found);
        return task;
    }
    while (const auto next = m_phase == Phase::Probing ? m_round.current() : std::nullopt) {
        if (!m_members.isLive(next->from) || !m_members.isLive(next->to)) {
            ++m_counts.skipped;
            m_round.advance();
            continue;
        }
        if (ready(*next)) {
            m_round.advance();
            return next;
        }
        // Defer the task so that one rate-limited helper does not block the round.
        if (m_tasks.size() >= kMaxDeferredTasks) {
            return std::nullopt;
        }
        m_tasks.push_back(*next);
        m_round.advance();
    }
    return std::nullopt;
}

std::optional<base::Instant> ConnectivityActivity::nextProbeTime(base::Instant now) const {
    std::optional<base::Instant> first;
    const auto consider = [&](std::size_t helper) {
        first = earlierOf(first, context().probeLimiter.readyAt(now, m_members[helper].address));
    };
    for (const LinkTask& task : m_tasks) {
        consider(task.helper());
        // No task can be ready earlier than the global rate limit allows, so the remaining tasks
        // cannot give an earlier time. Skipping them matters for performance, because this function
        // runs after every event.
        if (first <= context().probeLimiter.globalReadyAt()) {
            return first;
        }
    }
    if (const auto next = m_phase == Phase::Probing ? m_round.current() : std::nullopt) {
        consider(next->helper());
    }
    return first;
}

void ConnectivityActivity::sendReadyProbes(base::Instant now) {
    while (m_pending.size() < kMaxPendingAcks) {
        const auto task = takeReadyTask(now);
        if (!task) {
            return;
        }
        if (task->oneWay) {
            sendOneWayProbe(now, *task);
        } else {
            sendProbe(now, *task);
        }
    }
}

void ConnectivityActivity::sendProbe(base::Instant now, const LinkTask& task) {
    const ConnectivityParticipants::Member& helper = m_members[task.from];
    const ConnectivityParticipants::Member& target = m_members[task.to];
    const std::uint32_t seqNo = context().sender.nextSeqNo();
    m_pending.add(seqNo, now + kReplyTimeout, {task, now, {}, false});
    ++context().indirectProbes;
    context().probeLimiter.recordRequest(now, helper.address);
    context().sender.sendIndirectPing(helper.address, seqNo, target.address, target.name);
}

void ConnectivityActivity::scheduleOneWayTests(std::size_t a, std::size_t b) {
    const bool bothReachable = m_members[a].rtt && m_members[b].rtt;
    if (!context().options.self || !bothReachable || m_planned.size() >= kMaxOneWayTestPairs ||
        !m_planned.insert(std::minmax(a, b)).second) {
        return;
    }
    m_tasks.push_back({a, b, 1, /*oneWay=*/true});
    m_tasks.push_back({b, a, 1, /*oneWay=*/true});
}

/// Schedules a separate test of each direction for the remaining failed node pairs. Pairs in which
/// both nodes failed to probe each other were scheduled earlier, so this covers the pairs in which
/// only one probe failed.
void ConnectivityActivity::scheduleRemainingOneWayTests() {
    for (const auto& [pair, link] : m_failed) {
        scheduleOneWayTests(pair.first, pair.second);
    }
}

void ConnectivityActivity::sendOneWayProbe(base::Instant now, const LinkTask& task) {
    const ConnectivityParticipants::Member& helper = m_members[task.to];
    const std::uint32_t seqNo = context().sender.nextSeqNo();
    std::string token = kToken + std::to_string(seqNo);
    ++context().indirectProbes;
    context().probeLimiter.recordRequest(now, helper.address);
    context().sender.sendIndirectPing(helper.address, seqNo,
                                      context().options.localAddressFor(helper.address), token);
    m_pending.add(seqNo, now + kReplyTimeout, {task, now, std::move(token), false});
}

bool ConnectivityActivity::handlePing(base::Instant, const base::Endpoint&,
                                      const wire::Ping& ping) {
    const std::string_view prefix = kToken;
    if (ping.node.substr(0, prefix.size()) != prefix) {
        return false;
    }
    std::uint32_t seqNo = 0;
    for (const char digit : ping.node.substr(prefix.size())) {
        seqNo = seqNo * 10 + static_cast<std::uint32_t>(digit - '0');
    }
    PendingProbe* probe = m_pending.find(seqNo);
    if (probe == nullptr || probe->token != ping.node || probe->pingReceived) {
        return true;
    }
    probe->pingReceived = true;
    const ConnectivityParticipants::Member& from = m_members[probe->task.from];
    const ConnectivityParticipants::Member& to = m_members[probe->task.to];
    // Send twice, because the packet from this host may itself be lost.
    for (int i = 0; i < 2; ++i) {
        ++context().pings;
        context().sender.sendPingWithReplyAddress(from.address, ping.seqNo, from.name, to.address,
                                                  to.name);
    }
    return true;
}

LinkProbed ConnectivityActivity::makeLinkEvent(const LinkTask& task) const {
    LinkProbed link;
    link.from = m_members[task.from].name;
    link.to = m_members[task.to].name;
    return link;
}

base::Duration ConnectivityActivity::elapsedMinusHelperRtt(const PendingProbe& probe,
                                                           base::Instant now) const {
    const base::Duration helperRtt =
        m_members[probe.task.from].rtt.value_or(base::Duration::zero());
    return std::max(base::Duration::zero(), now - probe.sentAt - helperRtt);
}

void ConnectivityActivity::handleProbeAck(base::Instant now, const PendingProbe& probe) {
    if (probe.task.oneWay) {
        emitOneWayResult(probe, /*delivers=*/true);
        return;
    }
    ++m_counts.reachable;
    LinkProbed link = makeLinkEvent(probe.task);
    link.verdict = LinkProbed::Verdict::Reachable;
    if (m_members[probe.task.from].rtt) {
        link.rtt = elapsedMinusHelperRtt(probe, now);
    }
    context().emitEvent(std::move(link));
}

void ConnectivityActivity::handleProbeNack(base::Instant now, const PendingProbe& probe) {
    if (probe.task.attempt < kAttempts) {
        m_tasks.push_back(probe.task.retry());
        return;
    }
    if (probe.task.oneWay) {
        // In a one-way test, the destination node first pings this host, and the poller then makes
        // the source node send it the matching ack. If that ping never arrived, no ack was
        // triggered and the nack proves nothing. Report the direction as broken only if the ping
        // arrived.
        if (probe.pingReceived) {
            emitOneWayResult(probe, /*delivers=*/false);
        }
        return;
    }
    ++m_counts.unreachable;
    LinkProbed link = makeLinkEvent(probe.task);
    link.verdict = LinkProbed::Verdict::Unreachable;
    if (m_members[probe.task.from].rtt) {
        link.probeTimeout = elapsedMinusHelperRtt(probe, now);
    }
    context().emitEvent(link);
    if (m_failed.size() >= kMaxFailedLinks) {
        return;
    }
    m_failed[{probe.task.from, probe.task.to}] = std::move(link);
    if (m_failed.contains({probe.task.to, probe.task.from})) {
        scheduleOneWayTests(probe.task.from, probe.task.to);
    }
}

void ConnectivityActivity::handleProbeTimeout(const PendingProbe& probe) {
    if (probe.task.attempt < kAttempts) {
        m_tasks.push_back(probe.task.retry());
        return;
    }
    if (probe.task.oneWay) {
        return;
    }
    ++m_counts.unresponsive;
    LinkProbed link = makeLinkEvent(probe.task);
    link.verdict = LinkProbed::Verdict::HelperUnresponsive;
    context().emitEvent(std::move(link));
}

void ConnectivityActivity::emitOneWayResult(const PendingProbe& probe, bool delivers) {
    const auto failed = m_failed.find({probe.task.from, probe.task.to});
    LinkProbed link = failed != m_failed.end() ? failed->second : makeLinkEvent(probe.task);
    if (failed == m_failed.end()) {
        link.verdict = LinkProbed::Verdict::Reachable;
    }
    link.oneWayDelivered = delivers;
    context().emitEvent(std::move(link));
}

bool ConnectivityActivity::handleAck(base::Instant now, const base::Endpoint&,
                                     const wire::Ack& ack) {
    if (m_members.handleAck(now, ack)) {
        advance(now);
        return true;
    }
    if (const auto probe = m_pending.take(ack.seqNo)) {
        handleProbeAck(now, *probe);
        advance(now);
        return true;
    }
    return false;
}

bool ConnectivityActivity::handleNack(base::Instant now, const base::Endpoint&,
                                      const wire::Nack& nack) {
    const auto probe = m_pending.take(nack.seqNo);
    if (!probe) {
        return false;
    }
    handleProbeNack(now, *probe);
    advance(now);
    return true;
}

void ConnectivityActivity::expire(base::Instant now) {
    if (m_phase == Phase::Idle) {
        return;
    }
    while (const auto probe = m_pending.takeDue(now)) {
        handleProbeTimeout(*probe);
    }
    advance(now);
}

std::optional<base::Instant> ConnectivityActivity::deadline() const {
    switch (m_phase) {
        case Phase::Idle:
            return std::nullopt;
        case Phase::Waiting:
            return m_nextRound;
        case Phase::Baseline:
            return m_members.deadline();
        case Phase::Probing:
        case Phase::OneWayTests:
            break;
    }
    return earlierOf(m_pending.deadline(), m_pending.size() < kMaxPendingAcks
                                               ? nextProbeTime(base::Instant::min())
                                               : std::nullopt);
}

}  // namespace swimscope::poller
