#include "engine/monitor/recording/codec/list_mapping.h"

#include <algorithm>

#include "engine/monitor/poller/limits.h"
#include "engine/monitor/recording/codec/mapping.h"

namespace swimscope::recording::codec {

namespace {

/// The value of a member list item is the incarnation times this number, plus the state.
constexpr std::uint64_t kStatesPerIncarnation = 8;

using Items = std::vector<ListItem>;

/// Returns the difference between two sorted lists, without its base.
pb::List computeDifference(const Items& before, const Items& after) {
    pb::List difference;
    Reference lastRemoved = 0;
    Reference lastChanged = 0;
    auto old = before.begin();
    const auto removeUntil = [&](std::uint64_t key) {
        for (; old != before.end() && old->key < key; ++old) {
            difference.add_removed(old->key - std::exchange(lastRemoved, old->key));
        }
    };
    for (const ListItem& item : after) {
        removeUntil(item.key);
        const bool isKnown = old != before.end() && old->key == item.key;
        std::uint64_t change = item.value;
        if (isKnown) {
            change -= old->value;
            ++old;
        }
        if (!isKnown || change != 0) {
            difference.add_changed(item.key - std::exchange(lastChanged, item.key));
            difference.add_values(static_cast<std::int64_t>(change));
        }
    }
    removeUntil(UINT64_MAX);
    return difference;
}

std::vector<Reference> decodeKeys(Mapper& mapper,
                                  const google::protobuf::RepeatedField<Reference>& gaps) {
    std::vector<Reference> keys;
    for (const Reference gap : gaps) {
        const Reference key = keys.empty() ? gap : keys.back() + gap;
        mapper.require(keys.empty() || key > keys.back());
        keys.push_back(key);
    }
    return keys;
}

Items applyDifference(Mapper& mapper, const Items& before, const pb::List& difference) {
    const std::vector<Reference> removed = decodeKeys(mapper, difference.removed());
    const std::vector<Reference> changed = decodeKeys(mapper, difference.changed());
    Items after;
    if (!mapper.require(difference.changed_size() == difference.values_size()) ||
        !mapper.charge(before.size() + changed.size(), sizeof(ListItem))) {
        return after;
    }
    auto old = before.begin();
    auto nextRemoved = removed.begin();
    const auto copyUntil = [&](std::uint64_t key) {
        for (; old != before.end() && old->key < key; ++old) {
            if (nextRemoved != removed.end() && *nextRemoved == old->key) {
                ++nextRemoved;
            } else {
                after.push_back(*old);
            }
        }
    };
    for (std::size_t i = 0; i < changed.size(); ++i) {
        copyUntil(changed[i]);
        const bool isKnown = old != before.end() && old->key == changed[i];
        auto value = static_cast<std::uint64_t>(difference.values(static_cast<int>(i)));
        if (isKnown) {
            value += old->value;
            ++old;
        }
        after.push_back({changed[i], value});
    }
    copyUntil(UINT64_MAX);
    mapper.require(nextRemoved == removed.end());
    return after;
}

int countChanges(const pb::List& difference) {
    return difference.removed_size() + difference.changed_size();
}

/// Returns the recent lists of one kind. The element at index 0 is always the empty list, so the
/// indexes are the values of pb::List::base.
std::vector<RecentList>& findRecentLists(Mapper& mapper, ListKind kind, std::size_t slot) {
    return mapper.tables().lists.try_emplace({kind, slot}, 1).first->second;
}

/// Updates the recent lists in the same way for both directions, and returns the resulting list.
/// `makeItems()` is called only if the list differs from its base.
template <typename MakeItems>
RecentList& updateRecentLists(std::vector<RecentList>& recent, const pb::List& difference,
                              MakeItems makeItems) {
    const auto first = recent.begin() + 1;
    if (countChanges(difference) > 0) {
        recent.insert(first, RecentList{makeItems()});
        recent.resize(std::min(recent.size(), kRecentLists + 1));
    } else if (difference.base() == 0) {
        return recent[0];
    } else {
        const auto used = recent.begin() + difference.base();
        std::rotate(first, used, used + 1);
    }
    return recent[1];
}

poller::ViewRows decodeRows(Mapper& mapper, const Items& items) {
    std::vector<poller::ViewRow> rows;
    if (mapper.require(items.size() <= poller::kMaxRows)) {
        rows.reserve(items.size());
    }
    for (std::size_t i = 0; i < items.size() && mapper.charge(sizeof(poller::ViewRow)); ++i) {
        poller::ViewRow& row = rows.emplace_back();
        convert(mapper, items[i].key, row.identity);
        convert(mapper, items[i].value / kStatesPerIncarnation, row.incarnation);
        convert(mapper, static_cast<pb::NodeState>(items[i].value % kStatesPerIncarnation),
                row.state);
    }
    // The first list of a segment defines the identities in name order.
    if (!std::ranges::is_sorted(rows, {}, &poller::ViewRow::name)) {
        std::ranges::sort(rows, {}, &poller::ViewRow::name);
    }
    mapper.require(std::ranges::adjacent_find(rows, {}, &poller::ViewRow::name) == rows.end());
    return rows;
}

}  // namespace

void encodeList(Mapper& mapper, pb::List& pb, ListKind kind, Items items, std::size_t slot) {
    std::ranges::stable_sort(items, {}, &ListItem::key);
    const auto hasSameKey = [](const ListItem& a, const ListItem& b) { return a.key == b.key; };
    items.erase(std::unique(items.begin(), items.end(), hasSameKey), items.end());
    std::vector<RecentList>& recent = findRecentLists(mapper, kind, slot);
    const auto equal = std::ranges::find(recent, items, &RecentList::items);
    if (equal != recent.end()) {
        pb.set_base(static_cast<std::uint32_t>(equal - recent.begin()));
    } else {
        for (std::uint32_t i = 0; i < recent.size(); ++i) {
            pb::List difference = computeDifference(recent[i].items, items);
            if (i == 0 || countChanges(difference) < countChanges(pb)) {
                pb = std::move(difference);
                pb.set_base(i);
            }
        }
        mapper.charge(recent[pb.base()].items.size() + items.size(), sizeof(ListItem));
        mapper.charge(items.size(), sizeof(poller::ViewRow));
    }
    updateRecentLists(recent, pb, [&] { return std::move(items); });
}

RecentList& decodeList(Mapper& mapper, const pb::List& pb, ListKind kind, std::size_t slot) {
    std::vector<RecentList>& recent = findRecentLists(mapper, kind, slot);
    if (!mapper.require(pb.base() < recent.size())) {
        return recent[0];
    }
    return updateRecentLists(recent, pb,
                             [&] { return applyDifference(mapper, recent[pb.base()].items, pb); });
}

void map(Mapper& mapper, pb::List& pb, poller::ViewRows& value) {
    if (mapper.isEncoding()) {
        mapper.require(value.size() <= poller::kMaxRows);
        mapper.require(std::ranges::adjacent_find(value, {}, &poller::ViewRow::name) ==
                       value.end());
        Items items;
        items.reserve(value.size());
        for (poller::ViewRow row : value) {
            items.push_back(
                {convert(mapper, 0, row.identity),
                 row.incarnation * kStatesPerIncarnation +
                     static_cast<std::uint64_t>(convert(mapper, pb::NodeState{}, row.state))});
        }
        encodeList(mapper, pb, ListKind::Members, std::move(items));
        return;
    }
    // Equal member lists share their rows, so a repeated list costs neither time nor memory.
    RecentList& list = decodeList(mapper, pb, ListKind::Members);
    if (!list.decoded.has_value()) {
        list.decoded = decodeRows(mapper, list.items);
    }
    value = std::any_cast<const poller::ViewRows&>(list.decoded);
}

}  // namespace swimscope::recording::codec
