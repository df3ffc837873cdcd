#include "gui/widgets/click_guard.h"

#include <QPushButton>
#include <QSignalSpy>

#include "tests/gui/support/slow_click.h"
#include "tests/gui/support/test_program.h"

class ClickGuardTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void doubleClickSparesTheButtonThatAppears() {
        swimscope::gui::installClickGuard();
        QWidget window;
        QPushButton first("Open", &window);
        QPushButton second("Send", &window);
        second.hide();
        connect(&first, &QPushButton::clicked, &second, &QWidget::show);
        window.show();
        QVERIFY(QTest::qWaitForWindowExposed(&window));
        const QSignalSpy clicks(&second, &QPushButton::clicked);
        swimscope::gui::test::clickSlowly(*window.windowHandle(), {10, 10}, 2);
        QVERIFY(second.isVisible());
        QCOMPARE(clicks.count(), 0);
        swimscope::gui::test::clickSlowly(*window.windowHandle(), {10, 10}, 2);
        QCOMPARE(clicks.count(), 2);
    }
};

SWIMSCOPE_GUI_TEST(ClickGuardTest)
#include "click_guard_test.moc"
