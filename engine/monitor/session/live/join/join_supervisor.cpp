#include "engine/monitor/session/live/join/join_supervisor.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/check.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/poller/doctor/version_ranges.h"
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

std::vector<std::string> uniteSeeds(std::vector<std::string> seeds,
                                    const std::vector<std::string>& more) {
    for (const std::string& seed : more) {
        if (std::ranges::count(seeds, seed) == 0) {
            seeds.push_back(seed);
        }
    }
    return seeds;
}

/// Returns the sender of an ack or a reverse probe, and an empty string for other inputs.
std::string_view findProbedNode(const JoinInput& input) {
    if (const auto* ping = std::get_if<poller::PingCompleted>(&input)) {
        return ping->node;
    }
    const auto* probe = std::get_if<poller::ReverseProbeReceived>(&input);
    return probe ? probe->node : std::string_view();
}

/// Returns the seed with this address as the user has entered it, or else the address.
std::string formatSeed(const std::vector<std::string>& seeds, const base::Endpoint& address) {
    for (const std::string& seed : seeds) {
        if (containsAddress({seed}, address)) {
            return seed;
        }
    }
    return address.toString();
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
      m_environment(environment),
      m_monitor(monitor),
      m_outbox(outbox),
      m_crashes(crashes),
      m_sessionMembers(sessionMembers),
      m_candidateMembers(std::make_shared<KnownNodes>(*sessionMembers)),
      m_address(m_config, environment) {}

// The phase

const JoinSupervisor::Result* JoinSupervisor::result() const {
    const auto* ended = std::get_if<Ended>(&m_phase);
    return ended ? &ended->result : nullptr;
}

bool JoinSupervisor::checkInvariants() const {
    if (m_node) {
        if (isInPhase<AwaitingConsent>() || !m_silence) {
            return false;
        }
    } else if (isInPhase<Member>() || m_silence || m_trial) {
        return false;
    }
    return !(isLeaving() && m_refused);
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
    if (m_node) {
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
    if (m_node) {
        m_phase = Member{};
        m_node->resume(now);
        m_silence.emplace(now, *m_node, m_monitor);
        reportState();
    } else {
        restart(now);
    }
    m_monitor.pollNow(now);
}

bool JoinSupervisor::isNodePermanent() const {
    const NodeSetup& setup = m_node->setup();
    return m_acceptsAnyPeer ||
           (setup.role != app_protocols::ClusterRole::None && !setup.isInProgramCluster);
}

// The sequences

io::Task<> JoinSupervisor::runAttempt() {
    const std::vector<std::string> seeds = listSeeds();
    if (seeds.empty()) {
        stopNode();
        m_acceptsAnyPeer = true;
        const PlannedJoin planned =
            planJoin(m_config, {.hasSuspectedCrash = m_crashes.hasSuspectedCrash()});
        if (planned.plan.needsConsent()) {
            awaitConsent(planned.plan);
        } else {
            startNode(planned.setup);
        }
        co_return;
    }
    if (!m_request.seeds.empty() && !m_peers.hadPeers()) {
        // The session's earlier seeds must not stand in for those that the command has named.
        co_await m_checks.awaitAnySeed(m_request.seeds);
    }
    base::Duration backoff = kSeedBackoffMin;
    while (!isInPhase<Ended>()) {
        SeedSelector selector({.name = m_config.settings.name,
                               .seeds = seeds,
                               .formerMembers = formerMembers(),
                               .isFirstJoin = m_sessionMembers->isEmpty(),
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
            const KnownNodes members = isOtherCluster ? selector.listBestNodes() : *formerMembers();
            if (!provideNode(*planned, members)) {
                co_return;
            }
            const std::vector targets = listDialTargets(selector);
            co_await dialAndReport(targets);
        }
        if (hasPeers()) {
            if (m_monitor.poller().isAddressOf(m_request.seeds, selector.best()->address)) {
                m_settings.addJoinSeeds(m_request.seeds);
            }
            m_request = {};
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
    const std::vector views = selector.listViews(hasTwoClusters || allowsMerge());
    if (!m_node) {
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

    facts.mergesClusters = hasTwoClusters && !allowsMerge();
    facts.isOtherCluster = !allowsMerge() && (m_followsReplacement || selector.mayBeOtherCluster());
    const std::optional<PlannedJoin> planned = co_await checkAndPlan(selector, views, facts);
    if (!planned) {
        co_return std::nullopt;
    }
    if (planned->plan.needsConsent() && hasPeers()) {
        m_refused = {planned->plan, JoinCommand{listDialTargets(selector), allowsMerge()}};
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
        m_sessionMembers->isApplicationCluster() || std::ranges::any_of(views, hasProgram);
    // A rejoin keeps its address, whichever member responds first.
    if (!m_peers.hadPeers()) {
        m_address.setCluster(*views.front());
    }
    if (!m_node) {
        // Another process may have taken the port. An error recurs when the node is created.
        (void)m_address.bind(setup);
    }
    return {.loopbackIp = setup.loopbackIp, .isProgramCluster = setup.isInProgramCluster};
}

io::Task<std::optional<PlannedJoin>> JoinSupervisor::checkAndPlan(
    const SeedSelector& selector, std::vector<poller::MemberViewRef> views, JoinFacts facts) {
    const LiveSettings& settings = m_config.settings;
    const poller::MemberViewRef view = views.front();
    if (!hasPeers()) {
        m_detectedApp = detectProduct(*view).traits().application;
    }
    m_notifier.reportAppMismatch(m_detectedApp);
    facts.view = view;
    facts.otherViews.assign(views.begin() + 1, views.end());
    facts.ackFormat = m_facts.ackFormat;
    facts.address = m_address.advertised();
    facts.hasSuspectedCrash = m_crashes.hasSuspectedCrash();

    const bool isRejoin = !m_node && m_peers.hadPeers();
    const bool mayReuseName =
        m_config.hasDefaultName || settings.acceptedRisks.contains(JoinRiskKind::NameReuse);
    for (const poller::MemberViewRef& each : views) {
        if (!isRejoin && !mayReuseName && !facts.nameRisk) {
            facts.nameRisk = co_await m_checks.checkSerfName(settings.name, each);
        }
    }

    // UDP is checked before the consent, so that the user is asked about all risks at once.
    const bool samplesAck =
        !usesSerfProtocol(settings.app) && isUnknownProgram(*view, settings.name);
    const bool isUdpWaived =
        settings.app != "auto" || settings.acceptedRisks.contains(JoinRiskKind::InboundUdp);
    const bool checksInbound =
        !isUdpWaived && !hasPeers() && poller::supportsReverseProbes(view->rows);
    co_await m_checks.checkUdp(facts, samplesAck, checksInbound);
    if (hasPeers()) {
        facts.fixedSetup = m_node->setup();
    } else {
        m_facts = facts;
    }
    const PlannedJoin planned = planJoin(m_config, facts);

    // A check that has timed out proves nothing if the seed has stopped.
    const bool isConfirmed = co_await m_checks.confirmSeed(selector, planned.plan);
    if (!isConfirmed) {
        co_return std::nullopt;
    }
    co_return planned;
}

io::Task<swim::CommandResult> JoinSupervisor::dial(std::vector<std::string> seeds,
                                                   bool allowsMerge) {
    if (!hasPeers() && !isProgramKnown() && m_triedValues != m_node->exposedValues()) {
        m_trial.emplace(now(), *m_node);
        const std::vector first(1, seeds.front());
        const std::uint32_t incarnation = m_node->node().timerSnapshot().incarnation;
        swim::CommandResult result = co_await pushPull(first, allowsMerge);
        if (result.ok && m_node->node().timerSnapshot().incarnation != incarnation) {
            // The node has refuted the entry of an earlier session, but cannot gossip that yet.
            result = co_await pushPull(first, allowsMerge);
        }
        if (!hasPeers()) {
            m_trial.reset();
            co_return result;
        }
        const base::Instant deadline = now() + kJoinCrashWindow;
        while (seeds.size() > 1 && m_trial && now() < deadline) {
            co_await m_inbox.receive<poller::MemberViewRef>(deadline);
        }
        if (seeds.size() == 1 || m_trial) {
            co_return result;
        }
    }
    const swim::CommandResult result = co_await pushPull(seeds, allowsMerge);
    co_return result;
}

io::Task<swim::CommandResult> JoinSupervisor::pushPull(std::vector<std::string> seeds,
                                                       bool allowsMerge) {
    const swim::CommandId id = ++m_lastDialId;
    m_node->submit(now(), id, swim::Join{std::move(seeds), allowsMerge});
    for (;;) {
        auto result = co_await m_inbox.receive<swim::CommandResult>(base::Instant::max());
        if (result->id == id) {
            co_return *result;
        }
    }
}

io::Task<> JoinSupervisor::dialAndReport(std::vector<std::string> targets) {
    setExcluded(false);
    const swim::CommandResult dialed = co_await dial(targets, allowsMerge());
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
    const std::vector<std::string> seeds = listSeeds();
    const auto polled = co_await m_checks.pollSeeds(seeds);
    const ClusterFilter& filter = m_node->filter();
    const auto isElsewhere = [&](const auto& view) { return filter.isApplicationElsewhere(*view); };
    const auto isForeign = [&](const auto& view) { return filter.isForeign(*view); };
    if (!polled || !std::ranges::all_of(*polled, isElsewhere)) {
        co_return;
    }
    if (m_config.settings.allowMerge || !std::ranges::all_of(*polled, isForeign)) {
        setExcluded(true);
    } else if (!m_acceptsAnyPeer) {
        ClusterReplaced replaced;
        replaced.members.add(
            selectIdentifyingNodes(listPeers(*polled->front(), m_config.settings.name)));
        co_await leaveGracefully(*m_node, m_peers, m_inbox, /*isRefused=*/false);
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
    const ClusterFilter& filter = hasPeers() ? m_node->filter() : knownClusters;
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
    const auto members = std::make_shared<KnownNodes>(*m_sessionMembers);
    const auto selected = selectNewClusters(command, *polled, members);
    if (!selected) {
        co_return makeResult(false, selected.error().text);
    }
    const std::vector<poller::MemberViewRef>& clusters = *selected;

    if (!clusters.empty()) {
        SeedSelector selector(
            {.name = m_config.settings.name, .seeds = command.seeds, .formerMembers = members});
        selector.handleView(clusters.front(), /*isSeed=*/true, m_monitor.status());
        const std::optional<PlannedJoin> planned = co_await checkAndPlan(selector, clusters, facts);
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
    const swim::CommandResult dialed = co_await dial(targets, command.allowMerge);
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
    if (m_node && !std::get<Leaving>(m_phase).hasJoined) {
        // A seed may be adding the node right now.
        co_await m_inbox.receive<swim::PushPullDone>(now() + kSeedPollValidity);
    }
    if (m_node) {
        // The leave message replaces the queued alive message, and means nothing to a stranger.
        m_trial.reset();
        leave = co_await leaveGracefully(*m_node, m_peers, m_inbox, isRefused);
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
    const bool needsAck = m_node ? wasSent : m_peers.hasRespondingPeer(*formerMembers());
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
    const bool hasLeft = result.ok && m_node;
    endLeave(result, hasLeft ? base::phrase("Left the cluster.") : result.text);
}

void JoinSupervisor::endLeave(swim::CommandResult result, base::LocalizedText summary) {
    m_phase = Ended{Left{std::move(summary)}};
    reply(std::move(result));
}

// The node

std::shared_ptr<ClusterFilter> JoinSupervisor::makeFilter(const NodeSetup& setup) const {
    using Admission = ClusterFilter::Admission;
    Admission admission = setup.isInProgramCluster ? Admission::MembersOnly : Admission::NewNodes;
    if (m_acceptsAnyPeer) {
        admission = Admission::AnyPeer;
    }
    return std::make_shared<ClusterFilter>(
        setup.name, admission, m_sessionMembers,
        [this](const base::IpAddress& ip) { return m_address.isOwnIp(ip); });
}

base::Result<std::unique_ptr<LocalNode>> JoinSupervisor::makeNode(const NodeSetup& setup) {
    auto transport = m_address.bind(setup);
    if (!transport) {
        return transport.error();
    }
    LocalNode::Listener& listener = *this;
    auto node = std::make_unique<LocalNode>(m_settings, m_environment, m_monitor, m_outbox,
                                            listener, setup, makeFilter(setup));
    const base::Status status =
        node->create(*std::move(transport), m_address.advertised(), m_previousNode.incarnation);
    if (!status) {
        return status.error();
    }
    return node;
}

bool JoinSupervisor::provideNode(const PlannedJoin& planned, const KnownNodes& members) {
    if (!hasPeers()) {
        *m_sessionMembers = members;
        m_candidateMembers.reset();
        // The cluster is now the session's, and the consent does not extend to its successor.
        m_followsReplacement = false;
        m_facts.isOtherCluster = false;
        m_settings.withdrawConsent({JoinRiskKind::OtherCluster});
    }
    if (!m_node || (!hasPeers() && m_node->exposedValues() != planned.exposedValues())) {
        stopNode();
        if (planned.setup.isInProgramCluster) {
            // The session may have begun with a cluster of its own.
            m_acceptsAnyPeer = m_config.settings.allowMerge;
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
            diagnosis::knownProducts().find(m_detectedApp).traits().join.lastNameReason;
        if (!reason.empty()) {
            m_outbox.notify(NoticeSeverity::Info,
                            base::phrase("Joining as {0}, because {1}.", setup.name, reason));
        }
    }
    auto node = makeNode(setup);
    if (!node) {
        m_phase = Ended{Failed{node.error().phrase()}};
        return false;
    }
    m_node = *std::move(node);
    m_silence.emplace(now(), *m_node, m_monitor);
    m_notifier.reportNodeIdentity(m_node->describe());
    if (listSeeds().empty() && m_acceptsAnyPeer) {
        markJoined();
    }
    m_node->start(now());
    return true;
}

void JoinSupervisor::stopNode() {
    if (m_node) {
        m_previousNode.incarnation = m_node->node().timerSnapshot().incarnation;
        // A node that has had no peer has not continued the previous clocks.
        m_node->protocol().advanceLamportTimes(m_previousNode.lamportTimes);
        m_previousNode.lamportTimes = m_node->protocol().lamportTimes();
        m_node->stop(now());
    }
    m_trial.reset();
    m_silence.reset();
    m_node.reset();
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
    const auto node = makeNode(setup);
    if (!node) {
        return node.error();
    }
    m_notifier.setPreparedIdentity((*node)->describe());
    return {};
}

void JoinSupervisor::expectMembers(const KnownNodes& members) {
    if (formerMembers()->isEmpty()) {
        *formerMembers() = members;
    }
}

void JoinSupervisor::start(base::Instant now, JoinCommand request, bool followsReplacement) {
    m_inbox.setTime(now);
    m_followsReplacement = followsReplacement;
    m_request = std::move(request);
    m_acceptsAnyPeer = listSeeds().empty() || m_config.settings.allowMerge;
    if (!listSeeds().empty()) {
        m_notifier.reportIdentity();
        m_peers.addResponding(*formerMembers());
    }
    restart(now);
}

void JoinSupervisor::stop(base::Instant now) {
    m_inbox.setTime(now);
    cancelTask();
    if (!m_node && m_peers.hadPeers()) {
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
    if (!m_request.seeds.empty()) {
        // The command replaces an earlier one, which may have led to another cluster.
        m_request = {};
        m_candidateMembers = std::make_shared<KnownNodes>(*m_sessionMembers);
    }
    m_taskCommand = id;
    m_task = runJoinCommand(std::move(command));
}

void JoinSupervisor::acceptPlan(base::Instant now, swim::CommandId id) {
    if (m_refused) {
        join(now, id, m_refused->command);
        return;
    }
    // A seed may have moved to another cluster, so its list is compared with those of its peers.
    m_peers.addResponding(*formerMembers());
    restart(now);
    m_outbox.reply(id, true, base::phrase("Joining the cluster"));
}

void JoinSupervisor::editMetadata(base::Instant now, swim::CommandId id, const MetadataEdit& edit) {
    m_inbox.setTime(now);
    m_monitor.analyzer().evaluateIfChanged(now);
    auto edited = planMetadataEdit(m_config, currentFacts(), edit);
    if (!edited) {
        m_outbox.fail(id, edited.error());
        return;
    }
    m_settings.setPayloadsAndConsent(*std::move(edited));
    if (m_node) {
        m_node->announceMetadata(now, id, /*overTcp=*/isUdpBlocked());
        m_crashes.watchEdit(now, m_node->node(), m_node->exposedValues(), isProgramKnown());
    } else {
        m_outbox.reply(id, true, base::phrase("The local node will join with this change"));
    }
    if (auto* awaiting = std::get_if<AwaitingConsent>(&m_phase)) {
        awaiting->plan = planJoin(m_config, currentFacts()).plan;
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
    const bool isMember = m_node && (isInPhase<Member>() || hasFault());
    if (!isMember || m_node->setup().role == app_protocols::ClusterRole::None) {
        return base::Error{base::phrase(
            "Cannot cause a fault: the local node is not a running member of a Swimscope cluster")};
    }
    m_crashes.cancel();
    m_refused.reset();
    if (fault == SetFaultCommand::Fault::Crash) {
        stop(now);
    } else {
        cancelTask();
        m_node->freeze();
    }
    m_phase = Faulted{};
    reportState();
    return {};
}

void JoinSupervisor::leave(base::Instant now, swim::CommandId id) {
    m_inbox.setTime(now);
    if (hasFault() && !m_node) {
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
        if (m_node && m_node->isOwnView(**view)) {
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
    if (!m_node || isLeaving() || m_node->node().hasLeft()) {
        return;
    }
    m_silence->handlePoll(now());
    const bool matches = m_node->filter().handleView(*view);
    if (matches && m_trial && m_trial->isPassedBy(*view)) {
        m_trial.reset();
        m_triedValues = m_node->exposedValues();
    }
    if (matches && m_detectedApp.empty()) {
        m_detectedApp = detectProduct(*view).traits().application;
    }
    const bool isMember = isInPhase<Member>() && hasPeers() && !isExcluded();
    const bool isIdleMember = isMember && !m_task.isPending();
    const bool isSeed = m_monitor.poller().isAddressOf(listSeeds(), view->address);
    if (isIdleMember && isSeed && m_node->filter().isApplicationElsewhere(*view)) {
        m_task = runSeedRecheck();
    }
    if (matches && hasLiveProgramNode(*view, m_config.settings.name)) {
        m_facts.view = view;
    }
    const bool isMergeSeed = m_config.settings.allowMerge && isSeed;
    if (!isInPhase<Member>() || (!matches && !isMergeSeed)) {
        return;
    }
    const bool isNameTaken = m_connection.state().listedBy == 0 && findNamesake(*view);
    // A new attempt would repeat a failed trial with the next member.
    const bool isSeparated = !m_trial && m_peers.isSeparatedFrom(m_node->node(), *view);
    if (isSeparated || (isNameTaken && !isNodePermanent())) {
        setExcluded(true);
    }
    if (isExcluded() && isNodePermanent() && !m_task.isPending()) {
        std::vector<std::string> targets;
        if (matches) {
            targets.push_back(formatSeed(listSeeds(), view->address));
        }
        redial(view, allowsMerge() ? uniteSeeds(targets, listSeeds()) : targets);
    } else if (matches && !isExcluded() && !m_trial) {
        m_peers.announceIfUnlisted(now(), *m_node, *view);
    }
}

void JoinSupervisor::redial(const poller::MemberViewRef& view, std::vector<std::string> targets) {
    JoinFacts facts = currentFacts();
    facts.view = view;
    const events::JoinPlan plan = planJoin(m_config, facts).plan;
    // The peers of a node without seeds have joined that node by their own configuration.
    if (plan.needsConsent() && !listSeeds().empty()) {
        m_refused = {plan, JoinCommand{std::move(targets), allowsMerge()}};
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
            m_crashes.watchJoin(now, exchange->peer, m_node->exposedValues(), isProgramKnown());
            if (m_trial) {
                m_trial->handleJoin(now);
            }
        }
        if (m_node->hasPeers()) {
            // A list has matched. Another Serf cluster would adopt these clocks from the first
            // request, and then drop its own events as too old.
            m_node->protocol().advanceLamportTimes(m_previousNode.lamportTimes);
            m_peers.updateLastKnown(m_node->node());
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
    if (m_node) {
        m_node->tick(now);
    }
    const JoinStateInputs inputs = reportState();
    if (!m_node || !(isInPhase<Connecting>() || isInPhase<Member>())) {
        return;
    }
    if (m_node->node().hasLeft()) {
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
    if (!m_trial && m_peers.detectRemoval(now, m_node->filter())) {
        setExcluded(true);
    }
    const bool isIsolated = m_silence->probeAndCheckIsolation(now, inputs);
    if (isNodePermanent() || !isInPhase<Member>()) {
        return;
    }
    if (isIsolated) {
        m_outbox.notify(
            NoticeSeverity::Info,
            base::phrase("No traffic received from any peer. Stopping the local node so "
                         "that it does not spread false suspicions when it rejoins."));
    }
    if (isIsolated || isExcluded() || !m_node->hasPeers()) {
        restart(now);
    }
}

void JoinSupervisor::expire(base::Instant now) {
    m_inbox.setTime(now);
    if (m_node) {
        m_node->publishView(now);
    }
    m_inbox.resume();
}

std::optional<base::Instant> JoinSupervisor::deadline() const {
    const auto task = m_inbox.deadline();
    const auto view = m_node ? m_node->deadline() : std::nullopt;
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

JoinFacts JoinSupervisor::currentFacts() const {
    JoinFacts facts = m_facts;
    facts.hasSuspectedCrash = m_crashes.hasSuspectedCrash();
    if (m_node) {
        facts.fixedSetup = m_node->setup();
    }
    if (!facts.view && hasPeers()) {
        // The peers have joined the local node, and none has been polled yet.
        const diagnosis::ViewMatrix& views = m_monitor.status().matrix;
        if (const auto own = views.findObserver(m_config.settings.name)) {
            facts.view = views.view(*own);
        }
    }
    return facts;
}

bool JoinSupervisor::isProgramKnown() const {
    const JoinFacts facts = currentFacts();
    return facts.view && !planJoin(m_config, facts).plan.hasProgramRisk();
}

std::vector<std::string> JoinSupervisor::listRecentPeers() const {
    std::vector<std::string> peers =
        m_peers.hadPeers() ? m_peers.lastKnown() : m_config.context.formerPeers;
    std::ranges::sort(peers);
    return peers;
}

bool JoinSupervisor::hasCluster() const {
    // A cluster that refuses the poller may have restarted with encryption.
    const bool awaitsCluster = m_facts.view && !listSeeds().empty() && !m_diagnoser.refusal();
    return hasPeers() || awaitsCluster;
}

bool JoinSupervisor::isUdpBlocked() const {
    if (hasPeers()) {
        return m_silence->isUdpBlocked();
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

std::shared_ptr<KnownNodes> JoinSupervisor::formerMembers() const {
    return m_candidateMembers ? m_candidateMembers : m_sessionMembers;
}

std::vector<std::string> JoinSupervisor::listSeeds() const {
    return uniteSeeds(m_request.seeds, m_config.settings.seeds);
}

std::vector<std::string> JoinSupervisor::listDialTargets(const SeedSelector& selector) const {
    std::vector<std::string> targets;
    for (const poller::MemberViewRef& view : selector.listViews(allowsMerge())) {
        targets.push_back(formatSeed(selector.seeds(), view->address));
    }
    // memberlist dials every seed, although one without a poll may belong to another cluster.
    return m_config.settings.allowMerge ? uniteSeeds(targets, selector.seeds()) : targets;
}

bool JoinSupervisor::allowsMerge() const {
    const LiveSettings& settings = m_config.settings;
    // The consent to a merge applies to the first join only.
    const bool isAccepted =
        settings.acceptedRisks.contains(JoinRiskKind::Merge) && !m_peers.hadPeers();
    return settings.allowMerge || m_request.allowMerge || isAccepted;
}

JoinStateInputs JoinSupervisor::reportState() {
    JoinStateInputs inputs = m_peers.update(m_node ? &m_node->node() : nullptr);
    if (m_trial) {
        // Only a list that passes the trial completes the join.
        inputs.listedBy = 0;
    }
    inputs.leaving = isLeaving();
    inputs.hasFault = hasFault();
    if (const auto* left = std::get_if<Left>(result())) {
        inputs.leaveSummary = left->summary.phrase();
    }
    inputs.isFounder = listSeeds().empty();
    inputs.hasLostApplication = m_node && m_node->filter().hasLostApplication();
    inputs.checkingInbound = m_checks.isCheckingInbound();
    inputs.refusal = m_diagnoser.refusal();
    if (const events::JoinPlan* plan = pendingPlan()) {
        inputs.plan = *plan;
        inputs.refusal = describeOpenRisks(*plan);
    }
    if (auto state = m_connection.update(now(), inputs)) {
        m_outbox.report(*std::move(state));
    }
    if (m_node && !isLeaving()) {
        const bool isRefused = m_connection.state().kind == ConnectionKind::Refused;
        m_node->setAdmitted(now(), !isRefused && !hasFault());
    }
    return inputs;
}

}  // namespace swimscope::session
