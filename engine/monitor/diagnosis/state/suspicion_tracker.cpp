#include "engine/monitor/diagnosis/state/suspicion_tracker.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/monitor/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

bool isSuspectOrDead(wire::NodeState state) {
    return state == wire::NodeState::Suspect || state == wire::NodeState::Dead;
}

bool overlapsAny(const std::vector<Absence>& periods, base::Instant at) {
    return std::any_of(periods.begin(), periods.end(), [at](const Absence& period) {
        return period.from <= at + kOrderingTolerance && at <= period.until + kOrderingTolerance;
    });
}

/// Returns true if the node was down around `at`, so suspecting it was correct.
bool wasDown(const MemberStatus& status, base::Instant at) {
    return overlapsAny(status.history()->absences, at);
}

}  // namespace

Phrase formatEvidence(const SuspicionRecord& suspicion, const std::string& self) {
    Phrase summary;
    if (suspicion.dead) {
        summary = phrase("Declared dead by {0} at incarnation {1}", suspicion.suspecter,
                         suspicion.incarnation);
    } else {
        summary = phrase("Suspected by {0} at incarnation {1}", suspicion.suspecter,
                         suspicion.incarnation);
    }
    if (!self.empty() && suspicion.suspecter == self) {
        return phrase("{0} (raised by the local node)", summary);
    }
    switch (suspicion.source) {
        case SuspicionSource::Direct:
            return phrase("{0} (received directly from that node)", summary);
        case SuspicionSource::Relayed:
            if (suspicion.sender == self) {
                return phrase("{0} (received by the local node)", summary);
            }
            return phrase("{0} (relayed by {1})", summary, suspicion.sender);
        case SuspicionSource::PushPull:
            break;
    }
    return phrase("{0} (learned from another node through push/pull)", summary);
}

SuspicionTracker::TargetState* SuspicionTracker::findOrAddTarget(std::string_view target) {
    const auto known = m_targets.find(target);
    if (known != m_targets.end()) {
        return &known->second;
    }
    if (m_targets.size() >= kMaxSuspectedNodes) {
        const auto closed = std::find_if(m_targets.begin(), m_targets.end(),
                                         [](const auto& entry) { return !entry.second.open; });
        if (closed == m_targets.end()) {
            return nullptr;
        }
        m_changed.erase(closed->first);
        m_targets.erase(closed);
    }
    return &m_targets[std::string(target)];
}

void SuspicionTracker::beginSuspicion(std::string_view target, TargetState& entry,
                                      std::uint32_t incarnation) {
    if (!entry.open || incarnation > entry.incarnation) {
        m_changed.emplace(target);
        entry.first.reset();
        entry.isStartTimeUnknown = false;
        entry.deadAt.reset();
    }
    entry.open = true;
    entry.incarnation = std::max(entry.incarnation, incarnation);
}

bool SuspicionTracker::handleAlive(std::string_view target, std::uint32_t incarnation) {
    const auto known = m_targets.find(target);
    if (known == m_targets.end() || incarnation <= known->second.incarnation) {
        return false;
    }
    const bool wasOpen = known->second.open;
    closeAsRefuted(known->first, known->second);
    known->second.incarnation = incarnation;
    return wasOpen;
}

void SuspicionTracker::endSuspicion(const std::string& target, TargetState& entry) {
    if (entry.open) {
        entry.open = false;
        m_changed.insert(target);
    }
}

void SuspicionTracker::closeAsRefuted(const std::string& target, TargetState& entry) {
    if (entry.open && entry.first) {
        if (entry.refuted.size() >= kMaxRefutations) {
            entry.refuted.erase(entry.refuted.begin());
        }
        entry.refuted.push_back(*entry.first);
    }
    endSuspicion(target, entry);
}

