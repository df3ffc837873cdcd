#include <algorithm>
#include <iterator>

#include "engine/diagnosis/rules/rule.h"
#include "engine/diagnosis/state/flapping.h"

namespace swimscope::diagnosis {

namespace {

/// Faults that make a node suspect its peers, or make its peers suspect the node.
constexpr Facts kFaultsThatCauseSuspicions{
    Fact::PeerLinkBroken,   Fact::PeerLinksLossy, Fact::PingLoss,       Fact::NoAck,
    Fact::PathLossy,        Fact::PathSlow,       Fact::AcksInBursts,   Fact::MinorityKey,
    Fact::AddressContested, Fact::Unresponsive,   Fact::LargePingsLost, Fact::AddressMismatch};

/// Returns the last time at which each target was suspected.
std::vector<base::Instant> listSuspicionEnds(const ClusterSnapshot& snapshot,
                                             const std::vector<std::string>& targets) {
    std::vector<base::Instant> times;
    for (const std::string& target : targets) {
        const MemberStatus& status = *findStatus(snapshot, target);
        times.push_back(status.suspectedBy().empty() ? findLastRecovery(status) : snapshot.now());
    }
    return times;
}

void reportFalseSuspicions(const RuleContext& context, Reporter& out) {
    const base::Instant from = std::max(context.previous.separation.separatedAt + kSeparationEcho,
                                        context.snapshot.now() - kFalseSuspicionWindow);
    const auto suspecters = context.store.suspicions.findFalseSuspicions(context.snapshot, from);
    std::size_t total = 0;
    for (const auto& entry : suspecters) {
        total += entry.second.size();
    }
    for (const auto& [name, all] : suspecters) {
        std::vector<std::string> targets;
        std::ranges::copy_if(all, std::back_inserter(targets), [&](const std::string& target) {
            return !context.factsOf(target).hasAny(kFaultsThatCauseSuspicions);
        });
        const bool isMainSuspecter =
            targets.size() >= kMinFalseSuspicionTargets && 2 * targets.size() > total;
        if (!isMainSuspecter || isSwimscopeNode(context.snapshot, name) ||
            context.factsOf(name).hasAny(kFaultsThatCauseSuspicions)) {
            continue;
        }
        out.add(name)
            .events(listSuspicionEnds(context.snapshot, targets), kMinFalseSuspicionTargets)
            .text(phrase("False suspicions: {0} suspects healthy peers", name))
            .evidence(phrase("Suspected nodes: {0}", formatList(targets, 12)))
            .evidence(phrase("This node raised most of the false suspicions in the cluster"))
            .advice(phrase("Check {0} for CPU overload, a full receive buffer, packet loss or a "
                           "short probe timeout. Any of these can make it suspect healthy peers.",
                           name))
            .culprit(name)
            .affected(targets);
    }
}

}  // namespace

Rule makeFalseSuspicionsRule() {
    using enum Fact;
    return {
        .code = "false-suspicions",
        .severity = Severity::Warning,
        .explains = {ReportedDead, ReportedSuspect, Missing, RepeatedRefutes},
        .cluster = {.excludedBy = {RecentlyDiverged, MutualSuspicions, AllPathsLossy},
                    .report = reportFalseSuspicions},
        .candidate = {.name = phrase("a peer raises false suspicions"),
                      .requiresAny = {SuspectsPeers, RepeatedRefutes},
                      .excludedBy = kFaultsThatCauseSuspicions | Facts{RecentlyDiverged},
                      .check = phrase("Origin of further suspicions")},
        .probes = {Probe::PingSeries, Probe::IndirectProbes},
        .effect = NodeEffect::Disputes,
        .spreadsSuspicions = true,
        .recoveryTime = kSporadicSampleTime,
        .overloadSign = OverloadSign::WithOtherCauses,
        .page = Headline::Page::MemberViews,
    };
}

}  // namespace swimscope::diagnosis
