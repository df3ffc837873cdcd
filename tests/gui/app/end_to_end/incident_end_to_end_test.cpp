#include <QApplication>
#include <QDateTimeEdit>
#include <QFileDialog>
#include <QLabel>
#include <QPushButton>
#include <QTableView>
#include <QTimer>

#include "gui/pages/history/compare_dialog.h"
#include "gui/widgets/charts/time_slider.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

/// Compares instants and exports reports of a recorded real incident. See tests/vectors/README.md.
class IncidentEndToEndTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_fixture;

    HistoryModel& history() const { return m_fixture->bridge->history(); }
    /// Returns the rows of the Compare dialog, with "|" between the cells.
    QStringList differences() const {
        const QAbstractItemModel& model = *m_fixture->find<QTableView>("compareTable").model();
        QStringList rows;
        for (int row = 0; row < model.rowCount(); ++row) {
            QStringList cells;
            for (int column = 0; column < model.columnCount(); ++column) {
                cells << model.index(row, column).data().toString();
            }
            rows << cells.join('|');
        }
        return rows;
    }
    void openRecording() {
        ConnectionSettings settings;
        settings.recordingFile = SWIMSCOPE_RESOURCES "/../tests/vectors/recording_v2.swimscope";
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        QTRY_VERIFY_WITH_TIMEOUT(!history().summary()->nodes.empty(), kTimeoutMs);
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

    void comparesTwoInstants() {
        const auto cursor = history().cursor();
        m_fixture->action("actionCompare").trigger();
        QTRY_VERIFY_WITH_TIMEOUT(differences().contains("State|web-3|alive|dead"), kTimeoutMs);
        QVERIFY(!differences().filter("New finding|web-3|").isEmpty());
        QVERIFY(differences().filter("Added node").isEmpty());

        auto& dialog = m_fixture->find<CompareDialog>("compareDialog");
        const auto sliders = dialog.findChildren<TimeSlider*>();
        QVERIFY(sliders.first()->value() < sliders.first()->maximum() / 4);
        QCOMPARE(sliders.last()->value(), sliders.last()->maximum());
        QTest::keyClick(sliders.first(), Qt::Key_End);
        QTRY_VERIFY_WITH_TIMEOUT(differences().isEmpty(), kTimeoutMs);
        QVERIFY(m_fixture->find<QLabel>("compareEmpty").text().contains("the same"));

        for (const swimscope::recording::FindingSpan& span : history().outline()->findings) {
            if (span.finding.cause == swimscope::diagnosis::CauseCode::Partition) {
                m_fixture->find<QDateTimeEdit>("compareBefore")
                    .setDateTime(QDateTime::fromMSecsSinceEpoch(toEpochTime(span.time.until) - 1));
            }
        }
        QTRY_VERIFY_WITH_TIMEOUT(!differences().filter("Resolved finding").isEmpty(), kTimeoutMs);
        QCOMPARE(history().cursor(), cursor);
        QPointer closed(&dialog);
        m_fixture->find<QPushButton>("compareClose").click();
        QTRY_VERIFY_WITH_TIMEOUT(!closed, kTimeoutMs);
    }

    void exportsTheVisibleRangeInTheCurrentLanguage() {
        QString html = exportReport([this] { m_fixture->action("actionExportReport").trigger(); });
        QVERIFY(html.contains("4 + 3") && html.contains("Node down: web-3"));

        m_fixture->restartIn("zh_CN");
        openRecording();
        history().setRangeLength(std::chrono::seconds(10));
        html = exportReport([this] { m_fixture->find<QPushButton>("overviewExport").click(); });
        QVERIFY(html.contains("lang=\"zh-CN\"") && html.contains("finding-2"));
        QVERIFY(!html.contains("4 + 3") && !html.contains("Node down"));
    }
};

SWIMSCOPE_GUI_TEST(IncidentEndToEndTest)
#include "incident_end_to_end_test.moc"
