#include "engine/monitor/diagnosis/state/observation_store.h"

#include <algorithm>
#include <functional>
#include <set>
#include <tuple>
#include <utility>

#include "engine/monitor/diagnosis/input/saved_member.h"
#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/status/finding_subject.h"
#include "engine/monitor/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

/// A node's member list is discarded after the node has not responded for this long.
constexpr base::Duration kStaleViewRetention = 10min;
/// The measurements of a departed node are discarded after this time without a new result.
constexpr base::Duration kDepartedRetention = 10min;

/// Assigns `value` to `field`. Returns true if they differed.
template <typename T>
bool assignIfChanged(T& field, const T& value) {
    return std::exchange(field, value) != value;
}

/// Returns true if the local node runs as an ordinary member instead of a visitor.
bool isLocalNodeMember(const ObservationStore& store) {
    const auto column = store.self.empty() ? std::nullopt : store.matrix.findObserver(store.self);
    const poller::ViewRow* own = column ? store.matrix.view(*column)->find(store.self) : nullptr;
    return own && app_protocols::isInSwimscopeCluster(*own->identity);
}

/// Stores one input. Each overload returns true if the input requires a new evaluation.
struct InputVisitor {
    ObservationStore& store;
    base::Instant now;

    bool operator()(const poller::FetchSucceeded& event) {
        if (!event.view) {
            return false;
        }
        const poller::MemberView& view = *event.view;
        // The local node's member list is not a response, because it arrives periodically even when
        // the network is down. It requires an evaluation only if it has changed.
        const bool isResponse = store.self.empty() || view.observer != store.self;
        store.rememberAddress(view.address);
        if (isResponse) {
            store.firstResponseAt = store.firstResponseAt.value_or(now);
            store.reachability.handleView(view);
            store.protocolChecks.handleView(view);
            store.names.handleView(view);
            store.agent.handleView(view);
        }
        const std::uint64_t revision = store.matrix.revision();
        if (store.matrix.updateView(event.view)) {
            store.suspicions.handleView(store.matrix, view);
            store.pods.handleView(view);
            // The state of a lone node, such as its rings, is not the cluster's.
            if (!store.pods.loneNodes.contains(view.observer)) {
                store.appStates.handleView(view, /*isLocal=*/!isResponse);
            }
            if (isResponse) {
                store.gossipLags.handleView(store.matrix, view);
            }
        }
        return isResponse || store.matrix.revision() != revision;
    }

