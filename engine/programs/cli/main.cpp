#include <algorithm>
#include <array>
#include <cstdlib>
#include <string>
#include <system_error>
#include <utility>

#include "engine/products/products.h"
#include "engine/programs/cli/commands/node_program.h"
#include "engine/programs/cli/commands/poll_program.h"
#include "engine/programs/cli/commands/recording_program.h"
#include "engine/programs/cli/commands/send_program.h"
#include "engine/programs/cli/commands/serve_program.h"
#include "engine/programs/cli/commands/stream_program.h"
#include "engine/programs/cli/commands/subcommands.h"
#include "engine/programs/cli/simulation/simulate_program.h"

using namespace swimscope;

namespace {

using options::Arguments;
using options::readEnvironmentKeys;

/// Runs `program` with the parsed options. If a system call fails, prints the reason and returns
/// `failure`.
template <typename Options, typename Program>
int run(options::Parsed<Options> parsed, Program program, int failure = EXIT_FAILURE) {
    const cli::Stdio stdio;
    try {
        if (!parsed.options) {
            return parsed.print();
        }
        return program(*std::move(parsed.options), stdio);
    } catch (const std::system_error& error) {
        cli::printError(stdio.errors, std::string("Cannot run: ") + error.what());
        return failure;
    }
}

template <cli::PollSubcommand kSubcommand>
int runPollSubcommand(Arguments arguments) {
    // Exit code 1 would mean that the cluster was polled and has findings.
    return run(cli::parsePollOptions(kSubcommand, std::move(arguments), readEnvironmentKeys()),
               cli::runPoll, cli::kExitUnreachable);
}

int runJoinSubcommand(Arguments arguments) {
    return run(cli::parseJoinOptions(std::move(arguments), readEnvironmentKeys()), cli::runNode);
}

int runSendSubcommand(Arguments arguments) {
    return run(cli::parseSendOptions(std::move(arguments), readEnvironmentKeys()), cli::runSend,
               cli::kExitUnreachable);
}

int runServeSubcommand(Arguments arguments) {
    return run(cli::parseServeOptions(std::move(arguments)), cli::runServe);
}

int runReplaySubcommand(Arguments arguments) {
    return run(cli::parseReplayOptions(std::move(arguments), readEnvironmentKeys()),
               cli::runReplay);
}

int runReportSubcommand(Arguments arguments) {
    return run(cli::parseReportOptions(std::move(arguments)), cli::runReport);
}

int runSimulateSubcommand(Arguments arguments) {
    return run(cli::parseSimulateOptions(std::move(arguments)), cli::runSimulation);
}

int runStreamSubcommand(Arguments arguments) {
    return run(cli::parseStreamOptions(std::move(arguments)), cli::runStream);
}

struct EntryPoint {
    cli::Subcommand subcommand;
    int (*run)(Arguments);
};

constexpr auto kEntryPoints = std::to_array<EntryPoint>({
    {cli::kMembers, runPollSubcommand<cli::PollSubcommand::Members>},
    {cli::kStatus, runPollSubcommand<cli::PollSubcommand::Status>},
    {cli::kConnectivity, runPollSubcommand<cli::PollSubcommand::Connectivity>},
    {cli::kDoctor, runPollSubcommand<cli::PollSubcommand::Doctor>},
    {cli::kJoin, runJoinSubcommand},
    {cli::kSend, runSendSubcommand},
    {cli::kServe, runServeSubcommand},
    {cli::kReplay, runReplaySubcommand},
    {cli::kReport, runReportSubcommand},
    {cli::kSimulate, runSimulateSubcommand},
    {cli::kStream, runStreamSubcommand},
});
static_assert(kEntryPoints.size() == cli::kSubcommands.size() + 1, "Only stream is not listed");

bool isVerbosityOption(const std::string& argument) {
    return argument == "-v" || argument == "-vv" || argument == "--verbose";
}

/// Removes the subcommand from `arguments` and returns its entry point, or null if there is no
/// subcommand. Only verbosity options may precede a subcommand.
const EntryPoint* takeSubcommand(Arguments& arguments) {
    const auto name = std::ranges::find_if_not(arguments, isVerbosityOption);
    if (name == arguments.end()) {
        return nullptr;
    }
    for (const EntryPoint& entryPoint : kEntryPoints) {
        if (*name == entryPoint.subcommand.name) {
            arguments.erase(name);
            return &entryPoint;
        }
    }
    return nullptr;
}

}  // namespace

int main(int argc, char** argv) {
    diagnosis::useProducts(products::all);
    Arguments arguments(argv + 1, argv + argc);
    if (arguments.empty() || arguments == Arguments{"help"}) {
        return options::EarlyExit{EXIT_SUCCESS, cli::formatProgramOverview(), {}}.print();
    }
    if (arguments.front() == "help") {
        // "help COMMAND" is an alias for "COMMAND --help".
        arguments.erase(arguments.begin());
        arguments.emplace_back("--help");
    }
    if (const EntryPoint* entryPoint = takeSubcommand(arguments)) {
        return entryPoint->run(std::move(arguments));
    }
    return run(cli::parseNodeOptions(arguments, readEnvironmentKeys()), cli::runNode);
}
