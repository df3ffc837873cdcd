#include "engine/monitor/session/live/join/join_assessor.h"

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/poller/doctor/version_ranges.h"

namespace swimscope::session {

JoinAssessor::JoinAssessor(const SessionConfig& config, const ClusterMonitor& monitor,
                           const JoinCrashDetector& crashes, const NodeAddress& address,
                           const PeerTracker& peers, const NodeRunner& runner, JoinChecks& checks,
                           JoinNotifier& notifier)
    : m_config(config),
      m_monitor(monitor),
      m_crashes(crashes),
      m_address(address),
      m_peers(peers),
      m_runner(runner),
      m_checks(checks),
      m_notifier(notifier) {}

void JoinAssessor::handleView(const poller::MemberViewRef& view) {
    if (m_detectedApp.empty()) {
        m_detectedApp = detectProduct(*view).traits().application;
    }
    if (hasLiveProgramNode(*view, m_config.settings.name)) {
        m_facts.view = view;
    }
}

io::Task<std::optional<PlannedJoin>> JoinAssessor::checkAndPlan(
    const SeedSelector& selector, std::vector<poller::MemberViewRef> views, JoinFacts facts) {
    const LiveSettings& settings = m_config.settings;
    const poller::MemberViewRef view = views.front();
    if (!m_runner.hasPeers()) {
        m_detectedApp = detectProduct(*view).traits().application;
    }
    m_notifier.reportAppMismatch(m_detectedApp);
    facts.view = view;
    facts.otherViews.assign(views.begin() + 1, views.end());
    facts.ackFormat = m_facts.ackFormat;
    facts.address = m_address.advertised();
    facts.hasSuspectedCrash = m_crashes.hasSuspectedCrash();

    const bool isRejoin = !m_runner.node() && m_peers.hadPeers();
    const bool mayReuseName = m_config.hasDefaultName ||
                              settings.acceptedRisks.contains(events::JoinRisk::Kind::NameReuse);
    for (const poller::MemberViewRef& each : views) {
        if (!isRejoin && !mayReuseName && !facts.nameRisk) {
            facts.nameRisk = co_await m_checks.checkSerfName(settings.name, each);
        }
    }

    // UDP is checked before the consent, so that the user is asked about all risks at once.
    const bool samplesAck =
        !usesSerfProtocol(settings.app) && isUnknownProgram(*view, settings.name);
    const bool isUdpWaived = settings.app != "auto" ||
                             settings.acceptedRisks.contains(events::JoinRisk::Kind::InboundUdp);
    const bool checksInbound =
        !isUdpWaived && !m_runner.hasPeers() && poller::supportsReverseProbes(view->rows);
    co_await m_checks.checkUdp(facts, samplesAck, checksInbound);
    if (m_runner.hasPeers()) {
        facts.fixedSetup = m_runner.node()->setup();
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

JoinFacts JoinAssessor::currentFacts() const {
    JoinFacts facts = m_facts;
    facts.hasSuspectedCrash = m_crashes.hasSuspectedCrash();
    if (m_runner.node()) {
        facts.fixedSetup = m_runner.node()->setup();
    }
    if (!facts.view && m_runner.hasPeers()) {
        // The peers have joined the local node, and none has been polled yet.
        const diagnosis::ViewMatrix& views = m_monitor.status().matrix;
        if (const auto own = views.findObserver(m_config.settings.name)) {
            facts.view = views.view(*own);
        }
    }
    return facts;
}

bool JoinAssessor::isProgramKnown() const {
    const JoinFacts facts = currentFacts();
    return facts.view && !planJoin(m_config, facts).plan.hasProgramRisk();
}

}  // namespace swimscope::session
