#include "engine/diagnosis/findings/relation.h"

#include <algorithm>
#include <optional>
#include <span>

#include "engine/diagnosis/findings/match_summary.h"
#include "engine/diagnosis/rules/registry.h"
#include "engine/diagnosis/rules/transitions.h"
#include "engine/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

/// The symptoms that a healthy node can have because of a fault elsewhere.
constexpr Facts kGossipSymptoms{Fact::ReportedDead, Fact::ReportedSuspect, Fact::Missing,
                                Fact::Reaped,       Fact::LinkDown,        Fact::RepeatedRefutes};

std::size_t countIn(std::span<const std::string> names, const std::set<std::string>& set) {
    return static_cast<std::size_t>(
        std::ranges::count_if(names, [&set](const auto& name) { return set.contains(name); }));
}

bool areAllIn(std::span<const std::string> names, const std::set<std::string>& set) {
    return !names.empty() && countIn(names, set) == names.size();
}

/// Implements the table in relation.h, with one function for each kind of match.
class RelationTest {
public:
    RelationTest(const Match& match, const TrackedFinding& tracked,
                 const std::vector<const Match*>& assigned, const NodeConditions& conditions)
        : m_match(match),
          m_new(match.finding),
          m_newRule(findRule(m_new.cause)),
          m_culprits(m_new.nodes),
          m_tracked(tracked),
          m_old(tracked.finding),
          m_oldRule(findRule(m_old.cause)),
          m_assigned(assigned),
          m_conditions(conditions) {}

    Relation run() const {
        if (isOnsetOfCommonLoss()) {
            return Relation::Relapse;
        }
        if (m_old.state == FindingState::Resolved && m_assigned.empty()) {
            return relateToResolved();
        }
        if (isSameRule()) {
            return Relation::SameRule;
        }
        const bool isInfo = m_new.severity == Severity::Info;
        if (isOutage(m_new) || isOutage(m_old) || isInfo != (m_old.severity == Severity::Info)) {
            return Relation::None;
        }
        if (isSameGroup()) {
            return Relation::SameGroup;
        }
        if (isInfo) {
            return Relation::None;
        }
        Relation relation = Relation::None;
        if (m_newRule.kind == RuleKind::Impact) {
            relation = relateImpact();
        } else if (isUnexplained(m_new)) {
            relation = relateSymptom();
        } else {
            relation = relateCause();
        }
        return relation == Relation::None && isSimultaneous() ? Relation::Simultaneous : relation;
    }

    bool isEffectOfRecovery() const {
        const bool affectsNodes =
            m_oldRule.effect != NodeEffect::None || m_oldRule.kind == RuleKind::Impact;
        if (m_old.severity == Severity::Info || !affectsNodes || !canBeEffect()) {
            return false;
        }
        if (m_match.countedSince) {
            return !continuesFault() && isDuringFault(*m_match.countedSince);
        }
        const std::optional<base::Instant> recoveredAt = findRecoveryStart();
        if (!recoveredAt || continuesFault()) {
            return false;
        }
        const base::Instant lastSymptomAt =
            m_match.lastEventAt.value_or(m_conditions.observations().snapshot.now());
        const bool isWorse =
            m_new.severity > m_old.severity && !areAllIn(m_culprits, m_tracked.allCulprits);
        if (isWorse && lastSymptomAt >= m_new.since + kRevisionTime) {
            return false;
        }
        // Failed links are retested within seconds, whereas member lists need a push/pull.
        const base::Duration duration =
            m_match.symptoms == Facts{Fact::LinkDown} ? kRevisionTime : kSeparationEcho;
        return lastSymptomAt >= m_old.since && lastSymptomAt < *recoveredAt + duration;
    }

private:
    /// Returns true if `time` lies in an episode or recovery. A fault that lasts must not hide
    /// others, so only the onset of the current episode counts.
    bool isDuringFault(base::Instant time) const {
        std::optional<base::Instant> end = findRecoveryStart();
        const bool isOnsetObserved =
            m_old.occurrences > 1 || m_tracked.promptStartMargin == base::Duration();
        if (isOnsetObserved) {
            end = std::max(end, std::optional(episodeStart()));
        }
        return end && time >= m_old.since - kGroupingWindow && time < *end + kSeparationEcho;
    }

