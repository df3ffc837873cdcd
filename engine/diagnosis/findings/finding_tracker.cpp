#include "engine/diagnosis/findings/finding_tracker.h"

#include <algorithm>
#include <cstdio>
#include <set>
#include <span>
#include <tuple>

#include "engine/diagnosis/findings/match_summary.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/rules/registry.h"
#include "engine/diagnosis/rules/transitions.h"
#include "engine/wire/checksum.h"

namespace swimscope::diagnosis {

namespace {

std::string hashToFindingId(const std::string& key) {
    char id[9];
    std::snprintf(id, sizeof id, "%08x", static_cast<unsigned>(wire::crc32(base::asBytes(key))));
    return id;
}

/// Returns how long a finding must be without a match before that shows that its cause is gone.
base::Duration findRecoveryTime(const TrackedFinding& tracked) {
    const Rule& rule = findRule(tracked.finding.cause);
    const bool isSampledCause =
        rule.detection == Detection::Sampled && rule.kind != RuleKind::Symptom;
    const bool needsSamples =
        isClusterWide(tracked.finding) || (tracked.isUnconfirmed && isSampledCause);
    return needsSamples ? kSporadicSampleTime : rule.recoveryTime;
}

/// Returns true if the finding's cause makes nodes fail or results from failed nodes.
bool canReportFailedNodes(const Finding& finding) {
    const Rule& rule = findRule(finding.cause);
    return rule.kind == RuleKind::Impact || rule.effect == NodeEffect::Silence;
}

/// Returns the margin of the start `since` of `match`, if its evidence has this kind of detection.
base::Duration findStartMargin(const FindingTracker::Context& context, const Match& match,
                               base::Instant since, Detection detection) {
    // This host's access fails when the gap begins.
    if (isAccessFault(match.finding)) {
        const base::Duration margin = context.periods.findStartMargin(since, {});
        return margin == kUnboundedMargin ? margin : base::Duration();
    }
    base::Duration detectionTime = kCheckDuration;
    if (detection == Detection::Sampled) {
        const auto nodeCount =
            static_cast<std::int64_t>(context.conditions.observations().snapshot.memberCount());
        detectionTime = kSamplingTime + nodeCount * kSamplingTimePerNode;
    }
    if (!context.periods.isAfterGap(since, detectionTime)) {
        const std::vector<std::string>& culprits = match.finding.nodes;
        const auto wasObserved = [&](const std::string& node) {
            return context.conditions.wasSeenToFail(node, since);
        };
        if (match.finding.startMargin == kUnboundedMargin) {
            return kUnboundedMargin;
        }
        if (detection == Detection::Prompt && !culprits.empty() &&
            std::ranges::all_of(culprits, wasObserved)) {
            return {};
        }
    }
    return context.periods.findStartMargin(since, detectionTime);
}

/// Returns true if `finding` concerns only nodes whose failure was observed and is being reported.
bool followsObservedFault(const Finding& finding, std::span<const TrackedFinding> findings) {
    const auto isItsFault = [&finding](const TrackedFinding& other) {
        const auto isCulprit = [&other](const std::string& node) {
            return other.allCulprits.contains(node);
        };
        const bool isObserved = other.promptStartMargin == base::Duration();
        return other.finding.isAlarm() && isObserved &&
               std::ranges::all_of(finding.nodes, isCulprit);
    };
    return !finding.nodes.empty() && std::ranges::any_of(findings, isItsFault);
}

/// Lowers a match that may still be routine operation; see Match::routineTime.
void applyRoutineTime(const FindingTracker::Context& context,
                      std::span<const TrackedFinding> findings, Match& match) {
    Finding& finding = match.finding;
    if (context.now >= finding.since + match.routineTime || match.routineTime == base::Duration()) {
        return;
    }
    const base::Duration margin =
        findStartMargin(context, match, finding.since, findRule(finding.cause).detection);
    if (margin == base::Duration() || followsObservedFault(finding, findings)) {
        match.isTentative = true;
        return;
    }
    finding.severity = Severity::Info;
    finding.evidence.insert(finding.evidence.begin(),
                            phrase("The start was not observed. The condition is routine for {0}, "
                                   "and a fault if it lasts longer.",
                                   formatDuration(match.routineTime)));
    finding.advice = phrase(
        "Check whether the condition lasts for {0} more (CLI: status --watch 5s). If it does: {1}",
        formatDuration(match.routineTime), finding.advice);
}

bool isUnlocatedLoss(const Match& match) {
    return isUnexplained(match.finding) && match.symptoms == Facts{Fact::PingLoss};
}

/// Returns the earliest time after `end` at which a culprit of the match stopped responding.
std::optional<base::Instant> findFailureAfter(base::Instant end, const Match& match,
                                              const NodeConditions& conditions) {
    std::optional<base::Instant> first;
    for (const std::string& node : match.finding.nodes) {
        if (const auto failedAt = conditions.findFailureTime(node); failedAt > end) {
            first = std::min(first.value_or(*failedAt), *failedAt);
        }
    }
    return first;
}

/// Returns the start of the episode that `lead` begins, or nullopt if it continues the last one.
std::optional<base::Instant> findRelapseTime(const FindingTracker::Context& context,
                                             const TrackedFinding& tracked, const Match& lead) {
    const base::Instant end = tracked.presentAt;
    if (!tracked.finding.episodes.back().duration ||
        lead.lastEventAt.value_or(context.now) <= end) {
        return std::nullopt;
    }
    if (const auto failedAt = findFailureAfter(end, lead, context.conditions)) {
        return failedAt;
    }
    // Effects that have persisted are a further stage of the same episode.
    if (!tracked.finding.until && !tracked.causes.contains(lead.finding.cause)) {
        return std::nullopt;
    }
    const base::Instant start =
        lead.finding.since > end ? std::min(lead.finding.since, context.now) : context.now;
    // Evidence can lapse while the fault continues.
    const bool isPrompt = findRule(lead.finding.cause).detection == Detection::Prompt;
    if (start < end + (isPrompt ? kSettleTime : kRevisionTime)) {
        return std::nullopt;
    }
    return start;
}

bool hasValidEpisodes(const Finding& finding) {
    const std::vector<FindingEpisode>& episodes = finding.episodes;
    if (episodes.empty() || episodes.size() > std::min(finding.occurrences, kMaxFindingEpisodes)) {
        return false;
    }
    base::Duration end{};
    for (const FindingEpisode& episode : episodes) {
        const bool isOpen = &episode == &episodes.back() && finding.state == FindingState::Active;
        const base::Duration duration = episode.duration.value_or(base::Duration());
        const bool isInRange = episode.offset >= end && duration >= base::Duration() &&
                               duration <= base::Duration::max() - episode.offset;
        if (!isInRange || episode.duration.has_value() == isOpen) {
            return false;
        }
        end = episode.offset + duration;
    }
    return !finding.until || end <= *finding.until - finding.since;
}

/// Replaces the episodes of a restored finding with a single one if they are missing or invalid.
void repairEpisodes(Finding& finding, base::Duration observedTime) {
    if (!hasValidEpisodes(finding) || finding.episodes.back().offset > observedTime) {
        finding.episodes = {FindingEpisode{}};
        finding.occurrences = std::max<std::size_t>(finding.occurrences, 1);
    }
    if (finding.state != FindingState::Active) {
        FindingEpisode& last = finding.episodes.back();
        last.duration = std::min(last.duration.value_or(observedTime), observedTime - last.offset);
    }
}

Phrase describeRecovery(const TrackedFinding& tracked, NodeCondition worst) {
    if (tracked.isUnconfirmed) {
        return phrase("Last observed before a gap in monitoring");
    }
    if (!tracked.symptoms.has(Fact::FetchFailed) || worst > NodeCondition::Disputed) {
        return phrase("No longer detected");
    }
    if (worst == NodeCondition::Disputed) {
        return phrase("Responding again, but not yet listed as alive by all peers");
    }
    return phrase("Responding again");
}

bool hasVisibleChange(const Finding& a, const Finding& b) {
    const auto visible = [](const Finding& each) {
        return std::tie(each.state, each.cause, each.severity, each.relatedCauses, each.text,
                        each.candidates, each.advice, each.isAcknowledged, each.stages, each.nodes,
                        each.startMargin);
    };
    return visible(a) != visible(b);
}

}  // namespace

void FindingTracker::update(const Context& context, std::vector<Match> matches) {
    const base::Instant now = context.now;
    if (!updateVisibility(context)) {
        std::erase_if(matches, [](const Match& match) { return !isAccessFault(match.finding); });
    }
    std::erase_if(m_findings, [now](const TrackedFinding& tracked) {
        return tracked.finding.until && now > *tracked.finding.until + kIncidentGap;
    });
    for (Match& match : matches) {
        applyRoutineTime(context, m_findings, match);
    }
    if (isTroubleWidespread(matches, context.conditions)) {
        m_widespreadAt = now;
    }
    if (m_widespreadAt && now < *m_widespreadAt + kMaxConvergenceTime) {
        combineWidespreadMatches(matches, context.conditions);
    }
    deferRecoveryEffects(context, matches);

    const Assignment assignment = assignMatches(context, matches);
    std::vector<Finding> before;
    std::vector<std::size_t> withoutLead;
    for (std::size_t i = 0; i < m_findings.size(); ++i) {
        TrackedFinding& tracked = m_findings[i];
        before.push_back(tracked.finding);
        const Match* lead = findLeadingMatch(assignment[i]);
        if (lead && canLead(context, tracked, *lead, assignment[i])) {
            if (const auto relapsedAt = findRelapseTime(context, tracked, *lead)) {
                tracked.beginEpisode(*relapsedAt);
            }
            tracked.revise(now, summarizeMatches(*lead, assignment[i], context.conditions));
            continue;
        }
        const bool isAccessRestored =
            isAccessFault(tracked.finding) && context.visibility == Visibility::Full;
        if (!tracked.finding.until && (m_observedSince || isAccessRestored)) {
            withoutLead.push_back(i);
        }
    }
    for (const std::size_t i : withoutLead) {
        recover(context, m_findings[i], findLeadingMatch(assignment[i]) != nullptr);
    }
    applyImpact(context);
    for (std::size_t i = 0; i < m_findings.size(); ++i) {
        TrackedFinding& tracked = m_findings[i];
        if (tracked.finding.state == FindingState::Active) {
            if (tracked.matchedAt == now) {
                tracked.updatePeak(now);
                tracked.holdSeverity(now);
            }
            tracked.updateAcknowledgment(context.conditions.isAcknowledged(tracked.finding));
        }
        const Finding& after = tracked.finding;
        const bool isStillAlarm = before[i].isAlarm() && after.isAlarm();
        if (isStillAlarm && before[i].severity != after.severity &&
            before[i].stages == after.stages) {
            if (after.severity == Severity::Critical) {
                tracked.addStage(now, phrase("Raised to critical"));
            } else {
                tracked.addStage(now, phrase("Lowered to a warning"));
            }
        }
        if (!before[i].until || !after.until) {
            tracked.saveProgress(now);
        }
        emitEvent(context, before[i], tracked);
    }
    std::erase_if(m_pending, [now](const auto& entry) {
        return now > entry.second.matchedAt + kRevisionTime;
    });
}

bool FindingTracker::updateVisibility(const Context& context) {
    const base::Instant now = context.now;
    if (context.visibility == Visibility::None) {
        m_outage = Outage{m_outage ? m_outage->from : now, now};
    } else if (m_outage &&
               now > m_outage->until +
                         std::min(kOutageRecoveryTime, 2 * (m_outage->until - m_outage->from))) {
        m_outage.reset();
    }
    if (context.visibility == Visibility::Full && !m_outage) {
        m_observedSince = m_observedSince.value_or(now);
    } else {
        interrupt();
    }
    return !m_outage;
}

void FindingTracker::deferRecoveryEffects(const Context& context, std::vector<Match>& matches) {
    const auto isIndependent = [&](const Match& match) {
        const auto causesMatch = [&](const TrackedFinding& tracked) {
            return isEffectOfRecovery(match, tracked, context.conditions);
        };
        const auto reportsMatch = [&](const TrackedFinding& tracked) {
            return tracked.finding.state == FindingState::Active &&
                   relate(match, tracked, {}, context.conditions) >= Relation::SameNodes &&
                   !causesMatch(tracked);
        };
        return std::ranges::none_of(m_findings, causesMatch) ||
               std::ranges::any_of(m_findings, reportsMatch);
    };
    const auto effects = std::stable_partition(matches.begin(), matches.end(), isIndependent);
    for (const Match& effect : std::span(effects, matches.end())) {
        if (!effect.lastEventAt && effect.finding.severity != Severity::Info) {
            markPending(context.now, effect.finding);
        }
    }
    matches.erase(effects, matches.end());
}

FindingTracker::Assignment FindingTracker::assignMatches(const Context& context,
                                                         std::vector<Match>& matches) {
    Assignment assignment(m_findings.size());
    std::vector<Match*> remaining;
    for (Match& match : matches) {
        const auto owner = isUnexplained(match.finding)
                               ? std::nullopt
                               : findOwner(context, match, assignment, Relation::SameRule);
        if (owner) {
            assignment[*owner].push_back(&match);
        } else {
            remaining.push_back(&match);
        }
    }
    std::ranges::stable_sort(remaining, {}, [](const Match* match) {
        const Finding& finding = match->finding;
        const bool isLate = isUnexplained(finding);
        return std::tuple(match->isTentative, findRule(finding.cause).kind == RuleKind::Impact,
                          finding.severity == Severity::Info, isLate,
                          isLate ? finding.since : base::Instant());
    });
    for (Match* match : remaining) {
        auto owner = findOwner(context, *match, assignment, Relation::Relapse);
        if (!owner) {
            const PendingSymptom first = addPending(context.now, *match);
            base::Duration delay{};
            if (match->isTentative) {
                delay = kMaxConvergenceTime;
            } else if (isUnlocatedLoss(*match) ||
                       findOwner(context, *match, assignment, Relation::PossibleRelapse)) {
                // The cause decides which finding the symptom belongs to.
                delay = kPathTestTime;
            }
            if (context.now < first.firstMatchedAt + delay || m_findings.size() >= kMaxFindings) {
                continue;
            }
            match->isTentative = false;
            owner = m_findings.size();
            addFinding(context, *match, first);
            assignment.emplace_back();
        }
        if (context.now >= match->finding.since + kMaxConvergenceTime) {
            match->isTentative = false;
        }
        assignment[*owner].push_back(match);
        for (const std::string& node : match->finding.nodes) {
            m_pending.erase(node);
        }
    }
    return assignment;
}

std::optional<std::size_t> FindingTracker::findOwner(const Context& context, const Match& match,
                                                     const Assignment& assignment,
                                                     Relation weakest) const {
    std::optional<std::size_t> owner;
    for (std::size_t i = 0; i < m_findings.size(); ++i) {
        if (weakest == Relation::SameRule && m_findings[i].finding.cause != match.finding.cause) {
            continue;
        }
        const Relation relation = relate(match, m_findings[i], assignment[i], context.conditions);
        if (relation >= weakest) {
            weakest = relation;
            owner = i;
        }
    }
    return owner;
}

FindingTracker::PendingSymptom FindingTracker::addPending(base::Instant now, const Match& match) {
    const Finding& finding = match.finding;
    const Rule& rule = findRule(finding.cause);
    const PendingSymptom current{std::min(finding.since, now), now, now, finding.text};
    PendingSymptom first = current;
    if (rule.effect == NodeEffect::None) {
        if (match.isTentative && rule.kind == RuleKind::Impact) {
            markPending(now, finding);
        }
        return first;
    }
    for (const std::string& node : isAboutOneNode(match) ? finding.nodes : match.involved) {
        const auto known = m_pending.find(node);
        if (known != m_pending.end() && known->second.firstMatchedAt <= first.firstMatchedAt) {
            first = known->second;
        }
    }
    markPending(now, finding);
    // A symptom during another fault or its recovery does not date this one.
    const auto hasRecoveredSince = [&first](const TrackedFinding& other) {
        return other.finding.since <= first.since &&
               other.findLastEpisodeEnd() > first.since - kSeparationEcho;
    };
    if (std::ranges::any_of(m_findings, hasRecoveredSince)) {
        first.since = current.since;
    }
    first.since = std::min(first.since, current.since);
    return first;
}

void FindingTracker::markPending(base::Instant now, const Finding& finding) {
    const PendingSymptom symptom{std::min(finding.since, now), now, now, finding.text};
    for (const std::string& node : finding.nodes) {
        if (canTrack(m_pending, node)) {
            m_pending.try_emplace(node, symptom).first->second.matchedAt = now;
        }
    }
}

base::Instant FindingTracker::findStart(const Context& context, const Match& match,
                                        base::Instant since) const {
    if (isAccessFault(match.finding)) {
        return since;
    }
    const Rule& rule = findRule(match.finding.cause);
    base::Instant recoveredAt = base::Instant::min();
    for (const std::string& node : match.finding.nodes) {
        for (const TrackedFinding& other : m_findings) {
            if (other.finding.until && other.culprits.contains(node) &&
                rule.explains.hasAny(findRule(other.finding.cause).explains)) {
                recoveredAt = std::max(recoveredAt, *other.finding.until);
            }
        }
        // The finding about an older failure is no longer tracked.
        const auto returnedAt = context.conditions.findReturnTime(node);
        if (returnedAt && context.now > *returnedAt + kIncidentGap) {
            recoveredAt = std::max(recoveredAt, *returnedAt);
        }
    }
    if (since < recoveredAt) {
        since = findFailureAfter(recoveredAt, match, context.conditions).value_or(context.now);
    }
    return context.periods.findLatestStart(since);
}

void FindingTracker::addFinding(const Context& context, const Match& match,
                                const PendingSymptom& first) {
    const base::Instant since = findStart(context, match, first.since);
    const auto start = std::chrono::floor<std::chrono::seconds>(
        context.wallTime.time_since_epoch() - (context.now - since));
    const std::vector<std::string>& nodes = match.involved;
    std::string id = std::to_string(start.count()) + (nodes.empty() ? "" : nodes.front());
    do {
        id = hashToFindingId(id);
    } while (std::ranges::any_of(m_findings, [&](auto& other) { return other.finding.id == id; }));

    TrackedFinding& tracked = m_findings.emplace_back();
    tracked.finding.id = std::move(id);
    tracked.finding.since = since;
    tracked.beginEpisode(since);
    tracked.promptStartMargin = findStartMargin(context, match, since, Detection::Prompt);
    tracked.sampledStartMargin = findStartMargin(context, match, since, Detection::Sampled);
    if (first.text != match.finding.text) {
        tracked.addStage(since, first.text);
    } else if (context.now > since + kPollRoundTime) {
        tracked.addStage(since, phrase("First symptom"));
    }
    // Later matches of this update are related to this preliminary description.
    tracked.describe(match);
    tracked.finding.state = FindingState::Pending;
}

bool FindingTracker::canLead(const Context& context, const TrackedFinding& tracked,
                             const Match& lead, const std::vector<const Match*>& matches) const {
    const Finding& current = tracked.finding;
    const Finding& next = lead.finding;
    const auto hasCurrentCause = [&current](const Match* match) {
        return match->finding.cause == current.cause &&
               isClusterWide(match->finding) == isClusterWide(current);
    };
    const bool hasFailedAgain = current.state == FindingState::Recovering &&
                                findFailureAfter(tracked.presentAt, lead, context.conditions);
    if (current.until || hasFailedAgain) {
        return true;
    }
    const base::Duration absence = observedTimeSince(tracked.matchedAt, context.now);
    if (const Transition* transition = findTransition(current, next)) {
        return absence >= transition->delay;
    }
    if (isUnexplained(current) || isClusterWide(next) ||
        std::ranges::any_of(matches, hasCurrentCause)) {
        return true;
    }
    const bool isLeadGone = absence >= std::max(kRevisionTime, findRecoveryTime(tracked));
    if (!isUnexplained(next)) {
        const bool addsSymptoms =
            next.severity == current.severity && !tracked.symptoms.hasAll(lead.symptoms);
        const bool hasWorsened = next.severity > current.severity ||
                                 lead.symptoms.has(Fact::FetchFailed) || addsSymptoms;
        const bool isKnown =
            std::ranges::count(current.relatedCauses, next.cause) > 0 ||
            (next.severity == current.severity &&
             std::ranges::count(current.stages, next.text, &FindingStage::text) > 0);
        const bool takesPrecedence = hasWorsened || next.cause < current.cause;
        return isLeadGone || isKnown || takesPrecedence;
    }
    using enum Fact;
    const bool isStillFailing =
        lead.symptoms.hasAny({FetchFailed, Reaped, Restarted, Renamed, AddressMismatch});
    return absence >= (isStillFailing ? kSporadicSampleTime : kMaxConvergenceTime);
}

void FindingTracker::recover(const Context& context, TrackedFinding& tracked,
                             bool hasSymptoms) const {
    const base::Instant now = context.now;
    const base::Instant observedSince = m_observedSince.value_or(now);
    Finding& finding = tracked.finding;
    if (const TrackedFinding* successor = hasSymptoms ? nullptr : findSuccessor(context, tracked)) {
        tracked.resolve(phrase("Continued in another finding: {0}", successor->finding.text),
                        observedSince);
        return;
    }
    const base::Duration absence = observedTimeSince(tracked.matchedAt, now);
    const bool affectsNodes =
        finding.severity != Severity::Info && findRule(finding.cause).effect != NodeEffect::None;
    const NodeCondition worst = affectsNodes && absence < kMaxConvergenceTime
                                    ? findWorstCondition(context, tracked)
                                    : NodeCondition::Settled;
    tracked.trackEffects(now, worst);
    if (finding.state == FindingState::Active) {
        const bool isCulpritSilent = awaitsCulprit(context, tracked);
        if (worst >= NodeCondition::Silent || isCulpritSilent) {
            const bool isSameFault = !tracked.hasSettled || (isCulpritSilent && hasSymptoms);
            if (!tracked.isUnconfirmed && isSameFault) {
                tracked.presentAt = now;
                tracked.troubleAt = now;
                tracked.hasSettled = false;
                tracked.peak.extend(now);
            }
            return;
        }
        // A rule that counts past events would still match if the gap had not discarded them.
        if (tracked.isUnconfirmed && tracked.presentAt < tracked.matchedAt) {
            tracked.peak.extend(now);
        }
        if (absence < findRecoveryTime(tracked)) {
            return;
        }
        const bool isGone = worst == NodeCondition::Gone && !hasSymptoms &&
                            tracked.symptoms.hasAny(kNoContactSymptoms);
        if (isGone || finding.severity == Severity::Info) {
            if (isGone) {
                tracked.resolve(phrase("No longer a member: left, replaced or reaped"),
                                observedSince);
            } else {
                tracked.resolve(describeRecovery(tracked, worst), observedSince);
            }
            return;
        }
        tracked.beginRecovery(describeRecovery(tracked, worst));
    }
    // A fault that has returned before, or whose cause is unknown, may be intermittent.
    base::Duration settleTime = isUnexplained(finding) ? kRevisionTime : kSettleTime;
    if (finding.occurrences > 1) {
        settleTime = kSporadicSampleTime;
    }
    if (!hasSymptoms && worst <= NodeCondition::Settled &&
        observedTimeSince(tracked.troubleAt, now) >= settleTime) {
        const bool hadEffects = tracked.troubleAt > finding.since + finding.stages.back().offset &&
                                absence < kMaxConvergenceTime;
        tracked.resolve(
            hadEffects ? phrase("Listed as alive by all peers") : finding.stages.back().text,
            observedSince);
    }
}

NodeCondition FindingTracker::findWorstCondition(const Context& context,
                                                 const TrackedFinding& tracked) const {
    NodeCondition worst = NodeCondition::Gone;
    for (const std::string& node : tracked.involved) {
        const NodeCondition condition = context.conditions.of(node);
        if (condition > worst) {
            const bool isOwn = findOtherAccount(context, tracked, node) == nullptr;
            worst = std::max(worst, isOwn ? condition : NodeCondition::Settled);
        }
    }
    return worst;
}

bool FindingTracker::awaitsCulprit(const Context& context, const TrackedFinding& tracked) const {
    const Finding& finding = tracked.finding;
    // A service can recover without its failed nodes.
    if (!finding.isAlarm() || isOutage(finding) || isAccessFault(finding)) {
        return false;
    }
    const bool hasOutage = std::ranges::any_of(m_findings, [](const TrackedFinding& other) {
        return isOutage(other.finding) && other.finding.isAlarm();
    });
    return std::ranges::any_of(tracked.culprits, [&](const std::string& node) {
        // During an outage, no rule reports a single server that was removed.
        const bool isLost = hasOutage && context.conditions.of(node) == NodeCondition::Down;
        return (isLost || context.conditions.isUnobservable(node, finding.since)) &&
               !findOtherAccount(context, tracked, node);
    });
}

const TrackedFinding* FindingTracker::findOtherAccount(const Context& context,
                                                       const TrackedFinding& tracked,
                                                       const std::string& node) const {
    const NodeCondition condition = context.conditions.of(node);
    const auto accountsForNode = [&](const TrackedFinding& other) {
        if (other.matchedAt != context.now || &other == &tracked || isOutage(other.finding)) {
            return false;
        }
        if (condition == NodeCondition::Disputed) {
            return other.involved.contains(node) && other.symptoms.hasAny(kNoContactSymptoms);
        }
        // A silent node without a cause may be the beginning of an outage of this host.
        return other.culprits.contains(node) &&
               (condition == NodeCondition::Down || !isUnexplained(other.finding));
    };
    const auto found = std::ranges::find_if(m_findings, accountsForNode);
    return found == m_findings.end() ? nullptr : &*found;
}

const TrackedFinding* FindingTracker::findSuccessor(const Context& context,
                                                    const TrackedFinding& tracked) const {
    if (!tracked.finding.isAlarm() || isAccessFault(tracked.finding)) {
        return nullptr;
    }
    const auto takesOver = [&](const TrackedFinding& other) {
        if (tracked.symptoms.isEmpty()) {
            return isOutage(other.finding) &&
                   findRule(tracked.finding.cause).kind == RuleKind::Impact &&
                   !awaitsCulprit(context, tracked);
        }
        if (!isUnexplained(tracked.finding) || isUnexplained(other.finding)) {
            return isClusterWide(other.finding);
        }
        const bool absorbsAll = findRule(other.finding.cause).effect == NodeEffect::Silence &&
                                std::ranges::includes(other.culprits, tracked.culprits);
        // The evidence for a cause can restate a vague symptom, such as a failed poll as a link.
        const Facts related =
            findRule(tracked.finding.cause).isVague ? kNoContactSymptoms : Facts();
        return absorbsAll || isClusterWide(other.finding) ||
               other.symptoms.hasAny(tracked.symptoms | related);
    };
    for (const TrackedFinding& other : m_findings) {
        if (&other == &tracked || other.matchedAt != context.now) {
            continue;
        }
        if (takesOver(other) && std::ranges::includes(other.involved, tracked.culprits)) {
            return &other;
        }
    }
    // The failure of all culprits hides their earlier fault, and is no recovery from it.
    const auto isDown = [&](const std::string& node) {
        return context.conditions.of(node) == NodeCondition::Down &&
               findOtherAccount(context, tracked, node);
    };
    if (tracked.culprits.empty() || isOutage(tracked.finding) ||
        !std::ranges::all_of(tracked.culprits, isDown)) {
        return nullptr;
    }
    return findOtherAccount(context, tracked, *tracked.culprits.begin());
}

base::Duration FindingTracker::observedTimeSince(base::Instant time, base::Instant now) const {
    return now - std::max(time, m_observedSince.value_or(now));
}

void FindingTracker::applyImpact(const Context& context) {
    const NodeConditions& conditions = context.conditions;
    const auto isDown = [&](const auto& node) {
        return conditions.of(node) == NodeCondition::Down;
    };
    const auto isCriticalOutage = [](const TrackedFinding& tracked) {
        return isOutage(tracked.finding) && tracked.finding.isAlarm() &&
               tracked.finding.severity == Severity::Critical;
    };
    bool isOutageUnreported = !m_findings.empty() &&
                              std::ranges::none_of(m_findings, isCriticalOutage) &&
                              3 * conditions.downCount() > conditions.nodeCount();
    for (auto tracked = m_findings.rbegin(); tracked != m_findings.rend(); ++tracked) {
        Finding& finding = tracked->finding;
        const bool canReportOutage =
            isOutageUnreported && finding.isAlarm() && canReportFailedNodes(finding);
        const bool reportsOutage =
            canReportOutage && std::ranges::any_of(tracked->culprits, isDown);
        if (reportsOutage) {
            isOutageUnreported = false;
        }
        if (!finding.isAlarm() || tracked->matchedAt != context.now) {
            continue;
        }
        if (reportsOutage) {
            finding.evidence.insert(finding.evidence.begin(),
                                    phrase("More than a third of the nodes are down: {0} of {1}",
                                           conditions.downCount(), conditions.nodeCount()));
            tracked->limitEvidence();
            finding.severity = Severity::Critical;
        }
    }
}

void FindingTracker::emitEvent(const Context& context, const Finding& before,
                               const TrackedFinding& tracked) {
    const Finding& after = tracked.finding;
    if (!hasVisibleChange(before, after)) {
        return;
    }
    FindingEvent event{FindingEvent::Kind::Changed, after, before.stages != after.stages};
    if (after.until) {
        event.kind = FindingEvent::Kind::Ended;
    } else if (before.until || before.state == FindingState::Pending) {
        event.kind = FindingEvent::Kind::Began;
    }
    if (after.state == FindingState::Active && !tracked.involved.empty()) {
        event.trace = context.conditions.trace(after.nodes.empty() ? *tracked.involved.begin()
                                                                   : after.nodes.front());
    }
    m_events.push_back(std::move(event));
}

const Finding* FindingTracker::acknowledge(std::string_view id, bool isAcknowledged) {
    for (TrackedFinding& tracked : m_findings) {
        if (tracked.finding.id == id && tracked.finding.state == FindingState::Active) {
            tracked.acknowledged = isAcknowledged ? std::optional(tracked.finding) : std::nullopt;
            return &tracked.finding;
        }
    }
    return nullptr;
}

void FindingTracker::restore(Finding finding, base::Instant observedUntil,
                             const std::vector<std::string>& members) {
    const auto hasSameId = [&finding](auto& tracked) { return tracked.finding.id == finding.id; };
    // Without its rule, a finding can be neither confirmed nor resolved.
    if (finding.id.empty() || !hasRule(finding.cause)) {
        return;
    }
    if (m_findings.size() >= kMaxFindings || std::ranges::any_of(m_findings, hasSameId)) {
        return;
    }
    const std::vector<FindingStage> stages = std::exchange(finding.stages, {});
    observedUntil = std::max(observedUntil, finding.since);
    const bool isResolved = finding.state == FindingState::Resolved && finding.until;
    finding.until.reset();
    if (!isResolved && finding.state != FindingState::Recovering) {
        finding.state = FindingState::Active;
    }
    TrackedFinding tracked{finding};
    tracked.promptStartMargin = tracked.sampledStartMargin = finding.startMargin;
    tracked.describe({finding, finding.nodes.empty() ? members : finding.nodes,
                      findRule(finding.cause).explains});
    for (const FindingStage& stage : stages) {
        const auto offset = std::clamp(stage.offset, {}, observedUntil - finding.since);
        tracked.addStage(finding.since + offset, stage.text);
    }
    if (stages.empty()) {
        tracked.addStage(finding.since, finding.text);
    }
    repairEpisodes(tracked.finding, observedUntil - finding.since);
    tracked.restoreProgress(observedUntil);
    tracked.interrupt();
    if (finding.isAcknowledged) {
        tracked.acknowledged = finding;
    }
    if (isClusterWide(finding)) {
        m_widespreadAt = observedUntil;
    }
    if (isResolved) {
        tracked.finding.until = observedUntil;
    } else {
        m_events.push_back({FindingEvent::Kind::Restored, tracked.finding});
    }
    const auto position = std::ranges::find_if(
        m_findings, [&](const auto& other) { return other.finding.since > finding.since; });
    m_findings.insert(position, std::move(tracked));
}

void FindingTracker::interrupt() {
    m_observedSince.reset();
    for (TrackedFinding& tracked : m_findings) {
        // A fault of this host's access is observed precisely while the cluster is not.
        if (!isAccessFault(tracked.finding)) {
            tracked.interrupt();
        }
    }
}

std::vector<Finding> FindingTracker::findings() const {
    std::vector<const TrackedFinding*> open;
    for (const TrackedFinding& tracked : m_findings) {
        if (!tracked.finding.until) {
            open.push_back(&tracked);
        }
    }
    std::ranges::stable_sort(open, std::greater(), [](const TrackedFinding* tracked) {
        const Finding& finding = tracked->finding;
        return std::tuple(finding.isAlarm(), finding.severity, isOutage(finding),
                          tracked->involved.size(), finding.since);
    });
    std::vector<Finding> sorted;
    sorted.reserve(open.size());
    for (const TrackedFinding* tracked : open) {
        sorted.push_back(tracked->finding);
    }
    return sorted;
}

std::vector<std::string> FindingTracker::pendingNodes(base::Instant now) const {
    std::vector<std::string> nodes;
    for (const auto& [node, symptom] : m_pending) {
        if (now <= symptom.matchedAt + kSettleTime) {
            nodes.push_back(node);
        }
    }
    return nodes;
}

bool FindingTracker::checkInvariants() const {
    std::set<std::string_view> ids;
    const auto isValid = [&ids](const TrackedFinding& tracked) {
        const Finding& finding = tracked.finding;
        const bool isIdUnique = ids.insert(finding.id).second;
        if (finding.id.empty() || !isIdUnique || !hasValidEpisodes(finding)) {
            return false;
        }
        const bool hasValidEnd =
            finding.until.has_value() == (finding.state == FindingState::Resolved) &&
            finding.until.value_or(finding.since) >= finding.since;
        const bool hasValidStages =
            !finding.stages.empty() && finding.stages.size() <= kMaxFindingStages &&
            std::ranges::is_sorted(finding.stages, {}, &FindingStage::offset);
        return finding.state != FindingState::Pending && hasValidEnd && hasValidStages;
    };
    return m_findings.size() <= kMaxFindings && std::ranges::all_of(m_findings, isValid);
}

}  // namespace swimscope::diagnosis
