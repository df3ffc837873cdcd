#include <algorithm>
#include <functional>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/rules/causes/causes.h"
#include "engine/diagnosis/rules/finding_tracker.h"
#include "engine/diagnosis/state/flapping.h"

namespace swimscope::diagnosis {

namespace {

constexpr std::size_t kManyTargets = 3;
/// A node with this many bad links is itself the cause, rather than any one link.
constexpr std::ptrdiff_t kManyBadLinks = 2;
/// A node with this many false suspicions is reported even after they have been refuted.
constexpr std::size_t kRepeatThreshold = 2;

/// Returns true if one node among the suspecter and its targets has recovered more often than the
/// rest, which indicates flapping. A flapping node also causes false suspicions: it suspects its
/// peers while it is unreachable, and gossip spreads those suspicions afterward.
bool involvesFlappingNode(const ClusterSnapshot& snapshot, const FalseSuspecter& suspecter) {
    std::vector<std::int64_t> recoveries;
    const auto add = [&](const std::string& name) {
        const auto member = snapshot.matrix().findMember(name);
        recoveries.push_back(member ? countRecoveries(snapshot.status(*member), snapshot.now())
                                    : 0);
    };
    add(suspecter.name);
    std::for_each(suspecter.targets.begin(), suspecter.targets.end(), add);
    std::sort(recoveries.begin(), recoveries.end(), std::greater<>());
    return recoveries[0] > 1 && recoveries[0] > recoveries[1];
}

/// Returns true if one of the suspected nodes has a broken link, which explains the suspicion
/// without any fault of the suspecting node. Returns false if the suspecting node itself has many
/// broken links.
bool isCausedByBrokenLink(const RuleContext& context, const FalseSuspecter& suspecter) {
    const auto pairs = [&](const auto& matches) {
        return std::count_if(context.store.badLinks.begin(), context.store.badLinks.end(),
                             [&](const Finding& link) {
                                 return link.nodes.size() == 2 &&
                                        std::any_of(link.nodes.begin(), link.nodes.end(), matches);
                             });
    };
    return pairs([&](const std::string& end) { return suspecter.targets.contains(end); }) > 0 &&
           pairs([&](const std::string& end) { return end == suspecter.name; }) < kManyBadLinks;
}

}  // namespace

bool detectMutualSuspicions(const RuleContext& context, Hypotheses& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    const std::vector<std::string>& targets = context.store.suspicions.mutuallySuspectedNodes();
    // Mutual suspicions are only indirect evidence of broken links. Skip this rule if probes have
    // already identified broken links. Also skip it if a node loses pings from this host, because
    // that node is the more likely cause.
    const auto& reachability = snapshot.reachability().all();
    if (targets.empty() || !context.store.badLinks.empty() || snapshot.hasAnyPacketLoss() ||
        std::any_of(reachability.begin(), reachability.end(),
                    [](const auto& entry) { return entry.second.isTcpOnly(); })) {
        return false;
    }
    FindingBuilder finding(CauseCode::LinkBroken, Severity::Critical, "cluster");
    finding.text(phrase("Connectivity failure: some nodes cannot reach each other"))
        .evidence(phrase(
            "These nodes respond to Swimscope but are repeatedly suspected by their peers: {0}",
            formatList(targets, 12)))
        .advice(phrase("Measure connectivity to find the broken links. Do not remove any nodes."));
    // Mark all suspected nodes as culprits, so that this finding also explains the symptoms of each
    // of them.
    for (const std::string& target : targets) {
        finding.culprit(target);
    }
    // Broken links can cause any running node to be suspected next. Attribute the symptoms of all
    // responding nodes to this finding, not only those of the nodes suspected so far.
    std::vector<std::string> live;
    for (const std::size_t member : snapshot.nontrivialRows()) {
        if (snapshot.isResponding(member)) {
            live.emplace_back(snapshot.memberName(member));
        }
    }
    out.addConfirmed(finding.build(), std::move(live));
    return true;
}

void detectFalseSuspicions(const RuleContext& context, Hypotheses& out) {
    for (const FalseSuspecter& suspecter :
         context.store.suspicions.findFalseSuspecters(context.snapshot)) {
        const std::string& name = suspecter.name;
        if (isSwimscopeNode(context.snapshot, name)) {
            continue;
        }
        // Skip weak evidence. A single refuted suspicion is normal, and a few unresolved suspicions
        // may still turn out to be correct.
        const bool once =
            suspecter.openCount == 0 && suspecter.falselySuspected.size() < kRepeatThreshold;
        if (once ||
            (suspecter.falselySuspected.empty() && suspecter.targets.size() < kManyTargets)) {
            continue;
        }
        const std::vector<std::string> targets(suspecter.targets.begin(), suspecter.targets.end());
        // Do not blame the suspecting node if a flapping node explains its suspicions.
        const bool flaps = involvesFlappingNode(context.snapshot, suspecter);
        // A node with packet loss suspects its peers because of that loss.
        const Reachability* reach = context.snapshot.reachability().find(name);
        const bool hasLoss = reach && reach->hasPacketLoss();
        const bool link = isCausedByBrokenLink(context, suspecter);
        const bool isRepeated =
            suspecter.falselySuspected.size() >= kRepeatThreshold && !flaps && !hasLoss && !link;
        const bool many = suspecter.falselySuspected.size() >= kManyTargets && !flaps && !hasLoss &&
                          2 * suspecter.suspicionCount >= suspecter.totalCount;
        const Severity severity = many                                    ? Severity::Critical
                                  : isRepeated && suspecter.openCount > 1 ? Severity::Warning
                                                                          : Severity::Info;
        FindingBuilder finding(CauseCode::FalseSuspicions, severity, name);
        finding
            .text(many ? phrase("False suspicions: {0} has suspected {1}", name,
                                counted(targets.size(), "{0} live node", "{0} live nodes"))
                       : phrase("False suspicion: {0} suspects {1} (still responding)", name,
                                formatList(targets)))
            .evidence(phrase(
                "This node raised {0} of {1}", suspecter.suspicionCount,
                counted(suspecter.totalCount, "{0} false suspicion", "{0} false suspicions")))
            .evidence(phrase("Suspected nodes: {0}", formatList(targets, 12)))
            .advice(phrase("Check {0} for CPU overload, a full receive buffer or network problems. "
                           "Any of these can make it suspect healthy peers.",
                           name))
            .culprit(name)
            .nodes(targets);
        isRepeated ? out.addConfirmed(finding.build())
                   : out.addCandidate(finding.build(), link ? 1.0 : 0.0);
    }
}

}  // namespace swimscope::diagnosis
