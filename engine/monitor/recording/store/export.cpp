#include "engine/monitor/recording/store/export.h"

#include <algorithm>
#include <filesystem>

#include "engine/monitor/recording/codec/payload_insertion.h"
#include "engine/monitor/recording/codec/text_codec.h"
#include "engine/monitor/recording/store/files.h"
#include "engine/monitor/recording/store/limits.h"
#include "engine/monitor/recording/store/schema.h"
#include "engine/monitor/recording/store/segments.h"

namespace swimscope::recording::storage {

namespace {

/// Returns the segments that overlap `range`. A segment that only touches it is the last resort.
std::vector<SegmentInfo> selectSegments(Database& source, TimeRange range) {
    std::vector<SegmentInfo> overlapping;
    std::vector<SegmentInfo> touching;
    for (const SegmentInfo& segment : querySegments(source)) {
        if (segment.time.until > range.from && segment.time.from < range.until) {
            overlapping.push_back(segment);
        } else if (segment.time.until >= range.from && segment.time.from <= range.until) {
            touching = {segment};
        }
    }
    return overlapping.empty() ? touching : overlapping;
}

void copyRows(Database& source, Database& target, const std::string& table,
              const std::string& select, const Values& parameters) {
    std::string insert;
    source.run(select, parameters, [&](const Row& row) {
        const Values values = row.values();
        if (insert.empty()) {
            insert = "INSERT INTO " + table + " VALUES (?";
            for (std::size_t i = 1; i < values.size(); ++i) {
                insert += ", ?";
            }
            insert += ")";
        }
        target.run(insert, values);
    });
}

void copySegment(Database& source, Database& target, std::int64_t id) {
    source.run("SELECT * FROM segments WHERE id = ?", {id}, [&](const Row& row) {
        Values values = row.values();
        if (row.isNull(5)) {
            values.back() = compressBlocks(source, id);
        }
        target.run("INSERT INTO segments VALUES (?, ?, ?, ?, ?, ?)", values);
    });
}

void addPayloads(Database& source, Database& target, std::int64_t id,
                 const events::MessagePayloads& payloads) {
    const auto entries = insertPayloads(loadSegment(source, id), payloads);
    if (!entries) {
        source.fail({base::phrase("Cannot export the payloads: {0}", entries.error().phrase())});
    } else if (*entries && (*entries)->size() > kMaxSegmentBytes) {
        source.fail({base::phrase("Cannot export the payloads: they are too large")});
    } else if (*entries) {
        target.run("UPDATE segments SET has_payloads = 1, data = ? WHERE id = ?",
                   {compressEntries(source, **entries), id});
    }
}

/// Copies the rows that overlap `range`, clipped to it. A row that only touches it is omitted.
/// A finding keeps its start.
void copySummary(Database& source, Database& target, TimeRange range) {
    const Values bounds{range.from, range.until};
    const Values boundsAndEnd{range.from, range.until, queryObservedUntil(source)};
    const std::string clipped = "max(from_ms, ?1), min(coalesce(until_ms, ?3), ?2)";
    const std::string overlaps =
        " WHERE (from_ms < ?2 OR coalesce(until_ms, ?3) <= ?2)"
        " AND (from_ms >= ?1 OR coalesce(until_ms, ?3) > ?1)";
    const auto copy = [&](const char* table, const std::string& columns, const std::string& where,
                          const Values& parameters) {
        copyRows(source, target, table, "SELECT " + columns + " FROM " + table + where, parameters);
    };
    copy("recording", "*", "", {});
    copy("periods", "id, " + clipped, overlaps, boundsAndEnd);
    copy("node_states", clipped + ", node, state", overlaps, boundsAndEnd);
    if (hasTable(source, OptionalTable::Leaders)) {
        addTable(target, OptionalTable::Leaders);
        copy("leaders", clipped + ", site, leader, is_outage", overlaps, boundsAndEnd);
    }
    copy("findings",
         "id, from_ms, min(coalesce(until_ms, ?3), ?2), is_resolved AND until_ms <= ?2, "
         "detected_ms, code, severity, title, data",
         overlaps, boundsAndEnd);
    copy("events", "*", " WHERE at_ms BETWEEN ? AND ?", bounds);
    copy("suspicions", "*", " WHERE at_ms BETWEEN ? AND ?", bounds);
    for (const char* table : {"cluster_rtt", "node_rtt"}) {
        copy(table, "*", " WHERE from_ms BETWEEN ?1 AND ?2 AND until_ms <= ?2", bounds);
    }
    target.run("SELECT DISTINCT node FROM node_states", {}, [&](const Row& row) {
        copy("nodes", "*", " WHERE name = ?", row.values());
        copy("node_tags", "*", " WHERE node = ?", row.values());
    });
}

/// Removes the evidence and advice that were recorded after `end`. The segments have those that
/// applied before.
void removeLaterEvidence(Database& source, Database& target, base::WallTime end) {
    source.run("SELECT id, data FROM findings WHERE from_ms < ? AND coalesce(until_ms, ?) > ?",
               {end, queryObservedUntil(source), end + kEvidenceTolerance}, [&](const Row& row) {
                   if (auto finding = decodeFinding(row.blob(1))) {
                       finding->evidence.clear();
                       finding->candidates.clear();
                       finding->advice = {};
                       target.run("UPDATE findings SET data = ? WHERE id = ?",
                                  {encodeFinding(*finding), row.text(0)});
                   }
               });
}

void copyRange(Database& source, Database& target, TimeRange range,
               const events::MessagePayloads& payloads, std::atomic<int>& percent) {
    const std::vector<SegmentInfo> segments = selectSegments(source, range);
    if (segments.empty()) {
        source.fail({base::phrase("Cannot export: nothing was recorded in this time range")});
        return;
    }
    createSchema(target);
    for (std::size_t i = 0; i < segments.size(); ++i) {
        percent = static_cast<int>(100 * i / segments.size());
        copySegment(source, target, segments[i].id);
        if (!payloads.empty()) {
            addPayloads(source, target, segments[i].id, payloads);
        }
    }
    if (hasTable(source, OptionalTable::Journal)) {
        addTable(target, OptionalTable::Journal);
        copyRows(source, target, "journal",
                 "SELECT * FROM journal WHERE segment_id BETWEEN ? AND ?",
                 {segments.front().id, segments.back().id});
    }
    copySummary(source, target, {segments.front().time.from, segments.back().time.until});
    removeLaterEvidence(source, target, segments.back().time.until);
}

base::Status writeExport(Database& source, Database target, TimeRange range,
                         const events::MessagePayloads& payloads, std::atomic<int>& percent) {
    std::uint64_t sourceBytes = 0;
    const base::Status measured = source.transact([&] { sourceBytes = source.querySize(); });
    // Lets a session that continues the file apply its retention limits.
    target.run("PRAGMA auto_vacuum = INCREMENTAL");
    target.run("PRAGMA journal_mode = MEMORY");
    if (!measured || !target.status()) {
        return measured ? target.status() : measured;
    }
    return target.transact([&] {
        // The smallest rows count several times their stored size toward the limit.
        const base::Status copied =
            source.transact([&] { copyRange(source, target, range, payloads, percent); },
                            kMaxReadBytes + 4 * sourceBytes);
        if (!copied) {
            target.fail(copied.error());
        }
    });
}

}  // namespace

base::Status exportDatabase(Database& source, TimeRange range, const std::string& path,
                            const events::MessagePayloads& payloads, std::atomic<int>& percent) {
    std::error_code error;
    if (std::filesystem::equivalent(source.displayName(), path, error)) {
        return base::Error{base::phrase("Cannot export to {0}: it is the open recording", path)};
    }
    // An export may replace another recording, such as an earlier export.
    if (!base::hasRecordingSignature(path)) {
        if (base::Status allowed = base::checkOutputPath(path); !allowed) {
            return allowed;
        }
    }
    // SQLite writes by itself and cannot write to a pipe, so base::writeFile() does not apply.
    platform::FileReplacement file;
    error = file.open(path, base::NewFileMode::Private);
    if (error) {
        return makeWriteError(path, error);
    }
    platform::FileLock lock;
    if (base::Status locked = lockDatabase(lock, path); !locked) {
        return locked;
    }
    base::Status written =
        writeExport(source, Database(file.temporaryPath(), Database::Access::Write, path), range,
                    payloads, percent);
    if (!written) {
        return written;
    }
    error = file.commit();
    if (error) {
        return makeWriteError(path, error);
    }
    // SQLite would apply the log of the replaced database to the new file. Until the replacement
    // has succeeded, that log is still part of the old recording.
    deleteJournals(file.targetPath());
    return {};
}

}  // namespace swimscope::recording::storage
