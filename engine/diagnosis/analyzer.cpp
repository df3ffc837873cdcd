#include "engine/diagnosis/analyzer.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <set>
#include <utility>

#include "engine/diagnosis/headline.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/rules/causes/causes.h"
#include "engine/diagnosis/rules/checks/consistency_checks.h"
#include "engine/diagnosis/rules/checks/link_checker.h"
#include "engine/diagnosis/rules/finding_tracker.h"
#include "engine/diagnosis/state/member_tracker.h"
#include "engine/diagnosis/state/poll_cadence.h"
#include "engine/diagnosis/state/serf_status_tracker.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

/// A node's member list is discarded after the node has not responded for this long.
constexpr base::Duration kStaleViewRetention = 10min;
/// Minimum interval between two decodings of the hash rings that Loki and similar products send in
/// a push/pull.
constexpr base::Duration kRingRefreshInterval = 1s;
/// A conflict over the local node's name is reported for this long after the last response from the
/// conflicting node.
constexpr base::Duration kNameConflictTtl = 5s;
/// Without new events, the status is reevaluated after this interval to update time-dependent
/// results.
constexpr base::Duration kReevaluateInterval = 1s;

MemberTracker::Topology classifyTopology(const Partitions& partitions) {
    return !partitions.isPartitioned()        ? MemberTracker::Topology::Connected
           : partitions.areSeparateClusters() ? MemberTracker::Topology::SeparateClusters
                                              : MemberTracker::Topology::Partitioned;
}

}  // namespace

struct Analyzer::Impl {
    ViewMatrix matrix;
    ReachabilityTracker reachability;
    SerfStatusTracker serf;
    /// The hash rings that Loki and similar products send in a push/pull, as last decoded. One copy
    /// is enough, because the rings converge quickly on all nodes.
    RingMembership rings;
    std::optional<base::Instant> ringsReadAt;
    std::vector<apps::UndecodedPart> undecodedRingParts;
    AppStateMap states;
    SuspicionTracker suspicions;
    AddressHistory names;
    LinkChecker links;
    ConsistencyChecks checks;
    PollCadence cadence;
    MemberTracker tracker;
    FindingTracker findingTracker;
    std::string self;
    /// Address of another node that uses the local node's name, and when that node last responded.
    struct {
        base::Endpoint address;
        std::optional<base::Instant> seenAt;
    } nameConflict;
    /// True if nodes were asked to ping this host and no ping arrived.
    bool inboundUdpBlocked = false;
    MemberTracker::Topology topology = MemberTracker::Topology::Connected;

    bool dirty = false;
    /// The latest period in which Swimscope could have missed changes. Such a period lasts until
    /// the first poll round is complete, or for as long as no node responds.
    struct {
        base::Instant from = base::Instant::max();
        base::Instant until{};
        bool isOpen = true;
    } coverageGap;
    ClusterStatusRef status;
    std::vector<Symptom> symptoms;
    std::vector<Change> changes;
    base::Instant wallInstant{};
    std::chrono::system_clock::time_point wallTime;

