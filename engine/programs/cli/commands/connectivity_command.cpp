#include <algorithm>
#include <utility>

#include "engine/programs/cli/commands/poll_command.h"
#include "engine/programs/cli/commands/time_limit.h"

namespace swimscope::cli {

namespace {

/// Interval at which the run tests whether the cause of a fault is known.
constexpr base::Duration kCauseCheckInterval = std::chrono::milliseconds(250);

void addConnectivityOptions(CLI::App& app, PollProgramOptions& options) {
    app.add_option("--rate", options.perSecond,
                   "Set the probe requests per second to each node, up to 50 (default: 1)")
        ->type_name("N");
    addTestUdp(app, options);
}

/// Measures connectivity once an Observe session has discovered the nodes.
class ConnectivityCommand : public PollCommand {
public:
    using PollCommand::PollCommand;

private:
    void onPollFinished(const events::PollRound& progress) override {
        m_pairs = progress.known * (progress.known - 1);
        if (progress.answered > 0 && !m_isMeasuring) {
            m_isMeasuring = true;
            submit(session::ConnectivityCommand{/*confirmed=*/true});
        }
    }

    void onMeasurement(const events::FeedRecord& record) override {
        const auto* link = record.as<events::LinkProbe>();
        if (link != nullptr && !link->isAutomatic && m_probed < m_pairs) {
            ++m_probed;
            m_progress.show(double(m_probed) / double(m_pairs),
                            std::to_string(m_probed) + " of " + std::to_string(m_pairs) + " pairs");
        }
    }

    void onResult(const events::CommandResult& result) override {
        m_refused = !result.ok;
        if (m_refused) {
            printError(m_stdio.errors, result.text.phrase().english());
        }
        awaitCause();
    }

    /// Ends the run after the probes that determine the cause of a symptom or of a failed link.
    void awaitCause() {
        const PollResults& results = m_report.results();
        const bool hasFailedLink = std::ranges::any_of(results.links, [](const auto& entry) {
            return entry.second.verdict != events::LinkProbe::Verdict::Reachable;
        });
        const bool isFindingDue = hasFailedLink && results.status->findings.empty();
        const base::Duration elapsed = m_loop.now() - m_start;
        // No further probes follow in an unknown program.
        const bool awaitsProbes =
            results.status->hasUndecidedCause() && !results.status->isUdpWithheld;
        const bool isDiagnosisPending = isFindingDue || awaitsProbes;
        if (m_refused || elapsed >= kDiagnosisTimeLimit || !isDiagnosisPending) {
            finish();
            return;
        }
        if (isFindingDue && !m_hasRepeated) {
            m_hasRepeated = true;
            // A link is at fault only if other links of its nodes worked after it failed, so the
            // links that were probed earlier must be probed again.
            submit(session::ConnectivityCommand{/*confirmed=*/true});
            return;
        }
        m_progress.show(base::toSeconds(elapsed) / base::toSeconds(kDiagnosisTimeLimit),
                        "Testing possible causes");
        after(kCauseCheckInterval, [this] { awaitCause(); });
    }

    int exitCode() const override {
        return std::max(PollCommand::exitCode(), m_refused ? kExitFindings : 0);
    }

    base::Instant m_start = m_loop.now();
    bool m_isMeasuring = false;
    bool m_hasRepeated = false;
    std::size_t m_pairs = 0;
    std::size_t m_probed = 0;
    bool m_refused = false;
};

}  // namespace

const PollCommandDefinition kConnectivityCommand{
    session::SettingRoute::Connectivity,
    "Discover the cluster through these nodes",
    {.examples = {"10.0.0.5:7946", "--agent-config /etc/consul.d"},
     .commonOptions = {"--agent-config", "--key-file", "--label", "--rate", "--via", "--kube",
                       "--for", "--json"}},
    "Prints which nodes can reach each other, with round-trip times.\n",
    addConnectivityOptions,
    [](const CLI::App&, PollProgramOptions& options) {
        options.settings.raftApi = session::kRaftApiOff;
        if (options.testsUdp) {
            options.settings.alwaysPing = true;
        }
    },
    runPollCommand<ConnectivityCommand>};

}  // namespace swimscope::cli
