#include "engine/diagnosis/findings/tracked_finding.h"

#include <algorithm>
#include <tuple>

#include "engine/diagnosis/findings/match_summary.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/rules/registry.h"

namespace swimscope::diagnosis {

namespace {

/// The symptoms that a healthy node can have because of a fault elsewhere.
constexpr Facts kGossipSymptoms{Fact::ReportedDead, Fact::ReportedSuspect, Fact::Missing,
                                Fact::Reaped,       Fact::LinkDown,        Fact::RepeatedRefutes};

void copyDescription(Finding from, Finding& to) {
    to.cause = from.cause;
    to.severity = from.severity;
    to.relatedCauses = std::move(from.relatedCauses);
    to.subject = std::move(from.subject);
    to.text = std::move(from.text);
    to.evidence = std::move(from.evidence);
    if (const std::size_t count = to.evidence.size(); count > kMaxEvidenceLines) {
        to.evidence.resize(kMaxEvidenceLines - 1);
        to.evidence.push_back(phrase("and {0} more", count - to.evidence.size()));
    }
    to.candidates = std::move(from.candidates);
    to.advice = std::move(from.advice);
    to.advisesRemoval = from.advisesRemoval;
    to.nodes = std::move(from.nodes);
    to.nodes.resize(std::min(to.nodes.size(), kMaxFindingNodes));
    to.culpritCount = std::min(from.culpritCount, to.nodes.size());
}

void clearAdvice(Finding& finding) {
    finding.advice = {};
    finding.advisesRemoval = false;
    finding.candidates.clear();
}

std::size_t countIn(std::span<const std::string> names, const std::set<std::string>& set) {
    return static_cast<std::size_t>(
        std::ranges::count_if(names, [&set](const auto& name) { return set.contains(name); }));
}

bool areAllIn(std::span<const std::string> names, const std::set<std::string>& set) {
    return !names.empty() && countIn(names, set) == names.size();
}

/// The tests behind relate().
class RelationTest {
public:
    RelationTest(const Match& match, const TrackedFinding& tracked,
                 const std::vector<const Match*>& assigned, const NodeConditions& conditions)
        : m_match(match),
          m_new(match.finding),
          m_newRule(findRule(m_new.cause)),
          m_culprits(culpritsOf(m_new)),
          m_tracked(tracked),
          m_old(tracked.finding),
          m_oldRule(findRule(m_old.cause)),
          m_assigned(assigned),
          m_conditions(conditions) {}

    Relation run() const {
        if (m_old.state == FindingState::Resolved && m_assigned.empty()) {
            return relateToResolved();
        }
        if (isSameRule()) {
            return Relation::SameRule;
        }
        Relation relation = Relation::None;
        if (m_new.severity == Severity::Info || m_old.severity == Severity::Info) {
            return m_new.severity == m_old.severity && isSimultaneous() ? Relation::Simultaneous
                                                                        : Relation::None;
        }
        if (m_newRule.kind == RuleKind::Impact) {
            relation = relateImpact();
        } else if (isUnexplained(m_new)) {
            relation = relateSymptom();
        } else {
            relation = relateCause();
        }
        return relation == Relation::None && isSimultaneous() ? Relation::Simultaneous : relation;
    }

private:
    bool sharesCulprit() const { return countIn(m_culprits, m_tracked.culprits) > 0; }
    bool beganWithin(base::Duration window) const { return m_new.since <= m_old.since + window; }
    bool beganNear(const Finding& other) const {
        return std::chrono::abs(m_new.since - other.since) <= kGroupingWindow;
    }
    bool haveCommonSymptoms() const { return m_newRule.explains.hasAny(m_oldRule.explains); }
    /// Returns true if the finding's cause produces all symptoms of the match.
    bool isExplained() const {
        return !m_match.symptoms.isEmpty() && m_oldRule.explains.hasAll(m_match.symptoms);
    }
    /// Returns true if the match rests only on gossip about nodes that respond.
    bool isOnlyGossip() const {
        return kGossipSymptoms.hasAll(m_match.symptoms) &&
               std::ranges::all_of(m_culprits, [this](const std::string& node) {
                   const NodeCondition condition = m_conditions.of(node);
                   return condition == NodeCondition::Settled ||
                          condition == NodeCondition::Disputed;
               });
    }

