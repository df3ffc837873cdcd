#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/common/base/cow_array.h"
#include "engine/monitor/diagnosis/status/observer_key.h"
#include "engine/monitor/poller/member_view.h"

namespace swimscope::diagnosis {

/// The state that one observer reports for one member.
struct ViewCell {
    wire::NodeState state = wire::NodeState::Unknown;
    std::uint32_t incarnation = 0;
    /// False if the observer does not list the member.
    bool listed = false;
    /// True if the entry differs from the observer's previous member list.
    bool changed = false;
    /// True if the metadata differs from what most observers report at the same incarnation.
    bool hasMinorityMeta = false;
    /// The time since which the observer has reported this entry unchanged.
    base::Instant since{};
    /// True if the observer's first member list already had this entry, so it may be older than
    /// `since`.
    bool isStartTimeEstimated = false;

    bool operator==(const ViewCell&) const = default;
};

/// Counts the states that the responding observers report for a member, excluding the member's own
/// view.
struct Tally {
    std::uint32_t alive = 0;
    std::uint32_t suspect = 0;
    std::uint32_t dead = 0;
    std::uint32_t left = 0;
    /// Number of complete member lists that do not include the member.
    std::uint32_t absent = 0;

    std::uint32_t listedCount() const { return alive + suspect + dead + left; }
    std::uint32_t total() const { return listedCount() + absent; }
    /// Returns the number of observers that report the member alive or suspect, and so still probe
    /// it.
    std::uint32_t liveCount() const { return alive + suspect; }
    bool operator==(const Tally&) const = default;
};

/// A sorted range over the member names of a ViewMatrix. Valid until the matrix changes.
class MemberNames {
public:
    class Iterator {
    public:
        Iterator(const wire::IdentityRef* byId, const std::uint32_t* at) : m_byId(byId), m_at(at) {}
        std::string_view operator*() const { return m_byId[*m_at]->name(); }
        Iterator& operator++() {
            ++m_at;
            return *this;
        }
        bool operator==(const Iterator&) const = default;

    private:
        const wire::IdentityRef* m_byId;
        const std::uint32_t* m_at;
    };

    MemberNames(const wire::IdentityRef* byId, std::span<const std::uint32_t> order)
        : m_byId(byId), m_order(order) {}
    std::size_t size() const { return m_order.size(); }
    std::string_view operator[](std::size_t member) const { return identity(member)->name(); }
    /// Returns the identity object that stores the member's name. Its address and metadata may be
    /// outdated.
    const wire::IdentityRef& identity(std::size_t member) const { return m_byId[m_order[member]]; }
    Iterator begin() const { return {m_byId, m_order.data()}; }
    Iterator end() const { return {m_byId, m_order.data() + m_order.size()}; }

private:
    const wire::IdentityRef* m_byId;
    std::span<const std::uint32_t> m_order;
};

/// Holds the latest member view of every observer. Rows are members, sorted bytewise by name.
/// Columns are observers, sorted by ObserverKey.
///
/// Views are sorted by name, so one pass finds the added, removed and changed entries, and only
/// those are recounted. Copies share names and columns, so one thread can update a matrix while
/// another reads a copy.
class ViewMatrix {
private:
    /// Identifies a member for as long as it has a row.
    using Id = std::uint32_t;
    /// A column index or a number of columns.
    using ColumnIndex = std::uint16_t;
    static constexpr ColumnIndex kNoColumn = 0xffff;
    static constexpr int kRowBits = 19;
    static constexpr int kStampBits = 41;
    struct Slot {
        /// Index into the view's rows plus one, or 0 if the member is not listed.
        std::uint64_t row : kRowBits = 0;
        std::uint64_t state : 3 = 0;
        std::uint64_t hasEntryChanged : 1 = 0;
        /// Milliseconds since m_epoch. The range is 69 years.
        std::uint64_t since : kStampBits = 0;
    };
    static_assert(sizeof(Slot) == 8);

public:
    /// Gives fast access to one observer's column, for loops over many members. Valid until the
    /// matrix changes. Without it and the compact vectors of Column, evaluating 1,000 views takes
    /// about 40% longer (tests/bench/diagnosis_bench.cpp).
    class ColumnReader {
    public:
        /// Returns the reported state of `member`, or nullopt if it is not listed.
        std::optional<wire::NodeState> state(std::size_t member) const {
            const Id id = m_order[member];
            return id < m_states.size() && m_states[id] != 0
                       ? std::optional(static_cast<wire::NodeState>(m_states[id] - 1))
                       : std::nullopt;
        }
        /// See ViewCell::since.
        base::Instant reportStartTime(std::size_t member) const {
            const Id id = m_order[member];
            const Slot slot = id < m_slots.size() ? m_slots[id] : Slot{};
            return slot.row == 0 && slot.since == 0
                       ? m_first
                       : m_epoch + std::chrono::milliseconds(static_cast<std::int64_t>(slot.since));
        }

    private:
        friend class ViewMatrix;
        ColumnReader(std::span<const Id> order, std::span<const std::uint8_t> reported,
                     std::span<const Slot> slots, base::Instant epoch, base::Instant first)
            : m_order(order), m_states(reported), m_slots(slots), m_epoch(epoch), m_first(first) {}

