#pragma once

#include <memory>
#include <set>
#include <string>
#include <utility>

#include "engine/monitor/events/feed.h"
#include "engine/programs/cli/output/finding_log.h"

namespace swimscope::cli {

struct FeedPrinterOptions {
    bool json = false;
    TextStyle style{};
    /// Lifts the limits on the text of findings and messages.
    bool showAll = false;
    /// Adds the gossip entries and, in JSON, the traffic counters.
    bool printsGossip = false;
    /// True if the user enters commands, whose results are then printed.
    bool hasConsole = false;
    /// True if the text starts with a PollReport, which replaces the findings and the session's
    /// states until FeedPrinter::markReported().
    bool startsWithReport = false;
};

/// Formats the feed of a session, a recording or a capture as lines of text or JSON. Text has the
/// notable entries, the findings, the messages and the session's state. JSON adds routine entries,
/// measurements, verdicts and the status; see docs/reference/json.md.
class FeedPrinter {
public:
    explicit FeedPrinter(const FeedPrinterOptions& options);

    /// Returns complete lines, or an empty string.
    std::string format(const events::FeedRecord& record);
    /// Returns the lines that would follow the current poll round, and in JSON the last status.
    std::string finish();

    bool awaitsReport() const { return m_awaitsReport; }
    void markReported() { m_awaitsReport = false; }
    void setWidth(std::size_t width) { m_options.style.width = width; }
    void setSchema(payload::SchemaRef schema) { m_options.style.schema = std::move(schema); }
    const diagnosis::ClusterStatus& status() const { return *m_status; }

private:
    std::string formatJson(const events::FeedRecord& record) const;
    std::string formatMeasurementJson(const events::FeedRecord& record) const;
    std::string formatText(const events::FeedRecord& record) const;
    std::string formatMessageText(const events::MessageRecord& message, base::WallTime time);
    std::string formatStatus(const events::StatusUpdate& update);
    std::string formatRoundEnd();
    std::string formatUpdatedVerdicts();
    bool isPrinted(const events::JournalEntry& entry) const;

    FeedPrinterOptions m_options;
    bool m_awaitsReport;
    FindingLog m_findings;
    WallClockMapper m_wall;
    /// Time of the last record.
    WallAnchor m_now;
    diagnosis::ClusterStatusRef m_status = std::make_shared<const diagnosis::ClusterStatus>();
    diagnosis::MemberStatuses m_printedVerdicts;
    /// True from the end of a poll round until the next status, which can contain its results.
    bool m_areVerdictsDue = false;
    /// For the member table of the console.
    PingResults m_pings;
    /// The outgoing messages whose text waits for their evidence.
    std::set<events::MessageId> m_pendingMessages;
};

}  // namespace swimscope::cli