    // Each overload stores one kind of input and returns true if it requires a new evaluation.
    bool apply(base::Instant now, const poller::FetchSucceeded& event);
    bool apply(base::Instant now, poller::FetchFailed event) {
        if (event.name.empty()) {
            event.name = tracker.findUniqueMemberByAddress(event.address);
        }
        reachability.handleFetchFailure(now, event);
        return true;
    }
    bool apply(base::Instant, const poller::PollProgress& event) {
        const auto before = std::pair(cadence.isOneShot(), cadence.hasCompletedRound());
        cadence.handleProgress(event);
        return before != std::pair(cadence.isOneShot(), cadence.hasCompletedRound());
    }
    bool apply(base::Instant now, const poller::GossipReceived& event) {
        suspicions.handleGossip(now, event);
        checks.handle(now, event);
        return true;
    }
    bool apply(base::Instant now, const poller::PingCompleted& event) {
        reachability.handlePing(now, event);
        checks.handle(event);
        return true;
    }
    bool apply(base::Instant now, const poller::LinkProbed& event) {
        links.handleLinkProbe(now, event);
        checks.handle(event);
        return true;
    }
    bool apply(base::Instant now, const poller::ReverseProbeReceived& event) {
        reachability.handleReverseProbe(now, event);
        checks.handle(event);
        return true;
    }
    /// A join requires an evaluation only if it ends a suspicion, because thousands of nodes may
    /// join at once. They are evaluated together when the local node next delivers its member list.
    bool apply(base::Instant, const swim::NodeJoined& event) {
        return suspicions.handleAlive(event.member.name(), event.member.incarnation);
    }
    bool apply(base::Instant, const swim::NodeJoinBatch& event) {
        bool endsSuspicion = false;
        for (const swim::Member& member : event.members) {
            endsSuspicion |= suspicions.handleAlive(member.name(), member.incarnation);
        }
        return endsSuspicion;
    }
    bool apply(base::Instant now, const swim::NodeSuspected& event) {
        return recordLocalGossip(now, poller::GossipKind::Suspect, event.member, event.from);
    }
    bool apply(base::Instant now, const swim::SuspicionConfirmed& event) {
        return recordLocalGossip(now, poller::GossipKind::Suspect, event.member, event.from);
    }
    bool apply(base::Instant now, const swim::NodeDied& event) {
        return recordLocalGossip(now, poller::GossipKind::Dead, event.member, event.from);
    }
    bool apply(base::Instant now, const swim::NodeRefuted& event) {
        return recordLocalGossip(now, poller::GossipKind::Alive, event.member, {});
    }
    bool apply(base::Instant, const swim::NameTaken& event) {
        nameConflict = {event.holder, std::nullopt};
        return true;
    }
    bool apply(base::Instant now, const swim::ProbeAnswered& event);
    bool apply(base::Instant now, const swim::ProbeFailed& event) {
        reachability.handlePing(now, makeLostPing(event.node));
        return true;
    }
    bool apply(base::Instant now, const WallClockSynced& input) {
        wallInstant = now;
        wallTime = input.time;
        checks.syncWallClock(now, input.time);
        return false;
    }
    bool apply(base::Instant now, const SystemResumed&) {
        cadence.handleSystemResume(now);
        return true;
    }
    bool apply(base::Instant, const LocalAddressesFound& input) {
        reachability.addLocalAddresses(input.addresses);
        return false;
    }
    bool apply(base::Instant now, const MembersRestored& input);
    bool apply(base::Instant, const LocalNodeStarted& input) {
        self = input.name;
        nameConflict = {};
        return true;
    }
    bool apply(base::Instant now, const LocalNodeStopped& input);
    bool apply(base::Instant, const InboundUdpChecked& input) {
        return std::exchange(inboundUdpBlocked, !input.reachable) == input.reachable;
    }
    bool apply(base::Instant, const NodeAcknowledged& input) {
        return tracker.acknowledge(input.node, input.acknowledged);
    }

    void storeAppState(const poller::MemberView& view);
    bool recordLocalGossip(base::Instant now, poller::GossipKind kind, const swim::Member& member,
                           const std::string& from);
    poller::PingCompleted makeLostPing(const std::string& node) const;
    /// Converts a wall-clock time to the monotonic clock. The result may be earlier than the start
    /// of the program.
    base::Instant toInstant(std::chrono::system_clock::time_point wall) const {
        return wallInstant - std::chrono::duration_cast<base::Duration>(wallTime - wall);
    }
    base::Instant freshnessCutoff(base::Instant now) const;
    void updateResponders(base::Instant now);
    void dropDuplicateViews();
    void pruneStaleState(base::Instant now);
    void updateCoverageGap(base::Instant now);
    std::optional<base::Instant> connectionLostSince(base::Instant now) const;
    std::vector<base::Endpoint> unreachableAddresses(base::Instant now) const;
    std::vector<Finding> collectFindings(const ClusterSnapshot& snapshot,
                                         const Partitions& partitions);
    static void addAddressEvidence(const ClusterSnapshot& snapshot, Finding& finding);
    void evaluate(base::Instant now);
    void collectChanges(base::Instant now, const ClusterStatus& next);
};

