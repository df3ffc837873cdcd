#pragma once

#include <optional>
#include <span>
#include <string>

#include "engine/cli/output/poll_printer.h"
#include "engine/recording/summary.h"

namespace swimscope::cli {

/// Formats the events of a replay as `status --watch` does, and adds the gaps. Text output also has
/// a line for each new date.
class ReplayPrinter {
public:
    /// Takes the start of the recording and its observed periods, which must outlive the printer.
    ReplayPrinter(base::WallTime start, std::span<const recording::TimeRange> observed, bool json,
                  TextStyle style = {}, bool showAll = false)
        : m_periods(observed), m_start(start), m_json(json), m_style(style), m_showAll(showAll) {}

    std::string handle(const events::EventRecord& record);
    /// Returns the final output of a session. The next event starts a new session.
    std::string finishSession();

private:
    std::string formatGapsBefore(base::WallTime time);
    std::string formatEvent(const events::EventRecord& record);

    /// The observed period that is being replayed, followed by the periods after it.
    std::span<const recording::TimeRange> m_periods;
    const base::WallTime m_start;
    const bool m_json;
    const TextStyle m_style;
    const bool m_showAll;
    std::optional<PollPrinter> m_session;
    /// True from the end of a poll round until the status that results from it.
    bool m_isReportDue = false;
    std::string m_date;
};

/// Formats the status that the records of a seek to `time` end with, as `status` does.
std::string formatReplayedStatus(std::span<const events::EventRecord> records, base::WallTime time,
                                 bool json, TextStyle style = {}, bool showAll = false);

}  // namespace swimscope::cli
