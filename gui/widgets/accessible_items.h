#pragma once

#include <QAccessibleWidget>
#include <QPointer>
#include <map>

namespace swimscope::gui {

/// Registers `Interface` as the accessibility interface of `Widget`. Call this before creating the
/// first such widget. Repeated calls are harmless.
template <typename Widget, typename Interface>
void installAccessible() {
    static const bool once = [] {
        QAccessible::installFactory([](const QString&, QObject* object) -> QAccessibleInterface* {
            auto* widget = qobject_cast<Widget*>(object);
            return widget != nullptr ? new Interface(widget) : nullptr;
        });
        return true;
    }();
    static_cast<void>(once);
}

/// Accessibility interface for one item of a custom-painted widget. The traits class `Items`
/// describes an item by its key and must provide:
///     using Widget, Key;
///     static constexpr QAccessible::Role kRole;
///     static bool has(const Widget&, Key);
///     static QString text(const Widget&, Key);
///     static QRect rect(const Widget&, Key);  // in screen coordinates
///     static void mark(const Widget&, Key, QAccessible::State&);  // selected, focused, offscreen
template <typename Items>
class AccessibleItem : public QAccessibleInterface {
public:
    using Widget = typename Items::Widget;
    using Key = typename Items::Key;

    AccessibleItem(Widget& widget, Key key) : m_widget(&widget), m_key(key) {}

    bool isValid() const override { return m_widget && Items::contains(*m_widget, m_key); }
    QObject* object() const override { return nullptr; }
    QAccessibleInterface* parent() const override {
        return m_widget ? QAccessible::queryAccessibleInterface(m_widget) : nullptr;
    }
    QAccessibleInterface* childAt(int, int) const override { return nullptr; }
    QAccessibleInterface* child(int) const override { return nullptr; }
    int childCount() const override { return 0; }
    int indexOfChild(const QAccessibleInterface*) const override { return -1; }
    QString text(QAccessible::Text textType) const override {
        return isValid() && textType == QAccessible::Name ? Items::text(*m_widget, m_key)
                                                          : QString();
    }
    void setText(QAccessible::Text, const QString&) override {}
    QRect rect() const override { return isValid() ? Items::rect(*m_widget, m_key) : QRect(); }
    QAccessible::Role role() const override { return Items::kRole; }
    QAccessible::State state() const override {
        QAccessible::State state;
        state.invalid = !isValid();
        if (isValid()) {
            state.selectable = true;
            state.focusable = true;
            state.readOnly = true;
            Items::fillState(*m_widget, m_key, state);
        }
        return state;
    }

protected:
    const Key& key() const { return m_key; }

private:
    QPointer<Widget> m_widget;
    Key m_key;
};

/// Creates accessibility items on demand and caches at most kMaxItems of them, so that memory stays
/// bounded even if a screen reader visits 25 million cells.
template <typename Item>
class AccessibleItemCache {
public:
    static constexpr std::size_t kMaxItems = 4096;
    using Key = typename Item::Key;

    AccessibleItemCache() = default;
    AccessibleItemCache(const AccessibleItemCache&) = delete;
    AccessibleItemCache& operator=(const AccessibleItemCache&) = delete;
    ~AccessibleItemCache() { clear(); }

    QAccessibleInterface* item(typename Item::Widget& widget, const Key& key) {
        const auto known = m_ids.find(key);
        if (known != m_ids.end()) {
            return QAccessible::accessibleInterface(known->second);
        }
        if (m_ids.size() >= kMaxItems) {
            clear();
        }
        auto* item = new Item(widget, key);
        m_ids[key] = QAccessible::registerAccessibleInterface(item);
        return item;
    }
    /// Returns the key of `item`, or `none` if the item is not in the cache.
    Key keyOf(const QAccessibleInterface* item, const Key& none) const {
        for (const auto& [key, id] : m_ids) {
            if (QAccessible::accessibleInterface(id) == item) {
                return key;
            }
        }
        return none;
    }

private:
    void clear() {
        for (const auto& entry : m_ids) {
            QAccessible::deleteAccessibleInterface(entry.second);
        }
        m_ids.clear();
    }

    std::map<Key, QAccessible::Id> m_ids;
};

/// Exposes a custom-painted list to screen readers. Keys are zero-based indexes, and `Items` must
/// also provide:
///     static int count(const Widget&);
///     static int current(const Widget&);  // -1 if none
///     static int at(const Widget&, const QPoint&);  // widget coordinates; -1 if none
template <typename Items>
class AccessibleList final : public QAccessibleWidget {
public:
    using Widget = typename Items::Widget;

    explicit AccessibleList(Widget* list) : QAccessibleWidget(list, QAccessible::List) {}

    int childCount() const override { return Items::count(list()); }
    QAccessibleInterface* child(int index) const override {
        return index < 0 || index >= childCount() ? nullptr : m_items.item(list(), index);
    }
    int indexOfChild(const QAccessibleInterface* child) const override {
        return m_items.keyOf(child, /*none=*/-1);
    }
    QAccessibleInterface* childAt(int x, int y) const override {
        return child(Items::at(list(), list().mapFromGlobal(QPoint(x, y))));
    }
    QAccessibleInterface* focusChild() const override {
        return list().hasFocus() ? child(Items::current(list())) : nullptr;
    }

private:
    Widget& list() const { return *static_cast<Widget*>(widget()); }

    mutable AccessibleItemCache<AccessibleItem<Items>> m_items;
};

}  // namespace swimscope::gui
