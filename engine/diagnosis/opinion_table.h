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
#include "engine/watch/view.h"

namespace swimscope::diagnosis {

/// One observer's word about one member.
struct Opinion {
    watch::Belief belief = watch::Belief::Unknown;
    std::uint32_t incarnation = 0;
    /// False: the observer does not list this member.
    bool listed = false;
    /// The observer said otherwise in its table before.
    bool changed = false;
    /// The metadata is not what most observers hold at the same incarnation.
    bool otherMeta = false;
    /// When the first of the observer's tables in a row that say this was read: now less this is
    /// the age of the opinion, as far as we can know it.
    base::Instant since{};
    /// The first of all its tables said so.
    bool sinceBefore = false;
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
    std::uint32_t holding() const { return alive + suspect; }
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
class OpinionTable {
private:
    /// Members keep their number while they have a row.
    using Id = std::uint32_t;
    /// A column, or a number of columns.
    using Small = std::uint16_t;
    static constexpr Small kNoColumn = 0xffff;
    static constexpr int kRowBits = 19;
    static constexpr int kStampBits = 41;
    struct Slot {
        /// Index in the view's rows and one; 0 is not listed.
        std::uint64_t row : kRowBits = 0;
        std::uint64_t belief : 3 = 0;
        std::uint64_t changed : 1 = 0;
        /// Milliseconds since m_epoch. The range is 69 years.
        std::uint64_t since : kStampBits = 0;
    };
    static_assert(sizeof(Slot) == 8);

public:
    /// What one observer says, for whoever goes through all members. Valid until the table changes.
    class Voice {
    public:
        /// As Opinion::belief; nothing when it is not listed.
        std::optional<watch::Belief> held(std::size_t member) const {
            const Id id = m_order[member];
            return id < m_held.size() && m_held[id] != 0
                       ? std::optional(static_cast<watch::Belief>(m_held[id] - 1))
                       : std::nullopt;
        }
        /// As Opinion::since.
        base::Instant since(std::size_t member) const {
            const Id id = m_order[member];
            const Slot slot = id < m_slots.size() ? m_slots[id] : Slot{};
            return slot.row == 0 && slot.since == 0
                       ? m_first
                       : m_epoch + std::chrono::milliseconds(static_cast<std::int64_t>(slot.since));
        }

    private:
        friend class OpinionTable;
        Voice(std::span<const Id> order, std::span<const std::uint8_t> held,
              std::span<const Slot> slots, base::Instant epoch, base::Instant first)
            : m_order(order), m_held(held), m_slots(slots), m_epoch(epoch), m_first(first) {}

        std::span<const Id> m_order;
        std::span<const std::uint8_t> m_held;
        std::span<const Slot> m_slots;
        base::Instant m_epoch;
        base::Instant m_first;
    };

    OpinionTable();

    /// Takes the place of the observer's table before; members that are new get a row. A partial
    /// table with fewer rows than the one before is left out, and so is an observer beyond
    /// kMaxObservers; false then.
    bool put(watch::ViewRef view);
    /// Only the present are counted in tallies; whoever answers is.
    void setPresent(std::size_t observer, bool present);
    /// A row for a member that no table may list.
    void add(const std::string& member);
    /// Members whose rows are wanted no more: those that nobody lists are gone then.
    void drop(const std::vector<std::string>& members);
    /// An observer whose table is not wanted any more.
    void forget(std::string_view observer);

    MemberNames members() const { return {m_names->byId.data(), m_names->order}; }
    const std::vector<std::string>& observers() const { return m_observers; }
    std::optional<std::size_t> findMember(std::string_view name) const;
    std::optional<std::size_t> findObserver(std::string_view name) const;
    /// The column of a member that is an observer too: findObserver() of its name.
    std::optional<std::size_t> ownColumn(std::size_t member) const {
        const Small column = summary(member).ownColumn;
        return column == kNoColumn ? std::nullopt : std::optional<std::size_t>(column);
    }
    bool isPresent(std::size_t observer) const { return m_columns[observer].present; }
    std::size_t presentObservers() const { return m_present; }

    /// Grows whenever a row, a word about a member, or who is present is another one.
    std::uint64_t changes() const { return m_changes; }

    /// The table behind a column.
    const watch::ViewRef& view(std::size_t observer) const { return m_columns[observer].view; }
    Opinion opinion(std::size_t member, std::size_t observer) const;
    /// The row behind an opinion; nothing when it is not listed. Cheaper than opinion().
    const watch::Row* row(std::size_t member, std::size_t observer) const;
    Voice voice(std::size_t observer) const {
        const Column& column = m_columns[observer];
        return {m_names->order, *column.held, column.all, m_epoch.value_or(base::Instant{}),
                column.first};
    }
    /// As Opinion::changed and Opinion::since.
    bool changed(std::size_t member, std::size_t observer) const;
    base::Instant since(std::size_t member, std::size_t observer) const {
        return voice(observer).since(member);
    }