bool Analyzer::Impl::apply(base::Instant, const poller::FetchSucceeded& event) {
    if (!event.view) {
        return false;
    }
    const poller::MemberView& view = *event.view;
    // The local node's member list is not a response, because it arrives periodically even when the
    // network is down. It requires an evaluation only if it has changed.
    const bool isResponse = self.empty() || view.observer != self;
    if (isResponse) {
        reachability.handleView(view);
        names.handleView(view);
    }
    const std::uint64_t revision = matrix.revision();
    if (matrix.updateView(event.view)) {
        suspicions.handleView(matrix, view);
        storeAppState(view);
    }
    return isResponse || matrix.revision() != revision;
}

void Analyzer::Impl::storeAppState(const poller::MemberView& view) {
    // The hash rings of Loki and similar products are large and identical on all nodes, so decode
    // them rarely.
    const bool knownRings =
        view.tcpOnly && ringsReadAt && view.receivedAt < *ringsReadAt + kRingRefreshInterval;
    const apps::UserState state =
        knownRings ? apps::UserState() : apps::decodeUserState(view.userState);
    checks.handleView(view, state);
    if (const auto* agent = std::get_if<apps::SerfPushPull>(&state)) {
        serf.handleView(view, *agent);
    } else if (std::holds_alternative<apps::RingState>(state)) {
        ringsReadAt = view.receivedAt;
        rings = RingMembership(view, state);
        undecodedRingParts = apps::undecodedParts(state, view.userState);
    }
    AppStateInfo facts;
    facts.undecoded = knownRings ? undecodedRingParts : apps::undecodedParts(state, view.userState);
    if (const auto* replica = std::get_if<apps::AlertmanagerState>(&state)) {
        facts.product = replica->product;
    }
    if (view.partial || (facts.undecoded.empty() && facts.product.empty())) {
        states.erase(view.observer);
    } else {
        states[view.observer] = std::move(facts);
    }
}

/// Records an ack to one of the local node's SWIM probes in the ping statistics. An ack that
/// arrived indirectly or over TCP counts as a lost UDP ping, because the direct ping timed out. A
/// direct ack is routine, so it triggers an evaluation only if the probed node is new or has lost
/// pings before.
bool Analyzer::Impl::apply(base::Instant now, const swim::ProbeAnswered& event) {
    if (event.node == self) {
        // A node never probes itself, so this ack comes from another node with the same name.
        const bool hasConflict = nameConflict.address != base::Endpoint{};
        if (hasConflict) {
            nameConflict.seenAt = now;
        }
        return hasConflict;
    }
    if (event.rtt) {
        const Reachability* reach = reachability.find(event.node);
        const bool isRoutine = reach && reach->lostBits == 0;
        apply(now, poller::PingCompleted{event.node, {}, event.rtt, event.payload});
        return !isRoutine;
    }
    if (event.kind == swim::ProbeKind::Stream) {
        reachability.handlePing(now, {event.node, {}, base::Duration::zero(), {}, /*viaTcp=*/true});
    }
    if (event.kind == swim::ProbeKind::Indirect) {
        reachability.handleIndirectAck(now, makeLostPing(event.node));
    } else {
        reachability.handlePing(now, makeLostPing(event.node));
    }
    return true;
}

bool Analyzer::Impl::apply(base::Instant now, const MembersRestored& input) {
    for (const SavedMember& member : input.members) {
        NodeEvaluation saved;
        saved.nodeVerdict.verdict = member.verdict;
        // A node that was alive may have been down between the runs, so its uptime restarts now.
        const bool wasAlive = member.verdict == Verdict::Alive;
        saved.since = wasAlive ? now : toInstant(member.since);
        saved.isStartTimeEstimated = wasAlive || member.isStartTimeEstimated;
        tracker.restore(
            {wire::Identity::create(member.name, member.address, {}, {}), std::move(saved)});
        matrix.addMember(member.name);
    }
    return true;
}

