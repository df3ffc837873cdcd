#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/monitor/diagnosis/product/product.h"
#include "engine/monitor/events/join_plan.h"
#include "engine/monitor/poller/member_view.h"
#include "engine/monitor/session/settings/settings.h"
#include "engine/node/app_protocols/app_protocol.h"
#include "engine/node/app_protocols/member_role.h"

namespace swimscope::session {

/// The parameters that a local node cannot change while it runs. See events::JoinPlan.
struct NodeSetup {
    std::string name;
    std::string app;
    std::uint8_t protocolVersion = 0;
    std::uint8_t delegateVersion = 0;
    app_protocols::PayloadFormats formats = {};
    /// If set, the node binds to this address instead of all interfaces.
    std::optional<base::IpAddress> loopbackIp = {};
    /// True if the cluster belongs to another program. The node must then give no host more access
    /// to it than that host has without Swimscope; see NodeAddress and ClusterFilter::Admission.
    bool isInProgramCluster = false;
    app_protocols::ClusterRole role = app_protocols::ClusterRole::None;

    bool operator==(const NodeSetup&) const = default;
};
/// Returns the setup of a node that has no plan.
NodeSetup makeDefaultSetup(const LiveSettings& settings);
/// Returns the options of the node's application protocol, without a random seed.
app_protocols::AppOptions makeAppOptions(const LiveSettings& settings, const NodeSetup& setup);

/// The results of the checks that precede a join.
struct JoinFacts {
    /// A peer's complete member list. Null if no cluster is known, as for a node without seeds.
    poller::MemberViewRef view = {};
    /// One list of each further cluster that the join would merge.
    std::vector<poller::MemberViewRef> otherViews = {};
    /// The format of a peer's ack payload.
    app_protocols::PayloadFormat ackFormat = app_protocols::PayloadFormat::Empty;
    /// The local node's advertise address.
    base::Endpoint address = {};
    /// See selectLoopbackIp().
    std::optional<base::IpAddress> loopbackIp = {};
    /// See NodeSetup::isInProgramCluster.
    bool isProgramCluster = false;
    /// The setup of a running node that the plan cannot replace.
    std::optional<NodeSetup> fixedSetup = {};
    /// See JoinChecks::checkSerfName().
    std::optional<base::Phrase> nameRisk = {};
    bool mergesClusters = false;
    /// See events::JoinRisk::Kind::OtherCluster.
    bool isOtherCluster = false;
    bool isUdpBlocked = false;
    /// See JoinCrashDetector::hasSuspectedCrash().
    bool hasSuspectedCrash = false;
};

/// The values that a local node presents to its peers. See events::JoinPlan.
struct ExposedValues {
    NodeSetup setup;
    base::Bytes meta;
    base::Bytes ackPayload;

    bool operator==(const ExposedValues&) const = default;
};
ExposedValues readExposedValues(const NodeSetup& setup, app_protocols::AppProtocol& protocol);

struct PlannedJoin {
    events::JoinPlan plan;
    NodeSetup setup;

    ExposedValues exposedValues() const { return {setup, plan.meta, plan.ackPayload}; }
};

/// Returns false if the settings leave the IP address of the local node's sockets to Swimscope.
bool hasBindIp(const LiveSettings& settings);

/// Returns the loopback address to which the local node binds, or nullopt for the configured
/// addresses. A node on all interfaces would relay between the network and a cluster on loopback.
/// The result is set if no bind IP is configured, and the seeds, the live nodes of `views` and
/// any advertise address are all on loopback. A host name counts through its view.
std::optional<base::IpAddress> selectLoopbackIp(const LiveSettings& settings,
                                                const std::vector<std::string>& seeds,
                                                const std::vector<poller::MemberViewRef>& views);

/// Decides how the local node presents itself, and which risks need the user's consent. Pure.
///
/// - A plain program passes the metadata and the ack payload of every peer to its own parser. The
///   local node therefore uses the peers' formats. If only one of the two is JSON or msgpack and
///   the other is empty, it uses that format for both.
/// - Among peers with protobuf or gob metadata, the default metadata is empty. Their decoders
///   reject text, and a copy of a peer's values would claim that peer's ID or address.
/// - No guess is safe for every program, so an unknown program needs consent. The exception is a
///   single node on this host's loopback interface with neither metadata nor an ack payload. It has
///   nothing to misread, and its broadcasts have no other recipient.
/// - A Serf cluster counts as an unknown program if all nodes have a tag with an address that the
///   local node lacks. A program that embeds Serf connects to each member at such an address.
/// - memberlist rejects a node whose versions are outside any peer's range (protocol.md 4.9).
/// - A node without a cluster to join is a founder. A node that joins is a member of a Swimscope
///   cluster if the founder runs, or if members run and no other program does. Members alone would
///   pass the role on forever in a program's cluster with which theirs has merged.
/// - A product adds the risks and conditions of its diagnosis::JoinPolicy.
PlannedJoin planJoin(const SessionConfig& config, const JoinFacts& facts);

struct RiskChange {
    /// The risks that are new or concern a further field. Earlier consent does not cover them.
    std::vector<events::JoinRisk> gained;
    /// All risks after the change.
    std::vector<events::JoinRisk> remaining;
};
/// Compares the plans of a node with `setup` before and after its settings change to `edited`.
RiskChange compareRisks(const SessionConfig& config, const LiveSettings& edited,
                        const JoinFacts& facts, const NodeSetup& setup);

/// Returns the product of the sender of `view`, whichever application is configured.
const diagnosis::Product& detectProduct(const poller::MemberView& view);

/// Returns true if `view` lists nodes other than Swimscope's, and the effects of a join on their
/// program are unknown. The effects on the demo cluster are known.
bool isUnknownProgram(const poller::MemberView& view, const std::string& self);
/// Returns true if `view` lists a live node that is neither `self` nor another Swimscope node.
bool hasLiveProgramNode(const poller::MemberView& view, const std::string& self);
/// Returns the risks that need consent, followed by advice.
base::Phrase describeOpenRisks(const events::JoinPlan& plan);

}  // namespace swimscope::session
