// Derives the facts about the connectivity between nodes from two sources:
// - Indirect probes test single links. Their failures form a LinkPattern.
// - Member views show which nodes list each other as alive. They form the Partitions, and lag
//   behind the probes by the time of a suspicion.
//
// Indirect probes use only UDP, and memberlist falls back to a TCP ping. Failed probes therefore
// show a separation only together with suspicions, or if other nodes bridge the groups.
//
// Terms:
// - A separation is a condition in which running nodes of one cluster are cut off from each other.
// - An outsider is a node outside the largest group.
// - Groups are disjoint if they do not list each other, and nothing shows a network failure.
#include "engine/monitor/diagnosis/evidence/connectivity_evidence.h"

#include <algorithm>
#include <compare>
#include <cstdint>
#include <iterator>
#include <map>
#include <set>

#include "engine/monitor/diagnosis/evidence/pool_key.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/monitor/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

/// Faults that make a node's links fail although the links are not cut.
constexpr Facts kFaultsThatFailLinks{
    Fact::PathLossy,        Fact::PathSlow,      Fact::AcksInBursts, Fact::LargePingsLost,
    Fact::PingLoss,         Fact::NoAck,         Fact::Unresponsive, Fact::MinorityKey,
    Fact::AddressContested, Fact::AllPathsLossy, Fact::Overloaded};

class ConnectivityCollector {
public:
    ConnectivityCollector(const Observations& observed, Evidence& evidence)
        : m_observed(observed),
          m_snapshot(observed.snapshot),
          m_evidence(evidence),
          m_result(evidence.connectivity) {
        m_result.links = readCurrentLinks();
    }

    /// A pass that needs the result of another one takes it as an argument.
    void collect() {
        addWorkingLinkFacts();
        const bool isNodeCutOff = addFailedLinkFacts();
        const ProbedGroups probed = addProbedGroupFacts();
        const bool areViewsSeparated = addViewGroupFacts(probed);
        const bool isSeparated =
            isNodeCutOff || probed != ProbedGroups::Connected || areViewsSeparated;
        m_result.isSeparated = isSeparated;
        addFailedNodeFacts();
        addDivergenceFacts(isSeparated);
        addPeerLossFacts(isSeparated);
        addGroupLossFacts(isSeparated);
        addSuspecterFacts();
    }

private:
    enum class ProbedGroups : std::uint8_t { Connected, Bridged, CutOff };

    bool hasClusterFact(Fact fact) const { return m_evidence.cluster.has(fact); }
    /// Returns the entry of a node that is known to be a member.
    NodeEvidence& node(const std::string& name) {
        return m_evidence.node(m_snapshot, *m_snapshot.matrix().findMember(name));
    }
    void addLinkSymptom(const std::string& name, Phrase text, const std::string& peer = {}) {
        m_evidence.symptoms.push_back({Fact::LinkDown, name, peer, std::move(text),
                                       m_result.links.since, m_result.links.lastFailureAt});
    }

    bool canTestLinks(const std::string& name) const {
        return diagnosis::canTestLinks(m_snapshot, m_evidence, name);
    }

    /// Returns the pattern of the failed links, without the remains of a separation. Links are
    /// retested one at a time, so a healed partition briefly resembles a smaller or a partial
    /// partition, then isolated nodes, and finally broken links.
    LinkPattern readCurrentLinks() {
        const SeparationHistory& history = m_observed.previous.separation;
        // Links between nodes that list each other as dead are not retested, so their last failures
        // must not outlive the partition.
        const base::Instant validFrom =
            std::max(history.viewsDivergedAt, m_snapshot.now() - kLinkFailureLifetime) -
            kLinkRetestTime;
        LinkPattern links = readLinkMatrix(
            m_snapshot, m_observed.store.links,
            m_snapshot.isOneShot() ? base::Instant::min() : validFrom, m_evidence.rechecks,
            [this](const std::string& name) { return canTestLinks(name); });
        if (wasRecentlyPartitioned()) {
            links.cutOffNodes.clear();
            if (!links.bridges.empty() || wasLinkRecentlyRepaired()) {
                links.groups.clear();
                links.bridges.clear();
            }
        }
        const bool isStillSeparated =
            !links.cutOffNodes.empty() || m_observed.partitions.isPartitioned();
        const bool awaitsRetests = history.separatedAt > m_snapshot.now() - kLinkRetestTime;
        if (awaitsRetests && !isStillSeparated) {
            links.failedLinks.clear();
            links.peersOfFaultyNodes.clear();
        }
        return links;
    }

