#include "engine/cli/simulation/study_options.h"

#include <algorithm>
#include <map>
#include <utility>

#include <CLI/CLI.hpp>

#include "engine/base/result.h"
#include "engine/cli/options/subcommands.h"
#include "engine/cli/options/usage_error.h"

namespace swimscope::cli {

namespace {

const std::map<std::string, StudyCommand::Kind> kKinds = {
    {"swim", StudyCommand::Kind::Swim},
    {"dissemination", StudyCommand::Kind::Spread},
    {"lifeguard", StudyCommand::Kind::Lifeguard},
    {"diagnosis", StudyCommand::Kind::Diagnosis}};

/// Raw values of the options that apply only to the diagnosis study.
struct RawDiagnosisOptions {
    std::size_t incidents = 0;
    std::size_t each = 0;
    std::string cause;
    std::string mode;
    bool explain = false;
    bool learn = false;

    bool isAnySet() const {
        return incidents + each > 0 || !cause.empty() || !mode.empty() || explain || learn;
    }
};

void declareDiagnosisOptions(CLI::App& app, RawDiagnosisOptions& raw) {
    app.add_option("--incidents", raw.incidents,
                   "Run this many incidents, cycling through the causes (diagnosis only)")
        ->type_name("N");
    app.add_option("--per-cause", raw.each,
                   "Run this many incidents per cause instead of --incidents (diagnosis only)")
        ->type_name("N");
    app.add_option("--cause", raw.cause,
                   "Simulate only this cause, such as dead or partition; use healthy for no fault "
                   "(diagnosis only)")
        ->type_name("CAUSE");
    app.add_option("--mode", raw.mode,
                   "Select the mode for the diagnosis study (default: observe-tcp)")
        ->type_name("observe-tcp|observe|join");
    app.add_flag("--explain", raw.explain,
                 "Print a timeline of the faults and findings of each incident (diagnosis only)");
    app.add_flag(
        "--train", raw.learn,
        "Print the table of symptom counts per cause that the analyzer uses (diagnosis only)");
}

base::Status readDiagnosisOptions(const RawDiagnosisOptions& raw, StudyCommand& command) {
    sim::DiagnosisStudyOptions& options = command.diagnosis;
    options.seed = command.options.seed;
    options.incidentsPerCause = raw.each;
    options.incidents = raw.incidents > 0       ? raw.incidents
                        : raw.explain           ? 1
                        : command.options.quick ? options.incidents / 10
                                                : options.incidents;
    command.explain = raw.explain;
    command.learn = raw.learn;
    options.healthyOnly = raw.cause == "healthy";
    if (!raw.cause.empty() && !options.healthyOnly) {
        options.cause = diagnosis::parseCauseCode(raw.cause);
        if (!options.cause) {
            return base::Error{base::phrase("Unknown finding code \"{0}\"", raw.cause)};
        }
    }
    const auto mode = events::parseAccessMode(raw.mode.empty() ? "observe-tcp" : raw.mode);
    if (!mode) {
        return base::Error{
            base::phrase("Invalid mode \"{0}\": expected observe-tcp, observe or join", raw.mode)};
    }
    options.mode = *mode;
    return {};
}

}  // namespace

ParsedStudyCommand parseStudyCommand(std::vector<std::string> arguments) {
    CLI::App app(kStudy.description, kStudy.programName());
    StudyCommand command;
    std::string kind;
    bool json = false;
    bool csv = false;
    app.add_option("study", kind, "Select the study to run")
        ->type_name("swim|dissemination|lifeguard|diagnosis")
        ->required();
    app.add_option("--seed", command.options.seed, "Set the random seed (default: 1)")
        ->type_name("N");
    app.add_flag("--quick", command.options.quick,
                 "Run a reduced version that finishes in seconds");
    app.add_flag("--json", json, "Print the result as one JSON object");
    app.add_flag("--csv", csv, "Print the tables as CSV");
    app.add_option("--svg", command.svgFile, "Write the charts to this SVG file")
        ->type_name("FILE");
    RawDiagnosisOptions raw;
    declareDiagnosisOptions(app, raw);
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
        return usageError<ParsedStudyCommand>(
            "Invalid study \"" + kind + "\": expected swim, dissemination, lifeguard or diagnosis");
    }
    if (json && csv) {
        return usageError<ParsedStudyCommand>("--json cannot be combined with --csv");
    }
    command.kind = found->second;
    const bool diagnosis = command.kind == StudyCommand::Kind::Diagnosis;
    if (diagnosis ? csv || !command.svgFile.empty() : raw.isAnySet()) {
        return usageError<ParsedStudyCommand>(
            diagnosis ? "the diagnosis study does not support --csv or --svg"
                      : "--incidents, --per-cause, --cause, --mode, --explain and --train apply "
                        "only to the diagnosis study");
    }
    if (const auto status = readDiagnosisOptions(raw, command); !status) {
        return usageError<ParsedStudyCommand>(status.error());
    }
    command.format = json  ? StudyCommand::Format::Json
                     : csv ? StudyCommand::Format::Csv
                           : StudyCommand::Format::Text;
    parsed.command = std::move(command);
    return parsed;
}

}  // namespace swimscope::cli
