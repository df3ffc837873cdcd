#include "engine/diagnosis/opinion_table.h"

#include <algorithm>
#include <utility>

#include "engine/base/check.h"
#include "engine/diagnosis/limits.h"
#include "engine/dialect/tags.h"
#include "engine/swim/limits.h"
#include "engine/watch/limits.h"

namespace swimscope::diagnosis {

namespace {

/// Where observers hold more kinds of metadata of one member than these, the later ones are other.
constexpr std::size_t kMostMetadataGroups = 32;

bool sameWord(const watch::Row& a, const watch::Row& b) {
    return a.belief == b.belief && a.incarnation == b.incarnation &&
           (a.identity == b.identity || (a.identity->address() == b.identity->address() &&
                                         sameMetadata(a.identity->meta(), b.identity->meta())));
}

bool inside(const watch::Row& row) {
    return row.belief != watch::Belief::Dead && row.belief != watch::Belief::Left;
}

bool fresher(const watch::Row& row, const watch::Row& than) {
    return row.incarnation > than.incarnation ||
           (row.incarnation == than.incarnation && row.belief == watch::Belief::Alive &&
            than.belief != watch::Belief::Alive);
}

/// Both are in the order of names; records are shared, so most names need no comparison.
bool sameName(const watch::Row& a, const watch::Row& b) {
    return a.identity == b.identity || a.name() == b.name();
}

/// Most answers of a quiet cluster are those of the round before.
bool saysTheSame(const watch::View& a, const watch::View& b) {
    return a.partial == b.partial && a.rows == b.rows;
}

}  // namespace

bool sameMetadata(base::BytesView a, base::BytesView b) {
    if (base::equal(a, b)) {
        return true;
    }
    const dialect::Tags tags = dialect::decodeTagMap(a);
    return !tags.empty() && a.size() == b.size() && tags == dialect::decodeTagMap(b);
}

std::string observerOf(const watch::View& view) {
    return view.observer.empty() ? view.asked.toString() : view.observer;
}

void OpinionTable::Column::take(std::vector<Slot> now) {
    std::vector<std::uint8_t> beliefs(now.size());
    std::transform(now.begin(), now.end(), beliefs.begin(), [](const Slot& slot) {
        return static_cast<std::uint8_t>(slot.row == 0 ? 0 : slot.belief + 1);
    });
    held = std::make_shared<const std::vector<std::uint8_t>>(std::move(beliefs));
    slots = std::make_shared<const std::vector<Slot>>(std::move(now));
    all = *slots;
}

OpinionTable::OpinionTable() : m_names(base::Ref<Names>::make()) {}

void OpinionTable::forgetSummary(Id id) {
    m_settled = false;
    if (m_summaries[id].known) {
        m_summaries.edit(id) = {};
        m_commonMeta.erase(id);
        m_differing.erase(id);
    }
}

void OpinionTable::moveColumns(std::string_view observer, std::size_t from, int by) {
    static_assert(kMaxObservers < kNoColumn);
    if (const auto member = findMember(observer)) {
        forgetSummary(m_names->order[*member]);
    }
    for (Id id = 0; id < m_summaries.size(); ++id) {
        for (Small Summary::*column : {&Summary::newestColumn, &Summary::ownColumn}) {
            if (const Small at = m_summaries[id].*column; at != kNoColumn && at >= from) {
                m_summaries.edit(id).*column = static_cast<Small>(at + by);
            }
        }
    }
}

bool OpinionTable::put(watch::ViewRef view) {
    if (!view) {
        return false;
    }
    const std::string observer = observerOf(*view);
    const std::optional<std::size_t> known = findObserver(observer);
    if (known ? view->partial && view->rows.size() < m_columns[*known].view->rows.size()
              : m_columns.size() >= kMaxObservers) {
        return false;
    }
    if (!m_epoch) {
        m_epoch = view->answeredAt;
    }
    Column& column = m_columns[columnOf(observer, view->answeredAt)];
    if (column.present && !column.changed && saysTheSame(*column.view, *view)) {
        column.view = std::move(view);
        return true;
    }
    fill(column, observer, *view);
    m_changes += column.present && column.view->partial == view->partial ? 0 : 1;
    if (column.present) {
        --m_present;
        m_presentWhole -= column.view->partial ? 0 : 1;
    }
    ++m_present;
    m_presentWhole += view->partial ? 0 : 1;
    column.present = true;
    column.view = std::move(view);
    sortNames();
    return true;
}

std::size_t OpinionTable::columnOf(const std::string& observer, base::Instant first) {
    const auto at = std::lower_bound(m_observers.begin(), m_observers.end(), observer);
    const auto index = static_cast<std::size_t>(at - m_observers.begin());
    if (at == m_observers.end() || *at != observer) {
        m_observers.insert(at, observer);
        Column column;
        column.first = first;
        m_columns.insert(m_columns.begin() + static_cast<std::ptrdiff_t>(index), column);
        moveColumns(observer, index, 1);
    }
    return index;
}

void OpinionTable::fill(Column& column, const std::string& observer, const watch::View& view) {
    static_assert(std::max(watch::kMaxRows, swim::kMaxMembers) < std::size_t{1} << kRowBits);
    const std::uint64_t now = toStamp(view.answeredAt);
    const watch::ViewRef before = column.view;
    const std::shared_ptr<const std::vector<Id>> oldIds = column.ids;
    std::vector<Slot> slots = column.slots ? *column.slots : std::vector<Slot>();
    std::vector<Id> ids;
    ids.reserve(view.rows.size());
    if (view.rows.size() > 2 * m_names->byId.size()) {
        // Few new ones come one by one, and room grows by factors.
        m_names.edit().byId.reserve(m_names->byId.size() + view.rows.size());
        m_names.edit().order.reserve(m_names->byId.capacity());
        slots.reserve(m_names->byId.capacity());
    }
    const std::size_t oldRows = before ? before->rows.size() : 0;
    const bool wasWhole = before && !before->partial;
    const bool alike = column.present && wasWhole == !view.partial;
    std::size_t old = 0;
    std::size_t from = 0;
    column.changed = false;
    const auto changes = [&](Id id) {
        ++m_changes;
        forgetSummary(id);
    };
    const auto dropUntil = [&](const watch::Row* next) {
        for (; old < oldRows; ++old) {
            const watch::Row& gone = before->rows[old];
            if (next && (sameName(gone, *next) || gone.name() > next->name())) {
                return;
            }
            const Id id = (*oldIds)[old];
            if (column.present) {
                count(observer, id, gone, wasWhole, -1);
            }
            slots[id] = {0, 0, 1, now};
            changes(id);
        }
    };
    for (std::size_t i = 0; i < view.rows.size(); ++i) {
        const watch::Row& row = view.rows[i];
        if (old == oldRows || before->rows[old].identity != row.identity) {
            view.fetchAhead(row);
        }
        dropUntil(&row);
        const bool known = old < oldRows && sameName(before->rows[old], row);
        const Id id = known ? (*oldIds)[old] : idOf(row.identity, from);
        const watch::Row* was = known ? &before->rows[old++] : nullptr;
        ids.push_back(id);
        if (slots.size() <= id) {
            slots.resize(std::max<std::size_t>(m_names->byId.size(), id + 1));
        }
        const bool same = was && sameWord(*was, row);
        column.changed = column.changed || (!same && before);
        slots[id] = {static_cast<std::uint32_t>(i + 1), static_cast<std::uint32_t>(row.belief),
                     !same && before ? 1u : 0u, same ? slots[id].since : now};
        if (!was || !alike || was->belief != row.belief) {
            if (was && column.present) {
                count(observer, id, *was, wasWhole, -1);
            }
            count(observer, id, row, !view.partial, 1);
        }
        if (!same || !sameIdentity(was->identity, row.identity)) {
            changes(id);
        }
    }
    dropUntil(nullptr);
    column.ids = std::make_shared<const std::vector<Id>>(std::move(ids));
    column.take(std::move(slots));
}

void OpinionTable::count(const std::string& observer, Id id, const watch::Row& row, bool whole,
                         int by) {
    if (m_names->byId[id]->name() == observer) {
        return;
    }
    ++m_changes;
    Count& counts = m_counts.edit(id);
    const auto add = [by](Small& number) {
        base::check(by > 0 || number > 0);
        number = static_cast<Small>(number + by);
    };
    switch (row.belief) {
        case watch::Belief::Suspect:
            add(counts.suspect);
            break;
        case watch::Belief::Dead:
            add(counts.dead);
            break;
        case watch::Belief::Left:
            add(counts.left);
            break;
        case watch::Belief::Alive:
        case watch::Belief::Unknown:
            add(counts.alive);
            break;
    }
    if (whole) {
        add(counts.whole);
    }
}

void OpinionTable::setPresent(std::size_t observer, bool present) {
    Column& column = m_columns[observer];
    if (column.present == present || !column.view) {
        return;
    }
    for (std::size_t i = 0; i < column.ids->size(); ++i) {
        count(m_observers[observer], (*column.ids)[i], column.view->rows[i], !column.view->partial,
              present ? 1 : -1);
    }
    ++m_changes;
    column.present = present;
    const std::size_t whole = column.view->partial ? 0 : 1;
    m_present = present ? m_present + 1 : m_present - 1;
    m_presentWhole = present ? m_presentWhole + whole : m_presentWhole - whole;
}

void OpinionTable::forget(std::string_view observer) {
    const std::optional<std::size_t> index = findObserver(observer);
    if (!index) {
        return;
    }
    ++m_changes;
    setPresent(*index, /*present=*/false);
    for (const Id id : *m_columns[*index].ids) {
        forgetSummary(id);
    }
    moveColumns(observer, *index, -1);
    m_columns.erase(m_columns.begin() + static_cast<std::ptrdiff_t>(*index));
    m_observers.erase(m_observers.begin() + static_cast<std::ptrdiff_t>(*index));
}

void OpinionTable::add(const std::string& member) {
    if (!findMember(member)) {
        enter(wire::Identity::of({member}));
    }
    sortNames();
}

void OpinionTable::drop(const std::vector<std::string>& members) {
    Names& names = m_names.edit();
    std::vector<bool> gone(names.byId.size());
    for (const std::string& member : members) {
        const std::optional<std::size_t> known = findMember(member);
        if (!known || gone[names.order[*known]]) {
            continue;
        }
        const Id id = names.order[*known];
        if (std::any_of(m_columns.begin(), m_columns.end(),
                        [id](const Column& column) { return column.slot(id).row != 0; })) {
            continue;
        }
        // Nothing that was known of the number's last owner may be told of the next one.
        for (Column& column : m_columns) {
            if (id < column.all.size()) {
                std::vector<Slot> slots = *column.slots;
                slots[id] = Slot{};
                column.take(std::move(slots));
            }
        }
        names.free.push_back(id);
        m_counts.edit(id) = {};
        forgetSummary(id);
        gone[id] = true;
    }
    m_changes += std::erase_if(names.order, [&gone](Id id) { return gone[id]; });
    names.sorted = names.order.size();
    for (const Id id : names.free) {
        names.byId[id] = {};
    }
}

OpinionTable::Id OpinionTable::idOf(const wire::IdentityRef& identity, std::size_t& from) {
    const MemberNames known = members();
    while (from < m_names->sorted && known[from] < identity->name()) {
        ++from;
    }
    return from < m_names->sorted && known[from] == identity->name() ? m_names->order[from]
                                                                     : enter(identity);
}

OpinionTable::Id OpinionTable::enter(wire::IdentityRef named) {
    Names& names = m_names.edit();
    Id id = static_cast<Id>(names.byId.size());
    if (names.free.empty()) {
        names.byId.emplace_back();
        m_counts.grow(names.byId.size());
        m_summaries.grow(names.byId.size());
    } else {
        id = names.free.back();
        names.free.pop_back();
    }
    names.order.push_back(id);
    names.byId[id] = std::move(named);
    m_settled = false;
    return id;
}

/// Those that are new stand behind the others, in order, as their table had them.
void OpinionTable::sortNames() {
    if (m_names->sorted == m_names->order.size()) {
        return;
    }
    ++m_changes;
    Names& names = m_names.edit();
    const auto byName = [&names](Id a, Id b) {
        return names.byId[a]->name() < names.byId[b]->name();
    };
    const auto fresh = names.order.begin() + static_cast<std::ptrdiff_t>(names.sorted);
    if (!std::is_sorted(fresh, names.order.end(), byName)) {
        std::sort(fresh, names.order.end(), byName);
    }
    std::inplace_merge(names.order.begin(), fresh, names.order.end(), byName);
    names.sorted = names.order.size();
}

std::uint64_t OpinionTable::toStamp(base::Instant instant) const {
    using std::chrono::milliseconds;
    const auto elapsed = std::chrono::duration_cast<milliseconds>(instant - *m_epoch).count();
    constexpr std::int64_t kMost = (std::int64_t{1} << kStampBits) - 1;
    return static_cast<std::uint64_t>(std::clamp<std::int64_t>(elapsed, 0, kMost));
}

std::optional<std::size_t> OpinionTable::findMember(std::string_view name) const {
    const std::vector<Id>& all = m_names->order;
    const auto at = std::partition_point(all.begin(), all.end(),
                                         [&](Id id) { return m_names->byId[id]->name() < name; });
    if (at == all.end() || m_names->byId[*at]->name() != name) {
        return std::nullopt;
    }
    return static_cast<std::size_t>(at - all.begin());
}

std::optional<std::size_t> OpinionTable::findObserver(std::string_view name) const {
    const auto at = std::lower_bound(m_observers.begin(), m_observers.end(), name);
    if (at == m_observers.end() || *at != name) {
        return std::nullopt;
    }
    return static_cast<std::size_t>(at - m_observers.begin());
}

const watch::Row* OpinionTable::rowById(Id id, const Column& column) const {
    const Slot slot = column.slot(id);
    return slot.row == 0 ? nullptr : &column.view->rows[slot.row - 1];
}

const watch::Row* OpinionTable::row(std::size_t member, std::size_t observer) const {
    return rowById(m_names->order[member], m_columns[observer]);
}

bool OpinionTable::changed(std::size_t member, std::size_t observer) const {
    return m_columns[observer].slot(m_names->order[member]).changed != 0;
}

Opinion OpinionTable::opinion(std::size_t member, std::size_t observer) const {
    Opinion opinion;
    opinion.since = since(member, observer);
    opinion.sinceBefore = opinion.since <= m_columns[observer].first;
    opinion.changed = changed(member, observer);
    const watch::Row* held = row(member, observer);
    if (held == nullptr) {
        return opinion;
    }
    opinion.listed = true;
    opinion.belief = held->belief;
    opinion.incarnation = held->incarnation;
    if (!metadataDiffers(member)) {
        return opinion;
    }
    bool known = false;
    for (const auto& [incarnation, common] : m_commonMeta.at(m_names->order[member])) {
        if (incarnation == held->incarnation) {
            known = true;
            if (common == held->identity || sameMetadata(common->meta(), held->identity->meta())) {
                return opinion;
            }
        }
    }
    opinion.otherMeta = known;
    return opinion;
}

Tally OpinionTable::tally(std::size_t member) const {
    const Count& counts = m_counts[m_names->order[member]];
    Tally tally{counts.alive, counts.suspect, counts.dead, counts.left, 0};
    const std::optional<std::size_t> self = ownColumn(member);
    const bool own = self && m_columns[*self].present && !m_columns[*self].view->partial;
    tally.absent = static_cast<std::uint32_t>(m_presentWhole) - (own ? 1 : 0) - counts.whole;
    return tally;
}

std::vector<std::size_t> OpinionTable::differing() const {
    settle();
    std::vector<std::size_t> found;
    for (const Id id : m_differing) {
        found.push_back(*findMember(m_names->byId[id]->name()));
    }
    std::sort(found.begin(), found.end());
    return found;
}

void OpinionTable::settle() const {
    for (std::size_t member = 0; !m_settled && member < members().size(); ++member) {
        summary(member);
    }
    m_settled = true;
}

const OpinionTable::Summary& OpinionTable::summarise(Id id) const {
    const watch::Row* newest = nullptr;
    const watch::Row* first = nullptr;
    const watch::Row* placed = nullptr;
    Summary& summary = m_summaries.edit(id);
    summary.known = true;
    summary.ownColumn =
        static_cast<Small>(findObserver(m_names->byId[id]->name()).value_or(kNoColumn));
    for (const Column& column : m_columns) {
        const watch::Row* row = rowById(id, column);
        if (!row) {
            continue;
        }
        if (!newest || fresher(*row, *newest)) {
            newest = row;
            summary.newestColumn = static_cast<Small>(&column - m_columns.data());
        }
        if (column.present && inside(*row)) {
            summary.addressDiffers =
                summary.addressDiffers ||
                (placed && placed->identity != row->identity &&
                 !placed->identity->address().reaches(row->identity->address()));
            placed = row;
        }
        // With more than two incarnations about, later ones are compared with the newest only: the
        // question is whether to look closer, and equal records are one object in the usual case.
        if (first && first->incarnation == row->incarnation && first->identity != row->identity &&
            !sameMetadata(first->identity->meta(), row->identity->meta())) {
            summary.metadataDiffers = true;
        }
        if (!first || first->incarnation < row->incarnation) {
            first = row;
        }
    }
    if (summary.metadataDiffers) {
        m_commonMeta[id] = commonMeta(id);
    }
    if (summary.metadataDiffers || summary.addressDiffers) {
        m_differing.insert(id);
    }
    return summary;
}

OpinionTable::CommonMeta OpinionTable::commonMeta(Id id) const {
    struct Group {
        const watch::Row* row;
        std::size_t count;
    };
    std::vector<Group> groups;
    for (const Column& column : m_columns) {
        const watch::Row* row = rowById(id, column);
        if (!row) {
            continue;
        }
        const auto known = std::find_if(groups.begin(), groups.end(), [row](const Group& group) {
            return group.row->incarnation == row->incarnation &&
                   (group.row->identity == row->identity ||
                    sameMetadata(group.row->identity->meta(), row->identity->meta()));
        });
        if (known != groups.end()) {
            ++known->count;
        } else if (groups.size() < kMostMetadataGroups) {
            groups.push_back({row, 1});
        }
    }
    CommonMeta common;
    for (const Group& group : groups) {
        const bool beaten = std::any_of(groups.begin(), groups.end(), [&group](const Group& other) {
            return other.row->incarnation == group.row->incarnation && other.count > group.count;
        });
        if (!beaten) {
            common.emplace_back(group.row->incarnation, group.row->identity);
        }
    }
    return common;
}

bool callsItselfLeft(const OpinionTable& opinions, std::size_t member) {
    const std::optional<std::size_t> column = opinions.ownColumn(member);
    if (!column) {
        return false;
    }
    const watch::Row* own = opinions.row(member, *column);
    return own ? own->belief == watch::Belief::Left : !opinions.view(*column)->partial;
}

}  // namespace swimscope::diagnosis
