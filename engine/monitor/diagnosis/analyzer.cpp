#include "engine/monitor/diagnosis/analyzer.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <set>
#include <utility>

#include "engine/monitor/diagnosis/findings/finding_tracker.h"
#include "engine/monitor/diagnosis/findings/incident.h"
#include "engine/monitor/diagnosis/findings/match_filter.h"
#include "engine/monitor/diagnosis/findings/node_label.h"
#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/rules/registry.h"
#include "engine/monitor/diagnosis/state/observation_store.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/monitor/diagnosis/status/udp_testing.h"
#include "engine/monitor/diagnosis/summary/coverage.h"
#include "engine/monitor/diagnosis/summary/headline.h"
#include "engine/monitor/poller/fetch/view_budget.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

Topology classifyTopology(const Partitions& partitions) {
    if (!partitions.isPartitioned()) {
        return {};
    }
    if (partitions.areSeparateClusters()) {
        return {Topology::Kind::SeparateClusters};
    }
    return {Topology::Kind::Partitioned, partitions.groups()[1].size()};
}

/// Returns the value of ClusterStatus::partitions.
NodeGroups listPartitionGroups(const Observations& observed, const Evidence& evidence) {
    if (evidence.cluster.hasAny({Fact::GroupsCutOff, Fact::GroupsBridged, Fact::GroupsDisjoint})) {
        return evidence.connectivity.groups;
    }
    NodeGroups groups;
    if (observed.partitions.isPartitioned()) {
        for (const auto& group : observed.partitions.groups()) {
            groups.push_back(observed.snapshot.responderNames(group));
        }
    }
    return groups;
}

/// States which culprits only the history knows. If their absence is the whole finding, the advice
/// to restart or remove them is replaced, because the cluster may have been rebuilt without them.
void addHistoryEvidence(const ClusterSnapshot& snapshot, Finding& finding) {
    std::vector<std::string> names;
    for (const std::string& name : finding.nodes) {
        const MemberStatus* culprit = findStatus(snapshot, name);
        if (culprit && culprit->isOnlyInHistory()) {
            names.push_back(name);
        }
    }
    if (names.empty()) {
        return;
    }
    finding.evidence.insert(
        finding.evidence.begin(),
        base::phrase("Known only from the history, and not to any responding node: {0}",
                     formatList(names)));
    if (names.size() == finding.nodes.size() &&
        (finding.cause == CauseCode::Dead || isSymptom(finding.cause))) {
        finding.advice = base::phrase(
            "Check whether {0} should be running. If not, right-click its row and select Forget.",
            formatList(names));
        finding.advisesRemoval = false;
    }
}

/// Discards the late updates to and from nodes with a symptom, because their fault explains the
/// delay.
void discardExplainedLags(const Evidence& evidence, GossipLagTracker& tracker) {
    std::set<std::string_view> faulty;
    for (const Symptom& symptom : evidence.symptoms) {
        faulty.insert(symptom.node);
        tracker.lags.erase(symptom.node);
    }
    for (auto& [name, lag] : tracker.lags) {
        if (lag.missing && faulty.contains(lag.missing->member)) {
            lag.missing.reset();
        }
    }
}

}  // namespace

struct Analyzer::Impl {
    Impl(const ProductList& products, std::string_view app) : application(app), store(products) {}

    const std::string application;
    poller::ViewBudget stateBudget{kMaxRetainedStateBytes};
    ObservationStore store;
    Conclusions conclusions;
    FindingTracker findingTracker;
    Topology topology;
    bool dirty = false;
    ObservationPeriods periods;
    ClusterStatusRef status;
    std::vector<ProbeRequest> probeRequests;
    /// Number of directed links between the live nodes of each pool.
    std::size_t linkCount = 0;
    std::vector<Change> changes;

