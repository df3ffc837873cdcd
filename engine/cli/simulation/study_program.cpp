#include "engine/cli/simulation/study_program.h"

#include <fstream>
#include <string>

#include "engine/cli/commands/subcommands.h"
#include "engine/cli/simulation/study_report.h"
#include "engine/cli/terminal/progress_bar.h"
#include "engine/command_line/shared_options.h"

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

command_line::Parsed<StudyCommand> parseStudyCommand(command_line::Arguments arguments) {
    CLI::App app(kStudy.description, kStudy.programName());
    StudyCommand command;
    std::optional<std::uint64_t> seed;
    bool json = false;
    bool csv = false;
    command_line::addChoice(
        app, "study", {"swim", "dissemination", "lifeguard"},
        [&command](std::size_t index) { command.kind = static_cast<StudyCommand::Kind>(index); },
        "Select the study to run")
        ->required();
    command_line::addSeed(app, seed);
    app.add_flag("--quick", command.options.quick,
                 "Run a reduced version that finishes in seconds");
    command_line::addJson(app, json);
    app.add_flag("--csv", csv, "Print the tables as CSV");
    app.add_option("--svg", command.svgFile, "Write the charts to this SVG file")
        ->type_name("FILE");
    return command_line::parse(app, std::move(arguments), command, [&] {
        command_line::rejectCombination(app, "--json", {"--csv"});
        command.options.seed = seed.value_or(command.options.seed);
        if (json) {
            command.format = StudyCommand::Format::Json;
        } else if (csv) {
            command.format = StudyCommand::Format::Csv;
        } else {
            command.format = StudyCommand::Format::Text;
        }
    });
}

int runStudy(const StudyCommand& command, const Stdio& stdio) {
    std::ofstream svg;
    if (!command.svgFile.empty()) {
        // Open the file first, so that an invalid path fails before the long study runs.
        svg.open(command.svgFile, std::ios::binary);
        if (!svg) {
            printError(stdio.errors, "cannot write " + command.svgFile);
            return 2;
        }
    }
    if (!command.options.quick) {
        writeText(stdio.errors,
                  std::string("This study takes ") + typicalDuration(command.kind) +
                      ". Use --quick for a reduced version that finishes in seconds.\n");
    }
    ProgressBar bar(stdio.errors);
    const sim::StudyResult result = runExperiment(
        command,
        [&bar](double fraction, const std::string& message) { bar.show(fraction, message); });
    bar.finish();
    const int writeError = writeText(stdio.output, formatResult(result, command.format));
    if (svg.is_open()) {
        svg << studySvg(result);
        svg.close();
        if (!svg) {
            printError(stdio.errors, "cannot write " + command.svgFile);
            return 1;
        }
    }
    return exitCodeAfterWrite(writeError, stdio.errors, 0);
}

}  // namespace swimscope::cli
