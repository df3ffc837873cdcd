#include "engine/monitor/recording/store/summarizer.h"

#include <algorithm>

#include "engine/monitor/events/suspicion_count.h"
#include "engine/monitor/recording/codec/text_codec.h"
#include "engine/monitor/recording/store/schema.h"

namespace swimscope::recording::storage {

namespace {

/// After a longer transfer, a copied history lacks too many events to count as observed.
constexpr std::chrono::seconds kMaxContinuedGap{30};

std::string toEnglishColumn(const base::Phrase& text) {
    return base::truncateText(text.english(), kMaxTextBytes);
}

}  // namespace

void Summarizer::resume(Database& database) {
    closeOpenRows(queryObservedUntil(database));
}

void Summarizer::add(base::WallTime now, const events::EventRecord& record) {
    if (const auto* updated = std::get_if<events::StatusEvaluated>(&record.event)) {
        addStatus(now, record.instant, *updated->status);
    } else if (const auto* change = std::get_if<diagnosis::Change>(&record.event)) {
        addChange(now, *change);
    } else if (const auto* entry = std::get_if<events::JournalEntry>(&record.event)) {
        addJournalEntry(now, *entry);
    } else if (const auto* event = std::get_if<diagnosis::FindingEvent>(&record.event)) {
        // Open findings are taken from the status, because new evidence produces no event.
        if (event->kind == diagnosis::FindingEvent::Kind::Ended) {
            endFinding(now, record.instant, *event->finding);
        }
    } else if (m_period) {
        m_period->rtt.add(now, record.event, m_period->nodes.nodeCount());
    }
}

void Summarizer::addStatus(base::WallTime now, base::Instant instant,
                           const diagnosis::ClusterStatus& status) {
    if (status.isPaused) {
        endPeriod(now);
        return;
    }
    base::WallTime from = now;
    if (!m_period) {
        m_period.emplace(m_batch, now);
        const std::optional<base::WallTime> end = std::exchange(m_continuedEnd, std::nullopt);
        if (end && now >= *end && now <= *end + kMaxContinuedGap) {
            from = *end;
        } else {
            m_batch.push_back({"INSERT INTO periods (from_ms, until_ms) VALUES (?1, ?1)", {now}});
        }
    }
    // A session that has not reached the cluster must leave the saved nodes to the next one.
    if (!m_period->hasReplacedNodes &&
        !std::ranges::all_of(status.members, &diagnosis::MemberStatus::isVisitor)) {
        m_period->hasReplacedNodes = true;
        m_batch.push_back({"UPDATE nodes SET data = NULL", {}});
        // No later session can restore the earlier findings either, so they end. Those that this
        // session has restored are in its status, and flush() reopens their rows.
        m_batch.push_back(
            {"UPDATE findings SET is_resolved = 1 "
             "WHERE NOT is_resolved AND until_ms NOTNULL",
             {}});
    }
    m_period->nodes.update(from, instant - (now - from), status, m_exceptions);
    m_leaders.update(from, status);
    for (const diagnosis::Finding& finding : status.findings) {
        const OpenFinding first{subtractAge(now, instant - finding.since), now};
        OpenFinding& row = m_period->findings.try_emplace(finding.id, first).first->second;
        if (row.latest != finding) {
            row.latest = finding;
            row.hasChanged = true;
        }
    }
}

void Summarizer::addChange(base::WallTime now, const diagnosis::Change& change) {
    if (change.kind == diagnosis::Change::Kind::LeaderChanged) {
        m_leaders.addElection(now, change.node);
    }
    const base::Phrase text =
        change.newcomers.empty()
            ? change.text
            : base::counted(change.newcomers.size(), "{0} node joined", "{0} nodes joined");
    m_batch.push_back(
        {"INSERT INTO events VALUES (?, ?, ?, ?, ?, ?)",
         {now, diagnosis::changeName(change.kind), diagnosis::severityName(change.severity),
          change.node, toEnglishColumn(text), encodePhrase(text)}});
}

void Summarizer::addJournalEntry(base::WallTime now, const events::JournalEntry& entry) {
    if (events::isCountedSuspicion(entry)) {
        m_batch.push_back(
            {"INSERT INTO suspicions VALUES (?, ?, ?)", {now, entry.node(), entry.from}});
    }
}

void Summarizer::endFinding(base::WallTime now, base::Instant instant,
                            const diagnosis::Finding& finding) {
    OpenFinding row{subtractAge(now, instant - finding.since), now};
    if (m_period && m_period->findings.contains(finding.id)) {
        row = std::move(m_period->findings.extract(finding.id).mapped());
    }
    row.latest = finding;
    writeFinding(row, subtractAge(now, instant - finding.until.value_or(instant)));
}

void Summarizer::writeFinding(const OpenFinding& row, const Value& until) {
    const diagnosis::Finding& finding = row.latest;
    m_batch.push_back(
        {"INSERT INTO findings VALUES (?1, ?2, max(?2, ?3), ?3 NOTNULL, ?4, ?5, ?6, ?7, ?8) "
         "ON CONFLICT (id) DO UPDATE SET until_ms = max(from_ms, ?3), is_resolved = ?3 NOTNULL, "
         "code = ?5, severity = ?6, title = ?7, data = ?8",
         {finding.id, row.since, until, row.detectedAt, finding.code(),
          diagnosis::severityName(finding.severity), toEnglishColumn(finding.text),
          encodeFinding(finding)}});
}

void Summarizer::flush(base::WallTime now) {
    if (!m_period) {
        return;
    }
    m_period->rtt.advance(now);
    for (auto& [id, row] : m_period->findings) {
        if (row.hasChanged) {
            row.hasChanged = false;
            writeFinding(row, /*until=*/{});
        }
    }
    m_batch.push_back(
        {"UPDATE periods SET until_ms = ? WHERE id = (SELECT max(id) FROM periods)", {now}});
}

void Summarizer::endPeriod(base::WallTime now) {
    if (m_period) {
        m_period->rtt.finish(now);
        flush(now);
        closeOpenRows(now);
        m_period.reset();
    }
}

void Summarizer::closeOpenRows(base::WallTime at) {
    m_batch.push_back({"UPDATE node_states SET until_ms = ? WHERE until_ms IS NULL", {at}});
    m_leaders.closeRows(at);
    m_batch.push_back({"UPDATE findings SET until_ms = ? WHERE until_ms IS NULL", {at}});
}

}  // namespace swimscope::recording::storage
