#include "gui/widgets/style/eliding_proxy_style.h"

#include <QAbstractButton>
#include <QAbstractItemView>
#include <QApplication>
#include <QComboBox>
#include <QHeaderView>
#include <QHelpEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPainter>
#include <QScreen>
#include <QTextDocumentFragment>
#include <QToolTip>
#include <algorithm>
#include <map>

#include "gui/models/common/text_format.h"
#include "gui/widgets/style/icons.h"
#include "gui/widgets/style/type_scale.h"

namespace swimscope::gui {
namespace {

/// Tolerance in pixels, because rounding can shorten a rectangle that was sized exactly for its
/// text.
constexpr int kTextSlack = 2;
/// Width that a line edit needs in addition to its text, including icons.
constexpr int kFieldPadding = 64;
/// Total padding around a column title, including the sort indicator.
constexpr int kSectionTextPadding = 32;

bool isTooNarrow(const QWidget& widget) {
    return widget.sizeHint().width() > widget.width();
}

QString truncatedText(const QLabel& label) {
    const bool fits = label.wordWrap() ? label.heightForWidth(label.width()) <= label.height()
                                       : !isTooNarrow(label);
    if (fits) {
        return {};
    }
    return label.textFormat() == Qt::PlainText
               ? label.text()
               : QTextDocumentFragment::fromHtml(label.text()).toPlainText();
}

/// Returns the placeholder text if it is displayed and does not fit.
QString truncatedText(const QLineEdit& field) {
    const QString hint = field.placeholderText();
    const bool fits = field.fontMetrics().horizontalAdvance(hint) + kFieldPadding <= field.width();
    return fits || !field.text().isEmpty() ? QString() : hint;
}

QString truncatedText(const QHeaderView& header, const QPoint& at) {
    const int section = header.logicalIndexAt(at);
    const QString text = header.model()->headerData(section, header.orientation()).toString();
    const int needed = header.fontMetrics().horizontalAdvance(text) + kSectionTextPadding;
    return needed > header.sectionSize(section) ? text : QString();
}

QString truncatedText(const QAbstractItemView& view, const QPoint& at) {
    const QModelIndex index = view.indexAt(at);
    const QRect seen = view.visualRect(index).intersected(view.viewport()->rect());
    const bool fits = !index.isValid() || view.sizeHintForIndex(index).width() <= seen.width();
    return fits ? QString() : index.data().toString();
}

/// Returns the full text at position `at` if it is truncated, and an empty string otherwise.
QString truncatedTextAt(const QWidget& widget, const QPoint& at) {
    if (const auto* label = qobject_cast<const QLabel*>(&widget)) {
        return truncatedText(*label);
    }
    if (const auto* button = qobject_cast<const QAbstractButton*>(&widget)) {
        return isTooNarrow(*button) ? button->text().remove(QLatin1Char('&')) : QString();
    }
    if (const auto* choice = qobject_cast<const QComboBox*>(&widget)) {
        return isTooNarrow(*choice) ? choice->currentText() : QString();
    }
    if (const auto* field = qobject_cast<const QLineEdit*>(&widget)) {
        return truncatedText(*field);
    }
    const auto* view = qobject_cast<const QAbstractItemView*>(widget.parentWidget());
    if (view == nullptr || view->viewport() != &widget || view->model() == nullptr) {
        return {};
    }
    const auto* header = qobject_cast<const QHeaderView*>(view);
    return header != nullptr ? truncatedText(*header, at) : truncatedText(*view, at);
}

/// Returns the regular tooltip at position `at`.
QString toolTipAt(const QWidget& widget, const QPoint& at) {
    const auto* view = qobject_cast<const QAbstractItemView*>(widget.parentWidget());
    if (view == nullptr || view->viewport() != &widget) {
        return widget.toolTip();
    }
    if (const auto* header = qobject_cast<const QHeaderView*>(view)) {
        return header->model()
            ->headerData(header->logicalIndexAt(at), header->orientation(), Qt::ToolTipRole)
            .toString();
    }
    return view->indexAt(at).data(Qt::ToolTipRole).toString();
}

/// Widens a combo box popup to fit its items; by default it is only as wide as the combo box.
void widenPopup(QWidget& list) {
    const auto* choice = qobject_cast<const QComboBox*>(list.parentWidget());
    if (choice == nullptr || !list.isWindow() || choice->view()->window() != &list) {
        return;
    }
    const QAbstractItemView* view = choice->view();
    const int padding = list.width() - view->viewport()->width();
    const QRect available = list.screen()->availableGeometry();
    const int width =
        std::min(std::max(list.width(),
                          view->sizeHintForColumn(choice->modelColumn()) + padding + kTextSlack),
                 available.width());
    list.setGeometry(std::min(list.x(), available.right() + 1 - width), list.y(), width,
                     list.height());
}

}  // namespace

ElidingProxyStyle::ElidingProxyStyle(const QString& baseStyle) : QProxyStyle(baseStyle) {
    qApp->installEventFilter(this);
}

void ElidingProxyStyle::install(const QString& baseStyle) {
    QApplication::setStyle(
        new ElidingProxyStyle(baseStyle.isEmpty() ? QApplication::style()->name() : baseStyle));
}

void ElidingProxyStyle::drawControl(ControlElement element, const QStyleOption* option,
                                    QPainter* painter, const QWidget* widget) const {
    const auto* item = qstyleoption_cast<const QStyleOptionViewItem*>(option);
    if (item == nullptr || item->text.contains(QLatin1Char(' '))) {
        QProxyStyle::drawControl(element, option, painter, widget);
        return;
    }
    QStyleOptionViewItem name = *item;
    const int margins = 2 * (pixelMetric(PM_FocusFrameHMargin, item, widget) + 1);
    const int available = subElementRect(SE_ItemViewItemText, item, widget).width() - margins;
    name.text = elideText(name.text, name.font, available);
    name.features &= ~QStyleOptionViewItem::WrapText;
    QProxyStyle::drawControl(element, &name, painter, widget);
}

void ElidingProxyStyle::drawItemText(QPainter* painter, const QRect& rect, int flags,
                                     const QPalette& palette, bool enabled, const QString& text,
                                     QPalette::ColorRole textRole) const {
    const bool isLine =
        (flags & (Qt::TextWordWrap | Qt::TextDontClip)) == 0 && !text.contains(QLatin1Char('\n'));
    const QFontMetrics metrics = painter->fontMetrics();
    const bool fits = !isLine || metrics.size(flags, text).width() <= rect.width() + kTextSlack;
    const QString elided = fits ? text : elideText(text, painter->font(), rect.width());
    QProxyStyle::drawItemText(painter, rect, flags, palette, enabled, elided, textRole);
}

int ElidingProxyStyle::styleHint(StyleHint hint, const QStyleOption* option, const QWidget* widget,
                                 QStyleHintReturn* returnData) const {
    if (hint == SH_DialogButtonBox_ButtonsHaveIcons) {
        return 0;
    }
    return QProxyStyle::styleHint(hint, option, widget, returnData);
}

QIcon ElidingProxyStyle::standardIcon(StandardPixmap which, const QStyleOption* option,
                                      const QWidget* widget) const {
    static const std::map<StandardPixmap, const char*> names{
        {SP_ArrowBack, "chevron-left"},        {SP_ArrowForward, "chevron-right"},
        {SP_FileDialogToParent, "chevron-up"}, {SP_FileDialogNewFolder, "plus"},
        {SP_FileDialogListView, "list"},       {SP_FileDialogDetailedView, "table"},
        {SP_MessageBoxWarning, "warning"},
    };
    if (const auto name = names.find(which); name != names.end()) {
        return icon(QLatin1String(name->second));
    }
    return QProxyStyle::standardIcon(which, option, widget);
}

bool ElidingProxyStyle::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Show && watched->isWidgetType()) {
        widenPopup(static_cast<QWidget&>(*watched));
    }
    if (event->type() != QEvent::ToolTip || !watched->isWidgetType()) {
        return QProxyStyle::eventFilter(watched, event);
    }
    auto& widget = static_cast<QWidget&>(*watched);
    const auto& help = static_cast<const QHelpEvent&>(*event);
    const QString fullText = truncatedTextAt(widget, help.pos());
    const QString tip = toolTipAt(widget, help.pos());
    if (fullText.isEmpty() || tip.contains(fullText) || tip.contains(fullText.toHtmlEscaped())) {
        return false;
    }
    QToolTip::showText(help.globalPos(), TextFormat::toolTip(fullText, tip), &widget);
    return true;
}

}  // namespace swimscope::gui

#include "moc_eliding_proxy_style.cpp"
