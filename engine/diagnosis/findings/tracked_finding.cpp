#include "engine/diagnosis/findings/tracked_finding.h"

#include <algorithm>
#include <utility>

#include "engine/diagnosis/findings/match_summary.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/rules/registry.h"

namespace swimscope::diagnosis {

namespace {

bool canGroupNodes(const Finding& finding) {
    return isAboutSingleNodes(finding) || findRule(finding.cause).groupTitle;
}

void copyDescription(Finding from, Finding& to) {
    to.cause = from.cause;
    to.severity = from.severity;
    to.relatedCauses = std::move(from.relatedCauses);
    to.subject = std::move(from.subject);
    to.text = std::move(from.text);
    to.evidence = std::move(from.evidence);
    to.candidates = std::move(from.candidates);
    to.advice = std::move(from.advice);
    to.advisesRemoval = from.advisesRemoval;
    to.links = std::move(from.links);
    to.nodes = std::move(from.nodes);
    to.nodes.resize(std::min(to.nodes.size(), kMaxFindingNodes));
}

}  // namespace

void TrackedFinding::describe(Match summary) {
    culprits = {summary.finding.nodes.begin(), summary.finding.nodes.end()};
    involved = {summary.involved.begin(), summary.involved.end()};
    for (const std::string& node : culprits) {
        if (allCulprits.size() < kMaxFindingNodes) {
            allCulprits.insert(node);
        }
    }
    symptoms = summary.symptoms;
    copyDescription(std::move(summary.finding), finding);
    limitEvidence();
    const bool isPrompt = findRule(finding.cause).detection == Detection::Prompt;
    finding.startMargin = isPrompt ? promptStartMargin : sampledStartMargin;
}

void TrackedFinding::updateAcknowledgment(bool areCulpritsAcknowledged) {
    const auto isKnown = [this](const std::string& node) {
        return std::ranges::count(acknowledged->nodes, node) > 0;
    };
    const bool isSameCause = acknowledged && acknowledged->cause == finding.cause;
    const bool isUnchanged = isSameCause && acknowledged->severity >= finding.severity &&
                             std::ranges::all_of(finding.nodes, isKnown);
    if (areCulpritsAcknowledged || !isUnchanged) {
        acknowledged.reset();
    }
    finding.isAcknowledged = areCulpritsAcknowledged || isUnchanged;
}

void TrackedFinding::limitEvidence() {
    std::vector<base::Phrase>& lines = finding.evidence;
    // The lines about single nodes of a group repeat each other, so their number is of no interest.
    if (culprits.size() > 1 && canGroupNodes(finding)) {
        lines.resize(std::min(lines.size(), kMaxGroupEvidenceLines));
    } else if (const std::size_t count = lines.size(); count > kMaxEvidenceLines) {
        lines.resize(kMaxEvidenceLines - 1);
        lines.push_back(phrase("and {0} more", count - lines.size()));
    }
}

void TrackedFinding::revise(base::Instant now, Match summary) {
    const Finding& next = summary.finding;
    const bool isSameCause = finding.state == FindingState::Active && next.cause == finding.cause &&
                             isClusterWide(next) == isClusterWide(finding);
    if (!isSameCause) {
        addStage(finding.stages.empty() ? finding.since : now, next.text);
    } else if (next.text != finding.text && !isUnexplained(next)) {
        // The nodes of one fault are identified one after another, which is a single stage.
        const base::Duration window = canGroupNodes(next) ? kGroupingWindow : kMinStageTime;
        FindingStage& last = finding.stages.back();
        if (last.text == finding.text && now < finding.since + last.offset + window) {
            last.text = next.text;
        } else {
            addStage(now, next.text);
        }
    }
    // The impact of a symptom is an estimate, which its cause corrects sooner.
    if (isUnexplained(finding) && !isUnexplained(next)) {
        holdTime = kSettleTime;
    }
    causes.insert(next.cause);
    finding.episodes.back().duration.reset();
    finding.state = FindingState::Active;
    finding.until.reset();
    finding.endMargin = {};
    matchedAt = now;
    presentAt = std::max(presentAt, summary.lastEventAt.value_or(now));
    troubleAt = std::max(troubleAt, presentAt);
    hasSettled = now >= troubleAt + kSettleTime;
    isUnconfirmed = false;
    describe(std::move(summary));
}

void TrackedFinding::updatePeak(base::Instant now) {
    Match description{finding, {involved.begin(), involved.end()}, symptoms};
    peak.update(now, std::move(description), /*isPresent=*/!hasSettled);
}

void TrackedFinding::holdSeverity(base::Instant now) {
    if (finding.severity < heldSeverity && now < heldSince + holdTime) {
        finding.severity = heldSeverity;
        return;
    }
    heldSeverity = finding.severity;
    heldSince = now;
    holdTime = heldSeverity == Severity::Critical ? kMinCriticalTime : kSettleTime;
}

void TrackedFinding::beginEpisode(base::Instant at) {
    std::vector<FindingEpisode>& episodes = finding.episodes;
    if (!episodes.empty()) {
        ++finding.occurrences;
    }
    if (episodes.size() >= kMaxFindingEpisodes) {
        episodes.erase(episodes.begin());
    }
    episodes.push_back({at - finding.since});
    presentAt = at;
}

std::optional<base::Instant> TrackedFinding::findLastEpisodeEnd() const {
    std::optional<base::Instant> end;
    for (const FindingEpisode& episode : finding.episodes) {
        if (episode.duration) {
            end = finding.since + episode.offset + *episode.duration;
        }
    }
    return end;
}

void TrackedFinding::endEpisode() {
    FindingEpisode& episode = finding.episodes.back();
    episode.duration = presentAt - finding.since - episode.offset;
    peak.endStage();
    Match description = peak.description();
    description.involved.insert(description.involved.end(), involved.begin(), involved.end());
    describe(std::move(description));
    finding.advisesRemoval = false;
    finding.candidates.clear();
}

void TrackedFinding::beginRecovery(base::Phrase stage) {
    endEpisode();
    finding.state = FindingState::Recovering;
    finding.advice = {};
    addStage(presentAt, std::move(stage));
}

void TrackedFinding::resolve(base::Phrase stage, base::Instant observedSince) {
    endEpisode();
    addStage(troubleAt, std::move(stage));
    finding.state = FindingState::Resolved;
    finding.until = std::max(troubleAt, finding.since + finding.stages.back().offset);
    if (isUnconfirmed) {
        finding.endMargin = std::max(observedSince - *finding.until, base::Duration(1));
    }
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

void TrackedFinding::trackEffects(base::Instant now, NodeCondition worst) {
    if (hasSettled) {
        return;
    }
    if (worst < NodeCondition::Disputed) {
        hasSettled = now >= troubleAt + kSettleTime;
        return;
    }
    const bool hasOutlastedGap = finding.state == FindingState::Recovering &&
                                 worst == NodeCondition::Disputed &&
                                 now < troubleAt + kSeparationEcho;
    if (!isUnconfirmed || hasOutlastedGap) {
        isUnconfirmed = false;
        troubleAt = now;
    }
}

void TrackedFinding::interrupt() {
    const bool isOver = finding.state != FindingState::Active && hasSettled;
    if (!isOver) {
        isUnconfirmed = true;
    }
}

void TrackedFinding::saveProgress(base::Instant now) {
    const auto toOffset = [&](base::Instant time) {
        return time == now ? std::nullopt : std::optional(time - finding.since);
    };
    FindingProgress progress;
    progress.matchedAt = toOffset(matchedAt);
    progress.presentAt = toOffset(presentAt);
    progress.troubleAt = toOffset(troubleAt);
    progress.hasSettled = hasSettled;
    progress.isUnconfirmed = isUnconfirmed;
    progress.causes.assign(causes.begin(), causes.end());
    progress.allCulprits.assign(allCulprits.begin(), allCulprits.end());
    peak.save(finding.since, now, progress);
    if (progress != *finding.progress) {
        finding.progress = std::move(progress);
    }
}

void TrackedFinding::restoreProgress(base::Instant observedUntil) {
    const FindingProgress& progress = *finding.progress;
    const base::Duration age = observedUntil - finding.since;
    const base::Duration episodeOffset = finding.episodes.back().offset;
    const auto toInstant = [&](std::optional<base::Duration> offset) {
        return finding.since + std::clamp(offset.value_or(age), episodeOffset, age);
    };
    matchedAt = toInstant(progress.matchedAt);
    presentAt = finding.state == FindingState::Active ? toInstant(progress.presentAt)
                                                      : *findLastEpisodeEnd();
    troubleAt = std::max(presentAt, toInstant(progress.troubleAt));
    hasSettled = progress.hasSettled;
    isUnconfirmed = progress.isUnconfirmed;
    causes = {progress.causes.begin(), progress.causes.end()};
    causes.insert(finding.cause);
    for (const std::string& node : progress.allCulprits) {
        if (allCulprits.size() < kMaxFindingNodes) {
            allCulprits.insert(node);
        }
    }
    peak.restore(progress, age);
    if (peak.isEmpty()) {
        updatePeak(finding.since + episodeOffset);
        peak.extend(presentAt);
        peak.endStage();
    }
}

bool isOutage(const Finding& finding) {
    return findRule(finding.cause).kind == RuleKind::Outage;
}

bool isAccessFault(const Finding& finding) {
    return findRule(finding.cause).kind == RuleKind::Access;
}

bool isUnexplained(const Finding& finding) {
    return isSymptom(finding.cause) && !isClusterWide(finding);
}

}  // namespace swimscope::diagnosis
