#include "engine/diagnosis/analyzer.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

#include "engine/diagnosis/archive/state_layout.h"
#include "engine/diagnosis/coverage.h"
#include "engine/diagnosis/headline.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/observation_store.h"
#include "engine/diagnosis/rules/finding_tracker.h"
#include "engine/diagnosis/rules/registry.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

Topology classifyTopology(const Partitions& partitions) {
    if (!partitions.isPartitioned()) {
        return Topology::Connected;
    }
    return partitions.areSeparateClusters() ? Topology::SeparateClusters : Topology::Partitioned;
}

}  // namespace

struct Analyzer::Impl {
    ObservationStore store;
    FindingTracker findingTracker;
    Topology topology = Topology::Connected;
    bool dirty = false;
    /// The latest period in which Swimscope could have missed changes. Such a period lasts until
    /// the first poll round is complete, or for as long as no node responds.
    struct {
        base::Instant from = base::Instant::max();
        base::Instant until{};
        bool isOpen = true;
    } coverageGap;
    ClusterStatusRef status;
    std::vector<ProbeRequest> probeRequests;
    std::vector<PoolSummary> pools;
    /// Number of directed links between the live nodes of each pool.
    std::size_t linkCount = 0;
    std::vector<Change> changes;

    void updateCoverageGap(base::Instant now, bool isConnected);
    void updateRingRows();
    std::vector<Finding> collectFindings(const ClusterSnapshot& snapshot,
                                         const Partitions& partitions);
    static void addAddressEvidence(const ClusterSnapshot& snapshot, Finding& finding);
    void evaluate(base::Instant now);
    void collectChanges(base::Instant now, const ClusterStatus& next);
};

void Analyzer::Impl::updateCoverageGap(base::Instant now, bool isConnected) {
    const bool hasCoverage =
        store.cadence.hasCompletedRound() && !store.cadence.isOneShot() && isConnected;
    if (coverageGap.isOpen || !hasCoverage) {
        coverageGap.from = coverageGap.isOpen ? coverageGap.from : now;
        coverageGap.until = now;
    }
    coverageGap.isOpen = !hasCoverage;
}

std::vector<Finding> Analyzer::Impl::collectFindings(const ClusterSnapshot& snapshot,
                                                     const Partitions& partitions) {
    store.suspicions.updateMutualSuspicions(snapshot, store.separation.separatedAt + kRefuteTime);
    const bool wasPartitioned =
        !snapshot.isOneShot() &&
        findingTracker.wasCriticalSince(CauseCode::Partition, snapshot.now() - kLinkRetestTime);
    const Observations observed{snapshot, partitions, store,
                                [&](std::string_view node) {
                                    return findingTracker.suspicionsExplainedUntil(snapshot.now(),
                                                                                   node);
                                },
                                wasPartitioned};
    const Evidence evidence = collectEvidence(observed);
    store.separation.record(snapshot.now(), partitions.isPartitioned(),
                            evidence.connectivity.isSeparated);
    if (!evidence.symptoms.empty()) {
        store.timings.handleFault(snapshot.now());
    }
    pools.clear();
    linkCount = 0;
    for (const Pool& pool : evidence.pools) {
        pools.push_back(pool.summary);
        linkCount += pool.liveCount < 2 ? 0 : pool.liveCount * (pool.liveCount - 1);
    }

    RuleResults results = applyRules(observed, evidence, store.disabledRules);
    probeRequests = std::move(results.probeRequests);
    std::vector<Finding> all = std::move(results.findings);
    for (Finding& finding : all) {
        if (finding.evidence.empty()) {
            addAddressEvidence(snapshot, finding);
        }
    }
    return all;
}

/// Adds the node addresses as evidence to a finding that has none.
void Analyzer::Impl::addAddressEvidence(const ClusterSnapshot& snapshot, Finding& finding) {
    for (const std::string& name : finding.nodes) {
        const auto member = snapshot.matrix().findMember(name);
        if (member && finding.evidence.size() < kMaxEvidenceLines) {
            finding.evidence.push_back(base::phrase("Address of {0}: {1}", name,
                                                    snapshot.status(*member).address().toString()));
        }
    }
}

