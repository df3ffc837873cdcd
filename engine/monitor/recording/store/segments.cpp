#include "engine/monitor/recording/store/segments.h"

#include <memory>

#include <zstd.h>

#include "engine/monitor/recording/store/files.h"

namespace swimscope::recording::storage {

namespace {

constexpr int kCompressionLevel = 9;

base::Bytes joinBlocks(Database& database, std::int64_t id) {
    base::Bytes entries;
    database.run("SELECT data FROM blocks WHERE segment_id = ? ORDER BY id", {id},
                 [&](const Row& row) {
                     const base::BytesView block = row.blob(0);
                     if (entries.size() + block.size() > kMaxSegmentBytes) {
                         database.failAsDamaged();
                         return;
                     }
                     entries.insert(entries.end(), block.begin(), block.end());
                 });
    return entries;
}

base::Bytes decompressFrame(Database& database, base::BytesView frame) {
    // The error values for an invalid or unknown size also exceed the limit.
    const auto size = ZSTD_getFrameContentSize(frame.data(), frame.size());
    base::Bytes entries(size <= kMaxSegmentBytes ? size : 0);
    if (size > kMaxSegmentBytes ||
        ZSTD_decompress(entries.data(), entries.size(), frame.data(), frame.size()) != size) {
        database.failAsDamaged();
    }
    return entries;
}

}  // namespace

std::vector<SegmentInfo> querySegments(Database& database) {
    std::vector<SegmentInfo> segments;
    database.run("SELECT id, from_ms, until_ms, starts_session FROM segments ORDER BY id", {},
                 [&](const Row& row) {
                     const TimeRange time = row.range(1);
                     if (!segments.empty() && time.from < segments.back().time.until) {
                         database.failAsDamaged();
                     }
                     segments.push_back({row.integer(0), time, row.integer(3, 1) == 1});
                 });
    return segments;
}

base::Bytes loadSegment(Database& database, std::int64_t id) {
    std::optional<base::Bytes> entries;
    database.run("SELECT data FROM segments WHERE id = ?", {id}, [&](const Row& row) {
        entries = row.isNull(0) ? joinBlocks(database, id) : decompressFrame(database, row.blob(0));
    });
    if (!entries) {
        database.fail({base::phrase("Cannot read {0}: this part of the recording has been deleted",
                                    database.displayName())});
        return {};
    }
    return *std::move(entries);
}

base::Bytes compressBlocks(Database& database, std::int64_t id) {
    return compressEntries(database, joinBlocks(database, id));
}

base::Bytes compressEntries(Database& database, base::BytesView entries) {
    const std::unique_ptr<ZSTD_CCtx, decltype(&ZSTD_freeCCtx)> context(ZSTD_createCCtx(),
                                                                       &ZSTD_freeCCtx);
    if (context) {
        ZSTD_CCtx_setParameter(context.get(), ZSTD_c_compressionLevel, kCompressionLevel);
        // SQLite has no page checksums.
        ZSTD_CCtx_setParameter(context.get(), ZSTD_c_checksumFlag, 1);
        base::Bytes frame(ZSTD_compressBound(entries.size()));
        const std::size_t size = ZSTD_compress2(context.get(), frame.data(), frame.size(),
                                                entries.data(), entries.size());
        if (!ZSTD_isError(size)) {
            frame.resize(size);
            return frame;
        }
    }
    database.fail(
        makeWriteError(database.displayName(), make_error_code(std::errc::not_enough_memory)));
    return {};
}

void compactSegments(Database& database, std::int64_t endId) {
    std::vector<std::int64_t> ids;
    database.run("SELECT DISTINCT segment_id FROM blocks WHERE segment_id < ?", {endId},
                 [&](const Row& row) { ids.push_back(row.integer(0)); });
    for (const std::int64_t id : ids) {
        const Values parameters{compressBlocks(database, id), id};
        // Deleting first lets the frame reuse the pages of the blocks.
        database.run("DELETE FROM blocks WHERE segment_id = ?", {id});
        database.run("UPDATE segments SET data = ? WHERE id = ?", parameters);
    }
}

}  // namespace swimscope::recording::storage
