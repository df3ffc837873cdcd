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
    CLI::App app(kSimulate.description, kSimulate.programName());
    SimulateOptions options;
    std::string duration;
    app.add_option("--nodes", options.nodes,
                   "Set the number of nodes (default: the script's value, or 50)")
        ->type_name("N");
    app.add_option("--seed", options.seed,
                   "Set the random seed (default: the script's value, or 1)")
        ->type_name("N");
    app.add_option("--script", options.script, "Run a .demo script and check its assertions")
        ->type_name("FILE");
    app.add_option("--replay", options.run, "Replay a saved lab run and verify its trace hash")
        ->type_name("FILE");
    app.add_option("--for", duration,
                   "Run for this much virtual time, such as 500ms, 90s or 5m (default: the "
                   "script's duration, 60s with --converged, otherwise until convergence)")
        ->type_name("TIME");
    app.add_flag("--converged", options.converged, "Start with complete member lists on all nodes");
    app.add_flag("--json", options.json, "Print the result as one JSON object");
    app.footer(
        "The exit status is 1 if an invariant or a script assertion fails, or if a replay differs "
        "from the saved run.");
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
        return usageError<ParsedSimulateOptions>("Invalid --nodes: expected a number from 1 to " +
                                                 std::to_string(sim::kMaxHosts));
    }
    if (!duration.empty()) {
        const auto read = sim::parseScriptDuration(duration);
        if (!read || *read <= base::Duration{}) {
            return usageError<ParsedSimulateOptions>(
                "Invalid --for \"" + duration + "\": expected a duration such as 500ms, 90s or 5m");
        }
        options.duration = *read;
    }
    if (!options.run.empty() && (!options.script.empty() || options.nodes || options.seed ||
                                 options.duration || options.converged)) {
        return usageError<ParsedSimulateOptions>("--replay can be combined only with --json");
    }
    if (!options.script.empty() && options.converged) {
        return usageError<ParsedSimulateOptions>(
            "--converged cannot be combined with --script; use \"start converged\" in the script");
    }
    parsed.options = std::move(options);
    return parsed;
}

}  // namespace swimscope::cli