    bool isSameRule() const {
        if (m_new.cause != m_old.cause || isClusterWide(m_new) != isClusterWide(m_old)) {
            return false;
        }
        if (isUnexplained(m_new) || isAboutOneNode(m_match)) {
            return sharesCulprit();
        }
        return m_new.subject == m_old.subject;
    }

    Relation relateToResolved() const {
        if (m_match.isTentative) {
            return Relation::None;
        }
        if (isSameRule()) {
            // A rule that reports several nodes together uses one subject for any nodes.
            const bool hasOtherCulprits = !m_culprits.empty() && !m_tracked.culprits.empty() &&
                                          !sharesCulprit() && !isClusterWide(m_new);
            return hasOtherCulprits ? Relation::None : Relation::Relapse;
        }
        if (m_new.severity == Severity::Info || !haveCommonSymptoms() ||
            m_newRule.kind == RuleKind::Access || m_oldRule.kind == RuleKind::Access) {
            return Relation::None;
        }
        if (isUnexplained(m_new) && !(m_new.since <= m_old.until && sharesCulprit())) {
            return areAllIn(m_culprits, m_tracked.nodes) ? Relation::PossibleRelapse
                                                         : Relation::None;
        }
        // A crash loop, for example, includes the earlier crashes.
        const bool includesOld = isUnexplained(m_old) || m_new.since <= m_old.until;
        return includesOld && sharesCulprit() ? Relation::Relapse : Relation::None;
    }

    bool isSimultaneous() const {
        const auto isEqualFault = [this](const Match* other) {
            return isUnexplained(m_new) ? isUnexplained(other->finding)
                                        : other->finding.cause == m_new.cause &&
                                              isAboutOneNode(m_match) && isAboutOneNode(*other);
        };
        if (isUnexplained(m_new)) {
            // Symptoms of one fault appear one after another, so the window moves with them.
            const auto isClose = [this](const Match* other) { return beganNear(other->finding); };
            return isUnexplained(m_old) && std::ranges::all_of(m_assigned, isEqualFault) &&
                   (beganNear(m_old) || std::ranges::any_of(m_assigned, isClose));
        }
        return beganNear(m_old) && std::ranges::any_of(m_assigned, isEqualFault);
    }

    Relation relateImpact() const {
        if (m_oldRule.kind == RuleKind::Impact && sharesCulprit()) {
            return Relation::SameNodes;
        }
        Relation relation = Relation::None;
        if (!m_oldRule.explains.hasAny(kNoContactSymptoms) || m_oldRule.kind == RuleKind::Access) {
            return relation;
        }
        for (const std::string& node : m_culprits) {
            const NodeCondition condition = m_conditions.of(node);
            if (condition != NodeCondition::Settled && m_tracked.culprits.contains(node)) {
                return Relation::SameNodes;
            }
            if (condition == NodeCondition::Disputed && m_tracked.nodes.contains(node)) {
                relation = Relation::SideEffect;
            }
        }
        return relation;
    }

