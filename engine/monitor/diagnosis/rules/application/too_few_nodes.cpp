#include <algorithm>

#include "engine/monitor/diagnosis/evidence/pools.h"
#include "engine/monitor/diagnosis/rules/application/graceful_restart.h"
#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

bool hasOnlySwimscopeNodes(const ClusterSnapshot& snapshot) {
    for (std::size_t member = 0; member < snapshot.memberCount(); ++member) {
        if (!snapshot.status(member).isVisitor()) {
            return false;
        }
    }
    return true;
}

/// Returns true for a member of Consul's WAN pool while another pool is monitored too.
bool isInAdditionalPool(const RuleContext& context, std::size_t member) {
    const std::vector<Pool>& pools = context.evidence.pools;
    const auto listsMember = [&](const Pool& pool) {
        return pool.isWan && isListedInPool(context, pool, member);
    };
    return !std::ranges::all_of(pools, &Pool::isWan) && std::ranges::any_of(pools, listsMember);
}

bool hasFailedSeed(const RuleContext& context) {
    const auto isUnknown = [&context](const base::Endpoint& address) {
        return context.store.isUnknownAddress(address);
    };
    const auto isUnresolved = [](const auto& seed) { return seed.second.failure.has_value(); };
    return std::ranges::any_of(context.store.seeds.all(), isUnresolved) ||
           std::ranges::any_of(context.store.unreachableAddresses(context.snapshot.now()),
                               isUnknown);
}

Phrase adviseOnLoneNode(const RuleContext& context, const base::Endpoint& advertised) {
    if (advertised.ip.isLoopback()) {
        return phrase(
            "Check the node's bind, advertise and join addresses, because other hosts cannot reach "
            "{0}. If the node is meant to run alone, set the expected nodes to 1.",
            advertised.toString());
    }
    if (hasFailedSeed(context)) {
        return phrase(
            "Check the node's join addresses and its log. Swimscope has found no second node at "
            "the other addresses either.");
    }
    return phrase(
        "Check the node's join addresses, and give Swimscope the address of a second node. "
        "If the node is meant to run alone, set the expected nodes to 1.");
}

void reportTooFewNodes(const RuleContext& context, Reporter& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    const std::size_t expected = context.store.expectedNodeCount;
    if (expected == 0 || snapshot.responderCount() == 0 || !snapshot.hasCompletedRound()) {
        return;
    }
    const bool requiresOnlyPeer = expected == 2;
    const bool countsSwimscopeNodes = hasOnlySwimscopeNodes(snapshot);
    std::size_t alive = 0;
    base::Endpoint lastAlive;
    bool hasClient = false;
    std::vector<std::string> restarting;
    std::vector<std::string> dead;
    for (std::size_t member = 0; member < snapshot.memberCount(); ++member) {
        const MemberStatus& status = snapshot.status(member);
        if (status.isVisitor() && !countsSwimscopeNodes) {
            continue;
        }
        // A server's own entry in the WAN pool is not its peer.
        if (requiresOnlyPeer && isInAdditionalPool(context, member)) {
            continue;
        }
        if (isRestartExpected(status, snapshot.now())) {
            restarting.emplace_back(status.name());
        }
        // A server that has left has a finding of its own.
        const bool hasLeft = status.verdict() == Verdict::Left;
        if (hasLeft && !status.role()->isServer()) {
            continue;
        }
        if (hasLeft || status.verdict() == Verdict::Dead) {
            dead.emplace_back(status.name());
        } else {
            ++alive;
            lastAlive = status.address();
            hasClient |= status.role()->isAgent && !status.role()->isServer();
        }
    }
    // A minimum of two only requires a peer. A dead peer and a client without a server have
    // findings of their own.
    const bool hasOtherFinding = !dead.empty() || hasClient;
    if (alive >= expected || (requiresOnlyPeer && hasOtherFinding)) {
        return;
    }
    FindingBuilder& finding = out.add("");
    if (requiresOnlyPeer && alive == 1) {
        finding.text(phrase("Too few nodes: 1 node without a peer"))
            .evidence(phrase("No member list has a second live node"))
            .advice(adviseOnLoneNode(context, lastAlive));
    } else {
        finding.text(phrase("Too few nodes: {0} alive, {1} expected", alive, expected))
            .evidence(phrase("Gossip cannot show a node that has never joined"))
            .advice(phrase("Check that the missing nodes are running and have the right join "
                           "addresses, key and label."));
    }
    if (alive + restarting.size() >= expected) {
        finding.culprits(restarting).markTentative();
        return;
    }
    // Dead nodes account for the shortfall only if no further node is missing.
    if (alive + dead.size() >= expected) {
        for (const std::string& name : dead) {
            finding.culprit(name);
        }
    }
}

Retest checkNodeCountRetest(const RuleContext& context, const Finding&) {
    return context.store.expectedNodeCount > 0 ? Retest::Done : Retest::Off;
}

}  // namespace

Rule makeTooFewNodesRule() {
    return {
        .code = "too-few-nodes",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .cluster = {.report = reportTooFewNodes},
        .retest = checkNodeCountRetest,
        .detection = Detection::Prompt,
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
