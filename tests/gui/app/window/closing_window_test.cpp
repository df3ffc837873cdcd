#include <QAction>
#include <QApplication>
#include <QDialog>
#include <QEventLoop>
#include <QPointer>
#include <QSignalSpy>
#include <QTimer>
#include <functional>

#include "gui/app/window/window_list.h"
#include "gui/lab/lab_window.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class ClosingWindowTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_fixture;
    std::unique_ptr<WindowList> m_windows;
    /// The second of two windows, which is destroyed after it has closed.
    QPointer<MainWindow> m_window;

    /// Calls `action` from an event loop, as the program does, and runs the loop until the window
    /// is destroyed.
    void runUntilDestroyed(const std::function<void()>& action) {
        QEventLoop loop;
        QTimer::singleShot(0, &loop, action);
        QTimer::singleShot(kTimeoutMs, &loop, &QEventLoop::quit);
        connect(m_window, &QObject::destroyed, &loop, &QEventLoop::quit);
        loop.exec();
        QVERIFY(m_window.isNull());
    }

private Q_SLOTS:
    void init() {
        m_fixture = std::make_unique<WindowFixture>();
        m_windows =
            std::make_unique<WindowList>(WindowList::Services{m_fixture->translator,
                                                              *m_fixture->profiles,
                                                              *m_fixture->vault,
                                                              {},
                                                              MainWindow::Persistence::Disabled});
        m_windows->add();
        m_window = &m_windows->add().window;
        m_window->show();
    }
    void cleanup() {
        m_windows.reset();
        m_fixture.reset();
    }

    void takesNoInputWhileLeaving() {
        QCOMPARE(m_fixture->startDemo(), QString());
        MainWindow& window = *m_fixture->window;
        window.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&window, kTimeoutMs));
        const QSignalSpy triggered(&m_fixture->action("actionConnect"), &QAction::triggered);
        QVERIFY(!window.close());
        QTest::keyClick(window.windowHandle(), Qt::Key_K, Qt::ControlModifier);
        QVERIFY(triggered.isEmpty());
    }

    void rejectsOpenAndLaterDialogsBeforeItIsDestroyed() {
        runUntilDestroyed([this] {
            QTimer::singleShot(0, m_window, &QWidget::close);
            for (int i = 0; i < 3; ++i) {
                QDialog dialog(m_window);
                QCOMPARE(dialog.exec(), QDialog::Rejected);
            }
        });
    }

    void outlivesANestedEventLoop() {
        runUntilDestroyed([this] {
            QEventLoop nested;
            QTimer::singleShot(0, &nested, [&] {
                m_window->close();
                QTimer::singleShot(10, &nested, &QEventLoop::quit);
            });
            nested.exec();
            QVERIFY(!m_window.isNull());
        });
    }

    void closesTheLabAndItsDialog() {
        QCOMPARE(m_window->lab().open({}), QString());
        runUntilDestroyed([this] {
            QTimer::singleShot(0, m_window, &QWidget::close);
            m_window->lab().window()->findChild<QAction*>("actionNewLab")->trigger();
            QVERIFY(!m_window->lab().window()->isVisible());
        });
    }
};

SWIMSCOPE_GUI_TEST(ClosingWindowTest)
#include "closing_window_test.moc"