    /// Returns true if the node is suspected, or was recently. memberlist falls back to a TCP ping,
    /// so blocked UDP alone causes no suspicion.
    bool isSuspected(const std::string& name, base::Instant since) {
        const NodeEvidence& suspect = node(name);
        const std::vector<base::Instant>& refutations = suspect.status.history()->refutations;
        const bool isDisputed =
            suspect.facts.hasAny({Fact::ReportedSuspect, Fact::ReportedDead, Fact::Missing}) ||
            suspect.status.history()->disputedSince;
        const bool isUnlisted = m_snapshot.matrix().tally(suspect.member).listedCount() == 0;
        const bool hasRecentlyRefuted =
            !refutations.empty() &&
            refutations.back() > std::max(since, m_snapshot.now() - kSeparationEcho);
        return isDisputed || isUnlisted || hasRecentlyRefuted;
    }

    bool suspectsAnyPeer(const std::string& name) const {
        return std::ranges::any_of(m_evidence.symptoms, [&name](const Symptom& symptom) {
            return symptom.kind == Fact::ReportedSuspect && symptom.other == name;
        });
    }

    bool wasRecentlyPartitioned() const {
        return !m_snapshot.isOneShot() &&
               m_observed.previous.separation.partitionedAt > m_snapshot.now() - kLinkRetestTime;
    }

    bool wasLinkRecentlyRepaired() const {
        return std::ranges::any_of(m_observed.store.links.all(), [this](const auto& entry) {
            return entry.second.repairedAt > m_snapshot.now() - kLinkRetestTime;
        });
    }

    bool wasRecentlySeparated() const {
        return m_observed.previous.separation.separatedAt > m_snapshot.now() - kSeparationEcho;
    }

    /// Returns true if the node's member list was fetched late enough to show the suspicions that a
    /// complete cut would cause. Requests that list otherwise.
    bool awaitLateView(const std::string& name) {
        const Reachability* reach = m_snapshot.reachability().find(name);
        const base::Instant due = m_result.links.since + kSuspicionDelay;
        const base::Instant cutoff = m_snapshot.isOneShot() ? base::Instant::min() : due;
        if (reach && !reach->isFetchFailing() && reach->fetchedAt() >= cutoff) {
            return true;
        }
        m_evidence.rechecks.add(due);
        return false;
    }

    /// Marks the nodes with several recently tested links, all of which work.
    void addWorkingLinkFacts() {
        std::map<std::string_view, int> working;
        std::set<std::string_view> failing;
        for (const auto& [names, link] : m_observed.store.links.all()) {
            if (std::max(link.lastSuccess(), link.lastFailure()) <
                m_snapshot.now() - kLinkSuccessLifetime) {
                continue;
            }
            for (const std::string* name : {&names.first, &names.second}) {
                if (link.failures() > 0) {
                    failing.insert(*name);
                } else {
                    ++working[*name];
                }
            }
        }
        for (const auto& [name, count] : working) {
            const auto member = m_snapshot.matrix().findMember(name);
            if (member && count > 1 && !failing.contains(name)) {
                m_evidence.node(m_snapshot, *member).facts.add(Fact::PeerLinksWork);
            }
        }
    }