        std::span<const Id> m_order;
        std::span<const std::uint8_t> m_states;
        std::span<const Slot> m_slots;
        base::Instant m_epoch;
        base::Instant m_first;
    };

    ViewMatrix();

    /// Stores a node's member list in place of its previous one and adds rows for new members.
    /// Returns false and ignores the list if it was received incompletely and is shorter than the
    /// previous one, or if kMaxObservers would be exceeded.
    bool updateView(poller::MemberViewRef view);
    /// Sets whether the observer counts in tallies. updateView() marks an observer as responding.
    void setResponding(std::size_t observer, bool responding);
    /// Adds a row for `member`, even if no observer lists it.
    void addMember(const std::string& member);
    /// Removes the rows of `members`, except for those that an observer still lists.
    void removeMembers(const std::vector<std::string>& members);
    /// Removes the observer's column.
    void removeObserver(const ObserverKey& observer);

    MemberNames members() const { return {m_names->byId.data(), m_names->order}; }
    const std::vector<ObserverKey>& observers() const { return m_observers; }
    std::optional<std::size_t> findMember(std::string_view name) const;
    /// Returns the column whose key has the text `name`. Does not allocate a key.
    std::optional<std::size_t> findObserver(std::string_view name) const;
    std::optional<std::size_t> findObserver(const ObserverKey& observer) const {
        return findObserver(observer.text());
    }
    /// Returns the column that holds the member's own member list, or nullopt if that list is not
    /// stored.
    std::optional<std::size_t> selfColumn(std::size_t member) const {
        const ColumnIndex column = summary(member).selfColumn;
        return column == kNoColumn ? std::nullopt : std::optional<std::size_t>(column);
    }
    bool isResponding(std::size_t observer) const { return m_columns[observer].responding; }
    std::size_t responderCount() const { return m_responderCount; }

    /// Returns a counter that increases whenever a row, an entry or the set of responding observers
    /// changes.
    std::uint64_t revision() const { return m_revision; }

    /// Returns the member view stored in a column.
    const poller::MemberViewRef& view(std::size_t observer) const {
        return m_columns[observer].view;
    }
    ViewCell cell(std::size_t member, std::size_t observer) const;
    /// Returns the observer's entry for `member`, or null if it is not listed. Cheaper than cell().
    const poller::ViewRow* row(std::size_t member, std::size_t observer) const;
    ColumnReader columnReader(std::size_t observer) const {
        const Column& column = m_columns[observer];
        return {m_names->order, *column.states, column.slotSpan, m_epoch.value_or(base::Instant{}),
                column.first};
    }
    /// See ViewCell::changed and ViewCell::since.
    bool hasEntryChanged(std::size_t member, std::size_t observer) const;
    base::Instant reportStartTime(std::size_t member, std::size_t observer) const {
        return columnReader(observer).reportStartTime(member);
    }

    Tally tally(std::size_t member) const;
    /// Returns the entry with the highest incarnation, preferring an alive one. Stale views do not
    /// count if a current view reports the member live. Returns null if no view lists the member.
    const poller::ViewRow* newestEntry(std::size_t member) const {
        const ColumnIndex column = summary(member).newestColumn;
        return column == kNoColumn ? nullptr : row(member, column);
    }
    /// Returns true if two observers report different metadata for the same incarnation of
    /// `member`.
    bool hasMetadataConflict(std::size_t member) const {
        return summary(member).hasMetadataConflict;
    }
    /// Returns true if two observers that do not report `member` as dead or left have different
    /// addresses for it.
    bool hasAddressConflict(std::size_t member) const { return summary(member).hasAddressConflict; }
    /// Returns the sorted rows for which hasMetadataConflict() or hasAddressConflict() is true.
    std::vector<std::size_t> conflictingMembers() const;
    /// Computes all lazily cached summaries. Afterward, const methods do not modify the object, so
    /// several threads can read a copy.
    void computeSummaries() const;

    // A recording copies a matrix with the following methods. A *stamp* is a compact form of
    // ViewCell::since and ViewCell::changed: twice the milliseconds since epoch(), plus 1 if
    // changed.

