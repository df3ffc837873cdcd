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

#include "engine/base/cow_array.h"
#include "engine/poller/member_view.h"

namespace swimscope::diagnosis {

/// One observer's word about one member.
struct ViewCell {
    poller::ReportedState state = poller::ReportedState::Unknown;
    std::uint32_t incarnation = 0;
    /// False: the observer does not list this member.
    bool listed = false;
    /// The observer said otherwise in its table before.
    bool changed = false;
    /// The metadata is not what most observers hold at the same incarnation.
    bool hasMinorityMeta = false;
    /// When the first of the observer's tables in a row that say this was read: now less this is
    /// the age of the opinion, as far as we can know it.
    base::Instant since{};
    /// The first of all its tables said so.
    bool sinceIsUpperBound = false;
};

/// How the present observers hold a member, its own word aside.
struct Tally {
    std::uint32_t alive = 0;
    std::uint32_t suspect = 0;
    std::uint32_t dead = 0;
    std::uint32_t left = 0;
    /// Whole tables that do not list it.
    std::uint32_t absent = 0;

    std::uint32_t listed() const { return alive + suspect + dead + left; }
    std::uint32_t all() const { return listed() + absent; }
    /// Who would still probe it.
    std::uint32_t liveCount() const { return alive + suspect; }
    bool operator==(const Tally&) const = default;
};

/// The names of a table's members, in their order. Valid until the table changes.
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
    std::string_view operator[](std::size_t member) const { return source(member)->name(); }
    /// The identity that brought the name; the member may have another one by now.
    const wire::IdentityRef& source(std::size_t member) const { return m_byId[m_order[member]]; }
    Iterator begin() const { return {m_byId, m_order.data()}; }
    Iterator end() const { return {m_byId, m_order.data() + m_order.size()}; }

private:
    const wire::IdentityRef* m_byId;
    std::span<const std::uint32_t> m_order;
};

