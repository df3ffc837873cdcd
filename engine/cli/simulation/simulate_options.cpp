#include "engine/cli/simulation/simulate_options.h"

#include <algorithm>
#include <utility>

#include <CLI/CLI.hpp>

#include "engine/cli/options/subcommands.h"
#include "engine/cli/options/usage_error.h"
#include "engine/sim/limits.h"
#include "engine/sim/script/script_values.h"

namespace swimscope::cli {

ParsedSimulateOptions parseSimulateOptions(std::vector<std::string> arguments) {
    CLI::App app(kSimulate.description, kSimulate.program());
    SimulateOptions options;
    std::string duration;
    app.add_option("--nodes", options.nodes, "How many nodes (50, or as the script says)")
        ->type_name("N");
    app.add_option("--seed", options.seed, "Decides all that chance decides (1)")->type_name("N");
    app.add_option("--script", options.script, "A .demo file: what happens when, and claims")
        ->type_name("FILE");
    app.add_option("--run", options.run, "A saved run of the lab: does it come out the same?")
        ->type_name("FILE");
    app.add_option("--for", duration,
                   "Virtual time, such as 90s, 500ms, 5m (as the script says; a cold start runs "
                   "until all agree; else 60s)")
        ->type_name("TIME");
    app.add_flag("--converged", options.converged, "All nodes know all from the start");
    app.add_flag("--json", options.json, "Ends with one JSON object on standard output");
    app.add_flag("--adversary", options.adversary,
                 "Faults drawn from the seed, then healing and a demand for agreement");
    app.add_option("--runs", options.runs, "With --adversary: so many seeds in a row (1)")
        ->type_name("N");
    app.footer(
        "Exit status 1: an invariant or a claim of the script failed, or a saved run came out "
        "differently.");
    ParsedSimulateOptions parsed;
    try {
        std::reverse(arguments.begin(), arguments.end());
        app.parse(std::move(arguments));
    } catch (const CLI::CallForHelp&) {
        parsed.output = app.help();
        return parsed;
    } catch (const CLI::ParseError& error) {
        return usageError<ParsedSimulateOptions>(error.what());
    }
    if (options.nodes && (*options.nodes < 1 || *options.nodes > sim::kMaxHosts)) {
        return usageError<ParsedSimulateOptions>("--nodes must be 1 to " +
                                                 std::to_string(sim::kMaxHosts));
    }
    if (!duration.empty()) {
        const auto read = sim::readDuration(duration);
        if (!read || *read <= base::Duration{}) {
            return usageError<ParsedSimulateOptions>(
                "--for wants a time such as 90s, 500ms or 5m, \"" + duration + "\" is not");
        }
        options.duration = *read;
    }
    if (options.adversary &&
        (!options.script.empty() || options.nodes || options.duration || options.converged)) {
        return usageError<ParsedSimulateOptions>(
            "--adversary takes --seed, --runs and --json only");
    }
    if (!options.run.empty() && (!options.script.empty() || options.nodes || options.seed ||
                                 options.duration || options.converged || options.adversary)) {
        return usageError<ParsedSimulateOptions>(
            "a saved run says itself what happens: --run takes --json only");
    }
    if (!options.script.empty() && options.converged) {
        return usageError<ParsedSimulateOptions>(
            "a script says itself how its cluster starts: --converged is too much");
    }
    if (options.runs < 1 || (options.runs > 1 && !options.adversary)) {
        return usageError<ParsedSimulateOptions>(
            "--runs is a number from 1 on, and goes with --adversary");
    }
    parsed.options = std::move(options);
    return parsed;
}

}  // namespace swimscope::cli
