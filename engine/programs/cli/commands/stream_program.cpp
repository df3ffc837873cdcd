#include "engine/programs/cli/commands/stream_program.h"

#include <csignal>
#include <cstdlib>

#include <asio/signal_set.hpp>

#include "engine/common/platform/process.h"
#include "engine/common/platform/terminal.h"
#include "engine/monitor/session/remote/stream_server.h"
#include "engine/programs/cli/commands/subcommands.h"
#include "engine/programs/options/parser.h"

namespace swimscope::cli {

options::Parsed<StreamOptions> parseStreamOptions(options::Arguments arguments) {
    CLI::App app(kStream.description, kStream.programName());
    app.footer(
        "The option --via starts this command on the remote host. It exchanges a binary protocol\n"
        "over standard input and output. At the end of the input, it leaves the cluster and "
        "exits.");
    StreamOptions options;
    return options::parse(app, {}, std::move(arguments), options, [] {});
}

int runStream(const StreamOptions&, const Stdio& stdio) {
    if (platform::isTerminal(stdio.input) || platform::isTerminal(stdio.output)) {
        printError(stdio.errors,
                   "Cannot stream to a terminal. Use this command through --via, without the -t "
                   "option of ssh, kubectl or docker.");
        return EXIT_FAILURE;
    }
    std::signal(SIGPIPE, SIG_IGN);
    net::Loop loop;
    asio::signal_set signals(loop.context());
    for (const int signal : platform::terminationSignals()) {
        signals.add(signal);
    }
    int exitCode = EXIT_SUCCESS;
    // The original descriptors stay open until the exit, which the client waits for.
    session::remote::StreamServer server(loop, platform::duplicate(stdio.input),
                                         platform::duplicate(stdio.output),
                                         [&](const base::Phrase& error) {
                                             if (!error.empty()) {
                                                 printError(stdio.errors, error.english());
                                                 exitCode = EXIT_FAILURE;
                                             }
                                             loop.stop();
                                         });
    signals.async_wait([&server](const asio::error_code&, int) { server.finish(); });
    loop.run();
    return exitCode;
}

}  // namespace swimscope::cli