/// Gives each unhealthy ring instance a row, even if gossip has reaped its node, until the instance
/// is removed from the ring.
void Analyzer::Impl::updateRingRows() {
    for (const std::string& node : store.appStates.takeForgottenRingNodes()) {
        store.matrix.removeMembers({node});
        if (!store.matrix.findMember(node)) {
            store.reachability.remove(node);
            store.tracker.remove(node);
        }
    }
    for (const std::string& node : store.appStates.ringHealth().orphans()) {
        store.matrix.addMember(node);
    }
}

void Analyzer::Impl::evaluate(base::Instant now) {
    store.updateResponders(now);
    const SerfStatusTracker::StatusCounts serfCounts =
        store.appStates.serf().statusCounts([this](const std::string& agent) {
            const auto column = store.matrix.findObserver(agent);
            return column && store.matrix.isResponding(*column);
        });
    for (const auto& entry : serfCounts) {
        store.matrix.addMember(entry.first);
    }
    updateRingRows();
    const base::Instant responseCutoff =
        std::min(store.freshnessCutoff(now), store.viewCutoff(now));
    const bool isSampled = store.cadence.staleBefore() && store.cadence.hasCompletedRound();
    const auto updateVerdicts = [&] {
        store.tracker.evaluate({now, responseCutoff, store.matrix, store.reachability,
                                store.suspicions, store.appStates, serfCounts,
                                !store.cadence.isOneShot(), store.cadence.hasCompletedRound(),
                                store.self, topology, isSampled});
    };
    updateVerdicts();
    std::optional<ClusterSnapshot> current(std::in_place, now, store.matrix, store.tracker,
                                           store.reachability, store.cadence);
    std::optional<Partitions> groups(std::in_place, *current);
    // The verdicts and the partition state depend on each other, so recompute the verdicts if a
    // partition has begun or ended. One more pass is enough, because a partition changes only which
    // verdicts are marked as disputed.
    if (const Topology found = classifyTopology(*groups); found != topology) {
        topology = found;
        updateVerdicts();
        current.emplace(now, store.matrix, store.tracker, store.reachability, store.cadence);
        groups.emplace(*current);
    }
    const ClusterSnapshot& snapshot = *current;
    const Partitions& partitions = *groups;
    std::vector<Finding> findings = collectFindings(snapshot, partitions);
    const std::optional<base::Instant> connectionLostSince = store.connectionLostSince(now);
    updateCoverageGap(now, !connectionLostSince);
    for (Finding& finding : findings) {
        finding.since = finding.since == base::Instant{} ? now : finding.since;
        finding.isStartTimeEstimated =
            finding.isStartTimeEstimated ||
            (finding.since >= coverageGap.from && finding.since <= coverageGap.until);
    }
    findingTracker.update(now, std::move(findings));
    addProbeRequests(snapshot, findingTracker.heldFindings(), probeRequests);

    auto next = std::make_shared<ClusterStatus>();
    next->at = now;
    next->connectionLostSince = connectionLostSince;
    next->isPaused = store.isPaused;
    next->members = store.tracker.members();
    next->counts = store.tracker.memberIndex().counts;
    if (partitions.isPartitioned()) {
        for (const auto& group : partitions.groups()) {
            next->partitions.push_back(snapshot.responderNames(group));
        }
    }
    next->findings = findingTracker.findings();
    next->probeRequests = std::move(probeRequests);
    next->pools = std::move(pools);
    next->resolvedFindings = findingTracker.resolvedFindings();
    next->unreachableAddresses = store.unreachableAddresses(now);
    next->undecidedUntil = snapshot.recheckTime();
    store.matrix.computeSummaries();
    next->matrix = store.matrix;
    next->skippedNodeCount = store.cadence.skippedCount();
    next->failedPollCount = countFailedPolls(*next, store);
    next->checks = listChecks(*next, store, store.links.coverage(linkCount));
    next->headline = makeHeadline(*next);
    collectChanges(now, *next);
    status = std::move(next);
    store.pruneStaleState(now);
}

