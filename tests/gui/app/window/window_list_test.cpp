#include "gui/app/window/window_list.h"

#include <QApplication>
#include <QPointer>
#include <QPushButton>
#include <QSignalSpy>
#include <QTimer>

#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class WindowListTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void keepsTheFirstClusterWhileASecondWindowOpensAndCloses() {
        WindowFixture cluster;
        QCOMPARE(cluster.startDemo(), QString());
        QTRY_COMPARE_WITH_TIMEOUT(cluster.aliveCount(), kDemoMembers, kTimeoutMs);
        WindowList windows({cluster.translator,
                            *cluster.profiles,
                            *cluster.vault,
                            {},
                            MainWindow::Persistence::Disabled});
        const QSignalSpy allClosed(&windows, &WindowList::lastWindowClosed);
        WindowList::Entry& first = windows.add();
        first.window.show();
        ConnectionSettings settings;
        settings.mode = AccessMode::ObserveTcp;
        settings.seeds = {cluster.bridge->status().address().toStdString()};
        QCOMPARE(first.window.startSession(settings), QString());
        QTRY_VERIFY_WITH_TIMEOUT(first.bridge.status().hasReachedCluster(), kTimeoutMs);
        const QSignalSpy restarted(&first.bridge, &SessionBridge::started);

        QTimer::singleShot(0, this, [] {
            QApplication::activeModalWidget()
                ->findChild<QPushButton*>("confirmAlternative")
                ->click();
        });
        settings.seeds = {closedAddress(3).toStdString()};
        QCOMPARE(first.window.startSession(settings), QString());
        QWidgetList others = QApplication::topLevelWidgets();
        others.removeIf([&](QWidget* widget) {
            return !qobject_cast<MainWindow*>(widget) || widget == &first.window ||
                   widget == cluster.window.get();
        });
        QCOMPARE(others.size(), 1);
        const QPointer second = others.first();
        QVERIFY(second->isVisible());

        second->close();
        QTRY_VERIFY_WITH_TIMEOUT(second.isNull(), kTimeoutMs);
        QVERIFY(first.bridge.isRunning() && restarted.isEmpty() && allClosed.isEmpty());
        windows.closeAll();
        QTRY_VERIFY_WITH_TIMEOUT(!allClosed.isEmpty(), kTimeoutMs);
    }
};

SWIMSCOPE_GUI_TEST(WindowListTest)
#include "window_list_test.moc"
