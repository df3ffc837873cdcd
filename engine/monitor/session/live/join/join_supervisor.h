#pragma once

#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "engine/monitor/session/live/join/edit_planner.h"
#include "engine/monitor/session/live/join/graceful_leave.h"
#include "engine/monitor/session/live/join/join_assessor.h"
#include "engine/monitor/session/live/join/join_checks.h"
#include "engine/monitor/session/live/join/join_crash_detector.h"
#include "engine/monitor/session/live/join/join_notifier.h"
#include "engine/monitor/session/live/join/join_target.h"
#include "engine/monitor/session/live/join/node_runner.h"
#include "engine/monitor/session/live/join/peer_tracker.h"

namespace swimscope::session {

base::Phrase describeNameInUse(const std::string& name, const base::Endpoint& owner);

/// Adds a local node to an observing session for as long as the session is in Join mode.
/// JoinTarget selects the cluster, JoinAssessor collects the risks of joining it, and NodeRunner
/// runs the node. This class calls them in each phase.
///
///     Phase            Meaning                                        Local node
///     Connecting       An attempt polls, checks, plans and dials.     From the first dial on
///     AwaitingConsent  The plan has a risk that the user must accept. None
///     Member           The node has had a peer, or has no seeds.      Runs
///     Faulted          The user has crashed or frozen the node.       Only if it is frozen
///     Leaving          The node announces its leave.                  Runs, if there was one
///     Ended            result() has the reason. The owner acts on it. May still run
///
///     Connecting      -> AwaitingConsent  The plan needs consent.
///     AwaitingConsent -> Connecting       acceptPlan() or join(), or the risk has ended.
///     Connecting      -> Member           The node has a peer, or starts without seeds.
///     Member          -> Connecting       A disturbance; see below.
///     Member          -> Faulted          setFault()
///     Faulted         -> Member           A frozen node resumes.
///     Faulted         -> Connecting       A crashed node restarts.
///     any             -> Leaving          leave()
///     any             -> Ended            The leave has ended, or see Result.
///     Ended           -> Connecting       restart()
///
/// An *attempt* repeats its steps until the node is a member; see runAttempt(). A join() command
/// takes the same steps once, also in the phase Member; see joinThrough().
///
/// Only an attempt without peers waits in AwaitingConsent. A command that lacks consent fails, and
/// a member that lacks consent for another dial stays as it is. Both leave a *refused command* in
/// any phase before Leaving. pendingPlan() prefers its plan, acceptPlan() repeats it, and the next
/// join(), leave(), restart or successful dial discards it.
///
/// The node's name, address and protocol never change. A *disturbance* destroys the node without a
/// leave and starts the next attempt, which waits for the cluster:
///
/// - This host was suspended for more than kSuspendGap, or has another address.
/// - The node has lost all peers, or receives nothing from them (see SilenceDetector).
/// - The cluster responds to polls, but has dropped the node or lists its name elsewhere.
/// - Only Swimscope peers remain, and the application runs at the seeds; see runSeedRecheck().
///
/// The next node inherits the settings, the port, the incarnation and the Lamport clocks. A node
/// *accepts any peer* if it has started its cluster or has LiveSettings::allowMerge. Such a node,
/// and one that has joined only members of a Swimscope cluster, is *permanent*. It is replaced only
/// for another address or protocol. After the other disturbances, it dials its cluster again.
///
/// One task runs at a time, and a new one cancels it. Performs no I/O. Only handleInput() and
/// LocalNode::drain() may be called while a transport is delivering input.
class JoinSupervisor final : private LocalNode::Listener {
public:
    struct Left {
        /// Text for events::SessionEnded.
        base::LocalizedText summary;
    };
    /// The running node at `other` uses the local node's name.
    struct NameConflict {
        base::Endpoint other;
        /// True if a Serf query reported the conflict, so both nodes have announced the name.
        bool isClaimed = false;
    };
    /// Only another cluster responds.
    struct ClusterReplaced {
        /// The nodes of that cluster. If empty, the next member list identifies the cluster.
        KnownNodes members;
    };
    /// The local node cannot be created.
    struct Failed {
        base::Phrase reason;
    };
    /// Why the supervisor makes no further attempt.
    using Result = std::variant<Left, NameConflict, ClusterReplaced, Failed>;