    /// Returns true if a node is cut off from its peers.
    bool addFailedLinkFacts() {
        bool isSeparated = false;
        for (const auto* entry : m_result.links.failedLinks) {
            const auto& [a, b] = entry->first;
            node(a).facts.add(Fact::PeerLinkBroken);
            node(b).facts.add(Fact::PeerLinkBroken);
            addLinkSymptom(a, phrase("Indirect probes between {0} and {1} fail", a, b), b);
        }
        for (const std::string& name : m_result.links.cutOffNodes) {
            const bool isCutOff = isSuspected(name, m_result.links.since);
            Facts& facts = node(name).facts;
            facts.add(Fact::PeerLinksFail);
            facts.add(Fact::PeerLinkBroken);
            facts.add(Fact::CutOffFromPeers, isCutOff);
            if (isCutOff) {
                isSeparated = true;
            } else if (awaitLateView(name)) {
                facts.add(Fact::KeptAliveByTcp, !suspectsAnyPeer(name) && !wasRecentlySeparated());
            }
            addLinkSymptom(name, phrase("Indirect probes between {0} and its peers fail", name));
        }
        return isSeparated;
    }

    void addReachedByPeersFacts() {
        std::map<std::string_view, const NodeEvidence*> unpolled;
        for (const NodeEvidence* entry : m_evidence.nodesWith(
                 {Fact::FetchFailed}, {Fact::ReportedSuspect, Fact::ReportedDead, Fact::Reaped})) {
            unpolled.emplace(entry->name(), entry);
        }
        if (unpolled.empty()) {
            return;
        }
        for (const auto& [names, link] : m_observed.store.links.all()) {
            for (const std::string* name : {&names.first, &names.second}) {
                const auto entry = unpolled.find(*name);
                if (entry != unpolled.end() && link.failures() == 0 &&
                    link.lastSuccess() > entry->second->reach->failedSince()) {
                    node(*name).facts.add(Fact::ReachedByPeers);
                }
            }
        }
    }

    /// Returns when a ping series first showed that a fault of the node's own path had ended, or
    /// Instant::min(). That fault explains the earlier failures of the node's links.
    base::Instant findPathRecovery(const std::string& name) const {
        const PathTracker& paths = m_observed.store.paths;
        const PathRecord* record = paths.find(name);
        base::Instant recoveredAt = base::Instant::min();
        for (std::size_t i = 1; record && i < record->series.size(); ++i) {
            const SeriesSummary& before = record->series[i - 1];
            if (!before.rtt || paths.isLate(*before.rtt) || before.loss.rate() > kMaxCleanLoss) {
                recoveredAt = record->series[i].until;
            }
        }
        return recoveredAt;
    }

    void addDivergenceFacts(bool isSeparated) {
        Facts& cluster = m_evidence.cluster;
        cluster.add(Fact::GroupsDiverged,
                    m_observed.partitions.isPartitioned() || !m_result.links.groups.empty());
        cluster.add(Fact::RecentlyDiverged, isSeparated || wasRecentlySeparated());
        cluster.add(Fact::MutualSuspicions,
                    !m_observed.store.suspicions.mutuallySuspectedNodes().empty());
    }

    /// Finds the nodes that have most of the links that failed once and then worked again.
    void addPeerLossFacts(bool isSeparated) {
        if (isSeparated || wasRecentlySeparated()) {
            return;
        }
        const base::Instant from = m_snapshot.now() - kPeerLossWindow;
        std::map<std::string, std::vector<base::Instant>> losses;
        std::size_t total = 0;
        for (const auto& [names, link] : m_observed.store.links.all()) {
            if (link.briefLossAt > from) {
                losses[names.first].push_back(link.briefLossAt);
                losses[names.second].push_back(link.briefLossAt);
                ++total;
            }
        }
        const bool mayLossBeCommon =
            !m_evidence.nodesWith({Fact::PingLoss}, {Fact::PathLossy}).empty();
        for (const auto& [name, times] : losses) {
            // One short outage affects all links at the same time.
            const auto [first, last] = std::ranges::minmax(times);
            const bool isRecurring = last > first + kLinkRetestTime;
            const bool hasNearlyAllLosses =
                times.size() >= kMinRowLinks && times.size() + 1 >= total;
            if (!isRecurring || !hasNearlyAllLosses) {
                continue;
            }
            const base::Instant failedAt = m_observed.store.links.findLastFailure(name);
            if (failedAt < findPathRecovery(name)) {
                continue;
            }
            if (canTestLinks(name) && !std::ranges::contains(m_result.links.cutOffNodes, name)) {
                // Suspicions mean that TCP pings fail too, as they do in repeated short outages.
                node(name).facts.add(Fact::PeerLinksLossy,
                                     !isSuspected(name, from) && !mayLossBeCommon);
                m_evidence.symptoms.push_back(
                    {Fact::LinkDown,
                     name,
                     {},
                     phrase("Indirect probes between {0} and its peers fail intermittently", name),
                     first,
                     failedAt});
            }
        }
    }