    Relation relateSymptom() const {
        const bool isImpact = m_oldRule.kind == RuleKind::Impact;
        if (m_oldRule.kind == RuleKind::Access) {
            // Polls that began during an outage of this host fail after its end.
            const bool isRemnant = m_assigned.empty() && countIn(m_culprits, m_tracked.nodes) > 0 &&
                                   m_new.since < m_tracked.matchedAt + kOutageRecoveryTime &&
                                   !m_match.symptoms.hasAny(kGossipSymptoms);
            return isRemnant ? Relation::SideEffect : Relation::None;
        }
        const bool fitsCause = isImpact || m_oldRule.explains.has(Fact::FetchFailed) ||
                               beganWithin(kGroupingWindow) ||
                               (haveCommonSymptoms() &&
                                (m_oldRule.explains | kGossipSymptoms).hasAll(m_match.symptoms));
        if (isUnexplained(m_old) ? sharesCulprit()
                                 : fitsCause && areAllIn(m_culprits, m_tracked.culprits)) {
            return Relation::SameNodes;
        }
        const bool isAffected = areAllIn(m_culprits, m_tracked.nodes);
        // Until the cause is confirmed again, its symptoms are unexplained.
        const bool awaitsCause = m_assigned.empty() || isUnexplained(m_assigned.front()->finding);
        const bool coversMany = !m_tracked.culprits.contains(m_old.subject);
        if (awaitsCause && coversMany && isExplained() &&
            countIn(m_culprits, m_tracked.nodes) > 0 && !isUnexplained(m_old)) {
            return Relation::SideEffect;
        }
        if (isAffected && beganWithin(kGroupingWindow) && haveCommonSymptoms()) {
            return Relation::SideEffect;
        }
        // A fault that makes nodes refute suspicions can cause suspicions of any node.
        const bool spreads = m_oldRule.explains.has(Fact::RepeatedRefutes) &&
                             m_conditions.of(m_old.subject) != NodeCondition::Down;
        const bool isInvolved = isAffected || countIn(m_new.nodes, m_tracked.culprits) > 0;
        return isOnlyGossip() && haveCommonSymptoms() && (spreads || isInvolved)
                   ? Relation::SideEffect
                   : Relation::None;
    }

    Relation relateCause() const {
        if (m_newRule.kind == RuleKind::Access || m_oldRule.kind == RuleKind::Access) {
            const bool isOnset = isUnexplained(m_old) && m_old.since >= m_new.since &&
                                 countIn(m_new.nodes, m_tracked.culprits) > 0;
            return m_assigned.empty() && (isOnset || m_newRule.kind == m_oldRule.kind)
                       ? Relation::SameNodes
                       : Relation::None;
        }
        if (m_oldRule.kind == RuleKind::Impact) {
            const bool failsNodes = m_match.symptoms.hasAny(kNoContactSymptoms);
            return failsNodes && countIn(m_new.nodes, m_tracked.culprits) > 0 ? Relation::SameNodes
                                                                              : Relation::None;
        }
        if (isLesserExplanation()) {
            return Relation::SideEffect;
        }
        if (!m_assigned.empty()) {
            const auto hasSameCulprits = [this](const Match* other) {
                return std::ranges::equal(culpritsOf(other->finding), m_culprits) &&
                       isAboutOneNode(*other) && isAboutOneNode(m_match) &&
                       findRule(other->finding.cause).explains.hasAny(m_newRule.explains);
            };
            return std::ranges::any_of(m_assigned, hasSameCulprits) &&
                           (isExplained() || beganWithin(kMaxConvergenceTime))
                       ? Relation::SameNodes
                       : Relation::None;
        }
        const bool isSameNode =
            areAllIn(m_culprits, m_tracked.culprits) && m_tracked.culprits.contains(m_old.subject);
        return explainsFinding() || (isSameNode && isExplained()) ? Relation::SameNodes
                                                                  : Relation::None;
    }

    /// Returns true if the match is what a part of the finding's fault looks like, such as the
    /// broken links of a partition whose other links have not been tested or have recovered.
    bool isLesserExplanation() const {
        if (isUnexplained(m_old) || m_new.cause <= m_old.cause || !haveCommonSymptoms() ||
            !m_oldRule.explains.hasAll(m_match.symptoms)) {
            return false;
        }
        if (areAllIn(m_culprits, m_tracked.culprits) &&
            m_oldRule.explains.hasAll(m_newRule.explains)) {
            return true;
        }
        const bool isCauseAbsent =
            m_assigned.empty() || m_assigned.front()->finding.cause != m_old.cause;
        return isCauseAbsent && isOnlyGossip() && areAllIn(m_culprits, m_tracked.nodes);
    }

