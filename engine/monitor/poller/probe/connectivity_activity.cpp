#include "engine/monitor/poller/probe/connectivity_activity.h"

#include <algorithm>

#include "engine/monitor/poller/limits.h"
#include "engine/monitor/poller/probe/link_round.h"

namespace swimscope::poller {

namespace {

/// Number of probes that are queued in advance, so that one rate-limited helper does not block the
/// round.
constexpr std::size_t kQueuedProbes = 256;
/// Number of ping timeouts after which a round without any response fails.
constexpr int kSilentPingTimeouts = 3;

}  // namespace

bool ConnectivityActivity::handleCommand(base::Instant now, PollerCommandId id,
                                         const PollerCommand& command) {
    const auto* request = std::get_if<MeasureConnectivity>(&command);
    if (request == nullptr) {
        return false;
    }
    stop(now);
    const KnownMembers& known = context().knownMembers;
    m_round = Round{id};
    m_round->responseDeadline = std::max(now, context().budget.availableAt()) +
                                kSilentPingTimeouts * context().options.pingTimeout;
    for (const KnownMember& member : known.all()) {
        std::string name(member.name());
        if (known.canPing(member) &&
            (request->nodeNames.empty() || request->nodeNames.contains(name))) {
            m_round->nodes.push_back({std::move(name), member.address()});
        }
    }
    const std::size_t count = m_round->nodes.size();
    if (known.nextPingable("") == nullptr && known.liveCount() > 1) {
        endRound(/*ok=*/false,
                 base::phrase("Cannot measure connectivity: this cluster does not use UDP"));
    } else if (count < 2) {
        endRound(/*ok=*/false, base::phrase("Cannot measure connectivity: fewer than two live "
                                            "nodes are known. Poll the cluster first."));
    } else {
        context().emitEvent(
            PollerResult{id, /*final=*/false, /*ok=*/true,
                         base::phrase("Measuring connectivity for {1} node pairs ({0} nodes)",
                                      count, countLinks(count))});
        expire(now);
    }
    return true;
}

void ConnectivityActivity::stop(base::Instant) {
    if (m_round) {
        endRound(/*ok=*/true, base::phrase("Connectivity measurement stopped"));
    }
}

void ConnectivityActivity::endRound(bool ok, base::Phrase text) {
    context().completeCommand(m_round->id, ok, std::move(text));
    m_round.reset();
    m_prober.clear();
}

base::Phrase ConnectivityActivity::formatSummary() {
    using enum LinkProbed::Verdict;
    base::Phrase text = base::phrase(
        "Node pairs: {0} reachable, {1} unreachable, {2} unknown (no response from the source "
        "node)",
        m_round->counts[Reachable], m_round->counts[Unreachable],
        m_round->counts[HelperUnresponsive]);
    if (m_prober.skippedCount() == 0) {
        return text;
    }
    return base::phrase("{0}, {1} skipped (no member list has both nodes alive)", text,
                        m_prober.skippedCount());
}

void ConnectivityActivity::queueProbes() {
    const std::vector<LinkNode>& nodes = m_round->nodes;
    while (m_round->position < countLinks(nodes.size()) && m_prober.queuedCount() < kQueuedProbes) {
        const auto [from, to] = selectLink(nodes.size(), m_round->position++);
        m_prober.addProbe(nodes[from], nodes[to]);
    }
}

void ConnectivityActivity::recordResult(const LinkProbed& link) {
    if (link.oneWayDelivered) {
        return;
    }
    ++m_round->counts[link.verdict];
    if (!link.isLinkFailure() || m_round->failed.size() >= kMaxFailedLinks) {
        return;
    }
    m_round->failed[{link.from, link.to}] = link;
    const auto back = m_round->failed.find({link.to, link.from});
    if (back == m_round->failed.end()) {
        return;
    }
    ++m_round->oneWayTestPairs;
    if (m_round->oneWayTestPairs <= kMaxOneWayTestPairs) {
        const auto from = std::ranges::lower_bound(m_round->nodes, link.from, {}, &LinkNode::name);
        const auto to = std::ranges::lower_bound(m_round->nodes, link.to, {}, &LinkNode::name);
        m_prober.addOneWayTest(*from, *to, link);
        m_prober.addOneWayTest(*to, *from, back->second);
    }
}

void ConnectivityActivity::expire(base::Instant now) {
    if (!m_round) {
        return;
    }
    if (!m_prober.hasResponse() && now >= m_round->responseDeadline) {
        endRound(
            /*ok=*/false,
            base::phrase("Cannot measure connectivity: no node responds to pings. UDP is blocked "
                         "between this host and the cluster."));
        return;
    }
    // The prober may skip all queued pairs at once.
    do {
        queueProbes();
        m_prober.advance(now);
    } while (m_prober.queuedCount() == 0 && m_round->position < countLinks(m_round->nodes.size()));
    for (LinkProbed& link : m_prober.takeResults()) {
        recordResult(link);
        context().emitEvent(std::move(link));
    }
    // Send the one-way tests that the results have queued.
    m_prober.advance(now);
    if (m_prober.isIdle()) {
        endRound(/*ok=*/true, formatSummary());
    }
}

std::optional<base::Instant> ConnectivityActivity::deadline() const {
    return m_round && !m_prober.hasResponse()
               ? earlierOf(m_prober.deadline(), m_round->responseDeadline)
               : m_prober.deadline();
}

}  // namespace swimscope::poller
