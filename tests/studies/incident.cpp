#include "tests/studies/incident.h"

#include <algorithm>
#include <cstdio>
#include <map>
#include <set>
#include <span>
#include <utility>

#include "engine/monitor/diagnosis/findings/incident.h"
#include "engine/node/app_protocols/app_protocol.h"
#include "engine/node/app_protocols/member_role.h"
#include "engine/node/app_protocols/tags.h"
#include "engine/products/products.h"
#include "tests/studies/incident_environment.h"
#include "tests/studies/incident_oracle.h"
#include "tests/studies/scenario.h"

namespace swimscope::sim {

namespace {

using diagnosis::Finding;
using namespace std::chrono_literals;

/// Time allowed for one poll: the default interval of 5 s plus the timeout of 3 s.
constexpr base::Duration kPollRoundTime = 8s;
/// Length of the period in which the diagnosis output is compared with the actual state of the
/// simulated cluster.
constexpr base::Duration kScoringTime = 30s;
/// Duration of a restart or outage of the observer, and of the observation afterward.
constexpr base::Duration kInterruptionTime = 20s;
constexpr base::Duration kFollowUpTime = 40s;
constexpr base::Duration kHealthyRunTime = 10min;
/// Times from the fault to a late start: before the peers have marked a node dead, before they have
/// reaped it, and long afterward.
constexpr base::Duration kArrivalDelays[] = {20s, 60s, 300s};

base::Duration randomDuration(base::Duration from, base::Duration to, base::Random& random) {
    return Latency::uniform(from, to).draw(random);
}

/// Returns the time after which nearly all members have detected a failure: several probe
/// intervals, plus a suspicion timeout shortened by two confirmations.
base::Duration expectedDetectionTime(const swim::Options& node, std::size_t members) {
    return 6 * node.probeInterval +
           2 * swim::suspicionTimeout(node.suspicionMult, members, node.probeInterval);
}

/// Draws a cluster size, favoring small clusters because they are the most common.
std::size_t drawClusterSize(const Scenario& scenario, std::size_t limit, base::Random& random) {
    const std::uint64_t kind = random.nextBelow(10);
    const std::size_t typical = kind < 6 ? 12 : kind < 9 ? 30 : kMaxIncidentNodes;
    const std::size_t most =
        std::clamp(std::min(typical, limit), scenario.minNodes, scenario.maxNodes);
    return scenario.minNodes + random.nextBelow(most - scenario.minNodes + 1);
}

/// Makes the cluster a Serf cluster with a probability of 50%. Serf agents remember members that
/// memberlist has already reaped.
void drawApplication(ClusterOptions& options, base::Random& random) {
    options.simulateSerf = random.nextBelow(2) == 0;
    if (options.simulateSerf) {
        options.meta = [](HostId) { return app_protocols::encodeTagMap({{"role", "web"}}); };
    }
}

std::string formatTimestamp(base::Instant now) {
    char text[32];
    std::snprintf(text, sizeof text, "%7.1f s  ", base::toSeconds(now.time_since_epoch()));
    return text;
}

std::string findingKey(const Finding& finding) {
    return std::string(causeName(finding.cause)) + " " + finding.subject;
}

/// Returns the active findings in the order of display: the leads of all incidents come first.
std::vector<Finding> listActiveFindings(const diagnosis::ClusterStatus& status) {
    std::vector<Finding> findings;
    for (const diagnosis::Incident& incident : listIncidents(status)) {
        if (incident.isActive()) {
            findings.push_back(*incident.lead);
        }
    }
    for (const Finding& finding : status.findings) {
        if (std::ranges::count(findings, finding.id, &Finding::id) == 0) {
            findings.push_back(finding);
        }
    }
    return findings;
}

std::string formatVerdict(const diagnosis::MemberStatus& member) {
    return std::string(diagnosis::verdictName(member.verdict())) +
           (member.nodeVerdict().disputed ? ", disputed" : "");
}

/// Runs and scores one incident.
class IncidentRunner {
public:
    IncidentRunner(const Incident& incident, std::vector<std::string>* log)
        : m_log(log),
          m_scenario(findScenario(incident.scenario)),
          m_random(deriveSeed(incident)),
          m_options(drawCluster(incident, m_scenario, m_random)),
          m_detection(expectedDetectionTime(m_options.node, m_options.nodes)),
          m_env(m_options, m_random.next()),
          m_oracle(m_env, incident.mode, m_detection + 2 * kPollRoundTime) {
        m_result.incident = incident;
        m_result.members = m_env.cluster().size();
        m_env.logAction = [this](const std::string& text) { logLine("action:     " + text); };
        m_env.stateTally().setEventHandler(
            [this](const HostEvent& record) { m_oracle.onEvent(record); });
        m_env.observer().onRecord = [this](const events::EventRecord& record) {
            if (const auto* event = std::get_if<diagnosis::FindingEvent>(&record.event)) {
                recordFinding(*event);
            }
        };
        m_env.observer().entrySink = incident.recorder;
    }

