#include "tests/studies/diagnosis_report.h"

#include <algorithm>
#include <cmath>
#include <cstdio>

#include <nlohmann/json.hpp>

#include "tests/studies/scenario.h"

namespace swimscope::sim {

namespace {

using Json = nlohmann::ordered_json;
using Rows = std::vector<std::vector<std::string>>;

/// Formats ASCII cells as a table. The first row must have a cell in every column.
std::string formatTable(const Rows& rows) {
    std::vector<std::size_t> widths(rows.front().size());
    for (const auto& row : rows) {
        for (std::size_t i = 0; i < row.size(); ++i) {
            widths[i] = std::max(widths[i], row[i].size());
        }
    }
    std::string text;
    for (const auto& row : rows) {
        for (std::size_t i = 0; i < row.size(); ++i) {
            text += row[i] + std::string(widths[i] - row[i].size() + 2, ' ');
        }
        text.erase(text.find_last_not_of(' ') + 1);
        text += '\n';
    }
    return text;
}

std::string formatPercent(double fraction) {
    char text[32];
    std::snprintf(text, sizeof text, "%.1f %%", 100 * fraction);
    return text;
}

std::string formatNumber(double value) {
    char text[32];
    std::snprintf(text, sizeof text, "%.1f", value);
    return text;
}

/// Returns the nearest-rank percentile, or nullopt without values.
std::optional<double> findPercentile(std::vector<double> values, std::size_t percent) {
    std::ranges::sort(values);
    return values.empty() ? std::nullopt
                          : std::optional(values[(values.size() * percent + 99) / 100 - 1]);
}

std::string formatTimes(const std::vector<double>& seconds) {
    const auto format = [&seconds](std::size_t percent) {
        return std::to_string(std::lround(*findPercentile(seconds, percent)));
    };
    return seconds.empty() ? "-" : format(50) + " / " + format(95) + " s";
}

Json timesJson(const std::vector<double>& seconds) {
    return seconds.empty() ? Json()
                           : Json{{"median", *findPercentile(seconds, 50)},
                                  {"p95", *findPercentile(seconds, 95)}};
}

std::vector<std::string> scoreCells(const DiagnosisStudy::Cause& cause, bool isAblation) {
    const DiagnosisScore& score = cause.score;
    std::vector<std::string> cells{cause.name,
                                   std::to_string(score.incidents),
                                   formatPercent(score.fractionOfIncidents(score.rankedFirst)),
                                   formatPercent(score.fractionOfIncidents(score.withWrongCause)),
                                   std::to_string(score.harmfulAdvice),
                                   std::to_string(score.missed),
                                   formatTimes(score.timesToFinding)};
    if (!isAblation) {
        cells.insert(
            cells.end(),
            {formatTimes(score.timesToCause), formatPercent(score.accountAccuracy()),
             formatPercent(score.fractionOfIncidents(score.withFalseFindings)),
             formatPercent(score.verdictAccuracy()), formatPercent(score.affectedNodeAccuracy())});
    }
    cells.insert(cells.end(), {cause.rankedFirstInstead, cause.wrongCause});
    return cells;
}

std::string causeTable(const DiagnosisStudy& study) {
    const bool isAblation = study.options.first.isAblation;
    Rows rows{{"cause", "incidents", isAblation ? "symptom" : "ranked first", "wrong cause",
               "harmful", "missed", "to finding"}};
    std::vector<std::string> targets{"target", "", ">= 95 %", "<= 5 %", "0", "0"};
    if (!isAblation) {
        rows.front().insert(rows.front().end(),
                            {"to cause", "account", "noisy", "verdicts", "affected"});
        targets.insert(targets.end(), {"", "", ">= 95 %", "<= 5 %", ">= 99.5 %", ">= 95 %"});
    }
    rows.front().insert(rows.front().end(), {"first instead", "stated wrongly"});
    for (const auto& cause : study.byCause) {
        rows.push_back(scoreCells(cause, isAblation));
    }
    rows.push_back(scoreCells({"all", study.all, {}, {}, {}}, isAblation));
    rows.push_back(std::move(targets));
    return formatTable(rows) + "\nTimes are the median and the 95th percentile.\n";
}

std::string formatReproCommands(const DiagnosisStudy& study) {
    std::string text;
    for (const auto& cause : study.byCause) {
        text += cause.failure ? "  " + cause.failure->reproCommand() + "\n" : "";
    }
    text += study.healthyRunFailure ? "  " + study.healthyRunFailure->reproCommand() + "\n" : "";
    return text.empty() ? text : "\nTo reproduce a failure (one per cause):\n" + text;
}

std::string formatMissingEvidence(const DiagnosisStudy& study) {
    std::string text;
    for (const auto& [name, count] : study.unobservableCounts) {
        text += "  " + name + ": " + std::to_string(count) +
                " incidents were drawn again, because no seed led to the nodes on both sides\n";
    }
    for (const Scenario& scenario : scenarios()) {
        if (study.options.first.isLate && scenario.whyOnlyEarly) {
            text += "  " + scenario.name + ": " + scenario.whyOnlyEarly + "\n";
        }
    }
    return text.empty() ? text : "\nwithout evidence:\n" + text;
}

std::string joinCauseNames(const std::vector<diagnosis::CauseCode>& causes) {
    std::string text;
    for (const diagnosis::CauseCode cause : causes) {
        text += (text.empty() ? "" : ", ") + std::string(causeName(cause));
    }
    return text;
}

Json scoreJson(const DiagnosisScore& score) {
    return {{"incidents", score.incidents},
            {"rankedFirst", score.fractionOfIncidents(score.rankedFirst)},
            {"identified", score.fractionOfIncidents(score.timesToCause.size())},
            {"wrongCause", score.fractionOfIncidents(score.withWrongCause)},
            {"secondsToFinding", timesJson(score.timesToFinding)},
            {"secondsToCause", timesJson(score.timesToCause)},
            {"account", score.accountAccuracy()},
            {"noisy", score.fractionOfIncidents(score.withFalseFindings)},
            {"harmfulAdvice", score.harmfulAdvice},
            {"missed", score.missed},
            {"contradictsVerdicts", score.contradictsVerdicts},
            {"verdictAccuracy", score.verdictAccuracy()},
            {"affectedNodeAccuracy", score.affectedNodeAccuracy()}};
}

}  // namespace

std::string diagnosisText(const DiagnosisStudy& study) {
    std::string text = "mode: " + std::string(events::accessModeName(study.options.first.mode)) +
                       ", first seed: " + std::to_string(study.options.first.seed) + "\n\n";
    if (!study.byCause.empty()) {
        text += causeTable(study);
    }
    if (study.nodeHours > 0) {
        text += "\nhealthy clusters: " + formatNumber(study.falseFindingRate()) +
                " false findings per 1,000 node-hours (target: <= 1), measured over " +
                formatNumber(study.nodeHours) + " node-hours\n";
    }
    if (!study.notMeasured.empty()) {
        text += "\nnot measured in this mode: " + joinCauseNames(study.notMeasured) + "\n";
    }
    return text + formatMissingEvidence(study) + formatReproCommands(study);
}

std::string diagnosisJson(const DiagnosisStudy& study) {
    Json json{{"mode", events::accessModeName(study.options.first.mode)},
              {"seed", study.options.first.seed},
              {"falseFindingRate", study.falseFindingRate()},
              {"nodeHours", study.nodeHours},
              {"notMeasured", Json::array()},
              {"criticalFailures", Json::array()},
              {"byCause", Json::object()}};
    json.update(scoreJson(study.all));
    for (const diagnosis::CauseCode cause : study.notMeasured) {
        json["notMeasured"].push_back(causeName(cause));
    }
    for (const Incident& incident : study.criticalFailures) {
        json["criticalFailures"].push_back(incident.reproCommand());
    }
    for (const auto& cause : study.byCause) {
        json["byCause"][cause.name] = scoreJson(cause.score);
    }
    return json.dump() + "\n";
}

std::string incidentText(const IncidentResult& result, const std::vector<std::string>& transcript) {
    std::string text = result.incident.scenario + ", " + std::to_string(result.members) +
                       " nodes, seed " + std::to_string(result.incident.seed) + "\n\n";
    for (const std::string& line : transcript) {
        text += line + "\n";
    }
    text += "\n";
    if (result.unobservable) {
        text += "The incident left no observable evidence and is not scored.\n";
    } else if (result.incident.scenario != kHealthy) {
        text +=
            result.rankedFirst
                ? "The diagnosis was correct.\n"
                : "The diagnosis was incorrect. Top finding: " + result.rankedFirstInstead + ".\n";
    }
    text +=
        result.wrongCause.empty() ? "" : "A wrong cause was stated: " + result.wrongCause + ".\n";
    DiagnosisScore score;
    score.add(result);
    return text + "False findings: " + std::to_string(result.falseFindings) +
           ", harmful advice: " + std::to_string(result.harmfulAdvice) +
           ", verdict accuracy: " + formatPercent(score.verdictAccuracy()) +
           ", for affected nodes: " + formatPercent(score.affectedNodeAccuracy()) + "\n";
}

}  // namespace swimscope::sim
