#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "engine/monitor/diagnosis/summary/run_log.h"
#include "engine/programs/cli/commands/poll_options.h"
#include "engine/programs/cli/output/json_line.h"
#include "engine/programs/cli/output/poll_results.h"
#include "engine/programs/cli/output/text_style.h"
#include "engine/programs/cli/output/wall_time.h"

namespace swimscope::cli {

/// Returns the record's entry if that is a notice, or null.
const events::JournalEntry* findNotice(const events::FeedRecord& record);

/// Collects a feed for the report that ends a single run, or that starts the text of a watch.
class PollReport {
public:
    explicit PollReport(PollProgramOptions options, TextStyle style = {})
        : m_options(std::move(options)), m_style(std::move(style)) {}

    void add(const events::FeedRecord& record);
    /// Discards the responses and failures, which would otherwise accumulate in a watch.
    void startRound();

    std::string formatText() const;
    /// Returns one object. `isOk` is true if the command succeeds, and `error` is the reason why
    /// the run could not be completed.
    std::string formatJson(bool isOk, const std::string& error = {}) const;
    /// Returns the text of a seed's diagnosis. For `status`, the text is empty once a node has
    /// responded, because findings then report the failure. If no node is known, a text report
    /// omits the finding with the same cause, which would repeat the diagnosis.
    std::string reportDiagnosis(const diagnosis::EndpointDiagnosis& result);

    const PollResults& results() const { return m_results; }
    /// Returns true if no warning or critical finding is active. For `members` and `connectivity`,
    /// all requests must also have succeeded.
    bool isHealthy() const;

private:
    void addToRunLog(const events::StatusUpdate& update);
    FindingStyle findingStyle() const;
    diagnosis::ClusterStatus makeReportedStatus() const;
    void addMeasurementFields(JsonLine& json) const;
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
    PollResults m_results;
    diagnosis::RunLog m_runLog;
    std::vector<JsonLine> m_notices;
    std::vector<JsonLine> m_diagnoses;
    /// Time of the last record.
    WallAnchor m_now{{}, std::chrono::system_clock::now()};
    std::set<diagnosis::CauseCode> m_explainedCauses;
};

}  // namespace swimscope::cli
