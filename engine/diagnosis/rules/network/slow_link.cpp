#include <algorithm>
#include <map>
#include <set>

#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

/// The RTTs from each node to its peers.
using RttRows = std::map<std::string_view, std::map<std::string_view, base::Duration>>;

/// Reports a link that is much slower than detours through other nodes. Distance cannot cause this,
/// so the links between two sites are not reported.
void compareWithDetours(const RttRows& rows, const std::string& a, const std::string& b,
                        Reporter& out) {
    const base::Duration rtt = rows.at(a).at(b);
    std::vector<std::string> relays;
    for (const auto& [relay, first] : rows.at(a)) {
        const auto second = rows.at(b).find(relay);
        if (second != rows.at(b).end() && isMuchSlower(rtt, first + second->second)) {
            relays.emplace_back(relay);
        }
    }
    if (relays.size() >= (rows.size() > 3 ? kMinDetours : 1)) {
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

void compareWithCoordinates(const LinkTracker& links, const std::string& a, const std::string& b,
                            base::Duration rtt, Reporter& out) {
    const apps::Coordinate* from = links.findCoordinate(a);
    const apps::Coordinate* to = links.findCoordinate(b);
    if (!from || !to || from->vec.size() != to->vec.size() ||
        std::max(from->error, to->error) > kMaxCoordinateError) {
        return;
    }
    const base::Duration estimate = apps::distance(*from, *to);
    if (std::max(rtt, estimate) > kSlowLinkFactor * std::min(rtt, estimate) + kDistantNodeExcess) {
        out.add(a + "|" + b)
            .severity(Severity::Info)
            .text(phrase("Inaccurate Serf coordinates: {0} and {1}", a, b))
            .evidence(
                phrase("RTT {0}, estimated {1}", formatDuration(rtt), formatDuration(estimate)))
            .advice(phrase("Do not rely on the estimated RTT between these nodes. Sorting by "
                           "network distance gives wrong results for them."))
            .node(a)
            .node(b);
    }
}

/// Reports the nodes that are far from all of their peers, while most nodes have a peer nearby.
/// `remeasured` contains the nodes that have a link with enough samples to rule out a load spike.
void reportDistantNodes(const RttRows& rows, const std::set<std::string_view>& remeasured,
                        Reporter& out) {
    std::vector<std::pair<base::Duration, std::string_view>> nearest;
    for (const auto& [name, row] : rows) {
        // A node that was compared with only some of its peers may belong to a remote site.
        if (row.size() + 1 == rows.size() && row.size() >= kMinRowLinks) {
            const auto peer =
                std::ranges::min_element(row, {}, [](const auto& e) { return e.second; });
            nearest.emplace_back(peer->second, name);
        }
    }
    std::sort(nearest.begin(), nearest.end());
    for (const auto& [rtt, name] : nearest) {
        const base::Duration typical = nearest[(nearest.size() - 1) / 2].first;
        if (rtt > kSlowLinkFactor * typical + kDistantNodeExcess && remeasured.contains(name)) {
            out.add(name)
                .text(phrase("High latency: {0} (to all of its peers)", name))
                .evidence(phrase("RTT to the nearest peer: {0} (typical for other nodes: {1})",
                                 formatDuration(rtt), formatDuration(typical)))
                .advice(phrase("Check the node's load, and compare its probe timeout with this "
                               "RTT. The node is either distant or overloaded."))
                .node(name);
        }
    }
}

void reportSlowLinks(const RuleContext& context, Reporter& out) {
    const LinkTracker& links = context.store.links;
    const auto isMeasurable = [&context](const std::string& name) {
        const MemberStatus* status = findStatus(context.snapshot, name);
        return status && status->verdict() == Verdict::Alive && !status->isSwimscopeNode() &&
               !context.factsOf(name).hasAny({Fact::PathSlow, Fact::AcksInBursts});
    };
    RttRows rows;
    for (const auto& [names, link] : links.all()) {
        if (link.rttCount > 0 && isMeasurable(names.first) && isMeasurable(names.second)) {
            rows[names.first][names.second] = rows[names.second][names.first] = link.rtt();
        }
    }
    std::set<std::string_view> remeasured;
    for (const auto& [names, link] : links.all()) {
        if (link.rttCount >= kRttSamples && rows.contains(names.first) &&
            rows.contains(names.second)) {
            const base::Duration rtt = link.rtt();
            remeasured.insert({names.first, names.second});
            if (rtt > kSlowLinkExcess) {
                compareWithDetours(rows, names.first, names.second, out);
            }
            compareWithCoordinates(links, names.first, names.second, rtt, out);
        }
    }
    reportDistantNodes(rows, remeasured, out);
}

}  // namespace

Rule makeSlowLinkRule() {
    return {
        .code = "slow-link",
        .severity = Severity::Warning,
        .cluster = {.report = reportSlowLinks},
        .holdTime = kIntermittentHoldTime,
        .page = Headline::Page::Connectivity,
    };
}

}  // namespace swimscope::diagnosis
