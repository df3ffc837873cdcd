#include "engine/session/live/join/join_machine.h"

#include <algorithm>

#include "engine/diagnosis/cluster_status.h"
#include "engine/session/limits.h"
#include "engine/swim/limits.h"
#include "engine/swim/membership/member_table.h"

namespace swimscope::session {

using events::SessionNotice;
using ConnectionKind = events::ConnectionState::Kind;

namespace {

base::Phrase describeLeave(bool hasLeft) {
    return hasLeft ? base::phrase("The local node has already left")
                   : base::phrase("The local node is already leaving");
}

/// Returns true if the monitored cluster is known and has no node of the list.
bool isUnmonitored(const poller::MemberView& view, const diagnosis::ClusterStatus& status) {
    const auto isMonitored = [&status](const poller::ViewRow& row) {
        return status.find(row.name()) != nullptr;
    };
    return !status.members.empty() && std::ranges::none_of(view.rows, isMonitored);
}

}  // namespace

JoinMachine::JoinMachine(const SessionConfig& config, const Environment& environment,
                         JoinOptions options)
    : m_config(config),
      m_options(std::move(options)),
      m_filter(std::make_shared<ClusterFilter>(config.settings, m_options.formerMembers)),
      m_address(config, environment),
      m_gate(config, *m_filter, m_actions),
      m_seeds(config.settings.seeds, *m_filter, m_actions),
      m_peers(m_address, m_actions),
      m_silence(m_actions) {
    if (config.settings.acceptedRisks.contains(events::JoinRisk::Kind::InboundUdp)) {
        m_udp = UdpCheck::Waived;
    }
}

bool JoinMachine::isRunning() const {
    const bool awaitsAnnouncement =
        in<join::Preparing>() || in<join::CheckingUdp>() || in<join::Unreachable>();
    return awaitsAnnouncement || in<join::Announced>() || in<join::Moving>();
}

bool JoinMachine::isAdmitted() const {
    return m_gate.isOpen() && m_udp != UdpCheck::Failed &&
           m_connection.state().kind != ConnectionKind::Refused;
}

const events::JoinPlan* JoinMachine::pendingPlan() const {
    // The check of inbound UDP may add a risk, and the user should be asked only once.
    return isRunning() && !in<join::CheckingUdp>() ? m_gate.pendingPlan() : nullptr;
}

void JoinMachine::setBound(const base::Endpoint& bound) {
    const auto* restarting = in<join::Restarting>();
    const bool isRejoining = restarting && m_gate.isOpen();
    // While the network is down, the only other choice is loopback.
    const bool keepsAddress =
        isRejoining && (restarting->keepsLostAddress || !m_address.findReplacement());
    m_address.setBound(bound, keepsAddress);
}

void JoinMachine::start(const JoinContext& context) {
    m_silence.handleRestart(context.now);
    m_peers.handleRestart();
    m_filter->handleNodeStart(context.now);
    m_nodeSetup = setup();
    if (in<join::Restarting>()) {
        // Without a member list, there is no node to ask for a reverse probe.
        if (m_udp == UdpCheck::NotDue && !m_detectedApp.empty()) {
            m_udp = UdpCheck::Due;
        }
        enterNext(context);
        proceed(context);
        return;
    }
    if (hasSeeds() || m_options.isRenamed) {
        m_peers.addResponding(context);
    }
    // Wait for a member list. It shows which application the cluster runs and whether the node's
    // name is in use, and both must be right from the first message.
    if (m_config.settings.autoStart && !m_seeds.seeds().empty()) {
        m_gate.awaitSeeds(m_options.allowsMerge || m_config.settings.allowMerge);
        if (m_config.settings.keys.size() > 1) {
            // Polls fail if the primary key is the wrong one. Check which key the seeds accept.
            m_seeds.diagnose();
        }
    }
    enterNext(context);
}

void JoinMachine::apply(const JoinContext& context, join::Input input) {
    if (std::holds_alternative<join::Tick>(input)) {
        tick(context);
    } else if (const auto* request = std::get_if<join::Leave>(&input)) {
        leave(context, request->id);
    } else if (std::holds_alternative<join::Resumed>(input)) {
        handleResume(context);
    } else if (in<join::Leaving>() || in<join::Left>()) {
        if (const auto* late = std::get_if<join::JoinVia>(&input)) {
            m_actions.emplace_back(makeFailure(late->id, describeLeave(in<join::Left>())));
        }
    } else if (auto* via = std::get_if<join::JoinVia>(&input)) {
        m_gate.addCommand(context.now, via->id, std::move(via->command));
    } else if (const auto* claimed = std::get_if<join::NameClaimed>(&input)) {
        m_state = join::NameConflict{claimed->claimant, /*isClaimed=*/true};
    } else if (const auto* view = std::get_if<poller::MemberViewRef>(&input)) {
        handleView(context, *view);
    } else if (const auto* failure = std::get_if<poller::FetchFailed>(&input)) {
        m_gate.handleFailure(*failure);
    } else if (const auto* member = std::get_if<app_protocols::SerfMemberAddress>(&input)) {
        m_gate.nameCheck().handleLookup(*member);
    } else if (auto* diagnosis = std::get_if<diagnosis::EndpointDiagnosis>(&input)) {
        if (m_seeds.addDiagnosis(std::move(*diagnosis))) {
            handleSeedsDiagnosed(context);
        }
    } else if (const auto* probe = std::get_if<poller::ReverseProbeReceived>(&input)) {
        // A ping from the local node never left this host.
        if ((in<join::CheckingUdp>() || in<join::Unreachable>()) &&
            probe->node != m_config.settings.name) {
            passUdpCheck(context, UdpCheck::Passed);
        }
    } else if (const auto* ping = std::get_if<poller::PingCompleted>(&input)) {
        const diagnosis::MemberStatus* sender = context.status.find(ping->node);
        if (ping->node != m_config.settings.name && !(sender && sender->isSwimscopeNode())) {
            m_gate.handleAck(ping->payload);
            proceed(context);
        }
    } else if (const auto* consent = std::get_if<join::Accept>(&input)) {
        accept(context, consent->id);
    } else if (std::holds_alternative<join::Retry>(input) && isRunning()) {
        m_seeds.clearRefusal();
        enterNext(context);
    } else if (std::holds_alternative<join::SelfConnected>(input)) {
        m_seeds.handleSelfConnection();
    }
}

void JoinMachine::handleNodeEvent(const JoinContext& context, const swim::Event& event) {
    m_filter->handleNodeEvent(event);
    m_peers.handleNodeEvent(event);
    const auto* result = std::get_if<swim::CommandResult>(&event);
    const bool isLeaveDone = result && result->id == kLeaveId && result->final;
    if (in<join::Leaving>()) {
        handleLeaveEvent(context, event);
    } else if (result && result->id == kSeedJoinId) {
        m_seeds.handleResult(context, *result, m_peers.hasOnlyColocatedPeers(context.node));
    } else if (in<join::Withdrawing>() && m_peers.isLeaveAck(context, event)) {
        m_state = join::Withdrawing{/*isAcked=*/true};
    } else if (in<join::Withdrawing>() && isLeaveDone) {
        restart(m_address.bound().port, /*keepsLostAddress=*/false);
    }
}

std::optional<base::Instant> JoinMachine::deadline() const {
    const auto* leaving = in<join::Leaving>();
    return leaving ? leaving->deadline : m_seeds.deadline();
}

void JoinMachine::expire(const JoinContext& context) {
    const auto* leaving = in<join::Leaving>();
    if (leaving && leaving->deadline && context.now >= *leaving->deadline) {
        finishLeave(*leaving);
    } else if (isRunning()) {
        m_seeds.expire(context.now);
    }
}

bool JoinMachine::isNodeOutdated() const {
    return setup() != m_nodeSetup || (!m_gate.isOpen() && m_address.isAdoptionPending());
}

bool JoinMachine::mayMerge() const {
    const LiveSettings& settings = m_config.settings;
    const bool isFirstJoinApproved =
        m_options.allowsMerge || settings.acceptedRisks.contains(events::JoinRisk::Kind::Merge);
    // A session that does not poll has no checks.
    const bool skipsMergeCheck = settings.allowMerge || !settings.autoStart;
    return skipsMergeCheck || (isFirstJoinApproved && !m_peers.hadPeers());
}

void JoinMachine::updatePlan(const JoinContext& context) {
    m_gate.updatePlan(context.now, m_address.advertised(), m_udp == UdpCheck::Failed);
}

void JoinMachine::proceed(const JoinContext& context) {
    updatePlan(context);
    if (in<join::Preparing>() || (isRunning() && isNodeOutdated())) {
        enterNext(context);
    }
    // After a restart, start() resumes the commands on the new node.
    if (isRunning()) {
        m_gate.resumeCommands(context.now, m_peers.countLive(context.node) > 0);
    }
}

void JoinMachine::enterNext(const JoinContext& context) {
    updatePlan(context);
    const auto replacement = m_address.findReplacement();
    const bool mayHaveJoined = m_gate.isOpen() && m_udp != UdpCheck::Failed;
    const bool mayBeKnown = mayHaveJoined && (!m_address.advertised().ip.isLoopback() ||
                                              m_peers.countLive(context.node) > 0);
    if (isNodeOutdated()) {
        restart(m_address.bound().port, /*keepsLostAddress=*/true);
    } else if (replacement && !mayBeKnown) {
        restart(m_address.bound().port, /*keepsLostAddress=*/false);
    } else if (m_udp == UdpCheck::Failed) {
        m_state = join::Unreachable{};
    } else if (m_udp == UdpCheck::Due) {
        m_state = join::CheckingUdp{context.now + kInboundCheckTimeout};
        m_actions.emplace_back(
            poller::PollerCommand(poller::RunReverseProbes{kReverseProbeInterval}));
    } else if (!m_gate.tryOpen()) {
        m_state = join::Preparing{};
        if (m_gate.isAwaitingList()) {
            m_seeds.watch(context.now + kPreJoinPollTimeout);
        }
    } else {
        if (!replacement) {
            m_state = join::Announced{};
        } else if (!in<join::Moving>()) {
            m_state = join::Moving{context.now + kRejoinTimeout};
            m_actions.emplace_back(SessionNotice{
                SessionNotice::Severity::Info,
                base::phrase("This host's address changed from {0} to {1}. Leaving with the "
                             "old address and rejoining with the new one.",
                             m_address.advertised().toString(), replacement->toString())});
        }
        m_actions.emplace_back(ReportStarted{});
        m_seeds.start(context.now, m_peers.lastKnown(), mayMerge());
    }
}

void JoinMachine::restart(std::uint16_t port, bool keepsLostAddress) {
    m_seeds.stop();
    m_filter->discardMembers();
    m_state =
        join::Restarting{m_udp == UdpCheck::Failed ? std::uint16_t{0} : port, keepsLostAddress};
}

bool JoinMachine::hasMembersToDiscard(const JoinContext& context) const {
    return m_filter->withholdsMemberList() && context.node.table().size() > 1;
}

void JoinMachine::restartWithoutMembers() {
    // The node has been a member, so it needs no check of inbound UDP. No peer could answer one.
    if (m_udp == UdpCheck::NotDue) {
        m_udp = UdpCheck::Passed;
    }
    restart(m_address.bound().port, /*keepsLostAddress=*/true);
}

void JoinMachine::handleResume(const JoinContext& context) {
    const bool mustDiscard = hasMembersToDiscard(context);
    if (isRunning() && mustDiscard) {
        restartWithoutMembers();
    } else if (isRunning()) {
        enterNext(context);
    } else if (mustDiscard) {
        m_filter->discardMembers();
    }
}

void JoinMachine::withdraw() {
    m_seeds.stop();
    m_state = join::Withdrawing{};
    m_actions.emplace_back(
        NodeCommand{swim::Leave{.pushPulls = swim::kAnnouncementPushPulls}, kLeaveId});
}

void JoinMachine::passUdpCheck(const JoinContext& context, UdpCheck result) {
    const UdpCheck before = std::exchange(m_udp, result);
    if (before == UdpCheck::Due || before == UdpCheck::Failed) {
        m_actions.emplace_back(poller::PollerCommand(poller::RunReverseProbes{base::Duration(-1)}));
    }
    if (in<join::Unreachable>()) {
        restart(m_config.listen.front().port, /*keepsLostAddress=*/false);
    } else if (isRunning()) {
        enterNext(context);
    }
}

void JoinMachine::accept(const JoinContext& context, swim::CommandId id) {
    const events::JoinRiskKinds& accepted = m_config.settings.acceptedRisks;
    m_gate.repeatChecks();
    if (m_gate.isAwaitingList() && m_peers.lastKnown().empty()) {
        // A seed may have moved to another cluster, so its list is compared with those of its
        // peers.
        m_peers.addResponding(context);
    }
    std::uint16_t port = m_address.bound().port;
    if (m_gate.nameCheck().isBlockingJoin() &&
        accepted.contains(events::JoinRisk::Kind::NameReuse)) {
        // The name check may have moved the node away from its configured port.
        port = m_config.listen.front().port;
        m_gate.nameCheck().allowName();
    }
    if (m_udp == UdpCheck::Failed && accepted.contains(events::JoinRisk::Kind::InboundUdp)) {
        passUdpCheck(context, UdpCheck::Waived);
    }
    updatePlan(context);
    // The new node has the edited payloads.
    if (isRunning() && m_peers.countLive(context.node) == 0) {
        restart(port, /*keepsLostAddress=*/false);
    }
    m_seeds.clearRefusal();
    updateConnectionState(context);
    if (auto command = m_gate.takeRefusedCommand()) {
        m_gate.addCommand(context.now, id, *std::move(command));
    } else {
        m_actions.emplace_back(swim::CommandResult{
            id, /*final=*/true, /*ok=*/true, base::phrase("Joining the cluster"), {}});
    }
}

void JoinMachine::handleView(const JoinContext& context, const poller::MemberViewRef& list) {
    const poller::MemberView& view = *list;
    // The poller keeps polling a cluster that the user has once fetched or tried to join.
    if (!m_gate.isOpen() && isUnmonitored(view, context.status) &&
        !m_gate.canBeSeed(view.address)) {
        return;
    }
    const poller::ViewRow* entry = view.find(m_config.settings.name);
    std::optional<base::Endpoint> owner;
    // Peers reject a new address for a name unless its node has left.
    if (entry && entry->state != wire::NodeState::Left &&
        !entry->identity->address().isSameAddress(m_address.advertised())) {
        const bool isOwn = m_address.adopt(entry->identity->address());
        if (!isOwn && entry->state == wire::NodeState::Alive) {
            owner = entry->identity->address();
        }
    }
    if (m_gate.isAwaitingList() && view.observer != m_config.settings.name) {
        m_seeds.finish();
    }
    m_gate.handleView(context.now, list, owner, m_peers.countLive(context.node) > 0);
    // Without seeds or peers, the node has no cluster to which a list could belong.
    if (hasSeeds()) {
        m_filter->handleView(view);
        m_seeds.handlePoll(context.now);
    }
    if (view.observer == m_config.settings.name) {
        if (owner && !m_gate.isOpen()) {
            m_state = join::NameConflict{*owner};
        }
        return;
    }
    m_silence.handlePoll(context.now);
    if (m_detectedApp.empty() && !m_filter->isForeign(view)) {
        detectApp(context, view);
    }
    proceed(context);
}

void JoinMachine::detectApp(const JoinContext& context, const poller::MemberView& view) {
    const LiveSettings& settings = m_config.settings;
    m_detectedApp = detectProduct(view).traits().application;
    const bool isSerfCluster = usesSerfProtocol(m_detectedApp);
    if (m_seeds.seeds().empty()) {
        return;
    }
    if (settings.app != "auto" && isSerfCluster != usesSerfProtocol(settings.app)) {
        m_actions.emplace_back(SessionNotice{
            SessionNotice::Severity::Warning,
            isSerfCluster
                ? base::phrase("The cluster uses Serf, but the local node is configured for "
                               "plain memberlist, so their messages are incompatible. Set the "
                               "application to \"auto\" to match the cluster.")
                : base::phrase("The cluster uses plain memberlist, but the local node is "
                               "configured for Serf, so their messages are incompatible. Set "
                               "the application to \"auto\" to match the cluster.")});
    }
    const bool needsNewAddress = !m_gate.isOpen() && m_address.matchFamily(view.address.ip);
    if (!isRunning()) {
        return;
    }
    if (needsNewAddress) {
        restart(m_address.bound().port, /*keepsLostAddress=*/true);
    } else if (settings.app == "auto" && !view.tcpOnly) {
        if (m_udp == UdpCheck::NotDue) {
            m_udp = UdpCheck::Due;
        }
        enterNext(context);
    }
}

void JoinMachine::handleSeedsDiagnosed(const JoinContext& context) {
    // Ignore the diagnoses if the join has succeeded or a peer has contacted the local node.
    if ((m_gate.isOpen() && !m_seeds.hasFailed()) || m_peers.countLive(context.node) > 0) {
        return;
    }
    const bool hasSwitchedKey = m_seeds.switchKey(context.node);
    if (m_gate.isAwaitingList() && (hasSwitchedKey || m_seeds.hasHealthySeed())) {
        // A healthy seed may never return a usable list, for example if it is the local node.
        if (!hasSwitchedKey) {
            m_gate.limitWait(context.now + kPreJoinPollTimeout);
        }
        m_actions.emplace_back(PollNow{});
    } else if (!hasSwitchedKey && m_seeds.hasFailed()) {
        m_seeds.reportFailure();
    }
}

JoinStateInputs JoinMachine::updateConnectionState(const JoinContext& context) {
    JoinStateInputs inputs = m_peers.update(context);
    inputs.leaving = in<join::Leaving>() != nullptr;
    inputs.left = in<join::Left>() != nullptr;
    inputs.leaveUnacked = inputs.left && in<join::Left>()->isUnacked;
    inputs.hasSeeds = hasSeeds();
    // A join command leaves a setup, except in a session that does not poll.
    const bool mayHaveDialed =
        m_gate.setup() || m_options.isRenamed || !m_config.settings.autoStart;
    inputs.isFounder = m_seeds.seeds().empty() && !mayHaveDialed;
    inputs.checkingInbound = in<join::CheckingUdp>() != nullptr;
    inputs.refusal = m_seeds.refusal();
    if (const events::JoinPlan* plan = pendingPlan()) {
        inputs.plan = *plan;
        inputs.refusal = describeOpenRisks(*plan);
    }
    if (auto state = m_connection.update(context.now, inputs)) {
        m_actions.emplace_back(*std::move(state));
    }
    return inputs;
}

void JoinMachine::tick(const JoinContext& context) {
    proceed(context);
    const JoinStateInputs inputs = updateConnectionState(context);
    if (!isRunning()) {
        return;
    }
    const std::uint16_t port = m_address.bound().port;
    if (!in<join::Moving>() && inputs.conflictAddress && m_address.adopt(*inputs.conflictAddress)) {
        m_actions.emplace_back(SessionNotice{
            SessionNotice::Severity::Info,
            base::phrase("Peers list the local node at {0}, another address of this host. "
                         "Switching to that address.",
                         inputs.conflictAddress->toString())});
        restart(port, /*keepsLostAddress=*/false);
        return;
    }
    if (!m_gate.isOpen() && m_gate.nameCheck().isOwnerAddress({m_address.advertised().ip, port})) {
        // Serf agents reconnect to a failed member's address and would add the local node.
        restart(0, /*keepsLostAddress=*/false);
        return;
    }
    if (m_silence.detectIsolation(context, inputs)) {
        m_actions.emplace_back(SessionNotice{
            SessionNotice::Severity::Info,
            base::phrase("No traffic received from any peer. Restarting the local node so "
                         "that it does not spread false suspicions when it rejoins.")});
        restart(port, /*keepsLostAddress=*/true);
        if (m_udp != UdpCheck::Waived && m_udp != UdpCheck::Failed) {
            // If TCP still works, the silence may mean that UDP is blocked.
            if (m_silence.isTcpWorking(context.node)) {
                m_udp = UdpCheck::Due;
            } else {
                passUdpCheck(context, UdpCheck::Passed);
            }
        }
        return;
    }
    if (context.node.liveCount() == 1 && hasMembersToDiscard(context)) {
        restartWithoutMembers();
        return;
    }
    const bool awaitsListing = m_connection.state().kind == ConnectionKind::Joining ||
                               (inputs.isFounder && inputs.observers == 0);
    m_peers.verifyListing(context, awaitsListing && inputs.livePeers > 0);
    tickState(context, inputs.livePeers > 0);
}

void JoinMachine::tickState(const JoinContext& context, bool hasLivePeers) {
    const bool mustRejoin = !hasLivePeers && hasSeeds() && !m_seeds.isActive();
    const bool isClusterReplaced =
        context.node.liveCount() == 1 && !m_seeds.seeds().empty() && m_filter->isClusterReplaced();
    if (const auto* checking = in<join::CheckingUdp>()) {
        if (context.now >= checking->deadline) {
            m_udp = UdpCheck::Failed;
            // Keep asking one member per second, to detect when inbound UDP starts to work.
            m_actions.emplace_back(poller::PollerCommand(poller::RunReverseProbes{
                std::ssize(context.status.members) * kReverseProbeInterval}));
            if (hasLivePeers) {
                withdraw();
            } else {
                restart(0, /*keepsLostAddress=*/false);
            }
        }
    } else if (const auto* moving = in<join::Moving>()) {
        // Leave as soon as a seed has responded, before the peers' probes to the old address fail
        // again. Live peers alone prove nothing, because the member list is stale after a suspend.
        if (!m_address.findReplacement()) {
            m_state = join::Announced{};
        } else if ((hasLivePeers && !m_seeds.isActive()) || context.now > moving->deadline) {
            withdraw();
        } else if (mustRejoin) {
            enterNext(context);
        }
    } else if ((in<join::Preparing>() || in<join::Announced>()) && isClusterReplaced) {
        m_state = join::ClusterReplaced{};
    } else if (mustRejoin || m_address.findReplacement()) {
        enterNext(context);
    } else if (in<join::Announced>() && !m_seeds.isActive()) {
        if (const auto peers = m_peers.detectRemoval(context, *m_filter); !peers.empty()) {
            m_seeds.start(context.now, peers, mayMerge());
        }
    }
}

void JoinMachine::leave(const JoinContext& context, swim::CommandId id) {
    if (in<join::Leaving>() || in<join::Left>()) {
        m_actions.emplace_back(makeFailure(id, describeLeave(in<join::Left>())));
        return;
    }
    const bool hasLivePeers = m_peers.countLive(context.node) > 0;
    swim::Leave command{.pushPulls = swim::kAnnouncementPushPulls};
    // Send no leave if the join was refused, because the cluster may already list this name. If the
    // entry belongs to another node, a leave intent would remove that node. If the entry is from an
    // earlier leave, the intent would be a duplicate (protocol.md 8.5).
    command.silent = hasLivePeers && (m_connection.state().kind == ConnectionKind::Refused ||
                                      in<join::NameConflict>());
    const bool mayHaveContactedSeeds =
        m_gate.isOpen() && hasSeeds() && !m_gate.nameCheck().isBlockingJoin();
    const bool mayBeListed =
        !m_connection.isAwaitingAdmission() && (hasLivePeers || mayHaveContactedSeeds);
    // Send the leave to peers that are known to respond, because randomly chosen members may not
    // exist if the member list contains thousands of bogus entries.
    for (const diagnosis::MemberStatus& member : context.status.members) {
        const bool needsMorePeers =
            mayBeListed && command.priorityPeers.size() < kMaxLastKnownPeers;
        if (needsMorePeers && isRespondingPeer(member, context) &&
            m_filter->isInCluster(member.name(), member.address())) {
            command.priorityPeers.push_back(member.address());
        }
    }
    // After a suspend, no poll is recent, and the filter lets the node select no peer by itself.
    if (mayBeListed && hasLivePeers && command.priorityPeers.empty()) {
        const std::set<base::Endpoint> peers = seedAddresses(m_peers.lastKnown());
        command.priorityPeers.assign(peers.begin(), peers.end());
    }
    // Notify remote peers first. A peer on this host acknowledges the leave even when the network
    // is down, so its acknowledgment does not show that the leave reached the cluster.
    std::stable_partition(
        command.priorityPeers.begin(), command.priorityPeers.end(),
        [this](const base::Endpoint& peer) { return !m_address.isOnThisHost(peer.ip); });
    const auto* withdrawing = in<join::Withdrawing>();
    if (!withdrawing) {
        m_actions.emplace_back(NodeCommand{std::move(command), kLeaveId});
    }
    m_seeds.stop();
    for (const swim::CommandId waiting : m_gate.cancelCommands()) {
        m_actions.emplace_back(makeFailure(waiting, describeLeave(/*hasLeft=*/false)));
    }
    m_state = join::Leaving{id, /*isAcked=*/withdrawing && withdrawing->isAcked};
}

void JoinMachine::handleLeaveEvent(const JoinContext& context, const swim::Event& event) {
    auto& leaving = std::get<join::Leaving>(m_state);
    const auto* result = std::get_if<swim::CommandResult>(&event);
    if (m_peers.isLeaveAck(context, event)) {
        leaving.isAcked = true;
    } else if (result && result->id == kLeaveId && result->final) {
        leaving.result = *result;
        leaving.deadline = context.now + kLeaveAckTimeout;
    }
    // `elapsed` is unset if there was no peer to notify, so no acknowledgment can arrive.
    if (leaving.result && (leaving.isAcked || !leaving.result->elapsed)) {
        finishLeave(leaving);
    }
}

/// The node's result only shows that the leave message was sent. The result becomes a failure if no
/// peer acknowledged the leave.
void JoinMachine::finishLeave(join::Leaving leaving) {
    swim::CommandResult& result = *leaving.result;
    result.id = leaving.id;
    const bool isStillJoining =
        m_connection.isAwaitingAdmission() || (hasSeeds() && !m_peers.hadPeers());
    const bool neverJoined = !result.elapsed && isStillJoining;
    // Without a network, the local node has already marked its peers dead, and they have marked it
    // dead. The leave then reaches no peer.
    const bool isOnline = m_address.isOnline();
    const bool needsAck = !neverJoined && (result.elapsed || !isOnline);
    const bool isUnacked = needsAck && !leaving.isAcked;
    base::LocalizedText summary = base::phrase("Left the cluster.");
    if (neverJoined) {
        result.ok = true;
        result.text =
            base::phrase("No leave message was needed because the local node had not joined.");
        summary = base::phrase("Session ended without joining a cluster.");
    } else if (isUnacked) {
        result.ok = false;
        if (isOnline) {
            result.text = base::phrase(
                "No peer acknowledged the leave message. Peers may "
                "mark the local node as dead.");
        } else {
            result.text = base::phrase(
                "Cannot send the leave message: this host has no "
                "network connection. Peers will mark the local node "
                "as dead.");
        }
    }
    m_state = join::Left{isUnacked, result.ok ? summary : result.text};
    m_actions.emplace_back(std::move(result));
}

}  // namespace swimscope::session