    void addGroupLossFacts(bool isSeparated) {
        if (!m_result.groups.empty() || isSeparated) {
            return;
        }
        const base::Instant from = std::max(m_snapshot.now() - kPeerLossWindow,
                                            m_observed.previous.separation.separatedAt);
        m_result.groups =
            findLossyGroups(m_observed.store.links, from,
                            [this](const std::string& name) { return canTestLinks(name); });
        m_evidence.cluster.add(Fact::GroupsLossy, !m_result.groups.empty());
    }

    /// Marks the nodes that started more than one of the current suspicions.
    void addSuspecterFacts() {
        std::set<std::string_view> suspecters;
        for (const Symptom& symptom : m_evidence.symptoms) {
            if (symptom.kind != Fact::ReportedSuspect || !findStatus(m_snapshot, symptom.other)) {
                continue;
            }
            const bool isFirstSuspicion = suspecters.insert(symptom.other).second;
            if (!isFirstSuspicion) {
                node(symptom.other).facts.add(Fact::SuspectsPeers);
            }
        }
    }

    /// Returns true if a link between the local node and the group has worked since the failures
    /// began.
    bool reachesLocalNode(const std::vector<std::string>& group) const {
        return std::ranges::any_of(group, [this](const std::string& name) {
            const PeerLink* link = m_observed.store.links.find(name, m_observed.store.self);
            return link && link->failures() == 0 && link->lastSuccess() >= m_result.links.since;
        });
    }

    /// Classifies the groups between which indirect probes fail: as bridged, as cut off, or as kept
    /// alive by TCP.
    ProbedGroups addProbedGroupFacts() {
        const NodeGroups& groups = m_result.links.groups;
        if (groups.empty()) {
            return ProbedGroups::Connected;
        }
        std::size_t suspected = 0;
        std::size_t groupsReachingLocalNode = 0;
        bool hasLateView = false;
        for (const auto& group : groups) {
            for (const std::string& name : group) {
                node(name).facts.add(Fact::PeerLinkBroken);
                if (isSuspected(name, m_result.links.since)) {
                    ++suspected;
                }
                if (!hasLateView) {
                    hasLateView = awaitLateView(name);
                }
            }
            if (reachesLocalNode(group)) {
                ++groupsReachingLocalNode;
            }
        }
        for (const std::string& name : groups.back()) {
            addLinkSymptom(name,
                           phrase("Indirect probes between {0} and several peers fail", name));
        }
        m_result.groups = groups;
        const bool doAllLinksFail = groups.front().size() == 1;
        m_result.isLocalNodeBridge = groupsReachingLocalNode > 1 && !doAllLinksFail;
        const bool isBridged = !m_result.links.bridges.empty() || m_result.isLocalNodeBridge;
        // If no link works, a few suspicions are normal even while TCP pings succeed.
        const std::size_t tolerated = doAllLinksFail ? groups.size() / 2 : 1;
        const bool isCutOff = !isBridged && suspected > tolerated;
        m_evidence.cluster.add(Fact::GroupsBridged, isBridged);
        m_evidence.cluster.add(Fact::GroupsCutOff, isCutOff);
        m_evidence.cluster.add(Fact::GroupsKeptAliveByTcp, !isBridged && !isCutOff && hasLateView);
        if (isBridged) {
            return ProbedGroups::Bridged;
        }
        return isCutOff ? ProbedGroups::CutOff : ProbedGroups::Connected;
    }

