#include "engine/programs/cli/commands/poll_command.h"

#include <algorithm>
#include <array>
#include <utility>

#include "engine/common/base/format.h"
#include "engine/common/base/redactor.h"
#include "engine/common/platform/terminal.h"
#include "engine/monitor/session/settings/settings.h"
#include "engine/programs/cli/commands/subcommands.h"
#include "engine/programs/cli/output/feed_text.h"
#include "engine/programs/cli/output/listener_output.h"
#include "engine/programs/cli/output/poll_json.h"
#include "engine/programs/cli/output/poll_text.h"
#include "engine/programs/options/field_options.h"

namespace swimscope::cli {

namespace {

/// Maximum time that a one-shot command waits for the diagnosis of unresponsive seeds.
constexpr base::Duration kDiagnosisWait = std::chrono::seconds(20);
/// Maximum time to wait for the session to stop polling.
constexpr base::Duration kStopWait = std::chrono::seconds(2);
constexpr base::Duration kRemoteStopWait = std::chrono::seconds(5);

/// Poll interval of `status` without --watch. It allows several rounds within the time limit.
constexpr base::Duration kOneShotStatusInterval = std::chrono::seconds(2);

/// In the order of PollSubcommand, like the first entries of kSubcommands.
constexpr std::array kPollCommands{&kMembersCommand, &kStatusCommand, &kConnectivityCommand,
                                   &kDoctorCommand};

constexpr const char* kStatusExitHelp =
    "\nExit status: 0 healthy or alone, 1 warning or critical, 2 invalid arguments, 3 unreachable\n"
    "cluster or system error, 4 converging or incomplete.";
constexpr const char* kPollExitHelp =
    "\nExit status: 0 no active warning or critical finding, 1 such a finding (for members and\n"
    "connectivity also a failed request), 2 invalid arguments, 3 unreachable cluster or system\n"
    "error.";

/// Adds the options of all four commands.
void addPollOptions(CLI::App& app, PollProgramOptions& options) {
    options::addJson(app, options.json);
    options::addPackets(app, options.printsPackets);
    options::addDuration(app, "--for", options.duration,
                         "Exit after at most this time, such as 30s (default: no limit)");
}

void configurePollSession(PollProgramOptions& options) {
    options::checkRange("--rate", options.perSecond, 0, kMaxRequestRate);
    // A one-shot `status` polls periodically until it ends, so that it runs the checks of a watch.
    const bool isStatus = options.subcommand == PollSubcommand::Status;
    options.settings.pollInterval =
        options.interval.value_or(isStatus ? kOneShotStatusInterval : base::Duration{});
    if (isStatus) {
        options.settings.pingRate = options.perSecond;
    } else {
        options.settings.probeRate = options.perSecond;
    }
    auto checked = session::checkSettings(options.settings);
    if (!checked) {
        options::reject(checked.error().text);
    }
    options.settings = std::move(checked->settings);
}

}  // namespace

void addTestUdp(CLI::App& app, PollProgramOptions& options) {
    app.add_flag("--test-udp", options.testsUdp,
                 "Probe an unknown program over UDP for up to 35 s, in which its nodes can miss "
                 "broadcasts");
}

int failBeforeRun(const PollProgramOptions& options, const Stdio& stdio, const std::string& error) {
    printError(stdio.errors, error);
    if (options.hasJsonReport()) {
        writeText(stdio.output,
                  PollReport(options).formatJson(/*isOk=*/false, base::maskPossibleKeys(error)));
    }
    return kExitUnreachable;
}

PollCommand::PollCommand(const PollProgramOptions& options, const Stdio& stdio)
    : m_options(options),
      m_stdio(stdio),
      m_loop(stdio, options.json),
      m_report(options, detectTextStyle(stdio.output, options.schema)),
      m_printer({.json = options.json,
                 .style = detectTextStyle(stdio.output, options.schema),
                 .showAll = options.showAll,
                 .printsGossip = options.printGossip,
                 .startsWithReport = true}),
      m_progress(stdio.errors),
      m_packets(m_loop, options.printsPackets, options.json),
      m_approvals(m_loop, stdio, [this](const std::string& error) { abandon(error); }) {}

int PollCommand::run() {
    auto session =
        session::startLive(m_options.settings, [this] { m_loop.wake(); }, m_packets.makeContext());
    if (!session) {
        return failBeforeRun(m_options, m_stdio, session.error().text);
    }
    m_session = *std::move(session);
    if (m_options.duration) {
        after(*m_options.duration, [this] { finish(); });
    }
    const int error = m_loop.run(
        *m_session, {[this](const auto& record) { handle(record); }, {}, [this] { finish(); }});
    return exitCodeAfterWrite(error, m_stdio.errors,
                              m_isConnectionLost ? kExitUnreachable : exitCode(), kExitUnreachable);
}

void PollCommand::handle(const events::FeedRecord& record) {
    m_packets.handle(record);
    m_report.add(record);
    if (isPrinted(record)) {
        m_loop.print(m_printer.format(record));
    }
    const auto* result = record.as<events::CommandResult>();
    if (const auto* update = record.as<events::SessionUpdate>()) {
        handleSession(*update);
        return;
    }
    if (m_stopId) {
        if (result != nullptr && result->id == m_stopId) {
            // Ctrl-C also terminates the --via command, and an attached session is read-only.
            handleStop(result->ok || m_loop.isInterrupted() || m_options.settings.attach());
        }
        return;
    }
    if (const auto* diagnosed = record.as<events::EndpointDiagnosed>()) {
        // The seed has recovered, so the next poll of `status` succeeds.
        if (m_options.subcommand == PollSubcommand::Status && diagnosed->finding->isHealthy()) {
            return;
        }
        ++m_diagnosedSeeds;
        onDiagnosis(*diagnosed);
    } else if (record.as<events::Measurement>()) {
        handleMeasurement(record);
    } else if (const events::JournalEntry* notice = findNotice(record)) {
        m_progress.finish();
        printError(m_stdio.errors, notice->text.english());
    } else if (const auto* update = record.as<events::StatusUpdate>()) {
        reportSkippedNodes(update->status->skippedNodeCount);
    } else if (result != nullptr && result->final && m_hasStarted) {
        onResult(*result);
    }
}

bool PollCommand::isPrinted(const events::FeedRecord& record) const {
    if (!m_options.isStream()) {
        return false;
    }
    if (record.as<events::MessageRecord>()) {
        return m_options.printGossip || !m_options.settings.capture.empty();
    }
    if (findNotice(record)) {
        // The text goes to the error stream.
        return m_options.json;
    }
    if (record.as<events::SessionUpdate>()) {
        // Ctrl+C also terminates the --via command, which is no lost connection.
        return !m_stopId;
    }
    // The commands of this program are not the user's.
    const auto* entry = record.as<events::JournalEntry>();
    return !entry || entry->kind != events::JournalKind::CommandFailed;
}

void PollCommand::handleSession(const events::SessionUpdate& update) {
    using Part = events::SessionUpdate::Part;
    if (update.changed == Part::Start) {
        m_seeds = update.started->seeds;
        // Time limits start here, because a remote engine can take long to start.
        if (!m_hasStarted) {
            m_hasStarted = true;
            start();
            showWaiting(m_loop.now());
        }
    } else if (update.changed == Part::End) {
        abandon(update.endReason->english());
    } else if (update.changed == Part::Connection && !m_stopId) {
        handleConnection(update.connection);
    }
}

void PollCommand::handleConnection(const events::ConnectionState& state) {
    using Kind = events::ConnectionState::Kind;
    const bool needsApproval = m_approvals.handle(state, *m_session);
    if (needsApproval) {
        return;
    }
    m_isConnectionLost = state.kind == Kind::Reconnecting;
    // The session moves the engine out of an isolated pod, and the run continues there.
    const bool isMoving = m_report.results().status->isEnginePodIsolated;
    if (m_isConnectionLost && !m_options.interval && !isMoving) {
        abandon("Cannot complete the run: the remote connection was lost");
        return;
    }
    const bool isProgress = state.kind == Kind::Connecting && platform::isTerminal(m_stdio.errors);
    if (isProgress || (m_isConnectionLost && !m_options.isStream())) {
        m_progress.finish();
        writeText(m_stdio.errors, base::printable(state.text.english()) + "\n");
    }
}

void PollCommand::showWaiting(base::Instant since) {
    constexpr base::Duration kTypicalWait = std::chrono::seconds(8);
    constexpr base::Duration kInterval = std::chrono::milliseconds(250);
    if (!m_hasResponded && m_diagnosedSeeds == 0) {
        m_progress.show(base::toSeconds(m_loop.now() - since) / base::toSeconds(kTypicalWait),
                        "Waiting for a response");
        after(kInterval, [this, since] { showWaiting(since); });
    }
}

void PollCommand::abandon(const std::string& error) {
    m_progress.finish();
    printError(m_stdio.errors, error);
    if (m_options.hasJsonReport()) {
        m_loop.printImportant(m_report.formatJson(/*isOk=*/false, base::maskPossibleKeys(error)));
    }
    m_isConnectionLost = true;
    m_loop.stop();
}

void PollCommand::handleMeasurement(const events::FeedRecord& record) {
    if (record.as<events::PolledList>()) {
        m_isReachable = m_hasResponded = true;
    }
    const auto* progress = record.as<events::PollRound>();
    if (progress == nullptr) {
        onMeasurement(record);
    } else if (progress->done) {
        m_hasPolled = true;
        // A sampled round may consist only of nodes that are down.
        const bool isSample = progress->scope != poller::PollScope::Full;
        const bool staysReachable =
            isSample && m_isReachable && !m_report.results().status->connectionLostSince;
        m_isReachable = progress->answered > 0 || staysReachable;
        onPollFinished(*progress);
        finishIfUnreachable();
    } else if (!m_options.interval || m_printer.awaitsReport()) {
        const std::size_t done = progress->answered + progress->failed;
        m_progress.show(double(done) / double(std::max<std::size_t>(progress->known, 1)),
                        std::to_string(done) + " of " + std::to_string(progress->known) + " nodes");
    }
}

void PollCommand::reportSkippedNodes(std::size_t count) {
    if (count > 0 && !m_hasReportedSkippedNodes) {
        m_hasReportedSkippedNodes = true;
        m_progress.finish();
        printError(
            m_stdio.errors,
            "Skipping the nodes outside the subnets of the given addresses, because a member "
            "list can contain arbitrary addresses. Use --any-subnet to poll them.");
    }
}

void PollCommand::onDiagnosis(const events::EndpointDiagnosed& diagnosed) {
    m_progress.finish();
    writeText(m_stdio.errors, m_report.reportDiagnosis(*diagnosed.finding));
    finishIfUnreachable();
}

/// Ends a one-shot command that reached no node, once the session has diagnosed every seed.
void PollCommand::finishIfUnreachable() {
    if (m_options.interval || !m_hasPolled || m_isReachable) {
        return;
    }
    // A service does not diagnose its seeds again for an attached session.
    const bool isKnownOutage =
        m_options.settings.attach() && m_report.results().status->connectionLostSince;
    const bool isDiagnosed = isKnownOutage || m_diagnosedSeeds >= m_seeds.size();
    after(isDiagnosed ? base::Duration{} : kDiagnosisWait, [this] {
        if (!m_isReachable) {
            finish();
        }
    });
}

swim::CommandId PollCommand::submit(session::SessionCommand command) {
    return m_session->submit(std::move(command));
}

void PollCommand::after(base::Duration delay, std::function<void()> work) {
    m_loop.after(delay, [this, work = std::move(work)] {
        if (!m_stopId) {
            work();
        }
    });
}

void PollCommand::printReport() {
    m_progress.finish();
    m_loop.print(m_report.formatText());
    m_printer.markReported();
}

void PollCommand::finish() {
    // The session reports its current status and traffic before the result of any command.
    if (!m_stopId) {
        m_stopId = submit(poller::StopPolling{});
        m_loop.after(m_options.settings.hasExternalEngine() ? kRemoteStopWait : kStopWait,
                     [this] { handleStop(/*isConfirmed=*/false); });
    }
}

void PollCommand::handleStop(bool isConfirmed) {
    // A run can end before the session detects that the results have stopped.
    const bool appearsConnected = m_hasResponded && !m_isConnectionLost;
    if (!isConfirmed && m_options.settings.hasExternalEngine() && appearsConnected) {
        abandon("Cannot complete the run: the remote engine has stopped responding");
    } else {
        printFinalOutput();
    }
}

void PollCommand::printFinalOutput() {
    m_progress.finish();
    if (const base::Phrase error = m_session->flushRecording().error; !error.empty()) {
        m_recordingError = "The recording is incomplete. " + error.english();
    }
    const events::PollerMetrics& traffic = m_report.results().traffic;
    const base::WallTime now = std::chrono::system_clock::now();
    if (m_options.hasJsonReport()) {
        m_loop.printImportant(m_report.formatJson(exitCode() == 0 && !m_isConnectionLost,
                                                  base::maskPossibleKeys(m_recordingError)));
    } else if (m_options.json) {
        m_loop.print(m_printer.finish() + trafficJson(traffic, now).finish());
    } else {
        m_loop.print(m_printer.awaitsReport() ? m_report.formatText() : m_printer.finish());
        if (m_options.printGossip) {
            m_loop.print(formatLogLine(now, "traffic", trafficText(traffic)));
        }
    }
    if (const std::string reason = explainFailure(); !reason.empty()) {
        printError(m_stdio.errors, reason);
    }
    m_loop.stop();
}

std::string PollCommand::explainFailure() const {
    if (!m_recordingError.empty()) {
        return m_recordingError;
    }
    const bool isUnexplained = exitCode() == kExitUnreachable && m_diagnosedSeeds == 0;
    return isUnexplained ? "Cannot reach the cluster: the run ended before a node responded" : "";
}

int PollCommand::exitCode() const {
    if (!m_hasResponded || !m_recordingError.empty()) {
        return kExitUnreachable;
    }
    return m_isReachable && m_report.isHealthy() ? 0 : kExitFindings;
}

ParsedPollOptions parsePollOptions(PollSubcommand subcommand, options::Arguments arguments,
                                   const options::EnvironmentKeys& keys) {
    const auto index = static_cast<std::size_t>(subcommand);
    const PollCommandDefinition& command = *kPollCommands[index];
    CLI::App app(kSubcommands[index].description, kSubcommands[index].programName());
    PollProgramOptions options;
    options.subcommand = subcommand;
    const bool isStatus = subcommand == PollSubcommand::Status;
    options.settings.mode =
        isStatus ? session::AccessMode::Observe : session::AccessMode::ObserveTcp;
    options::GivenSettings given{command.route, keys};
    options::addSeedOption(app, given, "address", command.addressHelp);
    options::addSettingOptions(app, given);
    addPollOptions(app, options);
    command.addOptions(app, options);
    app.footer(command.footer + ("\n" + std::string(options::kKeyPrivacyNote) + "\n") +
               "This command does not join the cluster.\n" +
               (isStatus ? kStatusExitHelp : kPollExitHelp));
    std::string listeners;
    ParsedPollOptions parsed =
        options::parse(app, command.help, std::move(arguments), options, [&] {
            options::rejectIfFailed(given.applyTo(options.settings));
            if (options.settings.seeds.empty() && !options.settings.kube() &&
                !options.settings.attach()) {
                if (isStatus && !options.settings.isRemote()) {
                    listeners = formatListeners(platform::findLocalListeners(), options.json);
                }
                options::reject("Missing address: expected HOST[:PORT] or --kube");
            }
            options.schema = options::loadGivenSchema(given).schema;
            command.configure(app, options);
            configurePollSession(options);
        });
    parsed.output += listeners;
    return parsed;
}

int runPoll(const PollProgramOptions& options, const Stdio& stdio) {
    return kPollCommands[static_cast<std::size_t>(options.subcommand)]->run(options, stdio);
}

}  // namespace swimscope::cli