    bool operator()(poller::FetchFailed event) {
        if (event.name.empty()) {
            event.name = store.tracker.findUniqueMemberByAddress(event.address);
        }
        if (event.name == store.self && isLocalNodeMember(store)) {
            // The poll began while the local node was frozen or had crashed.
            return false;
        }
        if (!event.name.empty()) {
            store.rememberAddress(event.address);
        }
        store.reachability.handleFetchFailure(now, event);
        store.protocolChecks.handleFetchFailure(event);
        store.agent.handleFetchFailure(event);
        return true;
    }
    bool operator()(const poller::EndpointChecked& event) {
        const bool isIdentified = store.names.handleCheck(now, *event.result);
        return store.protocolChecks.handleCheck(event) || isIdentified;
    }
    bool operator()(const poller::PollProgress& event) {
        const auto summarize = [&cadence = store.cadence] {
            return std::tuple(cadence.isOneShot(), cadence.hasCompletedRound(),
                              cadence.skippedCount(), cadence.staleBefore());
        };
        const auto before = summarize();
        store.cadence.handleProgress(event);
        const bool haveSeedsChanged = store.seeds.handleProgress(now, event);
        return haveSeedsChanged || before != summarize();
    }
    bool operator()(const poller::GossipReceived& event) {
        store.suspicions.handleGossip(now, event);
        store.names.handleGossip(now, event);
        return true;
    }
    bool operator()(const poller::PingCompleted& event) {
        recordPing(event);
        return true;
    }
    bool operator()(const poller::PingSeriesCompleted& event) {
        store.reachability.handleSeries(event);
        store.paths.handleSeries(event);
        store.localPort.handleSeries(event);
        return true;
    }
    bool operator()(const poller::PaddedPingsCompleted& event) {
        store.paths.handlePaddedPings(now, event);
        return true;
    }
    bool operator()(const poller::LinkProbed& event) {
        store.paths.handleProbeTimeout(event.probeTimeout);
        store.links.handleLinkProbe(now, event);
        return true;
    }
    bool operator()(const poller::ReverseProbeReceived& event) {
        // The local node is never polled, so its entry would count as a node on another host.
        if (event.node != store.self) {
            store.reachability.handleReverseProbe(now, event);
        }
        store.paths.handleProbeTimeout(event.probeTimeout);
        store.names.handleReverseProbe(now, event);
        return true;
    }
    /// A join requires an evaluation only if it ends a suspicion, because thousands of nodes may
    /// join at once. They are evaluated together when the local node next delivers its member list.
    bool operator()(const swim::NodeJoined& event) {
        return store.suspicions.handleAlive(event.member.name(), event.member.incarnation);
    }
    bool operator()(const swim::NodeJoinBatch& event) {
        bool endsSuspicion = false;
        for (const swim::Member& member : event.members) {
            endsSuspicion |= store.suspicions.handleAlive(member.name(), member.incarnation);
        }
        return endsSuspicion;
    }
    bool operator()(const swim::NodeSuspected& event) {
        return recordLocalGossip(poller::GossipKind::Suspect, event.member, event.from);
    }
    bool operator()(const swim::SuspicionConfirmed& event) {
        return recordLocalGossip(poller::GossipKind::Suspect, event.member, event.from);
    }
    bool operator()(const swim::NodeDied& event) {
        return recordLocalGossip(poller::GossipKind::Dead, event.member, event.from);
    }
    bool operator()(const swim::NodeRefuted& event) {
        return recordLocalGossip(poller::GossipKind::Alive, event.member, {});
    }
    bool operator()(const swim::NameTaken& event) {
        store.nameConflict = {event.holder, std::nullopt};
        return true;
    }
    bool operator()(const swim::ProbeFailed& event) {
        if (event.nacksReceived > 0) {
            store.unansweredProbes.clear();
        } else if (!store.isLocalNodeDegraded()) {
            store.unansweredProbes.insert(event.node);
        }
        recordPing(makeLostPing(event.node));
        return true;
    }
    bool operator()(const WallClockSynced& input) {
        store.wallInstant = now;
        store.wallTime = input.time;
        return false;
    }
    bool operator()(const app_protocols::SerfMemberAddress& input) {
        store.appStates.handleLookup(now, input);
        return true;
    }
    bool operator()(const SystemResumed&) {
        store.raft.byAgent.clear();
        store.cadence.handleSystemResume(now);
        return true;
    }
    bool operator()(const PollingPaused& input) {
        return assignIfChanged(store.isPaused, input.isPaused);
    }
    bool operator()(const LocalAddressesFound& input) {
        store.reachability.addLocalAddresses(input.addresses);
        return false;
    }
    bool operator()(const LocalNodeStarted& input) {
        store.self = input.name;
        // The local node is not polled, so nothing else would end the failures of its last fault.
        store.reachability.remove(input.name);
        store.paths.remove(input.name);
        store.hasLocalNodeLeft = false;
        store.localPort.reset();
        store.unansweredProbes.clear();
        store.nameConflict = {};
        return true;
    }
    bool operator()(const InboundUdpChecked& input) {
        return assignIfChanged(store.inboundUdpBlocked, !input.reachable);
    }
    bool operator()(const UdpProbingChanged& input) {
        if (input.isEnabled == store.probingSince.has_value() &&
            input.isUdpWithheld == store.isUdpWithheld) {
            return false;
        }
        store.isUdpWithheld = input.isUdpWithheld;
        store.probingSince = input.isEnabled ? std::optional(now) : std::nullopt;
        return true;
    }
    bool operator()(const NodeCountExpected& input) {
        return assignIfChanged(store.expectedNodeCount, input.count);
    }
    bool operator()(const ConfiguredAgent& input) {
        return assignIfChanged(store.agent.config, input);
    }
    bool operator()(const PodsListed& input) { return assignIfChanged(store.pods.list, input); }
    bool operator()(const RaftQueryingChanged& input) {
        store.raft.querying = input;
        // The first member list causes an evaluation anyway.
        return store.firstResponseAt.has_value();
    }
    bool operator()(const RaftQueried& input) {
        store.raft.add(now, input);
        return true;
    }
    bool operator()(const RuleDisabled& input) {
        return store.disabledRules.insert(input.code).second;
    }
    bool operator()(const Acknowledged& input) {
        return store.tracker.acknowledge(input.subject, input.acknowledged);
    }

