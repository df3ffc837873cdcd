#include "engine/session/live/live_engine.h"

#include <string_view>
#include <unordered_set>
#include <utility>

#include "engine/apps/member_role.h"
#include "engine/diagnosis/member_conversion.h"
#include "engine/session/entropy.h"
#include "engine/session/limits.h"
#include "engine/session/live/command_runner.h"

namespace swimscope::session {

using events::AccessMode;

namespace {

/// Returns the address of a responding node that already uses this name. A Swimscope node does not
/// count, because it is assumed to be an earlier instance of the local node.
std::optional<base::Endpoint> findNameOwner(const std::string& name,
                                            const diagnosis::ClusterStatus& status) {
    const diagnosis::MemberStatus* member = status.find(name);
    const bool answers = member && member->verdict() == diagnosis::Verdict::Alive &&
                         !member->nodeVerdict().indirect && member->wasEverListed() &&
                         !apps::isSwimscope(member->identity()->meta());
    return answers ? std::optional(member->address()) : std::nullopt;
}

/// Returns true if the event reports a membership change. A push/pull does not count, because its
/// changes are reported separately.
bool isMembershipEvent(const swim::Event& event) {
    return !std::holds_alternative<swim::ProbeAnswered>(event) &&
           !std::holds_alternative<swim::ProbeFailed>(event) &&
           !std::holds_alternative<swim::MessageReceived>(event) &&
           !std::holds_alternative<swim::PeerInputRejected>(event) &&
           !std::holds_alternative<swim::HealthChanged>(event) &&
           !std::holds_alternative<swim::UdpBlocked>(event) &&
           !std::holds_alternative<swim::PushPullDone>(event) &&
           !std::holds_alternative<swim::CommandResult>(event);
}

/// Returns true for events that a healthy node produces continuously.
bool isRoutineEvent(const swim::Event* event) {
    const auto* probe = std::get_if<swim::ProbeAnswered>(event);
    return (probe != nullptr && probe->kind == swim::ProbeKind::Direct) ||
           std::get_if<swim::PushPullDone>(event) != nullptr;
}

}  // namespace

LiveEngine::LiveEngine(net::Loop& loop, SessionConfig settings, Sink sink)
    : m_loop(loop),
      m_settings(std::move(settings)),
      m_sink(std::move(sink)),
      m_clocks(readClocks(loop.now())) {}

base::Status LiveEngine::bind() {
    if (m_settings.settings.mode == AccessMode::Join) {
        if (base::Status status = createLocalNode(); !status) {
            return status;
        }
    }
    m_monitor = std::make_unique<ClusterMonitor>(
        m_loop, m_settings,
        [this](events::SessionEvent event) { onMonitorEvent(std::move(event)); });
    return m_monitor->bind();
}

base::Status LiveEngine::createLocalNode() {
    m_controller = std::make_unique<JoinController>(
        m_loop, m_settings,
        JoinController::Hooks{
            [this](base::Instant now, apps::AppNode::AnyEvent event) {
                onNodeEvent(now, std::move(event));
            },
            [this](events::SessionEvent event) { onControllerEvent(std::move(event)); },
            [this](const std::string& seed) {
                m_monitor->submitInternal(poller::CheckEndpoint{seed, {}});
            },
            [this](base::Duration every) {
                m_monitor->submitInternal(poller::RunReverseProbes{every});
            },
            [this](const base::LocalizedText& reason) { onLocalNodeLost(reason); },
            [this](const std::string& at) {
                if (!at.empty()) {
                    return m_monitor->submitInternal(poller::FetchMembers{at});
                }
                m_monitor->requestPoll();
            },
            [this](const base::Endpoint& owner) { onNameTaken(owner); },
            [this](const std::string& name) {
                return m_monitor->analyzer().status().find(name) != nullptr;
            },
            [this](const base::Endpoint& agent, std::uint64_t queryLTime) {
                const auto id = static_cast<std::uint32_t>(randomSeed());
                m_monitor->submitInternal(poller::SendAppQuery{
                    agent,
                    apps::encodeAddressQuery(m_settings.settings.name, queryLTime, id,
                                             m_monitor->address()),
                    static_cast<std::uint8_t>(apps::SerfType::QueryResponse)});
            }});
    base::Status status = m_controller->bind();
    if (!status) {
        m_controller.reset();
    }
    return status;
}

void LiveEngine::start() {
    if (m_controller) {
        startLocalNode();
    } else {
        reportObserverStarted();
    }
    m_monitor->start();
    tick();
}

void LiveEngine::warnAboutTags() {
    if (auto warning = consulCatalogWarning(m_settings.settings)) {
        reportEvent(events::SessionNotice{events::SessionNotice::Severity::Warning,
                                          *std::move(warning),
                                          /*persistent=*/true});
    }
}

void LiveEngine::startLocalNode() {
    m_localView = LocalMemberView();
    m_connection = {};
    attachToMonitor();
    if (!m_settings.settings.seeds.empty()) {
        m_controller->addKnownPeers(m_monitor->analyzer().status());
    }
    warnAboutTags();
    m_controller->start(m_settings.settings.seeds);
}

void LiveEngine::attachToMonitor() {
    m_monitor->attachLocalNode(
        m_settings.settings.name, m_controller->boundAddress(), m_controller->address(),
        [this](const poller::GossipMessage& message) {
            if (m_controller) {
                m_controller->host().injectGossip(message);
            }
        },
        [this](base::Instant now, const base::Endpoint& target) {
            return readLocalView(now, target);
        });
}

poller::MemberViewRef LiveEngine::readLocalView(base::Instant now, const base::Endpoint& target) {
    // A started node always lists at least itself, so a live count of zero means that the node has
    // not started yet.
    const bool runs =
        m_controller && std::as_const(*m_controller).host().appNode().node().liveCount() > 0;
    return runs ? m_localView.makeView(now, m_controller->host().appNode(), target) : nullptr;
}

/// Forwards a JoinController event. While the local node's join is refused, its own member list is
/// left out of the analysis, and the cluster is displayed from the polled lists only.
void LiveEngine::onControllerEvent(events::SessionEvent event) {
    if (std::holds_alternative<events::SessionStarted>(event) && isAdmitted()) {
        m_monitor->onLocalNodeMoved(m_settings.settings.name, m_controller->boundAddress(),
                                    m_controller->address());
    }
    reportEvent(std::move(event));
    // Defer this, because the event may have been emitted while the analyzer's status is in use.
    schedule({}, [](LiveEngine& self) {
        if (self.m_controller && self.isAdmitted() != self.m_monitor->hasLocalNode()) {
            self.isAdmitted() ? self.attachToMonitor()
                              : self.m_monitor->excludeLocalNode(self.m_settings.settings.name);
        }
    });
}

bool LiveEngine::isAdmitted() const {
    return m_controller && !m_controller->isUnreachableOverUdp() &&
           m_connection.kind != events::ConnectionState::Kind::Refused;
}

void LiveEngine::reportObserverStarted() {
    events::SessionStarted started;
    started.address = m_monitor->address();
    started.app = m_settings.settings.app;
    started.label = m_settings.settings.label;
    started.encrypted = !m_settings.settings.keys.empty();
    reportEvent(std::move(started));
    m_monitor->reportConnectionState();
}

void LiveEngine::execute(swim::CommandId id, SessionCommand command) {
    m_lastActivity = m_loop.now();
    CommandRunner(*this, id).run(std::move(command));
}

void LiveEngine::setMode(swim::CommandId id, AccessMode mode) {
    const AccessMode before = m_settings.settings.mode;
    m_waitsForName = false;
    if (m_pendingMode) {
        m_pendingMode = mode;
        return reply(id, true, base::phrase("The mode will change after the local node has left"));
    }
    if (m_controller && m_controller->isLeaving()) {
        return reply(id, false, base::phrase("The local node is already leaving"));
    }
    if (m_controller && m_controller->hasLeft()) {
        return reply(
            id, false,
            base::phrase(
                "The session ended when the local node left. Reconnect to continue. To leave "
                "without ending the session, use \"mode observe-tcp\" instead of \"leave\"."));
    }
    if (mode == before && m_controller) {
        m_controller->forceJoin();
        return reply(id, true, base::phrase("Retrying the join through the seeds"));
    }
    if (mode == before) {
        return reply(id, true, base::phrase("This mode is already active"));
    }
    if (mode == AccessMode::Join) {
        const base::Status status =
            enterJoinMode(findNameOwner(m_settings.settings.name, m_monitor->analyzer().status()));
        return reply(id, static_cast<bool>(status),
                     status ? base::phrase("Joining the cluster") : status.error().phrase());
    }
    if (before == AccessMode::Join) {
        return leaveAndSwitchMode(mode, id);
    }
    m_settings.settings.mode = mode;
    m_monitor->setMode(mode);
    reportObserverStarted();
    reply(id, true, base::phrase("Observing the cluster without joining"));
}

base::Status LiveEngine::enterJoinMode(const std::optional<base::Endpoint>& owner) {
    const AccessMode before = std::exchange(m_settings.settings.mode, AccessMode::Join);
    if (before != AccessMode::Join && m_settings.bind.port != 0) {
        // The poller bound the configured port while the session was observing, so the local node
        // takes an ephemeral port.
        m_settings.listen.front().port = 0;
    }
    base::Status status = owner ? pickFreeName(*owner) : base::Status();
    status = status ? createLocalNode() : status;
    if (!status) {
        m_settings.settings.mode = before;
        reportEvent(events::SessionNotice{
            events::SessionNotice::Severity::Error,
            base::phrase("Cannot join, observing instead: {0}", status.error())});
        return status;
    }
    m_monitor->setMode(AccessMode::Join);
    startLocalNode();
    if (m_settings.settings.seeds.size() > 1) {
        // Fetch each seed's member list so that the join does not merge clusters by accident. A
        // newly added seed may belong to a different cluster than the one polled so far.
        for (const std::string& seed : m_settings.settings.seeds) {
            m_monitor->submitInternal(poller::FetchMembers{seed});
        }
    }
    // Pass the new node's own member list to the analyzer now. Peers may still list an earlier
    // local node of that name as dead or left, and the analyzer would otherwise report that state.
    m_localView.publish(m_loop.now(), m_controller->host().appNode(), *m_monitor);
    return status;
}

std::string LiveEngine::findFreeName() const {
    const auto isFree = [this](const std::string& candidate) {
        const diagnosis::MemberStatus* member = m_monitor->analyzer().status().find(candidate);
        return !member || member->verdict() == diagnosis::Verdict::Left;
    };
    std::string free = defaultNodeName();
    for (int next = 2; free == m_settings.settings.name || !isFree(free); ++next) {
        free = defaultNodeName() + "-" + std::to_string(next);
    }
    return free;
}

base::Status LiveEngine::pickFreeName(const base::Endpoint& owner) {
    std::string& name = m_settings.settings.name;
    if (!m_settings.hasDefaultName) {
        return base::Error{
            base::phrase("The name {0} is in use by the node at {1}. Join with a different name.",
                         name, owner.toString())};
    }
    const std::string free = findFreeName();
    reportEvent(events::SessionNotice{
        events::SessionNotice::Severity::Info,
        base::phrase("The name {0} is in use by the node at {1}. Joining as {2} instead.", name,
                     owner.toString(), free)});
    name = free;
    return {};
}

bool LiveEngine::replaceLocalNode(const std::optional<base::Endpoint>& owner) {
    m_controller.reset();
    m_monitor->analyzer().evaluate();
    if (enterJoinMode(owner)) {
        return true;
    }
    m_pendingMode = AccessMode::ObserveTcp;
    finishModeChange();
    return false;
}

/// Replaces the local node because the node at `owner` uses its name. The replacement is deferred,
/// because this runs inside a callback of the poller.
void LiveEngine::onNameTaken(const base::Endpoint& owner) {
    schedule({}, [owner](LiveEngine& self) {
        if (self.m_controller && !self.m_controller->isLeaving() && !self.m_controller->hasLeft()) {
            self.m_waitsForName = !self.replaceLocalNode(owner);
        }
    });
}

void LiveEngine::renameAfterConflict(const base::Endpoint& claimant) {
    if (!m_controller || m_controller->isLeaving() || m_controller->hasLeft()) {
        return;
    }
    LiveSettings& settings = m_settings.settings;
    const std::string free = findFreeName();
    reportEvent(events::SessionNotice{
        events::SessionNotice::Severity::Warning,
        base::phrase("Name conflict: the agent at {1} also uses the name {0}. The local node is "
                     "rejoining as {2}. Check that agent: if it has stopped gossiping, restart it "
                     "about a minute after {0} is listed as failed.",
                     settings.name, claimant.toString(), free),
        /*persistent=*/true});
    settings.name = free;
    // Serf peers keep gossiping to this address, so the renamed node must decode Serf messages from
    // the start instead of waiting for a poll to detect the application.
    settings.app = "serf";
    settings.keys = std::as_const(*m_controller).host().appNode().node().security().keyring.keys();
    m_settings.hasDefaultName = true;
    m_monitor->detachLocalNode();
    if (replaceLocalNode(std::nullopt) && settings.seeds.empty()) {
        m_controller->addKnownPeers(m_monitor->analyzer().status());
    }
}

/// If the join was postponed because another Swimscope instance used the local node's name, joins
/// once that instance has left. The name of any other node is never taken over.
void LiveEngine::joinIfNameFree() {
    const auto* owner =
        m_waitsForName ? m_monitor->analyzer().status().find(m_settings.settings.name) : nullptr;
    if (owner != nullptr && owner->isSwimscopeNode() &&
        owner->verdict() == diagnosis::Verdict::Left) {
        m_waitsForName = false;
        // enterJoinMode() reports a failure itself.
        (void)enterJoinMode(std::nullopt);
    }
}

void LiveEngine::addSeeds(const std::vector<std::string>& seeds) {
    std::vector<std::string>& all = m_settings.settings.seeds;
    all.insert(all.begin(), seeds.begin(), seeds.end());
}

/// Switches to the pending mode after the local node has left. The analyzer keeps its state and
/// polling continues.
void LiveEngine::finishModeChange() {
    m_controller.reset();
    const AccessMode chosen = *std::exchange(m_pendingMode, std::nullopt);
    m_settings.settings.mode = std::min(chosen, AccessMode::Observe);
    m_monitor->detachLocalNode();
    m_monitor->setMode(m_settings.settings.mode);
    reportObserverStarted();
    if (chosen == AccessMode::Join) {
        // The user selected Join mode again during the leave. enterJoinMode() reports a failure
        // itself.
        (void)enterJoinMode(
            findNameOwner(m_settings.settings.name, m_monitor->analyzer().status()));
    }
}

void LiveEngine::onLocalNodeLost(const base::LocalizedText& reason) {
    reportEvent(events::SessionNotice{
        events::SessionNotice::Severity::Error,
        base::phrase("The local node stopped, and Swimscope switched to Observe mode: {0}",
                     reason.phrase())});
    m_pendingMode = AccessMode::Observe;
    finishModeChange();
}

void LiveEngine::finish(std::function<void()> done) {
    if (!m_controller) {
        m_monitor->close();
        return done();
    }
    m_pendingMode.reset();
    m_afterLeave = std::move(done);
    if (m_controller->hasLeft()) {
        finishLeaveAfterDrain(m_loop.now() + kExitDrain);
    } else if (!m_controller->isLeaving()) {
        beginLeave(kFinalLeave);
    }
}

void LiveEngine::leaveAndSwitchMode(AccessMode mode, swim::CommandId id) {
    m_pendingMode = mode;
    m_afterLeave = [this] { finishModeChange(); };
    beginLeave(id);
}

void LiveEngine::beginLeave(swim::CommandId id) {
    if (!m_pendingMode) {
        m_monitor->close();
    }
    // Save the current keys for a later join in this session.
    m_settings.settings.keys =
        std::as_const(*m_controller).host().appNode().node().security().keyring.keys();
    m_controller->leave(id, m_monitor->analyzer().status());
}

void LiveEngine::finishLeaveAfterDrain(base::Instant deadline) {
    if (!m_afterLeave) {
        return;
    }
    if (!m_controller || m_controller->host().isFlushed() || m_loop.now() >= deadline) {
        return std::exchange(m_afterLeave, {})();
    }
    schedule(kExitPoll, [deadline](LiveEngine& self) { self.finishLeaveAfterDrain(deadline); });
}

events::MemberListing LiveEngine::memberListing() const {
    events::MemberListing listing;
    std::unordered_set<std::string_view> listed;
    if (isAdmitted()) {
        listing.members = std::as_const(*m_controller).host().appNode().node().members();
        for (const swim::Member& member : listing.members) {
            listed.insert(member.name());
        }
    }
    for (const diagnosis::MemberStatus& member : m_monitor->analyzer().status().members) {
        const bool notAlive = member.verdict() != diagnosis::Verdict::Alive;
        if (!isAdmitted() || (notAlive && !listed.contains(member.name()))) {
            listing.members.push_back(diagnosis::toMember(member));
        }
    }
    return listing;
}

/// Handles an event from the monitor. In Join mode, the member lists polled from peers are not
/// forwarded, so that they are not mistaken for the local node's list. Only the states combined
/// from them are reported.
void LiveEngine::onMonitorEvent(events::SessionEvent event) {
    const auto* examined = std::get_if<events::EndpointDiagnosed>(&event);
    if (m_controller && examined != nullptr && examined->id >= ClusterMonitor::kInternalIds) {
        return m_controller->handleDiagnosis(*examined->finding);
    }
    const auto* pollerEvent = std::get_if<poller::PollerEvent>(&event);
    const auto* answered =
        pollerEvent == nullptr ? nullptr : std::get_if<poller::FetchSucceeded>(pollerEvent);
    if (m_controller && answered != nullptr && !answered->view->partial) {
        m_controller->handleView(*answered->view);
    }
    const auto* received = std::get_if<poller::GossipReceived>(pollerEvent);
    if (const auto lookup = received != nullptr && received->kind == poller::GossipKind::User
                                ? apps::decodeAddressResponse(received->bytes)
                                : std::nullopt) {
        return m_controller ? m_controller->handleNameLookup(*lookup) : void();
    }
    const auto* reverseProbe =
        pollerEvent == nullptr ? nullptr : std::get_if<poller::ReverseProbeReceived>(pollerEvent);
    // Members are asked to ping this host to test inbound UDP. Ignore such a ping if the local node
    // itself sent it, because it never left this host.
    if (m_controller && reverseProbe != nullptr && reverseProbe->node != m_settings.settings.name) {
        // Defer this, because it runs inside a callback of the poller.
        schedule({}, [](LiveEngine& self) {
            if (self.m_controller) {
                self.m_controller->onReverseProbe();
            }
        });
    }
    if (isAdmitted() && pollerEvent != nullptr &&
        (answered != nullptr || std::holds_alternative<poller::FetchFailed>(*pollerEvent))) {
        return;
    }
    reportEvent(std::move(event));
}

void LiveEngine::onNodeEvent(base::Instant now, apps::AppNode::AnyEvent event) {
    if (!isRoutineEvent(std::get_if<swim::Event>(&event))) {
        m_lastActivity = now;
    }
    if (auto* appEvent = std::get_if<apps::AppEvent>(&event)) {
        const auto* query = std::get_if<apps::QueryReceived>(appEvent);
        if (query != nullptr && query->conflictsWith) {
            // A Serf query reports that another node has the local node's name. Defer the rename,
            // because the node cannot be destroyed in its own callback. Several such queries may be
            // queued, so rename only if the name has not changed yet.
            schedule({}, [name = m_settings.settings.name,
                          at = *query->conflictsWith](LiveEngine& self) {
                if (self.m_settings.settings.name == name) {
                    self.renameAfterConflict(at);
                }
            });
        }
        const auto* sent = std::get_if<apps::UserEvent>(appEvent);
        return !sent || m_once.userEvents.add(*sent) ? reportEvent(std::move(*appEvent)) : void();
    }
    swim::Event& swimEvent = std::get<swim::Event>(event);
    if (isMembershipEvent(swimEvent)) {
        m_monitor->cancelIdleBackoff();
    }
    if (isAdmitted()) {
        m_monitor->analyzer().handle(now, swimEvent);
    }
    if (auto* joined = std::get_if<swim::NodeJoined>(&swimEvent)) {
        return batchJoins({std::move(joined->member)});
    }
    if (auto* arrived = std::get_if<swim::NodeJoinBatch>(&swimEvent)) {
        return batchJoins(std::move(arrived->members));
    }
    if (const auto* result = std::get_if<swim::CommandResult>(&swimEvent)) {
        const swim::CommandResult copy = *result;
        if (copy.id != 0 && copy.id < LocalNodeHost::kInternalIds) {
            reportEvent(std::move(swimEvent));
        }
        if (copy.final && m_controller->hasLeft()) {
            onLeaveCompleted(copy);
        }
        return;
    }
    // Skip raw user messages, because the application protocol reports them in decoded form. Also
    // skip push/pulls with the session's own poller.
    const auto* exchange = std::get_if<swim::PushPullDone>(&swimEvent);
    const bool isOwnPoll = exchange != nullptr && m_monitor->hasOutboundConnection(exchange->peer);
    // An ack from another node with the local node's name indicates a name conflict. The conflict
    // is reported as a finding, so skip the event.
    const auto* answered = std::get_if<swim::ProbeAnswered>(&swimEvent);
    const bool isNameConflict = answered != nullptr && answered->node == m_settings.settings.name;
    if (!isOwnPoll && !isNameConflict &&
        !std::holds_alternative<swim::MessageReceived>(swimEvent)) {
        reportEvent(std::move(swimEvent));
    }
}

void LiveEngine::onLeaveCompleted(const swim::CommandResult& result) {
    if (!m_pendingMode && !m_ended) {
        m_ended = true;
        const base::LocalizedText done =
            m_controller->isAwaitingAdmission()
                ? base::phrase("Session ended without joining a cluster.")
                : base::phrase("Left the cluster.");
        reportEvent(events::SessionEnded{result.ok ? done : result.text});
    }
    // Defer this, because it runs inside a callback of the local node.
    schedule({},
             [](LiveEngine& self) { self.finishLeaveAfterDrain(self.m_loop.now() + kExitDrain); });
}

void LiveEngine::batchJoins(std::vector<swim::Member> members) {
    if (m_pendingJoins.empty()) {
        m_pendingJoins = std::move(members);
        return schedule(kJoinBatchWindow, [](LiveEngine& self) { self.flushJoins(); });
    }
    std::move(members.begin(), members.end(), std::back_inserter(m_pendingJoins));
}

events::EventRecord LiveEngine::makeEventRecord(events::SessionEvent event) const {
    return {0, m_loop.now(), std::chrono::system_clock::now(), std::move(event)};
}

void LiveEngine::flushDeferredEvents() {
    for (events::EventRecord& report : m_deferred) {
        m_sink(std::move(report));
    }
    m_deferred.clear();
}

void LiveEngine::flushJoins() {
    flushDeferredEvents();
    std::vector<swim::Member> members = std::exchange(m_pendingJoins, {});
    if (members.size() >= kMinJoinBatch) {
        return m_sink(makeEventRecord(swim::Event(swim::NodeJoinBatch{std::move(members)})));
    }
    for (swim::Member& member : members) {
        m_sink(makeEventRecord(swim::Event(swim::NodeJoined{std::move(member)})));
    }
}

void LiveEngine::reportEvent(events::SessionEvent event) {
    if (isRoutineEvent(std::get_if<swim::Event>(&event)) && isIdle() &&
        m_deferred.size() < kMaxDeferredEvents) {
        return m_deferred.push_back(makeEventRecord(std::move(event)));
    }
    flushJoins();
    if (const auto* state = std::get_if<events::ConnectionState>(&event)) {
        m_connection = *state;
    }
    m_sink(makeEventRecord(std::move(event)));
}

void LiveEngine::reply(swim::CommandId id, bool ok, base::LocalizedText text) {
    reportEvent(swim::Event(swim::CommandResult{id, /*final=*/true, ok, std::move(text), {}}));
}

events::NodeMetrics LiveEngine::collectMetrics() const {
    const LocalNodeHost& host = std::as_const(*m_controller).host();
    const swim::Node& node = host.appNode().node();
    return {node.counters(),
            m_dropped(),
            host.datagramsLost(),
            node.countByState(),
            0,
            node.security().encryptionEnabled(),
            m_controller->payloadLimits()};
}

bool LiveEngine::isIdle() const {
    return m_monitor->isIdle() && m_loop.now() >= m_lastActivity + kHealthyInterval;
}

void LiveEngine::tick() {
    // Peers have declared the local node dead while this host was suspended.
    if (m_clocks.detectSuspend(readClocks(m_loop.now())) && m_controller) {
        m_monitor->cancelIdleBackoff();
        m_controller->onResume();
    }
    if (!isIdle() || m_loop.now() >= m_lastRefresh + kHealthyInterval - kTickInterval / 2) {
        refresh();
    }
    schedule(m_controller ? m_controller->host().prepareNextTick() : kTickInterval,
             [](LiveEngine& self) { self.tick(); });
}

void LiveEngine::refresh() {
    m_lastRefresh = m_loop.now();
    m_monitor->tick();
    joinIfNameFree();
    m_monitor->analyzer().apply(
        diagnosis::InboundUdpChecked{!m_controller || !(m_controller->isUnreachableOverUdp() ||
                                                        m_controller->isInboundUdpBlocked())});
    if (m_controller) {
        if (!m_controller->hasLeft()) {
            m_localView.publish(m_loop.now(), m_controller->host().appNode(), *m_monitor);
        }
        m_controller->tick(*m_monitor->analyzer().sharedStatus());
        m_controller->reportSetupWarnings(
            std::as_const(*m_controller).host().appNode().node().counters());
        if (m_settings.settings.emitMetrics) {
            const events::NodeMetrics now = collectMetrics();
            if (!(now.counters == m_lastMetrics.counters) || now.lost != m_lastMetrics.lost ||
                !(now.payloadLimits == m_lastMetrics.payloadLimits)) {
                m_lastMetrics = now;
                reportEvent(now);
            }
        }
    }
    flushDeferredEvents();
}

void LiveEngine::schedule(base::Duration delay, std::function<void(LiveEngine&)> work) {
    m_loop.after(delay, [weak = std::weak_ptr<LiveEngine*>(m_self), work = std::move(work)] {
        if (const auto alive = weak.lock()) {
            work(**alive);
        }
    });
}

}  // namespace swimscope::session
