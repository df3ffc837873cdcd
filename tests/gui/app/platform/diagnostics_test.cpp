#include "gui/app/platform/diagnostics.h"

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

class DiagnosticsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:

    void listsActiveFindingsWithoutQuotedInput() {
        namespace diagnosis = swimscope::diagnosis;
        diagnosis::ClusterStatus status;
        diagnosis::Finding& finding = status.findings.emplace_back();
        finding.text = swimscope::base::phrase("{0} nodes use {1}", 3, std::string("tag-value"));
        QVERIFY(collectDiagnostics({}, {}, &status)
                    .contains("Active findings:\nwarning suspected: 3 nodes use [redacted]\n"));
    }

    void includesQtWarnings() {
        const QtMessageHandler original =
            qInstallMessageHandler([](QtMsgType, const QMessageLogContext&, const QString&) {});
        installQtMessageLogger();
        qWarning("first\nsecond");
        qInstallMessageHandler(original);
        QVERIFY(collectDiagnostics({}, {}, nullptr).contains("warning qt: first\\x0asecond\n"));
    }
};

SWIMSCOPE_GUI_TEST(DiagnosticsTest)
#include "diagnostics_test.moc"