    /// Records an ack to one of the local node's SWIM probes in the ping statistics. An ack that
    /// arrived indirectly or over TCP counts as a lost UDP ping, because the direct ping timed out.
    /// A direct ack is routine, so it triggers an evaluation only if the probed node is new or has
    /// lost pings before.
    bool operator()(const swim::ProbeAnswered& event) {
        if (event.node == store.self) {
            // A node never probes itself, so this ack comes from another node with the same name.
            const bool hasConflict = store.nameConflict.address != base::Endpoint{};
            if (hasConflict) {
                store.nameConflict.seenAt = now;
            }
            return hasConflict;
        }
        store.unansweredProbes.clear();
        const std::optional<PingResult> report = readPing(now, event);
        if (!report) {
            return false;
        }
        recordPortTest(event.node, report->rtt.has_value());
        if (report->rtt) {
            const Reachability* reach = store.reachability.find(event.node);
            const bool isRoutine = reach && !reach->hasAnyLoss();
            poller::PingCompleted ack{event.node, {}, report->rtt, event.payload};
            ack.isLate = report->outcome == PingOutcome::Late;
            recordPing(ack);
            return !isRoutine;
        }
        const poller::PingCompleted lost = makeLostPing(event.node);
        store.paths.handlePing(now, lost);
        if (event.kind == swim::ProbeKind::Stream) {
            store.reachability.handlePing(
                now, {event.node, {}, base::Duration::zero(), {}, /*viaTcp=*/true});
        }
        if (report->outcome == PingOutcome::Indirect) {
            store.reachability.handleIndirectAck(now, lost);
        } else {
            store.reachability.handlePing(now, lost);
        }
        return true;
    }

    bool operator()(const HistoryRestored& input) {
        std::set<std::string_view> gone;
        for (const SavedFinding& saved : input.findings) {
            if (saved.finding.subject == kGoneNodesSubject && !saved.finding.until) {
                gone.insert(saved.finding.nodes.begin(), saved.finding.nodes.end());
            }
        }
        for (SavedMember member : input.members) {
            // No run has observed the failure of such a node, so it continues as last observed.
            if (member.verdict == Verdict::Dead && gone.contains(member.name)) {
                member.verdict = Verdict::Alive;
            }
            store.rememberAddress(member.address);
            if (needsRestoring(member)) {
                restoreMember(member);
            }
        }
        return true;
    }

    bool operator()(const LocalNodeLeft&) {
        store.hasLocalNodeLeft = true;
        return true;
    }

    bool operator()(const LocalNodeStopped& input) {
        const std::string name = std::exchange(store.self, {});
        store.localPort.reset();
        store.nameConflict = {};
        store.removeView(ObserverKey(input.address));
        store.removeView(ObserverKey(name));
        store.suspicions.removeSuspecter(store.matrix, name);
        const auto row = store.matrix.findMember(name);
        const poller::ViewRow* reported = row ? store.matrix.newestEntry(*row) : nullptr;
        store.reachability.remove(name);
        if (!reported || reported->identity->address().toString() != input.address) {
            store.tracker.remove(name);
        }
        if (row && !reported) {
            // No stored member list includes the local node, so its row is no longer needed.
            store.matrix.removeMembers({name});
        }
        return true;
    }

    /// Returns true unless this run already knows more about the member than the history does.
    bool needsRestoring(const SavedMember& member) const {
        if (!store.tracker.hasMember(member.name)) {
            return true;
        }
        // A session reports a restored node as left if that node has moved to another cluster.
        const auto row = store.matrix.findMember(member.name);
        const bool isListed = row && store.matrix.newestEntry(*row) != nullptr;
        return member.verdict == Verdict::Left && !isListed;
    }

