#include "engine/cli/output/replay_printer.h"

#include <utility>

#include "engine/base/format.h"
#include "engine/cli/output/event_json.h"
#include "engine/cli/output/event_text.h"
#include "engine/cli/output/json_line.h"

namespace swimscope::cli {

namespace {

PollProgramOptions makeStatusOptions(bool json, bool isWatch, bool showAll) {
    PollProgramOptions options;
    options.subcommand = PollSubcommand::Status;
    options.json = json;
    options.showAll = showAll;
    if (isWatch) {
        options.interval = base::Duration{};
    }
    return options;
}

std::string formatDateLine(base::WallTime time) {
    return "Date: " + base::formatTime(time, base::TimeStyle::ZonedDate) + "\n";
}

}  // namespace

std::string ReplayPrinter::handle(const events::EventRecord& record) {
    const base::WallTime time = std::chrono::floor<std::chrono::milliseconds>(record.wallTime);
    std::string text = formatGapsBefore(time);
    const std::string lines = formatEvent(record);
    // The first keyframe of an exported range repeats events from before that range.
    if (lines.empty() || time < m_start) {
        return text;
    }
    if (!m_json && formatDateLine(time) != m_date) {
        text += m_date = formatDateLine(time);
    }
    return text + lines;
}

std::string ReplayPrinter::formatGapsBefore(base::WallTime time) {
    std::string text;
    for (; m_periods.size() > 1 && time > m_periods[0].until; m_periods = m_periods.subspan(1)) {
        const recording::TimeRange gap{m_periods[0].until, m_periods[1].from};
        text += m_json ? beginLine("gap", gap.from)
                             .add("until", base::formatTime(gap.until, base::TimeStyle::Iso))
                             .finish()
                       : base::formatTime(gap.from, base::TimeStyle::Millisecond) +
                             " Not observed until " +
                             base::formatTime(gap.until, base::TimeStyle::Zoned) + "\n";
    }
    return text;
}

std::string ReplayPrinter::formatEvent(const events::EventRecord& record) {
    if (!m_session) {
        m_session.emplace(makeStatusOptions(m_json, /*isWatch=*/true, m_showAll), m_style);
    }
    std::string text = m_session->handle(record);
    const auto* polled = std::get_if<poller::PollerEvent>(&record.event);
    if (const auto* progress = std::get_if<poller::PollProgress>(polled)) {
        if (progress->done) {
            m_isReportDue = true;
        }
    } else if (const auto* update = std::get_if<events::StatusUpdated>(&record.event)) {
        if (m_isReportDue && !update->status->members.empty()) {
            text += m_session->finishRound();
        }
        m_isReportDue = false;
    } else if (const auto* diagnosed = std::get_if<events::EndpointDiagnosed>(&record.event)) {
        text += m_json ? eventJson(record, {}) : m_session->reportDiagnosis(*diagnosed->finding);
    } else if (std::holds_alternative<events::SessionNotice>(record.event)) {
        text += m_json ? eventJson(record, {}) : eventText(record);
    }
    return text;
}

std::string ReplayPrinter::finishSession() {
    std::string text = m_session ? m_session->finish() : "";
    m_session.reset();
    m_isReportDue = false;
    return text;
}

std::string formatReplayedStatus(std::span<const events::EventRecord> records, base::WallTime time,
                                 bool json, TextStyle style, bool showAll) {
    // The JSON report of a watch has no findings, and the text of a single run advises --watch.
    PollPrinter printer(makeStatusOptions(json, /*isWatch=*/!json, showAll), style);
    for (const events::EventRecord& record : records) {
        printer.handle(record);
    }
    return (json ? "" : formatDateLine(time)) + printer.finish();
}

}  // namespace swimscope::cli