void SuspicionTracker::handleGossip(base::Instant now, const poller::GossipReceived& gossip) {
    if (gossip.kind == poller::GossipKind::Alive) {
        handleAlive(gossip.node, gossip.incarnation);
        return;
    }
    const bool dead = gossip.kind == poller::GossipKind::Dead;
    TargetState* entry =
        gossip.kind == poller::GossipKind::User ? nullptr : findOrAddTarget(gossip.node);
    if (entry && dead && gossip.from == gossip.node) {
        entry->leftAt = now;
        return;
    }
    if (!entry || gossip.incarnation < entry->incarnation) {
        return;
    }
    SuspicionSource source = SuspicionSource::Relayed;
    const bool suspectsDeadNode = !dead && entry->open && entry->deadAt;
    if (gossip.from == gossip.node || suspectsDeadNode) {
        source = SuspicionSource::PushPull;
    } else if (gossip.from == gossip.sender) {
        source = SuspicionSource::Direct;
    }
    beginSuspicion(gossip.node, *entry, gossip.incarnation);
    if (dead && !entry->deadAt) {
        entry->deadAt = now;
    }
    entry->lastGossipAt = now;
    // Decide which node raised the suspicion first. If a node's member list showed the suspicion
    // well before this gossip arrived, keep that node as the origin. The gossip is less reliable,
    // because a node that learns of a suspicion through a push/pull gossips it under its own name.
    const bool wasListedRecently =
        entry->first && !entry->first->fromGossip && now <= entry->first->at + kGossipDelay;
    const bool isOrigin =
        !entry->first || (wasListedRecently && source != SuspicionSource::PushPull);
    if (isOrigin && !entry->isStartTimeUnknown) {
        entry->first = FirstSuspicion{gossip.from, now, /*fromGossip=*/true};
    }
    for (SuspicionRecord& known : entry->suspicions) {
        if (known.suspecter == gossip.from && known.incarnation == gossip.incarnation) {
            if ((dead && !known.dead) || source < known.source) {
                m_changed.insert(gossip.node);
            }
            if (dead) {
                known.dead = true;
            }
            known.source = std::min(known.source, source);
            return;
        }
    }
    if (entry->suspicions.size() >= kMaxSuspicionsPerNode) {
        entry->suspicions.erase(entry->suspicions.begin());
    }
    m_changed.insert(gossip.node);
    entry->suspicions.push_back(
        {gossip.from, gossip.incarnation, source, dead, gossip.sender, now});
}

void SuspicionTracker::handleView(const ViewMatrix& matrix, const poller::MemberView& view) {
    const std::optional<std::size_t> column = matrix.findObserver(view.observer);
    if (!column) {
        return;
    }
    for (const poller::ViewRow& row : view.rows) {
        if (!isSuspectOrDead(row.state)) {
            continue;
        }
        TargetState* entry = findOrAddTarget(row.name());
        const auto member = matrix.findMember(row.name());
        if (!entry || !member || row.incarnation < entry->incarnation) {
            continue;
        }
        beginSuspicion(row.name(), *entry, row.incarnation);
        if (row.state == wire::NodeState::Dead && !entry->deadAt) {
            entry->deadAt = view.receivedAt;
        }
        const bool hasChanged = matrix.hasEntryChanged(*member, *column);
        if (!entry->first && !entry->isStartTimeUnknown) {
            entry->isStartTimeUnknown = !hasChanged;
            if (hasChanged) {
                entry->first = FirstSuspicion{view.observer, view.receivedAt, /*fromGossip=*/false};
            }
        }
    }
    for (auto& [target, entry] : m_targets) {
        const auto member = matrix.findMember(target);
        if (member) {
            entry.listed = true;
            // Only a member list that reports the target alive can end the suspicion, so skip the
            // check for all other lists.
            const poller::ViewRow* reported = entry.open ? view.find(target) : nullptr;
            if (reported && reported->state == wire::NodeState::Alive &&
                reported->incarnation > entry.incarnation) {
                closeIfAlive(matrix, *member, target, entry);
            } else if (reported && reported->state == wire::NodeState::Alive) {
                withdrawSuspicions(matrix, target, entry, view.observer, view.requestedAt);
            }
        } else if (entry.listed) {
            // All nodes have reaped the suspected node. Reset the recorded incarnation, because the
            // next node with this name starts at incarnation 1.
            entry.listed = false;
            endSuspicion(target, entry);
            entry.incarnation = 0;
        }
    }
}

void SuspicionTracker::removeSuspecter(const ViewMatrix& matrix, std::string_view suspecter) {
    for (auto& [target, entry] : m_targets) {
        withdrawSuspicions(matrix, target, entry, suspecter, base::Instant::max());
    }
}

void SuspicionTracker::prune(const PruneCriteria& criteria) {
    for (auto target = m_targets.begin(); target != m_targets.end();) {
        if (criteria.matches(target->first, target->second.lastGossipAt)) {
            endSuspicion(target->first, target->second);
            target = m_targets.erase(target);
        } else {
            ++target;
        }
    }
}

