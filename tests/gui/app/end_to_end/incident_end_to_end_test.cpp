#include <QApplication>
#include <QFileDialog>
#include <QPushButton>
#include <QTimer>

#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

/// Exports reports of a recorded real incident. See tests/vectors/README.md.
class IncidentEndToEndTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_fixture;

    HistoryModel& history() const { return m_fixture->bridge->history(); }
    void openRecording() {
        ConnectionSettings settings;
        settings.source = swimscope::session::FileSource{
            SWIMSCOPE_RESOURCES "/../tests/vectors/recording_v5.swimscope"};
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        // A worker thread of the window checks the file first.
        QTRY_COMPARE(history().source(), HistoryModel::Source::File);
        m_fixture->cluster.drain();
        QVERIFY(!history().summary()->nodes.empty());
    }
    QString exportReport(const std::function<void()>& trigger) {
        const QTemporaryDir folder;
        QFile file(folder.filePath("report.html"));
        QTimer::singleShot(0, this, [&] {
            auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
            QVERIFY(dialog != nullptr);
            dialog->selectFile(file.fileName());
            QMetaObject::invokeMethod(dialog, "accept");
        });
        trigger();
        const bool exists = QTest::qWaitFor([&] { return file.exists(); }, kTimeoutMs);
        return exists && file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll())
                                                        : QString();
    }

private Q_SLOTS:
    void init() {
        m_fixture = std::make_unique<WindowFixture>();
        QVERIFY(!m_fixture->action("actionExportReport").isEnabled());
        openRecording();
    }
    void cleanup() { m_fixture.reset(); }

    void exportsTheVisibleRangeInTheCurrentLanguage() {
        QString html = exportReport([this] { m_fixture->action("actionExportReport").trigger(); });
        QVERIFY(html.contains("4 + 3") && html.contains("Node down: web-3"));

        m_fixture->restartIn("zh_CN");
        openRecording();
        history().setRangeLength(std::chrono::seconds(10));
        html = exportReport([this] { m_fixture->find<QPushButton>("timelineExport").click(); });
        QVERIFY(html.contains("lang=\"zh-CN\"") && html.contains("incident-2"));
        QVERIFY(!html.contains("4 + 3") && !html.contains("Node down"));
    }
};

SWIMSCOPE_GUI_TEST(IncidentEndToEndTest)
#include "incident_end_to_end_test.moc"
