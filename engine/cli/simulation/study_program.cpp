#include "engine/cli/simulation/study_program.h"

#include <fstream>
#include <string>

#include "engine/cli/simulation/study_report.h"
#include "engine/cli/terminal/progress_bar.h"
#include "engine/cli/terminal/write_text.h"

namespace swimscope::cli {

namespace {

sim::StudyResult runExperiment(const StudyCommand& command, const sim::StudyProgress& progress) {
    switch (command.kind) {
        case StudyCommand::Kind::Swim:
            return runSwimStudy(command.options, progress);
        case StudyCommand::Kind::Spread:
            return runDisseminationStudy(command.options, progress);
        case StudyCommand::Kind::Lifeguard:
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

}  // namespace

int runStudy(const StudyCommand& command, int output, int errors) {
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
