// The saved form of the ViewMatrix. The member views of a cluster are nearly equal, so each column
// is saved as its differences from the previous column.
#include <algorithm>
#include <functional>

#include "engine/diagnosis/archive/state_layout.h"
#include "engine/diagnosis/limits.h"

namespace swimscope::diagnosis {

namespace {

/// The elements in which two vectors of the same size differ. Each new value is preceded by the
/// number of equal elements since the previous difference.
template <typename T>
using Differences = std::vector<std::pair<std::uint32_t, T>>;

template <typename T>
bool applyDifferences(std::vector<T>& current, const Differences<T>& differences) {
    std::size_t at = 0;
    for (const auto& [skipped, value] : differences) {
        if (skipped >= current.size() - at) {
            return false;
        }
        at += skipped;
        current[at++] = value;
    }
    return true;
}

/// An observer's entry for a member, or nullopt if the member is not listed.
using ListedRow = std::optional<poller::ViewRow>;

bool isSameListedRow(const poller::ViewRow* a, const poller::ViewRow* b) {
    return a && b ? a->state == b->state && a->incarnation == b->incarnation &&
                        isSameIdentity(a->identity, b->identity)
                  : !a && !b;
}

struct SavedColumn {
    /// Without its rows.
    poller::MemberViewRef view;
    base::Instant first{};
    bool isResponding = false;
    Differences<ListedRow> rows;
    /// The distinct values of Slot::since, in ascending order.
    std::vector<std::uint64_t> stamps;
    /// For each member, twice the index into `stamps`, plus Slot::hasEntryChanged. The times differ
    /// between columns, but their order rarely does.
    Differences<std::uint32_t> ages;
};

}  // namespace

/// Converts between a ViewMatrix and its saved form. Member Ids, counts and summaries are rebuilt.
class SavedMatrix {
public:
    explicit SavedMatrix(const ViewMatrix& matrix);

    /// Fills an empty matrix. Stops at the first error.
    void restore(Archive& archive, ViewMatrix& matrix) const;
    /// Returns a string that is equal only for a matrix and its unmodified copies.
    static std::string identify(const ViewMatrix& matrix);

    friend void transfer(Archive& archive, SavedMatrix& saved) {
        auto& [epoch, revision, names, columns] = saved;
        archive(epoch, revision, names, columns);
    }

private:
    static void restoreRows(Archive& archive, const ViewMatrix& matrix,
                            const std::vector<ListedRow>& listed, poller::ViewRows& rows,
                            ViewMatrix::Column& column);
    static void restoreSlots(Archive& archive, const std::vector<std::uint64_t>& stamps,
                             const std::vector<std::uint32_t>& ages, ViewMatrix::Column& column);

