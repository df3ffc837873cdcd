#include <algorithm>
#include <map>
#include <set>

#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

FindingBuilder& addMerge(Reporter& out, std::string_view subject,
                         const std::vector<std::string>& names) {
    return out.add(subject).nodes(names).advice(
        phrase("Check whether all these nodes belong in one cluster. If they do not, set a "
               "separate label or gossip key for each cluster."));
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

void reportMixedRings(const RuleContext& context, Reporter& out) {
    std::map<std::string, const RingStatus*> byProduct;
    for (const RingStatus& ring : context.evidence.rings) {
        if (const auto product = apps::findRingProduct(ring.key);
            !product.empty() && ring.healthyCount() > 0) {
            byProduct.emplace(product, &ring);
        }
    }
    if (byProduct.size() < 2) {
        return;
    }
    FindingBuilder& finding = out.add("rings");
    std::vector<std::string> products;
    for (const auto& [product, ring] : byProduct) {
        products.push_back(product);
        finding.evidence(phrase("The ring {0} belongs to {1}", ring->key, product));
    }
    finding.text(phrase("Clusters merged: {0} share one gossip pool", formatList(products)))
        .evidence(phrase("With the default ring prefix, each product sends writes to the ingesters "
                         "of the others"))
        .advice(phrase(
            "Set a separate memberlist.cluster_label for each product, and restart all nodes."));
}

/// Reports Alertmanager replicas that gossip with each other but have no organization in common.
void reportDisjointReplicas(const RuleContext& context, Reporter& out) {
    struct Group {
        std::set<std::string> organizations;
        std::vector<std::string> names;
    };
    std::vector<Group> groups;
    for (const auto& [name, replica] : context.store.appStates.replicas()) {
        if (!context.snapshot.findResponder(name)) {
            continue;
        }
        Group joined{replica.organizations, {name}};
        std::erase_if(groups, [&joined](const Group& group) {
            const bool overlaps = std::ranges::any_of(
                group.organizations,
                [&joined](const std::string& id) { return joined.organizations.contains(id); });
            if (overlaps) {
                joined.organizations.insert(group.organizations.begin(), group.organizations.end());
                joined.names.insert(joined.names.begin(), group.names.begin(), group.names.end());
            }
            return overlaps;
        });
        groups.push_back(std::move(joined));
    }
    if (groups.size() < 2) {
        return;
    }
    FindingBuilder& finding = out.add("organizations").severity(Severity::Warning);
    finding.text(phrase("Alertmanager replicas share no state (different organizations)"))
        .advice(phrase(
            "Set the same organizations on replicas that should work together. Run Grafana "
            "and Prometheus Alertmanagers in separate clusters, because they never share state. "
            "Until then, each group sends its own copy of every notification."));
    for (const auto& [organizations, names] : groups) {
        finding.nodes(names).evidence(
            organizations.contains("")
                ? phrase("{0}: Prometheus Alertmanager", formatList(names, 16))
                : phrase("{0}: Grafana organization {1}", formatList(names, 16),
                         formatList({organizations.begin(), organizations.end()}, 16)));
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

/// Returns the nodes that brought an instance from another hash ring.
std::set<std::string_view> findNodesFromOtherRings(const RingTracker& tracker) {
    std::set<std::string_view> nodes;
    for (const auto& [key, ring] : tracker.rings()) {
        for (const auto& [id, instance] : ring.instances) {
            if (instance.isFromOtherRing) {
                nodes.insert(instance.node);
            }
        }
    }
    return nodes;
}

/// Reports nodes that joined together if they had peers before. A reused address is weaker
/// evidence: peers that retry the address can reach a node of another cluster, but a scale-up looks
/// the same.
void reportJointJoin(const RuleContext& context, const std::vector<const MemberStatus*>& joined,
                     const std::set<std::string_view>& fromOtherRings, Reporter& out) {
    const auto established = std::ranges::count_if(joined, [&](const MemberStatus* status) {
        return hadPeersBeforeJoin(context.store.names, *status) ||
               fromOtherRings.contains(status->name());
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
            former = isReused && !node->status.joinedAt() ? node : former;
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
    if (!isProven && !(former && replacements == 1 && names.size() > 1)) {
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
            fromOtherRings.empty()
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
    reportDisjointReplicas(context, out);
    reportMixedRings(context, out);
    if (!snapshot.memberIndex().hasNewMembers || !out.findings().empty()) {
        return;
    }
    const auto fromOtherRings = findNodesFromOtherRings(context.store.appStates.rings());
    if (fromOtherRings.empty() && context.store.names.reverseProbes().empty() &&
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
        reportJointJoin(context, joined, fromOtherRings, out);
    }
}

}  // namespace

Rule makeMergedRule() {
    using enum Fact;
    return {
        .code = "merged",
        .severity = Severity::Critical,
        .cluster = {.excludedBy = {GroupsDiverged}, .report = reportMerges},
    };
}

}  // namespace swimscope::diagnosis
