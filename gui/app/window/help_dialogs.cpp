#include "gui/app/window/help_dialogs.h"

#include <QCoreApplication>
#include <QDialog>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>
#include <QRegularExpression>
#include <QScrollArea>
#include <QScrollBar>
#include <algorithm>

#include "gui/app/window/window_menus.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

/// Limits the list so that the dialog fits on the smallest screen.
constexpr int kListHeight = 420;
constexpr int kLogoSize = 48;

struct HelpDialogs {
    Q_DECLARE_TR_FUNCTIONS(HelpDialogs)
};

QVBoxLayout* initDialog(QDialog& dialog, const QString& objectName, const QString& title) {
    dialog.setObjectName(objectName);
    dialog.setAccessibleName(title);
    dialog.setWindowTitle(title);
    return makeColumnLayout(&dialog, {}, {.margins = {20, 16, 20, 16}, .spacing = 12});
}

/// Returns the action's text without its mnemonic. Chinese appends the mnemonic in parentheses.
QString stripMnemonic(const QAction& action) {
    static const QRegularExpression letter(QStringLiteral("\\(&\\w\\)"));
    return action.text().remove(letter).remove(QLatin1Char('&'));
}

QString nameKeys(const QKeySequence& keys) {
    return keys.toString(QKeySequence::NativeText);
}

void addCloseButton(QDialog& dialog, QVBoxLayout& column) {
    QPushButton* close = makeButton(&dialog, QStringLiteral("helpDialogClose"));
    close->setText(HelpDialogs::tr("Close"));
    close->setDefault(true);
    QObject::connect(close, &QPushButton::clicked, &dialog, &QDialog::reject);
    column.addWidget(close, /*stretch=*/0, Qt::AlignRight);
}

}  // namespace

void showShortcuts(const WindowMenus& menus, QWidget* parent) {
    QDialog dialog(parent);
    QVBoxLayout* column = initDialog(dialog, QStringLiteral("shortcutsDialog"),
                                     HelpDialogs::tr("Keyboard shortcuts"));
    auto* list = new QWidget(&dialog);
    auto* grid = new QGridLayout(list);
    grid->setContentsMargins(0, 0, 12, 0);
    grid->setHorizontalSpacing(24);
    grid->setVerticalSpacing(6);
    QList<QPair<QString, QString>> lines;
    for (const QAction* action : menus.actionsWithShortcuts()) {
        lines.append({nameKeys(action->shortcut()), stripMnemonic(*action)});
    }
    lines.append({nameKeys(Qt::Key_Enter), HelpDialogs::tr("Send the message")});
    lines.append(
        {nameKeys(Qt::SHIFT | Qt::Key_Enter), HelpDialogs::tr("Add a line to the message")});
    lines.append({nameKeys(Qt::Key_Up), HelpDialogs::tr("Recall a sent message")});
    lines.append({nameKeys(QKeySequence::Copy), HelpDialogs::tr("Copy the selected rows")});
    lines.append({nameKeys(Qt::SHIFT | Qt::Key_F10),
                  HelpDialogs::tr("Open the context menu for the selected row")});
    lines.append({nameKeys(Qt::Key_Escape),
                  HelpDialogs::tr("Clear the filter or, if already empty, return to the table")});
    for (int row = 0; row < lines.size(); ++row) {
        auto* key = makeLabel(&dialog, QStringLiteral("shortcutKey"), FontRole::Mono);
        auto* description =
            makeLabel(&dialog, QStringLiteral("shortcutCaption"), FontRole::Body, "secondary");
        key->setText(lines[row].first);
        description->setText(lines[row].second);
        grid->addWidget(key, row, 0);
        grid->addWidget(description, row, 1);
    }
    QScrollArea* scroll = makeScrollArea(&dialog, QStringLiteral("shortcutsScroll"), list);
    scroll->setAccessibleName(HelpDialogs::tr("Keyboard shortcuts"));
    enableKeyboardScrolling(*scroll);
    scroll->setMinimumWidth(list->sizeHint().width() +
                            scroll->verticalScrollBar()->sizeHint().width());
    scroll->setMinimumHeight(std::min(list->sizeHint().height(), kListHeight));
    column->addWidget(scroll);
    addCloseButton(dialog, *column);
    dialog.exec();
}

void showDiagnosticsCopied(QWidget* parent) {
    QDialog dialog(parent);
    QVBoxLayout* column = initDialog(dialog, QStringLiteral("diagnosticsDialog"),
                                     HelpDialogs::tr("Diagnostics copied"));
    auto* text = makeParagraph(&dialog, QStringLiteral("diagnosticsText"));
    text->setMinimumWidth(380);
    text->setText(HelpDialogs::tr(
        "The diagnostics are on the clipboard. They contain node names and addresses, but no keys "
        "or payloads. Check the text before you paste it into a bug report."));
    column->addWidget(text);
    addCloseButton(dialog, *column);
    dialog.exec();
}

void showAbout(QWidget* parent) {
    QDialog dialog(parent);
    QVBoxLayout* column =
        initDialog(dialog, QStringLiteral("aboutDialog"), HelpDialogs::tr("About Swimscope"));
    auto* mark = makeLabel(&dialog, QStringLiteral("aboutMark"));
    mark->setPixmap(iconPixmap(QStringLiteral("swimscope"), theme().text, kLogoSize, 2.0));
    auto* name = makeLabel(&dialog, QStringLiteral("aboutName"), FontRole::Page);
    name->setText(QStringLiteral("Swimscope %1").arg(QCoreApplication::applicationVersion()));
    auto* text = makeParagraph(&dialog, QStringLiteral("aboutText"), FontRole::Body, "secondary");
    text->setMinimumWidth(380);
    text->setText(
        HelpDialogs::tr("A real-time monitor for gossip clusters based on HashiCorp memberlist, "
                        "including Serf, Consul, Nomad, Alertmanager and custom applications.") +
        QStringLiteral("\n\n") +
        HelpDialogs::tr(
            "Uses memberlist protocol version 2 (supports 1 to 5). Qt %1. License: Apache-2.0.")
            .arg(QString::fromLatin1(qVersion())));
    column->addWidget(mark);
    column->addWidget(name);
    column->addWidget(text);
    addCloseButton(dialog, *column);
    dialog.exec();
}

}  // namespace swimscope::gui
