#include <algorithm>

#include "engine/monitor/recording/store/store_writer.h"
#include "engine/programs/cli/commands/poll_command.h"
#include "engine/programs/cli/commands/time_limit.h"

namespace swimscope::cli {

namespace {

/// Maximum time that the first report of a watch waits for pending checks.
constexpr base::Duration kFirstReportWait = std::chrono::seconds(2);
/// Interval at which a run tests whether its report is due.
constexpr base::Duration kReportCheckInterval = std::chrono::milliseconds(50);
/// Maximum duration of a one-shot run that waits for its engine to move to another pod.
constexpr base::Duration kMaxMoveWait = std::chrono::minutes(2);
/// Default ping rate of a one-shot run after the first poll, per node and second.
constexpr double kOneShotPingRate = 4;

void addStatusOptions(CLI::App& app, PollProgramOptions& options) {
    options::addDuration(app, "--watch", options.interval,
                         "Poll at this interval, such as 500ms, 5s or 1m, and print changes "
                         "until SIGINT or SIGTERM (default: run once)");
    options::addShowAll(app, options.showAll);
    app.add_flag("--gossip", options.printGossip,
                 "Print the gossip piggybacked on acks, which implies --always-ping; add --watch "
                 "to follow it");
    addTestUdp(app, options);
    app.add_option("--rate", options.perSecond,
                   "Limit the total pings per second, up to 50; a healthy node is pinged at most "
                   "every 2 s (default: 4 with --watch, otherwise 4 per node)")
        ->type_name("N");
    app.add_option_function<std::string>(
           "--record",
           [&options](const std::string& file) {
               if (file.empty()) {
                   options::reject("Invalid --record: expected a file name");
               }
               options.settings.recording = {.file = file, .retention = {{}, 0}};
           },
           "Record the session to this file, or continue the recording in it")
        ->type_name("FILE");
    app.add_flag("--record-payloads")
        ->description(
            "Also record the payloads of messages and user events (default: only their size)")
        ->needs("--record");
}

void configureStatus(const CLI::App& app, PollProgramOptions& options) {
    options::rejectCombination(app, "--tcp-only",
                               {"--gossip", "--rate", "--always-ping", "--test-udp"});
    options::rejectCombination(app, "--attach", {"--record", "--rate", "--packets", "--test-udp"});
    session::LiveSettings& settings = options.settings;
    if (!settings.capture.empty() && !options.interval) {
        options::reject("--capture requires --watch");
    }
    // A single run ends before a UDP test would, and its report must not follow the end of the
    // test.
    const bool isRunATest = options.testsUdp && !options.interval;
    if (isRunATest || (options.printGossip && !settings.attach())) {
        settings.alwaysPing = true;
    }
    // A lone node has usually lost its cluster. With pods, a more specific finding reports it.
    const bool hasAddresses = !settings.seeds.empty() && !settings.kube();
    const bool hasExpectation = app.count("--expect") > 0 || settings.expectedNodes > 0;
    options.isNodeCountGiven = app.count("--expect") > 0 || settings.expectedNodes > 2;
    if (!options.interval && hasAddresses && !hasExpectation) {
        settings.expectedNodes = 2;
    }
    if (settings.recording) {
        const std::string& target =
            settings.kube() ? settings.kube()->target : settings.seeds.front();
        settings.recording->clusterName = settings.label.empty() ? target : settings.label;
        settings.recording->includePayloads = app.count("--record-payloads") > 0;
    }
}

/// Reports on an Observe session, which polls, pings and diagnoses the seeds as it does in the GUI.
class StatusCommand : public PollCommand {
public:
    using PollCommand::PollCommand;

private:
    void start() override;
    void onPollFinished(const events::PollRound& progress) override;
    int exitCode() const override;
    void awaitReport();
    void awaitNextEngine();