bool Analyzer::Impl::apply(base::Instant, const LocalNodeStopped& input) {
    const std::string name = std::exchange(self, {});
    nameConflict = {};
    matrix.removeObserver(input.address);
    matrix.removeObserver(name);
    suspicions.removeSuspecter(matrix, name);
    const auto row = matrix.findMember(name);
    const poller::ViewRow* reported = row ? matrix.newestEntry(*row) : nullptr;
    reachability.remove(name);
    if (!reported || reported->identity->address().toString() != input.address) {
        tracker.remove(name);
    }
    if (row && !reported) {
        // No stored member list includes the local node, so its row is no longer needed.
        matrix.removeMembers({name});
    }
    return true;
}

/// Records a state change in the local node's member list as gossip sent by the local node.
bool Analyzer::Impl::recordLocalGossip(base::Instant now, poller::GossipKind kind,
                                       const swim::Member& member, const std::string& from) {
    poller::GossipReceived gossip;
    gossip.kind = kind;
    gossip.node = member.name();
    gossip.incarnation = member.incarnation;
    gossip.from = from;
    gossip.sender = self;
    suspicions.handleGossip(now, gossip);
    return true;
}

/// Returns a timed-out ping to the address that the local node has for `node`.
poller::PingCompleted Analyzer::Impl::makeLostPing(const std::string& node) const {
    const auto localColumn = matrix.findObserver(self);
    const poller::ViewRow* row = localColumn ? matrix.view(*localColumn)->find(node) : nullptr;
    return {node, row ? row->identity->address() : base::Endpoint{}, std::nullopt, {}};
}

/// Returns the time before which responses count as stale. Without periodic polling, the cutoff is
/// measured from the newest response instead of from `now`.
base::Instant Analyzer::Impl::freshnessCutoff(base::Instant now) const {
    if (const auto timeout = cadence.staleTimeout()) {
        return std::max(now - *timeout, cadence.lastResumeTime());
    }
    base::Instant newest{};
    for (const auto& entry : reachability.all()) {
        newest = std::max(newest, entry.second.fetchedAt.value_or(base::Instant{}));
    }
    return std::max(newest - PollCadence::kOneShotWindow, cadence.lastResumeTime());
}

void Analyzer::Impl::updateResponders(base::Instant now) {
    const base::Instant from = freshnessCutoff(now);
    const auto responders = reachability.referenceNodes();
    const bool connectionLost =
        std::none_of(responders.begin(), responders.end(), [](const auto* responder) {
            return !responder->second.isUnresponsive() || responder->second.isHostReachable();
        });
    bool anyPeerResponds = false;
    for (std::size_t i = 0; i < matrix.observers().size(); ++i) {
        const std::string& name = matrix.observers()[i];
        if (!self.empty() && name == self) {
            continue;
        }
        const Reachability* reach = reachability.find(name);
        const bool responding = reach && reach->fetchedAt && !reach->isFetchFailing() &&
                                !reach->isUnresponsive() && *reach->fetchedAt >= from &&
                                !(connectionLost && reachability.isOnThisHost(*reach));
        matrix.setResponding(i, responding);
        anyPeerResponds = anyPeerResponds || responding;
    }
    dropDuplicateViews();
    const auto localColumn = self.empty() ? std::nullopt : matrix.findObserver(self);
    // Count the local node's member list only if it includes peers and some peer responds.
    // Otherwise a network failure on this host would make all peers appear dead.
    if (localColumn) {
        const bool hasPeers = matrix.view(*localColumn)->rows.size() > 1;
        matrix.setResponding(*localColumn,
                             hasPeers && (anyPeerResponds || matrix.observers().size() == 1));
    }
}

/// Drops a member list whose sender is unknown if a known node responds at the same address. A
/// push/pull response does not name its sender, so one node's list can be stored under both its
/// address and its name, and would then count twice.
void Analyzer::Impl::dropDuplicateViews() {
    std::set<base::Endpoint> named;
    std::vector<base::Endpoint> unnamed;
    for (std::size_t i = 0; i < matrix.observers().size(); ++i) {
        const poller::MemberView& view = *matrix.view(i);
        if (view.observer.empty()) {
            unnamed.push_back(view.address);
        } else if (matrix.isResponding(i)) {
            named.insert(view.address);
        }
    }
    for (const base::Endpoint& address : unnamed) {
        if (named.contains(address)) {
            matrix.removeObserver(address.toString());
        }
    }
}