    /// Returns the first node of the group without a fault that separates it from its peers, or
    /// null if there is none or if that node is unidentified.
    const MemberStatus* findRepresentative(const std::vector<std::string>& group) const {
        constexpr Facts kSeparatingFaults{Fact::MinorityKey, Fact::AddressContested,
                                          Fact::AddressInvalid, Fact::RespondsElsewhere};
        for (const std::string& name : group) {
            if (!isVisitor(m_snapshot, name) &&
                !m_evidence.factsOf(m_snapshot, name).hasAny(kSeparatingFaults)) {
                return findStatus(m_snapshot, name);
            }
        }
        return nullptr;
    }

    /// Returns the groups of the member views, from the gossip pool that has the most of them.
    /// Omits groups whose nodes all have a fault that separates them from their peers.
    NodeGroups findViewGroups() const {
        std::map<GossipPoolKey, NodeGroups> byPool;
        for (const auto& responders : m_observed.partitions.groups()) {
            std::vector<std::string> names = m_snapshot.responderNames(responders);
            // The first node represents the group, so unidentified responders go last.
            std::stable_partition(names.begin(), names.end(), [this](const std::string& name) {
                return findStatus(m_snapshot, name) != nullptr;
            });
            if (const MemberStatus* representative = findRepresentative(names)) {
                byPool[makePoolKey(m_observed, *representative)].push_back(std::move(names));
            }
        }
        const auto most = std::ranges::max_element(
            byPool, {}, [](const auto& entry) { return entry.second.size(); });
        return most == byPool.end() ? NodeGroups() : most->second;
    }

    /// Returns true if `observer` lists one of `names` in any state, or Serf lists one as failed.
    bool hasRecordOfAny(const std::string& observer, const std::vector<std::string>& names) const {
        return std::ranges::any_of(names, [&](const std::string& name) {
            const MemberStatus* status = findStatus(m_snapshot, name);
            if (status && status->serfStatus() == SerfStatus::Failed) {
                return true;
            }
            return m_snapshot.view(*m_snapshot.findResponder(observer)).find(name) != nullptr;
        });
    }

    /// Returns true if the largest group and another one have been part of the same cluster.
    bool haveCommonPast(const NodeGroups& groups) const {
        const std::vector<std::string>& largest = groups.front();
        return std::any_of(groups.begin() + 1, groups.end(), [&](const auto& group) {
            return hasRecordOfAny(largest.front(), group) || hasRecordOfAny(group.front(), largest);
        });
    }

    /// Returns true if a node of `observers` lists one of `names` as suspect, dead or failed.
    bool listsAsFailed(const std::vector<std::string>& observers,
                       const std::vector<std::string>& names) const {
        const RetainedMembers* retained = m_observed.store.appStates.retainedMembers();
        for (const std::string& name : names) {
            const auto member = m_snapshot.matrix().findMember(name);
            // Older versions of memberlist show a node that left as dead.
            if (!member || m_snapshot.status(*member).serfStatus() == SerfStatus::Left) {
                continue;
            }
            for (const std::string& observer : observers) {
                const auto state =
                    m_snapshot.reportedState(*member, *m_snapshot.findResponder(observer));
                const bool isSuspectOrDead =
                    state == wire::NodeState::Suspect || state == wire::NodeState::Dead;
                if (isSuspectOrDead || (retained && retained->isRetained(observer, name))) {
                    return true;
                }
            }
        }
        return false;
    }

    /// Returns true if links between the groups fail, or two groups list each other as failed. That
    /// evidence stays valid after the groups have reaped each other.
    bool hasNetworkFailed(const NodeGroups& groups) const {
        if (!m_result.links.groups.empty() ||
            m_observed.previous.separation.partitionedAt > m_snapshot.now() - kSeparationEcho) {
            return true;
        }
        return std::any_of(groups.begin() + 1, groups.end(), [&](const auto& group) {
            return listsAsFailed(groups.front(), group) && listsAsFailed(group, groups.front());
        });
    }

