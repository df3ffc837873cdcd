#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "engine/monitor/recording/codec/mapper.h"

/// Sparse changes of tables whose rows are inserted and removed; see pb::RowChanges.
namespace swimscope::recording::codec {

using RowGaps = google::protobuf::RepeatedField<std::uint32_t>;

/// For each row of a table, its index in the previous version of the table, or kNewRow.
using RowOrigins = std::vector<std::size_t>;
inline constexpr std::size_t kNewRow = SIZE_MAX;

/// Stores ascending indexes.
void encodeRowIndexes(std::span<const std::size_t> rows, RowGaps& gaps);
/// Returns ascending indexes below `size`. Any other index makes the mapper invalid.
std::vector<std::size_t> decodeRowIndexes(Mapper& mapper, const RowGaps& gaps, std::size_t size);

/// Both lists have one number per row.
pb::RowChanges encodeRowChanges(std::span<const std::uint64_t> before,
                                std::span<const std::uint64_t> after);
/// Calls `apply(row, difference)` for each changed row of a table with `size` rows.
template <typename Apply>
void decodeRowChanges(Mapper& mapper, const pb::RowChanges& pb, std::size_t size, Apply apply) {
    if (!mapper.require(pb.rows_size() == pb.differences_size())) {
        return;
    }
    int index = 0;
    for (const std::size_t row : decodeRowIndexes(mapper, pb.rows(), size)) {
        apply(row, static_cast<std::uint64_t>(pb.differences(index++)));
    }
}

/// Returns the values in the order of the new rows. A new row gets the default value.
template <typename Value>
std::vector<Value> reorderRows(const std::vector<Value>& values, const RowOrigins& origins) {
    std::vector<Value> reordered(origins.size());
    for (std::size_t row = 0; row < origins.size(); ++row) {
        if (origins[row] != kNewRow) {
            reordered[row] = values[origins[row]];
        }
    }
    return reordered;
}

}  // namespace swimscope::recording::codec
