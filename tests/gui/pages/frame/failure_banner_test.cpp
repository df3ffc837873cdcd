#include "gui/pages/frame/failure_banner.h"

#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>
#include <QToolButton>
#include <QVBoxLayout>

#include "gui/models/status/session_status.h"
#include "gui/widgets/style/style_sheet.h"
#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/truncated_text.h"
#include "tests/support/diagnosis_builder.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class FailureBannerTest : public QObject {
    Q_OBJECT

    static swimscope::diagnosis::EndpointDiagnosis makeFailure(const char* message) {
        return swimscope::test::makeEndpointDiagnosis(
            "10.0.0.1:7946", swimscope::diagnosis::CauseCode::NothingListens, message);
    }

private Q_SLOTS:
    void isVisibleOnlyDuringFailure() {
        SessionStatus status;
        FailureBanner strip(status);
        strip.resize(900, 900);
        QVERIFY(strip.isHidden());
        status.notices().setFailure(makeFailure("Connection refused."));
        QVERIFY(!strip.isHidden());
        QCOMPARE(findUnnamedWidgets(strip).join('\n'), QString());
        strip.findChild<QToolButton*>("failureDismiss")->click();
        QVERIFY(strip.isHidden());
        Q_EMIT status.changed();
        QVERIFY(strip.isHidden());
        status.notices().setFailure(makeFailure("No response."));
        QVERIFY(!strip.isHidden());
        status.notices().clearFailures();
        QVERIFY(strip.isHidden());
        status.notices().setFailure(makeFailure("No response."));
        QVERIFY(!strip.isHidden());
    }

    void collapsesEvidenceInShortWindow() {
        for (const int height : {600, 900}) {
            SessionStatus status;
            QWidget window;
            window.resize(1024, height);
            FailureBanner strip(status, &window);
            status.notices().setFailure(makeFailure("Connection refused."));
            QCOMPARE(strip.findChild<QLabel*>("verdictEvidence")->isVisibleTo(&strip),
                     height == 900);
        }
    }

    void showsFullTextWithEvidenceExpanded() {
        auto finding = makeFailure(
            "10.0.0.1:7946 responds, but its packets are encrypted with a key that is not "
            "installed.");
        finding.advice = swimscope::base::verbatim(
            "Set one of the gossip keys of the cluster. Run the command that lists the keys on any "
            "agent, or copy a key from the agent's configuration file.");
        for (int line = 0; line < 4; ++line) {
            finding.evidence.push_back(swimscope::base::verbatim(
                "Swimscope connected and sent a push/pull request encrypted with the primary key. "
                "The response could not be decrypted with any of the configured keys."));
        }
        finding.bytes.assign(128, 0xA5);
        for (const QSize size : {QSize(1024, 600), QSize(1280, 800), QSize(900, 700)}) {
            SessionStatus status;
            QWidget window;
            window.setStyleSheet(styleSheet(Theme::light()));
            auto* column = new QVBoxLayout(&window);
            auto* strip = new FailureBanner(status, &window);
            auto* view = new QWidget(&window);
            view->setMinimumHeight(300);
            column->addWidget(strip);
            column->addWidget(view, 1);
            window.resize(size);
            window.show();
            status.notices().setFailure(finding);
            auto* evidence = strip->findChild<QLabel*>("verdictEvidence");
            if (!evidence->isVisible()) {
                strip->findChild<QPushButton*>("verdictToggle")->click();
            }
            QVERIFY(evidence->isVisible());
            QCoreApplication::sendPostedEvents();
            QCoreApplication::processEvents();
            QCOMPARE(findTruncatedText(*strip, Tooltips::NotAllowed).filter("is cut").join('\n'),
                     QString());
        }
    }

    void emitsActionRequests() {
        SessionStatus status;
        status.notices().setFailure(makeFailure("Connection refused."));
        FailureBanner strip(status);
        QSignalSpy retry(&strip, &FailureBanner::retryRequested);
        QSignalSpy diagnose(&strip, &FailureBanner::diagnoseRequested);
        QSignalSpy connects(&strip, &FailureBanner::connectRequested);
        strip.findChild<QPushButton*>("retryButton")->click();
        auto* diagnoseButton = strip.findChild<QPushButton*>("diagnoseButton");
        diagnoseButton->click();
        strip.findChild<QPushButton*>("failureConnectButton")->click();
        QCOMPARE(retry.count() + diagnose.count() + connects.count(), 3);
        strip.setDiagnosing(true);
        QVERIFY(!diagnoseButton->isEnabled());
        QVERIFY(!diagnoseButton->toolTip().isEmpty());
        strip.setDiagnosing(false);
        QVERIFY(diagnoseButton->isEnabled());
    }
};

SWIMSCOPE_GUI_TEST(FailureBannerTest)
#include "failure_banner_test.moc"
