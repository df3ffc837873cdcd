#pragma once

#include <QAbstractItemModel>
#include <algorithm>
#include <functional>
#include <utility>
#include <vector>

namespace swimscope::gui {

/// Returns the position of the item whose `projection` equals `key`, or -1.
template <typename Items, typename Key, typename Projection = std::identity>
int findRowOf(const Items& items, const Key& key, Projection projection = {}) {
    const auto found = std::ranges::find(items, key, projection);
    return found == items.end() ? -1 : static_cast<int>(found - items.begin());
}

/// Base of a model whose items have a key, such as a node name. It changes the items with a layout
/// change instead of a reset, so persistent indexes and selections follow their items. As in
/// QSortFilterProxyModel::invalidate(), a layout change may add and remove items. The index of a
/// removed item becomes invalid without a signal from the selection model.
template <typename Base>
class KeyedModel : public Base {
public:
    using Base::Base;

protected:
    /// Calls `change`. `keyAt(row)` returns the key of a row before the change, and `findRow(key)`
    /// returns its row afterward, or -1.
    template <typename Change, typename KeyAt, typename FindRow>
    void changeRows(const Change& change, const KeyAt& keyAt, const FindRow& findRow) {
        changeLayout(
            change,
            [&](const QModelIndex& item) { return std::pair(keyAt(item.row()), item.column()); },
            [&](const auto& key) { return this->index(findRow(key.first), key.second); },
            QAbstractItemModel::VerticalSortHint);
    }

    /// Like changeRows(), but also for changes of the columns. Both functions work with indexes.
    template <typename Change, typename KeyAt, typename FindIndex>
    void changeLayout(const Change& change, const KeyAt& keyAt, const FindIndex& findIndex,
                      QAbstractItemModel::LayoutChangeHint hint = {}) {
        Q_EMIT this->layoutAboutToBeChanged({}, hint);
        const QModelIndexList before = this->persistentIndexList();
        std::vector<decltype(keyAt(QModelIndex()))> keys;
        for (const QModelIndex& item : before) {
            keys.push_back(keyAt(item));
        }
        change();
        QModelIndexList after;
        for (const auto& key : keys) {
            after.append(findIndex(key));
        }
        this->changePersistentIndexList(before, after);
        Q_EMIT this->layoutChanged({}, hint);
    }
};

}  // namespace swimscope::gui
