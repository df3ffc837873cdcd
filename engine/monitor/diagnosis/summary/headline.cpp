#include "engine/monitor/diagnosis/summary/headline.h"

#include <algorithm>

#include "engine/monitor/diagnosis/findings/incident.h"
#include "engine/monitor/diagnosis/findings/node_label.h"
#include "engine/monitor/diagnosis/rules/registry.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/diagnosis/status/formatting.h"

namespace swimscope::diagnosis {

namespace {

Headline describeStatus(Health health, const Phrase& detail, Headline::Page page,
                        std::vector<std::string> nodes = {}) {
    Headline headline;
    headline.health = health;
    headline.text = phrase("{0}: {1}", formatHealth(health), detail);
    headline.page = page;
    headline.nodes = std::move(nodes);
    return headline;
}

Headline describeIncident(const ClusterStatus& status, const Incident& incident) {
    const Finding& lead = *incident.lead;
    // A node without a known address appears in no member list, which only the finding explains.
    const bool hasUnlistedNode = std::ranges::any_of(lead.nodes, [&status](const auto& name) {
        const MemberStatus* member = status.find(name);
        return !member || member->isDeadWithoutAddress();
    });
    Headline headline;
    headline.isAcknowledged = incident.isAcknowledged();
    headline.text = incident.heading;
    headline.incident = incident.id;
    headline.page = hasUnlistedNode ? Headline::Page::Findings : pageForCause(lead.cause);
    headline.nodes = incident.nodes;
    // A heading that summarizes several findings has no start.
    if (incident.heading == lead.text) {
        headline.since = lead.since;
        headline.startMargin = lead.startMargin;
    }
    return headline;
}

std::optional<Headline> describeAlarms(const ClusterStatus& status) {
    std::vector<Incident> alarms = listIncidents(status);
    std::erase_if(alarms, [](const Incident& incident) { return !incident.isAlarm(); });
    if (alarms.empty()) {
        return std::nullopt;
    }
    const Severity severity = alarms.front().severity;
    // While this host is cut off, the other incidents are not current.
    if (status.connectionLostSince) {
        std::stable_partition(alarms.begin(), alarms.end(), [](const Incident& incident) {
            return isAccessFault(incident.lead->cause);
        });
    }
    const auto open = std::ranges::find(alarms, false, &Incident::isAcknowledged);
    Headline headline = describeIncident(status, open == alarms.end() ? alarms.front() : *open);
    headline.health = severity == Severity::Critical ? Health::Critical : Health::Warning;
    if (const std::size_t more = alarms.size() - 1; more > 0) {
        headline.text = plural(more, "{0} (and {1} more incident)", "{0} (and {1} more incidents)",
                               headline.text, more);
    }
    if (headline.isAcknowledged) {
        headline.text = phrase("[Acknowledged] {0}", headline.text);
    }
    return headline;
}

std::optional<Headline> describeStaleData(const ClusterStatus& status) {
    if (!status.connectionLostSince && !status.isPaused) {
        return std::nullopt;
    }
    Headline headline = describeStatus(Health::Incomplete,
                                       status.connectionLostSince
                                           ? phrase("no node is responding, showing stale data")
                                           : phrase("polling paused, showing earlier data"),
                                       Headline::Page::Nodes);
    headline.since = status.connectionLostSince;
    return headline;
}

std::optional<Headline> describeConvergence(const ClusterStatus& status,
                                            const ProductSummary& product) {
    if (!product.transition.empty()) {
        return describeStatus(Health::Converging, product.transition, Headline::Page::Nodes,
                              product.transitionNodes);
    }
    std::vector<std::string> silent;
    std::vector<std::string> disputed;
    for (const MemberStatus& member : status.members) {
        if (!isExpectedToRespond(status, member) || member.verdict() == Verdict::Unknown) {
            continue;
        }
        if (member.verdict() != Verdict::Alive ||
            (member.history()->currentAbsence && !status.isForwarded)) {
            silent.emplace_back(member.name());
        } else if (member.nodeVerdict().disputed ||
                   member.agreeingObserverCount() < member.observerCount()) {
            disputed.emplace_back(member.name());
        }
    }
    if (!silent.empty()) {
        return describeStatus(Health::Converging,
                              phrase("no response from {0}", formatList(silent)),
                              Headline::Page::Nodes, silent);
    }
    if (!disputed.empty()) {
        return describeStatus(Health::Converging,
                              phrase("member lists disagree about {0}", formatList(disputed)),
                              Headline::Page::MemberViews, disputed);
    }
    if (!status.pendingNodes.empty()) {
        return describeStatus(Health::Converging,
                              phrase("checking {0}", formatList(status.pendingNodes)),
                              Headline::Page::Nodes, status.pendingNodes);
    }
    return std::nullopt;
}

Phrase formatCheckLabel(const Check& check) {
    switch (check.kind) {
        case Check::Kind::Agent:
            return phrase("the agent");
        case Check::Kind::MemberViews:
            return phrase("member views");
        case Check::Kind::Udp:
            return base::verbatim("UDP");
        case Check::Kind::Links:
            return phrase("links");
        case Check::Kind::Raft:
            return base::verbatim("Raft");
        case Check::Kind::Servers:
            return phrase("servers");
        default:
            return base::verbatim(checkName(check));
    }
}

/// Names the required checks that have not passed. Returns an empty phrase if there are none.
Phrase describeRequiredChecks(const ClusterStatus& status, const ProductTraits& traits,
                              const Phrase& nodes) {
    std::vector<Phrase> pending;
    for (const Check& check : status.checks) {
        const bool isAgent = check.kind == Check::Kind::Agent;
        if (isAgent && check.state == Check::State::NotChecked) {
            return phrase("{0} alive, but the configured agent was not checked", nodes);
        }
        if (!isAgent &&
            std::ranges::count(traits.requiredChecks, std::string_view(checkName(check))) == 0) {
            continue;
        }
        if (check.state == Check::State::Failed) {
            return phrase("{0} alive, but a check fails ({1})", nodes, check.text);
        }
        if (check.state == Check::State::Pending) {
            pending.push_back(formatCheckLabel(check));
        }
    }
    return pending.empty()
               ? Phrase()
               : phrase("{0} alive, still checking {1}", nodes, formatList(std::move(pending)));
}

std::optional<Headline> describeMissingCoverage(const ClusterStatus& status,
                                                const ProductTraits& traits,
                                                const ProductSummary& product) {
    const auto [responding, expected] = countResponses(status);
    const Phrase nodes = formatObserverCount(expected);
    // A node that was not part of the polled sample is alive according to the member views.
    const bool isCovered =
        responding >= expected || (status.counts.alive >= expected && status.failedPollCount == 0);
    Phrase detail;
    if (expected == 0) {
        detail = phrase("no nodes discovered yet");
    } else if (responding == 0) {
        detail = phrase("{0} discovered, none polled yet", nodes);
    } else if (status.isForwarded) {
        const Phrase result =
            product.condition.empty() ? phrase("{0} alive", nodes) : product.condition;
        detail = phrase("{0}, according to one node behind a port forward", result);
    } else if (status.skippedNodeCount > 0) {
        detail = phrase("{0} of {1} not polled, no issues found in the rest",
                        status.skippedNodeCount, nodes);
    } else if (!isCovered) {
        detail = phrase("{0} of {1} polled, no issues found so far", status.matrix.responderCount(),
                        nodes);
    } else {
        detail = describeRequiredChecks(status, traits, nodes);
    }
    if (detail.empty()) {
        return std::nullopt;
    }
    return describeStatus(Health::Incomplete, detail, Headline::Page::Checks);
}

/// Describes the failed nodes of a healthy cluster, with the reason why they are not expected to
/// respond. Returns an empty phrase if there are none.
Phrase describeUncountedNodes(const ClusterStatus& status) {
    std::vector<std::string> replaced;
    std::vector<std::string> gone;
    std::size_t deadSwimscopeNodes = 0;
    for (const MemberStatus& member : status.members) {
        if (member.verdict() == Verdict::Left || isExpectedToRespond(status, member)) {
            continue;
        }
        if (status.successors.contains(member.name())) {
            replaced.emplace_back(member.name());
        } else if (member.isVisitor()) {
            ++deadSwimscopeNodes;
        } else {
            gone.emplace_back(member.name());
        }
    }
    std::vector<Phrase> parts;
    // A running node that advertises the address of another one looks the same.
    if (std::ranges::any_of(replaced, isGeneratedName)) {
        parts.push_back(counted(replaced.size(), "{0} node that appears to have been replaced",
                                "{0} nodes that appear to have been replaced"));
    } else if (!replaced.empty()) {
        parts.push_back(plural(replaced.size(), "{0}, which appears to have been replaced",
                               "{0}, which appear to have been replaced", formatList(replaced, 2)));
    }
    if (!gone.empty()) {
        parts.push_back(phrase("{0}, gone while not observed", formatList(gone, 2)));
    }
    if (deadSwimscopeNodes > 0) {
        parts.push_back(
            counted(deadSwimscopeNodes, "{0} dead Swimscope node", "{0} dead Swimscope nodes"));
    }
    return formatList(std::move(parts));
}

Phrase describeOnlyNode(const ClusterStatus& status) {
    for (const MemberStatus& member : status.members) {
        if (member.runsSwimscope() && member.verdict() == Verdict::Alive) {
            return phrase("other nodes can join at {0}", member.address().toString());
        }
    }
    return phrase("1 node that lists no peer. If there are more nodes, add their addresses.");
}

Headline describeNormalOperation(const ClusterStatus& status, const ProductSummary& product) {
    const std::size_t count = countResponses(status).expected;
    const std::size_t views = status.matrix.responderCount();
    if (count == 1) {
        return describeStatus(Health::Alone, describeOnlyNode(status), Headline::Page::Checks);
    }
    Phrase detail = product.condition.empty()
                        ? phrase("all {0} nodes alive", count)
                        : phrase("all {0} nodes alive, {1}", count, product.condition);
    if (views < count) {
        detail = phrase("{0}, {1} sampled", detail,
                        counted(views, "{0} member view", "{0} member views"));
    }
    if (const Phrase uncounted = describeUncountedNodes(status); !uncounted.empty()) {
        detail = phrase("{0} (not counting {1})", detail, uncounted);
    }
    if (status.isUdpWithheld) {
        detail = phrase("{0}; UDP not checked", detail);
    }
    return describeStatus(Health::Healthy, detail, Headline::Page::Checks);
}

}  // namespace

Headline::Page pageForCause(CauseCode cause) {
    return findRule(cause).page;
}

bool isExpectedToRespond(const ClusterStatus& status, const MemberStatus& member) {
    if (member.isVisitor() && member.verdict() == Verdict::Dead) {
        return false;
    }
    return member.verdict() != Verdict::Left && !member.isGoneUnobserved() &&
           !status.successors.contains(member.name());
}

ResponseCount countResponses(const ClusterStatus& status) {
    ResponseCount responses;
    for (const MemberStatus& member : status.members) {
        if (isExpectedToRespond(status, member)) {
            ++responses.expected;
        }
        if (member.verdict() == Verdict::Alive && !member.nodeVerdict().indirect) {
            ++responses.responding;
        }
    }
    return responses;
}

Headline makeHeadline(const ClusterStatus& status, const ProductTraits& traits,
                      const ProductSummary& product) {
    // Stale data precedes convergence, because it cannot show that anything converges.
    for (const auto describe : {describeAlarms, describeStaleData}) {
        if (std::optional<Headline> headline = describe(status)) {
            return *std::move(headline);
        }
    }
    if (std::optional<Headline> headline = describeConvergence(status, product)) {
        headline->text = labelNodes(headline->text, status);
        return *std::move(headline);
    }
    if (std::optional<Headline> headline = describeMissingCoverage(status, traits, product)) {
        return *std::move(headline);
    }
    return describeNormalOperation(status, product);
}

}  // namespace swimscope::diagnosis
