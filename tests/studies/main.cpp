// swimscope-study, the developer program for the invariant checks, the chaos test, the diagnosis
// study and the experiments from the papers. See docs/internals/simulator.md.
#include <cstdint>
#include <iostream>
#include <memory>
#include <string>
#include <vector>

#include <CLI/CLI.hpp>

#include "engine/common/base/text_file.h"
#include "engine/simulator/lab/lesson/lesson_reader.h"
#include "engine/simulator/sim/script/script_player.h"
#include "tests/studies/chaos_runner.h"
#include "tests/studies/checks/invariant_listener.h"
#include "tests/studies/diagnosis_report.h"
#include "tests/studies/episode_study.h"
#include "tests/studies/papers/study_report.h"
#include "tests/studies/scenario.h"

using namespace swimscope;

namespace {

constexpr int kExitFailed = 1;
/// Exit status for an invalid option or a write error.
constexpr int kExitError = 2;

struct ChaosOptions {
    std::uint64_t seed = 1;
    std::size_t runs = 1;
};

struct DiagnosisOptions {
    sim::DiagnosisStudyOptions study;
    bool explain = false;
    bool json = false;
};

/// Runs a script and prints the failed assertions and the violated invariants.
int checkScript(const std::string& path) {
    constexpr std::size_t kMaxScriptBytes = 1 << 20;
    const auto text = base::readTextFile(path, kMaxScriptBytes);
    const auto lesson = text ? lab::readLesson(*text) : text.error();
    if (!lesson) {
        std::cerr << "swimscope-study: " << lesson.error().phrase().english() << '\n';
        return kExitError;
    }
    sim::Cluster cluster(lesson->script.cluster);
    sim::InvariantListener invariants(cluster);
    sim::ScriptPlayer player(cluster, lesson->script);
    cluster.runFor(lesson->script.duration);
    player.finish();
    std::vector<std::string> problems = invariants.finish();
    for (const base::Phrase& failure : player.failures()) {
        problems.push_back(failure.english());
    }
    for (const std::string& problem : problems) {
        std::cout << problem << '\n';
    }
    std::cout << problems.size() << " failed, hash " << std::hex << cluster.traceHash() << '\n';
    return problems.empty() ? 0 : kExitFailed;
}

void printChaosFailure(const sim::ChaosResult& result) {
    for (const std::string& problem : result.problems) {
        std::cout << "seed " << result.seed << " failed: " << problem << '\n';
    }
    for (const std::string& line : result.scriptLines) {
        std::cout << "    " << line << '\n';
    }
    std::cout << "to reproduce: " << result.reproCommand() << std::endl;
}

int runChaos(const ChaosOptions& options) {
    std::uint64_t hash = 0;
    std::size_t failed = 0;
    for (std::size_t i = 0; i < options.runs; ++i) {
        const sim::ChaosResult result = sim::ChaosRunner(options.seed + i).run();
        hash = hash * 31 + result.hash;
        if (!result.ok()) {
            ++failed;
            printChaosFailure(result);
        }
    }
    std::cout << "seeds " << options.seed << " to " << options.seed + options.runs - 1 << ": "
              << failed << " failed, hash " << std::hex << hash << '\n';
    return failed == 0 ? 0 : kExitFailed;
}

int explainIncidents(const sim::DiagnosisStudyOptions& options) {
    bool failed = false;
    sim::Incident incident = options.first;
    for (std::size_t i = 0; i < options.incidents && std::cout; ++i, ++incident.seed) {
        std::vector<std::string> transcript;
        const sim::IncidentResult result = sim::runIncident(incident, &transcript);
        std::cout << sim::incidentText(result, transcript) << std::flush;
        failed = failed || result.failed();
    }
    return failed ? kExitFailed : 0;
}

/// Returns a callback that prints the progress in steps of 10%.
sim::StudyProgress makeProgressPrinter() {
    return [reportedTenths = 0](double fraction, const std::string&) mutable {
        if (const int tenths = static_cast<int>(fraction * 10); tenths > reportedTenths) {
            reportedTenths = tenths;
            std::cerr << tenths * 10 << "% done\n";
        }
    };
}

int scoreDiagnosis(const DiagnosisOptions& options) {
    const sim::DiagnosisStudy study = sim::runDiagnosisStudy(options.study, makeProgressPrinter());
    std::cout << (options.json ? sim::diagnosisJson(study) : sim::diagnosisText(study));
    return study.hasPassed() ? 0 : kExitFailed;
}

int runDiagnosis(const DiagnosisOptions& options) {
    return options.explain ? explainIncidents(options.study) : scoreDiagnosis(options);
}

CLI::App* addChaosCommand(CLI::App& app, ChaosOptions& options) {
    CLI::App* command = app.add_subcommand(
        "chaos", "Inject random faults, heal them and check that the cluster converges");
    command->add_option("--seed", options.seed, "Set the first seed (default: 1)");
    command->add_option("--runs", options.runs, "Run this many consecutive seeds (default: 1)")
        ->check(CLI::PositiveNumber);
    return command;
}

/// Adds a command that runs an experiment from a paper as soon as the arguments are parsed.
void addPaperCommand(CLI::App& app, const char* name, const char* description,
                     sim::StudyResult (*run)(const sim::StudyOptions&, const sim::StudyProgress&)) {
    const auto options = std::make_shared<sim::StudyOptions>();
    CLI::App* command = app.add_subcommand(name, description);
    command->add_option("--seed", options->seed, "Set the random seed (default: 1)");
    command->add_flag("--quick", options->quick, "Run a reduced version that finishes in seconds");
    command->callback(
        [options, run] { std::cout << sim::studyText(run(*options, makeProgressPrinter())); });
}

void selectCause(const std::string& name, sim::Incident& incident) {
    const sim::Scenario* scenario = sim::findScenario(name);
    if (incident.isAblation && (scenario == nullptr || !scenario->producesSymptom)) {
        throw CLI::ValidationError("Invalid --cause: expected a cause that produces a symptom");
    }
    if (scenario == nullptr && name != sim::kHealthy) {
        throw CLI::ValidationError("Invalid --cause: expected the name of a scenario or healthy");
    }
    incident.scenario = name;
}

void selectMode(const std::string& name, sim::Incident& incident) {
    const auto mode = events::parseAccessMode(name);
    if (!mode) {
        throw CLI::ValidationError("Invalid --mode: expected observe-tcp, observe or join");
    }
    incident.mode = *mode;
}

void addDiagnosisOptions(CLI::App* command, DiagnosisOptions& options) {
    sim::DiagnosisStudyOptions& study = options.study;
    command->add_option("--seed", study.first.seed, "Set the first seed (default: 1)");
    command->add_option("--max-nodes", study.first.maxNodes,
                        "Limit the cluster size, unless a scenario needs more nodes (default: 60)");
    const CLI::Option* incidents = command->add_option(
        "--incidents", study.incidents,
        "Run this many incidents, cycling through the causes (default: 400, or 1 with --explain)");
    command->add_option("--per-cause", study.incidentsPerCause,
                        "Run this many incidents per cause instead of --incidents");
    CLI::Option* cause = command->add_option_function<std::string>(
        "--cause", [&study](const std::string& name) { selectCause(name, study.first); },
        "Simulate only this scenario, such as dead or two-faults; use healthy for no fault");
    command->add_option_function<std::string>(
        "--mode", [&study](const std::string& name) { selectMode(name, study.first); },
        "Select observe-tcp, observe or join (default: observe)");
    command
        ->add_flag("--explain", options.explain,
                   "Print a timeline of the faults and findings of each incident")
        ->needs(cause);
    command->add_flag("--late", study.first.isLate,
                      "Start each session 20, 60 or 300 seconds after the fault");
    command->add_flag("--json", options.json, "Print the scores as one JSON object");
    command->callback([&options, incidents] {
        if (options.explain && incidents->empty()) {
            options.study.incidents = 1;
        }
    });
}

CLI::App* addEpisodesCommand(CLI::App& app, sim::EpisodeStudyOptions& options) {
    CLI::App* command = app.add_subcommand(
        "episodes", "Score the record of faults that occur three times and then end");
    std::vector<std::string> names;
    for (const sim::Scenario& scenario : sim::repeatableScenarios()) {
        names.push_back(scenario.name);
    }
    command->add_option("--seed", options.first.seed, "Set the first seed (default: 1)");
    command->add_option("--max-nodes", options.first.maxNodes,
                        "Limit the cluster size, unless a scenario needs more nodes (default: 60)");
    command->add_option("--per-cause", options.incidentsPerCause,
                        "Run this many incidents per cause (default: 5)");
    command->add_option("--cause", options.first.scenario, "Simulate only this scenario")
        ->check(CLI::IsMember(names));
    command->add_option_function<std::string>(
        "--mode", [&options](const std::string& name) { selectMode(name, options.first); },
        "Select observe-tcp, observe or join (default: observe)");
    command->add_flag("--explain", options.explain,
                      "Print a timeline of the faults and findings of each incident");
    return command;
}

}  // namespace

