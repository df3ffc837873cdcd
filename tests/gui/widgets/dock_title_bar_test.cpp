#include "gui/widgets/dock_title_bar.h"

#include <QDockWidget>
#include <QLabel>
#include <QMainWindow>
#include <QToolButton>

#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using swimscope::gui::test::findUnnamedWidgets;

class DockTitleBarTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void replacesDockTitleBar() {
        QMainWindow window;
        auto* dock = new QDockWidget(&window);
        dock->setObjectName("detailsDock");
        window.addDockWidget(Qt::RightDockWidgetArea, dock);
        auto* title = new DockTitleBar(dock);
        QCOMPARE(dock->titleBarWidget(), title);
        dock->setWindowTitle("Node details");
        QCOMPARE(title->findChild<QLabel*>("dockTitleText")->text(),
                 QStringLiteral("Node details"));
        QVERIFY(title->findChild<QToolButton*>("dockCloseButton")
                    ->accessibleName()
                    .contains("Node details"));
        QCOMPARE(findUnnamedWidgets(*title).join('\n'), QString());
    }

    void closesTheDock() {
        QMainWindow window;
        auto* dock = new QDockWidget(&window);
        window.addDockWidget(Qt::RightDockWidgetArea, dock);
        auto* title = new DockTitleBar(dock);
        window.show();
        title->findChild<QToolButton*>("dockCloseButton")->click();
        QVERIFY(dock->isHidden());
    }
};

SWIMSCOPE_GUI_TEST(DockTitleBarTest)
#include "dock_title_bar_test.moc"