    void updatePeriods(base::Instant now, std::optional<base::Instant> connectionLostSince);
    void recordReplacement(base::Instant now, const NodeEvidence& node);
    void recordCrash(base::Instant now, const MemberStatus& former, const std::string& successor);
    void pruneCrashes(base::Instant now);
    void updateFindings(const Observations& observed, const Evidence& evidence, bool isConnected,
                        ClusterStatus& next);
    void summarizeEvidence(const Evidence& evidence, ClusterStatus& next);
    /// Invalidates NodeEvidence::successor in `evidence`, which may refer to the old conclusions.
    void updateConclusions(base::Instant now, const Partitions& partitions,
                           const Evidence& evidence);
    /// Applies the inputs that concern the findings, the conclusions or the time between two
    /// evaluations.
    void applyToHistory(base::Instant now, const Input& input);
    void acknowledgeIncident(const Acknowledged& change);
    static void addAddressEvidence(const ClusterSnapshot& snapshot, Finding& finding);
    void compareStates(ClusterStatus& next);
    void evaluate(base::Instant now);
    void completeStatus(const ClusterSnapshot& snapshot, ClusterStatus& next);
    void collectChanges(base::Instant now, const ClusterStatus& next);
};

void Analyzer::Impl::updatePeriods(base::Instant now,
                                   std::optional<base::Instant> connectionLostSince) {
    if (connectionLostSince) {
        periods.recordGap(*connectionLostSince, now);
    } else if (store.cadence.isOneShot()) {
        periods.recordGap(status ? status->at : now, now);
    } else if (store.cadence.hasCompletedRound() && store.firstResponseAt) {
        periods.recordObserved(now);
    }
}

void Analyzer::Impl::updateFindings(const Observations& observed, const Evidence& evidence,
                                    bool isConnected, ClusterStatus& next) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    const base::Instant now = snapshot.now();
    RuleResults results = applyRules(observed, evidence, store.disabledRules);
    probeRequests = std::move(results.probeRequests);
    next.undecidedUntil = results.rechecks.latest();
    const bool hasBaseline = snapshot.isOneShot() || snapshot.hasCompletedRound();
    const bool isInFirstRound =
        !hasBaseline && now < store.firstResponseAt.value_or(now) + kCheckDuration;
    bool hasAccessFault = false;
    for (Match& match : results.matches) {
        Finding& finding = match.finding;
        if (isAccessFault(finding.cause)) {
            hasAccessFault = true;
        }
        if (finding.evidence.empty()) {
            addAddressEvidence(snapshot, finding);
        }
        addHistoryEvidence(snapshot, finding);
        if (store.isUdpWithheld && needsUdpToDecide(finding.candidates)) {
            finding.advice = appendUdpTestOffer(finding.advice);
        }
        if (finding.since == base::Instant{}) {
            finding.since = now;
        }
        // The remaining member views of the first round may lead to another conclusion. They cannot
        // change a measured size, and the traffic budget delays them when the state is large.
        if (isInFirstRound && finding.cause != CauseCode::LargeState) {
            match.isTentative = true;
        }
    }
    Visibility visibility = Visibility::Partial;
    const bool isClusterSilent = evidence.cluster.has(Fact::NoNodeResponds);
    const bool hasLostAccess = isClusterSilent && hasAccessFault;
    const bool mayBeLosingAccess = !isClusterSilent && evidence.cluster.has(Fact::ContactFading);
    // A restored outage must not end before the HTTP API has been queried.
    const bool awaitsRaft =
        store.raft.querying.isStarting && std::ranges::any_of(evidence.pools, [](const Pool& pool) {
            return pool.summary.hasServers;
        });
    const bool hasFirstResults = hasBaseline && !awaitsRaft;
    if (hasLostAccess || mayBeLosingAccess) {
        visibility = Visibility::None;
    } else if (hasFirstResults && isConnected && store.firstResponseAt) {
        visibility = Visibility::Full;
    }
    const NodeConditions conditions(observed, evidence);
    const FindingContext context{now, store.toWallTime(now),
                                 periods.recordVisibility(now, visibility), conditions, periods};
    std::vector<Match> matches = filterMatches(context, std::move(results.matches));
    for (Match& match : matches) {
        labelNodes(match.finding, snapshot);
    }
    findingTracker.update(context, std::move(matches));
}

void Analyzer::Impl::summarizeEvidence(const Evidence& evidence, ClusterStatus& next) {
    linkCount = 0;
    for (const Pool& pool : evidence.pools) {
        next.pools.push_back(pool.summary);
        if (pool.liveCount > 1) {
            linkCount += pool.liveCount * (pool.liveCount - 1);
        }
    }
    next.isForwarded = evidence.cluster.has(Fact::Forwarded);
    next.enginePod = store.pods.list.enginePod;
    next.isEnginePodIsolated = evidence.cluster.has(Fact::EnginePodIsolated);
}