    void restoreMember(const SavedMember& member) {
        NodeEvaluation saved;
        saved.isAcknowledged = member.isAcknowledged;
        saved.wasEverListed = !member.meta.empty();
        saved.role = store.appStates.products().describeMember(member.meta);
        store.appStates.handleRestoredRole(*saved.role);
        saved.nodeVerdict.verdict = member.verdict;
        // A node that was alive may have been down between the runs, so its uptime restarts now.
        const bool wasAlive = member.verdict == Verdict::Alive;
        saved.since = wasAlive ? now : store.toPastInstant(member.since, now);
        // The history does not show whether a node left gracefully or failed before its removal.
        saved.isStartTimeEstimated =
            wasAlive || member.verdict == Verdict::Left || member.isStartTimeEstimated;
        if (isSwimscopeNode(member)) {
            // The marker was not the node's metadata. The cluster's entry adds the row.
            saved.isVisitor = true;
            saved.wasEverListed = false;
            store.tracker.restore(
                {wire::Identity::create(member.name, member.address, {}, {}), std::move(saved)});
            return;
        }
        store.tracker.restore({wire::Identity::create(member.name, member.address, member.meta, {}),
                               std::move(saved)});
        store.matrix.addMember(member.name);
    }

    void recordPing(const poller::PingCompleted& ping) {
        store.reachability.handlePing(now, ping);
        store.paths.handlePing(now, ping);
    }

    /// Records a state change in the local node's member list as gossip sent by the local node.
    bool recordLocalGossip(poller::GossipKind kind, const swim::Member& member,
                           const std::string& from) {
        if (from != store.self) {
            store.unansweredProbes.clear();
        }
        poller::GossipReceived gossip;
        gossip.kind = kind;
        gossip.node = member.name();
        gossip.incarnation = member.incarnation;
        gossip.from = from;
        gossip.sender = store.self;
        store.suspicions.handleGossip(now, gossip);
        return true;
    }

    /// Records whether the local node's port has received the direct ack of a running node.
    void recordPortTest(const std::string& node, bool isAcked) {
        if (store.reachability.isOnThisHost(findProbedAddress(node))) {
            return;
        }
        if (isAcked) {
            store.localPort.reset();
        } else {
            store.localPort.handleLostPing(now, node);
        }
    }

    /// Returns the address that the local node has for `node`, or an empty address.
    base::Endpoint findProbedAddress(const std::string& node) const {
        const auto localColumn = store.matrix.findObserver(store.self);
        const poller::ViewRow* row =
            localColumn ? store.matrix.view(*localColumn)->find(node) : nullptr;
        return row ? row->identity->address() : base::Endpoint{};
    }

    poller::PingCompleted makeLostPing(const std::string& node) const {
        return {node, findProbedAddress(node), std::nullopt, {}};
    }
};

/// Drops a member list whose sender is unknown if a known node responds at the same address, or if
/// all live nodes in it respond under their names. A push/pull response does not name its sender,
/// so one node's list can be stored under both an address and a name, and would then count twice.
void dropDuplicateViews(ObservationStore& store) {
    const ViewMatrix& matrix = store.matrix;
    std::set<base::Endpoint> named;
    std::vector<poller::MemberViewRef> unnamed;
    for (std::size_t i = 0; i < matrix.observers().size(); ++i) {
        if (matrix.view(i)->observer.empty()) {
            unnamed.push_back(matrix.view(i));
        } else if (matrix.isResponding(i)) {
            named.insert(matrix.view(i)->address);
        }
    }
    // The sender lists itself as alive, and has no current list under its name.
    const auto mayBeSender = [&matrix](const poller::ViewRow& row) {
        const auto column = matrix.findObserver(row.name());
        const bool hasNamedView = column && matrix.isResponding(*column);
        return row.state == wire::NodeState::Alive && !hasNamedView;
    };
    for (const poller::MemberViewRef& view : unnamed) {
        const bool isSenderNamed = !named.empty() && std::ranges::none_of(view->rows, mayBeSender);
        if (isSenderNamed || named.contains(view->address)) {
            store.removeView(ObserverKey(view->address));
        }
    }
}

/// Returns the observers that do not respond and whose member list is no longer useful: it is too
/// old, exceeds kMaxReapedViews, or would keep the row of an `expired` member.
std::vector<ObserverKey> findObsoleteViews(base::Instant now, const ViewMatrix& matrix,
                                           const MemberStatuses& members,
                                           const std::vector<std::string>& expired) {
    std::vector<ObserverKey> obsolete;
    // The columns of the reaped observers, newest first.
    std::multimap<base::Instant, std::size_t, std::greater<>> reaped;
    for (std::size_t column = 0; column < matrix.observers().size(); ++column) {
        if (matrix.isResponding(column)) {
            continue;
        }
        const poller::MemberView& view = *matrix.view(column);
        const auto isListed = [&view](const std::string& name) { return view.find(name); };
        if (now > view.receivedAt + kStaleViewRetention || std::ranges::any_of(expired, isListed)) {
            obsolete.push_back(matrix.observers()[column]);
        } else if (const auto row = matrix.findMember(view.observer);
                   row && members[*row].reapedSince()) {
            reaped.emplace(view.receivedAt, column);
        }
    }
    std::size_t count = 0;
    for (const auto& [receivedAt, column] : reaped) {
        ++count;
        if (count > kMaxReapedViews) {
            obsolete.push_back(matrix.observers()[column]);
        }
    }
    return obsolete;
}

