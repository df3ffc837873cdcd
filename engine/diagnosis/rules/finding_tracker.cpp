#include "engine/diagnosis/rules/finding_tracker.h"

#include <algorithm>
#include <set>
#include <span>
#include <tuple>

#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/rules/registry.h"

namespace swimscope::diagnosis {

namespace {

std::span<const std::string> culpritsOf(const Finding& finding) {
    return std::span(finding.nodes).first(std::min(finding.culpritCount, finding.nodes.size()));
}

std::vector<std::string> listCulprits(const Finding& finding) {
    const auto culprits = culpritsOf(finding);
    return {culprits.begin(), culprits.end()};
}

/// Returns true if `nodes` includes the first culprit of `finding`.
bool includesCulprit(std::span<const std::string> nodes, const Finding& finding) {
    return !finding.nodes.empty() && std::ranges::find(nodes, finding.nodes.front()) != nodes.end();
}

/// Returns true if the finding states a cause that can produce the symptoms of `other`.
bool isCauseFor(const Finding& finding, const Finding& other) {
    return !isSymptom(finding.cause) &&
           findRule(finding.cause).explains.hasAny(findRule(other.cause).explains);
}

/// Returns true if `detected` is a better explanation than `held`. Any cause supersedes a symptom.
/// To supersede a cause, it must blame the same node or be more severe.
bool supersedes(const Finding& detected, const Finding& held) {
    if (!isCauseFor(detected, held)) {
        return false;
    }
    return isSymptom(held.cause) || detected.severity > held.severity
               ? includesCulprit(detected.nodes, held)
               : detected.severity != Severity::Info && includesCulprit(culpritsOf(detected), held);
}

/// Returns true if `detected` would return the culprit of `current` to `previousCause` without
/// stronger evidence.
bool isReversal(const Finding& detected, const Finding& current,
                std::optional<CauseCode> previousCause) {
    return detected.cause == previousCause && detected.severity <= current.severity &&
           includesCulprit(culpritsOf(detected), current);
}

/// Returns true if `active` takes the place of `ended`: it explains that symptom, or it began in
/// the same update, names the same node and is at least as severe.
bool isSuccessor(const Finding& active, bool isNew, const Finding& ended) {
    if (!isNew) {
        return isSymptom(ended.cause) && supersedes(active, ended);
    }
    return supersedes(active, ended) ||
           (active.severity >= ended.severity && includesCulprit(active.nodes, ended));
}

bool canBeRecurring(const Finding& finding) {
    return findRule(finding.cause).recurringHoldTime > base::Duration{} &&
           (finding.nodes.empty() || finding.nodes.front() != finding.subject);
}

bool isRecurring(const Finding& finding) {
    return finding.occurrences > 1 && canBeRecurring(finding);
}

/// Returns true if `finding`, which was last detected at `lastDetectedAt`, has occurred again. A
/// recurring finding requires a gap of more than one poll round that no unrelated cause has filled.
bool isNewOccurrence(base::Instant now, const Finding& finding, base::Instant lastDetectedAt) {
    if (!canBeRecurring(finding)) {
        return finding.until.has_value();
    }
    const CauseCode successor = finding.supersededBy.value_or(CauseCode::Partition);
    return now > lastDetectedAt + kPollRoundHoldTime && (finding.until || isRecurring(finding)) &&
           (successor == CauseCode::Partition || isSymptom(successor));
}

bool hasHigherPriority(const Finding& a, const Finding& b) {
    const bool isSymptomA = isSymptom(a.cause);
    const bool isSymptomB = isSymptom(b.cause);
    // A lost quorum is an outage of the application, so it precedes the failures that caused it.
    const bool isOutageA = a.cause == CauseCode::NoQuorum;
    const bool isOutageB = b.cause == CauseCode::NoQuorum;
    return std::tie(b.severity, isOutageB, isSymptomA, a.since, a.cause, a.subject) <
           std::tie(a.severity, isOutageA, isSymptomB, b.since, b.cause, b.subject);
}

}  // namespace

void FindingTracker::update(base::Instant now, std::vector<Finding> findings) {
    std::set<Key> detected;
    std::erase_if(findings, [&detected](const Finding& finding) {
        return !detected.emplace(finding.cause, finding.subject).second;
    });
    std::map<Key, Finding> continued;
    std::vector<Finding> ended;
    std::map<Key, History> histories;
    m_held.clear();
    for (Finding& finding : std::exchange(m_findings, {})) {
        Key key{finding.cause, finding.subject};
        if (detected.contains(key)) {
            continued.emplace(std::move(key), std::move(finding));
        } else if (shouldHold(now, finding, findings)) {
            histories[key] = m_histories[key];
            m_held.push_back(std::move(finding));
        } else {
            ended.push_back(std::move(finding));
        }
    }
    for (Finding& finding : findings) {
        finding.nodes.resize(std::min(finding.nodes.size(), kMaxFindingNodes));
        finding.culpritCount = std::min(finding.culpritCount, finding.nodes.size());
        const Key key{finding.cause, finding.subject};
        History history = m_histories[key];
        if (const auto known = continued.find(key); known != continued.end()) {
            finding.since = known->second.since;
            finding.isStartTimeEstimated = known->second.isStartTimeEstimated;
            finding.occurrences =
                known->second.occurrences +
                (isNewOccurrence(now, known->second, history.lastDetectedAt) ? 1 : 0);
        } else if (isSuppressed(finding)) {
            continue;
        } else {
            begin(now, finding);
            const auto previous = std::ranges::find_if(ended, [&finding](const Finding& other) {
                return other.severity != Severity::Info && isCauseFor(other, finding) &&
                       isCauseFor(finding, other) && includesCulprit(culpritsOf(finding), other);
            });
            if (previous != ended.end() && previous->cause != finding.cause) {
                history.previousCause = previous->cause;
            }
        }
        if (isRecurring(finding)) {
            finding.text = base::phrase("Recurring: {0}", finding.text);
        }
        history.lastDetectedAt = now;
        histories[key] = history;
        m_findings.push_back(std::move(finding));
    }
    for (Finding& finding : ended) {
        const auto successor = std::ranges::find_if(m_findings, [&](const Finding& active) {
            return isSuccessor(active, !continued.contains({active.cause, active.subject}),
                               finding);
        });
        if (successor != m_findings.end()) {
            finding.supersededBy = successor->cause;
        }
        resolve(now, std::move(finding));
    }
    m_histories = std::move(histories);
    m_findings.insert(m_findings.end(), m_held.begin(), m_held.end());
    std::sort(m_findings.begin(), m_findings.end(), hasHigherPriority);
    m_findings.resize(std::min(m_findings.size(), kMaxFindings));
}

base::Instant FindingTracker::suspicionsExplainedUntil(base::Instant now,
                                                       std::string_view node) const {
    const auto affectsNode = [node](const Finding& finding) {
        return isRecurring(finding) ||
               (!isSymptom(finding.cause) &&
                findRule(finding.cause).explains.has(Fact::RepeatedRefutes) &&
                finding.subject != node && std::ranges::count(finding.nodes, node) > 0);
    };
    if (std::ranges::any_of(m_findings, affectsNode)) {
        return now + kSeparationEcho;
    }
    const auto latest = std::ranges::find_if(m_resolvedFindings, affectsNode);
    return latest == m_resolvedFindings.end() ? base::Instant::min()
                                              : *latest->until + kSeparationEcho;
}

bool FindingTracker::wasCriticalSince(CauseCode cause, base::Instant since) const {
    const auto matches = [&](const Finding& finding) {
        return finding.cause == cause && finding.severity == Severity::Critical &&
               finding.until.value_or(base::Instant::max()) > since;
    };
    return std::ranges::any_of(m_findings, matches) ||
           std::ranges::any_of(m_resolvedFindings, matches);
}

bool FindingTracker::shouldHold(base::Instant now, const Finding& finding,
                                const std::vector<Finding>& detected) const {
    const History& history = m_histories.at({finding.cause, finding.subject});
    const auto reverses = [&](const Finding& other) {
        return isReversal(other, finding, history.previousCause);
    };
    if (history.previousCause && std::ranges::any_of(detected, reverses)) {
        return now < history.lastDetectedAt + kCauseReversalDelay;
    }
    const Rule& rule = findRule(finding.cause);
    return now < history.lastDetectedAt +
                     (isRecurring(finding) ? rule.recurringHoldTime : rule.holdTime) &&
           std::ranges::none_of(detected,
                                [&](const Finding& other) { return supersedes(other, finding); });
}

bool FindingTracker::isSuppressed(const Finding& finding) const {
    return std::ranges::any_of(m_held, [&](const Finding& held) {
        if (!isSymptom(finding.cause)) {
            return isReversal(finding, held,
                              m_histories.at({held.cause, held.subject}).previousCause);
        }
        return finding.culpritCount == 1 && finding.severity <= held.severity &&
               isCauseFor(held, finding) && includesCulprit(culpritsOf(held), finding);
    });
}

void FindingTracker::begin(base::Instant now, Finding& finding) {
    finding.since = finding.since == base::Instant{} ? now : finding.since;
    const auto earlier = std::ranges::find_if(m_resolvedFindings, [&](const Finding& resolved) {
        return resolved.cause == finding.cause && resolved.subject == finding.subject;
    });
    if (earlier != m_resolvedFindings.end() && now <= *earlier->until + kRecurrenceWindow) {
        finding.occurrences =
            earlier->occurrences + (isNewOccurrence(now, *earlier, *earlier->until) ? 1 : 0);
        m_resolvedFindings.erase(earlier);
    }
    m_changes.push_back({Change::Kind::FindingBegan,
                         finding.since,
                         {},
                         finding.severity,
                         finding.text,
                         listCulprits(finding)});
}

void FindingTracker::resolve(base::Instant at, Finding finding) {
    m_changes.push_back(
        {finding.supersededBy ? Change::Kind::FindingSuperseded : Change::Kind::FindingEnded,
         at,
         {},
         Severity::Info,
         finding.supersededBy
             ? base::phrase("Superseded by {0}: {1}", std::string(causeName(*finding.supersededBy)),
                            finding.text)
             : base::phrase("Resolved: {0}", finding.text),
         listCulprits(finding)});
    finding.until = at;
    m_resolvedFindings.insert(m_resolvedFindings.begin(), std::move(finding));
    if (m_resolvedFindings.size() > kMaxResolvedFindings) {
        m_resolvedFindings.pop_back();
    }
}

}  // namespace swimscope::diagnosis
