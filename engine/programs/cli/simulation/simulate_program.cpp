#include "engine/programs/cli/simulation/simulate_program.h"

#include <algorithm>
#include <cstdio>
#include <string>

#include "engine/common/base/text_file.h"
#include "engine/common/platform/resource_usage.h"
#include "engine/programs/cli/commands/subcommands.h"
#include "engine/programs/cli/simulation/simulate_report.h"
#include "engine/programs/cli/terminal/progress_bar.h"
#include "engine/programs/options/shared_options.h"
#include "engine/simulator/lab/lesson/lesson_check.h"
#include "engine/simulator/lab/lesson/lesson_reader.h"
#include "engine/simulator/lab/lesson/lesson_stage.h"
#include "engine/simulator/lab/limits.h"
#include "engine/simulator/lab/run/saved_run.h"
#include "engine/simulator/sim/limits.h"
#include "engine/simulator/sim/script/script.h"
#include "engine/simulator/sim/script/script_player.h"

namespace swimscope::cli {

namespace {

constexpr int kSlices = 500;
/// Time limit for a simulation that starts with unjoined nodes and has no explicit duration. Such a
/// simulation normally ends when the cluster converges.
constexpr base::Duration kMaxColdStart = std::chrono::minutes(10);

/// Loads the script file, or builds a script from the options if no file is given.
base::Result<lab::Lesson> loadScript(const SimulateOptions& options) {
    if (options.script.empty()) {
        lab::Lesson lesson;
        sim::ClusterOptions& cluster = lesson.script.cluster;
        cluster.nodes = options.nodes.value_or(cluster.nodes);
        cluster.seed = options.seed.value_or(cluster.seed);
        cluster.converged = options.converged;
        return lesson;
    }
    const auto text = base::readTextFile(options.script, lab::kMaxFileBytes);
    if (!text) {
        return text.error();
    }
    auto lesson = lab::readLesson(*text, {options.nodes, options.seed});
    if (!lesson) {
        return base::Error{base::phrase("{0}, {1}", options.script, lesson.error().text)};
    }
    return lesson;
}

void runWithProgress(sim::Cluster& cluster, base::Duration duration, int errors) {
    ProgressBar bar(errors);
    const base::Instant start = cluster.now();
    for (int slice = 1; slice <= kSlices; ++slice) {
        cluster.runUntil(start + duration / kSlices * slice);
        const auto fraction = static_cast<double>(slice) / kSlices;
        char text[64];
        std::snprintf(text, sizeof text, "%.1f of %.1f virtual seconds, %zu of %zu nodes converged",
                      base::toSeconds(cluster.now() - start), base::toSeconds(duration),
                      cluster.convergence().convergedCount(),
                      cluster.convergence().participantCount());
        bar.show(fraction, text);
    }
    cluster.runUntil(start + duration);
}

/// Runs until every node has started and lists all other nodes.
void runUntilConverged(sim::Cluster& cluster, int errors) {
    ProgressBar bar(errors);
    const auto agreed = [&cluster] {
        return cluster.convergence().participantCount() == cluster.size() &&
               cluster.convergence().isConverged();
    };
    const base::Instant start = cluster.now();
    while (cluster.now() < start + kMaxColdStart &&
           !cluster.runUntil(agreed, std::chrono::seconds(1))) {
        char text[64];
        std::snprintf(text, sizeof text, "%.0f virtual seconds, %zu of %zu nodes converged",
                      base::toSeconds(cluster.now() - start),
                      cluster.convergence().convergedCount(), cluster.size());
        bar.show(static_cast<double>(cluster.convergence().convergedCount()) /
                     static_cast<double>(cluster.size()),
                 text);
    }
}

int runScript(const SimulateOptions& options, int output, int errors) {
    auto lesson = loadScript(options);
    if (!lesson) {
        printError(errors, lesson.error().phrase().english());
        return 2;
    }
    sim::Script& script = lesson->script;
    script.duration = options.duration.value_or(script.duration);
    const double cpuBefore = platform::cpuSeconds();
    sim::Cluster cluster(script.cluster);
    sim::ScriptPlayer player(cluster, script);
    if (options.duration || options.converged || !options.script.empty()) {
        runWithProgress(cluster, script.duration, errors);
    } else {
        runUntilConverged(cluster, errors);
    }
    player.finish();
    SimulationResult result = collectResult(cluster);
    result.cpuSeconds = platform::cpuSeconds() - cpuBefore;
    result.peakBytes = platform::peakMemoryBytes();
    result.problems = base::english(player.failures());
    if (const auto staged = lab::stageLesson(*lesson); !staged && result.problems.empty()) {
        result.problems.push_back(staged.error().phrase().english());
    }
    if (result.problems.empty()) {
        result.problems = base::english(lab::findLessonMistakes(*lesson));
    }
    return exitCodeAfterWrite(
        writeText(output, options.json ? resultJson(result) : resultText(result)), errors,
        result.problems.empty() ? 0 : 1);
}

base::Result<lab::SavedRun> loadSavedRun(const std::string& path) {
    const auto text = base::readTextFile(path, lab::kMaxFileBytes);
    if (!text) {
        return text.error();
    }
    auto run = lab::readRun(*text);
    if (!run) {
        return base::Error{base::phrase("{0}, {1}", path, run.error().text)};
    }
    return run;
}

/// Replays a saved run and compares the hash of its event trace with the saved one, to verify that
/// both runs are identical.
int replay(const SimulateOptions& options, int output, int errors) {
    const auto saved = loadSavedRun(options.run);
    if (!saved) {
        printError(errors, saved.error().phrase().english());
        return 2;
    }
    const double cpuBefore = platform::cpuSeconds();
    lab::Run run(saved->lesson, saved->protocol, saved->actions);
    ProgressBar bar(errors);
    const double total = std::max(base::toSeconds(saved->end.time_since_epoch()), 1e-9);
    constexpr std::uint64_t kEventsPerUpdate = 20'000;
    while (!run.advance(saved->end, kEventsPerUpdate)) {
        const double now = base::toSeconds(run.now().time_since_epoch());
        char text[48];
        std::snprintf(text, sizeof text, "%.1f of %.1f virtual seconds", now, total);
        bar.show(now / total, text);
    }
    bar.finish();
    SimulationResult result = collectResult(run.cluster());
    result.cpuSeconds = platform::cpuSeconds() - cpuBefore;
    result.peakBytes = platform::peakMemoryBytes();
    result.problems = base::english(run.problems());
    const bool same = result.hash == saved->hash;
    if (!same) {
        result.problems.push_back("the replay differs from the saved run (saved trace hash: " +
                                  hashText(saved->hash) + ")");
    }
    std::string text = options.json ? resultJson(result) : resultText(result);
    if (same && !options.json) {
        text += "The replay matches the saved run.\n";
    }
    return exitCodeAfterWrite(writeText(output, text), errors, result.problems.empty() ? 0 : 1);
}

}  // namespace

options::Parsed<SimulateOptions> parseSimulateOptions(options::Arguments arguments) {
    CLI::App app(kSimulate.description, kSimulate.programName());
    SimulateOptions options;
    app.add_option("--nodes", options.nodes,
                   "Set the number of nodes (default: the script's value, or 50)")
        ->type_name("N");
    app.add_option("--seed", options.seed,
                   "Set the random seed (default: 1, unless a script sets it)")
        ->type_name("N");
    app.add_option("--script", options.script,
                   "Load the cluster setup and faults from a .demo script")
        ->type_name("FILE");
    app.add_option("--replay", options.run, "Replay a saved lab run and verify its trace hash")
        ->type_name("FILE");
    options::addDuration(
        app, "--for", options.duration,
        "Run for this much virtual time, such as 500ms, 90s or 5m (default: the script's duration, "
        "60s with --converged, otherwise until convergence)");
    app.add_flag("--converged", options.converged, "Start with complete member lists on all nodes");
    options::addJson(app, options.json);
    app.footer(
        "The exit status is 1 if a script assertion fails or a replay differs from the saved run.");
    const options::CommandHelp help{.examples = {"--nodes 100 --seed 7", "--script partition.demo"},
                                    .commonOptions = {"--nodes", "--seed", "--script", "--replay",
                                                      "--for", "--converged", "--json"}};
    return options::parse(app, help, std::move(arguments), options, [&] {
        options::checkRange("--nodes", double(options.nodes.value_or(1)), 1, sim::kMaxHosts);
        options::rejectCombination(app, "--replay",
                                   {"--script", "--nodes", "--seed", "--for", "--converged"});
        if (!options.script.empty() && options.converged) {
            options::reject(
                "Cannot combine --converged with --script; use \"start converged\" in the script");
        }
    });
}

int runSimulation(const SimulateOptions& options, const Stdio& stdio) {
    return options.run.empty() ? runScript(options, stdio.output, stdio.errors)
                               : replay(options, stdio.output, stdio.errors);
}

}  // namespace swimscope::cli
