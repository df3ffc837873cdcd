#include "engine/session/live/join_controller.h"

#include <algorithm>
#include <utility>

#include "engine/apps/user_state.h"
#include "engine/diagnosis/endpoint/admission.h"
#include "engine/session/entropy.h"
#include "engine/session/limits.h"
#include "engine/swim/limits.h"
#include "engine/swim/membership/member_table.h"
#include "engine/wire/message.h"

namespace swimscope::session {

using events::SessionNotice;

namespace {

const swim::Leave kLeave{.pushPulls = swim::kAnnouncementPushPulls};
/// Number of peers to ping when the local node has stopped receiving packets. One peer is not
/// enough, because UDP to that peer might be blocked.
constexpr std::uint32_t kSilencePingCount = 3;

/// Returns the reason why the cluster in this view cannot be joined, or nullopt if it can.
std::optional<base::Phrase> findJoinBlocker(const poller::MemberView& view) {
    if (view.tcpOnly) {
        return base::phrase(
            "Cannot join: this cluster uses only TCP, like Loki, Mimir, Tempo and Cortex, and its "
            "nodes do not accept UDP packets. Use Observe mode.");
    }
    const auto barrier = diagnosis::describeJoinRestriction(view.rows);
    return barrier ? std::optional(base::phrase(
                         "{0} Swimscope is observing instead. Select Join again to try anyway.",
                         *barrier))
                   : std::nullopt;
}

bool isLocalAddress(const std::vector<base::IpAddress>& interfaces, const base::IpAddress& ip) {
    return std::any_of(interfaces.begin(), interfaces.end(), [&ip](const base::IpAddress& item) {
        return item.unmapped() == ip.unmapped();
    });
}

}  // namespace

JoinController::JoinController(net::Loop& loop, const SessionConfig& settings, Hooks hooks)
    : m_loop(loop),
      m_settings(settings),
      m_hooks(std::move(hooks)),
      m_nameCheck(settings.settings.name,
                  settings.hasDefaultName || settings.settings.allowNameReuse),
      m_seedDiagnoser(
          [this](const diagnosis::EndpointDiagnoses& findings) { onSeedsDiagnosed(findings); }) {}

JoinController::~JoinController() = default;

base::Status JoinController::bind() {
    return createNodeHost(m_settings.listen);
}

base::Status JoinController::createNodeHost(std::vector<base::Endpoint> listen) {
    const LiveSettings& settings = m_settings.settings;
    auto sockets = net::Sockets::bind(m_loop, listen);
    if (!sockets && (settings.bind.empty() || m_bound.port != 0)) {
        // Fall back to any free port. An agent on this host may be using the default port, or
        // another process may have taken the previous port during a restart.
        listen.front().port = 0;
        sockets = net::Sockets::bind(m_loop, listen);
    }
    if (!sockets) {
        return base::Error{sockets.error()};
    }
    m_bound = (*sockets)->localEndpoint();
    AddressChoice address = selectAddress();
    // Keep advertising the old address, which the peers know, in two cases. The first is while the
    // network is down. The second is after an address change, because the node must leave under the
    // old address before peers accept its name at the new one.
    const bool offline = address.address.ip.isLoopback() && !m_address.address.ip.isLoopback();
    const bool keepAddress = m_addressChangePhase == AddressChangePhase::Rejoining || offline;
    if (m_host != nullptr || !m_joinStarted || !keepAddress) {
        m_address = std::move(address);
    }
    m_warnings = SetupWarningDetector(m_address.address);
    auto options = makeOptions(settings);
    if (!options) {
        return base::Error{options.error()};
    }
    options->advertise = m_address.address;
    options->bulkEvents = true;
    if (base::Status status = options->validate(); !status) {
        return status;
    }
    auto security = makeSecurity(settings);
    if (!security) {
        return base::Error{security.error()};
    }
    apps::AppOptions appOptions{settings.name,           settings.tags, settings.meta,
                                options->retransmitMult, randomSeed(),  SWIMSCOPE_VERSION};
    LocalNodeHost::Callbacks callbacks{
        [this](base::Instant now, apps::AppNode::AnyEvent event) {
            onNodeEvent(now, std::move(event));
        },
        [this](bool failed, const base::LocalizedText& text) { onSeedResult(failed, text); }};
    m_host = std::make_unique<LocalNodeHost>(
        m_loop, *std::move(sockets), *std::move(options), *std::move(security),
        apps::makeAppProtocol(effectiveApp(m_settings.settings, m_detectedApp),
                              std::move(appOptions)),
        randomSeed(), std::move(callbacks),
        settings.dnsConfig.empty() ? net::kResolvConf : settings.dnsConfig);
    return {};
}

void JoinController::reportStarted() {
    const LiveSettings& settings = m_settings.settings;
    const bool detecting = settings.app == "auto" && m_detectedApp.empty() && !m_seeds.empty();
    m_hooks.report(
        events::SessionStarted{settings.name, m_address.address,
                               detecting ? "auto" : effectiveApp(settings, m_detectedApp),
                               settings.label, !settings.keys.empty(), payloadLimits()});
}

void JoinController::reportIdentity() {
    reportStarted();
    if (m_address.warning) {
        reportNotice(SessionNotice::Severity::Warning, *m_address.warning);
    }
    if (m_address.note) {
        reportNotice(SessionNotice::Severity::Info, *m_address.note);
    }
}

void JoinController::start(std::vector<std::string> seeds) {
    m_seeds = std::move(seeds);
    reportIdentity();
    m_host->start();
    // Fetch a member list before joining. The list shows which application (such as Serf) the
    // cluster runs and whether the node's name is in use, and both must be right from the first
    // message.
    if (!m_settings.settings.autoStart || m_seeds.empty()) {
        join();
    } else {
        if (!m_settings.settings.allowMerge) {
            m_seedClusters = SeedClusterCheck(m_seeds, m_loop.now() + kPreJoinPollTimeout);
        }
        m_earliestJoin = m_loop.now() + kPreJoinPollTimeout;
        if (m_settings.settings.keys.size() > 1) {
            // With several gossip keys, the primary key may be the wrong one, and polls then fail.
            // Check which key the seeds accept, and delay the join to allow for that.
            m_earliestJoin += kPreJoinPollTimeout;
            m_seedDiagnoser.diagnose(m_seeds, m_hooks.diagnoseSeed);
        }
    }
}

/// Checks a polled member list for name conflicts and detects the application protocol. An entry
/// with the local node's name is not always a conflict, because it may be left over from an earlier
/// local node that died.
void JoinController::handleView(const poller::MemberView& view) {
    const std::string& name = m_settings.settings.name;
    m_lastPolled = view.observer == name ? m_lastPolled : m_loop.now();
    if (!m_joinStarted || m_pendingJoin) {
        if (const auto queryLTime = m_nameCheck.checkView(m_loop.now(), view)) {
            m_hooks.lookUpName(view.address, *queryLTime);
        }
    }
    const poller::ViewRow* entry = view.find(name);
    bool elsewhere = entry && entry->state == wire::NodeState::Alive &&
                     !entry->identity->address().isSameAddress(m_address.address);
    if (elsewhere && isAlternateLocalAddress(entry->identity->address())) {
        m_listedAddress = entry->identity->address();
        elsewhere = false;
    }
    if (m_pendingJoin && !m_pendingJoin->allowsMerge && isForeignCluster(view)) {
        return failPendingJoin(
            base::phrase("{0} belongs to a different cluster, and joining it would merge the two "
                         "clusters. To merge them, run \"join --merge {0}\".",
                         view.address.toString()));
    }
    if (m_pendingJoin && !m_pendingJoin->allowsMerge && !m_settings.settings.allowServerTags &&
        containsAddress(m_pendingJoin->seeds, view.address)) {
        if (auto barrier = findJoinBlocker(view)) {
            return failPendingJoin(*std::move(barrier));
        }
    }
    if (view.observer != name && !m_joinStarted) {
        compareSeedClusters(view);
    }
    const bool canResume =
        m_pendingJoin && (view.observer != name || elsewhere) &&
        (livePeerCount() == 0 || containsAddress(m_pendingJoin->seeds, view.address));
    if (canResume && elsewhere) {
        resumePendingJoin(entry->identity->address());
    }
    if (view.observer == name && (m_joinStarted || !elsewhere)) {
        return;
    }
    if (elsewhere && !m_joinStarted) {
        if (view.observer == name) {
            m_nameWaitDeadline = base::Instant::max();
            return m_hooks.onNameTaken(entry->identity->address());
        }
        if (!m_nameWaitDeadline) {
            // Fetch from that address explicitly to find out whether another node is running there.
            // A regular poll round contacts each name only once, so it might contact only the local
            // node, which has the same name.
            m_nameWaitDeadline = m_loop.now() + kPreJoinPollTimeout;
            m_hooks.fetch(entry->identity->address().toString());
        }
    }
    // detectApp() restarts the local node if the cluster runs a different application, and the
    // restart resumes the waiting join request. Otherwise resume the request here.
    if (!detectApp(view) && canResume) {
        resumePendingJoin(std::nullopt);
    }
}

bool JoinController::detectApp(const poller::MemberView& view) {
    if (!m_detectedApp.empty()) {
        return false;
    }
    const std::string before = effectiveApp(m_settings.settings, m_detectedApp);
    m_detectedApp = apps::userStateName(apps::decodeUserState(view.userState));
    if (m_detectedApp.empty()) {
        m_detectedApp = "plain";
    }
    if (!m_host || m_seeds.empty()) {
        return false;
    }
    if (auto barrier = findJoinBlocker(view); barrier && !m_joinStarted &&
                                              m_inbound == InboundCheck::Unknown &&
                                              !m_settings.settings.allowServerTags) {
        m_refusal = std::move(barrier);
        m_inbound = InboundCheck::Blocked;
    }
    bool addressChanged = false;
    if (!m_joinStarted) {
        matchAddressFamily(view.address.ip);
        addressChanged = selectAddress().address != m_address.address;
    }
    if (m_settings.settings.app != "auto") {
        if ((m_detectedApp == "serf") != (before == "serf")) {
            reportNotice(
                SessionNotice::Severity::Warning,
                m_detectedApp == "serf"
                    ? base::phrase("The cluster uses Serf, but the local node is configured for "
                                   "plain memberlist, so their messages are incompatible. Set the "
                                   "application to \"auto\" to match the cluster.")
                    : base::phrase("The cluster uses plain memberlist, but the local node is "
                                   "configured for Serf, so their messages are incompatible. Set "
                                   "the application to \"auto\" to match the cluster."));
        }
        if (!addressChanged) {
            if (!m_joinStarted && m_inbound != InboundCheck::Blocked) {
                join();
            }
            return false;
        }
    }
    if (addressChanged || effectiveApp(m_settings.settings, m_detectedApp) != before) {
        restartNode(m_settings.listen);
        return true;
    }
    reportStarted();
    joinIfReachable();
    return false;
}

void JoinController::matchAddressFamily(const base::IpAddress& member) {
    const LiveSettings& settings = m_settings.settings;
    if (m_settings.clusterIp || m_settings.advertise || !m_bound.ip.isUnspecified()) {
        return;
    }
    m_settings.clusterIp = member.unmapped();
    if (settings.bind.empty() && !m_settings.clusterIp->isV4()) {
        m_settings.listen.front().ip = *base::IpAddress::parse("::");
    }
}

AddressChoice JoinController::selectAddress() const {
    const std::vector<base::IpAddress> interfaces = interfaceAddresses();
    AddressChoice choice = chooseAddress(m_bound, m_settings.advertise, interfaces,
                                         !m_settings.settings.keys.empty(), m_settings.clusterIp);
    if (m_listedAddress && isLocalAddress(interfaces, m_listedAddress->ip)) {
        choice.address = *m_listedAddress;
    }
    return choice;
}

/// If the local node listens on all interfaces, any address of this host with the node's port
/// belongs to the node. No other program can respond there.
bool JoinController::isAlternateLocalAddress(const base::Endpoint& address) const {
    return !m_settings.advertise && m_bound.ip.isUnspecified() && address.port == m_bound.port &&
           address != m_address.address && !address.ip.isLoopback() &&
           isLocalAddress(interfaceAddresses(), address.ip);
}

void JoinController::restartNode(std::vector<base::Endpoint> listen) {
    // Keep the port so that peers find the restarted node. If peers cannot reach this host over
    // UDP, the node must stay out of the cluster. Use an ephemeral port in that case, so that Serf
    // agents cannot reconnect to the old address and add the node.
    listen.front().port = m_inbound == InboundCheck::Unreachable ? 0 : m_bound.port;
    m_loop.after({}, [weak = std::weak_ptr<JoinController*>(m_alive), listen = std::move(listen)] {
        const auto alive = weak.lock();
        if (!alive || (*alive)->m_leaving || (*alive)->m_left) {
            return;
        }
        JoinController& self = **alive;
        const swim::Node& before = std::as_const(*self.m_host).appNode().node();
        self.m_settings.settings.keys = before.security().keyring.keys();
        self.m_receivedCount = 0;
        self.m_lastReceived = self.m_loop.now();
        self.m_inboundUdpBlocked = false;
        self.m_leaveAcked = false;
        self.m_nameOwner.reset();
        self.m_nameTaken = false;
        self.m_unrefutable = false;
        self.m_host.reset();
        if (const base::Status status = self.createNodeHost(listen); !status) {
            const auto onLost = self.m_hooks.onLost;
            return onLost(status.error());
        }
        self.reportIdentity();
        self.m_host->start();
        self.joinIfReachable();
        self.resumePendingJoin(std::nullopt);
    });
}

/// Joins through the seeds and the last known live peers.
void JoinController::join() {
    if (m_nameWaitDeadline && m_loop.now() < *m_nameWaitDeadline) {
        return;
    }
    if (!m_joinStarted && (m_nameCheck.isBlockingJoin() || checkMergeRisk())) {
        return;
    }
    m_joinStarted = true;
    std::vector<std::string> all = m_seeds;
    for (const std::string& known : m_lastKnownPeers) {
        if (std::find(all.begin(), all.end(), known) == all.end()) {
            all.push_back(known);
        }
    }
    m_host->joinSeeds(std::move(all));
}

void JoinController::joinIfReachable() {
    if (m_inbound == InboundCheck::Passed || m_inbound == InboundCheck::Overridden) {
        return join();
    }
    startInboundCheck();
}

void JoinController::startInboundCheck() {
    if (m_inbound == InboundCheck::Unknown) {
        m_inbound = InboundCheck::Pending;
        m_inboundDeadline = m_loop.now() + kInboundCheckTimeout;
        m_hooks.requestReverseProbes(kReverseProbeInterval);
    }
}

void JoinController::onReverseProbe() {
    if (m_inbound == InboundCheck::Pending || m_inbound == InboundCheck::Unreachable) {
        finishInboundCheck(InboundCheck::Passed);
    }
}

void JoinController::forceJoin() {
    // The user is forcing the join. If it was refused because another node has the local node's
    // name, override only that check. The other checks before a join still apply.
    if (!isUnreachableOverUdp() && m_nameCheck.refusalReason(m_loop.now())) {
        m_nameCheck.allowName();
        if (!m_joinStarted) {
            m_bound.port = m_settings.listen.front().port;
            return restartNode(m_settings.listen);
        }
    }
    finishInboundCheck(InboundCheck::Overridden);
}

void JoinController::finishInboundCheck(InboundCheck result) {
    if (m_leaving || m_left) {
        return;
    }
    const InboundCheck before = std::exchange(m_inbound, result);
    if (result == InboundCheck::Overridden) {
        m_refusal.reset();
    }
    if (before == InboundCheck::Pending || before == InboundCheck::Unreachable) {
        m_hooks.requestReverseProbes(base::Duration(-1));
    }
    if (before == InboundCheck::Unreachable) {
        m_bound.port = m_settings.listen.front().port;
        return restartNode(m_settings.listen);
    }
    join();
}

void JoinController::onResume() {
    if (m_inbound == InboundCheck::Pending) {
        m_inboundDeadline = m_loop.now() + kInboundCheckTimeout;
    } else if (m_inbound != InboundCheck::Unreachable && m_inbound != InboundCheck::Blocked &&
               !m_leaving && !m_left) {
        join();
    }
}

void JoinController::joinViaSeeds(swim::CommandId id, std::vector<std::string> seeds,
                                  bool allowsMerge) {
    if (!m_settings.settings.autoStart) {
        return m_host->submitCommand(id, swim::Join{std::move(seeds)});
    }
    if (m_pendingJoin) {
        m_pendingJoin->deadline = m_loop.now();
        resumePendingJoin(std::nullopt);
    }
    if (m_joinStarted) {
        m_nameCheck.reset();
    }
    m_pendingJoin = {id, std::move(seeds), allowsMerge, m_loop.now() + kPreJoinPollTimeout};
    for (const std::string& seed : m_pendingJoin->seeds) {
        m_hooks.fetch(seed);
    }
}

void JoinController::resumePendingJoin(const std::optional<base::Endpoint>& owner) {
    if (m_pendingJoin && owner) {
        failPendingJoin(
            base::phrase("The name {0} is in use by the node at {1}. Join with a different name.",
                         m_settings.settings.name, owner->toString()));
    } else if (m_pendingJoin && m_nameCheck.isBlockingJoin()) {
        if (m_loop.now() >= m_pendingJoin->deadline) {
            failPendingJoin(*m_nameCheck.refusalReason(base::Instant::max()));
        }
    } else if (auto waiting = std::exchange(m_pendingJoin, std::nullopt)) {
        m_host->submitCommand(waiting->id, swim::Join{std::move(waiting->seeds)});
    }
}

void JoinController::failPendingJoin(base::LocalizedText reason) {
    const swim::CommandId id = std::exchange(m_pendingJoin, std::nullopt)->id;
    m_hooks.onEvent(m_loop.now(), swim::Event(swim::CommandResult{
                                      id, /*final=*/true, /*ok=*/false, std::move(reason), {}}));
}

bool JoinController::isForeignCluster(const poller::MemberView& view) const {
    const swim::MemberTable& table = std::as_const(*m_host).appNode().node().table();
    return livePeerCount() > 0 &&
           isDisjointCluster(view, m_settings.settings.name, [&](const std::string& name) {
               // A join counts as a merge of two clusters if the seed lists no known node. After a
               // partition, each group reaps the nodes of the other group. Nodes seen earlier
               // therefore also count as known, so that rejoining them is allowed.
               return table.find(name) != swim::MemberTable::kNone ||
                      (m_hooks.isKnown && m_hooks.isKnown(name));
           });
}

void JoinController::compareSeedClusters(const poller::MemberView& view) {
    const bool waited = m_seedClusters.isAwaitingSeeds(m_loop.now());
    m_seedClusters.handleView(view, m_settings.settings.name);
    if (std::exchange(m_mergeBlocked, m_mergeBlocked && m_seedClusters.hasMultipleClusters()) &&
        !m_mergeBlocked) {
        // The seeds now belong to one cluster, so the join is no longer blocked.
        m_refusal.reset();
        m_inbound = InboundCheck::Unknown;
        joinIfReachable();
    } else if (waited && !m_seedClusters.isAwaitingSeeds(m_loop.now()) &&
               m_inbound == InboundCheck::Passed) {
        join();
    }
}

/// Returns true if the join must wait because it could merge two separate clusters. This includes
/// the time while a seed's member list is still missing. The next tick retries the join.
bool JoinController::checkMergeRisk() {
    if (m_inbound == InboundCheck::Overridden) {
        return false;
    }
    if (m_seedClusters.isAwaitingSeeds(m_loop.now()) || !m_seedClusters.hasMultipleClusters()) {
        return m_seedClusters.isAwaitingSeeds(m_loop.now());
    }
    m_mergeBlocked = true;
    m_refusal = base::phrase(
        "The seeds belong to different clusters, and joining would merge them. Use the seeds of "
        "only one cluster, or select Join again to merge the clusters.");
    m_inbound = InboundCheck::Blocked;
    return true;
}

bool JoinController::leave(swim::CommandId id, const diagnosis::ClusterStatus& status) {
    if (m_leaving || m_left) {
        return false;
    }
    m_host->stopJoining();
    m_leaving = id;
    swim::Leave leave = kLeave;
    // Send no leave if the join was refused, because the cluster may already list this name. If the
    // entry belongs to another node, a leave intent would remove that node. If the entry is from an
    // earlier leave, the intent would be a duplicate (protocol.md 8.5).
    leave.silent =
        livePeerCount() > 0 && m_state.state().kind == events::ConnectionState::Kind::Refused;
    // Determine whether any peer may list the local node. m_joinStarted is not sufficient: a node
    // without seeds sets the flag at startup, even if it never joins a cluster.
    const bool hasSeeds =
        (!m_seeds.empty() || !m_lastKnownPeers.empty()) && !m_nameCheck.isBlockingJoin();
    const bool mayBeListed =
        !m_state.isAwaitingAdmission() && ((m_joinStarted && hasSeeds) || livePeerCount() > 0);
    // Send the leave to peers that are known to respond, because randomly chosen members may not
    // exist if the member list contains thousands of bogus entries. Skip this if no peer ever
    // listed the local node.
    for (const diagnosis::MemberStatus& member : status.members) {
        if (mayBeListed && leave.priorityPeers.size() < kMaxLastKnownPeers &&
            isRespondingPeer(member)) {
            leave.priorityPeers.push_back(member.address());
        }
    }
    // Notify remote peers first. A peer on this host acknowledges the leave even when the network
    // is down, so its acknowledgment does not show that the leave reached the cluster.
    std::stable_partition(leave.priorityPeers.begin(), leave.priorityPeers.end(),
                          [this](const base::Endpoint& at) { return !isOnThisHost(at.ip); });
    m_host->submitCommand(id, std::move(leave));
    return true;
}

void JoinController::onNodeEvent(base::Instant now, apps::AppNode::AnyEvent event) {
    const auto* swimEvent = std::get_if<swim::Event>(&event);
    const auto* result = swimEvent ? std::get_if<swim::CommandResult>(swimEvent) : nullptr;
    if (result && result->id == kMoveLeave) {
        if (result->final) {
            m_addressChangePhase = AddressChangePhase::None;
            restartNode(m_settings.listen);
        }
        return;
    }
    if (result && result->id == kConflictPing) {
        m_nameTaken = m_nameOwner && result->ok;
        return;
    }
    const auto* refuted = swimEvent ? std::get_if<swim::SelfRefuted>(swimEvent) : nullptr;
    m_unrefutable = m_unrefutable || (refuted && refuted->incarnation == 0);
    if (const auto* entry = swimEvent ? std::get_if<swim::NameTaken>(swimEvent) : nullptr) {
        m_nameOwner =
            entry->holder == base::Endpoint{} ? std::nullopt : std::optional(entry->holder);
        m_nameTaken = false;
    }
    const auto* exchange = swimEvent ? std::get_if<swim::PushPullDone>(swimEvent) : nullptr;
    const bool nodeHasLeft = std::as_const(*m_host).appNode().node().hasLeft();
    m_leaveAcked = m_leaveAcked || (exchange && exchange->initiated && nodeHasLeft &&
                                    !(m_hadRemotePeers && isOnThisHost(exchange->peer.ip)));
    if (result && result->final && m_leaving == result->id) {
        // `elapsed` is unset if there was no peer to notify. In that case there is no
        // acknowledgment to wait for.
        if (m_leaveAcked || !result->elapsed) {
            return finishLeave(*result);
        }
        m_leaveResult = *result;
        m_loop.after(kLeaveAckTimeout, [weak = std::weak_ptr<JoinController*>(m_alive)] {
            if (const auto alive = weak.lock(); alive && (*alive)->m_leaveResult) {
                (*alive)->finishLeave(*std::exchange((*alive)->m_leaveResult, std::nullopt));
            }
        });
        return;
    }
    if (m_leaveAcked && m_leaveResult) {
        finishLeave(*std::exchange(m_leaveResult, std::nullopt));
    }
    if (const auto* arrived = std::get_if<swim::NodeJoinBatch>(swimEvent)) {
        for (const swim::Member& member : arrived->members) {
            if (const auto warning = m_warnings.onMember(member)) {
                reportNotice(SessionNotice::Severity::Warning, *warning);
            }
        }
    }
    if (const auto warning = swimEvent ? m_warnings.onEvent(*swimEvent) : std::nullopt) {
        reportNotice(SessionNotice::Severity::Warning, *warning);
    }
    m_hooks.onEvent(now, std::move(event));
}

/// Completes the leave. The node's result only shows that the leave message was sent. The result
/// becomes a failure if no peer acknowledged the leave by completing a push/pull afterward.
void JoinController::finishLeave(swim::CommandResult result) {
    m_leaving.reset();
    m_left = true;
    // Without a network, the local node has already marked its peers dead, and they have marked it
    // dead. The leave then reaches no peer and counts as unacknowledged.
    const bool cutOff = !isOnline() && !m_state.isAwaitingAdmission();
    m_leaveUnacked = !m_leaveAcked && (result.elapsed || cutOff);
    if (m_leaveUnacked) {
        result.ok = false;
        result.text =
            !isOnline()
                ? base::phrase(
                      "Cannot send the leave message: this host has no network connection. Peers "
                      "will mark the local node as dead.")
                : base::phrase(
                      "No peer acknowledged the leave message. Peers may mark the local node as "
                      "dead.");
    }
    m_hooks.onEvent(m_loop.now(), swim::Event(std::move(result)));
}

void JoinController::onSeedResult(bool failed, const base::LocalizedText& text) {
    if (failed) {
        m_seedFailure.reason = text;
        m_seedDiagnoser.diagnose(m_seeds, m_hooks.diagnoseSeed);
        return;
    }
    m_seedFailure = {};
    m_refusal.reset();
    reportNotice(SessionNotice::Severity::Info, text);
}

/// Reports a seed failure once per reason, regardless of the number of retries.
void JoinController::onSeedsDiagnosed(const diagnosis::EndpointDiagnoses& findings) {
    // Ignore the diagnoses if the join has succeeded in the meantime, or if a peer has contacted
    // the local node.
    if ((m_seedFailure.reason.empty() && m_joinStarted) || livePeerCount() > 0) {
        return;
    }
    // If a seed accepts one of the secondary gossip keys, its diagnosis gives the index of that key
    // in the poller's keyring. The local node has the same keyring, so the index applies to it too.
    const auto& keys = std::as_const(*m_host).appNode().node().security().keyring.keys();
    for (const diagnosis::EndpointDiagnosis& finding : findings) {
        if (finding.key && *finding.key < keys.size()) {
            // Make the key that the seed accepts the primary key, so that the next join attempt
            // uses it.
            m_host->submitCommand(kSwitchKey, swim::KeyUse{keys[*finding.key]});
            if (!m_joinStarted) {
                m_earliestJoin = m_loop.now() + kPreJoinPollTimeout;
                m_needsPoll = true;
            }
            return reportNotice(
                SessionNotice::Severity::Warning,
                base::phrase("{0} Swimscope has switched to that key.", finding.text));
        }
    }
    if (!m_joinStarted) {
        return;
    }
    const auto barrier = std::find_if(findings.begin(), findings.end(), diagnosis::preventsJoin);
    m_refusal = barrier == findings.end()
                    ? std::nullopt
                    : std::optional(base::phrase("{0} {1}", barrier->text, barrier->advice));
    const auto* worst = findings.empty() ? nullptr : &diagnosis::worstDiagnosis(findings);
    const bool explained = worst != nullptr && !worst->isHealthy();
    base::LocalizedText text =
        explained
            ? base::phrase("Join failed and will be retried. {0} {1}", worst->text, worst->advice)
            : base::phrase("{0}. Retrying.", m_seedFailure.reason.phrase());
    if (text == m_seedFailure.lastNotice) {
        return;
    }
    m_seedFailure.lastNotice = text;
    if (explained) {
        m_hooks.report(events::EndpointDiagnosed{0, *worst});
    }
    reportNotice(SessionNotice::Severity::Warning, std::move(text));
}

bool JoinController::isRespondingPeer(const diagnosis::MemberStatus& member) const {
    return member.verdict() == diagnosis::Verdict::Alive && member.lastResponseTime() &&
           member.name() != m_settings.settings.name;
}

void JoinController::addKnownPeers(const diagnosis::ClusterStatus& status) {
    for (const diagnosis::MemberStatus& member : status.members) {
        if (m_lastKnownPeers.size() < kMaxLastKnownPeers && isRespondingPeer(member)) {
            m_lastKnownPeers.push_back(member.address().toString());
        }
    }
}

void JoinController::updateLastKnownPeers() {
    const swim::MemberTable& table = std::as_const(*m_host).appNode().node().table();
    std::vector<std::string> alive;
    for (const swim::Slot row : table.probeOrder()) {
        if (alive.size() == kMaxLastKnownPeers) {
            break;
        }
        if (table.state(row) == swim::State::Alive && table.name(row) != m_settings.settings.name) {
            const base::Endpoint address = table.identity(row).address();
            alive.push_back(address.toString());
            m_hadRemotePeers = m_hadRemotePeers || !isOnThisHost(address.ip);
        }
    }
    if (!alive.empty()) {
        m_lastKnownPeers = std::move(alive);
    }
}

std::size_t JoinController::livePeerCount() const {
    const auto census = std::as_const(*m_host).appNode().node().countByState();
    const std::size_t alive = census[static_cast<std::size_t>(swim::State::Alive)];
    const std::size_t peers = alive - std::min<std::size_t>(alive, 1);
    if (!m_hadRemotePeers || peers > kMaxColocatedNodes) {
        return peers;
    }
    const swim::MemberTable& table = std::as_const(*m_host).appNode().node().table();
    const auto& rows = table.probeOrder();
    return static_cast<std::size_t>(std::count_if(rows.begin(), rows.end(), [&](swim::Slot row) {
        return table.state(row) == swim::State::Alive &&
               table.name(row) != m_settings.settings.name &&
               !isOnThisHost(table.identity(row).address().ip);
    }));
}

bool JoinController::isOnThisHost(const base::IpAddress& ip) const {
    return ip.isLoopback() || ip == m_address.address.ip ||
           isLocalAddress(interfaceAddresses(), ip);
}

bool JoinController::isOnline() const {
    const base::IpAddress& self = m_address.address.ip;
    if (self.isLoopback()) {
        return true;
    }
    const std::vector<base::IpAddress> interfaces = interfaceAddresses();
    // Any connected interface gets a link-local address, which does not prove that the network is
    // up.
    return std::any_of(interfaces.begin(), interfaces.end(), [&self](const base::IpAddress& ip) {
        return !ip.isLoopback() && (!ip.isLinkLocal() || self.isLinkLocal());
    });
}

JoinStateInputs JoinController::collectJoinStateInputs(
    const diagnosis::ClusterStatus& status) const {
    JoinStateInputs inputs;
    inputs.online = isOnline();
    inputs.leaving = m_leaving.has_value();
    inputs.left = m_left;
    inputs.leaveUnacked = m_leaveUnacked;
    inputs.hasSeeds = !m_seeds.empty() || !m_lastKnownPeers.empty();
    inputs.livePeers = livePeerCount();
    inputs.onlyColocatedPeers =
        inputs.livePeers == 0 && std::as_const(*m_host).appNode().node().liveCount() > 1;
    inputs.name = m_settings.settings.name;
    inputs.conflictAddress = m_nameOwner;
    inputs.nameTaken = m_nameTaken;
    inputs.address = m_address.address.toString();
    inputs.unrefutable = m_unrefutable;
    inputs.checkingInbound = m_inbound == InboundCheck::Pending;
    inputs.inboundBlocked = m_inbound == InboundCheck::Unreachable;
    const auto nameRefusal = m_joinStarted ? std::nullopt : m_nameCheck.refusalReason(m_loop.now());
    inputs.refusal = nameRefusal ? nameRefusal : m_refusal;
    const diagnosis::ViewMatrix& views = status.matrix;
    const auto own = views.findMember(m_settings.settings.name);
    for (std::size_t i = 0; i < views.observers().size(); ++i) {
        if (!views.isResponding(i) || views.observers()[i] == m_settings.settings.name) {
            continue;
        }
        ++inputs.observers;
        const poller::ViewRow* row = own ? views.row(*own, i) : nullptr;
        inputs.markedDeadBy += row && row->state == wire::NodeState::Dead ? 1 : 0;
        if (row && row->state == wire::NodeState::Suspect &&
            row->identity->address().isSameAddress(m_address.address)) {
            ++inputs.suspectedBy;
            inputs.suspectedIncarnation = std::max(inputs.suspectedIncarnation, row->incarnation);
        }
        if (row && row->state == wire::NodeState::Alive) {
            const base::Endpoint address = row->identity->address();
            const bool here = address.isSameAddress(m_address.address);
            inputs.listedBy += here ? 1 : 0;
            inputs.conflictAddress = here ? inputs.conflictAddress : std::optional(address);
        }
    }
    if (inputs.observers > 0 && inputs.listedBy == 0) {
        const auto product =
            std::find_if(status.members.begin(), status.members.end(), [](const auto& member) {
                return !member.isSwimscopeNode() && !member.role()->product.empty();
            });
        inputs.product = product == status.members.end() ? "" : (*product).role()->product;
    }
    return inputs;
}

void JoinController::tick(const diagnosis::ClusterStatus& status) {
    if (const base::Status started = m_host->startFallbackResponder(); !started) {
        reportNotice(SessionNotice::Severity::Warning, started.error().phrase());
    }
    const JoinStateInputs inputs = collectJoinStateInputs(status);
    if (inputs.livePeers > 0) {
        updateLastKnownPeers();
    }
    if (auto state = m_state.update(m_loop.now(), inputs)) {
        m_hooks.report(*std::move(state));
    }
    if (inputs.leaving || inputs.left) {
        return;
    }
    if (m_pendingJoin && m_loop.now() >= m_pendingJoin->deadline) {
        resumePendingJoin(std::nullopt);
    }
    if (std::exchange(m_needsPoll, false)) {
        m_hooks.fetch({});
    }
    if (m_addressChangePhase == AddressChangePhase::None && inputs.conflictAddress &&
        isAlternateLocalAddress(*inputs.conflictAddress)) {
        m_listedAddress = inputs.conflictAddress;
        reportNotice(SessionNotice::Severity::Info,
                     base::phrase("Peers list the local node at {0}, another address of this host. "
                                  "Switching to that address.",
                                  m_listedAddress->toString()));
        return restartNode(m_settings.listen);
    }
    if (!m_joinStarted && m_nameCheck.isOwnerAddress({m_address.address.ip, m_bound.port})) {
        // Peers cannot reach this host over UDP, so the local node must stay out of the cluster.
        // Move to another port, because Serf agents try to reconnect to a failed member's address
        // and would add the local node if it listened there.
        m_bound.port = 0;
        return restartNode(m_settings.listen);
    }
    pingRespondingPeers(status, inputs);
    restartIfIsolated(inputs);
    pollUntilListed();
    const bool hasLivePeers = inputs.livePeers > 0;
    if (hasLivePeers && !m_joinStarted) {
        // The local node has peers although it has not started to join. This happens when a peer
        // reconnects to the address of an earlier node. Check now whether peers can ping the local
        // node.
        startInboundCheck();
    }
    if (m_inbound == InboundCheck::Pending && m_loop.now() >= m_inboundDeadline) {
        m_inbound = InboundCheck::Unreachable;
        // Keep asking members to ping this host, one member per second, to detect when inbound UDP
        // starts to work.
        m_hooks.requestReverseProbes(status.members.size() * kReverseProbeInterval);
        hasLivePeers ? leaveAndRejoin() : restartNode(m_settings.listen);
    }
    const bool mayJoin = m_inbound != InboundCheck::Pending &&
                         m_inbound != InboundCheck::Unreachable &&
                         m_inbound != InboundCheck::Blocked;
    if (!hasLivePeers && inputs.hasSeeds && mayJoin && !m_host->isJoining() &&
        m_loop.now() >= m_earliestJoin) {
        join();
    }
    handleAddressChange(hasLivePeers);
    pingNameOwner();
}

void JoinController::storeMetadata(const LiveSettings& settings) {
    m_settings.settings.tags = settings.tags;
    m_settings.settings.meta = settings.meta;
}

namespace {

/// Counts received acks and gossip. Pings are excluded because the session's own poller also pings
/// the local node.
std::uint64_t countReceivedMessages(const swim::Counters& counters) {
    using wire::MessageType;
    std::uint64_t received = 0;
    for (const auto type : {MessageType::Ack, MessageType::Suspect, MessageType::Alive,
                            MessageType::Dead, MessageType::User}) {
        received += counters.messages[static_cast<std::size_t>(type)];
    }
    return received;
}

}  // namespace

/// When the local node has received nothing for a while, pings a few peers that are known to be
/// running because they respond to TCP polls. If most members are down, all regular probes may go
/// to dead members. Without these extra pings, the node would wrongly conclude that it is isolated.
void JoinController::pingRespondingPeers(const diagnosis::ClusterStatus& status,
                                         const JoinStateInputs& inputs) {
    const swim::Node& node = std::as_const(*m_host).appNode().node();
    const base::Duration quiet =
        std::max<base::Duration>(kIsolationTimeout / 2, 2 * node.options().probeInterval);
    if (inputs.listedBy == 0 || node.liveCount() <= 2 * (inputs.observers + 1) ||
        countReceivedMessages(node.counters()) != m_receivedCount ||
        m_loop.now() < m_lastReceived + quiet) {
        return;
    }
    std::uint32_t remaining = kSilencePingCount;
    for (const diagnosis::MemberStatus& member : status.members) {
        const swim::Slot row = isRespondingPeer(member) && !member.nodeVerdict().indirect
                                   ? node.table().find(member.name())
                                   : swim::MemberTable::kNone;
        if (row != swim::MemberTable::kNone && node.table().state(row) == swim::State::Alive) {
            m_host->submitCommand(/*id=*/0, swim::SendPing{std::string(member.name())});
            if (--remaining == 0) {
                return;
            }
        }
    }
}

void JoinController::restartIfIsolated(const JoinStateInputs& inputs) {
    const swim::Node& node = std::as_const(*m_host).appNode().node();
    const std::uint64_t received = countReceivedMessages(node.counters());
    // Restart the timer that detects isolation if a packet has arrived. Also restart it while no
    // peer lists the local node, because no traffic is expected then.
    if (received != m_receivedCount || (received == 0 && inputs.listedBy == 0)) {
        m_receivedCount = received;
        m_lastReceived = m_loop.now();
        m_inboundUdpBlocked = false;
        return;
    }
    const auto census = node.countByState();
    const std::uint64_t liveCount = census[static_cast<std::size_t>(swim::State::Alive)] +
                                    census[static_cast<std::size_t>(swim::State::Suspect)];
    const base::Duration timeout =
        std::max<base::Duration>(kIsolationTimeout, 3 * node.options().probeInterval);
    // The local node has received no UDP packets for a while. Poll over TCP now to distinguish
    // blocked UDP from a full outage, because the next regular poll may come after the isolation
    // timeout.
    const base::Instant halfway = m_lastReceived + timeout / 2;
    if (inputs.livePeers > 0 && m_loop.now() > halfway &&
        std::max(m_lastPolled, m_lastSilencePoll) <= halfway) {
        m_lastSilencePoll = m_loop.now();
        m_hooks.fetch({});
    }
    if (m_addressChangePhase == AddressChangePhase::Leaving ||
        m_loop.now() < m_lastReceived + timeout) {
        return;
    }
    // If polls still succeed over TCP, only UDP is blocked.
    const bool pollsSucceed = m_lastPolled > halfway;
    m_inboundUdpBlocked = inputs.livePeers > 0 && inputs.listedBy + inputs.suspectedBy > 0 &&
                          (pollsSucceed || m_inboundUdpBlocked);
    const swim::Slot self = node.table().find(m_settings.settings.name);
    if (m_inboundUdpBlocked && inputs.suspectedBy > 0 && self != swim::MemberTable::kNone &&
        node.table().incarnation(self) == inputs.suspectedIncarnation) {
        // Refute through push/pull, because UDP delivers neither the suspicion nor the refutation.
        swim::UpdateNode refutation;
        refutation.pushPulls = swim::kAnnouncementPushPulls;
        m_host->submitCommand(/*id=*/0, refutation);
    }
    // An isolated node marks all peers dead and would gossip that when it reconnects, so it is
    // restarted with an empty member list. Skip the restart in three cases. If only UDP is blocked,
    // TCP probes still succeed, so the node suspects no peer. If the node has never received
    // anything, it has not lost a working connection. If there is only one peer, no third node
    // could receive the false messages.
    if (m_inboundUdpBlocked || received == 0 || liveCount < 3) {
        return;
    }
    if (m_inbound != InboundCheck::Overridden) {
        // If TCP still works, the silence may mean that UDP is blocked. In that case, check again
        // that peers can ping this host before rejoining.
        m_inbound = pollsSucceed ? InboundCheck::Unknown : InboundCheck::Passed;
    }
    m_lastReceived = m_loop.now();
    reportNotice(SessionNotice::Severity::Info,
                 base::phrase("No traffic received from any peer. Restarting the local node so "
                              "that it does not spread false suspicions when it rejoins."));
    restartNode(m_settings.listen);
}

void JoinController::pollUntilListed() {
    if (m_state.state().kind != events::ConnectionState::Kind::Joining || livePeerCount() == 0) {
        m_listingPollDelay = {};
        return;
    }
    const bool waiting = m_listingPollDelay > base::Duration::zero();
    if (waiting && m_loop.now() < m_nextListingPoll) {
        return;
    }
    if (waiting) {
        m_hooks.fetch({});
    }
    m_listingPollDelay = waiting ? 2 * m_listingPollDelay : kListingPollDelay;
    m_nextListingPoll = m_loop.now() + m_listingPollDelay;
}

void JoinController::pingNameOwner() {
    if (m_nameOwner) {
        m_host->submitCommand(kConflictPing, swim::SendPing{m_settings.settings.name, m_nameOwner});
    }
}

/// After this host's address changes, the node rejoins under its old address only to leave
/// gracefully and free its name. This function sends that leave as soon as the rejoin has
/// completed. Any delay would let the peers suspect the node again, because their probes to the old
/// address fail. Having live peers is not enough to detect completion, because the member list is
/// stale after a suspend.
void JoinController::leaveIfRejoined(bool hasLivePeers) {
    if (m_addressChangePhase == AddressChangePhase::Rejoining &&
        ((hasLivePeers && !m_host->isJoining()) ||
         m_loop.now() > *m_addressChangeStart + kRejoinTimeout)) {
        leaveAndRejoin();
    }
}

void JoinController::handleAddressChange(bool hasLivePeers) {
    if (m_settings.advertise || !m_bound.ip.isUnspecified() ||
        isLocalAddress(interfaceAddresses(), m_address.address.ip)) {
        m_addressChangePhase = m_addressChangePhase == AddressChangePhase::Rejoining
                                   ? AddressChangePhase::None
                                   : m_addressChangePhase;
        return;
    }
    const AddressChoice now = selectAddress();
    if (now.address.ip.isLoopback()) {
        return;
    }
    if (m_addressChangePhase == AddressChangePhase::None) {
        m_addressChangePhase = AddressChangePhase::Rejoining;
        m_addressChangeStart = m_loop.now();
        reportNotice(SessionNotice::Severity::Info,
                     base::phrase("This host's address changed from {0} to {1}. Leaving with the "
                                  "old address and rejoining with the new one.",
                                  m_address.address.toString(), now.address.toString()));
        join();
    } else {
        leaveIfRejoined(hasLivePeers);
    }
}

void JoinController::leaveAndRejoin() {
    m_addressChangePhase = AddressChangePhase::Leaving;
    m_host->stopJoining();
    m_host->submitCommand(kMoveLeave, kLeave);
}

void JoinController::reportNotice(SessionNotice::Severity severity, base::LocalizedText text) {
    m_hooks.report(SessionNotice{severity, std::move(text)});
}

events::PayloadLimitsByKind JoinController::payloadLimits() const {
    const apps::AppNode& appNode = std::as_const(*m_host).appNode();
    const swim::PayloadLimits limits = appNode.node().payloadLimits();
    return {limits, appNode.protocol().payloadLimit(limits, "application/octet-stream")};
}

void JoinController::reportSetupWarnings(const swim::Counters& counters) {
    if (const auto warning = m_warnings.onMetrics(counters, m_host->datagramsLost())) {
        reportNotice(SessionNotice::Severity::Warning, *warning);
    }
}

}  // namespace swimscope::session
