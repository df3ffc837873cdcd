#include <algorithm>
#include <functional>
#include <iterator>
#include <map>
#include <optional>

#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

/// The links from one node to its peers that have an RTT.
using RttRow = std::map<std::string_view, const PeerLink*>;
using RttRows = std::map<std::string_view, RttRow>;

/// Reports a link that is much slower than detours through other nodes. Distance cannot cause this,
/// so the links between two sites are not reported.
void compareWithDetours(const RttRows& rows, const std::string& a, const std::string& b,
                        Reporter& out) {
    const PeerLink& link = *rows.at(a).at(b);
    const base::Duration rtt = link.rtt();
    // If a whole node becomes slow or recovers, measurements from before resemble a fast detour.
    // Jitter can reduce one sample to zero, so a detour that no other confirms needs several.
    const bool isOnlyDetour = rows.size() <= 3;
    const auto isUsable = [&](const PeerLink* leg) {
        return (!isOnlyDetour || leg->rttCount >= kRttSamples) &&
               leg->lastRttAt >= link.firstRttAt &&
               leg->firstRttAt <= link.lastRttAt + kLinkScanTime;
    };
    std::vector<std::string> relays;
    for (const auto& [relay, first] : rows.at(a)) {
        const auto second = rows.at(b).find(relay);
        if (second != rows.at(b).end() && isUsable(first) && isUsable(second->second) &&
            isMuchSlower(rtt, first->rtt() + second->second->rtt())) {
            relays.emplace_back(relay);
        }
    }
    if (relays.size() >= (isOnlyDetour ? 1 : kMinDetours)) {
        out.add(a + "|" + b)
            .text(phrase("Slow link between {0} and {1}", a, b))
            .evidence(phrase("Lowest recent RTT: {0}", formatDuration(rtt)))
            .evidence(phrase("The detour is much faster through {0}", formatList(relays)))
            .advice(phrase("Check the path between these nodes for suboptimal routing or a "
                           "saturated link."))
            .node(a)
            .node(b);
    }
}

/// Returns the RTT that the Serf coordinates of the nodes predict, if it is far from `rtt`.
std::optional<base::Duration> findInaccurateEstimate(const LinkTracker& links, const std::string& a,
                                                     const std::string& b, base::Duration rtt) {
    const apps::Coordinate* from = links.findCoordinate(a);
    const apps::Coordinate* to = links.findCoordinate(b);
    if (!from || !to || from->vec.size() != to->vec.size() ||
        std::max(from->error, to->error) > kMaxCoordinateError) {
        return std::nullopt;
    }
    const base::Duration estimate = apps::distance(*from, *to);
    return std::max(rtt, estimate) > kSlowLinkFactor * std::min(rtt, estimate) + kDistantNodeExcess
               ? std::optional(estimate)
               : std::nullopt;
}

void compareWithCoordinates(const LinkTracker& links, const std::string& a, const std::string& b,
                            base::Duration rtt, Reporter& out) {
    if (const auto estimate = findInaccurateEstimate(links, a, b, rtt)) {
        out.add(a + "|" + b)
            .severity(Severity::Info)
            .text(phrase("Inaccurate Serf coordinates: {0} and {1}", a, b))
            .evidence(
                phrase("RTT {0}, estimated {1}", formatDuration(rtt), formatDuration(*estimate)))
            .advice(phrase("Do not rely on the estimated RTT between these nodes. Sorting by "
                           "network distance gives wrong results for them."))
            .node(a)
            .node(b);
    }
}

