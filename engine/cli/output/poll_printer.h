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
#include "engine/cli/output/wall_time.h"
#include "engine/diagnosis/cluster_status.h"
#include "engine/events/event_record.h"

namespace swimscope::cli {

/// Turns what a watching session reports into what is shown of it, in the form that was asked for.
/// What is to be shown at once is returned at once; tables, verdicts and, where nothing goes on,
/// findings wait for the end of a round. One class because each form shows what was heard until
/// then.
class PollPrinter {
public:
    explicit PollPrinter(const PollProgramOptions& options);

    std::string handle(const events::EventRecord& report);
    /// The end of a round; nothing when people would read the same again.
    std::string finishRound(std::chrono::system_clock::time_point wall, base::Instant now);
    /// The end of everything: what watching cost.
    std::string finish(std::chrono::system_clock::time_point wall);
    std::string formatDiagnosis(const diagnosis::EndpointDiagnosis& finding,
                                std::chrono::system_clock::time_point wall) const;

    /// Where lines go that strangers can make come again and again.
    RepeatFilter& repeatFilter() { return m_repeatFilter; }
    const RepeatFilter& repeatFilter() const { return m_repeatFilter; }

    /// When asking everybody again decides what is still open; nothing when nothing is.
    const std::optional<base::Instant>& undecidedUntil() const { return m_status->undecidedUntil; }
    /// True while somebody is gone of whom no table has an address.
    bool hasMemberWithoutAddress() const;
    /// What is heard from here on serves the conclusions only: the rows have been shown.
    void beginRecheck() { m_rowsPrinted = true; }

    /// Nothing is wrong, and everything that was asked for was measured.
    bool isHealthy() const;

private:
    using WallTime = std::chrono::system_clock::time_point;

    std::string onEvent(const poller::PollerEvent& event, const events::EventRecord& report);
    std::string onView(const poller::MemberViewRef& view, const events::EventRecord& report);
    std::string onStatus(const diagnosis::ClusterStatusRef& status, const WallAnchor& now);
    std::string roundJson(const WallAnchor& now) const;
    std::string roundText() const;
    std::string tableText() const;
    bool isComplete() const;
    /// Something goes on, so that findings are told as they come and go.
    bool isStreaming() const { return m_repeats || m_subcommand == PollSubcommand::SampleGossip; }

    const PollSubcommand m_subcommand;
    const bool m_json;
    const bool m_repeats;
    const std::string m_app;
    /// The moment of the last report.
    std::optional<WallAnchor> m_lastEvent;
    bool m_roundPrinted = false;
    WallClockMapper m_wall;
    diagnosis::ClusterStatusRef m_status;
    /// Of this round, by where it was asked.
    std::map<base::Endpoint, poller::MemberViewRef> m_views;
    std::map<base::Endpoint, poller::FetchFailed> m_unanswered;
    std::size_t m_skippedCount = 0;
    RepeatFilter m_repeatFilter;
    /// Whose silence has been told in better words.
    std::set<base::Endpoint> m_explained;
    LinkMap m_links;
    /// Whether any ping of the tap was answered, by name.
    std::map<std::string, bool> m_pings;
    events::PollerMetrics m_traffic;
    bool m_rowsPrinted = false;
    /// Of the last round that is over.
    bool m_complete = true;
    std::string m_lastText;
};

}  // namespace swimscope::cli
