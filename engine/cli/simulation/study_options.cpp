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
    {"spread", StudyCommand::Kind::Spread},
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

void declareDiagnosis(CLI::App& app, RawDiagnosisOptions& raw) {
    app.add_option("--incidents", raw.incidents, "diagnosis: so many, of every cause in turn")
        ->type_name("N");
    app.add_option("--each", raw.each, "diagnosis: so many of every cause instead")->type_name("N");
    app.add_option("--cause", raw.cause,
                   "diagnosis: only this one, such as dead or split, or quiet for none")
        ->type_name("CAUSE");
    app.add_option("--contact", raw.mode, "diagnosis: what we may send (peek)")
        ->type_name("peek|tap|join");
    app.add_flag("--explain", raw.explain,
                 "diagnosis: what happened and what was said, line by line");
    app.add_flag("--learn", raw.learn,
                 "diagnosis: writes the table that says how likely a cause brings a symptom");
}

base::Status readDiagnosis(const RawDiagnosisOptions& raw, StudyCommand& command) {
    sim::DiagnosisStudyOptions& options = command.diagnosis;
    options.seed = command.options.seed;
    options.incidentsPerCause = raw.each;
    options.incidents = raw.incidents > 0       ? raw.incidents
                        : raw.explain           ? 1
                        : command.options.quick ? options.incidents / 10
                                                : options.incidents;
    command.explain = raw.explain;
    command.learn = raw.learn;
    options.quietOnly = raw.cause == "quiet";
    if (!raw.cause.empty() && !options.quietOnly) {
        options.cause = diagnosis::parseCauseCode(raw.cause);
        if (!options.cause) {
            return base::Error{base::phrase("there is no cause \"{0}\"", raw.cause)};
        }
    }
    const auto mode = events::parseAccessMode(raw.mode.empty() ? "peek" : raw.mode);
    if (!mode) {
        return base::Error{
            base::phrase("there is no contact level \"{0}\"; there are peek, tap, join", raw.mode)};
    }
    options.mode = *mode;
    return {};
}

}  // namespace

ParsedStudyCommand parseStudyCommand(std::vector<std::string> arguments) {
    CLI::App app(kStudy.description, kStudy.program());
    StudyCommand command;
    std::string kind;
    bool json = false;
    bool csv = false;
    app.add_option("study", kind, "Which experiment")
        ->type_name("swim|spread|lifeguard|diagnosis")
        ->required();
    app.add_option("--seed", command.options.seed, "Decides all that chance decides (1)")
        ->type_name("N");
    app.add_flag("--quick", command.options.quick, "Small clusters: the shape, in seconds");
    app.add_flag("--json", json, "Ends with one JSON object on standard output");
    app.add_flag("--csv", csv, "Tables as comma-separated values");
    app.add_option("--svg", command.svgFile, "Draw the charts into this file")->type_name("FILE");
    RawDiagnosisOptions raw;
    declareDiagnosis(app, raw);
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
        return usageError<ParsedStudyCommand>("there is no study \"" + kind +
                                              "\"; there are swim, spread, lifeguard, diagnosis");
    }
    if (json && csv) {
        return usageError<ParsedStudyCommand>("--json and --csv exclude each other");
    }
    command.kind = found->second;
    const bool diagnosis = command.kind == StudyCommand::Kind::Diagnosis;
    if (diagnosis ? csv || !command.svgFile.empty() : raw.isAnySet()) {
        return usageError<ParsedStudyCommand>(
            diagnosis ? "the study \"diagnosis\" has no --csv and no --svg"
                      : "--incidents, --each, --cause, --contact, "
                        "--explain and --learn belong to \"diagnosis\"");
    }
    if (const auto status = readDiagnosis(raw, command); !status) {
        return usageError<ParsedStudyCommand>(status.error());
    }
    command.format = json  ? StudyCommand::Format::Json
                     : csv ? StudyCommand::Format::Csv
                           : StudyCommand::Format::Text;
    parsed.command = std::move(command);
    return parsed;
}

}  // namespace swimscope::cli