/// Returns the time since which the last kMaxMeasuredReapedNodes members were reaped.
base::Instant findReapCutoff(const MemberStatuses& members) {
    std::vector<base::Instant> times;
    for (const MemberStatus& member : members) {
        if (member.reapedSince()) {
            times.push_back(*member.reapedSince());
        }
    }
    if (times.size() <= kMaxMeasuredReapedNodes) {
        return base::Instant::min();
    }
    std::ranges::sort(times, std::greater());
    return times[kMaxMeasuredReapedNodes - 1];
}

/// Returns true if this host may be cut off from the cluster. A node on this host still responds
/// then, and lists every other node as dead.
bool mayThisHostBeCutOff(const ObservationStore& store) {
    // The node in the engine's pod responds even if that pod is isolated, so an isolation is
    // assumed until the first round has ruled it out.
    if (!store.cadence.hasCompletedRound() &&
        store.pods.hasReachedOnlyEnginePod(store.reachability)) {
        return true;
    }
    if (!store.pods.listPodsBehindIsolation(store.reachability).empty()) {
        return true;
    }
    const auto isSilent = [](const ReachabilityTracker::Entry* node) {
        return node->second.isUnresponsive() && !node->second.isHostReachable();
    };
    return std::ranges::all_of(store.reachability.referenceNodes(), isSilent);
}

/// Returns true if the local node is an ordinary member, and a peer's host still responds, for
/// example by refusing connections. The failure of all peers is then not a fault of this host.
bool canLocalNodeReportAlone(const ObservationStore& store) {
    return isLocalNodeMember(store) && !mayThisHostBeCutOff(store);
}

/// Returns true if the node's member list was fetched at or after `cutoff`, and the node still
/// responds.
bool hasCurrentView(const Reachability& reach, base::Instant cutoff) {
    const bool isFresh = reach.fetchedAt() && *reach.fetchedAt() >= cutoff;
    return isFresh && !reach.isFetchFailing() && !reach.isUnresponsive();
}

/// Returns true if the local node's member list votes. A network failure on this host makes all
/// peers appear dead in that list, so a peer must respond. Such a failure cannot make them appear
/// to have left.
bool isLocalViewReliable(const ObservationStore& store, std::size_t column,
                         bool hasRespondingPeer) {
    if (canLocalNodeReportAlone(store)) {
        return true;
    }
    const auto& rows = store.matrix.view(column)->rows;
    if (rows.size() <= 1) {
        return false;
    }
    const bool isOnlyView = store.matrix.observers().size() == 1;
    const bool haveAllPeersLeft = std::ranges::all_of(rows, [&store](const poller::ViewRow& row) {
        return row.name() == store.self || row.state == wire::NodeState::Left;
    });
    return hasRespondingPeer || haveAllPeersLeft || isOnlyView;
}

}  // namespace

bool ObservationStore::apply(base::Instant now, const Input& input) {
    return std::visit(InputVisitor{*this, now}, input);
}

/// Without periodic polling, the cutoff is measured from the newest response instead of from `now`.
base::Instant ObservationStore::freshnessCutoff(base::Instant now) const {
    if (const auto timeout = cadence.staleTimeout()) {
        return std::max(now - *timeout, cadence.lastResumeTime());
    }
    base::Instant newest{};
    for (const auto& entry : reachability.all()) {
        newest = std::max(newest, entry.second.fetchedAt().value_or(base::Instant{}));
    }
    return std::max(newest - PollCadence::kOneShotWindow, cadence.lastResumeTime());
}

