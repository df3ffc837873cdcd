#pragma once

#include <functional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tests/support/polled_cluster.h"
#include "tests/support/simulated_host.h"

namespace swimscope::test {

/// A simulated cluster that a live session monitors. The session has default settings, so it
/// samples, limits its traffic and probes as the product does. Findings are sampled every 250 ms
/// and recorded with the time they first appeared.
class AnalyzedCluster {
public:
    using AccessMode = events::AccessMode;

    struct TimedFinding {
        base::Instant when{};
        diagnosis::Finding finding;
    };
    /// The cluster and the host that runs the session.
    struct Setup {
        explicit Setup(sim::ClusterOptions options)
            : cluster(std::move(options)), host(cluster, cluster.options().seed) {}

        std::string addressOf(sim::HostId id) const { return cluster.addressOf(id).toString(); }

        sim::Cluster cluster;
        session::SimulatedHost host;
        /// Called with each event of the session's poller.
        std::function<void(const poller::PollerEvent&)> onEvent;
    };
    /// Runs before the session starts, with node 1 as its seed and with `alwaysPing`. It can change
    /// the settings, or inject a fault and run the cluster so that the session arrives late.
    using Prepare = std::function<void(sim::Cluster&, session::LiveSettings&)>;

    AnalyzedCluster(sim::ClusterOptions options, const Prepare& prepare)
        : polled(std::move(options)) {
        polled.host.onRecord = [this](const events::EventRecord& record) { handle(record.event); };
        session::LiveSettings settings = polled.host.makeSettings(AccessMode::Observe);
        settings.seeds = {polled.addressOf(1)};
        settings.alwaysPing = true;
        prepare(polled.cluster, settings);
        base::check(static_cast<bool>(polled.host.start(std::move(settings))));
    }
    explicit AnalyzedCluster(sim::ClusterOptions options,
                             base::Duration pollInterval = session::LiveSettings().pollInterval,
                             AccessMode mode = AccessMode::Observe)
        : AnalyzedCluster(std::move(options), [=](sim::Cluster&, session::LiveSettings& settings) {
              settings.pollInterval = pollInterval;
              settings.mode = mode;
          }) {}

    /// Turns off one rule, for ablation tests.
    void disableRule(diagnosis::CauseCode code) {
        polled.host.apply(diagnosis::RuleDisabled{code});
    }
    /// Returns the changes that the analyzer has reported since the last call, oldest first.
    std::vector<diagnosis::Change> takeChanges() { return std::exchange(m_changes, {}); }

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
    /// Returns the code and subject of every current finding, such as "dead n-0005".
    std::set<std::string> listFindings() const {
        std::set<std::string> keys;
        for (const diagnosis::Finding& finding : status().findings) {
            keys.insert(std::string(diagnosis::causeName(finding.cause)) + " " + finding.subject);
        }
        return keys;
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

    const diagnosis::ClusterStatus& status() const { return polled.host.status(); }

    Setup polled;
    std::vector<TimedFinding> history;
    std::vector<diagnosis::FindingEvent> findingEvents;

private:
    void handle(const events::SessionEvent& event) {
        if (const auto* change = std::get_if<diagnosis::Change>(&event)) {
            m_changes.push_back(*change);
        } else if (const auto* finding = std::get_if<diagnosis::FindingEvent>(&event)) {
            findingEvents.push_back(*finding);
        } else if (const auto* found = std::get_if<poller::PollerEvent>(&event);
                   found && polled.onEvent) {
            polled.onEvent(*found);
        }
    }
    void recordFinding(const diagnosis::Finding& finding) {
        for (const TimedFinding& item : history) {
            if (item.finding.cause == finding.cause && item.finding.subject == finding.subject) {
                return;
            }
        }
        history.push_back({polled.cluster.now(), finding});
    }

    std::vector<diagnosis::Change> m_changes;
};

}  // namespace swimscope::test
