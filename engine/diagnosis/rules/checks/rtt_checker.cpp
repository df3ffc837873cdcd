#include "engine/diagnosis/rules/checks/rtt_checker.h"

#include <algorithm>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/rules/finding_tracker.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

/// Number of round-trip samples that a link needs before it is compared with other links. Also the
/// number of samples per block over which WindowedMin takes the minimum.
constexpr std::uint32_t kSamples = 3;
/// A node needs kMinLinksPerNode measured links for its median to be computed. Outlier detection
/// needs kMinLinks measured links in total.
constexpr std::size_t kMinLinksPerNode = 3;
constexpr std::size_t kMinLinks = 6;
/// A link is slow if it exceeds all three thresholds: an absolute excess, a multiple of the typical
/// time, and a multiple of the median deviation of all links.
constexpr base::Duration kMinExcess = 20ms;
constexpr int kSlowFactor = 3;
constexpr int kDeviations = 8;
/// Thresholds above which a node as a whole is slow.
constexpr base::Duration kMinNodeExcess = 50ms;
constexpr int kSlowNodeFactor = 5;
/// A coordinate is trusted if Serf's relative error estimate for it is at most this value.
constexpr double kMaxCoordinateError = 0.3;

base::Duration median(std::vector<base::Duration> values) {
    const auto middle = values.begin() + static_cast<std::ptrdiff_t>(values.size() / 2);
    std::nth_element(values.begin(), middle, values.end());
    return *middle;
}

base::Duration absoluteDifference(base::Duration a, base::Duration b) {
    return a > b ? a - b : b - a;
}

std::string unorderedPairKey(const std::string& a, const std::string& b) {
    return a < b ? a + "|" + b : b + "|" + a;
}

Phrase formatSampleCount(std::uint32_t samples) {
    return counted(std::min(samples, 2 * kSamples), "RTT is based on {0} measurement",
                   "RTT is the minimum of the last {0} measurements");
}

}  // namespace

void RttChecker::WindowedMin::add(base::Duration rtt) {
    if (samples > 0 && samples % kSamples == 0) {
        previous = current;
        current = base::Duration::max();
    }
    current = std::min(current, rtt);
    ++samples;
}

bool RttChecker::WindowedMin::hasEnoughSamples() const {
    return samples >= kSamples;
}

void RttChecker::handleLinkProbe(const poller::LinkProbed& probe) {
    auto key = std::make_pair(probe.from, probe.to);
    if (probe.rtt && (m_links.size() < kMaxLinks || m_links.count(key) != 0)) {
        m_links[std::move(key)].add(*probe.rtt);
    }
}

void RttChecker::handlePing(const poller::PingCompleted& ping) {
    if (!ping.rtt) {
        return;
    }
    if (m_pings.size() < kMaxTracked || m_pings.count(ping.node) != 0) {
        m_pings[ping.node].add(*ping.rtt);
    }
    if (ping.payload.empty()) {
        return;
    }
    if (const auto coordinate = apps::decodeAckPayload(ping.payload);
        coordinate && (m_coordinates.size() < kMaxTracked || m_coordinates.count(ping.node))) {
        m_coordinates[ping.node] = *coordinate;
    }
}

std::optional<base::Duration> RttChecker::estimateRtt(const std::string& a,
                                                      const std::string& b) const {
    const auto from = m_coordinates.find(a);
    const auto to = m_coordinates.find(b);
    if (from == m_coordinates.end() || to == m_coordinates.end() ||
        from->second.vec.size() != to->second.vec.size()) {
        return std::nullopt;
    }
    return apps::distance(from->second, to->second);
}

/// Returns the links with enough samples, sorted by node name.
std::vector<RttChecker::Link> RttChecker::measuredLinks() const {
    std::vector<Link> links;
    for (const auto& [pair, rtt] : m_links) {
        if (rtt.hasEnoughSamples()) {
            links.push_back({&pair.first, &pair.second, &rtt});
        }
    }
    return links;
}

