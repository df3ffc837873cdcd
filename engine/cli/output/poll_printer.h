#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/cli/options/poll_options.h"
#include "engine/cli/output/connectivity_text.h"
#include "engine/cli/output/repeat_filter.h"
#include "engine/cli/output/status_text.h"
#include "engine/cli/output/wall_time.h"
#include "engine/diagnosis/cluster_status.h"
#include "engine/events/event_record.h"

namespace swimscope::cli {

/// Formats the events of a polling session as text or JSON. Streaming output is returned
/// immediately. Tables, verdicts and the findings of a one-shot run are returned at the end of a
/// round. Kept as one class because every output format depends on the same accumulated state.
class PollPrinter {
public:
    explicit PollPrinter(const PollProgramOptions& options);

    std::string handle(const events::EventRecord& report);
    /// Returns the output for a finished round. Text output is omitted if it is unchanged since the
    /// last round, apart from the RTT values.
    std::string finishRound(std::chrono::system_clock::time_point wall, base::Instant now);
    /// Returns the final output, including the traffic totals where applicable.
    std::string finish(std::chrono::system_clock::time_point wall);
    std::string formatDiagnosis(const diagnosis::EndpointDiagnosis& finding,
                                std::chrono::system_clock::time_point wall) const;

    /// Returns the rate limiter for lines that remote hosts can trigger repeatedly.
    RepeatFilter& repeatFilter() { return m_repeatFilter; }
    const RepeatFilter& repeatFilter() const { return m_repeatFilter; }

    /// If member lists disagree about a change that gossip may still be spreading, returns the time
    /// after which another poll can show whether the disagreement persists. Otherwise returns
    /// nullopt.
    const std::optional<base::Instant>& undecidedUntil() const { return m_status->undecidedUntil; }
    /// Returns true if a failed member is known by name only, so that its address must be looked up
    /// before it can be polled.
    bool hasMemberWithoutAddress() const;
    /// Starts the second round of a one-shot poll. Member rows are not printed again, so further
    /// events only update the verdicts and findings.
    void beginRecheck() { m_rowsPrinted = true; }

    /// Returns the number of nodes that responded to this round's poll and support UDP pings.
    std::size_t pingTargetCount() const;
    /// Returns true if each of those nodes has a ping result, either an ack or a timeout.
    bool hasAllPingResults() const;
    /// Returns true if there are ping results and none of them is an ack.
    bool areAllPingsLost() const;

    /// Returns true if there are no problems and all requested measurements succeeded.
    bool isHealthy() const;

private:
    using WallTime = std::chrono::system_clock::time_point;

    std::string onEvent(const poller::PollerEvent& event, const events::EventRecord& report);
    std::string onView(const poller::MemberViewRef& view, const events::EventRecord& report);
    std::string onStatus(const diagnosis::ClusterStatusRef& status, const WallAnchor& now);
    std::string roundJson(const WallAnchor& now) const;
    std::string roundText(const PingResults& pings) const;
    std::string tableText(const PingResults& pings) const;
    bool isResultComplete() const;

    const PollSubcommand m_subcommand;
    const bool m_json;
    /// True if the run is continuous. JSON output then has a line for each finding when it appears
    /// and another when it is resolved.
    const bool m_repeats;
    const bool m_sendsPings;
    const bool m_printGossip;
    const std::string m_app;
    /// Time of the last event.
    std::optional<WallAnchor> m_lastEvent;
    bool m_roundPrinted = false;
    WallClockMapper m_wall;
    diagnosis::ClusterStatusRef m_status;
    /// Member views of the current round, by polled address.
    std::map<base::Endpoint, poller::MemberViewRef> m_views;
    std::map<base::Endpoint, poller::FetchFailed> m_unanswered;
    std::size_t m_skippedCount = 0;
    RepeatFilter m_repeatFilter;
    /// Unresponsive addresses for which a diagnosis has been printed.
    std::set<base::Endpoint> m_explained;
    LinkMap m_links;
    PingResults m_pings;
    events::PollerMetrics m_traffic;
    bool m_rowsPrinted = false;
    /// Value of isComplete() at the end of the last round.
    bool m_complete = true;
    std::string m_lastText;
};

}  // namespace swimscope::cli