void Analyzer::Impl::updateCoverageGap(base::Instant now) {
    const bool hasCoverage =
        cadence.hasCompletedRound() && !cadence.isOneShot() && !connectionLostSince(now);
    if (coverageGap.isOpen || !hasCoverage) {
        coverageGap.from = coverageGap.isOpen ? coverageGap.from : now;
        coverageGap.until = now;
    }
    coverageGap.isOpen = !hasCoverage;
}

void Analyzer::Impl::pruneStaleState(base::Instant now) {
    std::vector<std::string> old;
    for (std::size_t i = 0; i < matrix.observers().size(); ++i) {
        if (!matrix.isResponding(i) && now > matrix.view(i)->receivedAt + kStaleViewRetention) {
            old.push_back(matrix.observers()[i]);
        }
    }
    const std::vector<std::string> expired = tracker.takeExpiredMembers();
    old.insert(old.end(), expired.begin(), expired.end());
    for (const std::string& name : old) {
        matrix.removeObserver(name);
        serf.remove(name);
        states.erase(name);
    }
    if (!expired.empty()) {
        matrix.removeMembers(expired);
        for (const std::string& name : expired) {
            // Keep the expired node's data if its matrix row was not removed. The row stays while
            // any stored member list still includes the node.
            if (!matrix.findMember(name)) {
                reachability.remove(name);
                tracker.remove(name);
            }
        }
    }
}

std::optional<base::Instant> Analyzer::Impl::connectionLostSince(base::Instant now) const {
    const base::Instant from = freshnessCutoff(now);
    base::Instant last{};
    for (const ReachabilityTracker::Entry* responder : reachability.referenceNodes()) {
        const Reachability& reach = responder->second;
        const auto answer = reach.lastResponseTime();
        if (answer && *answer >= from && !reach.isUnresponsive()) {
            return std::nullopt;
        }
        last = std::max(last, answer.value_or(base::Instant{}));
    }
    return last == base::Instant{} ? std::nullopt : std::optional(last);
}

std::vector<base::Endpoint> Analyzer::Impl::unreachableAddresses(base::Instant now) const {
    const base::Instant from = freshnessCutoff(now);
    std::vector<base::Endpoint> addresses;
    for (const auto& [name, reach] : reachability.all()) {
        if (reach.isFetchFailing() && reach.lastFailureAt >= from &&
            name == reach.address.toString()) {
            addresses.push_back(reach.address);
        }
    }
    return addresses;
}

