#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include <malloc.h>
#include <sys/signalfd.h>
#include <unistd.h>

#include "engine/cli/commands/lab_program.h"
#include "engine/cli/commands/node_program.h"
#include "engine/cli/commands/poll_program.h"
#include "engine/cli/options/lab_options.h"
#include "engine/cli/options/node_options.h"
#include "engine/cli/options/poll_options.h"
#include "engine/cli/options/subcommands.h"
#include "engine/cli/simulation/simulate_options.h"
#include "engine/cli/simulation/simulate_program.h"
#include "engine/cli/simulation/study_options.h"
#include "engine/cli/simulation/study_program.h"
#include "engine/cli/terminal/wake_up.h"

using namespace swimscope;

namespace {

/// Blocks the termination signals and returns a signalfd for them. Call this before starting any
/// thread, so that all threads inherit the mask.
int createSignalFd() {
    sigset_t set;
    sigemptyset(&set);
    sigaddset(&set, SIGINT);
    sigaddset(&set, SIGTERM);
    // Leave gracefully when the terminal closes, unless SIGHUP is ignored, as under nohup.
    struct sigaction hangup {};
    if (sigaction(SIGHUP, nullptr, &hangup) == 0 && hangup.sa_handler != SIG_IGN) {
        sigaddset(&set, SIGHUP);
    }
    pthread_sigmask(SIG_BLOCK, &set, nullptr);
    std::signal(SIGPIPE, SIG_IGN);
    return cli::checkSystemCall(signalfd(-1, &set, SFD_CLOEXEC), "signalfd");
}

using Arguments = std::vector<std::string>;

std::optional<std::string> readKeysFromEnvironment() {
    const char* keys = std::getenv("SWIMSCOPE_KEYS");
    return keys == nullptr ? std::nullopt : std::optional<std::string>(keys);
}

/// Prints the help, version or error text from a parser and returns its exit code.
template <typename Parsed>
int printParseResult(const Parsed& parsed) {
    std::fputs(parsed.output.c_str(), stdout);
    std::fputs(parsed.error.c_str(), stderr);
    return parsed.exitCode;
}

cli::Stdio makeStdio() {
    cli::Stdio stdio;
    stdio.signals = createSignalFd();
    return stdio;
}

/// Runs `program`. If a system call fails, prints the reason and returns `failure`.
template <typename Program>
int runCatchingSystemErrors(int failure, Program program) {
    try {
        return program();
    } catch (const std::system_error& error) {
        std::fprintf(stderr, "swimscope-node: Cannot run: %s\n", error.what());
        return failure;
    }
}

int runSimulateSubcommand(Arguments arguments) {
    const auto parsed = cli::parseSimulateOptions(std::move(arguments));
    return parsed.options ? cli::runSimulation(*parsed.options, STDOUT_FILENO, STDERR_FILENO)
                          : printParseResult(parsed);
}

int runStudySubcommand(Arguments arguments) {
    const auto parsed = cli::parseStudyCommand(std::move(arguments));
    return parsed.command ? cli::runStudy(*parsed.command, STDOUT_FILENO, STDERR_FILENO)
                          : printParseResult(parsed);
}

int runLabSubcommand(Arguments arguments) {
    auto parsed = cli::parseLabOptions(std::move(arguments), readKeysFromEnvironment());
    return parsed.options
               ? runCatchingSystemErrors(
                     EXIT_FAILURE,
                     [&] { return cli::runLab(*std::move(parsed.options), makeStdio()); })
               : printParseResult(parsed);
}

template <cli::PollSubcommand kSubcommand>
int runPollSubcommand(Arguments arguments) {
    auto parsed =
        cli::parsePollOptions(kSubcommand, std::move(arguments), readKeysFromEnvironment());
    // Exit with 3 if a system call fails. Exit code 1 would mean that the cluster was polled and
    // has findings.
    constexpr int kExitUnreachable = 3;
    return parsed.options
               ? runCatchingSystemErrors(kExitUnreachable,
                                         [&] { return cli::runPoll(*parsed.options, makeStdio()); })
               : printParseResult(parsed);
}

/// Threshold in bytes for malloc to use mmap and to trim the heap.
constexpr int kLargeBlock = 16 << 20;

int runNodeCommand(Arguments arguments) {
#ifdef M_ARENA_MAX
    // Limit malloc to one arena. The additional per-thread arenas grow only one page at a time,
    // which is slow. They also bring no benefit here, because one thread makes nearly all
    // allocations.
    mallopt(M_ARENA_MAX, 1);
    // Keep large blocks on the heap, so that memory from decoding a large member list is reused.
    // The program trims the heap itself.
    mallopt(M_MMAP_THRESHOLD, kLargeBlock);
    mallopt(M_TRIM_THRESHOLD, kLargeBlock);
#endif
    auto parsed = cli::parseNodeOptions(std::move(arguments), readKeysFromEnvironment());
    return parsed.options
               ? runCatchingSystemErrors(EXIT_FAILURE,
                                         [&] { return cli::runNode(*parsed.options, makeStdio()); })
               : printParseResult(parsed);
}

/// Entry points in the order of kSubcommands.
constexpr std::array<int (*)(Arguments), cli::kSubcommands.size()> kPrograms{
    runPollSubcommand<cli::PollSubcommand::Members>,
    runPollSubcommand<cli::PollSubcommand::Status>,
    runPollSubcommand<cli::PollSubcommand::Connectivity>,
    runPollSubcommand<cli::PollSubcommand::Doctor>,
    runLabSubcommand,
    runSimulateSubcommand,
    runStudySubcommand,
};

}  // namespace

int main(int argc, char** argv) {
    for (std::size_t i = 0; i < kPrograms.size(); ++i) {
        if (argc > 1 && std::string_view(argv[1]) == cli::kSubcommands[i].name) {
            return kPrograms[i]({argv + 2, argv + argc});
        }
    }
    return runNodeCommand({argv + 1, argv + argc});
}