/// A sampled view stays current until the poller observes a change, which requires a connection.
base::Instant ObservationStore::viewCutoff(base::Instant now) const {
    if (!cadence.staleBefore() || connectionLostSince(now)) {
        return freshnessCutoff(now);
    }
    // The newest view counts until it has a successor. Otherwise, one change would leave a large
    // cluster without any verdicts until the next response.
    base::Instant newest{};
    for (const ObserverKey& observer : matrix.observers()) {
        const Reachability* reach = reachability.find(observer.text());
        if (reach && reach->pollState() == Reachability::PollState::Succeeding &&
            !reach->isUnresponsive()) {
            newest = std::max(newest, *reach->fetchedAt());
        }
    }
    const base::Instant replacedBefore = std::max(newest, freshnessCutoff(now));
    return std::max(std::min(*cadence.staleBefore(), replacedBefore), cadence.lastResumeTime());
}

bool ObservationStore::isAwaitingFirstContacts(base::Instant now) const {
    return probingSince && !cadence.isOneShot() &&
           now < firstResponseAt.value_or(now) + kCheckDuration;
}

void ObservationStore::updateResponders(base::Instant now) {
    const base::Instant cutoff = viewCutoff(now);
    const bool mayBeCutOff = mayThisHostBeCutOff(*this);
    bool hasRespondingPeer = false;
    for (std::size_t column = 0; column < matrix.observers().size(); ++column) {
        const std::string& name = matrix.observers()[column].text();
        if (!self.empty() && name == self) {
            continue;
        }
        const Reachability* reach = reachability.find(name);
        const bool isCutOffWithThisHost =
            reach && mayBeCutOff && reachability.isOnThisHost(reach->address());
        const bool isResponding = reach && hasCurrentView(*reach, cutoff) && !isCutOffWithThisHost;
        matrix.setResponding(column, isResponding);
        if (isResponding) {
            hasRespondingPeer = true;
        }
    }
    dropDuplicateViews(*this);
    const auto localColumn = self.empty() ? std::nullopt : matrix.findObserver(self);
    if (localColumn) {
        matrix.setResponding(*localColumn,
                             isLocalViewReliable(*this, *localColumn, hasRespondingPeer));
    }
}

void ObservationStore::pruneStaleState(base::Instant now) {
    links.prune(now);
    std::vector<std::string> expired = tracker.takeExpiredMembers();
    std::erase_if(expired,
                  [this](const auto& name) { return !appStates.registryTags(name).empty(); });
    for (const ObserverKey& observer : findObsoleteViews(now, matrix, tracker.members(), expired)) {
        removeView(observer);
    }
    removeNodes(expired);
}

void ObservationStore::pruneDepartedNodes(base::Instant now) {
    const base::Instant reapCutoff = findReapCutoff(tracker.members());
    const auto isDeparted = [&](std::string_view name) {
        const auto row = matrix.findMember(name);
        return !row || tracker.members()[*row].reapedSince().value_or(now) < reapCutoff;
    };
    const PruneCriteria criteria{isDeparted, freshnessCutoff(now) - kDepartedRetention};
    reachability.prune(criteria);
    suspicions.prune(criteria);
    names.prune(criteria);
    names.pruneUnidentified([this](const base::Endpoint& address) {
        return reachability.find(address.toString()) != nullptr;
    });
    std::vector<std::string> unmeasured;
    for (const auto& [name, record] : paths.all()) {
        if (!reachability.find(name) && isDeparted(name)) {
            unmeasured.push_back(name);
        }
    }
    for (const std::string& name : unmeasured) {
        paths.remove(name);
    }
}

void ObservationStore::removeView(const ObserverKey& observer) {
    matrix.removeObserver(observer);
    appStates.remove(observer);
    gossipLags.lags.erase(observer.text());
}

void ObservationStore::removeFailedLoneNodes() {
    for (const std::string& node : pods.loneNodes) {
        if (const Reachability* reach = reachability.find(node); reach && reach->isFetchFailing()) {
            removeNodes({node});
        }
    }
}

RetainedMembers::StatusCounts ObservationStore::countRetainedMembers() const {
    const RetainedMembers* retained = appStates.retainedMembers();
    if (!retained) {
        return {};
    }
    return retained->statusCounts([this](const std::string& node) {
        const auto column = matrix.findObserver(node);
        return column && matrix.isResponding(*column);
    });
}

