#include "engine/monitor/diagnosis/findings/finding_tracker.h"

#include <algorithm>
#include <cstdio>
#include <tuple>

#include "engine/common/base/checksum.h"
#include "engine/monitor/diagnosis/evidence/node_traits.h"
#include "engine/monitor/diagnosis/findings/incident.h"
#include "engine/monitor/diagnosis/findings/refinement.h"
#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/rules/registry.h"

namespace swimscope::diagnosis {

namespace {

std::string hashToFindingId(const std::string& key) {
    char id[9];
    std::snprintf(id, sizeof id, "%08x", static_cast<unsigned>(base::crc32(base::asBytes(key))));
    return id;
}

/// Returns `finding` with the severity, texts and nodes of `description`, within their limits.
Finding withDescription(const Finding& finding, Finding description) {
    description.id = finding.id;
    description.state = finding.state;
    description.since = finding.since;
    description.startMargin = finding.startMargin;
    description.firedAt = finding.firedAt;
    description.traits = finding.traits;
    description.explainedBy = finding.explainedBy;
    description.isAcknowledged = finding.isAcknowledged;

    description.nodes.resize(std::min(description.nodes.size(), kMaxFindingNodes));
    description.links.resize(std::min(description.links.size(), kMaxFindingNodes));
    std::vector<Phrase>& lines = description.evidence;
    if (const std::size_t count = lines.size(); count > kMaxEvidenceLines) {
        lines.resize(kMaxEvidenceLines - 1);
        lines.push_back(phrase("and {0} more", count - lines.size()));
    }
    return description;
}

Finding withoutRemovalAdvice(Finding finding) {
    finding.advice = phrase("Check whether {0} is still down.", formatList(finding.nodes));
    finding.advisesRemoval = false;
    return finding;
}

void markEvidenceOutdated(Finding& finding) {
    std::vector<Phrase>& lines = finding.evidence;
    lines.insert(lines.begin(),
                 phrase("Not current: this evidence is from before the connection was lost"));
    lines.resize(std::min(lines.size(), kMaxEvidenceLines));
    finding.isEvidenceOutdated = true;
}

/// Reverts markEvidenceOutdated() for a stored finding, which is untrusted and may have no
/// evidence.
void unmarkEvidenceOutdated(Finding& finding) {
    if (finding.isEvidenceOutdated && !finding.evidence.empty()) {
        finding.evidence.erase(finding.evidence.begin());
    }
    finding.isEvidenceOutdated = false;
}

/// A service can recover without its failed nodes, so an outage does not report on them.
bool reportsOnNodes(const Finding& finding) {
    return finding.isAlarm() && !isOutage(finding.cause) && !isAccessFault(finding.cause);
}

/// A consequence, such as a lost server, does not replace the finding about the failure.
bool reportsFailure(const Finding& finding) {
    return reportsOnNodes(finding) && !isConsequence(finding.cause);
}

bool shareNode(const Finding& a, const Finding& b) {
    return std::ranges::find_first_of(a.nodes, b.nodes) != a.nodes.end();
}

bool hasWorsened(const Finding& before, const Finding& after) {
    const auto isNew = [&before](const std::string& node) {
        return std::ranges::count(before.nodes, node) == 0;
    };
    return after.severity > before.severity || std::ranges::any_of(after.nodes, isNew);
}

/// Returns true if the absence of the finding's match shows that its condition has ended.
bool isAbsenceObserved(const Finding& finding, Visibility visibility, bool hasOtherFinding) {
    switch (visibility) {
        case Visibility::None:
            return false;
        case Visibility::Returning:
            return isAccessFault(finding.cause);
        case Visibility::Partial:
            // The reason why no node responds can become known.
            return hasOtherFinding && (isSymptom(finding.cause) || isAccessFault(finding.cause));
        case Visibility::Full:
            break;
    }
    return true;
}

/// Returns the start of a finding about one silent node. Its peers often suspect the node before a
/// poll fails.
base::Instant findStartOfSilence(const FindingContext& context, const Finding& finding) {
    if (findRule(finding.cause).detection != Detection::Prompt || finding.nodes.size() != 1) {
        return finding.since;
    }
    const MemberStatus* node =
        findStatus(context.conditions.observations().snapshot, finding.nodes.front());
    if (!node || !node->lastResponseTime()) {
        return finding.since;
    }
    const std::optional<FirstSuspicion>& suspicion = node->history()->firstSuspicion;
    if (!suspicion || suspicion->at < *node->lastResponseTime()) {
        return finding.since;
    }
    return std::min(finding.since, suspicion->at);
}

std::vector<std::string> traceFinding(const FindingContext& context, const Finding& finding) {
    if (finding.nodes.empty()) {
        return {};
    }
    return context.conditions.trace(finding.nodes.front());
}

}  // namespace

const Finding* FindingTracker::ReportedNodes::findCause(const Finding& symptom) const {
    const std::set<std::string_view> nodes(symptom.nodes.begin(), symptom.nodes.end());
    const auto isAffected = [&nodes](const std::string& node) { return nodes.contains(node); };
    const Finding* best = nullptr;
    std::pair<std::ptrdiff_t, std::ptrdiff_t> bestCounts;
    for (const auto& [cause, match] : causes) {
        // A later fault, such as a partition, hides an older symptom without having caused it.
        if (cause->since > symptom.since + kGroupingWindow ||
            !canExplain(match->finding, symptom)) {
            continue;
        }
        const std::pair counts(std::ranges::count_if(match->finding.nodes, isAffected),
                               std::ranges::count_if(match->involved, isAffected));
        if (counts > bestCounts) {
            best = cause;
            bestCounts = counts;
        }
    }
    return best;
}

void FindingTracker::update(const FindingContext& context, std::vector<Match> matches) {
    std::map<CauseCode, std::size_t> counts;
    ReportedNodes reported;
    for (auto& [key, open] : m_open) {
        open.isMatching = false;
        ++counts[key.first];
        if (reportsFailure(open.finding) && open.finding.nodes.size() == 1) {
            reported.single.insert(open.finding.nodes.front());
        }
    }
    // The first match of a key counts, and the limits drop the last matches.
    std::ranges::stable_sort(matches, std::greater(), [](const Match& match) {
        return std::tuple(!match.isTentative, match.finding.severity, match.finding.nodes.size());
    });
    std::vector<OpenFinding*> due;
    for (const Match& match : matches) {
        const Key key(match.finding.cause, match.finding.subject);
        const bool hasRoom =
            m_open.size() < kMaxFindings && counts[key.first] < kMaxFindingsPerCause;
        if (hasRoom && !m_open.contains(key)) {
            ++counts[key.first];
            OpenFinding& added = m_open[key];
            added.finding.state = FindingState::Pending;
            added.firstMatchedAt = context.now;
        }
        const auto entry = m_open.find(key);
        if (entry == m_open.end() || entry->second.isMatching) {
            continue;
        }
        OpenFinding& open = entry->second;
        if (recordMatch(context, open, match)) {
            open.finding.state = FindingState::Active;
            due.push_back(&open);
        }
        if (reportsFailure(open.finding)) {
            reported.culprits.insert(match.finding.nodes.begin(), match.finding.nodes.end());
            reported.involved.insert(match.involved.begin(), match.involved.end());
            reported.causes.emplace_back(&open.finding, &match);
        }
    }

    if (!due.empty()) {
        const TraitIndex traits(context.conditions.observations());
        for (OpenFinding* open : due) {
            if (open->finding.nodes.size() == 1) {
                open->finding.traits = traits.list(open->finding.nodes);
            }
            fire(context, *open);
        }
    }

    for (auto entry = m_open.begin(); entry != m_open.end();) {
        OpenFinding& open = entry->second;
        const bool isActive = open.finding.state == FindingState::Active;
        const Ending ending =
            open.isMatching ? Ending::None : recordAbsence(context, open, reported);
        if (ending != Ending::None) {
            if (isActive) {
                resolve(open, ending);
            }
            entry = m_open.erase(entry);
            continue;
        }
        if (isActive) {
            // Removal needs current proof that the node is gone.
            if (!open.isMatching && open.finding.advisesRemoval) {
                revise(context, open, withoutRemovalAdvice(open.finding));
            }
            updateAcknowledgment(context, open);
        }
        ++entry;
    }
    pruneResolved(context.now);
    m_updatedAt = context.now;
    m_visibility = context.visibility;
}

bool FindingTracker::recordMatch(const FindingContext& context, OpenFinding& open,
                                 const Match& match) {
    open.isMatching = true;
    open.countsEvents = match.countsEvents;
    open.matchedFor += context.now - std::max(m_updatedAt, open.firstMatchedAt);
    open.absentFor = {};
    const base::Instant sampledAt = std::min(match.lastSampleAt.value_or(context.now), context.now);
    const bool isNewSample = sampledAt > open.presentAt;
    if (isNewSample) {
        open.presentAt = sampledAt;
        open.gapUntil.reset();
    }

    const Rule& rule = findRule(match.finding.cause);
    // Without periodic polling, no newer sample follows.
    const bool isCurrent = context.now <= sampledAt + rule.maxSampleAge ||
                           context.conditions.observations().snapshot.isOneShot();
    const bool isConfirmed =
        isCurrent && (!match.isTentative || open.matchedFor >= kMaxConvergenceTime);
    if (open.finding.state == FindingState::Active) {
        if (isConfirmed) {
            revise(context, open, match.finding);
            if (!open.countsEvents) {
                open.descriptions.addSample(context.now, open.finding);
            } else if (isNewSample) {
                open.descriptions.addEvent(context.now, open.finding);
            } else {
                open.descriptions.extend(context.now);
            }
        }
        return false;
    }
    open.finding.since = std::min(match.finding.since, open.firstMatchedAt);
    open.finding.startMargin = match.finding.startMargin;
    open.finding = withDescription(open.finding, match.finding);

    // A rule that reads past samples keeps matching after the last bad one.
    const base::Duration presentFor =
        std::max(open.matchedFor - (context.now - open.presentAt), base::Duration());
    const bool hasLasted = presentFor >= rule.fireTime;
    const bool hasUnknownAge =
        context.periods.isAtBeginning(open.firstMatchedAt) && !mayBelongToKnownFault(open.finding);
    return isConfirmed && (hasLasted || hasUnknownAge);
}

FindingTracker::Ending FindingTracker::recordAbsence(const FindingContext& context,
                                                     OpenFinding& open,
                                                     const ReportedNodes& reported) const {
    const Finding& finding = open.finding;
    const Rule& rule = findRule(finding.cause);
    const bool wasPresent = open.absentFor == base::Duration();
    if (!isAbsenceObserved(finding, context.visibility, !reported.involved.empty())) {
        if (wasPresent) {
            open.gapUntil = context.now;
        }
        return Ending::None;
    }

    const auto isExplained = [&](const std::string& node) {
        return reported.involved.contains(node);
    };
    if (isSymptom(finding.cause) && std::ranges::all_of(finding.nodes, isExplained)) {
        if (const Finding* cause = reported.findCause(finding)) {
            open.finding.explainedBy = cause->id;
            return Ending::Cleared;
        }
        if (!open.countsEvents) {
            return Ending::Cleared;
        }
    }
    const auto isDownAndUnnamed = [&](const std::string& node) {
        const bool isNamed = reported.culprits.contains(node) ||
                             (finding.nodes.size() > 1 && reported.single.contains(node));
        return !isNamed && context.conditions.isUnobservable(node, finding.since);
    };
    if (reportsOnNodes(finding) && std::ranges::any_of(finding.nodes, isDownAndUnnamed)) {
        const bool followsFault = m_updatedAt <= open.presentAt + rule.maxSampleAge;
        if (wasPresent && followsFault && !open.gapUntil) {
            open.presentAt = context.now;
        }
        return Ending::None;
    }

    open.absentFor += context.now - m_updatedAt;
    base::Duration clearTime = rule.clearTime;
    if (open.gapUntil && rule.kind != RuleKind::Access) {
        // After a gap, the evidence must be collected again.
        const bool isPrompt = rule.detection == Detection::Prompt;
        clearTime = std::max(clearTime, isPrompt ? kPollRoundTime : kSporadicSampleTime);
    }
    if (open.absentFor < clearTime) {
        return Ending::None;
    }
    return finding.state == FindingState::Active ? awaitRetest(context, open) : Ending::Cleared;
}

FindingTracker::Ending FindingTracker::awaitRetest(const FindingContext& context,
                                                   OpenFinding& open) {
    const Rule& rule = findRule(open.finding.cause);
    const RuleContext observed{context.conditions.observations(), context.conditions.evidence()};
    Retest retest = rule.retest ? rule.retest(observed, open.finding) : Retest::Done;
    if (retest == Retest::Done && open.gapUntil && rule.detection == Detection::Sampled) {
        retest = checkPollRetest(observed, open.finding);
    }
    if (retest == Retest::Done) {
        return Ending::Cleared;
    }
    if (retest == Retest::Off || open.absentFor >= kMaxConvergenceTime) {
        return Ending::NoLongerChecked;
    }
    if (open.gapUntil) {
        open.gapUntil = context.now;
    }
    return Ending::None;
}

void FindingTracker::fire(const FindingContext& context, OpenFinding& open) {
    Finding& finding = open.finding;
    finding.since = findStartOfSilence(context, finding);
    if (!isAccessFault(finding.cause)) {
        finding.since = context.periods.findLatestStart(finding.since);
    }
    finding.startMargin = context.findStartMargin(finding);
    if (startsInEarlierFault(finding, open.countsEvents)) {
        finding.since = open.firstMatchedAt;
        finding.startMargin = context.findStartMargin(finding);
    }
    const auto continueIfRefined = [&](const Finding& earlier, bool isPresent) {
        if (earlier.since < finding.since &&
            isRefinement(finding, earlier, isPresent, context.conditions)) {
            finding.since = earlier.since;
            // A sampled cause can be older than the symptom that first revealed it.
            finding.startMargin = std::max(earlier.startMargin, context.findStartMargin(finding));
        }
    };
    for (const auto& [key, other] : m_open) {
        // A finding has no ID until it has fired.
        if (!other.finding.id.empty()) {
            continueIfRefined(other.finding, other.isMatching);
        }
    }
    for (const Finding& resolved : m_resolved) {
        if (context.now <= *resolved.until + kSporadicSampleTime) {
            continueIfRefined(resolved, /*isPresent=*/false);
        }
    }
    finding.firedAt = context.wallTime;

    const base::WallTime start = context.wallTime - (context.now - finding.since);
    std::string id = std::to_string(start.time_since_epoch() / std::chrono::seconds(1)) +
                     finding.code() + finding.subject;
    do {
        id = hashToFindingId(id);
    } while (hasId(id));
    finding.id = std::move(id);
    finding.isAcknowledged = context.conditions.isAcknowledged(finding);

    open.descriptions.addSample(context.now, finding);
    m_events.push_back({FindingEvent::Kind::Began, finding, true, traceFinding(context, finding)});
}

void FindingTracker::revise(const FindingContext& context, OpenFinding& open,
                            const Finding& description) {
    const Finding before = std::exchange(open.finding, withDescription(open.finding, description));
    const Finding& after = open.finding;
    const bool isNotable = before.severity != after.severity || before.text != after.text;
    if (isNotable || std::tie(before.nodes, before.advice, before.candidates) !=
                         std::tie(after.nodes, after.advice, after.candidates)) {
        m_events.push_back(
            {FindingEvent::Kind::Changed, after, isNotable, traceFinding(context, after)});
    }
}

void FindingTracker::updateAcknowledgment(const FindingContext& context, OpenFinding& open) {
    // A finding about dead nodes follows the acknowledgments of those nodes.
    const bool areNodesAcknowledged = context.conditions.isAcknowledged(open.finding);
    if (areNodesAcknowledged ||
        (open.acknowledged && hasWorsened(*open.acknowledged, open.finding))) {
        open.acknowledged.reset();
    }
    const bool isAcknowledged = areNodesAcknowledged || open.acknowledged;
    if (open.finding.isAcknowledged != isAcknowledged) {
        open.finding.isAcknowledged = isAcknowledged;
        m_events.push_back({FindingEvent::Kind::Changed, open.finding});
    }
}

void FindingTracker::resolve(OpenFinding& open, Ending ending) {
    Finding finding = withDescription(open.finding, open.descriptions.selected());
    const base::Instant end = std::max(open.presentAt, finding.since);
    finding.state = FindingState::Resolved;
    finding.until = end;
    finding.endMargin = std::max(open.gapUntil.value_or(end), end) - end;
    if (ending == Ending::NoLongerChecked) {
        finding.endMargin = kUnboundedMargin;
    }
    m_resolved.emplace_back(std::move(finding));
    m_events.push_back({FindingEvent::Kind::Ended, m_resolved.back(), true});
}

bool FindingTracker::mayBelongToKnownFault(const Finding& finding) const {
    for (const auto& [key, open] : m_open) {
        const std::vector<std::string>& named = open.finding.nodes;
        const auto isNamed = [&named](const std::string& node) {
            return std::ranges::count(named, node) > 0;
        };
        const bool isCause = reportsFailure(open.finding) && !isSymptom(key.first);
        if (isCause && (open.gapUntil || std::ranges::all_of(finding.nodes, isNamed))) {
            return true;
        }
    }
    return false;
}

bool FindingTracker::startsInEarlierFault(const Finding& finding, bool countsEvents) const {
    const auto isEarlierFault = [&](const Finding& other, base::Instant end) {
        if (end <= finding.since) {
            return false;
        }
        if (other.cause == finding.cause) {
            return other.subject == finding.subject;
        }
        if (countsEvents || isSymptom(other.cause)) {
            return false;
        }
        return shareNode(finding, other) &&
               findRule(other.cause).explains.hasAny(findRule(finding.cause).explains);
    };
    for (const auto& [key, open] : m_open) {
        if (!open.isMatching && open.finding.isAlarm() &&
            isEarlierFault(open.finding, open.presentAt)) {
            return true;
        }
    }
    return std::ranges::any_of(
        m_resolved, [&](const Finding& other) { return isEarlierFault(other, *other.until); });
}

void FindingTracker::pruneResolved(base::Instant now) {
    // Dropping the first finding of an incident changes its ID, so many are dropped at once.
    if (m_resolved.size() > kMaxResolvedFindings) {
        m_resolved.erase(m_resolved.begin(), m_resolved.end() - kMaxResolvedFindings / 2);
    }
    // A finding can fire as late as kMaxConvergenceTime after its start.
    const base::Instant cutoff = now - kIncidentGap - kMaxConvergenceTime;
    const auto isOld = [cutoff](const Finding* finding) {
        return finding->until && *finding->until < cutoff;
    };
    const std::vector<const Finding*> fired = listFired();
    if (std::ranges::none_of(fired, isOld)) {
        return;
    }
    std::set<const Finding*> expired;
    for (const Incident& incident : groupIncidents(fired)) {
        if (std::ranges::all_of(incident.findings, isOld)) {
            expired.insert(incident.findings.begin(), incident.findings.end());
        }
    }
    std::erase_if(m_resolved, [&expired](const Finding& each) { return expired.contains(&each); });
}

void FindingTracker::restore(Finding finding, base::Instant observedUntil) {
    if (finding.id.empty() || !hasRule(finding.cause) || hasId(finding.id)) {
        return;
    }
    finding = withDescription(finding, finding);
    observedUntil = std::max(observedUntil, finding.since);
    if (finding.state == FindingState::Resolved && finding.until) {
        finding.until = observedUntil;
        if (m_resolved.size() < kMaxResolvedFindings) {
            const auto position = std::ranges::find_if(
                m_resolved, [&](const Finding& other) { return other.until > observedUntil; });
            m_resolved.emplace(position, std::move(finding));
        }
        return;
    }
    const Key key(finding.cause, finding.subject);
    if (m_open.size() >= kMaxFindings || m_open.contains(key)) {
        return;
    }
    finding.state = FindingState::Active;
    finding.until.reset();
    finding.explainedBy.clear();
    unmarkEvidenceOutdated(finding);
    OpenFinding& open = m_open[key];
    open.finding = finding;
    open.descriptions.addSample(finding.since, finding);
    open.descriptions.addSample(observedUntil, finding);
    open.presentAt = observedUntil;
    if (finding.isAcknowledged) {
        open.acknowledged = finding;
    }
    m_events.push_back({FindingEvent::Kind::Restored, std::move(finding)});
}

void FindingTracker::acknowledge(const Finding& finding, bool isAcknowledged) {
    if (const auto entry = m_open.find({finding.cause, finding.subject}); entry != m_open.end()) {
        entry->second.acknowledged = isAcknowledged ? std::optional(finding) : std::nullopt;
    }
}

void FindingTracker::interrupt(base::Instant now) {
    m_updatedAt = now;
    for (auto& [key, open] : m_open) {
        if (open.absentFor == base::Duration()) {
            open.gapUntil = now;
        }
    }
}

std::vector<const Finding*> FindingTracker::listFired() const {
    std::vector<const Finding*> fired;
    for (const auto& [key, open] : m_open) {
        if (open.finding.state == FindingState::Active) {
            fired.push_back(&open.finding);
        }
    }
    for (const Finding& finding : m_resolved) {
        fired.push_back(&finding);
    }
    return fired;
}

bool FindingTracker::hasId(std::string_view id) const {
    return std::ranges::count(listFired(), id, &Finding::id) > 0;
}

std::vector<Finding> FindingTracker::findings() const {
    std::vector<Finding> active;
    for (const auto& [key, open] : m_open) {
        if (open.finding.state == FindingState::Active) {
            active.push_back(open.finding);
            if (m_visibility <= Visibility::Returning && !isAccessFault(key.first)) {
                markEvidenceOutdated(active.back());
            }
        }
    }
    std::ranges::stable_sort(active, std::greater(), [](const Finding& finding) {
        return std::pair(finding.severity, isOutage(finding.cause));
    });
    return active;
}

std::vector<std::string> FindingTracker::pendingNodes(base::Instant now) const {
    std::set<std::string> nodes;
    for (const auto& [key, open] : m_open) {
        const Finding& finding = open.finding;
        const bool awaitsSample = open.isMatching && !open.countsEvents;
        const base::Duration maxAge = awaitsSample ? findRule(key.first).maxSampleAge : kSettleTime;
        if (finding.state == FindingState::Pending && finding.severity != Severity::Info &&
            now <= open.presentAt + maxAge) {
            nodes.insert(finding.nodes.begin(), finding.nodes.end());
        }
    }
    return {nodes.begin(), nodes.end()};
}

bool FindingTracker::checkInvariants() const {
    std::set<std::string_view> ids;
    for (const Finding* finding : listFired()) {
        const bool hasValidId = !finding->id.empty() && ids.insert(finding->id).second;
        const bool hasValidEnd = finding->state == FindingState::Resolved
                                     ? finding->until >= finding->since
                                     : !finding->until;
        if (!hasValidId || !hasValidEnd || finding->nodes.size() > kMaxFindingNodes) {
            return false;
        }
    }
    return m_open.size() <= kMaxFindings && m_resolved.size() <= kMaxResolvedFindings;
}

}  // namespace swimscope::diagnosis