    std::optional<base::Instant> findRecoveryStart() const {
        std::optional<base::Instant> start = m_tracked.findLastEpisodeEnd();
        if (m_old.state == FindingState::Active) {
            for (const std::string& node : m_tracked.allCulprits) {
                start = std::max(start, m_conditions.findReturnTime(node));
            }
        }
        return start >= m_old.since ? start : std::nullopt;
    }

    bool canBeEffect() const {
        if (isOutage(m_new) || isEitherAccessRule()) {
            return false;
        }
        if (m_newRule.kind == RuleKind::Impact) {
            const auto hasReturned = [this](const std::string& node) {
                return m_conditions.findReturnTime(node) > m_old.since &&
                       m_conditions.of(node) == NodeCondition::Disputed;
            };
            const bool hasOnlyReturnedNodes =
                !m_culprits.empty() && std::ranges::all_of(m_culprits, hasReturned);
            return m_new.severity != Severity::Critical && hasOnlyReturnedNodes;
        }
        if (m_match.countedSince) {
            return true;
        }
        const bool isSuspicion = !m_match.symptoms.isEmpty() || isUnexplained(m_new);
        return isOnlyGossip() && (isSuspicion || countIn(m_match.involved, m_tracked.culprits) > 0);
    }

    /// Returns true if the match is a relapse or a better description of the finding's fault.
    bool continuesFault() const {
        const bool hasOnlyKnownCulprits = areAllIn(m_culprits, m_tracked.culprits);
        if (isUnexplained(m_old) && kGossipSymptoms.hasAll(m_tracked.symptoms) &&
            !hasCulpritReturned()) {
            return true;
        }
        if (isUnexplained(m_new)) {
            const bool isSameCount = m_match.countedSince && m_new.cause == m_old.cause;
            return isSameCount || (hasOnlyKnownCulprits && findTransition(m_old, m_new));
        }
        if (m_match.countedSince) {
            return hasOnlyKnownCulprits && m_new.cause <= m_old.cause;
        }
        const bool isBetterCause =
            m_new.cause < m_old.cause &&
            (!hasCulpritReturned() || m_newRule.effect == NodeEffect::Silence);
        return isBetterCause || m_new.cause == m_old.cause;
    }

    bool hasCulpritReturned() const {
        return std::ranges::any_of(m_tracked.allCulprits, [this](const std::string& node) {
            return m_conditions.findReturnTime(node) > m_old.since;
        });
    }

    /// A relapse can begin with any earlier culprit.
    bool sharesCulprit() const {
        const bool isOver = m_old.episodes.back().duration.has_value();
        return countIn(m_culprits, m_tracked.culprits) > 0 ||
               (isOver && countIn(m_culprits, m_tracked.allCulprits) > 0);
    }
    /// Returns true if the finding involves a culprit of the match.
    bool isAnyCulpritInvolved() const { return countIn(m_culprits, m_tracked.involved) > 0; }
    bool isEitherAccessRule() const {
        return m_newRule.kind == RuleKind::Access || m_oldRule.kind == RuleKind::Access;
    }
    base::Instant episodeStart() const { return m_old.since + m_old.episodes.back().offset; }
    bool beganWithin(base::Duration window) const { return m_new.since <= episodeStart() + window; }
    bool beganNear(const Finding& other) const {
        return std::chrono::abs(m_new.since - other.since) <= kGroupingWindow ||
               (m_new.startMargin == kUnboundedMargin && other.startMargin == kUnboundedMargin);
    }
    /// Returns true if one rule makes nodes fail, and the other reports an impact.
    bool isImpactAndFailure() const {
        const auto isImpactOf = [](const Rule& impact, const Rule& failure) {
            return impact.kind == RuleKind::Impact && failure.effect == NodeEffect::Silence;
        };
        return isImpactOf(m_newRule, m_oldRule) || isImpactOf(m_oldRule, m_newRule);
    }
    bool areAkin() const { return m_newRule.explains.hasAny(m_oldRule.explains); }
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