    /// Returns the time of the first view, or nullopt before that view.
    std::optional<base::Instant> epoch() const { return m_epoch; }
    void setEpoch(base::Instant epoch) { m_epoch = epoch; }
    base::Instant firstViewTime(std::size_t observer) const { return m_columns[observer].first; }
    /// Returns the stamp of the entries in the observer's first view.
    std::uint64_t firstStamp(std::size_t observer) const {
        return 2 * toTimestamp(firstViewTime(observer));
    }
    /// Returns one stamp per row.
    std::vector<std::uint64_t> stamps(std::size_t observer) const;
    /// `stamps` has one element per row.
    void setStamps(std::size_t observer, std::span<const std::uint64_t> stamps);
    /// Returns true if a column of `other`, which is an earlier or later copy of this matrix, is
    /// known to have the same view and stamps.
    bool sharesColumn(std::size_t observer, const ViewMatrix& other,
                      std::size_t otherObserver) const {
        return m_columns[observer].slots == other.m_columns[otherObserver].slots;
    }
    /// Adds a row for each member that has none. `sorted` is sorted by name.
    void addMembers(std::span<const wire::IdentityRef> sorted);
    /// Like updateView(), but accepts every view. `first` applies to a new column. Requires an
    /// epoch.
    void storeView(poller::MemberViewRef view, base::Instant first);

private:
    struct Column {
        poller::MemberViewRef view;
        /// When the observer's first view was received.
        base::Instant first{};
        bool responding = false;
        /// `ids` maps each row of the view to its member Id. `slots` is indexed by Id, and an Id
        /// beyond its end is not listed in the view. Copies of the matrix share both vectors.
        std::shared_ptr<const std::vector<Id>> ids;
        std::shared_ptr<const std::vector<Slot>> slots;
        /// A span over `slots` that saves one indirection.
        std::span<const Slot> slotSpan;
        /// The state of each slot plus one, or 0 if not listed. At one byte per entry, even a
        /// thousand views can be scanned quickly.
        std::shared_ptr<const std::vector<std::uint8_t>> states;

        Slot slot(Id id) const { return id < slotSpan.size() ? slotSpan[id] : Slot{}; }
        void setSlots(std::vector<Slot> now);
    };
    struct NameTable {
        std::vector<wire::IdentityRef> byId;
        std::vector<Id> free;
        /// Ids sorted by name. While a view is being added, only the first `sorted` entries are in
        /// order.
        std::vector<Id> order;
        std::size_t sorted = 0;
    };
    struct StateCounts {
        ColumnIndex alive = 0;
        ColumnIndex suspect = 0;
        ColumnIndex dead = 0;
        ColumnIndex left = 0;
        /// Number of responding nodes, other than the member itself, whose member list was received
        /// in full and includes the member.
        ColumnIndex completeViews = 0;
    };
    /// Per-member results of a scan over all columns, cached until an entry for the member changes.
    struct Summary {
        ColumnIndex newestColumn = kNoColumn;
        ColumnIndex selfColumn = kNoColumn;
        bool hasMetadataConflict : 1 = false;
        bool hasAddressConflict : 1 = false;
        bool known : 1 = false;
    };
    /// The most common metadata for each incarnation, including all ties.
    using MajorityMetadata = std::vector<std::pair<std::uint32_t, wire::IdentityRef>>;

    /// Shifts the cached column indexes after the observer's column was inserted (`by` is 1) or
    /// removed (`by` is -1).
    void shiftColumnIndexes(const ObserverKey& observer, std::size_t from, int by);
    void invalidateSummary(Id id);
    /// Returns the Id for a name, adding it if needed. The search starts at `from` and advances it,
    /// so names must be looked up in sorted order.
    Id findOrAddId(const wire::IdentityRef& identity, std::size_t& from);
    Id allocateId(wire::IdentityRef named);
    void sortNames();
    std::size_t findOrAddColumn(const ObserverKey& observer, base::Instant first);
    void fillColumn(Column& column, const ObserverKey& observer, const poller::MemberView& view);
    /// Adds (`by` is 1) or subtracts (`by` is -1) an entry in the member's per-state counts.
    /// `isComplete` is false if the entry's member list was received incompletely.
    void adjustCounts(const ObserverKey& observer, Id id, const poller::ViewRow& row,
                      bool isComplete, int by);
    std::uint64_t toTimestamp(base::Instant instant) const;
    const poller::ViewRow* rowById(Id id, const Column& column) const;
    const Summary& summary(std::size_t member) const {
        const Id id = m_names->order[member];
        return m_summaries[id].known ? m_summaries[id] : computeSummary(id);
    }
    const Summary& computeSummary(Id id) const;
    MajorityMetadata findMajorityMetadata(Id id) const;

    std::optional<base::Instant> m_epoch;
    base::Ref<NameTable> m_names;
    std::uint64_t m_revision = 0;
    std::vector<ObserverKey> m_observers;
    std::vector<Column> m_columns;
    std::size_t m_responderCount = 0;
    std::size_t m_completeViewCount = 0;
    // Indexed by Id.
    base::CowArray<StateCounts> m_counts;
    mutable base::CowArray<Summary> m_summaries;
    /// Has entries only for members whose metadata differs between observers.
    mutable std::map<Id, MajorityMetadata> m_majorityMetadata;
    /// Members whose cached summary shows differing metadata or addresses.
    mutable std::set<Id> m_conflictingMembers;
    /// True if all summaries are cached.
    mutable bool m_summariesComplete = false;
};

/// Returns true if the metadata is identical or has the same tags in a different order. Go encodes
/// maps in random order.
bool isSameMetadata(base::BytesView a, base::BytesView b);

/// Returns true if the member's own latest member list shows it as left or omits it. An omission
/// also means that it left, because a node that keeps running reaps its own entry 30 seconds after
/// leaving (protocol.md 5.7).
bool reportsSelfAsLeft(const ViewMatrix& matrix, std::size_t member);

}  // namespace swimscope::diagnosis
