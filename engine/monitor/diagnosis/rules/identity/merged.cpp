#include <algorithm>
#include <map>
#include <set>

#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

FindingBuilder& addMerge(Reporter& out, std::string_view subject,
                         const std::vector<std::string>& names) {
    return out.add(subject).culprits(names).advice(
        phrase("Check whether this cluster should include {0}. If not, set a separate label or "
               "gossip key for each cluster.",
               formatList(names)));
}

void reportMixedProducts(const ClusterSnapshot& snapshot, Reporter& out) {
    std::map<std::string, std::vector<std::string>> byProduct;
    for (std::size_t member = 0; member < snapshot.memberCount(); ++member) {
        const MemberStatus& status = snapshot.status(member);
        if (isLivePeer(status) && !status.role()->product.empty()) {
            byProduct[status.role()->product].emplace_back(status.name());
        }
    }
    const auto usual = std::ranges::max_element(
        byProduct, {}, [](const auto& entry) { return entry.second.size(); });
    for (const auto& [product, names] : byProduct) {
        if (product != usual->first) {
            addMerge(out, product, names)
                .text(phrase("Two clusters merged: {0} agents joined the {1} pool", product,
                             usual->first))
                .evidence(formatLabeledNames(base::verbatim(product), names))
                .evidence(formatLabeledNames(base::verbatim(usual->first), usual->second));
        }
    }
}

/// Returns true if the new node had sent more pings than it can have sent since it joined. A node
/// without peers sends none, so this node was a member of another cluster.
bool hadPeersBeforeJoin(const AddressHistory& history, const MemberStatus& status) {
    const auto pings = history.reverseProbes().find(status.name());
    return pings != history.reverseProbes().end() &&
           static_cast<double>(pings->second.earlierPings) >
               kNewProcessPings +
                   kMaxPingsPerSecond * base::toSeconds(pings->second.firstAt - *status.joinedAt());
}

/// Returns true if a running node was a member before all of `joined`. Otherwise those nodes have
/// replaced the cluster.
bool hasEarlierMember(const ClusterSnapshot& snapshot,
                      const std::vector<const MemberStatus*>& joined) {
    const auto first = std::ranges::min(joined, {}, &MemberStatus::joinedAt)->joinedAt();
    for (std::size_t member = 0; member < snapshot.memberCount(); ++member) {
        const MemberStatus& status = snapshot.status(member);
        if (status.joinedAt() < first && isRunningPeer(snapshot, status.name())) {
            return true;
        }
    }
    return false;
}

/// Reports nodes that joined together if they had peers before. A reused address is weaker
/// evidence: peers that retry the address can reach a node of another cluster, but a scale-up looks
/// the same.
void reportJointJoin(const RuleContext& context, const std::vector<const MemberStatus*>& joined,
                     const std::set<std::string_view>& registeredElsewhere, Reporter& out) {
    const auto established = std::ranges::count_if(joined, [&](const MemberStatus* status) {
        return hadPeersBeforeJoin(context.store.names, *status) ||
               registeredElsewhere.contains(status->name());
    });
    std::vector<std::string> names;
    for (const MemberStatus* status : joined) {
        names.emplace_back(status->name());
    }
    const NodeEvidence* former = nullptr;
    std::size_t replacements = 0;
    for (const NodeEvidence* node : context.evidence.nodesWith({Fact::HasSuccessor})) {
        if (std::ranges::find(names, node->successor) != names.end()) {
            ++replacements;
            const bool isReused =
                findStatus(context.snapshot, node->successor)->address() == node->status.address();
            if (isReused && !node->status.joinedAt()) {
                former = node;
            }
        }
    }
    // A node that left gracefully has no successor, but a rolling restart reuses its address too.
    for (const auto& [member, node] : context.evidence.nodes) {
        if (node.status.verdict() == Verdict::Left &&
            std::ranges::count(joined, node.status.address(), &MemberStatus::address) > 0) {
            ++replacements;
        }
    }
    const bool isProven = established > 1 || (former && established > 0);
    const bool hasGroupJoinedAtReusedAddress = former && replacements == 1 && names.size() > 1;
    if (!isProven && !hasGroupJoinedAtReusedAddress) {
        return;
    }
    FindingBuilder& finding =
        addMerge(out, names.front(), names).since(*joined.front()->joinedAt());
    finding.severity(isProven ? Severity::Critical : Severity::Info)
        .text(isProven ? phrase("Two clusters merged")
                       : phrase("Possible cluster merge at a reused address"))
        .evidence(phrase("New nodes: {0}", formatList(names, 12)));
    if (isProven) {
        finding.evidence(
            registeredElsewhere.empty()
                ? phrase("Ping sequence numbers show that the new nodes were already in a cluster")
                : phrase("The new nodes had registered in another hash ring before they joined"));
    }
    if (former) {
        finding.evidence(phrase("The address {0} belonged to {1} and is now used by {2}",
                                former->status.address().toString(), former->name(),
                                former->successor));
    }
}

void reportMerges(const RuleContext& context, Reporter& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    if (!snapshot.memberIndex().hasSingleProduct) {
        reportMixedProducts(snapshot, out);
    }
    reportProductFindings(context, out);
    if (!snapshot.memberIndex().hasNewMembers || !out.findings().empty()) {
        return;
    }
    const InstanceRegistry* instances = context.store.appStates.instances();
    const auto registeredElsewhere =
        instances ? instances->listNodesFromOtherClusters() : std::set<std::string_view>();
    if (registeredElsewhere.empty() && context.store.names.reverseProbes().empty() &&
        context.evidence.nodesWith({Fact::HasSuccessor}).empty()) {
        return;
    }
    std::map<base::Instant, std::vector<const MemberStatus*>> batches;
    for (std::size_t member = 0; member < snapshot.memberCount(); ++member) {
        const MemberStatus& status = snapshot.status(member);
        if (const auto& at = status.joinedAt();
            at > snapshot.now() - kMergeReportTime && isLivePeer(status)) {
            const auto near = batches.lower_bound(*at - kJointJoinWindow);
            const bool isNear = near != batches.end() && near->first <= *at + kJointJoinWindow;
            (isNear ? near->second : batches[*at]).push_back(&status);
        }
    }
    for (const auto& [at, joined] : batches) {
        if (hasEarlierMember(snapshot, joined)) {
            reportJointJoin(context, joined, registeredElsewhere, out);
        }
    }
}

/// The evidence of a joint join expires, which does not show that the clusters were separated.
Retest checkMergeRetest(const RuleContext& context, const Finding& finding) {
    const MemberStatus* joined = findStatus(context.snapshot, finding.subject);
    const bool isStillMember =
        joined && isLivePeer(*joined) && !context.evidence.cluster.has(Fact::GroupsDiverged);
    return isStillMember ? Retest::Off : Retest::Done;
}

}  // namespace

Rule makeMergedRule() {
    using enum Fact;
    return {
        .code = "merged",
        .severity = Severity::Critical,
        .cluster = {.excludedBy = {GroupsDiverged}, .report = reportMerges},
        .retest = checkMergeRetest,
        .detection = Detection::Prompt,
    };
}

}  // namespace swimscope::diagnosis
