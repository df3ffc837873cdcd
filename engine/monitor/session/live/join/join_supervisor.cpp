#include "engine/monitor/session/live/join/join_supervisor.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/check.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/session/limits.h"
#include "engine/monitor/session/live/join/key_change.h"

namespace swimscope::session {

namespace {

using ConnectionKind = events::ConnectionState::Kind;
using NoticeSeverity = events::SessionNotice::Severity;
using JoinRiskKind = events::JoinRisk::Kind;

swim::CommandResult makeResult(bool ok, base::LocalizedText text) {
    return {/*id=*/0, /*final=*/true, ok, std::move(text), {}};
}

/// Returns the sender of an ack or a reverse probe, and an empty string for other inputs.
std::string_view findProbedNode(const JoinInput& input) {
    if (const auto* ping = std::get_if<poller::PingCompleted>(&input)) {
        return ping->node;
    }
    const auto* probe = std::get_if<poller::ReverseProbeReceived>(&input);
    return probe ? probe->node : std::string_view();
}

base::Phrase describeForeignSeed(const base::Endpoint& seed) {
    return base::phrase(
        "{0} belongs to a different cluster, and joining it would merge the "
        "two clusters. To merge them, run \"join --merge {0}\".",
        seed.toString());
}

}  // namespace

base::Phrase describeNameInUse(const std::string& name, const base::Endpoint& owner) {
    return base::phrase("The name {0} is in use by the node at {1}. Join with a different name.",
                        name, owner.toString());
}

JoinSupervisor::JoinSupervisor(CurrentSettings& settings, Environment& environment,
                               ClusterMonitor& monitor, EventOutbox& outbox,
                               JoinCrashDetector& crashes,
                               const std::shared_ptr<KnownNodes>& sessionMembers)
    : m_settings(settings),
      m_monitor(monitor),
      m_outbox(outbox),
      m_crashes(crashes),
      m_checks(environment, monitor, m_inbox, m_diagnoser),
      m_address(m_config, environment),
      m_target(settings, m_peers, sessionMembers),
      m_runner(settings, environment, monitor, outbox, m_inbox, *this) {}

// The phase

const JoinSupervisor::Result* JoinSupervisor::result() const {
    const auto* ended = std::get_if<Ended>(&m_phase);
    return ended ? &ended->result : nullptr;
}

bool JoinSupervisor::checkInvariants() const {
    const bool contradictsPhase = node() ? isInPhase<AwaitingConsent>() : isInPhase<Member>();
    return !contradictsPhase && !(isLeaving() && m_refused);
}

bool JoinSupervisor::isLeaving() const {
    return isInPhase<Leaving>() || std::get_if<Left>(result()) != nullptr;
}

bool JoinSupervisor::isExcluded() const {
    const auto* member = std::get_if<Member>(&m_phase);
    return member && member->isExcluded;
}

void JoinSupervisor::setExcluded(bool isExcluded) {
    if (auto* member = std::get_if<Member>(&m_phase)) {
        member->isExcluded = isExcluded;
    }
}

void JoinSupervisor::awaitConsent(const events::JoinPlan& plan) {
    if (node()) {
        // A peer could still contact the node of an earlier dial, and so join it without consent.
        stopNode();
    }
    if (!isInPhase<Ended>()) {
        m_phase = AwaitingConsent{plan};
    }
}

void JoinSupervisor::discardPendingPlan() {
    if (isInPhase<AwaitingConsent>()) {
        m_phase = Connecting{};
    }
}

void JoinSupervisor::markJoined() {
    if (isInPhase<Connecting>()) {
        m_phase = Member{};
    } else if (auto* leaving = std::get_if<Leaving>(&m_phase)) {
        leaving->hasJoined = true;
    }
}

void JoinSupervisor::endFault(base::Instant now) {
    if (!hasFault()) {
        return;
    }
    if (node()) {
        m_phase = Member{};
        m_runner.resume();
        reportState();
    } else {
        restart(now);
    }
    m_monitor.pollNow(now);
}

bool JoinSupervisor::isNodePermanent() const {
    const NodeSetup& setup = node()->setup();
    return m_target.acceptsAnyPeer() ||
           (setup.role != app_protocols::ClusterRole::None && !setup.isInProgramCluster);
}

// The sequences

io::Task<> JoinSupervisor::runAttempt() {
    const std::vector<std::string> seeds = m_target.listSeeds();
    if (seeds.empty()) {
        stopNode();
        m_target.setAcceptsAnyPeer(true);
        const PlannedJoin planned =
            planJoin(m_config, {.hasSuspectedCrash = m_crashes.hasSuspectedCrash()});
        if (planned.plan.needsConsent()) {
            awaitConsent(planned.plan);
        } else {
            startNode(planned.setup);
        }
        co_return;
    }
    if (!request().seeds.empty() && !m_peers.hadPeers()) {
        // The session's earlier seeds must not stand in for those that the command has named.
        co_await m_checks.awaitAnySeed(request().seeds);
    }
    base::Duration backoff = kSeedBackoffMin;
    while (!isInPhase<Ended>()) {
        SeedSelector selector({.name = m_config.settings.name,
                               .seeds = seeds,
                               .formerMembers = m_target.formerMembers(),
                               .isFirstJoin = m_target.sessionMembers().isEmpty(),
                               .comparesSeeds = !m_peers.hadPeers()});
        co_await m_checks.findSeed(selector, m_peers.lastKnown());
        if (selector.isClusterReplaced()) {
            m_phase = Ended{ClusterReplaced{}};
            co_return;
        }
        if (selector.best()->tcpOnly) {
            m_diagnoser.refuse(base::phrase(
                "Cannot join: this cluster uses only TCP, like Loki, Mimir, Tempo and Cortex, and "
                "its nodes do not accept UDP packets. Use Observe mode."));
            reportState();
            co_await m_inbox.wait(kRefusedSeedBackoff);
            continue;
        }
        const std::optional<PlannedJoin> planned = co_await obtainPlan(selector);
        // A peer may have contacted the node of an earlier dial, which then needs no other.
        if (!hasPeers()) {
            if (!planned) {
                continue;
            }
            const bool isOtherCluster = planned->plan.hasRisk(JoinRiskKind::OtherCluster);
            const KnownNodes members =
                isOtherCluster ? selector.listBestNodes() : *m_target.formerMembers();
            if (!provideNode(*planned, members)) {
                co_return;
            }
            const std::vector targets = m_target.listDialTargets(selector);
            co_await dialAndReport(targets);
        }
        if (hasPeers()) {
            m_target.completeRequest(
                m_monitor.poller().isAddressOf(request().seeds, selector.best()->address));
            co_return;
        }
        co_await m_inbox.wait(backoff);
        backoff = std::min(2 * backoff, kSeedBackoffMax);
    }
}

io::Task<std::optional<PlannedJoin>> JoinSupervisor::obtainPlan(const SeedSelector& selector) {
    // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): must outlive the suspensions.
    const poller::MemberViewRef view = selector.best();
    const bool hasTwoClusters = selector.seedClusters().hasMultipleClusters();
    const std::vector views = selector.listViews(hasTwoClusters || m_target.allowsMerge());
    if (!node()) {
        m_diagnoser.cancel();
    }
    JoinFacts facts = selectAddress(selector.seeds(), views);
    const std::optional<base::Endpoint> namesake = findNamesake(*view);
    if (namesake) {
        const bool isRunning = co_await m_checks.isRunningAt(m_config.settings.name, *namesake);
        if (isRunning) {
            m_phase = Ended{NameConflict{*namesake}};
            co_return std::nullopt;
        }
    }

    facts.mergesClusters = hasTwoClusters && !m_target.allowsMerge();
    facts.isOtherCluster =
        !m_target.allowsMerge() && (m_target.followsReplacement() || selector.mayBeOtherCluster());
    const std::optional<PlannedJoin> planned =
        co_await m_assessor.checkAndPlan(selector, views, facts);
    if (!planned) {
        co_return std::nullopt;
    }
    if (planned->plan.needsConsent() && hasPeers()) {
        m_refused = {planned->plan,
                     JoinCommand{m_target.listDialTargets(selector), m_target.allowsMerge()}};
        co_return std::nullopt;
    }
    if (planned->plan.needsConsent()) {
        // acceptPlan() repeats the attempt, because the cluster can change until then.
        awaitConsent(planned->plan);
        reportState();
        co_await m_checks.awaitRiskChange(planned->plan);
        co_return std::nullopt;
    }
    discardPendingPlan();
    if (namesake) {
        // Peers reject a new address for a live name (protocol.md 4.4). If the old address belongs
        // to this host, the acks of a new node would keep the old entry alive.
        co_await m_inbox.wait(kSeedBackoffMax);
        co_return std::nullopt;
    }
    co_return planned;
}

JoinFacts JoinSupervisor::selectAddress(const std::vector<std::string>& seeds,
                                        const std::vector<poller::MemberViewRef>& views) {
    const auto hasProgram = [this](const poller::MemberViewRef& view) {
        return hasLiveProgramNode(*view, m_config.settings.name);
    };
    NodeSetup setup = makeDefaultSetup(m_config.settings);
    setup.loopbackIp = selectLoopbackIp(m_config.settings, seeds, views);
    // The cluster remains the program's while only its Swimscope nodes run.
    setup.isInProgramCluster =
        m_target.sessionMembers().isApplicationCluster() || std::ranges::any_of(views, hasProgram);
    // A rejoin keeps its address, whichever member responds first.
    if (!m_peers.hadPeers()) {
        m_address.setCluster(*views.front());
    }
    if (!node()) {
        // Another process may have taken the port. An error recurs when the node is created.
        (void)m_address.bind(setup);
    }
    return {.loopbackIp = setup.loopbackIp, .isProgramCluster = setup.isInProgramCluster};
}

io::Task<> JoinSupervisor::dialAndReport(std::vector<std::string> targets) {
    setExcluded(false);
    const swim::CommandResult dialed =
        co_await m_runner.dial(targets, m_target.allowsMerge(), m_assessor.isProgramKnown());
    if (!dialed.ok) {
        m_diagnoser.diagnose(targets, dialed.text.phrase());
    } else if (!hasPeers()) {
        m_diagnoser.diagnose(targets, base::phrase("The contacted node lists no live peer"));
    } else {
        m_diagnoser.reset();
        m_refused.reset();
        m_outbox.report(events::SessionNotice{.text = dialed.text, .isRoutine = true});
    }
}

io::Task<> JoinSupervisor::runRedial(std::vector<std::string> targets) {
    co_await dialAndReport(targets);
    co_await m_inbox.wait(kSeedBackoffMax);
}

io::Task<> JoinSupervisor::runSeedRecheck() {
    co_await m_inbox.wait(kClusterReplacedTime);
    const std::vector<std::string> seeds = m_target.listSeeds();
    const auto polled = co_await m_checks.pollSeeds(seeds);
    const ClusterFilter& filter = node()->filter();
    const auto isElsewhere = [&](const auto& view) { return filter.isApplicationElsewhere(*view); };
    const auto isForeign = [&](const auto& view) { return filter.isForeign(*view); };
    if (!polled || !std::ranges::all_of(*polled, isElsewhere)) {
        co_return;
    }
    if (m_config.settings.allowMerge || !std::ranges::all_of(*polled, isForeign)) {
        setExcluded(true);
    } else if (!m_target.acceptsAnyPeer()) {
        ClusterReplaced replaced;
        replaced.members.add(
            selectIdentifyingNodes(listPeers(*polled->front(), m_config.settings.name)));
        co_await leaveGracefully(*node(), m_peers, m_inbox, /*isRefused=*/false);
        m_phase = Ended{std::move(replaced)};
    }
}

io::Task<> JoinSupervisor::runJoinCommand(JoinCommand command) {
    swim::CommandResult result = co_await joinThrough(command);
    reportState();
    reply(std::move(result));
    if (isInPhase<Connecting>()) {
        co_await runAttempt();
    }
}

base::Result<std::vector<poller::MemberViewRef>> JoinSupervisor::selectNewClusters(
    const JoinCommand& command, const std::vector<poller::MemberViewRef>& polled,
    const std::shared_ptr<KnownNodes>& members) const {
    const std::string& name = m_config.settings.name;
    const ClusterFilter knownClusters(name, ClusterFilter::Admission::NewNodes, members);
    const ClusterFilter& filter = hasPeers() ? node()->filter() : knownClusters;
    std::vector<poller::MemberViewRef> clusters;
    for (const poller::MemberViewRef& view : polled) {
        if (const auto namesake = findNamesake(*view)) {
            return base::Error{describeNameInUse(name, *namesake)};
        }
        const bool isForeign = filter.isForeign(*view);
        if (isForeign && !command.allowMerge) {
            return base::Error{describeForeignSeed(view->address)};
        }
        if (isForeign || (!hasPeers() && clusters.empty())) {
            clusters.push_back(view);
            members->add(selectIdentifyingNodes(listPeers(*view, name)));
        }
    }
    return clusters;
}

io::Task<swim::CommandResult> JoinSupervisor::joinThrough(const JoinCommand& command) {
    const auto polled = co_await m_checks.pollSeeds(command.seeds);
    if (!polled) {
        co_return makeResult(false, polled.error().text);
    }
    const JoinFacts facts = selectAddress(command.seeds, *polled);
    const bool wasAlone = !hasPeers();
    const auto members = std::make_shared<KnownNodes>(m_target.sessionMembers());
    const auto selected = selectNewClusters(command, *polled, members);
    if (!selected) {
        co_return makeResult(false, selected.error().text);
    }
    const std::vector<poller::MemberViewRef>& clusters = *selected;

    if (!clusters.empty()) {
        SeedSelector selector(
            {.name = m_config.settings.name, .seeds = command.seeds, .formerMembers = members});
        selector.handleView(clusters.front(), /*isSeed=*/true, m_monitor.status());
        const std::optional<PlannedJoin> planned =
            co_await m_assessor.checkAndPlan(selector, clusters, facts);
        if (!planned) {
            co_return makeResult(
                false, base::phrase("Cannot join through {0}: the node has stopped or left",
                                    clusters.front()->address.toString()));
        }
        if (planned->plan.needsConsent()) {
            // The command fails instead of waiting, so that a script receives a result.
            m_refused = {planned->plan, command};
            co_return makeResult(false, describeOpenRisks(planned->plan));
        }
        if (wasAlone && hasPeers()) {
            // A peer has joined during the checks, and may belong to another cluster.
            const swim::CommandResult repeated = co_await joinThrough(command);
            co_return repeated;
        }
        if (!provideNode(*planned, *members)) {
            co_return makeResult(false, std::get<Failed>(*result()).reason);
        }
    }

    std::vector<std::string> targets;
    for (const poller::MemberViewRef& view :
         clusters.empty() || command.allowMerge ? *polled : clusters) {
        targets.push_back(formatSeed(command.seeds, view->address));
    }
    const swim::CommandResult dialed =
        co_await m_runner.dial(targets, command.allowMerge, m_assessor.isProgramKnown());
    if (dialed.ok) {
        m_settings.addJoinSeeds(command.seeds);
        m_diagnoser.reset();
    }
    co_return dialed;
}

io::Task<> JoinSupervisor::runLeave() {
    const bool isRefused = m_connection.state().kind == ConnectionKind::Refused;
    LeaveProgress leave{makeResult(
        true, base::phrase("No leave message was sent because the local node had no peers."))};
    if (node() && !std::get<Leaving>(m_phase).hasJoined) {
        // A seed may be adding the node right now.
        co_await m_inbox.receive<swim::PushPullDone>(now() + kSeedPollValidity);
    }
    if (node()) {
        // The leave message replaces the queued alive message, and means nothing to a stranger.
        m_runner.cancelTrial();
        leave = co_await leaveGracefully(*node(), m_peers, m_inbox, isRefused);
    }
    if (leave.isAcked) {
        // The polled lists keep the node alive until their next poll, which may not succeed.
        m_monitor.analyzer().apply(now(), diagnosis::LocalNodeLeft{});
        m_monitor.analyzer().evaluateIfChanged(now());
    }

    swim::CommandResult& result = leave.result;
    const bool wasSent = result.elapsed.has_value();
    const bool hasJoined = std::get<Leaving>(m_phase).hasJoined ? !isRefused : m_peers.hadPeers();
    if (!wasSent && !hasJoined) {
        const base::Phrase text =
            base::phrase("No leave message was needed because the local node had not joined.");
        endLeave(makeResult(true, text), base::phrase("Session ended without joining a cluster."));
        co_return;
    }
    const bool needsAck = node() ? wasSent : m_peers.hasRespondingPeer(*m_target.formerMembers());
    if (!leave.isAcked && !m_address.isOnline()) {
        result.ok = false;
        result.text = base::phrase(
            "Cannot send the leave message: this host has no network connection. Peers will mark "
            "the local node as dead.");
    } else if (!leave.isAcked && needsAck) {
        result.ok = false;
        result.text = base::phrase(
            "No peer acknowledged the leave message. Peers may mark the local node as dead.");
    }
    const bool hasLeft = result.ok && node();
    endLeave(result, hasLeft ? base::phrase("Left the cluster.") : result.text);
}

void JoinSupervisor::endLeave(swim::CommandResult result, base::LocalizedText summary) {
    m_phase = Ended{Left{std::move(summary)}};
    reply(std::move(result));
}

// The node

bool JoinSupervisor::provideNode(const PlannedJoin& planned, const KnownNodes& members) {
    if (!hasPeers()) {
        m_assessor.acceptCluster();
        m_target.settle(members);
    }
    if (!node() || (!hasPeers() && node()->exposedValues() != planned.exposedValues())) {
        stopNode();
        if (planned.setup.isInProgramCluster) {
            // The session may have begun with a cluster of its own.
            m_target.setAcceptsAnyPeer(m_config.settings.allowMerge);
        }
        if (!startNode(planned.setup)) {
            return false;
        }
    }
    m_notifier.reportRisks(planned.plan);
    return true;
}

bool JoinSupervisor::startNode(const NodeSetup& setup) {
    if (setup.name != m_config.settings.name) {
        m_settings.setName(setup.name, m_config.hasDefaultName);
        const base::Phrase& reason =
            diagnosis::knownProducts().find(detectedApp()).traits().join.lastNameReason;
        if (!reason.empty()) {
            m_outbox.notify(NoticeSeverity::Info,
                            base::phrase("Joining as {0}, because {1}.", setup.name, reason));
        }
    }
    auto created = m_runner.makeNode(setup, m_address, m_target.makeFilter(setup, m_address));
    if (!created) {
        m_phase = Ended{Failed{created.error().phrase()}};
        return false;
    }
    m_runner.adopt(*std::move(created));
    m_notifier.reportNodeIdentity(node()->describe());
    if (m_target.listSeeds().empty() && m_target.acceptsAnyPeer()) {
        markJoined();
    }
    node()->start(now());
    return true;
}

void JoinSupervisor::stopNode() {
    m_runner.stop();
    m_peers.handleNodeStop();
    if (isInPhase<Leaving>()) {
        m_phase = Leaving{};
    } else if (!isInPhase<Ended>()) {
        m_phase = Connecting{};
    }
}

// Commands

base::Status JoinSupervisor::prepare() {
    NodeSetup setup = makeDefaultSetup(m_config.settings);
    setup.loopbackIp = selectLoopbackIp(m_config.settings, m_config.settings.seeds, {});
    // This node never starts, so it neither sends nor receives.
    const auto created = m_runner.makeNode(setup, m_address, m_target.makeFilter(setup, m_address));
    if (!created) {
        return created.error();
    }
    m_notifier.setPreparedIdentity((*created)->describe());
    return {};
}

void JoinSupervisor::expectMembers(const KnownNodes& members) {
    if (m_target.formerMembers()->isEmpty()) {
        *m_target.formerMembers() = members;
    }
}

void JoinSupervisor::start(base::Instant now, JoinCommand request, bool followsReplacement) {
    m_inbox.setTime(now);
    m_target.begin(std::move(request), followsReplacement);
    if (!m_target.listSeeds().empty()) {
        m_notifier.reportIdentity();
        m_peers.addResponding(*m_target.formerMembers());
    }
    restart(now);
}

void JoinSupervisor::stop(base::Instant now) {
    m_inbox.setTime(now);
    cancelTask();
    if (!node() && m_peers.hadPeers()) {
        // Undoes the input of restart().
        m_monitor.detachLocalNode(now);
    }
    stopNode();
}

void JoinSupervisor::restart(base::Instant now) {
    stop(now);
    m_phase = Connecting{};
    m_refused.reset();
    if (m_peers.hadPeers()) {
        // Peers list the destroyed node as failed until the next one joins, which is no finding.
        m_monitor.analyzer().apply(now, diagnosis::LocalNodeStarted{m_config.settings.name});
    }
    m_task = runAttempt();
    reportState();
}

void JoinSupervisor::join(base::Instant now, swim::CommandId id, JoinCommand command) {
    m_inbox.setTime(now);
    endFault(now);
    cancelTask();
    m_refused.reset();
    discardPendingPlan();
    m_target.discardRequest();
    m_taskCommand = id;
    m_task = runJoinCommand(std::move(command));
}

void JoinSupervisor::acceptPlan(base::Instant now, swim::CommandId id) {
    if (m_refused) {
        join(now, id, m_refused->command);
        return;
    }
    // A seed may have moved to another cluster, so its list is compared with those of its peers.
    m_peers.addResponding(*m_target.formerMembers());
    restart(now);
    m_outbox.reply(id, true, base::phrase("Joining the cluster"));
}

void JoinSupervisor::editMetadata(base::Instant now, swim::CommandId id, const MetadataEdit& edit) {
    m_inbox.setTime(now);
    m_monitor.analyzer().evaluateIfChanged(now);
    auto edited = planMetadataEdit(m_config, m_assessor.currentFacts(), edit);
    if (!edited) {
        m_outbox.fail(id, edited.error());
        return;
    }
    m_settings.setPayloadsAndConsent(*std::move(edited));
    if (node()) {
        node()->announceMetadata(now, id, /*overTcp=*/isUdpBlocked());
        m_crashes.watchEdit(now, node()->node(), node()->exposedValues(),
                            m_assessor.isProgramKnown());
    } else {
        m_outbox.reply(id, true, base::phrase("The local node will join with this change"));
    }
    if (auto* awaiting = std::get_if<AwaitingConsent>(&m_phase)) {
        awaiting->plan = planJoin(m_config, m_assessor.currentFacts()).plan;
        if (awaiting->plan.needsConsent()) {
            reportState();
        } else {
            restart(now);
        }
    }
}

void JoinSupervisor::retry(base::Instant now) {
    m_inbox.setTime(now);
    endFault(now);
    m_diagnoser.cancel();
    m_monitor.pollNow(now);
    const auto* awaiting = std::get_if<AwaitingConsent>(&m_phase);
    if (awaiting && awaiting->plan.hasRisk(JoinRiskKind::InboundUdp)) {
        // The reverse probes may have been stopped, so only a new check can end this risk.
        restart(now);
    } else if (m_connection.state().kind == ConnectionKind::Refused) {
        setExcluded(true);
    }
}

base::Status JoinSupervisor::setFault(base::Instant now, SetFaultCommand::Fault fault) {
    m_inbox.setTime(now);
    if (fault == SetFaultCommand::Fault::None) {
        endFault(now);
        return {};
    }
    const bool isMember = node() && (isInPhase<Member>() || hasFault());
    if (!isMember || node()->setup().role == app_protocols::ClusterRole::None) {
        return base::Error{base::phrase(
            "Cannot cause a fault: the local node is not a running member of a Swimscope cluster")};
    }
    m_crashes.cancel();
    m_refused.reset();
    if (fault == SetFaultCommand::Fault::Crash) {
        stop(now);
    } else {
        cancelTask();
        node()->freeze();
    }
    m_phase = Faulted{};
    reportState();
    return {};
}

void JoinSupervisor::leave(base::Instant now, swim::CommandId id) {
    m_inbox.setTime(now);
    if (hasFault() && !node()) {
        const base::Phrase text =
            base::phrase("No leave message was sent because the local node had crashed.");
        m_taskCommand = id;
        endLeave(makeResult(true, text), text);
        return;
    }
    endFault(now);
    if (isInPhase<Ended>()) {
        // After a name conflict, a leave would remove the other node.
        stop(now);
    }
    m_phase = Leaving{.hasJoined = isInPhase<Member>()};
    m_refused.reset();
    cancelTask();
    m_taskCommand = id;
    m_task = runLeave();
}

void JoinSupervisor::cancelTask() {
    m_task = {};
    m_inbox.clear();
    reply(makeResult(false, base::phrase("Cannot join: the command was interrupted")));
}

void JoinSupervisor::reply(swim::CommandResult result) {
    if (m_taskCommand) {
        result.id = *std::exchange(m_taskCommand, std::nullopt);
        m_outbox.report(swim::Event(std::move(result)));
    }
}

// Inputs and disturbances

void JoinSupervisor::handleInput(base::Instant now, JoinInput input) {
    m_inbox.setTime(now);
    if (hasFault()) {
        return;
    }
    if (const auto* view = std::get_if<poller::MemberViewRef>(&input)) {
        if (node() && node()->isOwnView(**view)) {
            return;
        }
        handleView(*view);
    } else if (const auto* result = std::get_if<poller::PollerResult>(&input)) {
        m_checks.handleResult(*result);
        if (const auto key = m_diagnoser.handleResult(*result)) {
            KeyChanger{m_settings, m_monitor, node()}.installKey(now, *key,
                                                                 /*isPrimary=*/true);
        }
    } else if (const auto* diagnosis = std::get_if<diagnosis::EndpointDiagnosis>(&input)) {
        m_diagnoser.handleDiagnosis(*diagnosis);
    } else if (findProbedNode(input) == m_config.settings.name) {
        // A packet of the local node has never left this host.
        return;
    }
    m_inbox.post(std::move(input));
}

void JoinSupervisor::handleView(const poller::MemberViewRef& view) {
    if (!node() || isLeaving() || node()->node().hasLeft()) {
        return;
    }
    m_runner.silence().handlePoll(now());
    const bool matches = node()->filter().handleView(*view);
    if (matches) {
        m_runner.handleView(*view);
        m_assessor.handleView(view);
    }
    const bool isMember = isInPhase<Member>() && hasPeers() && !isExcluded();
    const bool isIdleMember = isMember && !m_task.isPending();
    const bool isSeed = m_monitor.poller().isAddressOf(m_target.listSeeds(), view->address);
    if (isIdleMember && isSeed && node()->filter().isApplicationElsewhere(*view)) {
        m_task = runSeedRecheck();
    }
    const bool isMergeSeed = m_config.settings.allowMerge && isSeed;
    if (!isInPhase<Member>() || (!matches && !isMergeSeed)) {
        return;
    }
    const bool isNameTaken = m_connection.state().listedBy == 0 && findNamesake(*view);
    // A new attempt would repeat a failed trial with the next member.
    const bool isSeparated =
        !m_runner.isOnTrial() && m_peers.isSeparatedFrom(node()->node(), *view);
    if (isSeparated || (isNameTaken && !isNodePermanent())) {
        setExcluded(true);
    }
    if (isExcluded() && isNodePermanent() && !m_task.isPending()) {
        std::vector<std::string> targets;
        if (matches) {
            targets.push_back(formatSeed(m_target.listSeeds(), view->address));
        }
        redial(view, m_target.allowsMerge() ? uniteSeeds(targets, m_target.listSeeds()) : targets);
    } else if (matches && !isExcluded() && !m_runner.isOnTrial()) {
        m_peers.announceIfUnlisted(now(), *node(), *view);
    }
}

void JoinSupervisor::redial(const poller::MemberViewRef& view, std::vector<std::string> targets) {
    JoinFacts facts = m_assessor.currentFacts();
    facts.view = view;
    const events::JoinPlan plan = planJoin(m_config, facts).plan;
    // The peers of a node without seeds have joined that node by their own configuration.
    if (plan.needsConsent() && !m_target.listSeeds().empty()) {
        m_refused = {plan, JoinCommand{std::move(targets), m_target.allowsMerge()}};
    } else {
        m_task = runRedial(std::move(targets));
    }
}

void JoinSupervisor::handleNodeEvent(base::Instant now, const swim::Event& event) {
    m_inbox.setTime(now);
    m_peers.handleNodeEvent(event);
    if (hasPeers()) {
        markJoined();
    }
    if (const auto* result = std::get_if<swim::CommandResult>(&event); result && result->final) {
        m_inbox.post(*result);
    } else if (const auto* exchange = std::get_if<swim::PushPullDone>(&event)) {
        if (exchange->initiated && exchange->join) {
            m_crashes.watchJoin(now, exchange->peer, node()->exposedValues(),
                                m_assessor.isProgramKnown());
        }
        m_runner.handlePushPull(*exchange);
        if (hasPeers()) {
            m_peers.updateLastKnown(node()->node());
        }
        m_inbox.post(*exchange);
    }
}

void JoinSupervisor::handleNameClaim(const base::Endpoint& claimant) {
    if (!isLeaving()) {
        m_phase = Ended{NameConflict{claimant, /*isClaimed=*/true}};
    }
}

void JoinSupervisor::handleResume(base::Instant now) {
    m_inbox.setTime(now);
    if (isInPhase<Leaving>()) {
        const auto command = std::exchange(m_taskCommand, std::nullopt);
        stop(now);
        m_taskCommand = command;
        m_task = runLeave();
    } else if (isInPhase<Member>() && isNodePermanent()) {
        setExcluded(true);
    } else if (isInPhase<Connecting>() || isInPhase<Member>()) {
        restart(now);
    }
}

void JoinSupervisor::tick(base::Instant now) {
    m_inbox.setTime(now);
    base::check(checkInvariants());
    if (node()) {
        node()->tick(now);
    }
    const JoinStateInputs inputs = reportState();
    if (!node() || !(isInPhase<Connecting>() || isInPhase<Member>())) {
        return;
    }
    if (node()->node().hasLeft()) {
        // A command may have canceled runSeedRecheck() during its leave.
        if (!m_task.isPending()) {
            restart(now);
        }
        return;
    }
    if (const auto replacement = m_address.findReplacement()) {
        m_outbox.notify(NoticeSeverity::Info,
                        base::phrase("This host's address changed from {0} to {1}. Rejoining with "
                                     "the new address.",
                                     m_address.advertised().toString(), replacement->toString()));
        restart(now);
        return;
    }
    const bool awaitsListing = m_connection.state().kind == ConnectionKind::Joining ||
                               (inputs.isFounder && inputs.observers == 0);
    m_peers.verifyListing(now, awaitsListing && inputs.livePeers > 0);
    if (m_crashes.takeToleratedFailure()) {
        m_peers.assumeListed(now);
    }
    if (!m_runner.isOnTrial() && m_peers.detectRemoval(now, node()->filter())) {
        setExcluded(true);
    }
    const bool isIsolated = m_runner.silence().probeAndCheckIsolation(now, inputs);
    if (isNodePermanent() || !isInPhase<Member>()) {
        return;
    }
    if (isIsolated) {
        m_outbox.notify(
            NoticeSeverity::Info,
            base::phrase("No traffic received from any peer. Stopping the local node so "
                         "that it does not spread false suspicions when it rejoins."));
    }
    if (isIsolated || isExcluded() || !node()->hasPeers()) {
        restart(now);
    }
}

void JoinSupervisor::expire(base::Instant now) {
    m_inbox.setTime(now);
    if (node()) {
        node()->publishView(now);
    }
    m_inbox.resume();
}

std::optional<base::Instant> JoinSupervisor::deadline() const {
    const auto task = m_inbox.deadline();
    const auto view = node() ? node()->deadline() : std::nullopt;
    if (task && view) {
        return std::min(task, view);
    }
    return task ? task : view;
}

// Queries and reports

const events::JoinPlan* JoinSupervisor::pendingPlan() const {
    if (m_refused) {
        return &m_refused->plan;
    }
    const auto* awaiting = std::get_if<AwaitingConsent>(&m_phase);
    return awaiting ? &awaiting->plan : nullptr;
}

std::vector<std::string> JoinSupervisor::listRecentPeers() const {
    std::vector<std::string> peers =
        m_peers.hadPeers() ? m_peers.lastKnown() : m_config.context.formerPeers;
    std::ranges::sort(peers);
    return peers;
}

bool JoinSupervisor::hasCluster() const {
    // A cluster that refuses the poller may have restarted with encryption.
    const bool awaitsCluster =
        m_assessor.hasClusterResponded() && !m_target.listSeeds().empty() && !m_diagnoser.refusal();
    return hasPeers() || awaitsCluster;
}

bool JoinSupervisor::isUdpBlocked() const {
    if (hasPeers()) {
        return m_runner.silence().isUdpBlocked();
    }
    return pendingPlan() && pendingPlan()->hasRisk(JoinRiskKind::InboundUdp);
}

std::optional<base::Endpoint> JoinSupervisor::findNamesake(const poller::MemberView& view) const {
    const poller::ViewRow* entry = view.find(m_config.settings.name);
    if (!entry || !wire::isLiveState(entry->state) ||
        entry->identity->address().isSameAddress(m_address.advertised())) {
        return std::nullopt;
    }
    return entry->identity->address();
}

JoinStateInputs JoinSupervisor::reportState() {
    JoinStateInputs inputs = m_peers.update(node() ? &node()->node() : nullptr);
    if (m_runner.isOnTrial()) {
        // Only a list that passes the trial completes the join.
        inputs.listedBy = 0;
    }
    inputs.leaving = isLeaving();
    inputs.hasFault = hasFault();
    if (const auto* left = std::get_if<Left>(result())) {
        inputs.leaveSummary = left->summary.phrase();
    }
    inputs.isFounder = m_target.listSeeds().empty();
    inputs.hasLostApplication = node() && node()->filter().hasLostApplication();
    inputs.checkingInbound = m_checks.isCheckingInbound();
    inputs.refusal = m_diagnoser.refusal();
    if (const events::JoinPlan* plan = pendingPlan()) {
        inputs.plan = *plan;
        inputs.refusal = describeOpenRisks(*plan);
    }
    if (auto state = m_connection.update(now(), inputs)) {
        m_outbox.report(*std::move(state));
    }
    if (node() && !isLeaving()) {
        const bool isRefused = m_connection.state().kind == ConnectionKind::Refused;
        node()->setAdmitted(now(), !isRefused && !hasFault());
    }
    return inputs;
}

}  // namespace swimscope::session
