#include "tests/studies/diagnosis_study.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "tests/studies/scenario.h"

namespace swimscope::sim {

namespace {

using diagnosis::CauseCode;

/// Ratio of incidents to fault-free runs in the study.
constexpr std::size_t kIncidentsPerHealthyRun = 10;

/// Last CauseCode value that the study reports on. The later values describe why a single address
/// cannot be contacted, such as a DNS error or a wrong key, and not a problem within a cluster.
constexpr CauseCode kLastClusterCause = CauseCode::Unreachable;

std::vector<CauseCode> measurableCauses(const DiagnosisStudyOptions& options) {
    std::vector<CauseCode> causes;
    for (const Scenario& scenario : scenarios()) {
        if (scenario.minMode <= options.mode &&
            (!options.cause || scenario.cause == *options.cause)) {
            causes.push_back(scenario.cause);
        }
    }
    return causes;
}

std::vector<CauseCode> unmeasuredCauses(const DiagnosisStudyOptions& options) {
    std::vector<CauseCode> causes;
    const auto seen = measurableCauses(options);
    for (std::size_t i = 0; i <= static_cast<std::size_t>(kLastClusterCause); ++i) {
        const auto cause = static_cast<CauseCode>(i);
        if ((!options.cause || cause == *options.cause) &&
            std::find(seen.begin(), seen.end(), cause) == seen.end()) {
            causes.push_back(cause);
        }
    }
    return causes;
}

/// Aggregates the incident results of one cause.
class CauseTally {
public:
    void add(const IncidentResult& result) {
        m_cause.cause = *result.incident.cause;
        m_cause.score.add(result);
        if (!result.rankedFirst) {
            ++m_instead[result.rankedFirstInstead];
        }
        if (result.failed() && !m_cause.failure) {
            m_cause.failure = result.incident;
        }
    }
    DiagnosisStudy::Cause cause() const {
        DiagnosisStudy::Cause cause = m_cause;
        std::size_t most = 0;
        for (const auto& [name, times] : m_instead) {
            if (times > most) {
                most = times;
                cause.rankedFirstInstead = name;
            }
        }
        return cause;
    }

private:
    DiagnosisStudy::Cause m_cause;
    std::map<std::string, std::size_t> m_instead;
};

void runHealthyCluster(const Incident& incident, DiagnosisStudy& study) {
    const IncidentResult result = runIncident(incident);
    study.falseFindings += result.falseFindings;
    study.nodeHours += result.nodeHours;
    study.all.harmfulAdvice += result.harmfulAdvice;
    if (result.failed() && !study.healthyRunFailure) {
        study.healthyRunFailure = incident;
    }
    if (result.isCriticalFailure()) {
        study.criticalFailures.push_back(incident);
    }
}

/// Runs an incident (a simulated cluster with one injected fault). If the poller could not have
/// noticed the fault, for example because the affected members were reaped before polling started,
/// the run is repeated with other random seeds.
IncidentResult runObservableIncident(Incident incident) {
    constexpr std::uint64_t kOtherSeeds = 1'000'000;
    IncidentResult result = runIncident(incident);
    for (int tries = 0; result.unobservable && tries < 20; ++tries) {
        incident.seed += kOtherSeeds;
        result = runIncident(incident);
    }
    return result;
}

void sortWorstFirst(std::vector<DiagnosisStudy::Cause>& causes) {
    const auto rank = [](const DiagnosisStudy::Cause& item) {
        const DiagnosisScore& score = item.score;
        return std::tuple(score.harmfulAdvice == 0, score.fractionOfIncidents(score.rankedFirst),
                          -score.fractionOfIncidents(score.missed),
                          -score.fractionOfIncidents(score.withFalseFindings));
    };
    std::stable_sort(causes.begin(), causes.end(),
                     [&](const auto& a, const auto& b) { return rank(a) < rank(b); });
}

}  // namespace

void DiagnosisScore::add(const IncidentResult& result) {
    ++incidents;
    rankedFirst += result.rankedFirst ? 1 : 0;
    identified += result.identified ? 1 : 0;
    withFalseFindings += result.falseFindings > 0 ? 1 : 0;
    harmfulAdvice += result.harmfulAdvice;
    missed += result.missed ? 1 : 0;
    seconds += result.seconds;
    correctSeconds += result.correctSeconds;
    affectedSeconds += result.affectedSeconds;
    affectedCorrectSeconds += result.affectedCorrectSeconds;
}

double DiagnosisScore::fractionOfIncidents(std::size_t count) const {
    return incidents == 0 ? 0 : static_cast<double>(count) / static_cast<double>(incidents);
}

DiagnosisStudy runDiagnosisStudy(const DiagnosisStudyOptions& options,
                                 const StudyProgress& progress) {
    DiagnosisStudy study;
    study.options = options;
    const auto causes = options.healthyOnly ? std::vector<CauseCode>{} : measurableCauses(options);
    study.notMeasured = options.healthyOnly ? std::vector<CauseCode>{} : unmeasuredCauses(options);
    std::map<CauseCode, CauseTally> tallies;
    const std::size_t total =
        options.incidentsPerCause > 0
            ? options.incidentsPerCause * std::max<std::size_t>(1, causes.size())
            : options.incidents;
    for (std::size_t i = 0; i < total; ++i) {
        const double done = static_cast<double>(i) / static_cast<double>(total);
        if (options.healthyOnly || (!options.cause && i % kIncidentsPerHealthyRun == 0)) {
            const std::size_t number = options.healthyOnly ? i : i / kIncidentsPerHealthyRun;
            progress(done, "healthy");
            runHealthyCluster({std::nullopt, options.seed + number, options.mode}, study);
        }
        if (causes.empty()) {
            continue;
        }
        const Incident incident{causes[i % causes.size()], options.seed + i / causes.size(),
                                options.mode};
        progress(done, incident.name());
        const IncidentResult result = runObservableIncident(incident);
        tallies[*incident.cause].add(result);
        study.all.add(result);
        if (result.isCriticalFailure()) {
            study.criticalFailures.push_back(result.incident);
        }
    }
    for (const auto& [cause, tally] : tallies) {
        study.byCause.push_back(tally.cause());
    }
    sortWorstFirst(study.byCause);
    return study;
}

}  // namespace swimscope::sim