RttChecker::MedianRtts RttChecker::computeMedianRtts(const std::vector<Link>& links) const {
    std::map<std::string, std::vector<base::Duration>> all;
    for (const Link& link : links) {
        all[*link.from].push_back(link.rtt->value());
        all[*link.to].push_back(link.rtt->value());
    }
    MedianRtts typical;
    for (auto& [name, values] : all) {
        if (values.size() >= kMinLinksPerNode) {
            typical[name] = median(std::move(values));
        }
    }
    return typical;
}

void RttChecker::collectFindings(std::vector<Finding>& out) const {
    const std::set<std::string> slowByPing = detectSlowPings(out);
    const std::vector<Link> links = measuredLinks();
    if (links.size() >= kMinLinks) {
        const MedianRtts typical = computeMedianRtts(links);
        detectSlowNodes(typical, out);
        detectSlowLinks(links, typical, slowByPing, out);
    }
}

void RttChecker::detectSlowLinks(const std::vector<Link>& links, const MedianRtts& typical,
                                 const std::set<std::string>& slowByPing,
                                 std::vector<Finding>& out) const {
    // Skip a link if one of its nodes has too few measured links, because a slow link then cannot
    // be distinguished from a slow node. Also skip the links of slow nodes, which are reported
    // separately.
    const base::Duration slow = slowThreshold(typical);
    const auto expectedOf = [&](const Link& link) {
        if (slowByPing.contains(*link.from) || slowByPing.contains(*link.to)) {
            return base::Duration::zero();
        }
        const auto from = typical.find(*link.from);
        const auto to = typical.find(*link.to);
        if (from == typical.end() || to == typical.end() || from->second > slow ||
            to->second > slow) {
            return base::Duration::zero();
        }
        return std::max(from->second, to->second);
    };
    std::vector<base::Duration> deviations;
    for (const Link& link : links) {
        if (const base::Duration expected = expectedOf(link); expected > base::Duration::zero()) {
            deviations.push_back(absoluteDifference(link.rtt->value(), expected));
        }
    }
    if (deviations.empty()) {
        return;
    }
    const base::Duration deviation = median(deviations);
    for (const Link& link : links) {
        const base::Duration expected = expectedOf(link);
        const base::Duration allowance =
            std::max({kMinExcess, (kSlowFactor - 1) * expected, kDeviations * deviation});
        const auto estimate = estimateRtt(*link.from, *link.to);
        if (expected == base::Duration::zero()) {
            continue;
        }
        // Do not report the link as slow if the measurement from its other end is fast. Both
        // measurements use the same network path, so a difference means that one node was busy.
        const auto back = m_links.find({*link.to, *link.from});
        const bool quickBack = back != m_links.end() && back->second.hasEnoughSamples() &&
                               back->second.value() <= expected + allowance;
        if (link.rtt->value() > expected + allowance) {
            if (!quickBack) {
                reportSlowLink(link, expected, out);
            }
        } else if (estimate) {
            reportEstimateMismatch(link, *estimate, out);
        }
    }
}

void RttChecker::reportSlowLink(const Link& link, base::Duration typical,
                                std::vector<Finding>& out) const {
    const std::string& from = *link.from;
    const std::string& to = *link.to;
    FindingBuilder finding(CauseCode::SlowLink, Severity::Warning, unorderedPairKey(from, to));
    finding
        .text(phrase("Slow link between {0} and {1}: RTT {2}, expected {3}", from, to,
                     formatDuration(link.rtt->value()), formatDuration(typical)))
        .evidence(formatSampleCount(link.rtt->samples))
        .advice(phrase("Check the path between these nodes for suboptimal routing, a saturated "
                       "link or a faulty cable."))
        .node(from)
        .node(to);
    if (const auto estimate = estimateRtt(from, to)) {
        finding.evidence(
            phrase("RTT estimated from Serf coordinates: {0}", formatDuration(*estimate)));
    }
    out.push_back(finding.build());
}