int main(int argc, char** argv) {
    CLI::App app("Test the protocol and the diagnosis in simulation.");
    app.require_subcommand(1);
    std::string script;
    CLI::App* check = app.add_subcommand(
        "check", "Run a script and check its assertions and the protocol invariants");
    check->add_option("script", script, "Read the script from this file")->required();
    ChaosOptions chaosOptions;
    DiagnosisOptions diagnosisOptions;
    const CLI::App* chaos = addChaosCommand(app, chaosOptions);
    CLI::App* diagnosis =
        app.add_subcommand("diagnosis", "Score the diagnosis on simulated incidents");
    addDiagnosisOptions(diagnosis, diagnosisOptions);
    DiagnosisOptions ablationOptions;
    ablationOptions.study.first.isAblation = true;
    CLI::App* ablation = app.add_subcommand(
        "ablation", "Score the diagnosis with the rule for the injected cause disabled");
    addDiagnosisOptions(ablation, ablationOptions);
    sim::EpisodeStudyOptions episodeOptions;
    const CLI::App* episodes = addEpisodesCommand(app, episodeOptions);
    addPaperCommand(app, "swim", "Measure the detection time and load, as in the SWIM paper",
                    sim::runSwimStudy);
    addPaperCommand(app, "dissemination", "Compare the spread of an update with the model",
                    sim::runDisseminationStudy);
    addPaperCommand(app, "lifeguard", "Count false positives, as in the Lifeguard paper",
                    sim::runLifeguardStudy);
    try {
        app.parse(argc, argv);
    } catch (const CLI::ParseError& error) {
        return app.exit(error) == 0 ? 0 : kExitError;
    }
    int status = 0;
    if (check->parsed()) {
        status = checkScript(script);
    } else if (chaos->parsed()) {
        status = runChaos(chaosOptions);
    } else if (diagnosis->parsed()) {
        status = runDiagnosis(diagnosisOptions);
    } else if (ablation->parsed()) {
        status = runDiagnosis(ablationOptions);
    } else if (episodes->parsed()) {
        status = sim::runEpisodeStudy(episodeOptions, std::cout) ? 0 : kExitFailed;
    }
    if (!std::cout.flush()) {
        std::cerr << "swimscope-study: Cannot write output\n";
        return kExitError;
    }
    return status;
}
