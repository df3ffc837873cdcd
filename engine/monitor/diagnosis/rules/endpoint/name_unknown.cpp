#include <algorithm>

#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

Phrase formatLookupAdvice(std::string_view host) {
    if (host.ends_with(".svc") || host.contains(".svc.")) {
        return phrase(
            "Check that the Kubernetes service exists and has a ready pod, or set "
            "publishNotReadyAddresses on it. The name resolves only inside Kubernetes, so connect "
            "through a pod from elsewhere.");
    }
    return phrase("Check the spelling and this host's DNS settings, or use an IP address.");
}

EndpointMessage describeUnknownHost(const CheckedEndpoint& check) {
    return {phrase("Cannot resolve host name {0}.", quoteUntrusted(check.target)),
            formatLookupAdvice(base::splitHostPort(check.target).host)};
}

/// Returns true if the name stood only for nodes that have stopped responding. Kubernetes and
/// Consul remove the records of such nodes, which have findings of their own unless they have left.
bool namesOnlyStoppedNodes(const RuleContext& context, const SeedTracker::Seed& seed) {
    const auto hasStopped = [&context](const base::Endpoint& address) {
        const std::string_view node = context.store.names.lastResponderName(address);
        return !context.store.isUnknownAddress(address) && !context.snapshot.findResponder(node);
    };
    return !seed.addresses.empty() && std::ranges::all_of(seed.addresses, hasStopped);
}

void reportUnresolvedSeeds(const RuleContext& context, Reporter& out) {
    std::vector<std::string> names;
    for (const auto& [name, seed] : context.store.seeds.all()) {
        if (seed.failure && !namesOnlyStoppedNodes(context, seed)) {
            names.push_back(name);
        }
    }
    // If no node responds, the session diagnoses the seeds instead.
    if (names.empty() || context.snapshot.responderCount() == 0) {
        return;
    }
    FindingBuilder& finding = out.add("seeds");
    finding.text(phrase("Cannot resolve {0}", formatList(names, 2)))
        .advice(formatLookupAdvice(base::splitHostPort(names.front()).host));
    for (const std::string& name : names) {
        const SeedTracker::LookupFailure& failure = *context.store.seeds.all().at(name).failure;
        finding.culprit(name)
            .evidence(context.store.agent.isJoinAddress(name)
                          ? phrase("The agent's join address {0}: {1}", name, failure.reason)
                          : phrase("{0}: {1}", name, failure.reason))
            .setStartTimeIfEarlier(failure.since)
            .sampledAt(failure.lastAt);
    }
}

/// A later session may have other seeds.
Retest checkLookupRetest(const RuleContext& context, const Finding& finding) {
    const bool isLookedUp = std::ranges::all_of(finding.nodes, [&](const std::string& name) {
        return context.store.seeds.all().contains(name);
    });
    if (isLookedUp) {
        return Retest::Done;
    }
    return context.snapshot.hasCompletedRound() ? Retest::Off : Retest::Pending;
}

}  // namespace

Rule makeNameUnknownRule() {
    using enum Fact;
    return {
        .code = "name-unknown",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .cluster = {.report = reportUnresolvedSeeds},
        .endpoint = {.requiresAll = {NameUnknown}, .report = describeUnknownHost},
        .retest = checkLookupRetest,
        .detection = Detection::Prompt,
        .fireTime = kPollRoundTime,
        .clearTime = kPollRoundTime,
    };
}

}  // namespace swimscope::diagnosis
