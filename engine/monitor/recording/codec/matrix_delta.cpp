#include "engine/monitor/recording/codec/matrix_delta.h"

#include <algorithm>

#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/recording/codec/mapping.h"

namespace swimscope::recording::codec {

namespace {

using diagnosis::ObserverKey;
using diagnosis::ViewMatrix;

/// The memory of a cell, and of a column in each copy of the matrix.
constexpr std::uint64_t kCellBytes = 13;
constexpr std::uint64_t kColumnBytes = 128;

bool isValidMatrixSize(Mapper& mapper, std::uint64_t columns) {
    return columns <= diagnosis::kMaxObservers &&
           mapper.tables().peakRowCount * columns <= kMaxMatrixCells;
}

/// Counts the memory that a matrix does not share with the previous one. A removal of members
/// replaces the cells of all columns.
void chargeMatrix(Mapper& mapper, const pb::MatrixDelta& pb, const ViewMatrix& after,
                  bool hasRemovedMembers) {
    const std::uint64_t columns = after.observers().size();
    const std::uint64_t replaced =
        hasRemovedMembers ? columns : static_cast<std::uint64_t>(pb.changed_size());
    mapper.chargeSegment(columns * kColumnBytes +
                         replaced * mapper.tables().peakRowCount * kCellBytes);
    for (const ObserverKey& observer : after.observers()) {
        mapper.charge(observer.text().size());
    }
}

/// Returns the column of `before` that a column of `after` continues. An observer that was removed
/// and added again has a new column.
std::optional<std::size_t> findEarlierColumn(const ViewMatrix& before, const ViewMatrix& after,
                                             std::size_t column) {
    const auto earlier = before.findObserver(after.observers()[column]);
    if (earlier && before.firstViewTime(*earlier) == after.firstViewTime(column)) {
        return earlier;
    }
    return std::nullopt;
}

/// Returns the stamps on which the stored differences of a column are based.
std::vector<std::uint64_t> predictStamps(const ViewMatrix& before, const ViewMatrix& after,
                                         std::size_t column, const RowOrigins& origins) {
    if (const auto earlier = findEarlierColumn(before, after, column)) {
        return reorderRows(before.stamps(*earlier), origins);
    }
    std::vector<std::uint64_t> stamps(origins.size());
    const ViewMatrix::ColumnReader reader = after.columnReader(column);
    const std::uint64_t first = after.firstStamp(column);
    for (std::size_t row = 0; row < stamps.size(); ++row) {
        if (reader.state(row)) {
            stamps[row] = first;
        }
    }
    return stamps;
}

/// Stores a view that is not among the recent inputs. Its state counts toward `stateBytes`.
Reference storeView(Mapper& mapper, poller::MemberView view, std::size_t& stateBytes) {
    if (stateBytes + view.stateBytes() <= kMaxStoredStateBytes) {
        stateBytes += view.stateBytes();
    } else {
        view.userState.clear();
        view.state.reset();
        view.omitted = {.isRestored = true};
    }
    return mapper.mapDefinition<pb::FetchSucceeded>(0, view, codec::map);
}

poller::MemberViewRef loadView(Mapper& mapper, const pb::ColumnDelta& pb,
                               const ObserverKey& observer) {
    if (pb.stored_view() != 0) {
        auto view = std::make_shared<poller::MemberView>();
        mapper.mapDefinition<pb::FetchSucceeded>(pb.stored_view(), *view, codec::map);
        mapper.require(ObserverKey(*view) == observer);
        return view;
    }
    const auto polled = mapper.tables().polledViews.find(observer);
    return mapper.require(polled != mapper.tables().polledViews.end()) ? polled->second : nullptr;
}

/// Applies the view and the state of one column, and returns its observer.
ObserverKey decodeColumn(Mapper& mapper, const pb::ColumnDelta& pb, ViewMatrix& matrix) {
    ObserverKey observer{std::string(mapper.resolve(pb.observer()))};
    const bool isNew = !matrix.findObserver(observer);
    const bool lacksFirstView = isNew && pb.has_same_view();
    mapper.require(matrix.epoch() && isNew == pb.has_first_view_time() && !lacksFirstView);
    if (!pb.has_same_view()) {
        base::Instant first{};
        convert(mapper, pb.first_view_time(), first);
        poller::MemberViewRef view = loadView(mapper, pb, observer);
        if (mapper.require(view && isValidMatrixSize(mapper, matrix.observers().size() + isNew))) {
            matrix.storeView(std::move(view), first);
        }
    }
    if (mapper.isValid()) {
        matrix.setResponding(*matrix.findObserver(observer), !pb.is_stale());
    }
    return observer;
}

}  // namespace

void encodeMatrix(Mapper& mapper, pb::MatrixDelta& pb, const ViewMatrix& before,
                  const ViewMatrix& after, const RowOrigins& origins) {
    const std::size_t columns = after.observers().size();
    if (!mapper.require(isValidMatrixSize(mapper, columns) &&
                        (columns == 0 || after.members().size() == origins.size()))) {
        return;
    }
    // The epochs differ if the status comes from another analyzer, which replaces all columns.
    const bool isRestarted = after.epoch() != before.epoch();
    if (std::optional<base::Instant> epoch = after.epoch(); epoch && isRestarted) {
        pb.set_epoch(convert(mapper, 0, *epoch));
    }
    const ViewMatrix empty;
    const ViewMatrix& earlierMatrix = isRestarted ? empty : before;
    std::vector<std::size_t> removed;
    for (std::size_t column = 0; column < before.observers().size(); ++column) {
        if (isRestarted || !findEarlierColumn(after, before, column)) {
            removed.push_back(column);
        }
    }
    encodeRowIndexes(removed, *pb.mutable_removed());

    std::size_t stateBytes = 0;
    for (std::size_t column = 0; column < columns; ++column) {
        const auto earlier = findEarlierColumn(earlierMatrix, after, column);
        pb::ColumnDelta delta;
        delta.set_is_stale(!after.isResponding(column));
        delta.set_has_same_view(earlier && earlierMatrix.view(*earlier) == after.view(column));
        if (!earlier || !after.sharesColumn(column, earlierMatrix, *earlier)) {
            const pb::RowChanges stamps = encodeRowChanges(
                predictStamps(earlierMatrix, after, column, origins), after.stamps(column));
            mapper.require(stamps.ByteSizeLong() <= kMaxMessageBytes);
            delta.set_stamps(mapper.define(stamps.SerializeAsString()));
        }
        if (delta.has_same_view() && delta.stamps() == 0 &&
            earlierMatrix.isResponding(*earlier) == after.isResponding(column)) {
            continue;
        }
        const ObserverKey& observer = after.observers()[column];
        delta.set_observer(mapper.define(observer.text()));
        if (!earlier) {
            base::Instant first = after.firstViewTime(column);
            delta.set_first_view_time(convert(mapper, 0, first));
        }
        const auto polled = mapper.tables().polledViews.find(observer);
        const bool isPolled =
            polled != mapper.tables().polledViews.end() && polled->second == after.view(column);
        if (!delta.has_same_view() && !isPolled) {
            delta.set_stored_view(storeView(mapper, *after.view(column), stateBytes));
        }
        *pb.add_changed() = std::move(delta);
    }
    const auto keptRows =
        origins.size() - static_cast<std::size_t>(std::ranges::count(origins, kNewRow));
    chargeMatrix(mapper, pb, after, /*hasRemovedMembers=*/keptRows < before.members().size());
}

void decodeMatrix(Mapper& mapper, const pb::MatrixDelta& pb, const ViewMatrix& before,
                  ViewMatrix& after, const RowOrigins& origins, const MemberChanges& members) {
    const std::vector<std::size_t> removed =
        decodeRowIndexes(mapper, pb.removed(), before.observers().size());
    if (pb.has_epoch()) {
        base::Instant epoch{};
        convert(mapper, pb.epoch(), epoch);
        mapper.require(removed.size() == before.observers().size());
        after.setEpoch(epoch);
    }
    for (const std::size_t column : removed) {
        after.removeObserver(before.observers()[column]);
    }
    // A removed column is no base for the stamps of a new column with the same observer.
    const ViewMatrix earlierMatrix = after;
    after.addMembers(members.inserted);

    const std::size_t rows = origins.size() + members.removed.size();
    if (!mapper.require(after.members().size() == rows &&
                        isValidMatrixSize(mapper, after.observers().size()))) {
        return;
    }
    std::vector<ObserverKey> observers;
    for (const pb::ColumnDelta& column : pb.changed()) {
        ObserverKey observer = decodeColumn(mapper, column, after);
        // A view adds a row for each name that is not a member.
        if (!mapper.require((observers.empty() || observers.back() < observer) &&
                            after.members().size() == rows)) {
            return;
        }
        observers.push_back(std::move(observer));
    }
    if (!members.removed.empty()) {
        after.removeMembers(members.removed);
    }
    if (!mapper.require(after.members().size() == origins.size())) {
        return;
    }
    chargeMatrix(mapper, pb, after, !members.removed.empty());
    for (std::size_t i = 0; i < observers.size(); ++i) {
        const std::size_t column = *after.findObserver(observers[i]);
        std::vector<std::uint64_t> stamps = predictStamps(earlierMatrix, after, column, origins);
        pb::RowChanges changes;
        if (!mapper.parse(changes, mapper.resolve(pb.changed(static_cast<int>(i)).stamps()))) {
            return;
        }
        decodeRowChanges(mapper, changes, stamps.size(),
                         [&](std::size_t row, std::uint64_t change) { stamps[row] += change; });
        after.setStamps(column, stamps);
    }
    after.computeSummaries();
}

}  // namespace swimscope::recording::codec
