#pragma once

#include <string>
#include <utility>
#include <vector>

#include "engine/diagnosis/analyzer.h"
#include "tests/support/polled_cluster.h"

namespace swimscope::test {

/// A simulated cluster whose member lists are polled continuously and fed to a diagnosis analyzer.
/// In Observe mode, the poller also samples gossip, measures connectivity and asks nodes to ping it
/// back (reverse probes). Findings are evaluated every 250 ms and recorded with the time they first
/// appeared.
class AnalyzedCluster {
public:
    struct TimedFinding {
        base::Instant when{};
        diagnosis::Finding finding;
    };

    enum class AccessMode { ObserveTcp, Observe };

    explicit AnalyzedCluster(sim::ClusterOptions options, base::Duration pollInterval = 2s,
                             AccessMode mode = AccessMode::Observe)
        : polled(std::move(options), pollerOptions()) {
        polled.recordsEvents = false;
        polled.onEvent = [this](const poller::PollerEvent& event) {
            if (const auto input = diagnosis::toInput(event)) {
                analyzer.apply(polled.cluster.now(), *input);
            }
        };
        polled.command(poller::PollCluster{{polled.addressOf(1)}, pollInterval});
        if (mode == AccessMode::Observe) {
            polled.command(poller::SampleGossip{10});
            polled.command(poller::MeasureConnectivity{1s});
            polled.command(poller::RunReverseProbes{5s});
        }
    }

    static poller::PollerOptions pollerOptions() {
        poller::PollerOptions options;
        options.self = kPollerAddress;
        return options;
    }

    /// Runs for `duration`. Returns false early if `stop` returns true.
    template <typename Stop>
    bool run(base::Duration duration, Stop stop) {
        const base::Instant end = polled.cluster.now() + duration;
        while (polled.cluster.now() < end) {
            polled.cluster.runFor(250ms);
            for (const diagnosis::Finding& finding : status().findings) {
                recordFinding(finding);
            }
            if (stop()) {
                return false;
            }
        }
        return true;
    }
    void run(base::Duration duration) {
        run(duration, [] { return false; });
    }
    /// Returns true if a finding with this cause appears within `timeout`. An empty `subject`
    /// matches any.
    bool waitForFinding(diagnosis::CauseCode kind, const std::string& subject,
                        base::Duration timeout) {
        return !run(timeout, [&] { return find(kind, subject) != nullptr; });
    }
    /// Returns a matching current finding, or null.
    const diagnosis::Finding* find(diagnosis::CauseCode kind, const std::string& subject = "") {
        for (const diagnosis::Finding& finding : status().findings) {
            if (finding.cause == kind && (subject.empty() || finding.subject == subject)) {
                return &finding;
            }
        }
        return nullptr;
    }
    /// Returns all findings recorded so far, for failure messages.
    std::string dump() const {
        std::string text;
        for (const TimedFinding& item : history) {
            text += std::to_string(base::toSeconds(item.when - base::Instant{})) + " s " +
                    diagnosis::causeName(item.finding.cause) + ": " + item.finding.text.english() +
                    "\n";
            for (const std::string& line : base::english(item.finding.evidence)) {
                text += "        " + line + "\n";
            }
        }
        return text;
    }

    const diagnosis::ClusterStatus& status() { return *analyzer.evaluate(polled.cluster.now()); }

    PolledCluster polled;
    diagnosis::Analyzer analyzer;
    std::vector<TimedFinding> history;

private:
    void recordFinding(const diagnosis::Finding& finding) {
        for (const TimedFinding& item : history) {
            if (item.finding.cause == finding.cause && item.finding.subject == finding.subject) {
                return;
            }
        }
        history.push_back({polled.cluster.now(), finding});
    }
};

}  // namespace swimscope::test
