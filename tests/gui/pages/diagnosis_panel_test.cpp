#include "gui/pages/diagnosis_panel.h"

#include <QFrame>
#include <QLabel>
#include <QPushButton>

#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"
#include "tests/support/diagnosis_builder.h"

using namespace swimscope::gui;
using swimscope::diagnosis::CauseCode;
using swimscope::gui::test::findUnnamedWidgets;
using swimscope::test::makeEndpointDiagnosis;

class DiagnosisPanelTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void showsSummaryAdviceAndEvidence() {
        DiagnosisPanel panel;
        panel.show();
        panel.showDiagnosis(makeEndpointDiagnosis("10.0.0.1:7946", CauseCode::NoKey,
                                                  "The cluster is <b>encrypted</b>."));
        const auto text = [&](const char* name) { return panel.findChild<QLabel*>(name)->text(); };
        QCOMPARE(text("verdictMessage"), QStringLiteral("The cluster is <b>encrypted</b>."));
        QCOMPARE(panel.findChild<QLabel*>("verdictMessage")->textFormat(), Qt::PlainText);
        QCOMPARE(text("verdictFix"), QStringLiteral("Do it."));
        QCOMPARE(text("verdictEvidence"), QStringLiteral("TCP: sent\nTCP: got"));
        const auto* bytes = panel.findChild<QLabel*>("verdictBytes");
        QCOMPARE(bytes->text(), QStringLiteral("0a 00"));
        QVERIFY(bytes->textInteractionFlags().testFlag(Qt::TextSelectableByMouse));
        QVERIFY(bytes->textInteractionFlags().testFlag(Qt::TextSelectableByKeyboard));
        QCOMPARE(panel.findChild<QFrame*>("verdictHead")->property("banner").toString(),
                 QStringLiteral("error"));
        QCOMPARE(findUnnamedWidgets(panel).join('\n'), QString());
    }

    void togglesEvidence() {
        DiagnosisPanel panel;
        panel.show();
        auto* toggle = panel.findChild<QPushButton*>("verdictToggle");
        panel.showProgress("Testing");
        QVERIFY(toggle->isHidden());
        auto blocked =
            makeEndpointDiagnosis("10.0.0.1:7946", CauseCode::UdpBlocked, "UDP is blocked.");
        blocked.bytes.clear();
        panel.showDiagnosis(blocked);
        QVERIFY(panel.findChild<QLabel*>("verdictEvidence")->isVisible());
        QVERIFY(!panel.findChild<QLabel*>("verdictBytes")->isVisible());
        toggle->click();
        QVERIFY(!panel.findChild<QLabel*>("verdictEvidence")->isVisible());
        panel.showError("No such key.");
        QCOMPARE(panel.accessibleName(), QStringLiteral("No such key."));
    }
};

SWIMSCOPE_GUI_TEST(DiagnosisPanelTest)
#include "diagnosis_panel_test.moc"
