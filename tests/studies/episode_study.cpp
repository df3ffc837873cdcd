#include "tests/studies/episode_study.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "engine/monitor/diagnosis/findings/incident.h"
#include "tests/studies/scenario.h"

namespace swimscope::sim {

namespace {

using namespace std::chrono_literals;

constexpr std::size_t kEpisodeCount = 3;
constexpr std::size_t kEpisodeGoalPercent = 75;
/// Serf's ReconnectInterval.
constexpr base::Duration kRejoinInterval = 30s;
constexpr base::Duration kMinRecoveryTime = 3min;
constexpr base::Duration kMaxRecoveryTime = 15min;

/// Repeats one fault on the same nodes, and keeps the last version of each warning or critical
/// finding.
class EpisodeRunner {
public:
    /// `log` may be null.
    EpisodeRunner(const Incident& incident, const Scenario& scenario, std::ostream* log)
        : m_scenario(scenario),
          m_log(log),
          m_random(deriveSeed(incident)),
          m_env(drawCluster(incident, &scenario, m_random), deriveSeed(incident)) {
        m_env.logAction = [this](const std::string& text) { logLine("action: " + text); };
        m_env.observer().onRecord = [this](const events::EventRecord& record) {
            if (const auto* event = std::get_if<diagnosis::FindingEvent>(&record.event)) {
                recordFinding(*event);
            }
        };
        m_env.seeds = {m_env.cluster().addressOf(kSeedHost).toString()};
        session::LiveSettings settings = m_env.observer().makeSettings(incident.mode);
        settings.alwaysPing = true;
        settings.seeds = m_env.seeds;
        base::check(static_cast<bool>(m_env.observer().start(std::move(settings))));
    }

    void run() {
        const base::Random targets = m_env.random();
        for (std::size_t episode = 0; episode < kEpisodeCount; ++episode) {
            runWithoutFault(Latency::uniform(30s, 120s).draw(m_random));
            m_env.random() = targets;
            m_env.reserveHost(kSeedHost);
            m_scenario.inject(m_env);
            m_env.cluster().runFor(findDiagnosisTime(m_scenario, m_env.cluster().options()));
            m_env.repair();
        }
        const base::Instant deadline = m_env.cluster().now() + kMaxRecoveryTime;
        runWithoutFault(kMinRecoveryTime);
        while (!m_env.observer().status().findings.empty() && m_env.cluster().now() < deadline) {
            runWithoutFault(kRejoinInterval);
        }
    }

    /// Returns what is wrong with the record, or an empty string.
    std::string findError() const {
        std::vector<const diagnosis::Finding*> findings;
        for (const auto& [id, finding] : m_findings) {
            findings.push_back(&finding);
        }
        const auto isFaulty = [this](const std::string& name) { return isFaultyNode(name); };
        std::set<diagnosis::CauseCode> causes;
        for (const diagnosis::Incident& incident : groupIncidents(findings)) {
            const std::string heading = incident.heading.english();
            logLine("heading: " + heading);
            if (incident.isActive()) {
                return "not resolved: " + heading;
            }
            if (!std::ranges::all_of(incident.lead->nodes, isFaulty)) {
                return "names a healthy node: " + heading;
            }
            if (!causes.insert(incident.lead->cause).second) {
                return "second incident of one cause: " + heading;
            }
        }
        return causes.empty() ? "no incident" : "";
    }

private:
    static constexpr HostId kSeedHost = 1;

    /// A node in a crash loop has the name of its host with a suffix.
    bool isFaultyNode(const std::string& name) const {
        return std::ranges::any_of(m_env.runningHosts(), [&](HostId host) {
            return m_env.isAffected(host) && name.starts_with(m_env.name(host));
        });
    }

    void runWithoutFault(base::Duration duration) {
        Cluster& cluster = m_env.cluster();
        const base::Instant end = cluster.now() + duration;
        const base::Instant first =
            cluster.now() + Latency::uniform(0s, kRejoinInterval).draw(m_random);
        for (base::Instant at = first; at < end; at += kRejoinInterval) {
            cluster.runUntil(at);
            rejoinSeparatedNodes();
        }
        cluster.runUntil(end);
    }

    /// memberlist never contacts a dead peer again, so the application must rejoin.
    void rejoinSeparatedNodes() {
        const auto listsAsAlive = [this](HostId observer, HostId host) {
            const std::string& renamed = m_env.cluster().truth().host(host).nodeName;
            const auto member = m_env.cluster().host(observer).node().find(
                renamed.empty() ? m_env.name(host) : renamed);
            return member && member->state == swim::State::Alive;
        };
        for (const HostId host : m_env.runningHosts()) {
            if (!listsAsAlive(host, kSeedHost) || !listsAsAlive(kSeedHost, host)) {
                m_env.applyFault(JoinHosts{host, {kSeedHost}});
            }
        }
    }

    void recordFinding(const diagnosis::FindingEvent& event) {
        const diagnosis::Finding& finding = *event.finding;
        if (finding.isAlarm() || m_findings.contains(finding.id)) {
            m_findings[finding.id] = finding;
        }
        std::string line = finding.id + " " + findingStateName(finding.state) + " " +
                           severityName(finding.severity) + " " + finding.code() + ": ";
        if (finding.until) {
            logLine(line + base::formatList(finding.nodes).english() + " until " +
                    std::to_string(finding.until->time_since_epoch() / 1s) + " s");
        } else if (event.isNotable) {
            logLine(line + finding.text.english());
            for (const base::Phrase& evidence : finding.evidence) {
                logLine("    " + evidence.english());
            }
        }
    }

    void logLine(const std::string& text) const {
        if (m_log != nullptr) {
            *m_log << m_env.cluster().now().time_since_epoch() / 1s << " s  " << text << '\n';
        }
    }

    const Scenario& m_scenario;
    std::ostream* m_log;
    base::Random m_random;
    std::map<std::string, diagnosis::Finding> m_findings;
    IncidentEnvironment m_env;
};

}  // namespace

bool runEpisodeStudy(const EpisodeStudyOptions& options, std::ostream& out) {
    std::size_t total = 0;
    std::size_t correct = 0;
    for (const Scenario& scenario : repeatableScenarios()) {
        Incident incident = options.first;
        const bool isSelected = incident.scenario.empty() || incident.scenario == scenario.name;
        if (!isSelected || scenario.minMode > incident.mode) {
            continue;
        }
        incident.scenario = scenario.name;
        for (std::size_t i = 0; i < options.incidentsPerCause; ++i, ++incident.seed) {
            EpisodeRunner runner(incident, scenario, options.explain ? &out : nullptr);
            runner.run();
            const std::string error = runner.findError();
            ++total;
            correct += error.empty() ? 1 : 0;
            if (!error.empty() || options.explain) {
                out << "--cause " << scenario.name << " --seed " << incident.seed << ": "
                    << (error.empty() ? "correct" : error) << std::endl;
            }
        }
    }
    out << correct << " of " << total
        << " faults ended as one incident per cause, naming only faulty nodes (target: "
        << kEpisodeGoalPercent << "%).\n";
    return total > 0 && 100 * correct >= kEpisodeGoalPercent * total;
}

}  // namespace swimscope::sim
