#include "engine/cli/simulation/study_program.h"

#include <fstream>
#include <string>

#include "engine/cli/simulation/diagnosis_report.h"
#include "engine/cli/simulation/study_report.h"
#include "engine/cli/terminal/progress_bar.h"
#include "engine/cli/terminal/write_text.h"
#include "engine/sim/studies/scenario.h"

namespace swimscope::cli {

namespace {

sim::StudyResult runExperiment(const StudyCommand& command, const sim::StudyProgress& progress) {
    switch (command.kind) {
        case StudyCommand::Kind::Swim:
            return runSwimStudy(command.options, progress);
        case StudyCommand::Kind::Spread:
            return runDisseminationStudy(command.options, progress);
        case StudyCommand::Kind::Lifeguard:
        case StudyCommand::Kind::Diagnosis:
            break;
    }
    return runLifeguardStudy(command.options, progress);
}

/// Returns the approximate duration of the full study on one core of a typical machine.
const char* typicalDuration(StudyCommand::Kind kind) {
    switch (kind) {
        case StudyCommand::Kind::Swim:
            return "about a minute";
        case StudyCommand::Kind::Spread:
            return "about 30 seconds";
        case StudyCommand::Kind::Lifeguard:
        case StudyCommand::Kind::Diagnosis:
            break;
    }
    return "about 6 minutes";
}

std::string formatResult(const sim::StudyResult& result, StudyCommand::Format format) {
    switch (format) {
        case StudyCommand::Format::Json:
            return studyJson(result);
        case StudyCommand::Format::Csv:
            return studyCsv(result);
        case StudyCommand::Format::Text:
            break;
    }
    return studyText(result);
}

int printIncidentTranscripts(const sim::DiagnosisStudyOptions& options, int output) {
    bool failed = false;
    for (std::size_t i = 0; i < options.incidents; ++i) {
        std::vector<std::string> transcript;
        const sim::IncidentResult result =
            sim::runIncident({options.cause, options.seed + i, options.mode}, &transcript);
        writeText(output, incidentText(result, transcript));
        failed = failed || result.failed();
    }
    return failed ? 1 : 0;
}

int learnLikelihoods(const sim::DiagnosisStudyOptions& options, int output, int errors) {
    ProgressBar bar(errors);
    std::vector<sim::SymptomCounts> counts;
    for (const sim::Scenario& scenario : sim::scenarios()) {
        if (!options.cause || scenario.cause == *options.cause) {
            bar.show(double(counts.size()) / double(sim::scenarios().size()),
                     std::string(causeName(scenario.cause)));
            counts.push_back(sim::countSymptoms(scenario.cause));
        }
    }
    bar.finish();
    return exitCodeAfterWrite(writeText(output, likelihoodTable(counts)), errors, 0);
}

/// Returns 1 if the diagnosis gave harmful advice or reported a faulty cluster as healthy.
int runDiagnosisCommand(const StudyCommand& command, int output, int errors) {
    if (command.explain) {
        return printIncidentTranscripts(command.diagnosis, output);
    }
    if (command.learn) {
        return learnLikelihoods(command.diagnosis, output, errors);
    }
    ProgressBar bar(errors);
    const sim::DiagnosisStudy study = runDiagnosisStudy(
        command.diagnosis,
        [&bar](double fraction, const std::string& message) { bar.show(fraction, message); });
    bar.finish();
    const int writeError =
        writeText(output, command.format == StudyCommand::Format::Json ? diagnosisJson(study)
                                                                       : diagnosisText(study));
    return exitCodeAfterWrite(writeError, errors,
                              study.all.harmfulAdvice + study.all.missed > 0 ? 1 : 0);
}

}  // namespace

int runStudy(const StudyCommand& command, int output, int errors) {
    if (command.kind == StudyCommand::Kind::Diagnosis) {
        return runDiagnosisCommand(command, output, errors);
    }
    std::ofstream svg;
    if (!command.svgFile.empty()) {
        // Open the file first, so that an invalid path fails before the long study runs.
        svg.open(command.svgFile, std::ios::binary);
        if (!svg) {
            writeText(errors, "swimscope-node: cannot write " + command.svgFile + "\n");
            return 2;
        }
    }
    if (!command.options.quick) {
        writeText(errors, std::string("This study takes ") + typicalDuration(command.kind) +
                              ". Use --quick for a reduced version that finishes in seconds.\n");
    }
    ProgressBar bar(errors);
    const sim::StudyResult result = runExperiment(
        command,
        [&bar](double fraction, const std::string& message) { bar.show(fraction, message); });
    bar.finish();
    const int writeError = writeText(output, formatResult(result, command.format));
    if (svg.is_open()) {
        svg << studySvg(result);
        svg.close();
        if (!svg) {
            writeText(errors, "swimscope-node: cannot write " + command.svgFile + "\n");
            return 1;
        }
    }
    return exitCodeAfterWrite(writeError, errors, 0);
}

}  // namespace swimscope::cli