    /// All references must outlive the supervisor. `sessionMembers` identifies the cluster of the
    /// session (see ClusterFilter), and changes only once a plan is settled.
    JoinSupervisor(CurrentSettings& settings, Environment& environment, ClusterMonitor& monitor,
                   EventOutbox& outbox, JoinCrashDetector& crashes,
                   const std::shared_ptr<KnownNodes>& sessionMembers);
    JoinSupervisor(const JoinSupervisor&) = delete;

    /// Selects the port, and fails if no node can be created with the current settings. Must
    /// succeed before any other call.
    base::Status prepare();
    /// Makes the session's first join search for the cluster of `members`, instead of the cluster
    /// of the first seed that responds. Has no effect on a later join. Call it before start().
    void expectMembers(const KnownNodes& members);
    /// Starts the first attempt. The seeds of `request` are added to the settings if it succeeds.
    /// With `followsReplacement`, the session's cluster has been replaced, so the join needs
    /// consent.
    void start(base::Instant now, JoinCommand request, bool followsReplacement = false);
    /// Destroys the node without a leave and fails all unfinished commands.
    void stop(base::Instant now);
    /// Stops, and starts the next attempt with the current settings.
    void restart(base::Instant now);

    /// These four produce one final result with `id`. Call acceptPlan() only for a pendingPlan(),
    /// after adding to LiveSettings::acceptedRisks. Call none of them after leave().
    void join(base::Instant now, swim::CommandId id, JoinCommand command);
    void acceptPlan(base::Instant now, swim::CommandId id);
    void editMetadata(base::Instant now, swim::CommandId id, const MetadataEdit& edit);
    void leave(base::Instant now, swim::CommandId id);
    /// Tries again now if the join was refused.
    void retry(base::Instant now);
    /// See SetFaultCommand. join() and retry() also end a fault.
    base::Status setFault(base::Instant now, SetFaultCommand::Fault fault);
    bool hasFault() const { return isInPhase<Faulted>(); }

    void handleInput(base::Instant now, JoinInput input);
    /// Call this first when this host resumes from a suspend.
    void handleResume(base::Instant now);
    /// Called about once per second, and less often while the session is idle.
    void tick(base::Instant now);
    void expire(base::Instant now);
    std::optional<base::Instant> deadline() const;

    /// Returns null until an attempt has passed the checks, and between attempts.
    LocalNode* node() const { return m_runner.node(); }
    /// Returns null unless the phase is Ended.
    const Result* result() const;
    const JoinCommand& request() const { return m_target.request(); }
    /// Returns the plan that waits for acceptPlan(), or null.
    const events::JoinPlan* pendingPlan() const;
    /// Returns the cluster's application as a value of `--app`. Empty before the first member list.
    const std::string& detectedApp() const { return m_assessor.detectedApp(); }
    /// Returns the sorted addresses of some recent peers. Until the node has had one, they are
    /// SessionContext::formerPeers.
    std::vector<std::string> listRecentPeers() const;
    /// Returns true if the node has peers, or waits for a cluster that has accepted its keys.
    bool hasCluster() const;
    /// Returns true if peers respond over TCP but their UDP packets do not reach this host.
    bool isUdpBlocked() const;

    /// Returns false if the node does not match the table of phases, or if a refused command
    /// remains after leave(). Checked in each tick().
    bool checkInvariants() const;

private:
    struct Connecting {};
    struct AwaitingConsent {
        events::JoinPlan plan;
    };
    struct Member {
        /// True if a poll or a suspend has shown that the cluster no longer has the node.
        bool isExcluded = false;
    };
    struct Faulted {};
    struct Leaving {
        /// True if the node that leaves was a member, or has had a peer since.
        bool hasJoined = false;
    };
    struct Ended {
        Result result;
    };
    using Phase = std::variant<Connecting, AwaitingConsent, Member, Faulted, Leaving, Ended>;

    /// A command that has failed for lack of consent. acceptPlan() repeats it.
    struct RefusedCommand {
        events::JoinPlan plan;
        JoinCommand command;
    };

    void handleNodeEvent(base::Instant now, const swim::Event& event) override;
    void handleNameClaim(const base::Endpoint& claimant) override;