/// Reports the nodes whose latest links are all much slower than the `typical` link.
void reportDistantNodes(const RttRows& rows, base::Duration typical, std::size_t nodeCount,
                        Reporter& out) {
    const auto isSlow = [typical](const PeerLink* link) {
        return link->rtt() > kSlowLinkFactor * typical + kDistantNodeExcess;
    };
    const auto countSlow = [&isSlow](const RttRow& row) {
        return static_cast<std::size_t>(
            std::ranges::count_if(row, isSlow, &RttRow::value_type::second));
    };
    const auto isRemote = [&countSlow](const RttRows::value_type& entry) {
        return countSlow(entry.second) > std::max<std::size_t>(1, entry.second.size() / 2);
    };
    const auto remoteCount = std::ranges::count_if(rows, isRemote);
    for (const auto& entry : rows) {
        const auto& [name, row] = entry;
        if (countSlow(row) < kMinRowLinks) {
            continue;
        }
        std::vector<const PeerLink*> links;
        std::ranges::transform(row, std::back_inserter(links), &RttRow::value_type::second);
        std::ranges::stable_sort(links, std::greater(), &PeerLink::lastRttAt);
        links.erase(std::ranges::find_if_not(links, isSlow), links.end());
        // Several remote nodes may form a site, which only a complete row rules out.
        const bool isAlone = rows.size() >= nodeCount && remoteCount == (isRemote(entry) ? 1 : 0);
        const bool isRemeasured = std::ranges::any_of(
            links, [](const PeerLink* link) { return link->rttCount >= kRttSamples; });
        if (links.size() >= kMinRowLinks && isRemeasured &&
            (isAlone || links.size() + 1 == rows.size())) {
            const base::Duration rtt = std::ranges::min(links, {}, &PeerLink::rtt)->rtt();
            out.add(name)
                .text(phrase("High latency: {0} (to all of its peers)", name))
                .evidence(phrase("RTT to the nearest peer: {0} (typical for other nodes: {1})",
                                 formatDuration(rtt), formatDuration(typical)))
                .advice(phrase("Check the node's load, and compare its probe timeout with this "
                               "RTT. The node is either distant or overloaded."))
                .culprit(name);
        }
    }
}

/// Returns true if any link could result in a finding. Without this check, EvaluateHealthyConsul
/// takes about twice as long (tests/bench/diagnosis_bench.cpp).
bool hasUnusualLink(const LinkTracker& links) {
    static_assert(kSlowLinkExcess <= kDistantNodeExcess);
    return std::ranges::any_of(links.all(), [&links](const auto& entry) {
        const auto& [names, link] = entry;
        return link.rttCount >= kRttSamples &&
               (link.rtt() > kSlowLinkExcess ||
                findInaccurateEstimate(links, names.first, names.second, link.rtt()));
    });
}

void reportSlowLinks(const RuleContext& context, Reporter& out) {
    const LinkTracker& links = context.store.links;
    if (!hasUnusualLink(links)) {
        return;
    }
    const auto isMeasurable = [&context](const std::string& name) {
        const MemberStatus* status = findStatus(context.snapshot, name);
        return status && status->verdict() == Verdict::Alive && !status->isSwimscopeNode() &&
               !context.factsOf(name).hasAny({Fact::PathSlow, Fact::AcksInBursts, Fact::LateAcks});
    };
    RttRows rows;
    std::vector<base::Duration> rtts;
    for (const auto& [names, link] : links.all()) {
        if (link.rttCount > 0 && isMeasurable(names.first) && isMeasurable(names.second)) {
            rows[names.first][names.second] = rows[names.second][names.first] = &link;
            // Jitter between this host and the helper can reduce the lowest sample to zero.
            rtts.push_back(link.rtts[(link.rttCount - 1) % kRttSamples]);
        }
    }
    if (rtts.empty()) {
        return;
    }
    const auto median = rtts.begin() + (std::ssize(rtts) - 1) / 2;
    std::ranges::nth_element(rtts, median);
    for (const auto& [names, link] : links.all()) {
        if (link.rttCount >= kRttSamples && rows.contains(names.first) &&
            rows.contains(names.second)) {
            if (isMuchSlower(link.rtt(), *median)) {
                compareWithDetours(rows, names.first, names.second, out);
            }
            compareWithCoordinates(links, names.first, names.second, link.rtt(), out);
        }
    }
    // Swimscope's own nodes and nodes without UDP have no row, so most nodes must suffice.
    reportDistantNodes(rows, *median, context.snapshot.memberIndex().counts.alive * 3 / 4, out);
}

}  // namespace

Rule makeSlowLinkRule() {
    return {
        .code = "slow-link",
        .severity = Severity::Warning,
        .cluster = {.report = reportSlowLinks},
        .probes = {Probe::IndirectProbes},
        .holdTime = kIntermittentHoldTime,
        .page = Headline::Page::Connectivity,
    };
}

}  // namespace swimscope::diagnosis
