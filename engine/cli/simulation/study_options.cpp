#include "engine/cli/simulation/study_options.h"

#include <algorithm>
#include <map>
#include <utility>

#include <CLI/CLI.hpp>

#include "engine/cli/options/subcommands.h"
#include "engine/cli/options/usage_error.h"

namespace swimscope::cli {

namespace {

const std::map<std::string, StudyCommand::Kind> kKinds = {
    {"swim", StudyCommand::Kind::Swim},
    {"dissemination", StudyCommand::Kind::Spread},
    {"lifeguard", StudyCommand::Kind::Lifeguard}};

}  // namespace

ParsedStudyCommand parseStudyCommand(std::vector<std::string> arguments) {
    CLI::App app(kStudy.description, kStudy.programName());
    StudyCommand command;
    std::string kind;
    bool json = false;
    bool csv = false;
    app.add_option("study", kind, "Select the study to run")
        ->type_name("swim|dissemination|lifeguard")
        ->required();
    app.add_option("--seed", command.options.seed, "Set the random seed (default: 1)")
        ->type_name("N");
    app.add_flag("--quick", command.options.quick,
                 "Run a reduced version that finishes in seconds");
    app.add_flag("--json", json, "Print the result as one JSON object");
    app.add_flag("--csv", csv, "Print the tables as CSV");
    app.add_option("--svg", command.svgFile, "Write the charts to this SVG file")
        ->type_name("FILE");
    ParsedStudyCommand parsed;
    try {
        std::reverse(arguments.begin(), arguments.end());
        app.parse(std::move(arguments));
    } catch (const CLI::CallForHelp&) {
        parsed.output = app.help();
        return parsed;
    } catch (const CLI::ParseError& error) {
        return usageError<ParsedStudyCommand>(error.what());
    }
    const auto found = kKinds.find(kind);
    if (found == kKinds.end()) {
        return usageError<ParsedStudyCommand>("Invalid study \"" + kind +
                                              "\": expected swim, dissemination or lifeguard");
    }
    if (json && csv) {
        return usageError<ParsedStudyCommand>("--json cannot be combined with --csv");
    }
    command.kind = found->second;
    command.format = json  ? StudyCommand::Format::Json
                     : csv ? StudyCommand::Format::Csv
                           : StudyCommand::Format::Text;
    parsed.command = std::move(command);
    return parsed;
}

}  // namespace swimscope::cli
