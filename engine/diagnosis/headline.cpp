#include "engine/diagnosis/headline.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <string_view>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/rules/registry.h"

namespace swimscope::diagnosis {

Headline::Page pageForCause(CauseCode cause) {
    return findRule(cause).page;
}

namespace {

std::size_t countProblems(const std::vector<Finding>& findings) {
    std::size_t count = 0;
    for (const Finding& finding : findings) {
        count += finding.severity == Severity::Info ? 0 : 1;
    }
    return count;
}

Headline summarizeFinding(const Finding& finding) {
    return {false,
            finding.severity,
            finding.text,
            pageForCause(finding.cause),
            finding.nodes,
            finding.since,
            finding.isStartTimeEstimated};
}

/// Combines all dead nodes into one headline.
Headline summarizeDeadNodes(const std::vector<Finding>& findings) {
    Headline headline{false, Severity::Critical, {}, Headline::Page::Nodes, {}, {}, false};
    for (const Finding& finding : findings) {
        if (finding.cause == CauseCode::Dead) {
            headline.nodes.push_back(finding.subject);
            if (!headline.since || finding.since < *headline.since) {
                headline.since = finding.since;
                headline.isStartTimeEstimated = finding.isStartTimeEstimated;
            }
        }
    }
    headline.text =
        phrase("{0} nodes down: {1}", headline.nodes.size(), formatList(headline.nodes));
    return headline;
}

/// Builds the one-sentence cluster summary from `findings`, which are sorted most severe first.
/// `total` is the number of all warnings and critical findings, including those that are not in
/// `findings`.
Headline summarizeFindings(const std::vector<Finding>& findings, std::size_t total) {
    const Finding& worst = findings.front();
    std::size_t dead = 0;
    for (const Finding& finding : findings) {
        dead += finding.cause == CauseCode::Dead ? 1 : 0;
    }
    Headline headline;
    std::size_t covered = 1;
    // Summarize the dead nodes instead of the top finding, unless that finding is a lost quorum,
    // or has another cause and affects at least as many nodes.
    if (dead > 1 && worst.cause != CauseCode::NoQuorum && worst.severity == Severity::Critical &&
        (worst.cause == CauseCode::Dead || dead > worst.nodes.size())) {
        headline = summarizeDeadNodes(findings);
        covered = dead;
    } else {
        headline = summarizeFinding(worst);
    }
    const std::size_t more = total - covered;
    if (more > 0) {
        headline.text = plural(more, "{0} (and {1} more finding)", "{0} (and {1} more findings)",
                               headline.text, more);
    }
    return headline;
}

/// Returns an info finding that is important enough for the headline, or null if there is none.
/// Such a finding reports either separate clusters or a node that is down for a restart.
const Finding* findHeadlineInfoFinding(const ClusterStatus& status) {
    std::set<std::string_view> away;
    for (const MemberStatus& member : status.members) {
        if (member.history()->currentAbsence && member.verdict() != Verdict::Left) {
            away.insert(member.name());
        }
    }
    const auto explanation = std::find_if(
        status.findings.begin(), status.findings.end(), [&away](const Finding& finding) {
            const bool names =
                std::any_of(finding.nodes.begin(), finding.nodes.end(),
                            [&away](const std::string& name) { return away.contains(name); });
            return finding.cause == CauseCode::Partition ||
                   (finding.cause == CauseCode::Restarting && names);
        });
    return explanation == status.findings.end() ? nullptr : &*explanation;
}

/// Returns true if the node is expected to respond. That excludes nodes that have left, and dead
/// nodes that were run by a Swimscope instance and so are not part of the monitored service.
bool isExpectedToRespond(const MemberStatus& member) {
    return member.verdict() != Verdict::Left &&
           !(member.isSwimscopeNode() && member.verdict() == Verdict::Dead);
}

Headline summarizeNormalState(const ClusterStatus& status) {
    const auto [responding, expected] = countResponses(status);
    std::size_t swimscopeCount = 0;
    bool agree = true;
    std::vector<std::string> silent;
    std::vector<std::string> departed;
    for (const MemberStatus& member : status.members) {
        if (isExpectedToRespond(member)) {
            // List a node as not responding only if an ongoing outage is recorded for it. A missing
            // response alone is not enough, because the node may not have been polled, or a
            // separate finding may already report it.
            if (member.history()->currentAbsence) {
                silent.emplace_back(member.name());
            }
            swimscopeCount += member.isSwimscopeNode() ? 1 : 0;
            agree = agree && member.agreeingObserverCount() == member.observerCount();
        } else if (member.verdict() != Verdict::Left) {
            departed.emplace_back(member.name());
        }
    }
    // A node that was not part of the polled sample is alive according to the member views.
    const bool isCovered =
        responding == expected || (status.counts.alive == expected && status.failedPollCount == 0);
    const bool isComplete = isCovered && !status.hasPendingCheck() && status.skippedNodeCount == 0;
    Headline headline;
    if (expected == 0) {
        headline.text = phrase("No nodes discovered yet");
    } else if (const Finding* explanation = findHeadlineInfoFinding(status)) {
        headline = summarizeFinding(*explanation);
        headline.healthy = isComplete;
    } else if (!silent.empty()) {
        headline.text = phrase("{0} of {1} responding, no response from {2}", responding,
                               counted(expected, "{0} node", "{0} nodes"), formatList(silent));
    } else if (responding == 0) {
        headline.text =
            phrase("{0} discovered, none polled yet", counted(expected, "{0} node", "{0} nodes"));
    } else if (status.skippedNodeCount > 0) {
        headline.page = Headline::Page::Checks;
        headline.text = phrase("Partly checked: {0} of {1} not polled, no issues found in the rest",
                               status.skippedNodeCount, counted(expected, "{0} node", "{0} nodes"));
    } else if (responding < expected && !isComplete) {
        headline.text =
            phrase("{0} of {1} polled, no issues found so far", status.matrix.responderCount(),
                   counted(expected, "{0} node", "{0} nodes"));
    } else if (!status.unreachableAddresses.empty()) {
        std::vector<std::string> addresses;
        for (const base::Endpoint& address : status.unreachableAddresses) {
            addresses.push_back(address.toString());
        }
        headline.text =
            swimscopeCount == expected
                ? phrase("Cannot poll {0}", formatList(addresses))
                : phrase("{0}, cannot poll {1}",
                         counted(expected, "{0} node responding", "{0} nodes responding"),
                         formatList(addresses));
    } else if (!isComplete) {
        headline.page = Headline::Page::Checks;
        headline.text = phrase("Checks in progress: {0} alive, no issues found so far",
                               counted(expected, "{0} node", "{0} nodes"));
    } else {
        const std::size_t views = status.matrix.responderCount();
        headline.healthy = true;
        headline.page = Headline::Page::Checks;
        if (status.members.size() == 1) {
            headline.text = phrase("Healthy: 1 node alive, which lists no other node");
        } else if (expected == 1) {
            headline.text = phrase("Healthy: 1 node alive");
        } else if (views < expected) {
            headline.text = phrase("Healthy: all {0} nodes alive, {1} sampled", expected,
                                   counted(views, "{0} member view", "{0} member views"));
        } else if (agree) {
            headline.text = phrase("Healthy: all {0} nodes alive, views consistent", expected);
        } else {
            headline.text = phrase("Healthy: all {0} nodes alive", expected);
        }
        if (!departed.empty()) {
            headline.text =
                plural(departed.size(), "{0} (Swimscope node {1} exited without leaving)",
                       "{0} (Swimscope nodes {1} exited without leaving)", headline.text,
                       formatList(departed));
        }
    }
    return headline;
}

}  // namespace

ResponseCount countResponses(const ClusterStatus& status) {
    ResponseCount responses;
    for (const MemberStatus& member : status.members) {
        const bool answers = member.verdict() == Verdict::Alive && !member.nodeVerdict().indirect;
        responses.expected += isExpectedToRespond(member) ? 1 : 0;
        responses.responding += answers ? 1 : 0;
    }
    return responses;
}

Headline makeHeadline(const ClusterStatus& status) {
    std::vector<Finding> open;
    std::copy_if(status.findings.begin(), status.findings.end(), std::back_inserter(open),
                 [&status](const Finding& finding) { return !status.isAcknowledged(finding); });
    const std::size_t total = countProblems(status.findings);
    const bool allAcknowledged = countProblems(open) == 0;
    if (total > 0 && !(allAcknowledged && status.connectionLostSince)) {
        Headline headline = summarizeFindings(allAcknowledged ? status.findings : open, total);
        if (allAcknowledged) {
            headline.severity = Severity::Info;
            headline.text = phrase("[Acknowledged] {0}", headline.text);
        }
        const bool lost = std::any_of(
            headline.nodes.begin(), headline.nodes.end(), [&status](const std::string& name) {
                const MemberStatus* member = status.find(name);
                return member != nullptr && member->isDeadWithoutAddress();
            });
        // A node without a known address appears in no member list. Link to the Findings page,
        // which explains its absence.
        headline.page = lost ? Headline::Page::Findings : headline.page;
        return headline;
    }
    if (status.connectionLostSince) {
        return {false,
                Severity::Critical,
                phrase("Connection lost: no node is responding, showing stale data"),
                Headline::Page::Nodes,
                {},
                status.connectionLostSince,
                false};
    }
    if (status.isPaused) {
        Headline paused;
        paused.text = phrase("Polling paused, showing earlier data");
        return paused;
    }
    return summarizeNormalState(status);
}

}  // namespace swimscope::diagnosis