    /// Returns true if the match is a better explanation of what the finding has reported.
    bool explainsFinding() const {
        const std::size_t covered = countIn(m_new.nodes, m_tracked.culprits);
        if (isClusterWide(m_new)) {
            return covered > 0;
        }
        if (!haveCommonSymptoms()) {
            return false;
        }
        const bool coversAll = covered > 0 && covered == m_tracked.culprits.size();
        if (isUnexplained(m_old)) {
            const bool isInvolved = covered > 0 || countIn(m_culprits, m_tracked.nodes) > 0;
            // The first suspicions of a network fault can concern any node.
            const bool isOnset = beganNear(m_old) && isOnlyGossip() &&
                                 kGossipSymptoms.hasAll(m_tracked.symptoms) &&
                                 !m_tracked.symptoms.has(Fact::Reaped);
            return coversAll || isOnset || (isInvolved && beganWithin(kJointFailureWindow));
        }
        const bool isSameNode = isAboutOneNode(m_match) && m_new.subject == m_old.subject;
        return coversAll && beganWithin(kMaxConvergenceTime) &&
               (isSameNode || m_newRule.explains.hasAll(m_tracked.symptoms));
    }

    const Match& m_match;
    const Finding& m_new;
    const Rule& m_newRule;
    const std::span<const std::string> m_culprits;
    const TrackedFinding& m_tracked;
    const Finding& m_old;
    const Rule& m_oldRule;
    const std::vector<const Match*>& m_assigned;
    const NodeConditions& m_conditions;
};

}  // namespace

void TrackedFinding::describe(Match summary) {
    const Finding& next = summary.finding;
    culprits = {culpritsOf(next).begin(), culpritsOf(next).end()};
    nodes = {next.nodes.begin(), next.nodes.end()};
    symptoms = summary.symptoms;
    copyDescription(std::move(summary.finding), finding);
}

void TrackedFinding::revise(base::Instant now, Match summary) {
    const Finding& next = summary.finding;
    const bool isSameCause = finding.state == FindingState::Active && next.cause == finding.cause &&
                             isClusterWide(next) == isClusterWide(finding);
    if (!isSameCause) {
        addStage(finding.stages.empty() ? finding.since : now, next.text);
    } else if (next.text != finding.text && !isUnexplained(next)) {
        // The nodes of one fault are identified one after another, which is a single stage.
        FindingStage& last = finding.stages.back();
        if (last.text == finding.text && now < finding.since + last.offset + kGroupingWindow) {
            last.text = next.text;
        } else {
            addStage(now, next.text);
        }
    }
    // The impact of a symptom is an estimate, which its cause corrects without delay.
    if (isUnexplained(finding) && !isUnexplained(next)) {
        criticalAt.reset();
    }
    finding.occurrences += finding.state == FindingState::Resolved ? 1 : 0;
    finding.state = FindingState::Active;
    finding.until.reset();
    finding.isEndTimeEstimated = false;
    matchedAt = now;
    troubleAt = now;
    isUnconfirmed = false;
    describe(std::move(summary));
}

void TrackedFinding::beginRecovery(base::Instant at, base::Phrase stage) {
    finding.state = FindingState::Recovering;
    clearAdvice(finding);
    addStage(at, std::move(stage));
}

void TrackedFinding::resolve(base::Phrase stage) {
    copyDescription(peak, finding);
    clearAdvice(finding);
    addStage(troubleAt, std::move(stage));
    finding.state = FindingState::Resolved;
    finding.until = std::max(troubleAt, finding.since + finding.stages.back().offset);
    finding.isEndTimeEstimated = isUnconfirmed;
}

void TrackedFinding::addStage(base::Instant at, base::Phrase text) {
    std::vector<FindingStage>& stages = finding.stages;
    if (!stages.empty() && stages.back().text == text) {
        return;
    }
    if (stages.size() >= kMaxFindingStages) {
        stages.erase(stages.begin() + kMaxFindingStages / 2);
    }
    const base::Duration earliest = stages.empty() ? base::Duration() : stages.back().offset;
    stages.push_back({std::max(at - finding.since, earliest), std::move(text)});
}

Relation relate(const Match& match, const TrackedFinding& tracked,
                const std::vector<const Match*>& assigned, const NodeConditions& conditions) {
    return RelationTest(match, tracked, assigned, conditions).run();
}

bool isAccessFault(const Finding& finding) {
    return findRule(finding.cause).kind == RuleKind::Access;
}

bool isUnexplained(const Finding& finding) {
    return isSymptom(finding.cause) && !isClusterWide(finding);
}

}  // namespace swimscope::diagnosis