    /// Returns true if the groups only fail to list each other, so that a join may be all they
    /// need.
    bool areDisjoint(const NodeGroups& groups, bool hasOnlyLoneOutsiders) const {
        if (!hasOnlyLoneOutsiders) {
            return !hasNetworkFailed(groups);
        }
        if (haveCommonPast(groups) || wasRecentlySeparated()) {
            return false;
        }
        // Without Serf, an isolated node that its peers have reaped looks like one that never
        // joined.
        return m_observed.partitions.areSeparateClusters() || findCommonAddress(groups);
    }

    /// Returns an address that no node advertises and at which every group has recently responded.
    std::optional<base::Endpoint> findCommonAddress(const NodeGroups& groups) const {
        for (const auto& entry : m_observed.store.names.periods()) {
            const auto& periods = entry.second;
            if (periods.size() < groups.size() ||
                std::ranges::any_of(periods, &AddressHistory::Period::isAdvertised)) {
                continue;
            }
            const auto hasResponded = [&](const std::vector<std::string>& group) {
                return std::ranges::any_of(periods, [&](const AddressHistory::Period& period) {
                    const bool isRecent = m_snapshot.now() < period.last + kAddressEvidenceTime;
                    return isRecent && period.otherAddress &&
                           std::ranges::count(group, period.name) > 0;
                });
            };
            if (std::ranges::all_of(groups, hasResponded)) {
                return entry.first;
            }
        }
        return std::nullopt;
    }

    /// Overloaded nodes mark each other as dead at random. A partition differs from that in that
    /// two groups of several nodes contain most of the cluster.
    bool mayResultFromOverload(const NodeGroups& groups) const {
        const VerdictCounts& counts = m_snapshot.memberIndex().counts;
        const bool hasMostNodes =
            3 * (groups[0].size() + groups[1].size()) > 2 * (counts.total() - counts.left);
        const bool isClearSplit = groups[1].size() > 1 && hasMostNodes;
        return hasClusterFact(Fact::Overloaded) && !isClearSplit;
    }

    bool isLinkCut(const std::string& a, const std::string& b) const {
        const PeerLink* link = m_observed.store.links.find(a, b);
        const bool isFailing =
            link && link->failures() > 0 && link->lastFailure() > link->lastSuccess();
        if (!isFailing || link->lastFailure() < m_snapshot.now() - kLinkFailureLifetime) {
            return false;
        }
        return canTestLinks(a) && canTestLinks(b);
    }

    /// Returns the parts of a group between which every link was tested and fails. Returns the
    /// whole group if a part is a single node, because that node may have a fault of its own.
    NodeGroups divideAtCutLinks(const std::vector<std::string>& group) const {
        NodeGroups parts;
        std::vector<std::string> remaining = group;
        while (!remaining.empty()) {
            std::vector<std::string>& part = parts.emplace_back(1, remaining.front());
            remaining.erase(remaining.begin());
            for (std::size_t i = 0; i < part.size(); ++i) {
                const auto reached = std::stable_partition(
                    remaining.begin(), remaining.end(),
                    [&](const std::string& peer) { return isLinkCut(part[i], peer); });
                part.insert(part.end(), reached, remaining.end());
                remaining.erase(reached, remaining.end());
            }
            if (part.size() == 1 || part.size() == group.size()) {
                return {group};
            }
        }
        return parts;
    }

    /// Member views lag behind the probes, so one of their groups may already be divided.
    NodeGroups refineViewGroups(const NodeGroups& groups) const {
        NodeGroups refined;
        for (const auto& group : groups) {
            std::ranges::move(divideAtCutLinks(group), std::back_inserter(refined));
        }
        std::ranges::stable_sort(refined, std::greater(), std::ranges::size);
        return refined;
    }

