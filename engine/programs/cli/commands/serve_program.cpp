#include "engine/programs/cli/commands/serve_program.h"

#include <csignal>
#include <cstdlib>
#include <optional>
#include <utility>

#include <asio/signal_set.hpp>

#include "engine/common/base/format.h"
#include "engine/common/base/redactor.h"
#include "engine/common/platform/allocator.h"
#include "engine/common/platform/terminal.h"
#include "engine/common/platform/unix_socket.h"
#include "engine/programs/cli/commands/subcommands.h"
#include "engine/programs/cli/output/wall_time.h"
#include "engine/programs/cli/terminal/async_stream.h"
#include "engine/programs/options/cli_wording.h"
#include "engine/programs/options/parser.h"
#include "engine/programs/service/resource_check.h"
#include "engine/programs/service/service.h"

namespace swimscope::cli {

namespace {

/// Amount of pending log output, in bytes, beyond which lines are dropped.
constexpr std::size_t kMaxServiceLogBacklog = 1 << 20;
constexpr std::size_t kMaxServiceLogLine = 2048;
/// Maximum time that the exit waits for a stuck reader of the log.
constexpr base::Duration kServiceLogFlushTimeout = std::chrono::seconds(1);

/// Connects the service to signals and to standard output.
class ServeProgram {
public:
    explicit ServeProgram(const Stdio& stdio)
        : m_stdio(stdio),
          m_isJournal(std::getenv("JOURNAL_STREAM") && !platform::isTerminal(stdio.output)),
          m_signals(m_loop.context(), SIGINT, SIGTERM, SIGHUP),
          m_output(m_loop, stdio.output, [this] { stopIfFinished(); }) {
        // Monitoring continues if the reader of the log exits.
        std::signal(SIGPIPE, SIG_IGN);
    }

    int run(const std::string& configPath, const service::Config& config) {
        m_service.emplace(
            m_loop, configPath,
            [this](logging::Level level, const std::string& text) { writeLog(level, text); });
        if (const base::Status started = m_service->start(config); !started) {
            printError(m_stdio.errors, started.error().text);
            return EXIT_FAILURE;
        }
        platform::notifyServiceReady();
        awaitSignal();
        m_loop.run();
        return EXIT_SUCCESS;
    }

private:
    void awaitSignal() {
        m_signals.async_wait([this](const asio::error_code&, int signal) {
            if (signal == SIGHUP) {
                m_service->reload();
                awaitSignal();
                return;
            }
            m_service.reset();
            m_loop.after(kServiceLogFlushTimeout, [this] { m_loop.stop(); });
            stopIfFinished();
        });
    }

    void stopIfFinished() {
        if (!m_service && m_output.pending() == 0) {
            m_loop.stop();
        }
    }

    void writeLog(logging::Level level, const std::string& text) {
        // The journal adds the time, and takes the priority from the prefix; see sd-daemon(3).
        constexpr const char* kPriorities[] = {"<7>", "<6>", "<4>", "<3>"};
        const std::string prefix =
            m_isJournal
                ? kPriorities[static_cast<std::size_t>(level)]
                : base::formatTime(std::chrono::system_clock::now(), base::TimeStyle::Iso) + " ";
        if (m_output.pending() < kMaxServiceLogBacklog) {
            const std::string line = base::printable(base::maskKnownKeys(text));
            m_output.write(prefix + base::truncateText(line, kMaxServiceLogLine) + "\n");
        }
    }

    const Stdio m_stdio;
    const bool m_isJournal;
    net::Loop m_loop;
    asio::signal_set m_signals;
    AsyncStream m_output;
    std::optional<service::Service> m_service;
};

int reportResourceCheck(const service::Config& config, const Stdio& stdio) {
    const auto inUse = service::checkResources(config);
    if (!inUse) {
        printError(stdio.errors, inUse.error().text);
        return EXIT_FAILURE;
    }
    std::string text = "The configuration is valid.\n";
    for (const std::string& address : *inUse) {
        text += base::printable(address) +
                " is in use. A reload works, but a new service cannot start.\n";
    }
    return exitCodeAfterWrite(writeText(stdio.output, text), stdio.errors, EXIT_SUCCESS);
}

}  // namespace

options::Parsed<ServeOptions> parseServeOptions(options::Arguments arguments) {
    CLI::App app(kServe.description, kServe.programName());
    ServeOptions options;
    app.add_option("--config", options.configPath, "Read the configuration from this TOML file")
        ->type_name("FILE")
        ->required();
    app.add_flag("--check", options.checkOnly,
                 "Check the configuration, key files, addresses and folders, then exit");
    app.footer(
        "Observes each configured cluster without joining it, records its history and prints\n"
        "findings as they begin and resolve. Metrics are at http://127.0.0.1:9946/metrics by\n"
        "default. SIGHUP reloads the configuration. SIGINT and SIGTERM stop the service.\n"
        "\nEach [[cluster]] table in the file needs a name and a list of seeds. The Debian "
        "package\n"
        "installs a commented example as /etc/swimscope/swimscope.toml.\n"
        "\nExit status: 0 success, 1 system error, 2 invalid arguments or configuration.");
    const options::CommandHelp help{
        .examples = {"--config /etc/swimscope/swimscope.toml", "--config swimscope.toml --check"},
        .commonOptions = {"--config", "--check", "--verbose", "--log-file"}};
    return options::parse(app, help, std::move(arguments), options, [] {});
}

int runServe(const ServeOptions& options, const Stdio& stdio) {
    base::setRewordings(options::selectRewordings(options::makeServiceVocabulary()));
    const auto config = service::loadConfig(options.configPath);
    if (!config) {
        printError(stdio.errors, config.error().text);
        return options::kExitUsage;
    }
    if (options.checkOnly) {
        return reportResourceCheck(*config, stdio);
    }
    // Compressing a history segment briefly needs several megabytes.
    platform::releaseLargeBlocksOnFree();
    return ServeProgram(stdio).run(options.configPath, *config);
}

}  // namespace swimscope::cli