/// Who says what of whom: the last table of every observer, side by side. Rows are members,
/// columns observers, both by name, bytewise; an answer that nobody could name stands under the
/// address that was asked.
///
/// Two tables of one observer are in the order of names, so one walk finds what came, went and
/// changed, and only that is counted again. Copies share names and columns: one thread may go on
/// filling a table while another reads its copy. It is one class because names, columns and counts
/// change together, with each table that comes in.
class ViewMatrix {
private:
    /// Members keep their number while they have a row.
    using Id = std::uint32_t;
    /// A column, or a number of columns.
    using ColumnIndex = std::uint16_t;
    static constexpr ColumnIndex kNoColumn = 0xffff;
    static constexpr int kRowBits = 19;
    static constexpr int kStampBits = 41;
    struct Slot {
        /// Index in the view's rows and one; 0 is not listed.
        std::uint64_t row : kRowBits = 0;
        std::uint64_t state : 3 = 0;
        std::uint64_t changed : 1 = 0;
        /// Milliseconds since m_epoch. The range is 69 years.
        std::uint64_t since : kStampBits = 0;
    };
    static_assert(sizeof(Slot) == 8);

public:
    /// What one observer says, for whoever goes through all members. Valid until the table changes.
    class ColumnReader {
    public:
        /// As ViewCell::state; nothing when it is not listed.
        std::optional<poller::ReportedState> state(std::size_t member) const {
            const Id id = m_order[member];
            return id < m_states.size() && m_states[id] != 0
                       ? std::optional(static_cast<poller::ReportedState>(m_states[id] - 1))
                       : std::nullopt;
        }
        /// As ViewCell::since.
        base::Instant since(std::size_t member) const {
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

    /// Takes the place of the observer's table before; members that are new get a row. A partial
    /// table with fewer rows than the one before is left out, and so is an observer beyond
    /// kMaxObservers; false then.
    bool updateView(poller::MemberViewRef view);
    /// Only the present are counted in tallies; whoever answers is.
    void setResponding(std::size_t observer, bool responding);
    /// A row for a member that no table may list.
    void addMember(const std::string& member);
    /// Members whose rows are wanted no more: those that nobody lists are gone then.
    void removeMembers(const std::vector<std::string>& members);
    /// An observer whose table is not wanted any more.
    void removeObserver(std::string_view observer);

    MemberNames members() const { return {m_names->byId.data(), m_names->order}; }
    const std::vector<std::string>& observers() const { return m_observers; }
    std::optional<std::size_t> findMember(std::string_view name) const;
    std::optional<std::size_t> findObserver(std::string_view name) const;
    /// The column of a member that is an observer too: findObserver() of its name.
    std::optional<std::size_t> selfColumn(std::size_t member) const {
        const ColumnIndex column = summary(member).selfColumn;
        return column == kNoColumn ? std::nullopt : std::optional<std::size_t>(column);
    }
    bool isResponding(std::size_t observer) const { return m_columns[observer].responding; }
    std::size_t responderCount() const { return m_responderCount; }

    /// Grows whenever a row, a word about a member, or who is present is another one.
    std::uint64_t revision() const { return m_revision; }

    /// The table behind a column.
    const poller::MemberViewRef& view(std::size_t observer) const {
        return m_columns[observer].view;
    }
    ViewCell cell(std::size_t member, std::size_t observer) const;
    /// The row behind an opinion; nothing when it is not listed. Cheaper than cell().
    const poller::ViewRow* row(std::size_t member, std::size_t observer) const;
    ColumnReader columnReader(std::size_t observer) const {
        const Column& column = m_columns[observer];
        return {m_names->order, *column.states, column.slotSpan, m_epoch.value_or(base::Instant{}),
                column.first};
    }
    /// As ViewCell::changed and ViewCell::since.
    bool changed(std::size_t member, std::size_t observer) const;
    base::Instant since(std::size_t member, std::size_t observer) const {
        return columnReader(observer).since(member);
    }

    Tally tally(std::size_t member) const;
    /// What is said of the member at the highest incarnation that anybody holds; an observer that
    /// holds it alive goes first. Nothing when nobody lists it.
    const poller::ViewRow* newest(std::size_t member) const {
        const ColumnIndex column = summary(member).newestColumn;
        return column == kNoColumn ? nullptr : row(member, column);
    }
    /// Two observers hold the same incarnation of this member with different metadata.
    bool metadataDiffers(std::size_t member) const { return summary(member).metadataDiffers; }
    /// Two observers that do not hold this member dead or left give it different addresses.
    bool addressDiffers(std::size_t member) const { return summary(member).addressDiffers; }
    /// The members of whom either is so, in order.
    std::vector<std::size_t> differingMembers() const;
    /// Looks at every row that waits to be looked at: afterwards const calls change nothing inside,
    /// so that a copy may be read by several threads.
    void computeSummaries() const;

private:
    struct Column {
        poller::MemberViewRef view;
        /// When the first one was read.
        base::Instant first{};
        bool responding = false;
        /// Some rows of `view` are not as they were in the one before.
        bool changed = false;
        /// Ids by row, and slots by Id; what lies beyond is not listed. Shared with copies.
        std::shared_ptr<const std::vector<Id>> ids;
        std::shared_ptr<const std::vector<Slot>> slots;
        /// What `slots` holds, without the way there.
        std::span<const Slot> slotSpan;
        /// The beliefs of `slots` and one, 0 is not listed: a thousand tables side by side are a
        /// megabyte, which is read in no time.
        std::shared_ptr<const std::vector<std::uint8_t>> states;

        Slot slot(Id id) const { return id < slotSpan.size() ? slotSpan[id] : Slot{}; }
        void setSlots(std::vector<Slot> now);
    };
    struct Names {
        std::vector<wire::IdentityRef> byId;
        std::vector<Id> free;
        /// In the order of names; while a table comes in, only the first `sorted` of them.
        std::vector<Id> order;
        std::size_t sorted = 0;
    };
    struct Count {
        ColumnIndex alive = 0;
        ColumnIndex suspect = 0;
        ColumnIndex dead = 0;
        ColumnIndex left = 0;
        /// Present observers with whole tables that list it, itself aside.
        ColumnIndex completeViews = 0;
    };
    /// What takes a look at all columns, kept until a word about the member changes.
    struct Summary {
        ColumnIndex newestColumn = kNoColumn;
        ColumnIndex selfColumn = kNoColumn;
        bool metadataDiffers : 1 = false;
        bool addressDiffers : 1 = false;
        bool known : 1 = false;
    };
    /// The metadata that most hold, by incarnation; of ties each.
    using CommonMeta = std::vector<std::pair<std::uint32_t, wire::IdentityRef>>;

    /// The column of this observer came (`by` 1) or went (-1), and those behind it move.
    void moveColumns(std::string_view observer, std::size_t from, int by);
    void invalidateSummary(Id id);
    /// `from` is where the names begin that may be it: whoever asks for several asks in order.
    Id findOrAddId(const wire::IdentityRef& identity, std::size_t& from);
    Id allocateId(wire::IdentityRef named);
    void sortNames();
    std::size_t findOrAddColumn(const std::string& observer, base::Instant first);
    void fillColumn(Column& column, const std::string& observer, const poller::MemberView& view);
    /// `whole`: the table that lists it is no partial one; `by` is 1 or -1.
    void adjustCounts(const std::string& observer, Id id, const poller::ViewRow& row,
                      bool isComplete, int by);
    std::uint64_t toStamp(base::Instant instant) const;
    const poller::ViewRow* rowById(Id id, const Column& column) const;
    const Summary& summary(std::size_t member) const {
        const Id id = m_names->order[member];
        return m_summaries[id].known ? m_summaries[id] : computeSummary(id);
    }
    const Summary& computeSummary(Id id) const;
    CommonMeta commonMeta(Id id) const;

    std::optional<base::Instant> m_epoch;
    base::Ref<Names> m_names;
    std::uint64_t m_revision = 0;
    std::vector<std::string> m_observers;
    std::vector<Column> m_columns;
    std::size_t m_responderCount = 0;
    std::size_t m_completeViewCount = 0;
    // By Id.
    base::CowArray<Count> m_counts;
    mutable base::CowArray<Summary> m_summaries;
    /// Only where the metadata differs.
    mutable std::map<Id, CommonMeta> m_commonMeta;
    /// Whose known summary says that metadata or addresses differ.
    mutable std::set<Id> m_differing;
    /// All summaries are known.
    mutable bool m_summariesComplete = false;
};

/// The same metadata, or the same tags in another order: Go writes maps in any order.
bool sameMetadata(base::BytesView a, base::BytesView b);
/// Under which name an answer stands: its observer's, or the address that was asked.
std::string observerKey(const poller::MemberView& view);

/// By its own table, the last one that was read. Half a minute after a goodbye, a node that goes on
/// running forgets itself too (protocol.md 5.7).
bool reportsSelfAsLeft(const ViewMatrix& matrix, std::size_t member);

}  // namespace swimscope::diagnosis
