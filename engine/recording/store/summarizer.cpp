#include "engine/recording/store/summarizer.h"

#include <algorithm>

#include "engine/recording/codec/text_codec.h"
#include "engine/recording/store/schema.h"

namespace swimscope::recording::storage {

namespace {

std::string toEnglishColumn(const base::Phrase& text) {
    return base::truncateText(text.english(), kMaxTextBytes);
}

}  // namespace

void Summarizer::resume(Database& database) {
    m_lastFindingId = database.queryInteger("SELECT max(id) FROM findings");
    closeOpenRows(queryObservedUntil(database));
}

void Summarizer::add(WallTime now, const events::EventRecord& record) {
    if (const auto* updated = std::get_if<events::StatusUpdated>(&record.event)) {
        addStatus(now, record.instant, *updated->status);
    } else if (const auto* change = std::get_if<diagnosis::Change>(&record.event)) {
        addChange(now, *change);
    } else if (const auto* suspected = std::get_if<diagnosis::SuspectedNode>(&record.event)) {
        addSuspicion(now, *suspected);
    } else if (m_period) {
        m_period->rtt.add(now, record.event, m_period->nodes.nodeCount());
    }
}

void Summarizer::addStatus(WallTime now, base::Instant instant,
                           const diagnosis::ClusterStatus& status) {
    if (status.isPaused) {
        return endPeriod(now);
    }
    if (!m_period) {
        m_period.emplace(m_batch, now);
        m_batch.push_back({"INSERT INTO periods (from_ms, until_ms) VALUES (?1, ?1)", {now}});
    }
    m_period->nodes.update(now, status);
    updateFindings(now, instant, status);
}

void Summarizer::addChange(WallTime now, const diagnosis::Change& change) {
    const base::Phrase text =
        change.newcomers.empty()
            ? change.text
            : base::counted(change.newcomers.size(), "{0} node joined", "{0} nodes joined");
    m_batch.push_back(
        {"INSERT INTO events VALUES (?, ?, ?, ?, ?, ?)",
         {now, diagnosis::changeName(change.kind), diagnosis::severityName(change.severity),
          change.node, toEnglishColumn(text), encodePhrase(text)}});
}

void Summarizer::addSuspicion(WallTime now, const diagnosis::SuspectedNode& suspected) {
    if (suspected.suspicions.empty()) {
        m_suspicions.erase(suspected.node);
        return;
    }
    if (m_suspicions.size() >= kMaxOpenSuspicions) {
        m_suspicions.clear();
    }
    const diagnosis::SuspicionRecord& first = suspected.suspicions.front();
    const auto [known, isNew] = m_suspicions.emplace(suspected.node, first.incarnation);
    if (std::exchange(known->second, first.incarnation) != first.incarnation || isNew) {
        m_batch.push_back(
            {"INSERT INTO suspicions VALUES (?, ?, ?)", {now, suspected.node, first.suspecter}});
    }
}

void Summarizer::updateFindings(WallTime now, base::Instant instant,
                                const diagnosis::ClusterStatus& status) {
    auto ended = std::exchange(m_period->findings, {});
    for (const diagnosis::Finding& finding : status.findings) {
        const FindingKey key{finding.cause, finding.subject};
        if (auto continued = ended.extract(key)) {
            m_period->findings.insert(std::move(continued));
        } else if (!m_period->findings.contains(key)) {
            const auto age = std::chrono::floor<WallTime::duration>(instant - finding.since);
            m_period->findings[key] =
                beginFinding(std::clamp(now - age, m_period->start, now), finding);
        }
        ActiveFinding& active = m_period->findings[key];
        active.highestSeverity = std::max(active.highestSeverity, finding.severity);
        if (active.latest != finding) {
            active.latest = finding;
            active.hasChanged = true;
        }
    }
    for (auto& [key, active] : ended) {
        for (const diagnosis::Finding& resolved : status.resolvedFindings) {
            if (resolved.cause == key.first && resolved.subject == key.second) {
                active.latest.supersededBy = resolved.supersededBy;
                break;
            }
        }
        writeFinding(active);
        m_batch.push_back(
            {"UPDATE findings SET until_ms = ?, is_resolved = 1 WHERE id = ?", {now, active.id}});
    }
}

Summarizer::ActiveFinding Summarizer::beginFinding(WallTime since,
                                                   const diagnosis::Finding& finding) {
    // A recurring finding can report a start before the end of its previous occurrence.
    m_batch.push_back(
        {"INSERT INTO findings (id, from_ms, is_resolved, code, subject) "
         "SELECT ?1, coalesce(max(until_ms), ?2), 0, ?3, ?4 FROM findings "
         "WHERE until_ms > ?2 AND code = ?3 AND subject = ?4",
         {++m_lastFindingId, since, diagnosis::causeName(finding.cause), finding.subject}});
    return {m_lastFindingId};
}

void Summarizer::writeFinding(ActiveFinding& active) {
    diagnosis::Finding finding = active.latest;
    finding.severity = active.highestSeverity;
    m_batch.push_back({"UPDATE findings SET severity = ?, title = ?, data = ? WHERE id = ?",
                       {diagnosis::severityName(finding.severity), toEnglishColumn(finding.text),
                        encodeFinding(finding), active.id}});
    active.hasChanged = false;
}

void Summarizer::flush(WallTime now) {
    if (!m_period) {
        return;
    }
    m_period->rtt.advance(now);
    for (auto& [key, active] : m_period->findings) {
        if (active.hasChanged) {
            writeFinding(active);
        }
    }
    m_batch.push_back(
        {"UPDATE periods SET until_ms = ? WHERE id = (SELECT max(id) FROM periods)", {now}});
}

void Summarizer::endPeriod(WallTime now) {
    if (m_period) {
        m_period->rtt.finish(now);
        flush(now);
        closeOpenRows(now);
        m_period.reset();
    }
}

void Summarizer::closeOpenRows(WallTime at) {
    m_batch.push_back({"UPDATE node_states SET until_ms = ? WHERE until_ms IS NULL", {at}});
    m_batch.push_back({"UPDATE findings SET until_ms = ? WHERE until_ms IS NULL", {at}});
}

}  // namespace swimscope::recording::storage
