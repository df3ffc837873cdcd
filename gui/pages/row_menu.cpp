#include "gui/pages/row_menu.h"

#include <QAbstractButton>
#include <QAbstractScrollArea>
#include <QClipboard>
#include <QGuiApplication>
#include <QMenu>
#include <QShortcut>
#include <algorithm>

#include "gui/models/common/text_format.h"
#include "gui/models/status/cluster_headline.h"
#include "gui/pages/table_page.h"
#include "gui/widgets/disabled_reason.h"
#include "gui/widgets/style/icons.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {

namespace {

/// In pixels at 100% zoom. Text received from peers can be long.
constexpr int kMaxMenuTextWidth = 280;

}  // namespace

RowMenu::RowMenu(QObject* parent) : QObject(parent) {
    setObjectName(QStringLiteral("rowMenus"));
}

QString RowMenu::toItemText(const QMenu& menu, const QString& text) {
    return elideMiddle(text.simplified(), menu.font(), scaled(kMaxMenuTextWidth))
        .replace(QLatin1Char('&'), QLatin1String("&&"));
}

void RowMenu::attach(QAbstractScrollArea& view, TablePage& page) {
    const auto openAt = [this, &view, &page](const QPoint& at) { open(view, page, at); };
    view.setContextMenuPolicy(Qt::CustomContextMenu);
    connect(&view, &QWidget::customContextMenuRequested, this, openAt);
    // Qt handles the menu key but not Shift+F10. Make Shift+F10 open the menu at the position that
    // Qt uses for the menu key.
    connect(new QShortcut(Qt::SHIFT | Qt::Key_F10, &view, nullptr, nullptr, Qt::WidgetShortcut),
            &QShortcut::activated, this, [&view, openAt] {
                openAt(view.inputMethodQuery(Qt::ImCursorRectangle).toRect().center());
            });
    connect(new QShortcut(QKeySequence::Copy, &view, nullptr, nullptr, Qt::WidgetShortcut),
            &QShortcut::activated, this, [&page] { copyRows(page, CopyFormat::Text); });
}

void RowMenu::copyRows(const TablePage& page, CopyFormat format) {
    const QString text = format == CopyFormat::Json
                             ? toJson(page.exportRows(TablePage::RowScope::Selected))
                             : page.selectedText();
    if (!text.isEmpty()) {
        QGuiApplication::clipboard()->setText(text);
    }
}

void RowMenu::open(QAbstractScrollArea& view, TablePage& page, const QPoint& at) {
    if (page.exportRows(TablePage::RowScope::Selected).count == 0) {
        return;
    }
    // The actions depend on the focused pane.
    view.setFocus();
    QMenu menu(&view);
    menu.setObjectName(QStringLiteral("rowMenu"));
    menu.setAccessibleName(tr("Row actions"));
    menu.setToolTipsVisible(true);
    Q_EMIT aboutToShow(&menu, &page);
    menu.addSeparator();
    addRowActions(menu, page);
    const QRect inside(QPoint(), view.viewport()->size().expandedTo({1, 1}));
    menu.exec(view.viewport()->mapToGlobal(
        QPoint(std::clamp(at.x(), 0, inside.right()), std::clamp(at.y(), 0, inside.bottom()))));
}

void RowMenu::updateAcknowledgeButton(QAbstractButton& button, const Acknowledgment& state) {
    button.setVisible(state.findingId.has_value());
    if (state.isSet) {
        button.setText(tr("Undo acknowledgment"));
    } else {
        button.setText(state.isOnlyInHistory ? tr("Forget") : tr("Acknowledge"));
    }
    if (button.isEnabled()) {
        button.setToolTip(acknowledgeToolTip(state.isOnlyInHistory));
    }
}

QString RowMenu::acknowledgeToolTip(bool isOnlyInHistory) {
    if (isOnlyInHistory) {
        return tr("Removes a node that is known only from the history. Its past stays recorded.");
    }
    return tr("The problem stays visible, but triggers no notification unless it worsens.");
}

void RowMenu::addRowActions(QMenu& menu, TablePage& page) const {
    if (const std::optional<QString> term = page.rowContext().filterTerm) {
        QAction* filter =
            menu.addAction(icon(QStringLiteral("filter")),
                           term->isEmpty() ? tr("&Filter by this value")
                                           : tr("&Filter by %1").arg(toItemText(menu, *term)),
                           this, [&page, term = *term] { page.addFilterTerm(term); });
        setDisabledReason(
            *filter, term->isEmpty() ? tr("This value cannot be used as a filter") : QString());
        if (!term->isEmpty()) {
            filter->setToolTip(TextFormat::toolTip(*term));
        }
    }
    menu.addAction(icon(QStringLiteral("copy")), tr("&Copy rows"), this,
                   [&page] { copyRows(page, CopyFormat::Text); });
    menu.addAction(tr("Copy rows as &JSON"), this, [&page] { copyRows(page, CopyFormat::Json); });
}

}  // namespace swimscope::gui

#include "moc_row_menu.cpp"