void SuspicionTracker::withdrawSuspicions(const ViewMatrix& matrix, const std::string& target,
                                          TargetState& entry, std::string_view suspecter,
                                          base::Instant until) {
    const auto withdrawn = std::erase_if(entry.suspicions, [&](const SuspicionRecord& item) {
        return item.suspecter == suspecter && item.at < until;
    });
    if (withdrawn == 0) {
        return;
    }
    m_changed.insert(target);
    const auto member = matrix.findMember(target);
    bool isOpen = !entry.suspicions.empty();
    for (std::size_t column = 0; member && column < matrix.observers().size(); ++column) {
        const poller::ViewRow* row = matrix.row(*member, column);
        if (row && isSuspectOrDead(row->state) && row->incarnation >= entry.incarnation) {
            isOpen = true;
        }
    }
    if (!isOpen) {
        endSuspicion(target, entry);
    }
}

void SuspicionTracker::closeIfAlive(const ViewMatrix& matrix, std::size_t member,
                                    const std::string& target, TargetState& entry) {
    std::size_t alive = 0;
    std::uint32_t newest = 0;
    for (std::size_t column = 0; column < matrix.observers().size(); ++column) {
        const poller::ViewRow* row = matrix.row(member, column);
        if (row && row->state == wire::NodeState::Alive && row->incarnation > entry.incarnation) {
            newest = std::max(newest, row->incarnation);
            ++alive;
        }
    }
    if (2 * alive >= matrix.observers().size()) {
        closeAsRefuted(target, entry);
        entry.incarnation = newest;
    }
}

std::vector<std::string_view> SuspicionTracker::trackedNodes() const {
    std::vector<std::string_view> all;
    for (const auto& entry : m_targets) {
        all.emplace_back(entry.first);
    }
    return all;
}

std::optional<FirstSuspicion> SuspicionTracker::firstSuspicion(std::string_view node) const {
    const auto known = m_targets.find(node);
    if (known == m_targets.end() || !known->second.open) {
        return std::nullopt;
    }
    return known->second.first;
}

std::optional<base::Instant> SuspicionTracker::findLastLeave(std::string_view node) const {
    const auto entry = m_targets.find(node);
    return entry == m_targets.end() ? std::nullopt : entry->second.leftAt;
}

base::Instant SuspicionTracker::findFailureStart(std::string_view node, Verdict verdict,
                                                 const Reachability* reach) const {
    const bool hasFailed = verdict == Verdict::Suspect || verdict == Verdict::Dead;
    if (!hasFailed || !reach) {
        return base::Instant::min();
    }
    const auto known = m_targets.find(node);
    if (known == m_targets.end() || !known->second.deadAt) {
        return base::Instant::min();
    }
    const std::optional<base::Instant> respondedAt = reach->lastResponseTime();
    return respondedAt > known->second.deadAt ? *respondedAt : base::Instant::min();
}

void SuspicionTracker::discardOutlivedSuspicions(const ClusterSnapshot& snapshot) {
    for (auto& [target, entry] : m_targets) {
        const auto member = entry.open ? snapshot.matrix().findMember(target) : std::nullopt;
        if (!member) {
            continue;
        }
        const base::Instant start = findFailureStart(target, snapshot.verdict(*member),
                                                     snapshot.reachability().find(target));
        const auto isOutlived = [start](const SuspicionRecord& item) { return item.at < start; };
        if (std::erase_if(entry.suspicions, isOutlived) > 0) {
            m_changed.insert(target);
        }
    }
}

std::vector<std::string> SuspicionTracker::suspectedBy(std::string_view node,
                                                       base::Instant from) const {
    std::vector<std::string> names;
    const auto known = m_targets.find(node);
    if (known == m_targets.end() || !known->second.open) {
        return names;
    }
    for (const SuspicionRecord& suspicion : known->second.suspicions) {
        if (suspicion.incarnation == known->second.incarnation && suspicion.at >= from) {
            names.push_back(suspicion.suspecter);
        }
    }
    return names;
}

std::vector<SuspicionRecord> SuspicionTracker::openSuspicions(std::string_view node) const {
    std::vector<SuspicionRecord> result;
    const auto known = m_targets.find(node);
    if (known == m_targets.end() || !known->second.open) {
        return result;
    }
    const auto& all = known->second.suspicions;
    std::copy_if(
        all.begin(), all.end(), std::back_inserter(result),
        [&](const SuspicionRecord& item) { return item.incarnation == known->second.incarnation; });
    std::stable_sort(
        result.begin(), result.end(),
        [](const SuspicionRecord& a, const SuspicionRecord& b) { return a.source < b.source; });
    return result;
}