void ObservationStore::updateInstances(base::Instant now, const Conclusions& previous) {
    if (InstanceRegistry* instances = appStates.instances()) {
        const InstanceRegistry::RowChanges rows = instances->updateInstances(now, *this, previous);
        removeNodes(rows.removed);
        for (const std::string& name : rows.added) {
            matrix.addMember(name);
        }
    }
}

void ObservationStore::removeNodes(const std::vector<std::string>& nodes) {
    if (nodes.empty()) {
        return;
    }
    for (const std::string& name : nodes) {
        removeView(ObserverKey(name));
    }
    matrix.removeMembers(nodes);
    for (const std::string& name : nodes) {
        // The row stays while a stored member list includes the node, and so does the node's data.
        if (!matrix.findMember(name)) {
            reachability.remove(name);
            paths.remove(name);
            tracker.remove(name);
        }
    }
}

std::optional<base::Instant> ObservationStore::connectionLostSince(base::Instant now) const {
    // The member list of a local node stays current after all of its peers have left.
    const auto isExpectedPeer = [this](const MemberStatus& member) {
        return member.name() != self && member.verdict() != Verdict::Left;
    };
    const MemberStatuses& members = tracker.members();
    if (!self.empty() && std::none_of(members.begin(), members.end(), isExpectedPeer)) {
        return std::nullopt;
    }
    if (canLocalNodeReportAlone(*this)) {
        return std::nullopt;
    }
    const base::Instant cutoff = freshnessCutoff(now);
    auto responders = reachability.referenceNodes();
    // Refused connections show that the network works, so the nodes on this host count too.
    const auto isRefusing = [](const auto* node) { return node->second.isConnectionRefused(); };
    if (std::ranges::all_of(responders, isRefusing)) {
        for (const ReachabilityTracker::Entry& node : reachability.all()) {
            if (node.first != self && reachability.isOnThisHost(node.second.address())) {
                responders.push_back(&node);
            }
        }
    }
    base::Instant last{};
    for (const ReachabilityTracker::Entry* responder : responders) {
        const Reachability& reach = responder->second;
        const auto respondedAt = reach.lastResponseTime();
        if (respondedAt && *respondedAt >= cutoff && !reach.isUnresponsive()) {
            return std::nullopt;
        }
        last = std::max(last, respondedAt.value_or(base::Instant{}));
    }
    return last == base::Instant{} ? std::nullopt : std::optional(last);
}

std::vector<base::Endpoint> ObservationStore::unreachableAddresses(base::Instant now) const {
    const base::Instant cutoff = freshnessCutoff(now);
    std::vector<base::Endpoint> addresses;
    for (const auto& [name, reach] : reachability.all()) {
        // An endpoint is tracked under its address until its node is known.
        const bool isFailing = reach.isFetchFailing() && reach.failure()->lastAt >= cutoff;
        if (isFailing && name == reach.address().toString()) {
            addresses.push_back(reach.address());
        }
    }
    return addresses;
}

bool ObservationStore::isUnknownAddress(const base::Endpoint& address) const {
    // A host name can also resolve to an address of the IP version that the cluster does not use.
    const auto hasSameVersion = [&address](const base::Endpoint& other) {
        return other.ip.isV4() == address.ip.isV4();
    };
    const auto hasAddress = [&address](const MemberStatus& member) {
        return member.address() == address;
    };
    const bool isSpare = std::ranges::none_of(formerAddresses, hasSameVersion) &&
                         !seeds.isOnlyIpVersionOfSeed(address);
    if (formerAddresses.contains(address) || isSpare) {
        return false;
    }
    return std::none_of(tracker.members().begin(), tracker.members().end(), hasAddress);
}

void ObservationStore::rememberAddress(const base::Endpoint& address) {
    if (formerAddresses.size() < kMaxTracked && !address.ip.empty()) {
        formerAddresses.insert(address);
    }
}

base::Instant ObservationStore::toPastInstant(base::WallTime time, base::Instant now) const {
    const auto wallNow = toWallTime(now);
    return now - (wallNow - std::clamp(time, toWallTime(now - kMaxHistoryAge), wallNow));
}

base::WallTime ObservationStore::toWallTime(base::Instant instant) const {
    return wallTime + (instant - wallInstant);
}

std::optional<base::WallTime> ObservationStore::findWallTime(base::Instant instant) const {
    const bool isSynced = wallTime != base::WallTime{};
    return isSynced ? std::optional(toWallTime(instant)) : std::nullopt;
}

}  // namespace swimscope::diagnosis
