#include "gui/app/controllers/task_dialog.h"

#include <QApplication>
#include <QPushButton>
#include <QSemaphore>

#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using swimscope::gui::test::kTimeoutMs;

class TaskDialogTest : public QObject {
    Q_OBJECT

    QSemaphore m_mayFinish;
    bool m_wasCanceled = false;
    bool m_hasSucceeded = false;

    void startTask(QWidget& window) {
        m_wasCanceled = m_hasSucceeded = false;
        window.show();
        TaskDialog::start(
            window, "Exporting", "Export failed",
            [this](const auto& progress) {
                progress->percent = 40;
                m_mayFinish.tryAcquire(1, kTimeoutMs);
                m_wasCanceled = progress->isCanceled;
                return QString(m_wasCanceled ? "Canceled" : "");
            },
            [this] { m_hasSucceeded = true; });
    }

private Q_SLOTS:
    void showsProgressAndCancelsWithoutAnError() {
        QWidget window;
        startTask(window);
        auto* dialog = window.findChild<QProgressDialog*>();
        QTRY_VERIFY_WITH_TIMEOUT(dialog->isVisible() && dialog->value() == 40, kTimeoutMs);
        QCOMPARE(QApplication::activeModalWidget(), nullptr);
        dialog->findChild<QPushButton*>()->click();
        m_mayFinish.release();
        QTRY_VERIFY_WITH_TIMEOUT(window.findChild<QDialog*>() == nullptr, kTimeoutMs);
        QVERIFY(m_wasCanceled && !m_hasSucceeded);
    }

    void closingTheWindowWaitsForTheTask() {
        QWidget window;
        startTask(window);
        const bool hasClosed = window.close();
        m_mayFinish.release();
        QVERIFY(!hasClosed && window.isVisible());
        QTRY_VERIFY_WITH_TIMEOUT(!window.isVisible(), kTimeoutMs);
        QVERIFY(!m_wasCanceled);
    }
};

SWIMSCOPE_GUI_TEST(TaskDialogTest)
#include "task_dialog_test.moc"
