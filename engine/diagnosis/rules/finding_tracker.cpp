#include "engine/diagnosis/rules/finding_tracker.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/limits.h"

namespace swimscope::diagnosis {

namespace {

/// A finding that recurs within this time is reopened instead of reported as new.
constexpr base::Duration kReopenWindow = std::chrono::seconds(30);

/// Time for which a finding stays active after it was last detected. This bridges a single
/// evaluation that misses the problem, for example while a node is flapping or misses a poll round.
constexpr base::Duration kShortGracePeriod = std::chrono::milliseconds(1500);

/// Time until all nodes have been polled again: the five-second interval plus the duration of a
/// round.
constexpr base::Duration kNextPollRound = std::chrono::seconds(7);

/// Returns true for a generic finding that reports a symptom without a cause.
bool isUnexplained(const Finding& finding) {
    return finding.cause == CauseCode::Unreachable || finding.cause == CauseCode::Suspected;
}

/// Returns true if the finding is inferred from sporadic evidence, such as lost packets, suspicions
/// or alternating responders, so some evaluations miss it.
bool isIntermittent(const Finding& finding) {
    switch (finding.cause) {
        case CauseCode::LinkBroken:
            // A finding for a single link is based on direct measurements and is stable. Only the
            // cluster-wide finding, which is inferred from suspicions, is intermittent.
            return finding.subject == "cluster";
        case CauseCode::FalseSuspicions:
        case CauseCode::PacketLoss:
        case CauseCode::Flapping:
        case CauseCode::CrashLoop:
        case CauseCode::SettingDiffers:
        case CauseCode::SlowLink:
        case CauseCode::DuplicateName:
        case CauseCode::DuplicateAddress:
            return true;
        default:
            return false;
    }
}

bool hasCulprit(const Finding& finding, const std::string& name) {
    const auto culprits = finding.nodes.begin() + static_cast<std::ptrdiff_t>(finding.culpritCount);
    return std::find(finding.nodes.begin(), culprits, name) != culprits;
}

/// Returns how long a finding stays visible with info severity after it is no longer detected, so
/// that the cluster is not reported as healthy between two occurrences. The period is nonzero only
/// for false suspicions, recurring problems other than restarts, and unexplained suspicions.
base::Duration cooldownPeriod(const Finding& finding, bool isRecurring) {
    return finding.cause == CauseCode::FalseSuspicions             ? 4 * kReopenWindow
           : isRecurring && finding.cause != CauseCode::Restarting ? kReopenWindow
           : finding.cause == CauseCode::Suspected                 ? kNextPollRound
                                                                   : base::Duration();
}

std::vector<std::string> listCulprits(const Finding& finding) {
    const std::size_t count =
        std::min({finding.culpritCount, finding.nodes.size(), kMaxFindingNodes});
    return {finding.nodes.begin(), finding.nodes.begin() + static_cast<std::ptrdiff_t>(count)};
}

/// Returns a copy of a finding that is no longer detected, downgraded to info severity. The copy
/// advises the user to wait and see whether the problem recurs.
Finding makeCooldownFinding(const Finding& finding) {
    Finding remark = finding;
    remark.severity = Severity::Info;
    remark.advisesRemoval = false;
    remark.text = base::phrase("Recently cleared: {0}", finding.text);
    remark.advice = base::phrase(
        "Wait briefly. This finding resolves automatically unless the problem recurs.");
    return remark;
}

/// Copies the start time from the earlier instance of the same finding.
void copyStartTime(const Finding& before, Finding& finding) {
    finding.since = before.since;
    finding.isStartTimeEstimated = before.isStartTimeEstimated;
}

bool hasHigherPriority(const Finding& a, const Finding& b) {
    const bool plainA = isUnexplained(a);
    const bool plainB = isUnexplained(b);
    return std::tie(b.severity, plainA, a.since, a.cause, a.subject) <
           std::tie(a.severity, plainB, b.since, b.cause, b.subject);
}

}  // namespace

void FindingTracker::update(base::Instant now, std::vector<Finding> findings) {
    std::map<Key, Finding> before;
    for (Finding& finding : m_findings) {
        before.emplace(Key{finding.cause, finding.subject}, std::move(finding));
    }
    m_findings.clear();
    std::map<Key, DetectionState> trackings;
    for (Finding& finding : findings) {
        Key key{finding.cause, finding.subject};
        if (trackings.contains(key)) {
            continue;
        }
        DetectionState tracking;
        tracking.lastSeen = now;
        if (const auto known = before.find(key); known != before.end()) {
            copyStartTime(known->second, finding);
            before.erase(known);
        } else if (const auto previous = reopen(now, key)) {
            copyStartTime(*previous, finding);
        } else {
            if (finding.since == base::Instant{}) {
                finding.since = now;
            }
            m_changes.push_back({Change::Kind::FindingBegan,
                                 finding.since,
                                 {},
                                 finding.severity,
                                 finding.text,
                                 listCulprits(finding)});
        }
        if (finding.nodes.size() > kMaxFindingNodes) {
            finding.nodes.resize(kMaxFindingNodes);
            finding.culpritCount = std::min(finding.culpritCount, kMaxFindingNodes);
        }
        trackings.emplace(std::move(key), std::move(tracking));
        m_findings.push_back(std::move(finding));
    }
    const bool isRecurring =
        before.size() > 1 || (!m_resolvedFindings.empty() &&
                              now < *m_resolvedFindings.front().until + 2 * kReopenWindow);
    for (auto& [key, finding] : before) {
        DetectionState& tracking = m_tracking[key];
        if (shouldStayActive(now, tracking, finding)) {
            m_findings.push_back(std::move(finding));
            trackings.emplace(key, std::move(tracking));
        } else if (m_findings.empty() &&
                   now < tracking.lastSeen + cooldownPeriod(tracking.findingBeforeCooldown
                                                                ? *tracking.findingBeforeCooldown
                                                                : finding,
                                                            isRecurring)) {
            tracking.findingBeforeCooldown =
                tracking.findingBeforeCooldown.value_or(std::move(finding));
            m_findings.push_back(makeCooldownFinding(*tracking.findingBeforeCooldown));
            trackings.emplace(key, std::move(tracking));
        } else {
            resolve(tracking.findingBeforeCooldown ? tracking.lastSeen : now,
                    tracking.findingBeforeCooldown.value_or(std::move(finding)));
        }
    }
    m_tracking = std::move(trackings);
    std::sort(m_findings.begin(), m_findings.end(), hasHigherPriority);
    if (m_findings.size() > kMaxFindings) {
        m_findings.resize(kMaxFindings);
    }
}

bool FindingTracker::shouldStayActive(base::Instant now, const DetectionState& tracking,
                                      const Finding& finding) const {
    const bool skips =
        finding.cause == CauseCode::Isolated || finding.cause == CauseCode::StateDiverged;
    const base::Duration lingerTime = isIntermittent(finding) ? kReopenWindow
                                      : skips                 ? kShortGracePeriod
                                                              : base::Duration();
    return !tracking.findingBeforeCooldown && now < tracking.lastSeen + lingerTime &&
           !isSuperseded(finding);
}

bool FindingTracker::isSuperseded(const Finding& finding) const {
    return std::any_of(m_findings.begin(), m_findings.end(), [&finding](const Finding& other) {
        // A partition finding supersedes a finding about any node in that partition, because the
        // partition explains why the node suspects the nodes in the other groups.
        if (other.cause == CauseCode::Partition && other.severity == Severity::Critical) {
            return std::find(other.nodes.begin(), other.nodes.end(), finding.subject) !=
                   other.nodes.end();
        }
        const std::size_t named = other.severity == Severity::Info ? 1 : finding.nodes.size();
        const std::size_t all = std::min(named, finding.nodes.size());
        return std::any_of(finding.nodes.begin(),
                           finding.nodes.begin() + static_cast<std::ptrdiff_t>(all),
                           [&other](const auto& name) { return hasCulprit(other, name); });
    });
}

void FindingTracker::resolve(base::Instant at, Finding finding) {
    m_changes.push_back({Change::Kind::FindingEnded,
                         at,
                         {},
                         Severity::Info,
                         base::phrase("Resolved: {0}", finding.text),
                         listCulprits(finding)});
    finding.until = at;
    m_resolvedFindings.insert(m_resolvedFindings.begin(), std::move(finding));
    if (m_resolvedFindings.size() > kMaxResolvedFindings) {
        m_resolvedFindings.pop_back();
    }
}

std::optional<Finding> FindingTracker::reopen(base::Instant now, const Key& key) {
    // Never reopen a lost connection. Nodes have responded since it was resolved, so this is a
    // separate outage.
    if (key.first == CauseCode::ConnectionLost) {
        return std::nullopt;
    }
    const auto known = std::find_if(
        m_resolvedFindings.begin(), m_resolvedFindings.end(), [&](const Finding& finding) {
            return finding.cause == key.first && finding.subject == key.second;
        });
    if (known == m_resolvedFindings.end() || now > *known->until + kReopenWindow) {
        return std::nullopt;
    }
    Finding previous = std::move(*known);
    m_resolvedFindings.erase(known);
    return previous;
}

FindingBuilder makeUdpBlockedFinding(std::string_view name) {
    FindingBuilder finding(CauseCode::UdpBlocked, Severity::Warning, name);
    finding.text(phrase("UDP blocked: {0} (responds over TCP only)", name))
        .advice(phrase(
            "Allow UDP on the gossip port of {0} in both directions. Blocked UDP causes flapping.",
            name))
        .culprit(name);
    return finding;
}

}  // namespace swimscope::diagnosis
