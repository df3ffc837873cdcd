#include "engine/cli/options/lab_options.h"

#include <algorithm>
#include <array>
#include <utility>

#include <CLI/CLI.hpp>

#include "engine/cli/options/key_options.h"
#include "engine/cli/options/subcommands.h"
#include "engine/cli/options/usage_error.h"

namespace swimscope::cli {

namespace {

/// Raw option values as parsed by CLI11.
struct RawLabOptions {
    session::KeySources keys;
    std::string timing = "lan";
    std::vector<std::string> options;
};

void declareLabOptions(CLI::App& app, LabProgramOptions& options, RawLabOptions& raw) {
    session::LabSettings& settings = options.settings;
    app.add_option("--nodes", settings.nodes,
                   "Set the number of nodes (default: 50, or 10 with --live)")
        ->type_name("N");
    app.add_option("--seed", settings.seed, "Set the random seed of a simulation (default: 1)")
        ->type_name("N");
    app.add_option("--timing", raw.timing, "Select the timing preset (default: lan)")
        ->type_name("lan|wan|local");
    app.add_option("--option", raw.options,
                   "Set a node option by its script name, such as suspicionMult=6 (repeatable)")
        ->type_name("NAME=VALUE")
        ->allow_extra_args(false);
    app.add_option("--script", options.script,
                   "Load the cluster setup and faults from a .demo script")
        ->type_name("FILE");
    app.add_flag("--live", settings.live,
                 "Run in real time on real sockets, so that external nodes can join");
    app.add_option("--bind", settings.bind,
                   "Listen on this local address with --live; any host that can reach it can join "
                   "(default: 127.0.0.1)")
        ->type_name("IP");
    app.add_option("--app", settings.app,
                   "Select the application that the nodes run with --live (default: plain)")
        ->type_name("plain|serf");
    declareKeyOptions(app, raw.keys);
    app.add_option("--label", settings.label, "Set the cluster label");
    app.add_flag("--json", options.json, "Print one JSON object per line");
    app.footer(
        std::string(kKeyPrivacyNote) +
        "\nCommands (read from standard input):\n"
        "  kill NODE, pause NODE, cut NODE NODE, heal, ...  Apply a fault in script syntax\n"
        "  drop ID, delay ID TIME                           Drop or delay a packet in flight\n"
        "  nodes                                            List all nodes\n"
        "  viewpoint NODE|all                               Select the viewpoint node\n"
        "  members, broadcast TEXT, send NODE TEXT, ...     Run a command on the viewpoint node\n"
        "  run, halt, step [N], speed X, undo, redo         Control playback (simulation only)\n"
        "  program python|go|c++                            Print an example node (--live only)\n"
        "  help                                             List the node commands");
}

base::Status readLabTiming(const std::string& word, swim::Timing& timing) {
    constexpr std::array<std::pair<const char*, swim::Timing>, 3> kTimings{
        {{"lan", swim::Timing::Lan}, {"wan", swim::Timing::Wan}, {"local", swim::Timing::Local}}};
    for (const auto& [name, value] : kTimings) {
        if (word == name) {
            timing = value;
            return {};
        }
    }
    return base::Error{
        base::verbatim("Invalid --timing \"" + word + "\": expected lan, wan or local")};
}

base::Status readNodeOptions(const RawLabOptions& raw, session::LabSettings& settings) {
    for (const std::string& option : raw.options) {
        const std::size_t at = option.find('=');
        if (at == 0 || at == std::string::npos) {
            return base::Error{
                base::verbatim("Invalid --option \"" + option + "\": expected NAME=VALUE")};
        }
        settings.options[option.substr(0, at)] = option.substr(at + 1);
    }
    return {};
}

}  // namespace

ParsedLabOptions parseLabOptions(std::vector<std::string> arguments,
                                 const std::optional<std::string>& keysFromEnvironment) {
    CLI::App app(kLab.description, kLab.programName());
    LabProgramOptions options;
    RawLabOptions raw;
    declareLabOptions(app, options, raw);
    ParsedLabOptions parsed;
    try {
        std::reverse(arguments.begin(), arguments.end());
        app.parse(std::move(arguments));
    } catch (const CLI::CallForHelp&) {
        parsed.output = app.help();
        return parsed;
    } catch (const CLI::ParseError& error) {
        return usageError<ParsedLabOptions>(error.what());
    }
    auto keys = session::readKeySources(raw.keys, keysFromEnvironment);
    if (!keys) {
        return usageError<ParsedLabOptions>(keys.error());
    }
    options.settings.keys = *std::move(keys);
    for (const base::Status& status : {readLabTiming(raw.timing, options.settings.timing),
                                       readNodeOptions(raw, options.settings)}) {
        if (!status) {
            return usageError<ParsedLabOptions>(status.error());
        }
    }
    if (const base::Status usable = session::validateLab(options.settings);
        options.script.empty() && !usable) {
        return usageError<ParsedLabOptions>(usable.error());
    }
    parsed.options = std::move(options);
    return parsed;
}

}  // namespace swimscope::cli