std::vector<Finding> Analyzer::Impl::collectFindings(const ClusterSnapshot& snapshot,
                                                     const Partitions& partitions) {
    std::vector<Finding> badLinks;
    links.collectFindings(snapshot, partitions, badLinks);
    suspicions.updateMutualSuspicions(snapshot);
    const RuleContext context{snapshot, partitions,        suspicions, names,
                              badLinks, inboundUdpBlocked, self};
    Hypotheses hypotheses;
    runAllRules(context, hypotheses);
    std::vector<Finding> compared;
    if (!partitions.areSeparateClusters()) {
        checks.collectFindings(snapshot, partitions.isPartitioned(), compared);
    }
    for (Finding& finding : compared) {
        hypotheses.addConfirmed(std::move(finding));
    }
    symptoms = collectSymptoms(context);
    Solution explanation = explainSymptoms(symptoms, hypotheses.takeAll());
    std::vector<Finding> plain =
        reportUnexplainedSymptoms(snapshot, std::move(explanation.unexplained));
    std::vector<Finding> all = std::move(explanation.findings);
    std::move(plain.begin(), plain.end(), std::back_inserter(all));
    if (nameConflict.seenAt && snapshot.now() < *nameConflict.seenAt + kNameConflictTtl) {
        all.push_back(FindingBuilder(CauseCode::DuplicateName, Severity::Warning, self)
                          .text(base::phrase("Duplicate node name: {0} is already used by {1}",
                                             self, nameConflict.address.toString()))
                          .evidence(base::phrase("The cluster does not list the local node because "
                                                 "another node has the same name"))
                          .advice(base::phrase("Join with a different node name."))
                          .culprit(self)
                          .build());
    }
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

void Analyzer::Impl::evaluate(base::Instant now) {
    updateResponders(now);
    const SerfStatusTracker::StatusCounts serfCounts =
        serf.statusCounts([this](const std::string& agent) {
            const auto column = matrix.findObserver(agent);
            return column && matrix.isResponding(*column);
        });
    for (const auto& entry : serfCounts) {
        matrix.addMember(entry.first);
    }
    const auto updateVerdicts = [&] {
        tracker.evaluate({now, freshnessCutoff(now), matrix, reachability, suspicions, serfCounts,
                          serf.hasData(), rings, states, !cadence.isOneShot(),
                          cadence.hasCompletedRound(), self, topology});
    };
    updateVerdicts();
    std::optional<ClusterSnapshot> current(std::in_place, now, matrix, tracker, reachability,
                                           cadence);
    std::optional<Partitions> groups(std::in_place, *current);
    // The verdicts and the partition state depend on each other, so recompute the verdicts if a
    // partition has begun or ended. One more pass is enough, because a partition changes only which
    // verdicts are marked as disputed.
    if (const MemberTracker::Topology found = classifyTopology(*groups); found != topology) {
        topology = found;
        updateVerdicts();
        current.emplace(now, matrix, tracker, reachability, cadence);
        groups.emplace(*current);
    }
    const ClusterSnapshot& snapshot = *current;
    const Partitions& partitions = *groups;
    std::vector<Finding> findings = collectFindings(snapshot, partitions);
    updateCoverageGap(now);
    for (Finding& finding : findings) {
        finding.since = finding.since == base::Instant{} ? now : finding.since;
        finding.isStartTimeEstimated =
            finding.isStartTimeEstimated ||
            (finding.since >= coverageGap.from && finding.since <= coverageGap.until);
    }
    findingTracker.update(now, std::move(findings));

    auto next = std::make_shared<ClusterStatus>();
    next->at = now;
    next->connectionLostSince = connectionLostSince(now);
    next->members = tracker.members();
    next->counts = tracker.memberIndex().counts;
    if (partitions.isPartitioned()) {
        for (const auto& group : partitions.groups()) {
            next->partitions.push_back(snapshot.responderNames(group));
        }
    }
    next->findings = findingTracker.findings();
    next->resolvedFindings = findingTracker.resolvedFindings();
    next->unreachableAddresses = unreachableAddresses(now);
    next->undecidedUntil = snapshot.recheckTime();
    matrix.computeSummaries();
    next->matrix = matrix;
    next->headline = makeHeadline(*next);
    collectChanges(now, *next);
    status = std::move(next);
    pruneStaleState(now);
}

void Analyzer::Impl::collectChanges(base::Instant now, const ClusterStatus& next) {
    const auto add = [this](std::vector<Change> newChanges) {
        std::move(newChanges.begin(), newChanges.end(), std::back_inserter(changes));
    };
    add(tracker.takeChanges());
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
    m_impl->dirty |= std::visit([&](const auto& fact) { return m_impl->apply(now, fact); }, input);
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

const std::vector<Symptom>& Analyzer::symptoms() const {
    return m_impl->symptoms;
}

std::vector<Change> Analyzer::takeChanges() {
    return std::exchange(m_impl->changes, {});
}

std::vector<SuspectedNode> Analyzer::takeSuspicionChanges() {
    std::vector<SuspectedNode> all;
    for (std::string& node : m_impl->suspicions.takeChangedNodes()) {
        std::vector<SuspicionRecord> open = m_impl->suspicions.openSuspicions(node);
        all.push_back({std::move(node), std::move(open)});
    }
    return all;
}

std::vector<SavedMember> Analyzer::saveMembers() const {
    using std::chrono::duration_cast;
    using SystemDuration = std::chrono::system_clock::duration;
    const auto wall = [this](base::Instant instant) {
        return m_impl->wallTime + duration_cast<SystemDuration>(instant - m_impl->wallInstant);
    };
    std::vector<SavedMember> all;
    for (const MemberStatus& member : m_impl->tracker.members()) {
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
    return m_impl->reachability.isUdpUnavailable();
}

}  // namespace swimscope::diagnosis
