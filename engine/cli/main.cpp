#include <algorithm>
#include <array>
#include <cstdlib>
#include <string>
#include <system_error>
#include <utility>

#include "engine/cli/commands/node_program.h"
#include "engine/cli/commands/poll_program.h"
#include "engine/cli/commands/recording_program.h"
#include "engine/cli/commands/send_program.h"
#include "engine/cli/commands/serve_program.h"
#include "engine/cli/commands/stream_program.h"
#include "engine/cli/commands/subcommands.h"
#include "engine/cli/simulation/simulate_program.h"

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
        return parsed.options ? program(*std::move(parsed.options), stdio) : parsed.print();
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

/// Entry points in the order of kSubcommands.
constexpr std::array<int (*)(Arguments), cli::kSubcommands.size()> kPrograms{
    runPollSubcommand<cli::PollSubcommand::Members>,
    runPollSubcommand<cli::PollSubcommand::Status>,
    runPollSubcommand<cli::PollSubcommand::Connectivity>,
    runPollSubcommand<cli::PollSubcommand::Doctor>,
    [](Arguments arguments) {
        return run(cli::parseSendOptions(std::move(arguments), readEnvironmentKeys()), cli::runSend,
                   cli::kExitUnreachable);
    },
    [](Arguments arguments) {
        return run(cli::parseServeOptions(std::move(arguments)), cli::runServe);
    },
    [](Arguments arguments) {
        return run(cli::parseReplayOptions(std::move(arguments)), cli::runReplay);
    },
    [](Arguments arguments) {
        return run(cli::parseReportOptions(std::move(arguments)), cli::runReport);
    },
    [](Arguments arguments) {
        return run(cli::parseSimulateOptions(std::move(arguments)), cli::runSimulation);
    },
    [](Arguments arguments) {
        return run(cli::parseStreamOptions(std::move(arguments)), cli::runStream);
    },
};

}  // namespace

int main(int argc, char** argv) {
    Arguments arguments(argv + 1, argv + argc);
    // A node without options would open an unencrypted gossip port.
    if (arguments.empty()) {
        arguments = {"--help"};
    } else if (arguments.front() == "help") {
        arguments.erase(arguments.begin());
        arguments.emplace_back("--help");
    }
    const auto command = std::ranges::find_if_not(arguments, [](const std::string& word) {
        return word == "-v" || word == "-vv" || word == "--verbose";
    });
    for (std::size_t i = 0; i < kPrograms.size(); ++i) {
        if (command != arguments.end() && *command == cli::kSubcommands[i].name) {
            arguments.erase(command);
            return kPrograms[i](std::move(arguments));
        }
    }
    return run(cli::parseNodeOptions(arguments, readEnvironmentKeys()), cli::runNode);
}
