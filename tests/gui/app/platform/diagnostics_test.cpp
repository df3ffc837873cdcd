#include "gui/app/platform/diagnostics.h"

#include <QClipboard>
#include <QDialog>
#include <QTimer>

#include "engine/diagnosis/cluster_status.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;

class DiagnosticsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void helpMenuCopiesSessionWithoutKeysAndConfirms() {
        swimscope::gui::test::WindowFixture fixture;
        const QByteArray key("0123456789abcdef");
        ConnectionSettings settings;
        settings.source = swimscope::session::DemoSource{};
        settings.bind = swimscope::gui::test::anyPort().toStdString();
        settings.mode = AccessMode::Join;
        settings.keys = toSessionKeys({key});
        QCOMPARE(fixture.window->startSession(settings), QString());
        QTRY_COMPARE_WITH_TIMEOUT(fixture.bridge->status().connectionState().kind,
                                  swimscope::events::ConnectionState::Kind::Joined, 60000);
        QString confirmation;
        QTimer::singleShot(0, this, [&] {
            auto* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget());
            confirmation = dialog->windowTitle();
            dialog->reject();
        });
        fixture.action("actionCopyDiagnostics").trigger();
        QCOMPARE(confirmation, QStringLiteral("Diagnostics copied"));
        const QString text = QApplication::clipboard()->text();
        for (const char* part : {"Swimscope: ", qVersion(), "OS: ", "mode=join", " keys=1 ",
                                 "Connection state: joined", "session: connection: joined"}) {
            QVERIFY2(text.contains(part), qPrintable(part + ("\n" + text)));
        }
        for (const QByteArray& secret : {key, key.toHex(), key.toBase64()}) {
            QVERIFY(!text.contains(secret));
        }
    }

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
