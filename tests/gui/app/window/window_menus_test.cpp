#include "gui/app/window/window_menus.h"

#include <QLineEdit>
#include <QMainWindow>
#include <QMenu>
#include <QMenuBar>
#include <QSignalSpy>
#include <QtTest>

#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

class WindowMenusTest : public QObject {
    Q_OBJECT

    std::unique_ptr<QMainWindow> m_window;
    WindowMenus* m_menus = nullptr;

private Q_SLOTS:
    void init() {
        m_window = std::make_unique<QMainWindow>();
        m_menus = new WindowMenus(*m_window);
    }

    void shortcutsAreUnique() {
        QStringList seen;
        for (const QAction* action : m_menus->actionsWithShortcuts()) {
            const QString keys = action->shortcut().toString();
            QVERIFY2(!seen.contains(keys), qPrintable(keys));
            seen << keys;
        }
        QVERIFY(seen.contains("Ctrl+1"));
        QVERIFY(seen.contains("F9"));
        QVERIFY(seen.contains("Ctrl+F"));
    }

    void shortcutsWorkInTextFields() {
        auto* field = new QLineEdit(QStringLiteral("db"));
        m_window->setCentralWidget(field);
        m_window->show();
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        field->setFocus();
        const QSignalSpy exported(m_menus->exportRows, &QAction::triggered);
        const QSignalSpy connected(m_menus->connectTo, &QAction::triggered);
        QTest::keyClick(field, Qt::Key_E, Qt::ControlModifier);
        QTest::keyClick(field, Qt::Key_K, Qt::ControlModifier);
        QCOMPARE(exported.count(), 1);
        QCOMPARE(connected.count(), 1);
        QCOMPARE(field->text(), QStringLiteral("db"));
    }

    void everyActionHasTextAndObjectName() {
        for (const QAction* action : m_window->actions()) {
            QVERIFY2(!action->text().isEmpty(), qPrintable(action->objectName()));
            QVERIFY(!action->objectName().isEmpty());
        }
    }

    void mnemonicsAreUniquePerMenu() {
        for (const QMenu* menu : m_window->menuBar()->findChildren<QMenu*>()) {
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

    void themeChoicesAreExclusive() {
        m_menus->themes[0]->setChecked(true);
        m_menus->themes[2]->setChecked(true);
        QVERIFY(!m_menus->themes[0]->isChecked());
        QCOMPARE(m_menus->views.size(), 8);
    }
};

SWIMSCOPE_GUI_TEST(WindowMenusTest)
#include "window_menus_test.moc"
