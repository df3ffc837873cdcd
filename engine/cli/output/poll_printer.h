#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/cli/commands/poll_options.h"
#include "engine/cli/output/finding_log.h"
#include "engine/cli/output/poll_results.h"
#include "engine/cli/output/text_style.h"
#include "engine/cli/output/wall_time.h"
#include "engine/diagnosis/run_log.h"

namespace swimscope::cli {

/// Formats the events of a polling session as text or JSON. Each poll round ends with a report. A
/// text report has the incidents and the node table. A JSON report has one `verdict` line per node.
/// With `status --watch`, text output has one full report and then only changes.
class PollPrinter {
public:
    explicit PollPrinter(PollProgramOptions options, TextStyle style = {})
        : m_options(std::move(options)),
          m_style(style),
          m_findingLog(m_options.json, findingStyle()) {}

    /// Adds the event to the results and returns the lines to print immediately.
    std::string handle(const events::EventRecord& record);
    /// Returns the report for the finished round and starts a new round.
    std::string finishRound();
    /// Returns the final output: a report if there was none, and the traffic totals where
    /// applicable.
    std::string finish();
    /// Returns the text of a seed's diagnosis. For `status`, the text is empty once a node has
    /// responded, because findings then report the failure. If no node is known, a text report
    /// omits the finding with the same cause, which would repeat the diagnosis.
    std::string reportDiagnosis(const diagnosis::EndpointDiagnosis& result);

    const PollResults& results() const { return m_results; }
    bool hasReported() const { return m_hasReported; }
    /// Returns true if no warning or critical finding is active. For `members` and `connectivity`,
    /// all requests of the last report must also have succeeded.
    bool isHealthy() const;

private:
    std::string formatEventJson(const events::SessionEvent& event) const;
    std::string formatEventText(const events::SessionEvent& event) const;
    std::string formatStatusChange(const diagnosis::ClusterStatus& status) const;
    std::string pollerJson(const poller::PollerEvent& event) const;
    bool isRepeatedResult(const poller::PollerEvent& event) const;
    void addToRunLog(const events::SessionEvent& event);
    std::string logFindings(const events::SessionEvent& event);
    FindingStyle findingStyle() const;
    diagnosis::ClusterStatus makeReportedStatus() const;
    std::string wrap(const std::string& lines) const;
    std::string reportJson() const;
    std::string reportText() const;
    std::string tableText() const;
    std::string failuresText() const;
    /// Returns true if the text report has a limited length.
    bool isAbridged() const {
        return m_options.subcommand == PollSubcommand::Status && !m_options.showAll;
    }
    bool isSingleStatusRun() const {
        return m_options.subcommand == PollSubcommand::Status && !m_options.interval;
    }
    bool isResultComplete() const;

    const PollProgramOptions m_options;
    const TextStyle m_style;
    FindingLog m_findingLog;
    PollResults m_results;
    diagnosis::RunLog m_runLog;
    WallClockMapper m_wall;
    /// Time of the last event.
    WallAnchor m_now;
    bool m_hasReported = false;
    /// Value of isResultComplete() at the last report.
    bool m_complete = true;
    std::set<diagnosis::CauseCode> m_explainedCauses;
};

}  // namespace swimscope::cli
