#include "engine/diagnosis/evidence/connectivity_evidence.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <tuple>

#include "engine/diagnosis/status/formatting.h"
#include "engine/diagnosis/thresholds.h"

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
          m_out(evidence.connectivity) {}

    void collect() {
        m_out.links = readCurrentLinks();
        addLinkFacts();
        addReachedByPeersFacts();
        addBlockFacts();
        const bool hasBaseline = m_snapshot.isOneShot() || m_snapshot.hasCompletedRound();
        if (hasBaseline && m_observed.partitions.isPartitioned() &&
            !hasClusterFact(Fact::GroupsBridged)) {
            addViewFacts();
        }
        addFailedNodeFacts();
        Facts& cluster = m_evidence.cluster;
        cluster.add(Fact::GroupsDiverged,
                    m_observed.partitions.isPartitioned() || !m_out.links.groups.empty());
        cluster.add(Fact::RecentlyDiverged, m_out.isSeparated || wasRecentlySeparated());
        cluster.add(Fact::MutualSuspicions,
                    !m_observed.store.suspicions.mutuallySuspectedNodes().empty());
        addPeerLossFacts();
        addGroupLossFacts();
        addSuspecterFacts();
    }

private:
    bool hasClusterFact(Fact fact) const { return m_evidence.cluster.has(fact); }
    /// Returns the entry of a node that is known to be a member.
    NodeEvidence& node(const std::string& name) {
        return m_evidence.node(m_snapshot, *m_snapshot.matrix().findMember(name));
    }
    void addSymptom(const std::string& name, Phrase text, const std::string& peer = {}) {
        m_evidence.symptoms.push_back({Fact::LinkDown, name, peer, std::move(text),
                                       m_out.links.since, m_out.links.lastFailureAt});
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
        if (links.cutOffNodes.empty() && !m_observed.partitions.isPartitioned() &&
            history.separatedAt > m_snapshot.now() - kLinkRetestTime) {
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
        const base::Instant due = m_out.links.since + kSuspicionDelay;
        if (reach && !reach->isFetchFailing() &&
            reach->fetchedAt() >= (m_snapshot.isOneShot() ? base::Instant::min() : due)) {
            return true;
        }
        m_evidence.rechecks.add(due);
        return false;
    }

    void addLinkFacts() {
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
        for (const auto* entry : m_out.links.failedLinks) {
            const auto& [a, b] = entry->first;
            node(a).facts.add(Fact::PeerLinkBroken);
            node(b).facts.add(Fact::PeerLinkBroken);
            addSymptom(a, phrase("Indirect probes between {0} and {1} fail", a, b), b);
        }
        for (const std::string& name : m_out.links.cutOffNodes) {
            const bool isCutOff = isSuspected(name, m_out.links.since);
            Facts& facts = node(name).facts;
            facts = facts | Facts{Fact::PeerLinksFail, Fact::PeerLinkBroken};
            facts.add(Fact::CutOffFromPeers, isCutOff);
            if (isCutOff) {
                m_out.isSeparated = true;
            } else if (awaitLateView(name)) {
                facts.add(Fact::KeptAliveByTcp, !suspectsAnyPeer(name) && !wasRecentlySeparated());
            }
            addSymptom(name, phrase("Indirect probes between {0} and its peers fail", name));
        }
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

    /// Finds the nodes that have most of the links that failed once and then worked again.
    void addPeerLossFacts() {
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
            if (!isRecurring || !hasNearlyAllLosses || hasClusterFact(Fact::RecentlyDiverged)) {
                continue;
            }
            const base::Instant failedAt = m_observed.store.links.findLastFailure(name);
            if (failedAt < findPathRecovery(name)) {
                continue;
            }
            if (canTestLinks(name) && !node(name).facts.has(Fact::PeerLinksFail)) {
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

    void addGroupLossFacts() {
        if (!m_out.groups.empty() || m_out.isSeparated) {
            return;
        }
        const base::Instant from = std::max(m_snapshot.now() - kPeerLossWindow,
                                            m_observed.previous.separation.separatedAt);
        m_out.groups =
            findLossyGroups(m_observed.store.links, from,
                            [this](const std::string& name) { return canTestLinks(name); });
        m_evidence.cluster.add(Fact::GroupsLossy, !m_out.groups.empty());
    }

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

    void addBlockFacts() {
        const NodeGroups& groups = m_out.links.groups;
        if (groups.empty()) {
            return;
        }
        std::size_t suspected = 0;
        std::size_t localLinks = 0;
        bool hasView = false;
        for (const auto& group : groups) {
            bool reachesLocalNode = false;
            for (const std::string& name : group) {
                node(name).facts.add(Fact::PeerLinkBroken);
                if (isSuspected(name, m_out.links.since)) {
                    ++suspected;
                }
                if (!hasView) {
                    hasView = awaitLateView(name);
                }
                const PeerLink* link = m_observed.store.links.find(name, m_observed.store.self);
                if (link && link->failures() == 0 && link->lastSuccess() >= m_out.links.since) {
                    reachesLocalNode = true;
                }
            }
            if (reachesLocalNode) {
                ++localLinks;
            }
        }
        for (const std::string& name : groups.back()) {
            addSymptom(name, phrase("Indirect probes between {0} and several peers fail", name));
        }
        m_out.groups = groups;
        m_out.isLocalNodeBridge = localLinks > 1 && groups.front().size() > 1;
        const bool isBridged = !m_out.links.bridges.empty() || m_out.isLocalNodeBridge;
        // If no link works, a few suspicions are normal even while TCP pings succeed.
        const std::size_t tolerated = groups.front().size() == 1 ? groups.size() / 2 : 1;
        const bool isCutOff = !isBridged && suspected > tolerated;
        m_evidence.cluster.add(Fact::GroupsBridged, isBridged);
        m_evidence.cluster.add(Fact::GroupsCutOff, isCutOff);
        m_evidence.cluster.add(Fact::GroupsKeptAliveByTcp, !isBridged && !isCutOff && hasView);
        if (isBridged || isCutOff) {
            m_out.isSeparated = true;
        }
    }

    /// Returns the groups of the member views, from the gossip pool that has the most of them.
    /// Omits groups whose nodes all have a fault that separates them from their peers.
    NodeGroups findViewGroups() const {
        std::map<std::tuple<std::string, bool, std::string>, NodeGroups> byPool;
        for (const auto& responders : m_observed.partitions.groups()) {
            std::vector<std::string> names = m_snapshot.responderNames(responders);
            // The first node represents the group, so unidentified responders go last.
            std::stable_partition(names.begin(), names.end(), [this](const std::string& name) {
                return findStatus(m_snapshot, name) != nullptr;
            });
            const auto peer = std::ranges::find_if(names, [this](const std::string& name) {
                return !isSwimscopeNode(m_snapshot, name) &&
                       !m_evidence.factsOf(m_snapshot, name)
                            .hasAny({Fact::MinorityKey, Fact::AddressContested,
                                     Fact::AddressInvalid, Fact::RespondsElsewhere});
            });
            const MemberStatus* status =
                peer == names.end() ? nullptr : findStatus(m_snapshot, *peer);
            if (status) {
                const app_protocols::MemberRole& role = status->role();
                const bool isServerPool =
                    m_observed.productOf(*status).isInServerPool(status->name(), role);
                byPool[{role.isAgent ? role.product : "", isServerPool,
                        role.isAgent && !isServerPool ? role.site() : ""}]
                    .push_back(std::move(names));
            }
        }
        const auto most = std::ranges::max_element(
            byPool, {}, [](const auto& entry) { return entry.second.size(); });
        return most == byPool.end() ? NodeGroups() : most->second;
    }

    /// Returns true if a group lists a node of another group in any state, or if Serf lists a
    /// running node as failed.
    bool haveCommonPast(const NodeGroups& groups) const {
        const auto lists = [this](const std::string& observer, const std::string& name) {
            const MemberStatus* status = findStatus(m_snapshot, name);
            return (status && status->serfStatus() == SerfStatus::Failed) ||
                   m_snapshot.view(*m_snapshot.findResponder(observer)).find(name);
        };
        return std::any_of(groups.begin() + 1, groups.end(), [&](const auto& group) {
            const auto anyListed = [&](const auto& observers, const auto& names) {
                return std::ranges::any_of(
                    names, [&](const std::string& name) { return lists(observers.front(), name); });
            };
            return anyListed(groups.front(), group) || anyListed(group, groups.front());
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
        if (!m_out.links.groups.empty() ||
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
            const auto responds = [&](const std::vector<std::string>& group) {
                return std::ranges::any_of(entry.second, [&](const AddressHistory::Period& period) {
                    return period.otherAddress && std::ranges::count(group, period.name) > 0 &&
                           m_snapshot.now() < period.last + kAddressEvidenceTime;
                });
            };
            if (entry.second.size() >= groups.size() && std::ranges::all_of(groups, responds) &&
                std::ranges::none_of(entry.second, &AddressHistory::Period::isAdvertised)) {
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

    void addViewFacts() {
        NodeGroups groups = findViewGroups();
        if (groups.size() < 2 || mayResultFromOverload(groups)) {
            return;
        }
        const bool hasOnlyLoneOutsiders =
            groups[1].size() == 1 && groups.front().size() >= groups.size();
        if (areDisjoint(groups, hasOnlyLoneOutsiders)) {
            m_evidence.cluster.add(Fact::GroupsDisjoint);
            m_out.commonAddress = findCommonAddress(groups);
            m_evidence.cluster.add(Fact::GroupsShareAddress, m_out.commonAddress.has_value());
            m_out.groups = std::move(groups);
            return;
        }
        if (!hasOnlyLoneOutsiders) {
            m_evidence.cluster.add(Fact::GroupsCutOff);
            m_out.isSeparated = true;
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
            m_out.groups = refineViewGroups(groups);
            return;
        }
        // After a partition, nodes rejoin one at a time.
        if (wasRecentlyPartitioned()) {
            return;
        }
        // A brief suspicion or a restart must not be taken for isolation.
        for (auto group = groups.begin() + 1; group != groups.end(); ++group) {
            const MemberStatus* status = findStatus(m_snapshot, group->front());
            const std::optional<base::Instant> due =
                status ? findIsolationTime(*status) : std::nullopt;
            if (due && (m_snapshot.isOneShot() || m_snapshot.now() > *due)) {
                node(group->front()).facts.add(Fact::CutOffFromPeers);
                m_out.isSeparated = true;
            } else if (due) {
                m_evidence.rechecks.add(*due);
            }
        }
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
            if (peer->status.verdict() != Verdict::Alive || peer->status.isSwimscopeNode()) {
                continue;
            }
            if (history.currentAbsence && peer->facts.has(Fact::NoRoute) &&
                m_snapshot.now() < history.currentAbsence->from + kJointFailureWindow) {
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
        const bool isAbsenceExpected = status.verdict() == Verdict::Left ||
                                       status.isSwimscopeNode() ||
                                       entry.facts.has(Fact::HasSuccessor);
        const bool hasFailed =
            status.verdict() == Verdict::Dead || status.serfStatus() == SerfStatus::Failed;
        return hasFailed && !isAbsenceExpected;
    }

    void addFailedNodeFacts() {
        const std::vector<Absence> unmarked = listUnmarkedAbsences();
        std::multimap<base::Instant, NodeEvidence*> silent;
        for (auto& [member, failed] : m_evidence.nodes) {
            const Verdict verdict = failed.status.verdict();
            if (needsAddressLookup(failed)) {
                m_evidence.probeRequests.push_back(
                    {Probe::AddressLookup, std::string(failed.name()), {}});
            }
            if ((verdict != Verdict::Dead && verdict != Verdict::Suspect) ||
                failed.status.isSwimscopeNode()) {
                continue;
            }
            const Reachability* reach = failed.reach;
            failed.facts.add(Fact::AddressUnknown, failed.status.isDeadWithoutAddress() && !reach);
            const bool isSilent = reach ? reach->isUnresponsive() && !reach->isHostReachable()
                                        : verdict == Verdict::Dead;
            if (isSilent) {
                silent.emplace(failed.status.verdictSince(), &failed);
                // Nodes that share an outage are marked down, and return, one after another.
                const auto isShared = [reach](const Absence& other) {
                    return std::chrono::abs(other.from - reach->unresponsiveSince()) <=
                               kOutageRecoveryTime &&
                           (!reach->failure() ||
                            reach->failure()->lastAt - kOutageRecoveryTime <= other.until);
                };
                failed.facts.add(Fact::FailedTogether,
                                 reach && std::ranges::any_of(unmarked, isShared));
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
            const auto& [since, failed] = *std::prev(next);
            // A node that restarted under new names is one failure, not several.
            const bool isSameHost = !failed->status.isDeadWithoutAddress() &&
                                    failed->status.address() == next->second->status.address();
            if (next->first <= since + kJointFailureWindow && !isSameHost) {
                failed->facts.add(Fact::FailedTogether);
                next->second->facts.add(Fact::FailedTogether);
            }
        }
    }

    const Observations& m_observed;
    const ClusterSnapshot& m_snapshot;
    Evidence& m_evidence;
    ConnectivityEvidence& m_out;
};

}  // namespace

bool canTestLinks(const ClusterSnapshot& snapshot, const Evidence& evidence,
                  const std::string& name) {
    const MemberStatus* status = findStatus(snapshot, name);
    if (!status || status->isSwimscopeNode()) {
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
