#pragma once

#include <map>
#include <optional>
#include <string>
#include <utility>

#include "engine/monitor/events/event_record.h"
#include "engine/monitor/recording/store/database.h"
#include "engine/monitor/recording/store/leader_table.h"
#include "engine/monitor/recording/store/node_summarizer.h"
#include "engine/monitor/recording/store/rtt_summarizer.h"

namespace swimscope::recording::storage {

/// Turns session events into statements for the summary tables. A current node state or an active
/// finding has no end time, so that a commit extends all of them by updating only their period.
/// `now` must never decrease.
class Summarizer {
public:
    /// `batch` must outlive the summarizer.
    explicit Summarizer(Batch& batch) : m_batch(batch) {}

    /// Continues an existing database, and ends the rows that a killed session has left open.
    void resume(Database& database);
    /// See StoreWriter::continueLastPeriod(). `end` is the end of that period.
    void continuePeriod(base::WallTime end) { m_continuedEnd = end; }
    /// See StoreWriter::setExceptions().
    void setExceptions(ClusterNodes::Exceptions exceptions) {
        m_exceptions = std::move(exceptions);
    }
    void add(base::WallTime now, const events::EventRecord& record);
    /// Extends the current period to `now`, and writes the findings that have changed.
    void flush(base::WallTime now);
    void endPeriod(base::WallTime now);
    bool isObserving() const { return m_period.has_value(); }

private:
    struct OpenFinding {
        base::WallTime since{};
        base::WallTime detectedAt{};
        diagnosis::Finding latest{};
        bool hasChanged = true;
    };
    struct Period {
        Period(Batch& batch, base::WallTime now) : nodes(batch), rtt(batch, now) {}

        NodeSummarizer nodes;
        RttSummarizer rtt;
        std::map<std::string, OpenFinding> findings;
        /// True once the saved nodes of the previous period have been discarded.
        bool hasReplacedNodes = false;
    };

    void addStatus(base::WallTime now, base::Instant instant,
                   const diagnosis::ClusterStatus& status);
    void addChange(base::WallTime now, const diagnosis::Change& change);
    void addJournalEntry(base::WallTime now, const events::JournalEntry& entry);
    void endFinding(base::WallTime now, base::Instant instant, const diagnosis::Finding& finding);
    /// Inserts or revises a row. `until` is null unless the finding is resolved.
    void writeFinding(const OpenFinding& row, const Value& until);
    void closeOpenRows(base::WallTime at);

    Batch& m_batch;
    LeaderSummarizer m_leaders{m_batch};
    ClusterNodes::Exceptions m_exceptions;
    std::optional<Period> m_period;
    std::optional<base::WallTime> m_continuedEnd;
};

}  // namespace swimscope::recording::storage