    /// Classifies the groups of the member views: as disjoint, as isolated nodes, or as cut off.
    /// These groups replace those of the probes. Returns true for a separation.
    bool addViewGroupFacts(ProbedGroups probed) {
        const bool hasBaseline = m_snapshot.isOneShot() || m_snapshot.hasCompletedRound();
        if (!hasBaseline || !m_observed.partitions.isPartitioned() ||
            probed == ProbedGroups::Bridged) {
            return false;
        }
        NodeGroups groups = findViewGroups();
        if (groups.size() < 2 || mayResultFromOverload(groups)) {
            return false;
        }
        // The groups are sorted by size. Single nodes are outsiders only while they are a minority.
        const bool hasOnlyLoneOutsiders =
            groups[1].size() == 1 && groups.front().size() >= groups.size();
        if (areDisjoint(groups, hasOnlyLoneOutsiders)) {
            m_evidence.cluster.add(Fact::GroupsDisjoint);
            m_result.commonAddress = findCommonAddress(groups);
            m_evidence.cluster.add(Fact::GroupsShareAddress, m_result.commonAddress.has_value());
            m_result.groups = std::move(groups);
            return false;
        }
        if (hasOnlyLoneOutsiders) {
            return addIsolatedNodeFacts(groups);
        }
        addPartitionFacts(groups);
        return true;
    }

    void addPartitionFacts(const NodeGroups& groups) {
        m_evidence.cluster.add(Fact::GroupsCutOff);
        // After the groups have reaped each other, their nodes may have no other symptom.
        const std::string& name = groups.back().front();
        if (!m_evidence.factsOf(m_snapshot, name).hasAny(kNoContactSymptoms)) {
            m_evidence.symptoms.push_back(
                {Fact::Missing,
                 name,
                 {},
                 phrase("{0} and some of its peers do not list each other as alive", name),
                 m_snapshot.now()});
        }
        m_result.groups = refineViewGroups(groups);
    }

    /// Returns true if a node is isolated.
    bool addIsolatedNodeFacts(const NodeGroups& groups) {
        // After a partition, nodes rejoin one at a time.
        if (wasRecentlyPartitioned()) {
            return false;
        }
        bool isSeparated = false;
        // A brief suspicion or a restart must not be taken for isolation.
        for (auto group = groups.begin() + 1; group != groups.end(); ++group) {
            const MemberStatus* status = findStatus(m_snapshot, group->front());
            const std::optional<base::Instant> due =
                status ? findIsolationTime(*status) : std::nullopt;
            if (!due) {
                continue;
            }
            if (m_snapshot.isOneShot() || m_snapshot.now() > *due) {
                node(group->front()).facts.add(Fact::CutOffFromPeers);
                isSeparated = true;
            } else {
                m_evidence.rechecks.add(*due);
            }
        }
        return isSeparated;
    }

    /// Returns the time after which a node outside the largest group has failed to refute or to
    /// join.
    static std::optional<base::Instant> findIsolationTime(const MemberStatus& status) {
        if (const std::optional<base::Instant>& since = status.history()->disputedSince) {
            return *since + kRefuteTime;
        }
        if (status.joinedAt() && status.history()->absences.empty()) {
            return *status.joinedAt() + kRejoinTime;
        }
        return std::nullopt;
    }

    /// Returns the silent periods that the verdicts do not show: those of nodes that are not marked
    /// down yet, and those of nodes that have returned. An ongoing period ends at Instant::max().
    std::vector<Absence> listUnmarkedAbsences() const {
        std::vector<Absence> absences;
        for (const NodeEvidence* peer :
             m_evidence.nodesWith({}, {Fact::ReachedByPeers, Fact::AddressContested})) {
            const MemberHistory& history = *peer->status.history();
            if (peer->status.verdict() != Verdict::Alive || peer->status.isVisitor()) {
                continue;
            }
            const bool hasJustFallenSilent =
                history.currentAbsence && peer->facts.has(Fact::NoRoute) &&
                m_snapshot.now() < history.currentAbsence->from + kJointFailureWindow;
            if (hasJustFallenSilent) {
                absences.push_back({history.currentAbsence->from, base::Instant::max()});
            } else if (!history.absences.empty() && !history.absences.back().refused) {
                absences.push_back(history.absences.back());
            }
        }
        return absences;
    }

    /// A lookup reveals the address of a node that only Serf lists, and starts its polls.
    static bool needsAddressLookup(const NodeEvidence& entry) {
        const MemberStatus& status = entry.status;
        if (status.wasEverListed() || entry.reach) {
            return false;
        }
        const bool isAbsenceExpected = status.verdict() == Verdict::Left || status.isVisitor() ||
                                       entry.facts.has(Fact::HasSuccessor);
        const bool hasFailed =
            status.verdict() == Verdict::Dead || status.serfStatus() == SerfStatus::Failed;
        return hasFailed && !isAbsenceExpected;
    }

