#pragma once

#include <QEvent>
#include <QList>
#include <functional>

class QAbstractItemView;
class QWidget;

/// Callbacks for what a widget has no suitable signal for.
namespace swimscope::gui {

/// Calls `callback` whenever the widget receives an event of one of the given types.
void onWidgetEvents(QWidget& widget, const QList<QEvent::Type>& types,
                    std::function<void()> callback);
/// Calls `callback` when the user double-clicks a row or presses Enter on the current one. Unlike
/// QAbstractItemView::activated(), it ignores single clicks on every desktop.
void onRowActivated(QAbstractItemView& view, const std::function<void()>& callback);

}  // namespace swimscope::gui
