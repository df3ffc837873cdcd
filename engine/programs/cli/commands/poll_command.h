#pragma once

#include <memory>
#include <optional>
#include <string>

#include "engine/programs/cli/commands/poll_program.h"
#include "engine/programs/cli/output/feed_printer.h"
#include "engine/programs/cli/output/poll_report.h"
#include "engine/programs/cli/terminal/approval_prompt.h"
#include "engine/programs/cli/terminal/event_loop.h"
#include "engine/programs/cli/terminal/packet_printer.h"
#include "engine/programs/cli/terminal/progress_bar.h"
#include "engine/programs/options/command_help.h"
#include "engine/programs/options/shared_options.h"

namespace swimscope::cli {

/// Maximum value of --rate, in requests per second.
inline constexpr int kMaxRequestRate = 50;

/// Reports an error that prevents the session from starting, and returns the exit code.
int failBeforeRun(const PollProgramOptions& options, const Stdio& stdio, const std::string& error);

/// Base class of the commands that inspect a cluster without joining it. It runs the session,
/// prints its events and ends the run. A subclass decides when the run is complete.
class PollCommand {
public:
    PollCommand(const PollProgramOptions& options, const Stdio& stdio);
    virtual ~PollCommand() = default;

    /// Returns the exit code.
    int run();

protected:
    /// Submits the first requests, unless the session polls automatically.
    virtual void start() {}
    /// Called when the session has finished polling all nodes.
    virtual void onPollFinished(const events::PollRound&) {}
    virtual void onMeasurement(const events::FeedRecord&) {}
    /// Called with the final result of a submitted command.
    virtual void onResult(const events::CommandResult&) {}
    /// Prints the diagnosis to the error stream, to explain a failure.
    virtual void onDiagnosis(const events::EndpointDiagnosed& diagnosed);
    virtual int exitCode() const;
    /// Returns why the command could not do its job. Empty if it could, or if the error stream
    /// already has a diagnosis.
    virtual std::string explainFailure() const;

    swim::CommandId submit(session::SessionCommand command);
    /// Calls `work` after `delay`, unless the run is ending by then.
    void after(base::Duration delay, std::function<void()> work);
    void printReport();
    /// Stops the session's polling, prints the final output and ends the run.
    void finish();

    const PollProgramOptions& m_options;
    const Stdio m_stdio;
    EventLoop m_loop;
    PollReport m_report;
    FeedPrinter m_printer;
    ProgressBar m_progress;
    /// True if a node has responded since the start of the last finished round.
    bool m_isReachable = false;
    /// True if a node has responded at any time during the run.
    bool m_hasResponded = false;
    /// The addresses from the command line, or those of the pods. Set before start().
    std::vector<std::string> m_seeds;

private:
    /// Shows the progress until a node has responded or a seed has been diagnosed.
    void showWaiting(base::Instant since);
    void handle(const events::FeedRecord& record);
    bool isPrinted(const events::FeedRecord& record) const;
    void handleSession(const events::SessionUpdate& update);
    void handleConnection(const events::ConnectionState& state);
    /// Prints `error` and ends the run. Only a single run with JSON output still has a report.
    void abandon(const std::string& error);
    void handleMeasurement(const events::FeedRecord& record);
    void reportSkippedNodes(std::size_t count);
    void finishIfUnreachable();
    /// Ends the run. `isConfirmed` is true if the engine has executed the stop command.
    void handleStop(bool isConfirmed);
    void printFinalOutput();

    PacketPrinter m_packets;
    ApprovalPrompt m_approvals;
    std::unique_ptr<session::Session> m_session;
    /// Number of seeds that the session has diagnosed as faulty.
    std::size_t m_diagnosedSeeds = 0;
    bool m_hasStarted = false;
    /// True while a remote engine is not connected.
    bool m_isConnectionLost = false;
    bool m_hasPolled = false;
    bool m_hasReportedSkippedNodes = false;
    /// Why the recording is incomplete at the end of the run. Otherwise empty.
    std::string m_recordingError;
    /// ID of the command that stops the polling. Set while the run is ending.
    std::optional<swim::CommandId> m_stopId;
};

/// The parts of a polling subcommand, which its source file defines.
struct PollCommandDefinition {
    session::SettingRoute route;
    const char* addressHelp;
    options::CommandHelp help;
    /// Help text printed after the options and before the common footer.
    const char* footer;
    void (*addOptions)(CLI::App& app, PollProgramOptions& options);
    /// Validates the parsed options and derives the session settings from them.
    void (*configure)(const CLI::App& app, PollProgramOptions& options);
    int (*run)(const PollProgramOptions& options, const Stdio& stdio);
};
/// Adds --test-udp.
void addTestUdp(CLI::App& app, PollProgramOptions& options);

extern const PollCommandDefinition kMembersCommand;
extern const PollCommandDefinition kStatusCommand;
extern const PollCommandDefinition kConnectivityCommand;
extern const PollCommandDefinition kDoctorCommand;

template <typename Command>
int runPollCommand(const PollProgramOptions& options, const Stdio& stdio) {
    return Command(options, stdio).run();
}

}  // namespace swimscope::cli