    /// Returns true if loss on all paths has returned, which first shows on a few of them.
    bool isOnsetOfCommonLoss() const {
        const bool hadNoCulprit =
            m_old.until && m_tracked.culprits.empty() && !isEitherAccessRule();
        return hadNoCulprit && isExplained() && m_match.symptoms.has(Fact::PingLoss);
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
            if (isClusterWide(m_new) || isOutage(m_new)) {
                return Relation::Relapse;
            }
            // A rule that reports several nodes together uses one subject for any nodes.
            const bool hasOtherCulprits =
                !m_culprits.empty() && !m_tracked.culprits.empty() && !sharesCulprit();
            return hasOtherCulprits ? Relation::None : Relation::Relapse;
        }
        if (m_new.severity != Severity::Info && isImpactAndFailure() && sharesCulprit()) {
            return Relation::Relapse;
        }
        if (m_new.severity == Severity::Info || !areAkin() || isEitherAccessRule()) {
            return Relation::None;
        }

        if (isUnexplained(m_new)) {
            const bool fitsCause =
                isUnexplained(m_old) || m_new.since <= m_old.until ||
                std::ranges::count(m_new.candidates, m_old.cause, &Candidate::cause) > 0;
            const bool repeatsFailure =
                m_tracked.causes.contains(m_new.cause) && m_match.symptoms.has(Fact::FetchFailed);
            if ((fitsCause || repeatsFailure) && sharesCulprit()) {
                return Relation::Relapse;
            }
            const bool mayBeSpread = m_oldRule.spreadsSuspicions && isOnlyGossip();
            return mayBeSpread || areAllIn(m_culprits, m_tracked.involved)
                       ? Relation::PossibleRelapse
                       : Relation::None;
        }
        // A crash loop, for example, includes the earlier crashes.
        const bool includesOld = isUnexplained(m_old) || m_new.since <= m_old.until ||
                                 m_tracked.causes.contains(m_new.cause);
        return includesOld && sharesCulprit() ? Relation::Relapse : Relation::None;
    }

    bool hasBegunTogether() const {
        // The nodes of one fault are detected one after another, so the window moves with them.
        const auto isClose = [this](const Match* other) { return beganNear(other->finding); };
        return beganNear(m_old) || std::ranges::any_of(m_assigned, isClose);
    }

    /// Returns true if the finding reports `cause` for single nodes.
    bool reportsForSingleNodes(CauseCode cause) const {
        return (m_old.cause == cause && isAboutSingleNodes(m_old)) ||
               std::ranges::any_of(m_assigned, [cause](const Match* other) {
                   return other->finding.cause == cause && isAboutOneNode(*other);
               });
    }

    bool isSameGroup() const {
        const bool explainsOneNode = !isUnexplained(m_new) && isAboutOneNode(m_match);
        return explainsOneNode && reportsForSingleNodes(m_new.cause) && hasBegunTogether();
    }

    /// Returns true if one side is an impact, and the nodes of both stopped responding together.
    bool isImpactOfJointFailure() const {
        const auto hasFailedAtStart = [this](const std::string& node) {
            return m_conditions.hasFailedNear(node, episodeStart());
        };
        if (!isImpactAndFailure()) {
            return false;
        }
        return std::ranges::any_of(m_culprits, hasFailedAtStart) &&
               std::ranges::any_of(m_tracked.culprits, hasFailedAtStart);
    }

    /// Returns true if the match names culprits of an earlier episode that failed again with the
    /// others.
    bool isPartOfRelapse() const {
        const auto hasFailedAgain = [this](const std::string& node) {
            return m_conditions.hasFailedNear(node, episodeStart());
        };
        return m_old.occurrences > 1 && std::ranges::all_of(m_culprits, hasFailedAgain) &&
               areAllIn(m_culprits, m_tracked.allCulprits);
    }

    bool isSimultaneous() const {
        if (isImpactOfJointFailure() || isPartOfRelapse()) {
            return true;
        }
        if (!isUnexplained(m_new)) {
            if (!isAboutOneNode(m_match) || !m_assigned.empty()) {
                return false;
            }
            return awaitsVerification(m_old, m_new.cause, m_conditions) && hasBegunTogether();
        }
        const auto isUnexplainedToo = [](const Match* other) {
            return isUnexplained(other->finding);
        };
        if (isUnexplained(m_old) && std::ranges::all_of(m_assigned, isUnexplainedToo)) {
            return hasBegunTogether();
        }
        if (m_new.candidates.empty()) {
            return false;
        }
        const CauseCode likelyCause = m_new.candidates.front().cause;
        return reportsForSingleNodes(likelyCause) &&
               awaitsVerification(m_new, likelyCause, m_conditions) && hasBegunTogether();
    }

    Relation relateImpact() const {
        if (m_oldRule.kind == RuleKind::Impact && sharesCulprit()) {
            return Relation::SameNodes;
        }
        Relation relation = Relation::None;
        if (m_oldRule.effect == NodeEffect::None) {
            return relation;
        }
        for (const std::string& node : m_culprits) {
            const NodeCondition condition = m_conditions.of(node);
            if (condition != NodeCondition::Settled && m_tracked.culprits.contains(node)) {
                return Relation::SameNodes;
            }
            if (condition == NodeCondition::Disputed && m_tracked.involved.contains(node)) {
                relation = Relation::SideEffect;
            }
            if (condition != NodeCondition::Settled && m_old.occurrences > 1 &&
                m_tracked.allCulprits.contains(node)) {
                relation = Relation::SideEffect;
            }
        }
        return relation;
    }

    /// Returns true if the finding's cause, or one that this update has found for it, makes nodes
    /// suspect healthy peers.
    bool spreadsSuspicions() const {
        const auto spreads = [this](const Finding& finding) {
            return findRule(finding.cause).spreadsSuspicions &&
                   m_conditions.of(finding.subject) != NodeCondition::Down;
        };
        return spreads(m_old) || (!m_assigned.empty() && spreads(m_assigned.front()->finding));
    }

    Relation relateSymptom() const {
        const bool isImpact = m_oldRule.kind == RuleKind::Impact;
        if (m_oldRule.kind == RuleKind::Access) {
            // Polls that began during an outage of this host fail after its end.
            const bool followsOutage = m_assigned.empty() && isAnyCulpritInvolved() &&
                                       m_new.since < m_tracked.matchedAt + kOutageRecoveryTime;
            const bool isRemnant = followsOutage && !m_match.symptoms.hasAny(kGossipSymptoms);
            return isRemnant ? Relation::SideEffect : Relation::None;
        }
        const bool absorbsAnySymptom = isImpact || m_oldRule.effect == NodeEffect::Silence;
        const bool explainsSymptoms =
            areAkin() && (m_oldRule.explains | kGossipSymptoms).hasAll(m_match.symptoms);
        const bool fitsCause =
            absorbsAnySymptom || beganWithin(kGroupingWindow) || explainsSymptoms;
        if (isUnexplained(m_old) ? sharesCulprit()
                                 : fitsCause && areAllIn(m_culprits, m_tracked.culprits)) {
            return Relation::SameNodes;
        }
        const bool isAffected = areAllIn(m_culprits, m_tracked.involved);
        // Until the cause is confirmed again, its symptoms are unexplained.
        const bool awaitsCause = m_assigned.empty() || isUnexplained(m_assigned.front()->finding);
        const bool coversMany = !m_tracked.culprits.contains(m_old.subject);
        const bool isExplainedByGroupCause = coversMany && !isUnexplained(m_old) && isExplained();
        if (awaitsCause && isExplainedByGroupCause && isAnyCulpritInvolved()) {
            return Relation::SideEffect;
        }
        if (isAffected && beganWithin(kGroupingWindow) && areAkin()) {
            return Relation::SideEffect;
        }

        const bool isInvolved = isAffected || countIn(m_match.involved, m_tracked.culprits) > 0;
        if (!spreadsSuspicions() && !isInvolved) {
            return Relation::None;
        }
        return isOnlyGossip() && areAkin() ? Relation::SideEffect : Relation::None;
    }

    Relation relateCause() const {
        if (isEitherAccessRule()) {
            const bool isOnset = isUnexplained(m_old) && m_old.since >= m_new.since &&
                                 countIn(m_match.involved, m_tracked.culprits) > 0;
            return m_assigned.empty() && (isOnset || m_newRule.kind == m_oldRule.kind)
                       ? Relation::SameNodes
                       : Relation::None;
        }
        if (m_oldRule.kind == RuleKind::Impact) {
            const bool failsNodes = m_match.symptoms.hasAny(kNoContactSymptoms);
            return failsNodes && countIn(m_match.involved, m_tracked.culprits) > 0
                       ? Relation::SameNodes
                       : Relation::None;
        }
        const bool countsEpisodes = m_match.lastEventAt &&
                                    m_oldRule.effect == NodeEffect::Silence &&
                                    m_new.since <= m_tracked.presentAt + kSettleTime;
        if (countsEpisodes && areAllIn(m_culprits, m_tracked.culprits)) {
            return Relation::SameNodes;
        }
        if (isLesserExplanation()) {
            return Relation::SideEffect;
        }
        if (!m_assigned.empty()) {
            const auto hasSameCulprits = [this](const Match* other) {
                const bool isSameSingleNode =
                    std::ranges::equal(other->finding.nodes, m_culprits) &&
                    isAboutOneNode(*other) && isAboutOneNode(m_match);
                return isSameSingleNode &&
                       findRule(other->finding.cause).explains.hasAny(m_newRule.explains);
            };
            if (std::ranges::none_of(m_assigned, hasSameCulprits)) {
                return Relation::None;
            }
            const bool isSameFault = isExplained() || beganWithin(kMaxConvergenceTime);
            return isSameFault ? Relation::SameNodes : Relation::None;
        }
        const bool isSameNode =
            areAllIn(m_culprits, m_tracked.culprits) && m_tracked.culprits.contains(m_old.subject);
        return explainsFinding() || (isSameNode && isExplained()) ? Relation::SameNodes
                                                                  : Relation::None;
    }

    /// Returns true if the match is what a part of the finding's fault looks like, such as the
    /// broken links of a partition whose other links have not been tested or have recovered.
    bool isLesserExplanation() const {
        const bool outranksMatch = !isUnexplained(m_old) && m_old.cause < m_new.cause;
        if (!outranksMatch || !areAkin() || !m_oldRule.explains.hasAll(m_match.symptoms)) {
            return false;
        }
        if (areAllIn(m_culprits, m_tracked.culprits) &&
            m_oldRule.explains.hasAll(m_newRule.explains)) {
            return true;
        }
        const bool isCauseAbsent =
            m_assigned.empty() || m_assigned.front()->finding.cause != m_old.cause;
        return isCauseAbsent && isOnlyGossip() && areAllIn(m_culprits, m_tracked.involved);
    }

    /// Returns true if the match is a better explanation of what the finding has reported.
    bool explainsFinding() const {
        const std::size_t covered = countIn(m_match.involved, m_tracked.culprits);
        if (isClusterWide(m_new)) {
            return covered > 0;
        }
        if (!areAkin()) {
            return false;
        }
        const bool coversAll = covered > 0 && covered == m_tracked.culprits.size();
        if (isUnexplained(m_old)) {
            const bool isInvolved = covered > 0 || isAnyCulpritInvolved();
            const bool isJointFailure = isInvolved && beganWithin(kJointFailureWindow);
            const bool wasOnlyGossip =
                kGossipSymptoms.hasAll(m_tracked.symptoms) && !m_tracked.symptoms.has(Fact::Reaped);
            // The first suspicions of a network fault can concern any node.
            const bool isOnset = beganNear(m_old) && isOnlyGossip() && wasOnlyGossip;
            return coversAll || isOnset || isJointFailure;
        }
        if (!coversAll || !beganWithin(kMaxConvergenceTime)) {
            return false;
        }
        const bool isSameNode = isAboutOneNode(m_match) && m_new.subject == m_old.subject;
        return isSameNode || m_newRule.explains.hasAll(m_tracked.symptoms);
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

Relation relate(const Match& match, const TrackedFinding& tracked,
                const std::vector<const Match*>& assigned, const NodeConditions& conditions) {
    return RelationTest(match, tracked, assigned, conditions).run();
}

bool isEffectOfRecovery(const Match& match, const TrackedFinding& tracked,
                        const NodeConditions& conditions) {
    return RelationTest(match, tracked, {}, conditions).isEffectOfRecovery();
}

}  // namespace swimscope::diagnosis