    IncidentResult run();

private:
    base::Instant now() const { return m_env.cluster().now(); }
    void logLine(const std::string& text) {
        if (m_log != nullptr) {
            std::string line = formatTimestamp(now()) + text;
            // Replace unprintable characters, because the line may contain binary node metadata.
            std::replace_if(
                line.begin(), line.end(), [](char c) { return c < ' ' || c > '~'; }, '.');
            m_log->push_back(std::move(line));
        }
    }
    void scheduleFault();
    void pickSeedNodes();
    void enterAtAffectedNode();
    void scheduleRoutineActivity();
    void applyRoutineAction(std::uint64_t kind);
    void addSwimscopeNode(const std::string& name);
    base::Bytes encodeTags(const app_protocols::Tags& tags) const;
    void startSession();
    void tick();
    void scoreFindings(const std::vector<Finding>& findings);
    void logFinding(const Finding& finding, bool isTrue);
    void measureDelays(const std::vector<Finding>& findings);
    void scoreCause(const diagnosis::ClusterStatus& status);
    void scoreVerdicts(const diagnosis::ClusterStatus& status);
    bool isDiagnosisCorrect(std::span<const Finding> findings) const;
    void checkStatus(const diagnosis::ClusterStatus& status);
    void recordFinding(const diagnosis::FindingEvent& event);
    void interruptObserver();
    void scoreAccount();
    void finalizeResult();

    std::vector<std::string>* m_log;
    const Scenario* m_scenario;
    base::Random m_random;
    ClusterOptions m_options;
    base::Duration m_detection;
    IncidentEnvironment m_env;
    IncidentOracle m_oracle;
    IncidentResult m_result;

