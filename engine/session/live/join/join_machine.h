#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "engine/session/live/join/join_gate.h"
#include "engine/session/live/join/peer_tracker.h"
#include "engine/session/live/join/seed_joiner.h"
#include "engine/session/live/join/silence_detector.h"

namespace swimscope::session {

namespace join {

/// Periodic input, about once per second.
struct Tick {};
/// This host has resumed from a suspend, during which peers have declared the local node dead.
struct Resumed {};
/// The local node has accepted a connection from itself.
struct SelfConnected {};
/// A Serf query has reported that the agent at `claimant` also uses the local node's name.
struct NameClaimed {
    base::Endpoint claimant;
};
/// The user asks to contact the seeds again now.
struct Retry {};
/// The user has added to LiveSettings::acceptedRisks, and may have changed the node's payloads.
/// Produces one final result with `id`.
struct Accept {
    swim::CommandId id;
};
/// The user joins through other seeds, or leaves. Each produces one final result with `id`.
struct JoinVia {
    swim::CommandId id;
    JoinCommand command;
};
struct Leave {
    swim::CommandId id;
};
using Input = std::variant<Tick, Resumed, SelfConnected, NameClaimed, Retry, Accept, JoinVia, Leave,
                           poller::FetchFailed, poller::MemberViewRef, poller::ReverseProbeReceived,
                           poller::PingCompleted, diagnosis::EndpointDiagnosis,
                           app_protocols::SerfMemberAddress>;

/// Waits until the JoinGate has a plan that needs no further consent.
struct Preparing {};
/// Waits for a reverse probe, which is a ping that a member sends to this host on request. Peers
/// would constantly suspect a node that they cannot ping.
struct CheckingUdp {
    base::Instant deadline;
};
/// Stays out of the cluster until a reverse probe arrives. The node listens on an ephemeral port,
/// because Serf agents retry a failed address for 24 hours and would add any node they find there.
struct Unreachable {};
/// Is a member, or contacts the seeds to become one.
struct Announced {};
/// Rejoins under an address that this host has lost, only to leave under that address. Peers bind a
/// name to its address until the node leaves or is reaped (protocol.md 4.4, 5.7).
struct Moving {
    base::Instant deadline;
};
/// Leaves in order to restart with another address or port.
struct Withdrawing {
    /// Passed on to Leaving, which then sends no second leave message.
    bool isAcked = false;
};
/// Waits for LocalNode to replace the node with a new one on `port` and to call start().
struct Restarting {
    std::uint16_t port = 0;
    /// See NodeAddress::setBound().
    bool keepsLostAddress = false;
};
struct Leaving {
    swim::CommandId id;
    /// True once a peer has acknowledged the leave (see PeerTracker::isLeaveAck()).
    bool isAcked = false;
    /// The node's result, withheld until the acknowledgment or `deadline`.
    std::optional<swim::CommandResult> result = {};
    std::optional<base::Instant> deadline = {};
};
struct Left {
    bool isUnacked = false;
    /// Text for events::SessionEnded.
    base::LocalizedText summary;
};
/// The node at `other` uses the local node's name. ModeMachine then discards this machine.
struct NameConflict {
    base::Endpoint other;
    /// True if a Serf query reported the conflict, so both nodes have announced the name.
    bool isClaimed = false;
};
/// Only another cluster responds. ModeMachine then starts over with a new machine and a new plan.
struct ClusterReplaced {};
using State = std::variant<Preparing, CheckingUdp, Unreachable, Announced, Moving, Withdrawing,
                           Restarting, Leaving, Left, NameConflict, ClusterReplaced>;

}  // namespace join

struct JoinOptions {
    /// Allows the join even if the seeds belong to different clusters.
    bool allowsMerge = false;
    /// True if the node replaces a member after a name conflict, so it rejoins even without seeds.
    bool isRenamed = false;
    /// The nodes that have been members in this session. ModeMachine sets this field.
    std::shared_ptr<KnownNodes> formerMembers = nullptr;
};

/// Decides when the local node joins, restarts and leaves. Performs no I/O. After each input, the
/// caller performs takeActions() and then reads deadline(). Inputs never call back.
///
/// The node is *announced* once it has contacted the seeds. It is *running* in the first five
/// states. *Next* is the first of these that applies:
///
/// 1. Restarting, if the join plan requires another NodeSetup, or if the address is
///    lost and no peer can know the node by that address.
/// 2. Unreachable, if the inbound UDP check has failed.
/// 3. CheckingUdp, if that check is due. The check becomes due with the first member list if the
///    application is "auto", with a restart after that list, and when an isolated node can still
///    poll over TCP.
/// 4. Preparing, if the JoinGate is closed.
/// 5. Moving if the address is lost, and otherwise Announced. Both contact the seeds.
///
/// | State       | Input or condition                                 | New state          |
/// |-------------|----------------------------------------------------|--------------------|
/// | Preparing   | start(), member list, ack, Tick                    | next               |
/// | Preparing   | only another cluster responds                      | ClusterReplaced    |
/// | CheckingUdp | reverse probe                                      | next               |
/// | CheckingUdp | deadline, with live peers                          | Withdrawing        |
/// | CheckingUdp | deadline, without live peers                       | Restarting         |
/// | Unreachable | reverse probe, address lost                        | Restarting         |
/// | Announced   | no live peers, address lost                        | next               |
/// | Announced   | no live peers, only another cluster responds       | ClusterReplaced    |
/// | Moving      | address restored, or no other address remains      | Announced          |
/// | Moving      | no live peers                                      | next               |
/// | Moving      | a seed has responded, or deadline                  | Withdrawing        |
/// | Withdrawing | leave sent                                         | Restarting         |
/// | Restarting  | start()                                            | next               |
/// | running     | Accept, without live peers                         | Restarting         |
/// | running     | Retry, or Resumed with nothing to discard          | next               |
/// | running     | Resumed, or all peers are dead (see ClusterFilter) | Restarting         |
/// | running     | first member list, with the "auto" application     | next               |
/// | running     | first member list needs another IP family          | Restarting         |
/// | running     | the join plan requires another NodeSetup           | Restarting         |
/// | running     | node is isolated (see SilenceDetector)             | Restarting         |
/// | running     | peers list another local address (not in Moving)   | Restarting         |
/// | running     | a failed agent owns the name and the node's port   | Restarting         |
/// | not leaving | name responds elsewhere before announcing          | NameConflict       |
/// | not leaving | NameClaimed                                        | NameConflict       |
/// | not leaving | Leave                                              | Leaving            |
/// | Leaving     | acknowledgment, no peer to notify, or deadline     | Left               |
class JoinMachine {
public:
    /// `config` and `environment` must outlive the machine, which only queries the interfaces and
    /// routes.
    JoinMachine(const SessionConfig& config, const Environment& environment, JoinOptions options);
    JoinMachine(const JoinMachine&) = delete;