    base::Instant m_start{};
    /// Time at which the first poll with a response ended.
    std::optional<base::Instant> m_firstPoll;
};

void StatusCommand::start() {
    m_start = m_loop.now();
    if (m_options.testsUdp && m_options.interval) {
        submit(session::TestUdpCommand{});
    }
    if (!m_options.interval || !m_options.json) {
        awaitReport();
    }
}

void StatusCommand::onPollFinished(const events::PollRound& progress) {
    if (progress.answered > 0 && !m_firstPoll) {
        m_firstPoll = m_loop.now();
        if (!m_options.interval && m_options.sendsPings() && m_options.perSecond == 0) {
            submit(poller::SampleGossip{kOneShotPingRate * double(progress.known)});
        }
    }
    if (m_options.interval && !m_printer.awaitsReport()) {
        m_report.startRound();
    }
}

int StatusCommand::exitCode() const {
    const int code = PollCommand::exitCode();
    const bool isHealthy = m_report.results().status->headline.isHealthy();
    return code == 0 && !isHealthy ? kExitInconclusive : code;
}

/// Ends a one-shot run, or prints the first report of a watch, once the status is conclusive or the
/// time is up.
void StatusCommand::awaitReport() {
    const diagnosis::ClusterStatus& status = *m_report.results().status;
    if (status.isPaused) {
        awaitNextEngine();
        return;
    }
    const base::Duration elapsed = m_loop.now() - m_start;
    base::Duration limit = oneShotTimeLimit(status);
    if (!m_firstPoll) {
        limit = std::max(limit, kCheckTimeLimit);
    }
    if (m_firstPoll && m_options.interval) {
        limit = std::min(limit, *m_firstPoll - m_start + kFirstReportWait);
    }
    if (m_isReachable && elapsed >= limit) {
        if (m_options.interval) {
            printReport();
        } else {
            finish();
        }
        return;
    }
    if (m_firstPoll && elapsed < limit) {
        m_progress.show(base::toSeconds(elapsed) / base::toSeconds(limit),
                        limit > kCheckTimeLimit ? "Testing possible causes" : "Running checks");
    }
    after(kReportCheckInterval, [this] { awaitReport(); });
}

/// Starts the checks again once the engine has moved to another pod.
void StatusCommand::awaitNextEngine() {
    if (!m_report.results().status->isPaused) {
        m_firstPoll.reset();
        start();
    } else if (!m_options.interval && m_loop.now() > m_start + kMaxMoveWait) {
        finish();
    } else {
        after(kReportCheckInterval, [this] { awaitNextEngine(); });
    }
}

int runStatus(const PollProgramOptions& options, const Stdio& stdio) {
    // A session continues in memory after a storage error, which must not hide a wrong path.
    if (const auto& target = options.settings.recording) {
        const auto store = recording::StoreWriter::open(target->file, target->clusterName,
                                                        target->includePayloads);
        if (!store) {
            return failBeforeRun(options, stdio, store.error().text);
        }
    }
    return runPollCommand<StatusCommand>(options, stdio);
}

}  // namespace

const PollCommandDefinition kStatusCommand{
    session::SettingRoute::Status,
    "Discover the cluster through these nodes (default: list possible nodes on this host)",
    {.examples = {"10.0.0.5:7946", "--agent-config /etc/consul.d --watch 5s"},
     .commonOptions = {"--agent-config", "--key-file", "--label", "--watch", "--for", "--all",
                       "--expect", "--record", "--via", "--kube", "--json"}},
    "Prints the status, the incidents, the nodes and the checks in under 100 lines. Above 40\n"
    "nodes, only those with problems are listed. If the member lists contain more than 256 hosts\n"
    "outside the subnets (/24, or /64 for IPv6) of the given addresses, those hosts are polled\n"
    "only with --any-subnet.\n"
    "\nWithout --watch, the command ends when all checks are done, after at most 15 seconds. "
    "While\n"
    "the cluster is converging or a cause is undecided, it runs for up to 35 seconds.\n",
    addStatusOptions,
    configureStatus,
    runStatus};

}  // namespace swimscope::cli
