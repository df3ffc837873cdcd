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

void declareLab(CLI::App& app, LabProgramOptions& options, RawLabOptions& raw) {
    session::LabSettings& settings = options.settings;
    app.add_option("--nodes", settings.nodes, "How many nodes (50; live 10)")->type_name("N");
    app.add_option("--seed", settings.seed, "Decides all that chance decides in a simulation (1)")
        ->type_name("N");
    app.add_option("--timing", raw.timing, "Intervals and timeouts (lan)")
        ->type_name("lan|wan|local");
    app.add_option("--option", raw.options, "Of every node, as scripts name them; repeatable")
        ->type_name("NAME=VALUE")
        ->allow_extra_args(false);
    app.add_option("--script", options.script, "A .demo file instead")->type_name("FILE");
    app.add_flag("--live", settings.live,
                 "Real loopback sockets in real time, which other programs can join");
    app.add_option("--bind", settings.bind,
                   "Live: an address of this computer; all in its network can join (127.0.0.1)")
        ->type_name("IP");
    app.add_option("--dialect", settings.app, "Live: what the nodes speak (plain)")
        ->type_name("plain|serf");
    declareKeys(app, raw.keys);
    app.add_option("--label", settings.label, "Cluster label");
    app.add_flag("--json", options.json, "One JSON object a line on standard output");
    app.footer(
        std::string(kKeyPrivacyNote) +
        "Commands are read from standard input: faults as in scripts (kill n-0003, pause n-0003,\n"
        "cut n-0001 n-0002, heal ...), drop and delay of a message by its number, view NODE|all,\n"
        "nodes, and in a simulation run, halt, step [N], speed X, undo, redo; in a live lab "
        "program\n"
        "python|go|c++ for the text of one that joins it; else what the node at the viewpoint can\n"
        "do (members, broadcast TEXT, send NODE TEXT ...); help lists it.");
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
        base::verbatim("there is no timing \"" + word + "\"; the timings are lan, wan and local")};
}

base::Status readNodeOptions(const RawLabOptions& raw, session::LabSettings& settings) {
    for (const std::string& option : raw.options) {
        const std::size_t at = option.find('=');
        if (at == 0 || at == std::string::npos) {
            return base::Error{
                base::verbatim("--option wants NAME=VALUE, \"" + option + "\" is not")};
        }
        settings.options[option.substr(0, at)] = option.substr(at + 1);
    }
    return {};
}

}  // namespace

ParsedLabOptions parseLabOptions(std::vector<std::string> arguments,
                                 const std::optional<std::string>& keysFromEnvironment) {
    CLI::App app(kLab.description, kLab.program());
    LabProgramOptions options;
    RawLabOptions raw;
    declareLab(app, options, raw);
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
