#include "engine/programs/cli/commands/node_program.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "engine/common/platform/terminal.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/session/settings/settings.h"
#include "engine/programs/cli/commands/poll_program.h"
#include "engine/programs/cli/commands/script_gate.h"
#include "engine/programs/cli/commands/subcommands.h"
#include "engine/programs/cli/output/feed_printer.h"
#include "engine/programs/cli/output/feed_text.h"
#include "engine/programs/cli/output/message_selector.h"
#include "engine/programs/cli/output/shown_notices.h"
#include "engine/programs/cli/terminal/approval_prompt.h"
#include "engine/programs/cli/terminal/event_loop.h"
#include "engine/programs/cli/terminal/join_prompt.h"
#include "engine/programs/cli/terminal/packet_printer.h"
#include "engine/programs/options/field_options.h"
#include "engine/programs/options/shared_options.h"
#include "engine/programs/options/usage_error.h"

namespace swimscope::cli {

namespace {

/// Returns the values of `--app` for a node in the form "auto|plain|serf".
std::string formatJoinableApplications() {
    std::string text(diagnosis::kDetectApplication);
    for (const diagnosis::Product* product : diagnosis::knownProducts().listApplications()) {
        if (product->traits().join.isUseful) {
            text.append("|").append(product->traits().id);
        }
    }
    return text;
}

/// Must exceed the time that the session needs for a graceful shutdown.
constexpr std::chrono::seconds kLeaveTimeout{8};
/// Maximum time that a command from a script waits for the join or for earlier results.
constexpr std::chrono::seconds kScriptWait{15};
constexpr std::chrono::seconds kSchemaCheckInterval{1};
/// The risks themselves are printed with the connection state.
constexpr const char* kRisksNotAccepted =
    "Cannot join: the risks were not accepted. Add the command \"accept\" to the script.";

/// Prints the commands and examples between the usage line and the options.
class NodeHelpFormatter : public CLI::Formatter {
public:
    std::string make_usage(const CLI::App*, std::string) const override {
        return formatProgramUsage() +
               "\nWith node options but no command, the program runs a node.\n";
    }
};

[[noreturn]] void rejectUnknownArgument(const CLI::App& app, const std::string& argument) {
    if (argument.starts_with('-')) {
        options::reject(options::formatUnknownOption(app, argument));
    }
    options::reject(formatCommandError(argument));
}

/// Runs the local node with a terminal or pipes as its console.
class NodeProgram {
public:
    NodeProgram(const NodeProgramOptions& options, const Stdio& stdio)
        : m_json(options.json),
          m_stdio(stdio),
          m_loop(stdio, m_json),
          m_packets(m_loop, options.printsPackets, m_json),
          m_printer({.json = m_json,
                     .style = detectTextStyle(stdio.output, options.schema.schema),
                     .hasConsole = true}),
          m_schema(options.schema),
          m_selector(options.messageFilter),
          m_approvals(m_loop, stdio, [this](const std::string& error) { abandon(error); }),
          m_joinPrompt(m_loop, stdio) {
        if (!m_json && m_loop.isInteractive() && platform::isTerminal(stdio.output)) {
            m_console.emplace();
        }
    }

    int run(const session::LiveSettings& settings);

private:
    /// Reads the schema again whenever a file has changed. After an error, the types remain.
    void watchSchema(const session::LiveSettings& settings);
    void handleLine(const std::string& text);
    void execute(ConsoleLine line);
    bool mustWait(const ConsoleLine& line) const {
        return m_loop.isInteractive() ? m_gate.mustThrottle(line) : m_gate.mustWait(line);
    }
    void resumeScript();
    /// Sets the exit code of a script that has ended with `quit`, and prints the reason of a
    /// failure.
    void concludeScript();
    void recordFailure(const std::string& reason);
    std::vector<std::string> listNodeNames() const;
    /// Stops reading a terminal while the --via command may read a password from it.
    void yieldTerminal(bool isConnecting);
    void quit();
    /// Ends a run whose session could not start.
    void abandon(const std::string& error);
    void handle(const events::FeedRecord& record);
    void handleConnection(const events::FeedRecord& record, const events::ConnectionState& state);
    void handleEnd(const events::FeedRecord& record, const base::Phrase& reason);
    void print(const events::FeedRecord& record);