void Analyzer::Impl::collectChanges(base::Instant now, const ClusterStatus& next) {
    const auto add = [this](std::vector<Change> newChanges) {
        std::move(newChanges.begin(), newChanges.end(), std::back_inserter(changes));
    };
    add(store.tracker.takeChanges());
    add(findingTracker.takeChanges());
    const bool wasDisconnected = status && status->connectionLostSince;
    if (next.connectionLostSince && !wasDisconnected) {
        changes.push_back({Change::Kind::ConnectionLost,
                           *next.connectionLostSince,
                           {},
                           Severity::Critical,
                           base::phrase("Connection lost: no node is responding")});
    } else if (!next.connectionLostSince && wasDisconnected) {
        changes.push_back({Change::Kind::ConnectionRestored,
                           now,
                           {},
                           Severity::Info,
                           base::phrase("Connection restored")});
    }
}

Analyzer::Analyzer() : m_impl(std::make_unique<Impl>()) {}
Analyzer::~Analyzer() = default;

bool Analyzer::apply(base::Instant now, const Input& input) {
    m_impl->coverageGap.from = std::min(m_impl->coverageGap.from, now);
    if (m_impl->status && std::holds_alternative<SystemResumed>(input)) {
        // A separation that was active before the gap may have lasted until its end.
        SeparationHistory& history = m_impl->store.separation;
        history.record(now, history.viewsDivergedAt == m_impl->status->at,
                       history.separatedAt == m_impl->status->at);
    }
    m_impl->dirty |= m_impl->store.apply(now, input);
    return m_impl->dirty;
}

ClusterStatusRef Analyzer::evaluate(base::Instant now) {
    const bool due = !m_impl->status || now >= m_impl->status->at + kReevaluateInterval;
    if (m_impl->dirty || due) {
        m_impl->dirty = false;
        m_impl->evaluate(now);
    }
    return m_impl->status;
}

std::vector<Change> Analyzer::takeChanges() {
    return std::exchange(m_impl->changes, {});
}

std::vector<SuspectedNode> Analyzer::takeSuspicionChanges() {
    std::vector<SuspectedNode> all;
    for (std::string& node : m_impl->store.suspicions.takeChangedNodes()) {
        std::vector<SuspicionRecord> open = m_impl->store.suspicions.openSuspicions(node);
        all.push_back({std::move(node), std::move(open)});
    }
    return all;
}

std::vector<SavedMember> Analyzer::saveMembers() const {
    const auto wall = [this](base::Instant instant) { return m_impl->store.toWallTime(instant); };
    std::vector<SavedMember> all;
    for (const MemberStatus& member : m_impl->store.tracker.members()) {
        if (!member.isSwimscopeNode() && !(member.isAcknowledged() && member.reapedSince())) {
            all.push_back({std::string(member.name()), member.address(), member.verdict(),
                           wall(member.verdictSince()),
                           wall(member.lastResponseTime().value_or(member.verdictSince())),
                           member.isStartTimeEstimated()});
        }
    }
    return all;
}

bool Analyzer::isUdpUnavailable() const {
    return m_impl->store.reachability.isUdpUnavailable();
}

base::Bytes Analyzer::saveState() const {
    return Archive::save(*m_impl);
}

base::Status Analyzer::loadState(base::BytesView state) {
    auto loaded = std::make_unique<Impl>();
    switch (Archive::load(state, *loaded)) {
        case Archive::LoadResult::OtherLayout:
            return base::Error{
                base::phrase("Cannot load the analyzer state: it was saved by another version")};
        case Archive::LoadResult::Malformed:
            return base::Error{base::phrase("Cannot load the analyzer state: the data is damaged")};
        case Archive::LoadResult::Loaded:
            break;
    }
    m_impl = std::move(loaded);
    return {};
}

}  // namespace swimscope::diagnosis