void Analyzer::Impl::updateConclusions(base::Instant now, const Partitions& partitions,
                                       const Evidence& evidence) {
    conclusions.separation.record(now, partitions.isPartitioned(),
                                  evidence.connectivity.isSeparated,
                                  evidence.cluster.has(Fact::GroupsCutOff));
    const auto unreached = listNames(evidence.nodesWith({Fact::BehindHostLink}));
    conclusions.nodesBehindHostLinks = {unreached.begin(), unreached.end()};
    decltype(conclusions.successors) successors;
    for (const NodeEvidence* node : evidence.nodesWith({Fact::HasSuccessor})) {
        successors.emplace(node->name(), node->successor);
        if (!conclusions.successors.contains(node->name())) {
            recordReplacement(now, *node);
        }
    }
    conclusions.successors = std::move(successors);
}

void Analyzer::Impl::recordReplacement(base::Instant now, const NodeEvidence& node) {
    const std::string name(node.name());
    const std::string successor(node.successor);
    changes.push_back({Change::Kind::Replaced, now, name, Severity::Info,
                       formatChange(name, base::phrase("replaced by {0}", successor))});
    const InstanceRegistry* instances = store.appStates.instances();
    if (instances && instances->isRestartAfterCrash(node.status, successor)) {
        recordCrash(now, node.status, successor);
    }
}

/// Passes the crashes of `former` on to `successor`, and adds the latest one.
void Analyzer::Impl::recordCrash(base::Instant now, const MemberStatus& former,
                                 const std::string& successor) {
    if (conclusions.earlierCrashes.size() >= kMaxTracked) {
        return;
    }
    std::vector<base::Instant>& exits = conclusions.earlierCrashes[successor];
    const auto earlier = conclusions.earlierCrashes.extract(std::string(former.name()));
    if (earlier) {
        exits.insert(exits.end(), earlier.mapped().begin(), earlier.mapped().end());
    }
    exits.push_back(former.lastResponseTime().value_or(now));
}