    template <typename Wanted>
    bool isInPhase() const {
        return std::holds_alternative<Wanted>(m_phase);
    }
    /// Returns true from leave() on, also after the leave has ended.
    bool isLeaving() const;
    /// Returns true in the phase Member, if Member::isExcluded is set.
    bool isExcluded() const;
    /// Sets Member::isExcluded. Has no effect in another phase.
    void setExcluded(bool isExcluded);
    /// Destroys the node, and enters AwaitingConsent unless the phase is Ended.
    void awaitConsent(const events::JoinPlan& plan);
    /// Returns from AwaitingConsent to Connecting. Has no effect in another phase.
    void discardPendingPlan();
    /// Records that the node has a peer, or needs none.
    void markJoined();
    /// Restarts or resumes the node in the phase Faulted. Has no effect in another phase.
    void endFault(base::Instant now);
    /// Requires a node.
    bool isNodePermanent() const;

    /// Call this before starting a task. Fails the command of the canceled task.
    void cancelTask();
    void reply(swim::CommandResult result);

    io::Task<> runAttempt();
    /// Returns a plan that needs no further consent for the list that `selector` has selected.
    /// Returns nullopt if the attempt must poll again or has a result().
    io::Task<std::optional<PlannedJoin>> obtainPlan(const SeedSelector& selector);
    /// Selects the address of the next node, unless one runs. Returns the facts about where a node
    /// must listen in the clusters of `views`.
    JoinFacts selectAddress(const std::vector<std::string>& seeds,
                            const std::vector<poller::MemberViewRef>& views);
    io::Task<> dialAndReport(std::vector<std::string> targets);
    io::Task<> runRedial(std::vector<std::string> targets);
    /// Follows the seeds if all that respond after kClusterReplacedTime show the application
    /// elsewhere. Swimscope nodes that outlive their cluster together never lose all peers. If the
    /// cluster is foreign, the node leaves first, so that no peer follows without its own plan.
    io::Task<> runSeedRecheck();
    /// Interrupts the attempt for one joinThrough(), and continues it unless the node has joined.
    io::Task<> runJoinCommand(JoinCommand command);
    /// Returns one of the `polled` lists for each cluster of which the node is not a member, and
    /// adds their nodes to `members`. Fails if `command` must not join one of them.
    base::Result<std::vector<poller::MemberViewRef>> selectNewClusters(
        const JoinCommand& command, const std::vector<poller::MemberViewRef>& polled,
        const std::shared_ptr<KnownNodes>& members) const;
    /// Tries once to join through the seeds of `command` only.
    io::Task<swim::CommandResult> joinThrough(const JoinCommand& command);
    io::Task<> runLeave();
    /// Enters Ended, and reports the result of the leave command.
    void endLeave(swim::CommandResult result, base::LocalizedText summary);

    /// Unless the node has peers, makes `members` the session's cluster and replaces a node that
    /// does not follow the plan. Like startNode(), returns false and sets result() if no node can
    /// be created.
    bool provideNode(const PlannedJoin& planned, const KnownNodes& members);
    bool startNode(const NodeSetup& setup);
    /// Destroys the node without a leave. Member and AwaitingConsent become Connecting.
    void stopNode();
    void handleView(const poller::MemberViewRef& view);
    /// Dials `targets` again with a node that accepts any peer, unless its plan for the cluster of
    /// `view` needs consent.
    void redial(const poller::MemberViewRef& view, std::vector<std::string> targets);
    /// Returns the address at which `view` lists another live node with the local node's name.
    std::optional<base::Endpoint> findNamesake(const poller::MemberView& view) const;
    bool hasPeers() const { return m_runner.hasPeers(); }
    /// Reports the connection state if it has changed, and returns its inputs.
    JoinStateInputs reportState();
    base::Instant now() const { return m_inbox.now(); }

    CurrentSettings& m_settings;
    const SessionConfig& m_config = m_settings.config();
    ClusterMonitor& m_monitor;
    EventOutbox& m_outbox;
    JoinCrashDetector& m_crashes;

    JoinInbox m_inbox;
    SeedDiagnoser m_diagnoser{m_monitor, m_outbox};
    JoinChecks m_checks;
    NodeAddress m_address;
    PeerTracker m_peers{m_config.settings, m_address, m_monitor};
    JoinTarget m_target;
    JoinNotifier m_notifier{m_config, m_address, m_outbox};
    JoinStateTracker m_connection;
    NodeRunner m_runner;
    JoinAssessor m_assessor{m_config, m_monitor, m_crashes, m_address,
                            m_peers,  m_runner,  m_checks,  m_notifier};

    Phase m_phase;
    std::optional<RefusedCommand> m_refused;
    /// The command whose result the task reports with reply().
    std::optional<swim::CommandId> m_taskCommand;
    /// Declared last, because the task refers to the other members.
    io::Task<> m_task;
};

}  // namespace swimscope::session
