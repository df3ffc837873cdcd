#pragma once

#include <QAbstractScrollArea>
#include <QHash>
#include <QHeaderView>
#include <QHelpEvent>
#include <QLineEdit>
#include <QPointer>
#include <QRegularExpression>
#include <QScrollBar>
#include <QTableView>
#include <QTextDocumentFragment>
#include <QToolTip>

#include "gui/models/logs/event_log_model.h"
#include "gui/models/logs/message_log_model.h"
#include "gui/models/nodes/node_table_model.h"
#include "tests/gui/support/painted_text.h"

namespace swimscope::gui::test {

/// Where a font may paint over the edge of its own box.
constexpr double kOverflowTolerance = 1.5;

/// "mainWindow/labPage/labHead/labTab0": who a widget is among all others.
inline QString widgetPath(const QWidget& widget) {
    QStringList names;
    for (const QWidget* at = &widget; at != nullptr; at = at->parentWidget()) {
        names.prepend(at->objectName().isEmpty() ? QLatin1String(at->metaObject()->className())
                                                 : at->objectName());
    }
    return names.join(QLatin1Char('/'));
}

/// The scroll area whose content `widget` paints or is; a header goes with its table.
inline const QAbstractScrollArea* findScrollArea(const QWidget& widget) {
    const auto* area = qobject_cast<const QAbstractScrollArea*>(widget.parentWidget());
    if (area == nullptr || area->viewport() != &widget) {
        return nullptr;
    }
    if (qobject_cast<const QHeaderView*>(area) != nullptr) {
        const auto* table = qobject_cast<const QAbstractScrollArea*>(area->parentWidget());
        return table != nullptr ? table : area;
    }
    return area;
}

/// Whether all of `ink` is in `room`, or comes to be when somebody scrolls `widget`.
inline bool isWithin(const QRectF& clipRect, const QRectF& bounds, const QWidget& widget) {
    const auto fits = [](double from, double to, double min, double max, const QScrollBar* bar) {
        const bool scrolls = bar != nullptr && bar->maximum() > bar->minimum();
        return scrolls ? to - from <= max - min + kOverflowTolerance
                       : from >= min - kOverflowTolerance && to <= max + kOverflowTolerance;
    };
    const QAbstractScrollArea* area = findScrollArea(widget);
    return fits(bounds.left(), bounds.right(), clipRect.left(), clipRect.right(),
                area != nullptr ? area->horizontalScrollBar() : nullptr) &&
           fits(bounds.top(), bounds.bottom(), clipRect.top(), clipRect.bottom(),
                area != nullptr ? area->verticalScrollBar() : nullptr);
}

/// Whether one sees the whole line, or comes to see it by scrolling.
inline bool isFullyVisible(const QWidget& widget, const PaintedText& line) {
    if (!isWithin(line.clipRect, line.bounds, widget)) {
        return false;
    }
    QRectF bounds = line.bounds;
    for (const QWidget* at = &widget; !bounds.isEmpty(); at = at->parentWidget()) {
        if (!isWithin(at->rect(), bounds, *at)) {
            return false;
        }
        if (at->isWindow()) {
            break;
        }
        bounds = bounds.intersected(at->rect()).translated(at->pos());
    }
    return true;
}

/// What comes up when the pointer rests there; empty when nothing does.
inline QString tooltipAt(QWidget& widget, const QPoint& at) {
    for (QWidget* window : QApplication::topLevelWidgets()) {
        if (window->inherits("QTipLabel")) {
            delete window;
        }
    }
    QWidget* hit = &widget;
    for (QWidget* over = hit; !over->isWindow(); over = over->parentWidget()) {
        if (over->testAttribute(Qt::WA_TransparentForMouseEvents)) {
            hit = over->parentWidget();
        }
    }
    QHelpEvent event(QEvent::ToolTip, widget.mapTo(hit, at), widget.mapToGlobal(at));
    QApplication::sendEvent(hit, &event);
    return QTextDocumentFragment::fromHtml(QToolTip::text()).toPlainText();
}

/// Whether `whole` is what was shortened to `text`; a "+2" at the end counts what there is no room
/// for.
inline bool matchesElided(QString whole, QString text) {
    static const QRegularExpression whitespace(QStringLiteral("\\s+"));
    static const QRegularExpression rest(QStringLiteral("\\+\\d+$"));
    whole.remove(whitespace);
    text.remove(whitespace).remove(rest);
    qsizetype from = 0;
    for (const QString& part : text.split(QChar(0x2026))) {
        const qsizetype found = whole.indexOf(part, from, Qt::CaseInsensitive);
        if (found < 0) {
            return false;
        }
        from = found + part.size();
    }
    return !whole.isEmpty();
}

/// Whether a tooltip makes up for what was shortened: for names of any length, not for what has
/// ordinary ones. Those also fit without scrolling sideways.
enum class Tooltips { Allowed, NotAllowed };

/// In a table the columns for sentences and lists take what room the others leave.
inline bool isInStretchColumn(const QWidget& widget, const PaintedText& line) {
    static const QHash<QString, QList<int>> columns{
        {"eventTable", {EventLogModel::Detail}},
        {"messageTable", {MessageLogModel::Result, MessageLogModel::Preview}},
        {"nodeTable", {NodeTableModel::SuspectedBy, NodeTableModel::Tags}}};
    const auto* table = qobject_cast<const QTableView*>(widget.parentWidget());
    if (table == nullptr || table->viewport() != &widget) {
        return false;
    }
    return columns.value(table->objectName())
        .contains(table->columnAt(static_cast<int>(line.bounds.center().x())));
}

/// What one cannot read below `root`, one line each: painted over an edge or shortened with an
/// ellipsis, and no tooltip has all of it, or in a column that one has to scroll to. Texts that end
/// with an ellipsis of their own must not be shown meanwhile. What a person types into a field
/// scrolls by itself.
inline QStringList findTruncatedText(QWidget& root, Tooltips tooltips = Tooltips::Allowed) {
    // A tooltip is a child of what it was shown for, and goes meanwhile.
    QList<QPointer<QWidget>> widgets{&root};
    for (QWidget* widget : root.findChildren<QWidget*>()) {
        widgets << widget;
    }
    QStringList found;
    for (const QPointer<QWidget>& widget : std::as_const(widgets)) {
        const auto* field = qobject_cast<const QLineEdit*>(widget.data());
        if (widget == nullptr || !widget->isVisible() || widget->window() != root.window() ||
            (field != nullptr && !field->text().isEmpty())) {
            continue;
        }
        if (const auto* table = qobject_cast<const QTableView*>(widget.data());
            table != nullptr && tooltips == Tooltips::NotAllowed &&
            table->horizontalScrollBar()->maximum() > 0) {
            found << QStringLiteral("%1 has columns beyond its edge, by %2")
                         .arg(widgetPath(*table))
                         .arg(table->horizontalScrollBar()->maximum());
        }
        QHash<QString, QString> names;
        for (const PaintedText& line : paintedTexts(*widget)) {
            const bool whole = isFullyVisible(*widget, line);
            const QRectF visible = line.bounds.intersected(widget->rect());
            if (whole && (visible.isEmpty() || !line.text.contains(QChar(0x2026)))) {
                continue;
            }
            const QString tip = tooltipAt(*widget, visible.center().toPoint());
            // Shortened before its end it is a name, and no other may look like it.
            const bool isName = line.text.indexOf(QChar(0x2026)) < line.text.size() - 1 &&
                                tip.endsWith(line.text.section(QChar(0x2026), -1));
            const bool isUnique = !isName || names.value(line.text, tip) == tip;
            names.insert(line.text, tip);
            if (tooltips == Tooltips::Allowed ? matchesElided(tip, line.text) && isUnique
                                              : isInStretchColumn(*widget, line)) {
                continue;
            }
            found << QStringLiteral("%1 \"%2\" %3, needs %4x%5, has %6x%7")
                         .arg(widgetPath(*widget), line.text,
                              !isUnique ? QStringLiteral("looks like another")
                              : whole   ? QStringLiteral("is shortened")
                                        : QStringLiteral("is cut"))
                         .arg(line.bounds.width(), 0, 'f', 0)
                         .arg(line.bounds.height(), 0, 'f', 0)
                         .arg(line.clipRect.width(), 0, 'f', 0)
                         .arg(line.clipRect.height(), 0, 'f', 0);
        }
    }
    return found;
}

}  // namespace swimscope::gui::test