void Analyzer::Impl::pruneCrashes(base::Instant now) {
    for (auto& [node, exits] : conclusions.earlierCrashes) {
        std::erase_if(exits, [now](base::Instant at) { return now > at + kRestartWindow; });
    }
    std::erase_if(conclusions.earlierCrashes,
                  [](const auto& entry) { return entry.second.empty(); });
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

/// Nodes that are polled in turn always differ if the program writes often, so a difference is
/// checked by polling them together.
void Analyzer::Impl::compareStates(ClusterStatus& next) {
    constexpr std::size_t kMaxJointPolls = 16;
    std::vector<poller::MemberViewRef> views;
    if (!store.appStates.versions().empty()) {
        views = next.applicationViews();
    }
    store.appStates.compareVersions(next.at, views);
    if (!store.appStates.differsSince() || views.size() > kMaxJointPolls) {
        return;
    }
    for (const poller::MemberViewRef& view : views) {
        const ProbeRequest request{Probe::Poll, view->observer, view->address};
        if (std::ranges::count(next.probeRequests, request) == 0) {
            next.probeRequests.push_back(request);
        }
    }
}

void Analyzer::Impl::evaluate(base::Instant now) {
    store.reachability.settlePings(now);
    store.removeFailedLoneNodes();
    store.updateResponders(now);
    const RetainedMembers::StatusCounts retained = store.countRetainedMembers();
    for (const auto& entry : retained) {
        store.matrix.addMember(entry.first);
    }
    pruneCrashes(now);
    store.updateInstances(now, conclusions);
    const base::Instant responseCutoff =
        std::min(store.freshnessCutoff(now), store.viewCutoff(now));
    const bool isSampled = store.cadence.staleBefore() && store.cadence.hasCompletedRound();
    const bool isAfterGap = status && status->at <= store.cadence.lastResumeTime();
    const auto updateVerdicts = [&] {
        store.tracker.evaluate({now, responseCutoff, store.matrix, store.reachability,
                                store.suspicions, store.appStates, retained,
                                !store.cadence.isOneShot(), store.cadence.hasCompletedRound(),
                                store.self, topology, isSampled, isAfterGap,
                                store.isLocalNodeDegraded(), store.isAwaitingFirstContacts(now),
                                store.hasLocalNodeLeft});
    };
    updateVerdicts();
    std::optional<ClusterSnapshot> current(std::in_place, now, store.matrix, store.tracker,
                                           store.reachability, store.cadence);
    store.pods.update(*current);
    std::optional<Partitions> groups(std::in_place, *current, store.pods.loneNodes);
    // The verdicts and the partition state depend on each other, so recompute the verdicts if a
    // partition has begun or ended. One more pass is enough, because a partition changes only which
    // verdicts are marked as disputed.
    if (const Topology found = classifyTopology(*groups); found != topology) {
        topology = found;
        updateVerdicts();
        current.emplace(now, store.matrix, store.tracker, store.reachability, store.cadence);
        groups.emplace(*current, store.pods.loneNodes);
    }
    const ClusterSnapshot& snapshot = *current;
    const Partitions& partitions = *groups;
    const std::optional<base::Instant> connectionLostSince = store.connectionLostSince(now);
    updatePeriods(now, connectionLostSince);
    store.suspicions.discardOutlivedSuspicions(snapshot);
    store.suspicions.updateMutualSuspicions(snapshot,
                                            conclusions.separation.separatedAt + kRefuteTime);

    const Observations observed{snapshot, partitions, store, conclusions};
    Evidence evidence = collectEvidence(observed);
    for (const Pool& pool : evidence.pools) {
        if (pool.summary.hasServers) {
            store.appStates.trackServers(*pool.product);
        }
    }
    store.appStates.update(observed, evidence, changes);
    auto next = std::make_shared<ClusterStatus>();
    updateFindings(observed, evidence, !connectionLostSince, *next);
    summarizeEvidence(evidence, *next);
    discardExplainedLags(evidence, store.gossipLags);
    if (evidence.cluster.has(Fact::UdpUnavailable)) {
        store.localPort.confirmBlock();
    }
    updateConclusions(now, partitions, evidence);

    next->connectionLostSince = connectionLostSince;
    next->partitions = listPartitionGroups(observed, evidence);
    completeStatus(snapshot, *next);
    collectChanges(now, *next);
    const bool isNewMinute =
        status && now.time_since_epoch() / 1min != status->at.time_since_epoch() / 1min;
    if (isNewMinute) {
        store.pruneDepartedNodes(now);
    }
    status = std::move(next);
    store.pruneStaleState(now);
}

void Analyzer::Impl::completeStatus(const ClusterSnapshot& snapshot, ClusterStatus& next) {
    const base::Instant now = snapshot.now();
    next.at = now;
    next.isPaused = store.isPaused;
    next.isUdpWithheld = store.isUdpWithheld;
    next.members = store.tracker.members();
    next.counts = store.tracker.memberIndex().counts;
    next.findings = findingTracker.findings();
    next.resolvedFindings = findingTracker.resolvedFindings();
    next.pendingNodes = findingTracker.pendingNodes(now);
    next.podNames = store.pods.podNames;
    next.successors = conclusions.successors;
    addProbeRequests(snapshot, next.findings, probeRequests);
    next.probeRequests = std::move(probeRequests);
    store.matrix.computeSummaries();
    next.matrix = store.matrix;
    next.stateVersions = store.appStates.versions();
    compareStates(next);
    next.skippedNodeCount = store.cadence.skippedCount();
    next.failedPollCount = countFailedPolls(next, store);
    if (store.appStates.isProductKnown()) {
        next.productId = store.appStates.product().traits().id;
    }
    ProductSummary summary;
    for (const ProductTracker* tracker : store.appStates.trackers()) {
        tracker->summarize(next, store, summary);
    }
    next.mergedState = summary.mergedState;
    next.checks = listChecks(next, store, store.links.coverage(linkCount), summary.checks);
    for (Check& check : next.checks) {
        check.text = labelNodes(check.text, next);
    }
    next.headline = makeHeadline(next, store.appStates.product().traits(), summary);
}

void Analyzer::Impl::collectChanges(base::Instant now, const ClusterStatus& next) {
    for (Change& change : store.tracker.takeChanges()) {
        const bool isArrival =
            change.kind == Change::Kind::Joined || change.kind == Change::Kind::Returned;
        if (!isArrival || !store.pods.loneNodes.contains(change.node)) {
            changes.push_back(std::move(change));
        }
    }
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

void Analyzer::Impl::acknowledgeIncident(const Acknowledged& change) {
    const std::vector<Incident> incidents = listIncidents(*status);
    const Incident* incident = findIncident(incidents, change.subject);
    if (!incident) {
        return;
    }
    for (const Finding* finding : incident->findings) {
        if (finding->state != FindingState::Active) {
            continue;
        }
        findingTracker.acknowledge(*finding, change.acknowledged);
        for (const std::string& node : finding->nodes) {
            store.tracker.acknowledge(node, change.acknowledged);
        }
        dirty = true;
    }
}

void Analyzer::Impl::applyToHistory(base::Instant now, const Input& input) {
    if (const auto* restored = std::get_if<HistoryRestored>(&input)) {
        for (const SavedMember& member : restored->members) {
            if (!member.successor.empty() && !store.tracker.hasMember(member.name)) {
                conclusions.successors[member.name] = member.successor;
            }
        }
        for (SavedFinding saved : restored->findings) {
            saved.finding.since = store.toPastInstant(saved.since, now);
            findingTracker.restore(std::move(saved.finding),
                                   store.toPastInstant(saved.observedUntil, now));
        }
        findingTracker.interrupt(now);
    } else if (status && std::holds_alternative<SystemResumed>(input)) {
        findingTracker.interrupt(now);
        periods.recordGap(status->at, now);
        // A separation that was active before the gap may have lasted until its end.
        SeparationHistory& history = conclusions.separation;
        history.record(now, history.viewsDivergedAt == status->at,
                       history.separatedAt == status->at, history.partitionedAt == status->at);
    }
}

Analyzer::Analyzer(const ProductList& products, std::string_view application)
    : m_impl(std::make_unique<Impl>(products, application)) {}
Analyzer::~Analyzer() = default;

poller::MemberViewRef Analyzer::decodeState(poller::MemberViewRef view) {
    if (!view || view->state) {
        return view;
    }
    // One state takes only a part of the memory, so that large states leave room for small ones.
    const poller::DecodedStateRef state = m_impl->store.appStates.products().decodeState(
        *view, m_impl->application, m_impl->stateBudget.availableBytes() / 8);
    if (!state) {
        return view;
    }
    const auto owner =
        std::make_shared<std::pair<poller::DecodedStateRef, poller::ViewBudget::Lease>>(
            state, m_impl->stateBudget.lease(state->byteSize()));
    auto decoded = std::make_shared<poller::MemberView>(*view);
    decoded->userState = base::Bytes();
    decoded->state = {owner, state.get()};
    return decoded;
}

bool Analyzer::apply(base::Instant now, const Input& input) {
    m_impl->applyToHistory(now, input);
    if (const auto* change = std::get_if<Acknowledged>(&input); change && m_impl->status) {
        m_impl->acknowledgeIncident(*change);
    }
    if (const auto* fetched = std::get_if<poller::FetchSucceeded>(&input)) {
        poller::FetchSucceeded decoded = *fetched;
        decoded.view = decodeState(fetched->view);
        m_impl->dirty |= m_impl->store.apply(now, decoded);
    } else {
        m_impl->dirty |= m_impl->store.apply(now, input);
    }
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

std::vector<FindingEvent> Analyzer::takeFindingEvents() {
    return m_impl->findingTracker.takeEvents();
}

std::vector<SuspectedNode> Analyzer::takeSuspicionChanges() {
    std::vector<SuspectedNode> all;
    for (std::string& node : m_impl->store.suspicions.takeChangedNodes()) {
        std::vector<SuspicionRecord> open = m_impl->store.suspicions.openSuspicions(node);
        all.push_back({std::move(node), std::move(open)});
    }
    return all;
}

const Product& Analyzer::product() const {
    return m_impl->store.appStates.product();
}

bool Analyzer::isRegisteredInstance(const poller::MemberView& view) const {
    const InstanceRegistry* instances = m_impl->store.appStates.instances();
    return instances && instances->isInstance(view);
}

bool Analyzer::checkInvariants() const {
    return m_impl->findingTracker.checkInvariants();
}

bool Analyzer::isUdpUnavailable() const {
    return m_impl->store.reachability.isUdpUnavailable();
}

base::Duration Analyzer::probeTimeout() const {
    return m_impl->store.paths.probeTimeout();
}

}  // namespace swimscope::diagnosis