    base::Instant m_injectAt{};
    base::Instant m_pollStart{};
    /// Start of the scoring period. From this time until the incident ends, the diagnosis is
    /// expected to be correct.
    base::Instant m_scoringStart{};
    base::Instant m_endAt{};
    std::set<std::string> m_activeFindings;
    std::set<std::string> m_countedErrors;
    std::set<std::string> m_wrongVerdicts;
    std::map<std::string, std::size_t> m_topFindingCounts;
    /// The last version of each finding about the incident, by ID.
    std::map<std::string, Finding> m_account;
    /// When the status first showed anything unusual about an affected node.
    std::optional<base::Instant> m_firstSymptom;
    bool m_entersAtAffectedNode = false;
    bool m_hadOutage = false;
    std::size_t m_scoredTicks = 0;
    std::size_t m_correctTicks = 0;
};

void IncidentRunner::scheduleFault() {
    if (m_scenario != nullptr && m_scenario->setUp != nullptr) {
        m_scenario->setUp(m_env);
    }
    if (m_scenario != nullptr && m_scenario->configure != nullptr) {
        m_env.reserveHost(kPreparedHost);
        m_env.reserveHost(kPreparedHost + 1);
    }
    m_injectAt = base::Instant{} + randomDuration(20s, 40s, m_random);
    m_pollStart = base::Instant{} + randomDuration(1s, 10s, m_random);
    if (m_scenario != nullptr && m_result.incident.isLate) {
        m_pollStart = m_injectAt + kArrivalDelays[m_random.nextBelow(std::size(kArrivalDelays))];
        m_entersAtAffectedNode = m_env.seeds.empty() && m_random.nextBelow(2) == 0;
    }
    if (m_env.seeds.empty()) {
        pickSeedNodes();
    }
    if (m_scenario == nullptr) {
        m_endAt = m_pollStart + kHealthyRunTime;
        m_scoringStart = m_endAt;
        return;
    }
    m_scoringStart =
        std::max(m_injectAt, m_pollStart - m_detection) + findDiagnosisTime(*m_scenario, m_options);
    m_endAt = m_scoringStart + kScoringTime;
    m_env.duration = m_endAt - m_injectAt;
    m_env.schedule(m_scenario->presentFromStart ? base::Duration() : m_injectAt - now(),
                   [this] { m_scenario->inject(m_env); });
}

/// Picks the nodes that the poller contacts first. The first seed is excluded from injected faults,
/// so that the poller has a working entry point. The other seeds may be affected.
void IncidentRunner::pickSeedNodes() {
    std::vector<HostId> seeds{m_env.pickHost()};
    for (std::uint64_t more = m_random.nextBelow(3); more > 0; --more) {
        seeds.push_back(static_cast<HostId>(1 + m_random.nextBelow(m_env.cluster().size())));
    }
    for (const HostId seed : seeds) {
        m_env.seeds.push_back(m_env.cluster().host(seed).address().toString());
    }
}

/// Replaces the first seed with an affected node, as an operator does who has one node's log.
void IncidentRunner::enterAtAffectedNode() {
    std::vector<std::string> addresses;
    for (HostId host = 1; host <= m_env.cluster().size(); ++host) {
        if (m_env.isAffected(host) &&
            (m_scenario->blocksPolls || m_env.cluster().truth().host(host).running)) {
            addresses.push_back(m_env.cluster().host(host).address().toString());
        }
    }
    if (addresses.empty()) {
        return;
    }
    if (m_scenario->blocksPolls) {
        m_env.seeds.push_back(m_env.seeds.front());
    }
    m_env.seeds.front() = addresses[m_random.nextBelow(addresses.size())];
}

/// Schedules routine activity that does not count as an incident, such as joins, leaves and
/// restarts.
void IncidentRunner::scheduleRoutineActivity() {
    std::uint64_t events = m_random.nextBelow(m_scenario == nullptr ? 7 : 3);
    for (; events > 0; --events) {
        const std::uint64_t kind = m_random.nextBelow(5);
        m_env.schedule(randomDuration(5s, m_endAt - base::Instant{}, m_random),
                       [this, kind] { applyRoutineAction(kind); });
    }
    if (m_scenario == nullptr && m_random.nextBelow(4) == 0) {
        m_env.duration = m_endAt - m_injectAt;
        m_env.schedule(m_injectAt - now(), [this] { startRollingRestart(m_env); });
    } else if (m_scenario == nullptr && m_random.nextBelow(4) == 0) {
        m_env.duration = m_endAt - m_injectAt;
        m_env.schedule(m_injectAt - now(), [this] { replaceNodes(m_env); });
    }
}

void IncidentRunner::applyRoutineAction(std::uint64_t kind) {
    constexpr std::size_t kMinNodes = 6;
    if (m_env.runningHosts().size() < kMinNodes || m_env.availableHosts().empty()) {
        return;
    }
    if (kind == 0) {
        m_env.applyFault(LeaveGracefully{m_env.pickHost()});
    } else if (kind == 1) {
        m_env.applyFault(AddHost{});
    } else if (kind == 2) {
        addSwimscopeNode("colleague");
    } else if (kind == 3) {
        m_env.applyFault(Restart{m_env.pickHost()});
    } else {
        const HostId host = m_env.pickHost();
        const auto known = m_env.cluster().host(host).node().find(m_env.name(host));
        app_protocols::Tags more =
            known ? app_protocols::readTags(known->identity->meta()) : app_protocols::Tags();
        more["rack"] = "1";
        m_env.applyFault(SetMeta{host, encodeTags(more)});
    }
}

void IncidentRunner::startSession() {
    logLine("session started, seed addresses: " + base::formatList(m_env.seeds).english());
    session::LiveSettings settings = m_env.observer().makeSettings(m_result.incident.mode);
    settings.alwaysPing = true;
    settings.name = kLocalNodeName;
    settings.seeds = m_env.seeds;
    if (!settings.keys.empty()) {
        settings.keys.push_back(rotatedKey());
    }
    base::check(static_cast<bool>(m_env.observer().start(std::move(settings))));
    if (m_result.incident.isAblation) {
        const auto injected = products::all().parseCause(m_scenario->name).value();
        if (!isSymptom(injected)) {
            m_env.observer().apply(diagnosis::RuleDisabled{injected});
        }
    }
}

/// Adds a node that simulates a Swimscope instance that has joined the cluster. Like a real
/// instance, it has a metadata tag that identifies it as Swimscope.
void IncidentRunner::addSwimscopeNode(const std::string& name) {
    if (m_env.cluster().find(name) != kNoHost) {
        return;
    }
    m_env.applyFault(AddHost{name, kNoHost});
    const auto added = static_cast<HostId>(m_env.cluster().size());
    m_env.reserveHost(added);
    m_env.applyFault(
        SetMeta{added, encodeTags({{std::string(app_protocols::kSwimscopeTag), "1.0"}})});
}

base::Bytes IncidentRunner::encodeTags(const app_protocols::Tags& tags) const {
    return m_options.simulateSerf ? app_protocols::encodeTagMap(tags)
                                  : *app_protocols::encodeTagText(tags);
}

void IncidentRunner::logFinding(const Finding& finding, bool isTrue) {
    logLine(std::string("finding:    ") + (isTrue ? "" : "FALSE ") +
            severityName(finding.severity) + " " + causeName(finding.cause) + ": " +
            finding.text.english());
    for (const auto& evidence : finding.evidence) {
        logLine("              " + evidence.english());
    }
    for (const diagnosis::Candidate& candidate : finding.candidates) {
        logLine(std::string("              candidate: ") + causeName(candidate.cause));
    }
}

void IncidentRunner::scoreFindings(const std::vector<Finding>& findings) {
    std::set<std::string> active;
    for (const Finding& finding : findings) {
        const std::string key = findingKey(finding);
        active.insert(key);
        const bool isTrue = m_oracle.isFindingAccurate(finding);
        const bool isNew = !m_activeFindings.contains(key);
        const bool isAlarm = finding.severity != diagnosis::Severity::Info;
        if (isNew) {
            logFinding(finding, isTrue);
        }
        if (!isTrue && isAlarm && m_countedErrors.insert(key).second) {
            if (!isNew) {
                logLine("NOW FALSE:  " + key);
            }
            ++m_result.falseFindings;
        }
        // An info finding can describe a past event, so it is judged only when it appears.
        if (!isTrue && !isSymptom(finding.cause) && m_result.wrongCause.empty() &&
            (isAlarm ||
             (isNew && !m_env.conditions().empty() && m_oracle.blamesAffectedNode(finding)))) {
            m_result.wrongCause = causeName(finding.cause);
        }
        if (m_oracle.isAdviceHarmful(finding) && m_countedErrors.insert("harmful " + key).second) {
            logLine("HARMFUL:    " + key + ": " + finding.advice.english());
            ++m_result.harmfulAdvice;
        }
    }
    m_activeFindings = std::move(active);
}

bool IncidentRunner::isDiagnosisCorrect(std::span<const Finding> findings) const {
    if (m_result.incident.isAblation) {
        return std::ranges::any_of(findings, [this](const Finding& finding) {
            return isSymptom(finding.cause) && m_oracle.blamesAffectedNode(finding);
        });
    }
    const auto faults = std::ranges::count_if(m_env.conditions(), &InjectedCondition::isRequired);
    return m_oracle.reportsAllConditions(
        findings.first(static_cast<std::size_t>(std::min(faults, std::ssize(findings)))));
}

void IncidentRunner::measureDelays(const std::vector<Finding>& findings) {
    if (m_env.conditions().empty()) {
        return;
    }
    const base::Duration elapsed = now() - std::max(m_env.conditions().front().from, m_pollStart);
    const bool hasCause = m_oracle.reportsAllConditions(findings);
    const auto isRelevant = [this](const Finding& finding) {
        return m_oracle.blamesAffectedNode(finding) && m_oracle.isFindingAccurate(finding);
    };
    if (!m_result.timeToFinding && (hasCause || std::ranges::any_of(findings, isRelevant))) {
        m_result.timeToFinding = elapsed;
    }
    if (!m_result.timeToCause && hasCause) {
        m_result.timeToCause = elapsed;
    }
}

void IncidentRunner::scoreCause(const diagnosis::ClusterStatus& status) {
    if (m_scenario == nullptr || now() < m_injectAt) {
        return;
    }
    if (m_oracle.isFaultUnobservable()) {
        m_scoringStart = std::max(m_scoringStart, now() + 2 * kPollRoundTime);
    }
    if (now() < m_scoringStart) {
        return;
    }
    ++m_scoredTicks;
    const std::vector<Finding> findings = listActiveFindings(status);
    // Some causes are informational, so a healthy status is correct if it lists them.
    const bool isMissed =
        (findings.empty() && status.headline.health != diagnosis::Health::Converging) ||
        (status.headline.isHealthy() && !m_oracle.reportsAllConditions(findings));
    if (isMissed && !std::exchange(m_result.missed, true)) {
        logLine("MISSED:     " + status.headline.text.english());
    }
    for (const Finding& finding : findings) {
        m_result.statesUnobservedStart |= m_result.incident.isLate && finding.isStartObserved() &&
                                          m_oracle.reportsAllConditions({&finding, 1});
    }
    if (isDiagnosisCorrect(findings)) {
        ++m_correctTicks;
    } else {
        ++m_topFindingCounts[findings.empty() ? "none" : causeName(findings.front().cause)];
    }
}

void IncidentRunner::scoreVerdicts(const diagnosis::ClusterStatus& status) {
    std::map<std::string_view, const diagnosis::MemberStatus*> rows;
    for (const auto& member : status.members) {
        rows[member.name()] = &member;
    }
    for (HostId host = 1; host <= m_env.cluster().size(); ++host) {
        const std::string name = m_env.name(host);
        const auto found = rows.find(name);
        const diagnosis::MemberStatus* memberStatus = found == rows.end() ? nullptr : found->second;
        const auto score = m_oracle.scoreVerdict(host, memberStatus);
        if (score == IncidentOracle::Score::NotCounted) {
            continue;
        }
        const bool correct = score == IncidentOracle::Score::Correct;
        m_result.seconds += 1;
        m_result.correctSeconds += correct ? 1 : 0;
        if (m_env.isAffected(host)) {
            m_result.affectedSeconds += 1;
            m_result.affectedCorrectSeconds += correct ? 1 : 0;
        }
        if (!correct && m_wrongVerdicts.insert(name).second) {
            logLine("WRONG:      " + name + " is " + m_oracle.actualStateName(host) +
                    ", but the verdict is " +
                    (memberStatus == nullptr ? "none" : formatVerdict(*memberStatus)));
        } else if (correct) {
            m_wrongVerdicts.erase(name);
        }
    }
}

void IncidentRunner::tick() {
    m_oracle.tick();
    const diagnosis::ClusterStatus& status = m_env.observer().status();
    const std::vector<Finding> findings = listActiveFindings(status);
    scoreFindings(findings);
    measureDelays(findings);
    checkStatus(status);
    scoreCause(status);
    scoreVerdicts(status);
}

/// Checks that the status agrees with the checks and verdicts, and notes the first symptom of the
/// fault.
void IncidentRunner::checkStatus(const diagnosis::ClusterStatus& status) {
    using diagnosis::Verdict;
    const auto& required = products::all().find(status.productId).traits().requiredChecks;
    for (const diagnosis::Check& check : status.checks) {
        const bool isOpen = check.state == diagnosis::Check::State::Pending ||
                            check.state == diagnosis::Check::State::Failed;
        if (isOpen && status.headline.isHealthy() &&
            std::ranges::count(required, std::string_view(checkName(check))) > 0 &&
            !std::exchange(m_result.contradictsVerdicts, true)) {
            logLine("STATUS:     healthy, but a check has not passed: " + check.text.english());
        }
    }
    for (const diagnosis::MemberStatus& member : status.members) {
        if (member.isVisitor() || member.verdict() == Verdict::Left ||
            status.successors.contains(member.name())) {
            continue;
        }
        const bool isFailing = member.verdict() == Verdict::Suspect ||
                               member.verdict() == Verdict::Dead || member.nodeVerdict().disputed;
        if (isFailing && status.headline.isHealthy() &&
            !std::exchange(m_result.contradictsVerdicts, true)) {
            logLine("STATUS:     healthy, but " + std::string(member.name()) + " is " +
                    formatVerdict(member));
        }
        const bool hasSymptom = isFailing || member.history()->currentAbsence ||
                                std::ranges::count(status.pendingNodes, member.name()) > 0;
        if (hasSymptom && !m_firstSymptom &&
            m_env.isAffected(m_env.cluster().find(member.name()))) {
            m_firstSymptom = now();
        }
    }
}

void IncidentRunner::recordFinding(const diagnosis::FindingEvent& event) {
    const Finding& finding = *event.finding;
    if (event.isNotable || event.kind != diagnosis::FindingEvent::Kind::Changed) {
        logLine("account:    " + finding.id + " since" + formatTimestamp(finding.since) +
                findingStateName(finding.state) + " " + causeName(finding.cause) + ": " +
                finding.text.english());
    }
    if (m_hadOutage && finding.cause == diagnosis::CauseCode::ConnectionLost) {
        m_account.erase(finding.id);
    } else if (m_account.contains(finding.id) || m_oracle.reportsAllConditions({&finding, 1}) ||
               (finding.isAlarm() && !m_env.conditions().empty())) {
        m_account[finding.id] = finding;
        m_firstSymptom = m_firstSymptom.value_or(now());
    }
}

/// Restarts the session or cuts off its host, while the fault continues.
void IncidentRunner::interruptObserver() {
    const auto observe = [this](base::Duration duration) {
        for (const base::Instant end = now() + duration; now() < end;) {
            m_env.cluster().runFor(1s);
            checkStatus(m_env.observer().status());
        }
    };
    if (m_env.connectionLost || m_random.nextBelow(2) == 0) {
        logLine("action:     restart the session");
        m_env.observer().restart(kInterruptionTime);
    } else {
        logLine("action:     cut off this-host");
        m_hadOutage = true;
        m_env.observer().setCutOff(true);
        observe(kInterruptionTime);
        m_env.observer().setCutOff(false);
    }
    observe(kFollowUpTime);
}

void IncidentRunner::scoreAccount() {
    const base::Duration tolerance = session::LiveSettings().pollInterval;
    std::string error;
    std::vector<const Finding*> findings;
    for (const auto& [id, finding] : m_account) {
        findings.push_back(&finding);
    }
    const std::vector<diagnosis::Incident> incidents = groupIncidents(findings);
    if (incidents.size() != 1) {
        error = std::to_string(incidents.size()) + " incidents";
    } else if (const base::Instant start = incidents.front().findings.front()->since;
               start < std::min(m_env.conditions().front().from, *m_firstSymptom) - tolerance ||
               start > *m_firstSymptom + tolerance) {
        error = "wrong start, the first symptom was at" + formatTimestamp(*m_firstSymptom);
    } else if (m_result.statesUnobservedStart) {
        error = "the start was not observed, but is stated as exact";
    }
    m_result.hasCorrectAccount = error.empty();
    if (!error.empty()) {
        logLine("ACCOUNT:    " + error);
    }
}

void IncidentRunner::finalizeResult() {
    m_result.rankedFirst = 2 * m_correctTicks > m_scoredTicks;
    m_result.unobservable = m_scenario != nullptr && m_scoredTicks == 0;
    std::size_t most = 0;
    for (const auto& [name, times] : m_topFindingCounts) {
        if (times > most) {
            most = times;
            m_result.rankedFirstInstead = name;
        }
    }
    m_result.nodeHours = static_cast<double>(m_result.members) *
                         base::toSeconds(m_endAt - m_pollStart) / base::toSeconds(1h);
}

IncidentResult IncidentRunner::run() {
    scheduleFault();
    scheduleRoutineActivity();
    m_env.cluster().runUntil(m_pollStart);
    if (m_entersAtAffectedNode) {
        enterAtAffectedNode();
    }
    m_oracle.tick();
    startSession();
    while (now() < m_endAt) {
        m_env.cluster().runFor(1s);
        if (m_scenario != nullptr && now() - 1s < m_scoringStart && now() >= m_scoringStart) {
            logLine("scoring started");
        }
        tick();
    }
    finalizeResult();
    // A recording is compared with one uninterrupted session.
    if (std::ranges::count_if(m_env.conditions(), &InjectedCondition::isRequired) == 1 &&
        !m_result.unobservable && !m_result.incident.isAblation && !m_result.incident.recorder) {
        interruptObserver();
        scoreAccount();
    }
    return m_result;
}

}  // namespace

std::uint64_t deriveSeed(const Incident& incident) {
    std::uint64_t seed = incident.seed * 0x9e3779b97f4a7c15u;
    for (const char letter : incident.scenario) {
        seed = seed * 31 + static_cast<std::uint8_t>(letter);
    }
    return seed;
}

ClusterOptions drawCluster(const Incident& incident, const Scenario* scenario,
                           base::Random& random) {
    ClusterOptions options;
    options.nodes =
        drawClusterSize(scenario == nullptr ? Scenario() : *scenario, incident.maxNodes, random);
    options.seed = random.next();
    options.converged = true;
    // The local node needs encoded member lists.
    options.inMemoryPushPull = incident.mode != AccessMode::Join;
    drawApplication(options, random);
    const std::uint64_t profile = random.nextBelow(10);
    options.node = ClusterOptions::defaultNodeOptions(profile < 6   ? swim::Timing::Lan
                                                      : profile < 8 ? swim::Timing::Local
                                                                    : swim::Timing::Wan);
    if (profile >= 8) {
        options.link.latency = Latency::uniform(20ms, 80ms);
    }
    if (random.nextBelow(2) == 0) {
        options.link.loss = random.nextDouble() * 0.02;
    }
    if (scenario != nullptr && scenario->configure != nullptr) {
        scenario->configure(options, random);
    }
    return options;
}

base::Duration findDiagnosisTime(const Scenario& scenario, const ClusterOptions& options) {
    const base::Duration rotationTime =
        session::LiveSettings().pollInterval * static_cast<int>(options.nodes);
    const base::Duration extraDelay = scenario.extraDelay * (options.node.probeInterval / 1s) +
                                      (scenario.needsPoll ? rotationTime : base::Duration());
    return expectedDetectionTime(options.node, options.nodes) + extraDelay + 2 * kPollRoundTime;
}

std::string Incident::reproCommand() const {
    return std::string("swimscope-study ") + (isAblation ? "ablation" : "diagnosis") +
           " --explain --mode " + std::string(events::accessModeName(mode)) + " --cause " +
           scenario + " --seed " + std::to_string(seed) + (isLate ? " --late" : "") +
           (maxNodes == kMaxIncidentNodes ? "" : " --max-nodes " + std::to_string(maxNodes));
}

IncidentResult runIncident(const Incident& incident, std::vector<std::string>* log) {
    return IncidentRunner(incident, log).run();
}

}  // namespace swimscope::sim