void RttChecker::reportEstimateMismatch(const Link& link, base::Duration estimate,
                                        std::vector<Finding>& out) const {
    const std::string& from = *link.from;
    const std::string& to = *link.to;
    const bool trusted = m_coordinates.find(from)->second.error <= kMaxCoordinateError &&
                         m_coordinates.find(to)->second.error <= kMaxCoordinateError;
    const bool slower = link.rtt->value() > kSlowFactor * estimate + kMinExcess;
    const bool quicker = estimate > kSlowFactor * link.rtt->value() + kMinNodeExcess;
    if (!trusted || (!slower && !quicker)) {
        return;
    }
    FindingBuilder finding(CauseCode::SlowLink, Severity::Info, unorderedPairKey(from, to));
    finding
        .text(phrase("Inaccurate Serf coordinates: {0} to {1} (RTT {2}, estimated {3})", from, to,
                     formatDuration(link.rtt->value()), formatDuration(estimate)))
        .evidence(formatSampleCount(link.rtt->samples))
        .advice(phrase("Do not rely on the estimated RTT between these nodes. Sorting by network "
                       "distance gives wrong results for them."))
        .node(from)
        .node(to);
    out.push_back(finding.build());
}

base::Duration RttChecker::clusterMedianRtt(const MedianRtts& typical) {
    std::vector<base::Duration> known;
    for (const auto& entry : typical) {
        known.push_back(entry.second);
    }
    return median(std::move(known));
}

/// Returns the median round-trip time above which a node counts as slow.
base::Duration RttChecker::slowThreshold(const MedianRtts& typical) {
    return typical.size() <= kMinLinksPerNode
               ? base::Duration::max()
               : kSlowNodeFactor * clusterMedianRtt(typical) + kMinNodeExcess;
}

void RttChecker::detectSlowNodes(const MedianRtts& typical, std::vector<Finding>& out) const {
    const base::Duration slow = slowThreshold(typical);
    if (slow == base::Duration::max()) {
        return;
    }
    const base::Duration group = clusterMedianRtt(typical);
    for (const auto& [name, value] : typical) {
        if (value > slow) {
            FindingBuilder finding(CauseCode::SlowLink, Severity::Warning, name);
            finding
                .text(phrase("High latency: {0} (RTT {1}, cluster median {2})", name,
                             formatDuration(value), formatDuration(group)))
                .evidence(phrase("RTT is the median over the node's links, using the minimum of "
                                 "several measurements per link"))
                .advice(phrase("Check the node's load, and compare its probe timeout with this "
                               "RTT. The node is either distant or overloaded."))
                .node(name);
            out.push_back(finding.build());
        }
    }
}

std::set<std::string> RttChecker::detectSlowPings(std::vector<Finding>& out) const {
    std::set<std::string> slow;
    std::vector<base::Duration> known;
    for (const auto& entry : m_pings) {
        if (entry.second.hasEnoughSamples()) {
            known.push_back(entry.second.value());
        }
    }
    if (known.size() <= kMinLinksPerNode) {
        return slow;
    }
    const base::Duration group = median(known);
    for (const auto& [name, pings] : m_pings) {
        if (!pings.hasEnoughSamples() ||
            pings.value() <= kSlowNodeFactor * group + kMinNodeExcess) {
            continue;
        }
        FindingBuilder finding(CauseCode::SlowLink, Severity::Warning, name);
        finding
            .text(phrase("High latency from this host: {0} (RTT {1}, cluster median {2})", name,
                         formatDuration(pings.value()), formatDuration(group)))
            .evidence(counted(std::min(pings.samples, 2 * kSamples), "RTT is based on {0} ping",
                              "RTT is the minimum of the last {0} pings"))
            .advice(phrase("Measure connectivity to check whether peers also see high latency. The "
                           "node is either distant or overloaded."))
            .node(name);
        out.push_back(finding.build());
        slow.insert(name);
    }
    return slow;
}

}  // namespace swimscope::diagnosis
