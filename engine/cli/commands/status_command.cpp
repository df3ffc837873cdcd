#include <algorithm>
#include <set>

#include "engine/base/seed.h"
#include "engine/cli/commands/poll_command.h"
#include "engine/session/settings.h"

namespace swimscope::cli {

namespace {

/// Maximum time that the first report waits for ping results, and the interval of that check.
constexpr base::Duration kPingWait = std::chrono::seconds(2);
constexpr base::Duration kPingCheckInterval = std::chrono::milliseconds(20);
/// Default ping rate of a one-shot run after the first poll, per node and second.
constexpr double kOneShotPingRate = 4;
/// Minimum pause before an inconclusive poll is repeated, and the time after which it no longer is.
constexpr base::Duration kRepeatDelay = std::chrono::seconds(1);
constexpr base::Duration kRepeatLimit = std::chrono::seconds(8);

void addStatusOptions(CLI::App& app, PollProgramOptions& options) {
    command_line::addTcpOnly(app, options.tcpOnly);
    app.add_flag("--gossip", options.printGossip,
                 "Print the gossip piggybacked on acks; add --watch to follow it");
    app.add_option("--rate", options.perSecond,
                   "Set the total pings per second, up to 50 (default: 5 with --watch, "
                   "otherwise 4 per node)")
        ->type_name("N");
    app.add_flag("--locate-failed", options.settings.lookUpFailed,
                 "Query Serf agents for the addresses of failed nodes that are no longer in "
                 "any member list");
}

void configureStatus(const CLI::App& app, PollProgramOptions& options) {
    command_line::rejectCombination(app, "--tcp-only", {"--gossip", "--rate"});
    options.settings.mode =
        options.tcpOnly ? session::AccessMode::ObserveTcp : session::AccessMode::Observe;
}

/// Reports on an Observe session, which polls, pings and diagnoses the seeds as it does in the GUI.
class StatusCommand : public PollCommand {
public:
    using PollCommand::PollCommand;

private:
    void onPollFinished(const poller::PollProgress& progress) override;
    void onResult(const swim::CommandResult& result) override;
    void checkSeedNames();
    void awaitPings();
    bool isConclusive() const;

    /// Time at which the first poll with a response ended.
    std::optional<base::Instant> m_firstPoll;
    std::set<swim::CommandId> m_seedChecks;
};

void StatusCommand::onPollFinished(const poller::PollProgress& progress) {
    if (!m_firstPoll && !m_printer.hasReported() && progress.answered > 0 && progress.failed > 0 &&
        m_options.settings.seeds.size() > 1) {
        checkSeedNames();
    }
    if (m_options.interval && (m_options.json || m_printer.hasReported())) {
        return printReport();
    }
    if (progress.answered == 0 || (m_firstPoll && m_options.interval)) {
        return;
    }
    if (!m_firstPoll && !m_options.interval && m_options.sendsPings() && m_options.perSecond == 0) {
        const double rate = kOneShotPingRate * double(m_printer.results().pingTargetCount());
        submit(poller::SampleGossip{rate});
    }
    m_firstPoll = m_firstPoll.value_or(m_loop.now());
    // Deferred, because the event queue may deliver the status of this poll later in the batch.
    after({}, [this] { awaitPings(); });
}

/// Fetches each seed with a host name, because a poll round only counts the names that do not
/// resolve, and the session diagnoses them only if no node responds.
void StatusCommand::checkSeedNames() {
    for (const std::string& text : m_options.settings.seeds) {
        if (const auto seed = base::parseSeed(text, session::kDefaultPort); seed && !seed->ip) {
            m_seedChecks.insert(submit(poller::FetchMembers{text}));
        }
    }
}

void StatusCommand::onResult(const swim::CommandResult& result) {
    if (m_seedChecks.erase(result.id) > 0 && !result.ok) {
        m_progress.finish();
        printError(m_stdio.errors, "Cannot poll " + result.text.phrase().english());
    }
}

void StatusCommand::awaitPings() {
    const PollResults& results = m_printer.results();
    const base::Duration elapsed = m_loop.now() - *m_firstPoll;
    const bool awaitsPings = m_options.sendsPings() && !results.hasAllPingResults();
    if ((awaitsPings || !m_seedChecks.empty()) && elapsed < kPingWait) {
        return after(kPingCheckInterval, [this] { awaitPings(); });
    }
    if (m_options.interval) {
        return printReport();
    }
    if (isConclusive() || elapsed >= kRepeatLimit) {
        return finish();
    }
    m_progress.show(base::toSeconds(elapsed) / base::toSeconds(kRepeatLimit),
                    "The result is inconclusive, polling again");
    const diagnosis::ClusterStatus& status = *results.status;
    after(std::clamp(status.undecidedUntil.value_or(status.at) - status.at, kRepeatDelay,
                     kRepeatLimit),
          [this] { submit(poller::PollCluster{}); });
}

/// Returns false if another poll may change the diagnosis.
bool StatusCommand::isConclusive() const {
    const diagnosis::ClusterStatus& status = *m_printer.results().status;
    const bool awaitsAddress =
        m_options.settings.lookUpFailed &&
        std::any_of(status.members.begin(), status.members.end(),
                    [](const auto& member) { return member.isDeadWithoutAddress(); });
    // The analyzer reports blocked UDP only if pings are lost both before and after a successful
    // poll, which rules out that the nodes were simply down.
    const bool awaitsUdpFinding = m_printer.hasLostAllPings();
    return !status.undecidedUntil && !awaitsAddress && !awaitsUdpFinding;
}

}  // namespace

const PollCommandDefinition kStatusCommand{
    "Discover the cluster through these nodes",
    "Prints each node's state, the number of member views that agree, the ping round-trip time\n"
    "(RTT) and the findings. If the member lists contain more than 256 hosts outside the subnets\n"
    "(/24, or /64 for IPv6) of the given addresses, those hosts are polled only with "
    "--any-subnet.\n"
    "\nEach ack consumes one retransmission of every broadcast that it carries. Nodes without a\n"
    "ping result after 2 seconds show - as their RTT. Without --watch, an inconclusive poll is\n"
    "repeated for about 8 seconds, for example to check whether UDP is blocked.\n",
    addStatusOptions, configureStatus, runPollCommand<StatusCommand>};

}  // namespace swimscope::cli