    /// Returns true if the node's silence began together with `other`, and its last failed poll is
    /// not much later than the end of `other`. The times need not be equal, because the nodes of
    /// one outage are marked down one after another, and also return that way.
    static bool sharesOutage(const Reachability& reach, const Absence& other) {
        if (std::chrono::abs(other.from - reach.unresponsiveSince()) > kOutageRecoveryTime) {
            return false;
        }
        return !reach.failure() || reach.failure()->lastAt - kOutageRecoveryTime <= other.until;
    }

    /// Returns true if the host of a node that is marked down does not respond. Without any
    /// contact, only the verdict Dead shows that.
    static bool isHostSilent(const NodeEvidence& entry) {
        if (!entry.reach) {
            return entry.status.verdict() == Verdict::Dead;
        }
        return entry.reach->isUnresponsive() && !entry.reach->isHostReachable();
    }

    void addFailedNodeFacts() {
        addReachedByPeersFacts();
        const std::vector<Absence> unmarked = listUnmarkedAbsences();
        std::multimap<base::Instant, NodeEvidence*> silent;
        for (auto& [member, entry] : m_evidence.nodes) {
            if (needsAddressLookup(entry)) {
                m_evidence.probeRequests.push_back(
                    {Probe::AddressLookup, std::string(entry.name()), {}});
            }
            const Verdict verdict = entry.status.verdict();
            const bool isMarkedDown = verdict == Verdict::Dead || verdict == Verdict::Suspect;
            if (!isMarkedDown || entry.status.isVisitor()) {
                continue;
            }
            entry.facts.add(Fact::AddressUnknown,
                            entry.status.isDeadWithoutAddress() && !entry.reach);
            if (!isHostSilent(entry)) {
                continue;
            }
            silent.emplace(entry.status.verdictSince(), &entry);
            for (const Absence& other : unmarked) {
                if (entry.reach && sharesOutage(*entry.reach, other)) {
                    entry.facts.add(Fact::FailedTogether);
                    break;
                }
            }
        }
        addJointFailureFacts(silent);
    }

    /// Marks the nodes that went down at about the same time. The key is the time of the verdict.
    static void addJointFailureFacts(const std::multimap<base::Instant, NodeEvidence*>& silent) {
        if (silent.empty()) {
            return;
        }
        for (auto next = std::next(silent.begin()); next != silent.end(); ++next) {
            const auto& [earlierSince, earlier] = *std::prev(next);
            const auto& [laterSince, later] = *next;
            // A node that restarted under new names is one failure, not several.
            const bool isSameHost = !earlier->status.isDeadWithoutAddress() &&
                                    earlier->status.address() == later->status.address();
            if (laterSince <= earlierSince + kJointFailureWindow && !isSameHost) {
                earlier->facts.add(Fact::FailedTogether);
                later->facts.add(Fact::FailedTogether);
            }
        }
    }

    const Observations& m_observed;
    const ClusterSnapshot& m_snapshot;
    Evidence& m_evidence;
    ConnectivityEvidence& m_result;
};

}  // namespace

bool canTestLinks(const ClusterSnapshot& snapshot, const Evidence& evidence,
                  const std::string& name) {
    const MemberStatus* status = findStatus(snapshot, name);
    if (!status || status->isVisitor()) {
        return false;
    }
    const Reachability* reach = snapshot.reachability().find(name);
    const bool isDown = status->verdict() == Verdict::Dead || status->verdict() == Verdict::Left;
    const bool hasAmbiguousAddress = reach && reach->hasAmbiguousAddress();
    return !isDown && !hasAmbiguousAddress &&
           !evidence.factsOf(snapshot, name).hasAny(kFaultsThatFailLinks);
}

void collectConnectivityEvidence(const Observations& observed, Evidence& evidence) {
    ConnectivityCollector(observed, evidence).collect();
}

}  // namespace swimscope::diagnosis
