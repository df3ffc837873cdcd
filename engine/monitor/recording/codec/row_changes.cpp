#include "engine/monitor/recording/codec/row_changes.h"

namespace swimscope::recording::codec {

void encodeRowIndexes(std::span<const std::size_t> rows, RowGaps& gaps) {
    std::size_t next = 0;
    for (const std::size_t row : rows) {
        gaps.Add(static_cast<std::uint32_t>(row - next));
        next = row + 1;
    }
}

std::vector<std::size_t> decodeRowIndexes(Mapper& mapper, const RowGaps& gaps, std::size_t size) {
    std::vector<std::size_t> rows;
    std::size_t next = 0;
    for (const std::uint32_t gap : gaps) {
        if (!mapper.require(gap < size - next)) {
            return {};
        }
        rows.push_back(next + gap);
        next = rows.back() + 1;
    }
    return rows;
}

pb::RowChanges encodeRowChanges(std::span<const std::uint64_t> before,
                                std::span<const std::uint64_t> after) {
    pb::RowChanges changes;
    std::vector<std::size_t> rows;
    for (std::size_t row = 0; row < after.size(); ++row) {
        if (after[row] != before[row]) {
            rows.push_back(row);
            changes.add_differences(static_cast<std::int64_t>(after[row] - before[row]));
        }
    }
    encodeRowIndexes(rows, *changes.mutable_rows());
    return changes;
}

}  // namespace swimscope::recording::codec
