#include "gui/app/window/window_menus.h"

#include <QApplication>
#include <QLineEdit>
#include <QMainWindow>
#include <QMenu>
#include <QMenuBar>
#include <QSignalSpy>
#include <QToolButton>
#include <QtTest>

#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;

class WindowMenusTest : public QObject {
    Q_OBJECT

    swimscope::gui::test::WindowFixture m_fixture;

private Q_SLOTS:
    void hasFiveMenus() {
        QStringList titles;
        for (const QAction* menu : m_fixture.window->menuBar()->actions()) {
            titles << menu->iconText();
        }
        QCOMPARE(titles.join(' '), "File Edit View Cluster Help");
    }

    void shortcutsAreUnique() {
        QStringList seen;
        for (const QAction* action :
             m_fixture.window->findChild<WindowMenus*>()->actionsWithShortcuts()) {
            const QString keys = action->shortcut().toString();
            QVERIFY2(!seen.contains(keys), qPrintable(keys));
            seen << keys;
        }
        for (const char* keys : {"Ctrl+1", "F9", "Ctrl+F", "Ctrl+T", "Ctrl+Shift+T", "Ctrl+M",
                                 "Ctrl+Down", "Ctrl+Shift+K"}) {
            QVERIFY2(seen.contains(keys), keys);
        }
    }

    void omitsActionsThatHaveAButton() {
        QList<QAction*> entries;
        for (const QAction* menu : m_fixture.window->menuBar()->actions()) {
            entries << menu->menu()->actions();
        }
        entries.removeIf([](const QAction* entry) { return entry->isSeparator(); });
        QCOMPARE(entries.size(), 36);
        for (const QToolButton* button : m_fixture.window->findChildren<QToolButton*>()) {
            QVERIFY2(!entries.contains(button->defaultAction()), qPrintable(button->text()));
        }
    }

    void shortcutsWorkInTextFields() {
        auto& field = m_fixture.find<QLineEdit>("welcomeSeed");
        m_fixture.window->activateWindow();
        QVERIFY(
            QTest::qWaitForWindowActive(m_fixture.window.get(), swimscope::gui::test::kTimeoutMs));
        field.setFocus();
        field.setText("db");
        field.setCursorPosition(0);
        const QSignalSpy connected(&m_fixture.action("actionConnect"), &QAction::triggered);
        QTimer::singleShot(0, this, [] {
            if (QWidget* dialog = QApplication::activeModalWidget()) {
                dialog->close();
            }
        });
        QTest::keyClick(&field, Qt::Key_K, Qt::ControlModifier);
        QCOMPARE(connected.count(), 1);
        QCOMPARE(field.text(), QStringLiteral("db"));
    }

    void mnemonicsAreUniquePerMenu() {
        for (const QMenu* menu : m_fixture.window->menuBar()->findChildren<QMenu*>()) {
            QStringList seen;
            for (const QAction* action : menu->actions()) {
                const auto at = action->text().indexOf('&');
                if (at < 0) {
                    continue;
                }
                const QString letter = action->text().mid(at + 1, 1).toLower();
                QVERIFY2(!seen.contains(letter), qPrintable(menu->title() + ": " + action->text()));
                seen << letter;
            }
        }
    }
};

SWIMSCOPE_GUI_TEST(WindowMenusTest)
#include "window_menus_test.moc"
