#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/evidence/fact.h"
#include "engine/monitor/diagnosis/evidence/link_matrix.h"
#include "engine/monitor/diagnosis/evidence/path_evidence.h"
#include "engine/monitor/diagnosis/evidence/pools.h"
#include "engine/monitor/diagnosis/evidence/recheck.h"
#include "engine/monitor/diagnosis/state/addresses.h"
#include "engine/monitor/diagnosis/state/cluster_snapshot.h"
#include "engine/monitor/diagnosis/state/observation_store.h"
#include "engine/monitor/diagnosis/state/partitions.h"
#include "engine/monitor/diagnosis/status/probe_request.h"

namespace swimscope::diagnosis {

/// The state from which evidence is derived. The references are valid for one evaluation.
struct Observations {
    const ClusterSnapshot& snapshot;
    const Partitions& partitions;
    const ObservationStore& store;
    /// The conclusions of the earlier evaluations.
    const Conclusions& previous;

    const ProductList& products() const { return store.appStates.products(); }
    /// Returns the cluster's product.
    const Product& product() const { return store.appStates.product(); }
    /// Returns the product that a node's role names, or else the cluster's.
    const Product& productOf(const MemberStatus& node) const {
        const std::string& id = node.role()->productId;
        return id.empty() ? product() : products().find(id);
    }
};

/// An observation that is inconsistent with a healthy cluster.
struct Symptom {
    /// One of the facts in the first group of Fact.
    Fact kind = Fact::ReportedDead;
    std::string node;
    /// The second node involved, if any: the other end of a link, or the node that started the
    /// suspicion.
    std::string other = {};
    /// The line shown as evidence in a finding.
    base::Phrase text;
    base::Instant since{};
    /// See Match::lastSampleAt.
    std::optional<base::Instant> lastSampleAt = {};
    /// True if only a ping series shows the symptom, and the routine polls and pings do not.
    bool isFromPingSeries = false;
};

/// The facts about one member.
struct NodeEvidence {
    /// Row in the ClusterSnapshot.
    std::size_t member;
    const MemberStatus& status;
    /// Null if this host has never contacted the node.
    const Reachability* reach;
    /// The node's facts and, once collectEvidence() returns, the facts about the cluster.
    Facts facts = {};
    /// The node that replaced this one. Set with Fact::HasSuccessor.
    std::string_view successor = {};
    /// The address behind Fact::AddressInvalid. After a restart, the node's own view and those of
    /// its peers can have different addresses, of which only one is invalid.
    std::optional<base::Endpoint> invalidAddress = {};
    /// Evidence lines about the effect of the node's failure, such as the remaining servers.
    std::vector<base::Phrase> impact = {};

    std::string_view name() const { return status.name(); }
};

/// A node or seed that responds in another protocol, or with another key or label.
struct ProtocolMismatch {
    /// The node's name, or the address of a seed that is not a member.
    std::string name;
    const poller::EndpointCheckResult& check;
    /// The facts that the check observed, and PeersReadable.
    Facts facts;
};

/// What the member views and indirect probes show about the connectivity between nodes.
struct ConnectivityEvidence {
    LinkPattern links;
    /// The groups that GroupsCutOff, GroupsBridged, GroupsKeptAliveByTcp, GroupsLossy or
    /// GroupsDisjoint refers to.
    NodeGroups groups;
    /// The address that leads to all of `groups`. Set with GroupsShareAddress.
    std::optional<base::Endpoint> commonAddress;
    /// True if the local node has working links to several of `groups`.
    bool isLocalNodeBridge = false;
    /// True if nodes of one cluster are cut off from each other.
    bool isSeparated = false;
};

/// The broken links of the node that runs on this host, as the failed polls show them.
struct HostLinkEvidence {
    std::string node;
    /// Empty without Fact::HostLinksFail.
    std::vector<std::string> unreachedPeers;
};

/// The facts that the rules match against in one evaluation.
struct Evidence {
    std::vector<Symptom> symptoms;
    Facts cluster;
    /// The gossip pools, largest first.
    std::vector<Pool> pools;
    ConnectivityEvidence connectivity;
    /// One entry for each of ClusterSnapshot::nontrivialRows(), by row.
    std::map<std::size_t, NodeEvidence> nodes;
    PathEvidence paths;
    std::vector<ProtocolMismatch> mismatches;
    /// The probes that the collectors need regardless of any finding.
    std::vector<ProbeRequest> probeRequests;
    /// The later polls that the collectors need before they can add a symptom or fact.
    RecheckRequests rechecks;
    std::vector<DuplicateProcesses> duplicateProcesses;
    /// Rules find these links in `connectivity`, to which reconcileEvidence() adds them.
    HostLinkEvidence hostLinks;
    /// By row, the successor that the product's registry names, or nullopt if the registry rules
    /// one out. reconcileEvidence() applies them to `nodes`.
    std::map<std::size_t, std::optional<std::string_view>> registrySuccessors;

    /// Returns the entry of a member, and adds it if there is none.
    NodeEvidence& node(const ClusterSnapshot& snapshot, std::size_t member);
    /// Returns the facts about the named node, or only the facts about the cluster if the node has
    /// no entry.
    Facts factsOf(const ClusterSnapshot& snapshot, std::string_view name) const;
    /// Returns the nodes that have all of `required` and none of `excluded`, in member order.
    std::vector<const NodeEvidence*> nodesWith(Facts required, Facts excluded = {}) const;
};

std::vector<std::string> listNames(const std::vector<const NodeEvidence*>& nodes);

/// Runs the passes below and those of the products. The definition lists them in order, with what
/// each reads and writes.
Evidence collectEvidence(const Observations& observed);

void collectResponseEvidence(const Observations& observed, Evidence& evidence);
void collectProtocolEvidence(const Observations& observed, Evidence& evidence);
void collectIdentityEvidence(const Observations& observed, Evidence& evidence);
void collectAccessEvidence(const Observations& observed, Evidence& evidence);
void collectPathEvidence(const Observations& observed, Evidence& evidence);
void collectConnectivityEvidence(const Observations& observed, Evidence& evidence);
void collectHostLinkEvidence(const Observations& observed, Evidence& evidence);
void collectLifecycleEvidence(const Observations& observed, Evidence& evidence);

/// Resolves the overlaps between the results of the collectors. No other pass changes or removes a
/// result.
void reconcileEvidence(const Observations& observed, Evidence& evidence);

/// Returns the symptoms of the members in member order. Nodes that are run by a Swimscope instance
/// are skipped, because they only monitor the cluster.
std::vector<Symptom> collectSymptoms(const Observations& observed, RecheckRequests& rechecks);

}  // namespace swimscope::diagnosis