    const bool m_json;
    const Stdio m_stdio;
    EventLoop m_loop;
    PacketPrinter m_packets;
    std::unique_ptr<session::Session> m_session;
    FeedPrinter m_printer;
    payload::LoadedSchema m_schema;
    MessageSelector m_selector;
    ApprovalPrompt m_approvals;
    JoinPrompt m_joinPrompt;
    /// Empty for scripts and logs.
    std::optional<ShownNotices> m_console;
    ScriptGate m_gate;
    /// The command that waits for the gate, its text, and the time at which it runs regardless.
    std::optional<ConsoleLine> m_waiting;
    std::string m_waitingText;
    base::Instant m_waitDeadline{};
    bool m_hasStarted = false;
    /// True if a command of the script has reached that deadline.
    bool m_hasGivenUp = false;
    /// The reason why the first failed command failed. Empty if none has.
    std::string m_firstFailure;
    /// The last state of a join through seeds that has not succeeded yet.
    std::optional<events::ConnectionState> m_joinObstacle;
    /// The cause and the advice from the latest check of a seed. Empty if that check has passed.
    base::Phrase m_seedFailure;
    bool m_awaitsConsent = false;
    int m_exitCode = 0;
    /// True while there is a local node that has not left yet.
    bool m_mustLeave = true;
    /// ID of the leave that precedes the exit.
    std::optional<swim::CommandId> m_quitId;
};

int NodeProgram::run(const session::LiveSettings& settings) {
    auto session = session::startLive(settings, [this] { m_loop.wake(); }, m_packets.makeContext());
    if (!session) {
        printError(m_stdio.errors, session.error().phrase().english());
        return 1;
    }
    m_session = *std::move(session);
    if (!settings.seeds.empty() || settings.kube()) {
        m_joinObstacle.emplace().kind = events::ConnectionState::Kind::Connecting;
    }
    m_loop.enablePrompt([this] { return listNodeNames(); });
    yieldTerminal(settings.hasExternalEngine());
    if (m_schema.schema) {
        watchSchema(settings);
    }
    const int error =
        m_loop.run(*m_session, {[this](const auto& record) { handle(record); },
                                [this](const auto& line) { handleLine(line); }, [this] { quit(); },
                                [this] { return m_waiting.has_value(); }});
    writeText(m_stdio.errors, m_selector.summarize());
    return exitCodeAfterWrite(error, m_stdio.errors, m_exitCode);
}

void NodeProgram::watchSchema(const session::LiveSettings& settings) {
    m_loop.after(kSchemaCheckInterval, [this, &settings] { watchSchema(settings); });
    if (!m_schema.isOutdated()) {
        return;
    }
    payload::LoadedSchema loaded = payload::loadSchema(settings.protoPaths, settings.protoTypes);
    if (const base::Phrase error = loaded.firstError(); !error.empty()) {
        m_loop.printError(error.english());
        loaded.schema = m_schema.schema;
    }
    m_schema = std::move(loaded);
    m_printer.setSchema(m_schema.schema);
}

void NodeProgram::handleLine(const std::string& text) {
    auto line = parseConsoleLine(text, m_schema.schema);
    if (!line) {
        recordFailure(line.error().text);
        m_loop.printInputError(line.error().text);
        return;
    }
    if (m_console && std::holds_alternative<HelpRequest>(*line)) {
        m_loop.printWrapped(formatHelp(std::get<HelpRequest>(*line)));
        return;
    }
    if (!mustWait(*line)) {
        execute(*std::move(line));
        return;
    }
    m_waiting = *std::move(line);
    m_waitingText = text;
    m_waitDeadline = m_loop.now() + kScriptWait;
    m_loop.after(kScriptWait, [this] { resumeScript(); });
}

std::vector<std::string> NodeProgram::listNodeNames() const {
    std::vector<std::string> names;
    for (const diagnosis::MemberStatus& member : m_printer.status().members) {
        names.emplace_back(member.name());
    }
    return names;
}

void NodeProgram::resumeScript() {
    if (m_waiting && m_loop.now() >= m_waitDeadline) {
        m_gate.giveUp();
        m_hasGivenUp = true;
    }
    if (m_waiting && !mustWait(*m_waiting)) {
        m_loop.wake();
        // Parsing again gives now() the time of the send.
        const ConsoleLine waited = *std::exchange(m_waiting, std::nullopt);
        execute(parseConsoleLine(m_waitingText, m_schema.schema).value_or(waited));
    }
}

void NodeProgram::yieldTerminal(bool isConnecting) {
    if (m_loop.isInteractive()) {
        m_loop.setInputPaused(isConnecting);
    }
}

void NodeProgram::execute(ConsoleLine line) {
    if (const auto* command = std::get_if<session::SessionCommand>(&line)) {
        m_gate.recordSubmission(m_session->submit(*command), *command);
        m_joinPrompt.handleCommand(*command, *m_session);
    } else if (std::holds_alternative<HelpRequest>(line)) {
        m_loop.printConsoleHelp();
    } else {
        if (!m_loop.isInteractive()) {
            concludeScript();
        }
        m_loop.interrupt();
    }
}

void NodeProgram::concludeScript() {
    using Kind = events::ConnectionState::Kind;
    // A join that is still in progress has failed only if a command has waited for it in vain.
    if (m_joinObstacle && (m_hasGivenUp || m_joinObstacle->kind == Kind::Refused)) {
        printError(m_stdio.errors,
                   m_awaitsConsent
                       ? kRisksNotAccepted
                       : "Cannot join: " + explainStalledJoin(*m_joinObstacle, m_seedFailure));
        const bool hasResponse =
            m_joinObstacle->kind == Kind::Refused || m_joinObstacle->kind == Kind::Joining;
        m_exitCode = hasResponse ? 1 : kExitUnreachable;
    } else if (!m_firstFailure.empty()) {
        printError(m_stdio.errors,
                   m_awaitsConsent ? kRisksNotAccepted : "A command failed: " + m_firstFailure);
        m_exitCode = 1;
    }
}

void NodeProgram::recordFailure(const std::string& reason) {
    if (m_firstFailure.empty()) {
        m_firstFailure = reason.empty() ? "no reason was given" : reason;
    }
}

void NodeProgram::quit() {
    m_waiting.reset();
    m_quitId = m_session->submit(session::LeaveCommand{});
    m_loop.after(kLeaveTimeout, [this] { m_loop.stop(); });
}

void NodeProgram::abandon(const std::string& error) {
    m_loop.printError(error);
    m_exitCode = m_quitId ? 0 : 1;
    m_loop.stop();
}

void NodeProgram::handle(const events::FeedRecord& record) {
    using Part = events::SessionUpdate::Part;
    m_packets.handle(record);
    const auto* result = record.as<events::CommandResult>();
    if (result && result->id == m_quitId && !m_mustLeave) {
        // There was nothing to leave, and all earlier commands have been executed.
        m_loop.stop();
        return;
    }
    if (const auto* update = record.asChangeOf(Part::Connection)) {
        handleConnection(record, update->connection);
    } else if (const auto* ended = record.asChangeOf(Part::End)) {
        handleEnd(record, *ended->endReason);
    } else {
        print(record);
    }
    if (const auto* diagnosed = record.as<events::EndpointDiagnosed>()) {
        const diagnosis::EndpointDiagnosis& seed = *diagnosed->finding;
        m_seedFailure =
            seed.isHealthy() ? base::Phrase() : base::phrase("{0} {1}", seed.text, seed.advice);
    }
    if (result && result->final && !result->ok) {
        recordFailure(result->text.phrase().english());
    }
    if (record.asChangeOf(Part::Start)) {
        m_hasStarted = true;
        m_mustLeave = true;
        yieldTerminal(false);
    }
    m_gate.handle(record);
    resumeScript();
}

void NodeProgram::handleConnection(const events::FeedRecord& record,
                                   const events::ConnectionState& state) {
    const bool needsApproval = m_approvals.handle(state, *m_session);
    if (needsApproval) {
        return;
    }
    using Kind = events::ConnectionState::Kind;
    m_awaitsConsent = state.plan->needsConsent();
    if (state.kind == Kind::Joined || state.kind == Kind::Observing) {
        m_joinObstacle.reset();
    } else if (m_joinObstacle && state.kind != Kind::Leaving && state.kind != Kind::Left) {
        m_joinObstacle = state;
    }
    if (state.kind == Kind::Reconnecting) {
        yieldTerminal(true);
    }
    const bool isAsking = m_joinPrompt.handleState(state, *m_session);
    if (!isAsking || m_json) {
        print(record);
    } else if (m_console) {
        m_console->markRisksShown(state.plan);
    }
    if (state.mode != session::AccessMode::Join) {
        m_mustLeave = false;
    }
}

void NodeProgram::handleEnd(const events::FeedRecord& record, const base::Phrase& reason) {
    if (!m_hasStarted) {
        m_waiting.reset();
        abandon(reason.english());
        return;
    }
    if (m_loop.droppedLineCount() > 0) {
        const events::JournalEntry loss{
            .time = record.wallTime,
            .kind = events::JournalKind::RecordsDropped,
            .severity = events::JournalSeverity::Warning,
            .text =
                base::verbatim(std::to_string(m_loop.droppedLineCount()) +
                               " lines were dropped because the output was not read before exit")};
        m_loop.printImportant(m_printer.format({record.instant, record.wallTime, loss}));
    }
    m_loop.printImportant(m_printer.format(record));
    m_mustLeave = false;
    yieldTerminal(false);
    if (m_quitId) {
        m_loop.stop();
    }
}

void NodeProgram::print(const events::FeedRecord& record) {
    if (!m_selector.admit(record, m_schema.schema)) {
        return;
    }
    if (m_console) {
        const bool isNew = m_console->admit(record);
        if (!isNew) {
            return;
        }
        m_printer.setWidth(detectTextStyle(m_stdio.output).width);
    }
    m_loop.print(m_printer.format(record));
}

void addNodeOptions(CLI::App& app, NodeProgramOptions& options, options::GivenSettings& given) {
    options.settings.mode = session::AccessMode::Join;
    options.settings.emitMetrics = false;
    options::addSettingOptions(app, given);
    app.get_option("--app")
        ->description("Set the application; use serf for Consul and Nomad (default: auto)")
        ->type_name(formatJoinableApplications());
    options::addJson(app, options.json);
    options::addPackets(app, options.printsPackets);
    options::addMessageFilter(app, options.messageFilter);
    app.footer(std::string(options::kKeyPrivacyNote) +
               "\nConsole commands are read from standard input; type help to list them. End of "
               "input exits\nthe program on a terminal. Otherwise, the program runs until SIGINT "
               "or SIGTERM.");
}

void applyNodeSettings(const options::GivenSettings& given, NodeProgramOptions& options) {
    options::rejectIfFailed(given.applyTo(options.settings));
    options.schema = options::loadGivenSchema(given);
    options::encodeLocalPayloads(options.schema.schema, options.settings);
    if (!diagnosis::knownProducts().find(options.settings.app).traits().join.isUseful) {
        options::reject("Invalid application for a node: expected " + formatJoinableApplications() +
                        ". To observe the cluster instead, run swimscope-node status.");
    }
    if (options.settings.capture == "-") {
        options::reject(
            "Invalid --capture: expected a FIFO, because the console reads standard input");
    }
    if (const auto checked = session::checkSettings(options.settings); !checked) {
        options::reject(checked.error().text);
    }
}

/// Replaces --join with a positional argument.
void makeSeedsPositional(CLI::App& app, options::GivenSettings& given) {
    // A repeatable option must not consume a following address.
    for (CLI::Option* option : app.get_options()) {
        option->allow_extra_args(false);
    }
    CLI::Option* seeds = app.get_option("--join");
    options::addSeedOption(app, given, "address", seeds->get_description())
        ->type_name(seeds->get_type_name());
    app.remove_option(seeds);
}

}  // namespace

ParsedNodeOptions parseNodeOptions(options::Arguments arguments,
                                   const options::EnvironmentKeys& keys) {
    CLI::App app(kProgramDescription, "swimscope-node");
    NodeProgramOptions options;
    options::GivenSettings given{session::SettingRoute::Node, keys};
    options::addVersion(app);
    addNodeOptions(app, options, given);
    app.formatter(std::make_shared<NodeHelpFormatter>());
    app.allow_extras();
    const options::CommandHelp help{.overview = formatProgramOverview(),
                                    .frontEnd = options::CommandHelp::FrontEnd::Console};
    return options::parse(app, help, std::move(arguments), options, [&] {
        if (!app.remaining().empty()) {
            rejectUnknownArgument(app, app.remaining().front());
        }
        applyNodeSettings(given, options);
        // The node would take the gossip port from the host's own agent.
        if (given.values.empty()) {
            options::reject(
                "Missing command. Run swimscope-node --help to list the commands, or set --bind "
                "IP:PORT to start a new cluster.");
        }
    });
}

ParsedNodeOptions parseJoinOptions(options::Arguments arguments,
                                   const options::EnvironmentKeys& keys) {
    CLI::App app(kJoin.description, kJoin.programName());
    NodeProgramOptions options;
    options::GivenSettings given{session::SettingRoute::Node, keys};
    addNodeOptions(app, options, given);
    makeSeedsPositional(app, given);
    const options::CommandHelp help{
        .examples = {"10.0.0.5:7946", "10.0.0.5:8301 --key-file gossip.key --name monitor"},
        .commonOptions = {"--agent-config", "--key-file", "--label", "--name", "--tag", "--bind",
                          "--force", "--via", "--json"},
        .frontEnd = options::CommandHelp::FrontEnd::Console};
    return options::parse(app, help, std::move(arguments), options, [&] {
        applyNodeSettings(given, options);
        if (options.settings.seeds.empty() && !options.settings.kube()) {
            options::reject("Missing address: expected HOST[:PORT] or --kube");
        }
    });
}

int runNode(const NodeProgramOptions& options, const Stdio& stdio) {
    return NodeProgram(options, stdio).run(options.settings);
}

}  // namespace swimscope::cli
