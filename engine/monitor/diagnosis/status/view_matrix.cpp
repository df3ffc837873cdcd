#include "engine/monitor/diagnosis/status/view_matrix.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/check.h"
#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/poller/limits.h"
#include "engine/node/app_protocols/tags.h"
#include "engine/node/swim/limits.h"

namespace swimscope::diagnosis {

namespace {

/// Maximum number of metadata variants counted per member. Further variants are treated as
/// minorities.
constexpr std::size_t kMaxMetadataGroups = 32;

bool isSameEntry(const poller::ViewRow& a, const poller::ViewRow& b) {
    if (a.state != b.state || a.incarnation != b.incarnation) {
        return false;
    }
    return a.identity == b.identity || (a.identity->address() == b.identity->address() &&
                                        isSameMetadata(a.identity->meta(), b.identity->meta()));
}

bool haveDifferentAddresses(const poller::ViewRow& a, const poller::ViewRow& b) {
    return a.identity != b.identity && !a.identity->address().isSameAddress(b.identity->address());
}

/// Compares the pointers first, because equal identities are usually the same object.
bool haveConflictingMetadata(const poller::ViewRow& a, const poller::ViewRow& b) {
    return a.incarnation == b.incarnation && a.identity != b.identity &&
           !isSameMetadata(a.identity->meta(), b.identity->meta());
}

bool isLive(const poller::ViewRow& row) {
    return row.state != wire::NodeState::Dead && row.state != wire::NodeState::Left;
}

bool isNewer(const poller::ViewRow& row, const poller::ViewRow& than) {
    if (row.incarnation != than.incarnation) {
        return row.incarnation > than.incarnation;
    }
    return row.state == wire::NodeState::Alive && than.state != wire::NodeState::Alive;
}

/// Compares the identity pointers first. Identities are shared, so most names need no string
/// comparison.
bool hasSameName(const poller::ViewRow& a, const poller::ViewRow& b) {
    return a.identity == b.identity || a.name() == b.name();
}

}  // namespace

bool isSameMetadata(base::BytesView a, base::BytesView b) {
    if (base::equal(a, b)) {
        return true;
    }
    const app_protocols::Tags tags = app_protocols::decodeTagMap(a);
    return !tags.empty() && a.size() == b.size() && tags == app_protocols::decodeTagMap(b);
}

void ViewMatrix::Column::setSlots(std::vector<Slot> now) {
    std::vector<std::uint8_t> stateBytes(now.size());
    std::transform(now.begin(), now.end(), stateBytes.begin(), [](const Slot& slot) {
        return static_cast<std::uint8_t>(slot.row == 0 ? 0 : slot.state + 1);
    });
    states = std::make_shared<const std::vector<std::uint8_t>>(std::move(stateBytes));
    slots = std::make_shared<const std::vector<Slot>>(std::move(now));
    slotSpan = *slots;
}

ViewMatrix::ViewMatrix() : m_names(base::Ref<NameTable>::make()) {}

void ViewMatrix::invalidateSummary(Id id) {
    m_summariesComplete = false;
    if (m_summaries[id].known) {
        m_summaries.edit(id) = {};
        m_majorityMetadata.erase(id);
        m_conflictingMembers.erase(id);
    }
}

void ViewMatrix::shiftColumnIndexes(const ObserverKey& observer, std::size_t from, int by) {
    static_assert(kMaxObservers < kNoColumn);
    if (const auto member = findMember(observer.text())) {
        invalidateSummary(m_names->order[*member]);
    }
    for (Id id = 0; id < m_summaries.size(); ++id) {
        for (ColumnIndex Summary::* column : {&Summary::newestColumn, &Summary::selfColumn}) {
            if (const ColumnIndex at = m_summaries[id].*column; at != kNoColumn && at >= from) {
                m_summaries.edit(id).*column = static_cast<ColumnIndex>(at + by);
            }
        }
    }
}

bool ViewMatrix::updateView(poller::MemberViewRef view) {
    if (!view) {
        return false;
    }
    const ObserverKey observer(*view);
    const std::optional<std::size_t> known = findObserver(observer);
    if (known ? view->partial && view->rows.size() < m_columns[*known].view->rows.size()
              : m_columns.size() >= kMaxObservers) {
        return false;
    }
    if (!m_epoch) {
        m_epoch = view->receivedAt;
    }
    const base::Instant receivedAt = view->receivedAt;
    storeView(std::move(view), receivedAt);
    return true;
}

void ViewMatrix::storeView(poller::MemberViewRef view, base::Instant first) {
    const ObserverKey observer(*view);
    Column& column = m_columns[findOrAddColumn(observer, first)];
    fillColumn(column, observer, *view);
    if (!column.responding || column.view->partial != view->partial) {
        ++m_revision;
    }
    if (column.responding) {
        --m_responderCount;
        if (!column.view->partial) {
            --m_completeViewCount;
        }
    }
    ++m_responderCount;
    if (!view->partial) {
        ++m_completeViewCount;
    }
    column.responding = true;
    column.view = std::move(view);
    sortNames();
}

std::vector<std::uint64_t> ViewMatrix::stamps(std::size_t observer) const {
    std::vector<std::uint64_t> all;
    all.reserve(m_names->order.size());
    for (const Id id : m_names->order) {
        const Slot slot = m_columns[observer].slot(id);
        all.push_back(2 * std::uint64_t{slot.since} + slot.hasEntryChanged);
    }
    return all;
}

void ViewMatrix::setStamps(std::size_t observer, std::span<const std::uint64_t> stamps) {
    Column& column = m_columns[observer];
    std::vector<Slot> slots(column.slotSpan.begin(), column.slotSpan.end());
    slots.resize(m_names->byId.size());
    for (std::size_t member = 0; member < stamps.size(); ++member) {
        Slot& slot = slots[m_names->order[member]];
        slot.since = stamps[member] / 2;
        slot.hasEntryChanged = stamps[member] % 2;
    }
    column.slots = std::make_shared<const std::vector<Slot>>(std::move(slots));
    column.slotSpan = *column.slots;
}

std::size_t ViewMatrix::findOrAddColumn(const ObserverKey& observer, base::Instant first) {
    const auto at = std::lower_bound(m_observers.begin(), m_observers.end(), observer);
    const auto index = static_cast<std::size_t>(at - m_observers.begin());
    if (at == m_observers.end() || *at != observer) {
        m_observers.insert(at, observer);
        Column column;
        column.first = first;
        m_columns.insert(m_columns.begin() + static_cast<std::ptrdiff_t>(index), column);
        shiftColumnIndexes(observer, index, 1);
    }
    return index;
}

void ViewMatrix::fillColumn(Column& column, const ObserverKey& observer,
                            const poller::MemberView& view) {
    static_assert(std::max(poller::kMaxRows, swim::kMaxMembers) < std::size_t{1} << kRowBits);
    const std::uint64_t now = toTimestamp(view.receivedAt);
    const poller::MemberViewRef before = column.view;
    const std::shared_ptr<const std::vector<Id>> oldIds = column.ids;
    std::vector<Slot> slots(column.slotSpan.begin(), column.slotSpan.end());
    std::vector<Id> ids;
    ids.reserve(view.rows.size());
    const std::size_t oldRows = before ? before->rows.size() : 0;
    const bool wasComplete = before && !before->partial;
    const bool alike = column.responding && wasComplete == !view.partial;
    std::size_t old = 0;
    std::size_t from = 0;
    const auto markChanged = [&](Id id) {
        ++m_revision;
        invalidateSummary(id);
    };
    const auto dropUntil = [&](const poller::ViewRow* next) {
        for (; old < oldRows; ++old) {
            const poller::ViewRow& removed = before->rows[old];
            if (next && (hasSameName(removed, *next) || removed.name() > next->name())) {
                return;
            }
            const Id id = (*oldIds)[old];
            if (column.responding) {
                adjustCounts(observer, id, removed, wasComplete, -1);
            }
            slots[id] = {0, 0, 1, now};
            markChanged(id);
        }
    };
    for (std::size_t i = 0; i < view.rows.size(); ++i) {
        const poller::ViewRow& row = view.rows[i];
        dropUntil(&row);
        const bool known = old < oldRows && hasSameName(before->rows[old], row);
        const Id id = known ? (*oldIds)[old] : findOrAddId(row.identity, from);
        const poller::ViewRow* was = nullptr;
        if (known) {
            was = &before->rows[old];
            ++old;
        }
        ids.push_back(id);
        if (slots.size() <= id) {
            slots.resize(std::max<std::size_t>(m_names->byId.size(), id + 1));
        }
        const bool same = was && isSameEntry(*was, row);
        slots[id] = {static_cast<std::uint32_t>(i + 1), static_cast<std::uint32_t>(row.state),
                     !same && before ? 1u : 0u, same ? slots[id].since : now};
        if (!was || !alike || was->state != row.state) {
            if (was && column.responding) {
                adjustCounts(observer, id, *was, wasComplete, -1);
            }
            adjustCounts(observer, id, row, !view.partial, 1);
        }
        if (!same || !column.responding || !isSameIdentity(was->identity, row.identity)) {
            markChanged(id);
        }
    }
    dropUntil(nullptr);
    column.ids = std::make_shared<const std::vector<Id>>(std::move(ids));
    column.setSlots(std::move(slots));
}

void ViewMatrix::adjustCounts(const ObserverKey& observer, Id id, const poller::ViewRow& row,
                              bool isComplete, int by) {
    if (m_names->byId[id]->name() == observer.text()) {
        return;
    }
    ++m_revision;
    StateCounts& counts = m_counts.edit(id);
    const auto add = [by](ColumnIndex& number) {
        base::check(by > 0 || number > 0);
        number = static_cast<ColumnIndex>(number + by);
    };
    switch (row.state) {
        case wire::NodeState::Suspect:
            add(counts.suspect);
            break;
        case wire::NodeState::Dead:
            add(counts.dead);
            break;
        case wire::NodeState::Left:
            add(counts.left);
            break;
        case wire::NodeState::Alive:
        case wire::NodeState::Unknown:
            add(counts.alive);
            break;
    }
    if (isComplete) {
        add(counts.completeViews);
    }
}

void ViewMatrix::setResponding(std::size_t observer, bool responding) {
    Column& column = m_columns[observer];
    if (column.responding == responding || !column.view) {
        return;
    }
    for (std::size_t i = 0; i < column.ids->size(); ++i) {
        adjustCounts(m_observers[observer], (*column.ids)[i], column.view->rows[i],
                     !column.view->partial, responding ? 1 : -1);
        invalidateSummary((*column.ids)[i]);
    }
    ++m_revision;
    column.responding = responding;
    const std::size_t completeViews = column.view->partial ? 0 : 1;
    if (responding) {
        ++m_responderCount;
        m_completeViewCount += completeViews;
    } else {
        --m_responderCount;
        m_completeViewCount -= completeViews;
    }
}

void ViewMatrix::removeObserver(const ObserverKey& observer) {
    const std::optional<std::size_t> index = findObserver(observer);
    if (!index) {
        return;
    }
    ++m_revision;
    setResponding(*index, /*responding=*/false);
    for (const Id id : *m_columns[*index].ids) {
        invalidateSummary(id);
    }
    shiftColumnIndexes(observer, *index, -1);
    m_columns.erase(m_columns.begin() + static_cast<std::ptrdiff_t>(*index));
    m_observers.erase(m_observers.begin() + static_cast<std::ptrdiff_t>(*index));
}

void ViewMatrix::addMember(const std::string& member) {
    if (!findMember(member)) {
        allocateId(wire::Identity::create({member}));
    }
    sortNames();
}

void ViewMatrix::addMembers(std::span<const wire::IdentityRef> sorted) {
    std::size_t from = 0;
    for (const wire::IdentityRef& identity : sorted) {
        findOrAddId(identity, from);
    }
    sortNames();
}

void ViewMatrix::removeMembers(const std::vector<std::string>& members) {
    NameTable& names = m_names.edit();
    std::vector<bool> removed(names.byId.size());
    for (const std::string& member : members) {
        const std::optional<std::size_t> known = findMember(member);
        if (!known || removed[names.order[*known]]) {
            continue;
        }
        const Id id = names.order[*known];
        if (std::any_of(m_columns.begin(), m_columns.end(),
                        [id](const Column& column) { return column.slot(id).row != 0; })) {
            continue;
        }
        names.free.push_back(id);
        m_counts.edit(id) = {};
        invalidateSummary(id);
        removed[id] = true;
    }
    if (std::ranges::count(removed, true) == 0) {
        return;
    }
    // Clear the slots, so the next member with the same Id does not inherit them.
    for (Column& column : m_columns) {
        std::vector<Slot> slots(column.slotSpan.begin(), column.slotSpan.end());
        for (Id id = 0; id < slots.size(); ++id) {
            if (removed[id]) {
                slots[id] = Slot{};
            }
        }
        column.setSlots(std::move(slots));
    }
    m_revision += std::erase_if(names.order, [&removed](Id id) { return removed[id]; });
    names.sorted = names.order.size();
    for (const Id id : names.free) {
        names.byId[id] = {};
    }
}

ViewMatrix::Id ViewMatrix::findOrAddId(const wire::IdentityRef& identity, std::size_t& from) {
    const MemberNames known = members();
    while (from < m_names->sorted && known[from] < identity->name()) {
        ++from;
    }
    return from < m_names->sorted && known[from] == identity->name() ? m_names->order[from]
                                                                     : allocateId(identity);
}

ViewMatrix::Id ViewMatrix::allocateId(wire::IdentityRef named) {
    NameTable& names = m_names.edit();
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
    m_summariesComplete = false;
    return id;
}

/// Merges the new names, which were appended in the order of their view, into the sorted names.
void ViewMatrix::sortNames() {
    if (m_names->sorted == m_names->order.size()) {
        return;
    }
    ++m_revision;
    NameTable& names = m_names.edit();
    const auto byName = [&names](Id a, Id b) {
        return names.byId[a]->name() < names.byId[b]->name();
    };
    const auto added = names.order.begin() + static_cast<std::ptrdiff_t>(names.sorted);
    if (!std::is_sorted(added, names.order.end(), byName)) {
        std::sort(added, names.order.end(), byName);
    }
    std::inplace_merge(names.order.begin(), added, names.order.end(), byName);
    names.sorted = names.order.size();
}

std::uint64_t ViewMatrix::toTimestamp(base::Instant instant) const {
    using std::chrono::milliseconds;
    const auto elapsed = std::chrono::duration_cast<milliseconds>(instant - *m_epoch).count();
    constexpr std::int64_t kMaxStamp = (std::int64_t{1} << kStampBits) - 1;
    return static_cast<std::uint64_t>(std::clamp<std::int64_t>(elapsed, 0, kMaxStamp));
}

std::optional<std::size_t> ViewMatrix::findMember(std::string_view name) const {
    const std::vector<Id>& all = m_names->order;
    const auto at = std::partition_point(all.begin(), all.end(),
                                         [&](Id id) { return m_names->byId[id]->name() < name; });
    if (at == all.end() || m_names->byId[*at]->name() != name) {
        return std::nullopt;
    }
    return static_cast<std::size_t>(at - all.begin());
}

std::optional<std::size_t> ViewMatrix::findObserver(std::string_view name) const {
    const auto at =
        std::partition_point(m_observers.begin(), m_observers.end(),
                             [name](const ObserverKey& key) { return key.text() < name; });
    if (at == m_observers.end() || at->text() != name) {
        return std::nullopt;
    }
    return static_cast<std::size_t>(at - m_observers.begin());
}

const poller::ViewRow* ViewMatrix::rowById(Id id, const Column& column) const {
    const Slot slot = column.slot(id);
    return slot.row == 0 ? nullptr : &column.view->rows[slot.row - 1];
}

const poller::ViewRow* ViewMatrix::row(std::size_t member, std::size_t observer) const {
    return rowById(m_names->order[member], m_columns[observer]);
}

bool ViewMatrix::hasEntryChanged(std::size_t member, std::size_t observer) const {
    return m_columns[observer].slot(m_names->order[member]).hasEntryChanged != 0;
}

ViewCell ViewMatrix::cell(std::size_t member, std::size_t observer) const {
    ViewCell result;
    result.since = reportStartTime(member, observer);
    result.isStartTimeEstimated = result.since <= m_columns[observer].first;
    result.changed = hasEntryChanged(member, observer);
    const poller::ViewRow* reported = row(member, observer);
    if (reported == nullptr) {
        return result;
    }
    result.listed = true;
    result.state = reported->state;
    result.incarnation = reported->incarnation;
    if (!hasMetadataConflict(member)) {
        return result;
    }
    bool known = false;
    for (const auto& [incarnation, common] : m_majorityMetadata.at(m_names->order[member])) {
        if (incarnation == reported->incarnation) {
            known = true;
            if (common == reported->identity ||
                isSameMetadata(common->meta(), reported->identity->meta())) {
                return result;
            }
        }
    }
    result.hasMinorityMeta = known;
    return result;
}

Tally ViewMatrix::tally(std::size_t member) const {
    const StateCounts& counts = m_counts[m_names->order[member]];
    Tally tally{counts.alive, counts.suspect, counts.dead, counts.left, 0};
    const std::optional<std::size_t> self = selfColumn(member);
    const bool countsSelf = self && m_columns[*self].responding && !m_columns[*self].view->partial;
    tally.absent = static_cast<std::uint32_t>(m_completeViewCount) - counts.completeViews;
    if (countsSelf) {
        --tally.absent;
    }
    return tally;
}

std::vector<std::size_t> ViewMatrix::conflictingMembers() const {
    computeSummaries();
    std::vector<std::size_t> found;
    for (const Id id : m_conflictingMembers) {
        found.push_back(*findMember(m_names->byId[id]->name()));
    }
    std::sort(found.begin(), found.end());
    return found;
}

void ViewMatrix::computeSummaries() const {
    for (std::size_t member = 0; !m_summariesComplete && member < members().size(); ++member) {
        summary(member);
    }
    m_summariesComplete = true;
}

const ViewMatrix::Summary& ViewMatrix::computeSummary(Id id) const {
    const poller::ViewRow* newest = nullptr;
    bool isNewestCurrent = false;
    const poller::ViewRow* first = nullptr;
    const poller::ViewRow* lastLive = nullptr;
    Summary& summary = m_summaries.edit(id);
    summary.known = true;
    summary.selfColumn =
        static_cast<ColumnIndex>(findObserver(m_names->byId[id]->name()).value_or(kNoColumn));
    for (const Column& column : m_columns) {
        // A stale view may describe an earlier process with a higher incarnation.
        const poller::ViewRow* row = column.responding || !lastLive ? rowById(id, column) : nullptr;
        if (!row) {
            continue;
        }
        const bool replacesStaleEntry = !isNewestCurrent && column.responding && isLive(*row);
        if (!newest || replacesStaleEntry || isNewer(*row, *newest)) {
            newest = row;
            isNewestCurrent = column.responding;
            summary.newestColumn = static_cast<ColumnIndex>(&column - m_columns.data());
        }
        if (!column.responding) {
            continue;
        }
        if (isLive(*row)) {
            if (lastLive && haveDifferentAddresses(*lastLive, *row)) {
                summary.hasAddressConflict = true;
            }
            lastLive = row;
        }
        // Each entry is compared only with the newest entry so far, so a metadata difference at an
        // older incarnation can be missed. The flag only triggers a more detailed check.
        if (first && haveConflictingMetadata(*first, *row)) {
            summary.hasMetadataConflict = true;
        }
        if (!first || first->incarnation < row->incarnation) {
            first = row;
        }
    }
    if (summary.hasMetadataConflict) {
        m_majorityMetadata[id] = findMajorityMetadata(id);
    }
    if (summary.hasMetadataConflict || summary.hasAddressConflict) {
        m_conflictingMembers.insert(id);
    }
    return summary;
}

ViewMatrix::MajorityMetadata ViewMatrix::findMajorityMetadata(Id id) const {
    struct Group {
        const poller::ViewRow* row;
        std::size_t count;
    };
    std::vector<Group> groups;
    for (const Column& column : m_columns) {
        const poller::ViewRow* row = rowById(id, column);
        if (!row) {
            continue;
        }
        const auto known = std::find_if(groups.begin(), groups.end(), [row](const Group& group) {
            return group.row->incarnation == row->incarnation &&
                   (group.row->identity == row->identity ||
                    isSameMetadata(group.row->identity->meta(), row->identity->meta()));
        });
        if (known != groups.end()) {
            ++known->count;
        } else if (groups.size() < kMaxMetadataGroups) {
            groups.push_back({row, 1});
        }
    }
    MajorityMetadata common;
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

bool reportsSelfAsLeft(const ViewMatrix& matrix, std::size_t member) {
    const std::optional<std::size_t> column = matrix.selfColumn(member);
    if (!column) {
        return false;
    }
    const poller::ViewRow* selfRow = matrix.row(member, *column);
    return selfRow ? selfRow->state == wire::NodeState::Left : !matrix.view(*column)->partial;
}

}  // namespace swimscope::diagnosis
