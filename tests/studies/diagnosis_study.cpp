#include "tests/studies/diagnosis_study.h"

#include <algorithm>
#include <map>
#include <tuple>

#include "engine/products/products.h"
#include "tests/studies/scenario.h"

namespace swimscope::sim {

namespace {

using diagnosis::CauseCode;

/// Ratio of incidents to fault-free runs in the study.
constexpr std::size_t kIncidentsPerHealthyRun = 10;

bool isSelected(const Incident& settings, const std::string& name) {
    return settings.scenario.empty() || settings.scenario == name;
}

std::vector<std::string> selectScenarios(const Incident& settings) {
    std::vector<std::string> names;
    for (const Scenario& scenario : scenarios()) {
        if (scenario.minMode <= settings.mode && isSelected(settings, scenario.name) &&
            (scenario.producesSymptom || !settings.isAblation) &&
            !(settings.isLate && scenario.whyOnlyEarly)) {
            names.push_back(scenario.name);
        }
    }
    return names;
}

std::vector<CauseCode> unmeasuredCauses(const Incident& settings) {
    std::vector<CauseCode> causes;
    const auto measured = selectScenarios(settings);
    for (const CauseCode cause : products::all().causes()) {
        if (isSelected(settings, causeName(cause)) &&
            std::ranges::count(measured, causeName(cause)) == 0) {
            causes.push_back(cause);
        }
    }
    return causes;
}

/// Aggregates the incident results of one scenario.
class CauseTally {
public:
    void add(const IncidentResult& result) {
        m_cause.name = result.incident.scenario;
        m_cause.score.add(result);
        if (!result.rankedFirst) {
            ++m_instead[result.rankedFirstInstead];
        }
        if (!result.wrongCause.empty()) {
            ++m_wrongCauses[result.wrongCause];
        }
        if (result.failed() && !m_cause.failure) {
            m_cause.failure = result.incident;
        }
    }
    DiagnosisStudy::Cause cause() const {
        DiagnosisStudy::Cause cause = m_cause;
        cause.rankedFirstInstead = findMostFrequent(m_instead);
        cause.wrongCause = findMostFrequent(m_wrongCauses);
        return cause;
    }

private:
    using Counts = std::map<std::string, std::size_t>;

    static std::string findMostFrequent(const Counts& counts) {
        return counts.empty()
                   ? ""
                   : std::ranges::max_element(counts, {}, &Counts::value_type::second)->first;
    }

    DiagnosisStudy::Cause m_cause;
    Counts m_instead;
    Counts m_wrongCauses;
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
IncidentResult runObservableIncident(Incident incident, DiagnosisStudy& study) {
    constexpr std::uint64_t kOtherSeeds = 1'000'000;
    IncidentResult result = runIncident(incident);
    for (int tries = 0; result.unobservable && tries < 20; ++tries) {
        ++study.unobservableCounts[incident.scenario];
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
    withWrongCause += result.wrongCause.empty() ? 0 : 1;
    withFalseFindings += result.falseFindings > 0 ? 1 : 0;
    harmfulAdvice += result.harmfulAdvice;
    missed += result.missed ? 1 : 0;
    contradictsVerdicts += result.contradictsVerdicts ? 1 : 0;
    singleFaults += result.hasCorrectAccount.has_value() ? 1 : 0;
    correctAccounts += result.hasCorrectAccount == true ? 1 : 0;
    seconds += result.seconds;
    correctSeconds += result.correctSeconds;
    affectedSeconds += result.affectedSeconds;
    affectedCorrectSeconds += result.affectedCorrectSeconds;
    if (result.timeToFinding) {
        timesToFinding.push_back(base::toSeconds(*result.timeToFinding));
    }
    if (result.timeToCause) {
        timesToCause.push_back(base::toSeconds(*result.timeToCause));
    }
}

double DiagnosisScore::fractionOfIncidents(std::size_t count) const {
    return incidents == 0 ? 0 : static_cast<double>(count) / static_cast<double>(incidents);
}

bool DiagnosisStudy::hasPassed() const {
    const bool meetsGoals = all.fractionOfIncidents(all.withWrongCause) <= 0.05 &&
                            all.fractionOfIncidents(all.rankedFirst) >= 0.95;
    return criticalFailures.empty() && (meetsGoals || !options.first.isAblation);
}

DiagnosisStudy runDiagnosisStudy(const DiagnosisStudyOptions& options,
                                 const StudyProgress& progress) {
    DiagnosisStudy study;
    study.options = options;
    const Incident& first = options.first;
    const bool isHealthyOnly = first.scenario == kHealthy;
    const std::vector<std::string> causes = selectScenarios(first);
    study.notMeasured = first.isAblation ? std::vector<CauseCode>{} : unmeasuredCauses(first);
    const auto makeIncident = [&first](const std::string& scenario, std::size_t number) {
        return Incident{scenario,       first.seed + number, first.mode,
                        first.maxNodes, first.isAblation,    first.isLate};
    };
    std::map<std::string, CauseTally> tallies;
    const std::size_t total =
        options.incidentsPerCause > 0
            ? options.incidentsPerCause * std::max<std::size_t>(1, causes.size())
            : options.incidents;
    for (std::size_t i = 0; i < total; ++i) {
        const double done = static_cast<double>(i) / static_cast<double>(total);
        if (isHealthyOnly || (first.scenario.empty() && !first.isAblation && !first.isLate &&
                              i % kIncidentsPerHealthyRun == 0)) {
            progress(done, kHealthy);
            runHealthyCluster(
                makeIncident(kHealthy, isHealthyOnly ? i : i / kIncidentsPerHealthyRun), study);
        }
        if (causes.empty()) {
            continue;
        }
        const Incident incident = makeIncident(causes[i % causes.size()], i / causes.size());
        progress(done, incident.scenario);
        const IncidentResult result = runObservableIncident(incident, study);
        tallies[incident.scenario].add(result);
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
