#include "engine/cli/simulation/diagnosis_report.h"

#include <cstdio>

#include "engine/cli/output/json_line.h"
#include "engine/cli/output/text_table.h"

namespace swimscope::cli {

namespace {

using Rows = std::vector<std::vector<std::string>>;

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

std::vector<std::string> scoreCells(const std::string& name, const sim::DiagnosisScore& score) {
    return {name,
            std::to_string(score.incidents),
            formatPercent(score.fractionOfIncidents(score.rankedFirst)),
            formatPercent(score.fractionOfIncidents(score.identified)),
            formatPercent(score.fractionOfIncidents(score.withFalseFindings)),
            std::to_string(score.harmfulAdvice),
            std::to_string(score.missed),
            formatPercent(score.verdictAccuracy()),
            formatPercent(score.affectedNodeAccuracy())};
}

std::string causeTable(const sim::DiagnosisStudy& study) {
    Rows rows{{"cause", "incidents", "ranked first", "identified", "noisy", "harmful", "missed",
               "verdicts", "affected", "confused with"}};
    for (const auto& cause : study.byCause) {
        rows.push_back(scoreCells(std::string(causeName(cause.cause)), cause.score));
        rows.back().push_back(cause.rankedFirstInstead);
    }
    rows.push_back(scoreCells("all", study.all));
    rows.push_back(
        {"target", "", ">= 95 %", ">= 99 %", "<= 5 %", "0", "0", ">= 99.5 %", ">= 95 %"});
    return alignColumns(rows);
}

std::string formatReproCommands(const sim::DiagnosisStudy& study) {
    std::string text;
    for (const auto& cause : study.byCause) {
        text += cause.failure ? "  " + cause.failure->reproCommand() + "\n" : "";
    }
    text += study.healthyRunFailure ? "  " + study.healthyRunFailure->reproCommand() + "\n" : "";
    return text.empty() ? text : "\nTo reproduce a failure (one per cause):\n" + text;
}

std::string joinCauseNames(const std::vector<diagnosis::CauseCode>& causes) {
    std::string text;
    for (const diagnosis::CauseCode cause : causes) {
        text += (text.empty() ? "" : ", ") + std::string(causeName(cause));
    }
    return text;
}

void addScore(JsonLine& line, const sim::DiagnosisScore& score) {
    line.add("incidents", std::uint64_t{score.incidents})
        .add("rankedFirst", score.fractionOfIncidents(score.rankedFirst))
        .add("identified", score.fractionOfIncidents(score.identified))
        .add("noisy", score.fractionOfIncidents(score.withFalseFindings))
        .add("harmfulAdvice", std::uint64_t{score.harmfulAdvice})
        .add("missed", std::uint64_t{score.missed})
        .add("verdictAccuracy", score.verdictAccuracy())
        .add("affectedAccuracy", score.affectedNodeAccuracy());
}

/// Returns the JSON object without its trailing newline.
std::string finishWithoutNewline(JsonLine& line) {
    std::string text = line.finish();
    text.pop_back();
    return text;
}

}  // namespace

std::string diagnosisText(const sim::DiagnosisStudy& study) {
    std::string text = "mode: " + std::string(events::accessModeName(study.options.mode)) +
                       ", first seed: " + std::to_string(study.options.seed) + "\n\n";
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
    return text + formatReproCommands(study);
}

std::string diagnosisJson(const sim::DiagnosisStudy& study) {
    JsonLine line = JsonLine::record();
    line.add("study", "diagnosis").add("mode", events::accessModeName(study.options.mode));
    line.add("seed", std::uint64_t{study.options.seed});
    addScore(line, study.all);
    line.add("falsePerThousandHours", study.falseFindingRate());
    line.add("nodeHours", study.nodeHours);
    std::vector<std::string> missing;
    for (const diagnosis::CauseCode cause : study.notMeasured) {
        missing.emplace_back(causeName(cause));
    }
    line.add("notMeasured", missing);
    std::vector<std::string> criticalFailures;
    for (const sim::Incident& incident : study.criticalFailures) {
        criticalFailures.push_back(incident.reproCommand());
    }
    line.add("criticalFailures", criticalFailures);
    std::string text = finishWithoutNewline(line);
    text.pop_back();
    text += ",\"byCause\":{";
    for (const auto& cause : study.byCause) {
        JsonLine item;
        addScore(item, cause.score);
        text += (&cause == &study.byCause.front() ? "" : ",") + jsonString(causeName(cause.cause)) +
                ":" + finishWithoutNewline(item);
    }
    return text + "}}\n";
}

std::string likelihoodTable(const std::vector<sim::SymptomCounts>& counts) {
    std::string text =
        "// Generated by: swimscope-node study diagnosis --train\n"
        "// Per cause: occurrences of each SymptomKind in kTrainingRuns incidents.\n"
        "// clang-format off\n";
    for (const sim::SymptomCounts& cause : counts) {
        std::string numbers;
        for (const std::uint32_t showed : cause.occurrences) {
            numbers += (numbers.empty() ? "" : ", ") + std::to_string(showed);
        }
        text += "{" + jsonString(causeName(cause.cause)) + ", {" + numbers + "}},\n";
    }
    return text;
}

std::string incidentText(const sim::IncidentResult& result,
                         const std::vector<std::string>& transcript) {
    std::string text = result.incident.name() + ", " + std::to_string(result.members) +
                       " nodes, seed " + std::to_string(result.incident.seed) + "\n\n";
    for (const std::string& line : transcript) {
        text += line + "\n";
    }
    text += "\n";
    if (result.unobservable) {
        text += "The incident left no observable evidence and is not scored.\n";
    } else if (result.incident.cause) {
        text +=
            result.rankedFirst ? "The cause was identified and ranked first.\n"
            : result.identified
                ? "The cause was identified but not ranked first. Top finding: " +
                      result.rankedFirstInstead + ".\n"
                : "The cause was not identified. Top finding: " + result.rankedFirstInstead + ".\n";
    }
    sim::DiagnosisScore score;
    score.add(result);
    return text + "False findings: " + std::to_string(result.falseFindings) +
           ", harmful advice: " + std::to_string(result.harmfulAdvice) +
           ", verdict accuracy: " + formatPercent(score.verdictAccuracy()) +
           ", for affected nodes: " + formatPercent(score.affectedNodeAccuracy()) + "\n";
}

}  // namespace swimscope::cli