    Tally tally(std::size_t member) const;
    /// What is said of the member at the highest incarnation that anybody holds; an observer that
    /// holds it alive goes first. Nothing when nobody lists it.
    const watch::Row* newest(std::size_t member) const {
        const Small column = summary(member).newestColumn;
        return column == kNoColumn ? nullptr : row(member, column);
    }
    /// Two observers hold the same incarnation of this member with different metadata.
    bool metadataDiffers(std::size_t member) const { return summary(member).metadataDiffers; }
    /// Two observers that do not hold this member dead or left give it different addresses.
    bool addressDiffers(std::size_t member) const { return summary(member).addressDiffers; }
    /// The members of whom either is so, in order.
    std::vector<std::size_t> differing() const;
    /// Looks at every row that waits to be looked at: afterwards const calls change nothing inside,
    /// so that a copy may be read by several threads.
    void settle() const;

private:
    struct Column {
        watch::ViewRef view;
        /// When the first one was read.
        base::Instant first{};
        bool present = false;
        /// Some rows of `view` are not as they were in the one before.
        bool changed = false;
        /// Ids by row, and slots by Id; what lies beyond is not listed. Shared with copies.
        std::shared_ptr<const std::vector<Id>> ids;
        std::shared_ptr<const std::vector<Slot>> slots;
        /// What `slots` holds, without the way there.
        std::span<const Slot> all;
        /// The beliefs of `slots` and one, 0 is not listed: a thousand tables side by side are a
        /// megabyte, which is read in no time.
        std::shared_ptr<const std::vector<std::uint8_t>> held;

        Slot slot(Id id) const { return id < all.size() ? all[id] : Slot{}; }
        void take(std::vector<Slot> now);
    };
    struct Names {
        std::vector<wire::IdentityRef> byId;
        std::vector<Id> free;
        /// In the order of names; while a table comes in, only the first `sorted` of them.
        std::vector<Id> order;
        std::size_t sorted = 0;
    };
    struct Count {
        Small alive = 0;
        Small suspect = 0;
        Small dead = 0;
        Small left = 0;
        /// Present observers with whole tables that list it, itself aside.
        Small whole = 0;
    };
    /// What takes a look at all columns, kept until a word about the member changes.
    struct Summary {
        Small newestColumn = kNoColumn;
        Small ownColumn = kNoColumn;
        bool metadataDiffers : 1 = false;
        bool addressDiffers : 1 = false;
        bool known : 1 = false;
    };
    /// The metadata that most hold, by incarnation; of ties each.
    using CommonMeta = std::vector<std::pair<std::uint32_t, wire::IdentityRef>>;

    /// The column of this observer came (`by` 1) or went (-1), and those behind it move.
    void moveColumns(std::string_view observer, std::size_t from, int by);
    void forgetSummary(Id id);
    /// `from` is where the names begin that may be it: whoever asks for several asks in order.
    Id idOf(const wire::IdentityRef& identity, std::size_t& from);
    Id enter(wire::IdentityRef named);
    void sortNames();
    std::size_t columnOf(const std::string& observer, base::Instant first);
    void fill(Column& column, const std::string& observer, const watch::View& view);
    /// `whole`: the table that lists it is no partial one; `by` is 1 or -1.
    void count(const std::string& observer, Id id, const watch::Row& row, bool whole, int by);
    std::uint64_t toStamp(base::Instant instant) const;
    const watch::Row* rowById(Id id, const Column& column) const;
    const Summary& summary(std::size_t member) const {
        const Id id = m_names->order[member];
        return m_summaries[id].known ? m_summaries[id] : summarise(id);
    }
    const Summary& summarise(Id id) const;
    CommonMeta commonMeta(Id id) const;

    std::optional<base::Instant> m_epoch;
    base::Ref<Names> m_names;
    std::uint64_t m_changes = 0;
    std::vector<std::string> m_observers;
    std::vector<Column> m_columns;
    std::size_t m_present = 0;
    std::size_t m_presentWhole = 0;
    // By Id.
    base::CowArray<Count> m_counts;
    mutable base::CowArray<Summary> m_summaries;
    /// Only where the metadata differs.
    mutable std::map<Id, CommonMeta> m_commonMeta;
    /// Whose known summary says that metadata or addresses differ.
    mutable std::set<Id> m_differing;
    /// All summaries are known.
    mutable bool m_settled = false;
};

/// The same metadata, or the same tags in another order: Go writes maps in any order.
bool sameMetadata(base::BytesView a, base::BytesView b);
/// Under which name an answer stands: its observer's, or the address that was asked.
std::string observerOf(const watch::View& view);

/// By its own table, the last one that was read. Half a minute after a goodbye, a node that goes on
/// running forgets itself too (protocol.md 5.7).
bool callsItselfLeft(const OpinionTable& opinions, std::size_t member);

}  // namespace swimscope::diagnosis
