#pragma once

#include <QAbstractScrollArea>
#include <QApplication>
#include <QContextMenuEvent>
#include <QMenu>
#include <QTimer>
#include <functional>

namespace swimscope::gui::test {

inline QAction* findAction(const QMenu& menu, const QString& text) {
    for (QAction* action : menu.actions()) {
        QString label = action->text();
        const bool isEscaped = label.contains("&&");
        if ((isEscaped ? label : label.remove('&')).startsWith(text)) {
            return action;
        }
    }
    return nullptr;
}

/// Calls `act` with the menu that `open` shows, then closes the menu. Returns false if no menu
/// appeared.
inline bool withMenu(const std::function<void()>& open, const std::function<void(QMenu&)>& act) {
    bool opened = false;
    QTimer timer;
    QObject::connect(&timer, &QTimer::timeout, &timer, [&] {
        if (auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget())) {
            opened = true;
            timer.stop();
            act(*menu);
            menu->close();
        }
    });
    timer.start(1);
    open();
    return opened;
}

inline std::function<void()> rightClick(QAbstractScrollArea& view) {
    return [&view] {
        const QPoint at = view.inputMethodQuery(Qt::ImCursorRectangle).toRect().center();
        QContextMenuEvent event(QContextMenuEvent::Mouse, at, view.viewport()->mapToGlobal(at));
        QCoreApplication::sendEvent(view.viewport(), &event);
    };
}

}  // namespace swimscope::gui::test
