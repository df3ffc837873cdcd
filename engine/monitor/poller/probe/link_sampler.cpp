#include "engine/monitor/poller/probe/link_sampler.h"

#include <algorithm>
#include <cstdint>

#include "engine/monitor/poller/limits.h"

namespace swimscope::poller {

namespace {

using namespace std::chrono_literals;

/// Maximum number of routine probes after one poll.
constexpr std::size_t kLinksPerPoll = 7;
/// The first probes need no allowance, so that a short run covers all links of 8 nodes, or all
/// nodes of a cluster of 56.
constexpr std::size_t kFirstPassHelpers = 8;
constexpr std::size_t kFirstPassLinks = kFirstPassHelpers * kLinksPerPoll;
constexpr std::size_t kReferenceNodes = 20;
/// Scans that start within this time of the first one belong to the same incident.
constexpr base::Duration kIncidentTime = 10s;
/// Interval between the retests of one failed link, and minimum interval between any two retests.
constexpr base::Duration kLinkRetestInterval = 4s;
constexpr base::Duration kMinRetestGap = 100ms;
/// The directions of a failed link are tested only while at most this many links fail, and again
/// after this many failures.
constexpr std::size_t kMaxFailuresForOneWayTests = 16;
constexpr std::size_t kOneWayTestPeriod = 4;
/// Number of failures of a link after which further one-way tests are unlikely to have a result.
constexpr std::size_t kOneWayTestFailures = 6;
/// An RTT is unusual if it exceeds three times the upper quartile of the recent RTTs by this much.
constexpr base::Duration kUnusualRttExcess = 20ms;
constexpr std::size_t kRecentRtts = 16;
constexpr base::Duration kRttCheckInterval = 30s;

/// Returns a pseudorandom number that depends only on `name`.
std::uint64_t scrambleName(std::string_view name) {
    std::uint64_t hash = 0;
    for (const char letter : name) {
        hash = hash * 257 + static_cast<unsigned char>(letter);
    }
    return base::Random(hash).next();
}

}  // namespace

void LinkSampler::Allowance::accrue(base::Instant now, double perSecond, std::size_t limit) {
    probes =
        std::min(probes + perSecond * base::toSeconds(now - updatedAt), static_cast<double>(limit));
    updatedAt = now;
}

LinkSampler::LinkSampler(PollerContext& context) : Activity(context) {
    context.onListAdopted = [this, &context](const MemberView& view) {
        if (m_isSampling) {
            sampleLinksOf(context.now(), view.observer);
            m_prober.advance(context.now());
        }
    };
}

bool LinkSampler::handleCommand(base::Instant now, PollerCommandId id,
                                const PollerCommand& command) {
    if (const auto* request = std::get_if<ScanLinks>(&command)) {
        scan(now, request->node);
        context().completeCommand(id, /*ok=*/true,
                                  base::phrase("Probing the links of {0}", request->node));
    } else if (const auto* sample = std::get_if<SampleLinks>(&command)) {
        if (sample->isEnabled) {
            startSampling(now);
        } else if (m_failures.empty()) {
            stop(now);
        } else {
            // The retests continue, because a finding about a link ends without them.
            m_isSampling = false;
        }
        context().completeCommand(id, /*ok=*/true,
                                  sample->isEnabled ? base::phrase("Link sampling started")
                                                    : base::phrase("Link sampling stopped"));
    } else {
        return false;
    }
    expire(now);
    return true;
}

void LinkSampler::stop(base::Instant) {
    m_isSampling = false;
    m_prober.clear();
    m_failures.clear();
    m_scans = {};
}

std::optional<std::pair<LinkNode, LinkNode>> LinkSampler::resolve(const Link& link) const {
    const KnownMembers& known = context().knownMembers;
    const KnownMember* from = known.find(link.first);
    const KnownMember* to = known.find(link.second);
    if (!from || !to) {
        return std::nullopt;
    }
    const bool canProbe =
        known.canPing(*from) && known.canPing(*to) && from->address() != to->address();
    if (!canProbe || m_prober.queuedCount() >= kMaxQueuedLinkProbes) {
        return std::nullopt;
    }
    return std::pair(LinkNode{link.first, from->address()}, LinkNode{link.second, to->address()});
}

void LinkSampler::updateNodes() {
    const KnownMembers& known = context().knownMembers;
    const std::uint64_t revision = known.revision() + context().keyBackoff.revision();
    if (m_revision == revision && m_nodes.size() > 1) {
        return;
    }
    m_revision = revision;
    std::vector<std::pair<std::uint64_t, std::string_view>> order;
    for (const KnownMember& member : known.all()) {
        if (known.canPing(member)) {
            order.emplace_back(scrambleName(member.name()), member.name());
        }
    }
    std::sort(order.begin(), order.end());
    m_nodes.clear();
    for (const auto& entry : order) {
        m_nodes.emplace_back(entry.second);
    }
    std::erase_if(m_helpers, [&known](const auto& entry) { return !known.find(entry.first); });
    std::erase_if(m_failures, [&known](const auto& entry) {
        return !known.find(entry.first.first) || !known.find(entry.first.second);
    });
}

void LinkSampler::startSampling(base::Instant now) {
    if (m_isSampling) {
        return;
    }
    m_isSampling = true;
    if (m_helpers.empty()) {
        m_unused = {static_cast<double>(kFirstPassLinks), now};
    }
    updateNodes();
    const KnownMembers& known = context().knownMembers;
    std::size_t helperCount = 0;
    for (std::size_t i = 0; i < m_nodes.size() && helperCount < kFirstPassHelpers; ++i) {
        const std::string name = m_nodes[i];
        const MemberViewRef view = known.findView(name);
        // A node without a list is about to be polled, or is one of many.
        if (!view) {
            continue;
        }
        ++helperCount;
        // The other half of the delay is left for the queue.
        if (now - view->receivedAt < PairingPolicy::kMaxRoutineDelay / 2) {
            sampleLinksOf(now, name);
        } else if (const KnownMember* member = known.find(name)) {
            context().pairing.requestPoll(now, {name, member->address()});
        }
    }
}

void LinkSampler::sampleLinksOf(base::Instant now, const std::string& name) {
    updateNodes();
    // A queue that the traffic budget has blocked must not grow.
    if (m_nodes.size() < 2 || !context().knownMembers.find(name) ||
        m_prober.queuedCount() >= kFirstPassLinks) {
        return;
    }
    const double rate = context().options.linkSamplesPerSecond;
    m_unused.accrue(now, rate, kFirstPassLinks);
    const bool isNew = !m_helpers.contains(name);
    if (isNew && m_unused.probes < 1) {
        return;
    }
    Helper& helper = m_helpers[name];
    if (isNew) {
        helper = {m_unused, m_position};
    }
    helper.allowance.accrue(now, rate / static_cast<double>(m_nodes.size()), kLinksPerPoll);
    for (std::size_t tried = 0; tried < m_nodes.size() && helper.allowance.probes >= 1; ++tried) {
        const auto ends = resolve({name, m_nodes[helper.position++ % m_nodes.size()]});
        if (ends && context().pairing.followsPoll(now, ends->first, ends->second)) {
            m_prober.addRoutineProbe(ends->first, ends->second);
            helper.allowance.probes -= 1;
            m_unused.probes = std::max(m_unused.probes - 1, 0.0);
        }
    }
    if (isNew) {
        m_position = helper.position;
    }
}

void LinkSampler::retestNextFailure(base::Instant now) {
    auto& [link, failure] = *std::ranges::min_element(
        m_failures, {}, [](const auto& entry) { return entry.second.retestAt; });
    m_nextRetest = std::max(failure.retestAt, now + kMinRetestGap);
    if (failure.retestAt > now || m_prober.queuedCount() >= kReferenceNodes) {
        return;
    }
    failure.retestAt = now + kLinkRetestInterval;
    if (const auto ends = resolve(link)) {
        m_prober.addRetest(ends->first, ends->second);
    }
}

void LinkSampler::scan(base::Instant now, const std::string& node) {
    updateNodes();
    if (now >= m_scans.until) {
        m_scans = {now + kIncidentTime};
    }
    for (std::size_t i = 0; i < std::min(m_nodes.size(), kReferenceNodes); ++i) {
        for (const Link& link : {Link{node, m_nodes[i]}, Link{m_nodes[i], node}}) {
            const auto ends = m_failures.contains(link) ? std::nullopt : resolve(link);
            if (ends && m_scans.links.insert(link).second) {
                m_prober.addProbe(ends->first, ends->second);
            }
        }
    }
}

void LinkSampler::handleFailure(base::Instant now, LinkProbed& probed) {
    const Link link{probed.from, probed.to};
    const Link reverse{probed.to, probed.from};
    const auto ends = resolve(link);
    if (!ends || (m_failures.size() >= kMaxRetestedLinks && !m_failures.contains(link))) {
        return;
    }
    if (m_failures.empty()) {
        // The results of earlier scans predate this failure.
        m_scans = {};
    }
    Failure& failure = m_failures[link];
    failure.probed = probed;
    ++failure.count;
    if (failure.count == 1) {
        failure.retestAt = now + kLinkRetestInterval;
        m_nextRetest = std::max(m_nextRetest, now);
        scan(now, probed.from);
        scan(now, probed.to);
        if (!m_failures.contains(reverse) && m_scans.links.insert(reverse).second) {
            m_prober.addProbe(ends->second, ends->first);
        }
    }
    const bool canTest = context().options.self && m_failures.size() <= kMaxFailuresForOneWayTests;
    probed.isOneWayTestPending = canTest && failure.count < kOneWayTestFailures;
    const auto back = m_failures.find(reverse);
    if (canTest && back != m_failures.end() &&
        (failure.count + back->second.count) % kOneWayTestPeriod == 2) {
        m_prober.addOneWayTest(ends->first, ends->second, probed);
        m_prober.addOneWayTest(ends->second, ends->first, back->second.probed);
    }
}

void LinkSampler::handleSuccess(base::Instant now, const LinkProbed& probed) {
    if (m_failures.erase({probed.from, probed.to}) > 0) {
        // The other failures probably had the same cause.
        for (auto& entry : m_failures) {
            entry.second.retestAt = std::min(entry.second.retestAt, now);
        }
        m_nextRetest = std::min(m_nextRetest, now + kMinRetestGap);
    }
    if (probed.rtt) {
        checkRtt(now, probed);
    }
}

void LinkSampler::checkRtt(base::Instant now, const LinkProbed& probed) {
    std::vector<base::Duration> recent(m_recentRtts.begin(), m_recentRtts.end());
    std::sort(recent.begin(), recent.end());
    m_recentRtts.push_back(*probed.rtt);
    if (m_recentRtts.size() > kRecentRtts) {
        m_recentRtts.pop_front();
    }
    if (recent.empty() || now < m_nextRttCheck ||
        *probed.rtt <= 3 * recent[(recent.size() - 1) * 3 / 4] + kUnusualRttExcess) {
        return;
    }
    m_nextRttCheck = now + kRttCheckInterval;
    std::vector<Link> links(2, Link{probed.from, probed.to});
    for (std::size_t i = 0; i < m_nodes.size() && links.size() < 8; ++i) {
        if (m_nodes[i] != probed.from && m_nodes[i] != probed.to) {
            links.insert(links.end(), {{probed.from, m_nodes[i]}, {probed.to, m_nodes[i]}});
        }
    }
    for (const Link& link : links) {
        if (const auto ends = resolve(link)) {
            m_prober.addRetest(ends->first, ends->second);
            m_prober.addRetest(ends->second, ends->first);
        }
    }
}

void LinkSampler::expire(base::Instant now) {
    if (!m_failures.empty() && now >= m_nextRetest) {
        retestNextFailure(now);
    }
    m_prober.advance(now);
    for (LinkProbed& link : m_prober.takeResults()) {
        link.isAutomatic = true;
        if (link.verdict == LinkProbed::Verdict::Reachable) {
            handleSuccess(now, link);
        } else if (link.isLinkFailure() && !link.oneWayDelivered) {
            handleFailure(now, link);
        }
        context().emitEvent(std::move(link));
    }
    // Send the probes that the results have queued.
    m_prober.advance(now);
}

std::optional<base::Instant> LinkSampler::deadline() const {
    const auto next = m_prober.deadline();
    return m_failures.empty() ? next : earlierOf(next, m_nextRetest);
}

}  // namespace swimscope::poller
