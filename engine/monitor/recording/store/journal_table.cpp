#include "engine/monitor/recording/store/journal_table.h"

#include <algorithm>

#include "engine/monitor/recording/codec/segment_codec.h"
#include "engine/monitor/recording/store/schema.h"

namespace swimscope::recording::storage {

namespace {

constexpr std::size_t kMaxEntriesPerRow = 1000;
/// Limit on the decoded size of the rows of one query.
constexpr std::uint64_t kMaxJournalExpansion = 64'000'000;

/// Returns the entries up to the first error, and adds their decoded size to `expansion`.
std::vector<events::JournalEntry> decodeJournalRow(base::BytesView bytes,
                                                   std::uint64_t& expansion) {
    SegmentDecoder decoder;
    std::vector<events::JournalEntry> entries;
    while (entries.size() < kMaxEntriesPerRow &&
           expansion + decoder.expansion() < kMaxJournalExpansion) {
        auto next = decoder.decode(bytes);
        if (!next || !*next) {
            break;
        }
        auto* entry =
            std::get_if<events::JournalEntry>(std::get_if<events::SessionEvent>(&(*next)->content));
        if (!entry) {
            break;
        }
        entry->time = (*next)->wallTime;
        entries.push_back(std::move(*entry));
    }
    expansion += decoder.expansion();
    return entries;
}

}  // namespace

void insertJournalRows(Batch& batch, std::int64_t segmentId,
                       std::vector<events::JournalEntry> entries) {
    for (std::size_t first = 0; first < entries.size(); first += kMaxEntriesPerRow) {
        SegmentEncoder encoder(/*includePayloads=*/false);
        base::Bytes data;
        for (std::size_t i = first; i < std::min(first + kMaxEntriesPerRow, entries.size()); ++i) {
            // Each row would repeat the metadata.
            entries[i].identity = {};
            encoder.encode({{}, entries[i].time, events::SessionEvent(entries[i])}, data);
        }
        batch.push_back({"INSERT INTO journal (segment_id, from_ms, data) VALUES (?, ?, ?)",
                         {segmentId, entries[first].time, std::move(data)}});
    }
}

events::JournalHistory queryJournal(Database& database, base::WallTime end,
                                    std::int64_t endSegmentId) {
    constexpr std::size_t kLimit = events::JournalHistory::kMaxEntries;
    auto entries = std::make_shared<std::vector<events::JournalEntry>>();
    std::uint64_t expansion = 0;
    const auto addRow = [&](const Row& row) {
        if (entries->size() >= kLimit) {
            return;
        }
        std::vector<events::JournalEntry> decoded = decodeJournalRow(row.blob(0), expansion);
        std::erase_if(decoded, [end](const auto& entry) { return entry.time >= end; });
        std::move(decoded.rbegin(), decoded.rend(), std::back_inserter(*entries));
    };
    if (hasTable(database, OptionalTable::Journal)) {
        database.run(
            "SELECT data FROM journal WHERE from_ms < ? AND segment_id < ? ORDER BY id DESC LIMIT "
            "?",
            {std::min(end, kLatestTime), endSegmentId, kLimit}, addRow);
    }
    entries->resize(std::min(entries->size(), kLimit));
    std::ranges::reverse(*entries);
    return {std::move(entries)};
}

}  // namespace swimscope::recording::storage