    /// Selects the advertise address. Call this after each bind, before creating the node.
    void setBound(const base::Endpoint& bound);
    /// Call this after each start of the node.
    void start(const JoinContext& context);
    void apply(const JoinContext& context, join::Input input);
    void handleNodeEvent(const JoinContext& context, const swim::Event& event);
    /// Call this every second, after Resumed if that applies. Unlike Tick, it is never skipped.
    void confirmAwake(base::Instant now) { m_filter->renew(now); }
    void expire(const JoinContext& context);
    /// Returns when expire() must be called. Tick checks the deadlines of the running states.
    std::optional<base::Instant> deadline() const;
    /// Discards each JoinVia that is still waiting for member lists, and returns the IDs.
    std::vector<swim::CommandId> cancelCommands() { return m_gate.cancelCommands(); }
    JoinActions takeActions() { return std::exchange(m_actions, {}); }

    /// Returns the current state if it has the type `State`, and null otherwise.
    template <typename State>
    const State* in() const {
        return std::get_if<State>(&m_state);
    }
    const NodeAddress& address() const { return m_address; }
    /// Returns the parameters and the filter for the next node.
    NodeSetup setup() const { return m_gate.setup().value_or(makeDefaultSetup(m_config.settings)); }
    std::shared_ptr<swim::PeerFilter> filter() const { return m_filter; }
    bool hadPeers() const { return m_peers.hadPeers(); }
    /// Returns true until the first join has a plan that needs no further consent.
    bool isPlanning() const { return !m_gate.setup() && !m_gate.isOpen(); }
    /// Returns the plan that waits for join::Accept, or null.
    const events::JoinPlan* pendingPlan() const;
    bool isProgramUnknown() const { return m_gate.isProgramUnknown(); }
    /// Returns the cluster's application, as a value of `--app`.
    /// Empty before the first member list.
    const std::string& detectedApp() const { return m_detectedApp; }
    /// Returns false until the checks have finished, and while the join is refused.
    bool isAdmitted() const;
    /// Returns true if peers respond over TCP but their UDP packets do not reach this host.
    bool isUdpBlocked() const { return m_udp == UdpCheck::Failed || m_silence.isUdpBlocked(); }

private:
    /// Result of the inbound UDP check, which outlives restarts of the node.
    enum class UdpCheck : std::uint8_t { NotDue, Due, Passed, Failed, Waived };

    bool isRunning() const;
    /// Returns true if the node lacks the setup that the gate requires.
    bool isNodeOutdated() const;
    /// Returns true if the user has allowed the next join through the seeds to merge clusters.
    bool mayMerge() const;
    void enterNext(const JoinContext& context);
    /// Continues the first join and the waiting commands after the gate has received an input.
    void proceed(const JoinContext& context);
    void restart(std::uint16_t port, bool keepsLostAddress);
    /// Returns true if the node has entries of peers that a rejoin could pass to another cluster.
    bool hasMembersToDiscard(const JoinContext& context) const;
    void restartWithoutMembers();
    void handleResume(const JoinContext& context);
    void withdraw();
    void passUdpCheck(const JoinContext& context, UdpCheck result);
    void accept(const JoinContext& context, swim::CommandId id);
    void updatePlan(const JoinContext& context);
    /// Reports the connection state if it has changed, and returns its inputs.
    JoinStateInputs updateConnectionState(const JoinContext& context);
    void handleView(const JoinContext& context, const poller::MemberViewRef& list);
    void detectApp(const JoinContext& context, const poller::MemberView& view);
    void handleSeedsDiagnosed(const JoinContext& context);
    void tick(const JoinContext& context);
    void tickState(const JoinContext& context, bool hasLivePeers);
    void leave(const JoinContext& context, swim::CommandId id);
    void handleLeaveEvent(const JoinContext& context, const swim::Event& event);
    void finishLeave(join::Leaving leaving);
    bool hasSeeds() const { return !m_seeds.seeds().empty() || !m_peers.lastKnown().empty(); }

    const SessionConfig& m_config;
    const JoinOptions m_options;
    join::State m_state;
    JoinActions m_actions;
    UdpCheck m_udp = UdpCheck::NotDue;
    std::string m_detectedApp;
    /// The setup with which the current node was created.
    NodeSetup m_nodeSetup;
    const std::shared_ptr<ClusterFilter> m_filter;
    NodeAddress m_address;
    JoinGate m_gate;
    SeedJoiner m_seeds;
    PeerTracker m_peers;
    SilenceDetector m_silence;
    JoinStateTracker m_connection;
};

}  // namespace swimscope::session