    std::optional<base::Instant> m_epoch;
    std::uint64_t m_revision = 0;
    std::vector<wire::IdentityRef> m_names;
    std::vector<SavedColumn> m_columns;
};

SavedMatrix::SavedMatrix(const ViewMatrix& matrix) {
    [[maybe_unused]] const auto& [epoch, names, revision, observers, columns, responderCount,
                                  completeViewCount, counts, summaries, majorityMetadata,
                                  conflictingMembers, areSummariesComplete] = matrix;
    m_epoch = epoch;
    m_revision = revision;
    const std::size_t size = names->order.size();
    for (const ViewMatrix::Id id : names->order) {
        m_names.push_back(names->byId[id]);
    }
    std::vector<const poller::ViewRow*> rows(size);
    std::vector<std::uint32_t> ages(size);
    for (const ViewMatrix::Column& column : columns) {
        std::vector<std::uint64_t> stamps;
        for (const ViewMatrix::Id id : names->order) {
            const std::uint64_t since = column.slot(id).since;
            if (stamps.empty() || stamps.back() != since) {
                stamps.push_back(since);
            }
        }
        std::ranges::sort(stamps);
        stamps.erase(std::unique(stamps.begin(), stamps.end()), stamps.end());
        SavedColumn saved{column.view, column.first, column.responding, {}, stamps, {}};
        std::uint32_t equalRows = 0;
        std::uint32_t equalAges = 0;
        for (std::size_t member = 0; member < size; ++member) {
            const ViewMatrix::Id id = names->order[member];
            const poller::ViewRow* row = matrix.rowById(id, column);
            if (isSameListedRow(rows[member], row)) {
                ++equalRows;
            } else {
                saved.rows.emplace_back(std::exchange(equalRows, 0),
                                        row ? ListedRow(*row) : std::nullopt);
            }
            rows[member] = row;
            const ViewMatrix::Slot slot = column.slot(id);
            const auto stamp = std::ranges::lower_bound(stamps, std::uint64_t{slot.since});
            const auto rank = static_cast<std::uint64_t>(stamp - stamps.begin());
            const auto age = static_cast<std::uint32_t>(2 * rank + slot.hasEntryChanged);
            if (std::exchange(ages[member], age) == age) {
                ++equalAges;
            } else {
                saved.ages.emplace_back(std::exchange(equalAges, 0), age);
            }
        }
        m_columns.push_back(std::move(saved));
    }
}

void SavedMatrix::restore(Archive& archive, ViewMatrix& matrix) const {
    constexpr std::size_t kCellBytes = sizeof(poller::ViewRow) + sizeof(ViewMatrix::Slot) +
                                       sizeof(ViewMatrix::Id) + sizeof(std::uint8_t);
    const auto getName = [](const wire::IdentityRef& identity) { return identity->name(); };
    if (!archive.require(m_columns.size() <= kMaxObservers && (m_epoch || m_columns.empty()) &&
                         m_revision <= INT64_MAX &&
                         std::ranges::adjacent_find(m_names, std::greater_equal(), getName) ==
                             m_names.end()) ||
        !archive.allocate(std::uint64_t{kCellBytes} * m_columns.size() * m_names.size())) {
        return;
    }
    // Each member's Id is its row.
    for (const wire::IdentityRef& name : m_names) {
        matrix.allocateId(name);
    }
    matrix.sortNames();
    std::vector<ListedRow> listed(m_names.size());
    std::vector<std::uint32_t> ages(m_names.size());
    poller::ViewRows rows;
    ViewMatrix::Column column;
    for (const SavedColumn& saved : m_columns) {
        if (!archive.require(saved.view && applyDifferences(listed, saved.rows) &&
                             applyDifferences(ages, saved.ages))) {
            return;
        }
        // Equal views share their rows.
        if (!column.ids || !saved.rows.empty()) {
            restoreRows(archive, matrix, listed, rows, column);
        }
        const auto view = std::make_shared<poller::MemberView>(*saved.view);
        view->rows = rows;
        column.view = view;
        column.first = saved.first;
        restoreSlots(archive, saved.stamps, ages, column);
        std::string observer = observerKey(*view);
        if (!archive.require(matrix.m_observers.empty() || matrix.m_observers.back() < observer)) {
            return;
        }
        matrix.m_observers.push_back(std::move(observer));
        matrix.m_columns.push_back(column);
        matrix.setResponding(matrix.m_columns.size() - 1, saved.isResponding);
    }
    matrix.m_epoch = m_epoch;
    matrix.m_revision = m_revision;
    matrix.computeSummaries();
}

void SavedMatrix::restoreRows(Archive& archive, const ViewMatrix& matrix,
                              const std::vector<ListedRow>& listed, poller::ViewRows& rows,
                              ViewMatrix::Column& column) {
    const MemberNames names = matrix.members();
    std::vector<poller::ViewRow> all;
    std::vector<ViewMatrix::Id> ids;
    for (ViewMatrix::Id id = 0; id < listed.size(); ++id) {
        if (const ListedRow& row = listed[id]) {
            archive.require(row->identity == names.identity(id) || row->name() == names[id]);
            all.push_back(*row);
            ids.push_back(id);
        }
    }
    archive.require(all.size() < std::size_t{1} << ViewMatrix::kRowBits);
    rows = std::move(all);
    column.ids = std::make_shared<const std::vector<ViewMatrix::Id>>(std::move(ids));
}

void SavedMatrix::restoreSlots(Archive& archive, const std::vector<std::uint64_t>& stamps,
                               const std::vector<std::uint32_t>& ages, ViewMatrix::Column& column) {
    std::vector<ViewMatrix::Slot> slots(ages.size());
    for (std::size_t id = 0; id < ages.size() && archive.require(ages[id] / 2 < stamps.size());
         ++id) {
        slots[id] = {0, 0, ages[id] % 2, stamps[ages[id] / 2]};
    }
    for (std::size_t row = 0; row < column.ids->size(); ++row) {
        ViewMatrix::Slot& slot = slots[(*column.ids)[row]];
        slot.row = row + 1;
        slot.state = static_cast<std::uint64_t>(column.view->rows[row].state);
    }
    column.setSlots(std::move(slots));
}

std::string SavedMatrix::identify(const ViewMatrix& matrix) {
    // A new view replaces the slots, and every other change increases the revision.
    std::string key = std::to_string(matrix.m_revision);
    for (const ViewMatrix::Column& column : matrix.m_columns) {
        key += ' ' + std::to_string(reinterpret_cast<std::uintptr_t>(column.slots.get()));
    }
    return key;
}

void transfer(Archive& archive, ViewMatrix& matrix) {
    // The cached ClusterStatus has a copy of the matrix, which is usually still current.
    archive.transferShared(matrix, SavedMatrix::identify(matrix), [&] {
        SavedMatrix saved(matrix);
        archive(saved);
        if (archive.hasLoaded()) {
            saved.restore(archive, matrix);
        }
    });
}

}  // namespace swimscope::diagnosis