std::vector<std::string> SuspicionTracker::takeChangedNodes() {
    const auto changed = std::exchange(m_changed, {});
    return {changed.begin(), changed.end()};
}

bool SuspicionTracker::isSuspectedInGossip(const ClusterSnapshot& snapshot,
                                           std::string_view target) const {
    const auto known = m_targets.find(target);
    if (known == m_targets.end()) {
        return false;
    }
    const TargetState& entry = known->second;
    if (!entry.open || entry.suspicions.empty() ||
        snapshot.now() > entry.lastGossipAt + kMaxSuspicionAge) {
        return false;
    }
    if (!snapshot.matrix().findMember(target)) {
        return true;
    }
    // Ignore the gossiped suspicion if most member lists were fetched after it had time to spread.
    // Those lists are more recent evidence.
    std::size_t later = 0;
    for (std::size_t responder = 0; responder < snapshot.responderCount(); ++responder) {
        const base::Instant propagatedAt = entry.lastGossipAt + snapshot.gossipPropagationTime();
        if (snapshot.view(responder).requestedAt > propagatedAt) {
            ++later;
        }
    }
    return 2 * later <= snapshot.responderCount();
}

std::string SuspicionTracker::firstSuspecter(const ClusterSnapshot& snapshot,
                                             std::size_t member) const {
    if (const auto first = firstSuspicion(snapshot.memberName(member))) {
        return first->suspecter;
    }
    const Tally tally = snapshot.matrix().tally(member);
    if (tally.suspect + tally.dead != 1) {
        return {};
    }
    const ObserversByState sides = snapshot.observersByState(member);
    return snapshot.responderName(sides.dead.empty() ? sides.suspect.front() : sides.dead.front());
}

std::set<std::string> SuspicionTracker::refutedSuspicionOrigins(std::string_view target) const {
    std::set<std::string> names;
    if (const auto known = m_targets.find(target); known != m_targets.end()) {
        for (const FirstSuspicion& suspicion : known->second.refuted) {
            names.insert(suspicion.suspecter);
        }
    }
    return names;
}

void SuspicionTracker::updateMutualSuspicions(const ClusterSnapshot& snapshot, base::Instant from) {
    // Broken links can separate the views for a moment, which must not end an established pattern.
    const base::Instant start =
        std::max(m_mutuallySuspectedNodes.empty() ? from : base::Instant::min(),
                 snapshot.now() - kMutualWindow);
    std::vector<std::string> targets;
    std::map<std::string_view, std::size_t> involvement;
    std::size_t suspicionCount = 0;
    std::size_t maxInvolved = 0;
    for (const std::size_t member : snapshot.nontrivialRows()) {
        const auto known = m_targets.find(snapshot.memberName(member));
        if (known == m_targets.end() || !snapshot.isResponding(member)) {
            continue;
        }
        bool isRecent = false;
        for (const FirstSuspicion& suspicion : known->second.refuted) {
            if (suspicion.at > start && !wasDown(snapshot.status(member), suspicion.at)) {
                isRecent = true;
                ++suspicionCount;
                maxInvolved = std::max(
                    {maxInvolved, ++involvement[known->first], ++involvement[suspicion.suspecter]});
            }
        }
        if (isRecent) {
            targets.push_back(known->first);
        }
    }
    // Nodes count as suspecting each other if there are many false suspicions and no single node is
    // involved in most of them. In simulations, a faulty node is involved in at least 60%. Once
    // that is detected, looser thresholds apply (hysteresis).
    const bool mutual =
        m_mutuallySuspectedNodes.empty()
            ? suspicionCount >= kMinMutualSuspicions && 9 * maxInvolved <= 5 * suspicionCount
            : 2 * suspicionCount >= kMinMutualSuspicions && 3 * maxInvolved <= 2 * suspicionCount;
    // A rolling restart also causes many suspicions, but only one per node. To exclude that case,
    // require an average of at least 1.5 suspicions per suspected node.
    const bool isRepeated = 2 * suspicionCount >= 3 * targets.size();
    if (!mutual || !isRepeated || targets.size() < kMinMutualTargets) {
        targets.clear();
    }
    m_mutuallySuspectedNodes = std::move(targets);
}

}  // namespace swimscope::diagnosis
