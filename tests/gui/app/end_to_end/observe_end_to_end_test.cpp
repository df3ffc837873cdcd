#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLabel>
#include <QLineEdit>
#include <QProcess>
#include <QPushButton>
#include <QtTest>

#include "gui/app/window/screenshot_tour.h"
#include "gui/models/member_views/member_views_model.h"
#include "gui/models/status/findings_model.h"
#include "gui/pages/compare/compare_page.h"
#include "gui/pages/connect/connection_dialog.h"
#include "tests/gui/support/addresses.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

/// Observes three real Serf agents through the GUI as an operator would, using only dialogs, input
/// events and visible text.
class ObserveEndToEndTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_fixture;
    std::vector<std::unique_ptr<QProcess>> m_agents;

    static QByteArray peekOutput(QProcess& agent) { return agent.peek(agent.bytesAvailable()); }

    void startAgent(int number) {
        auto agent = std::make_unique<QProcess>();
        agent->setProcessChannelMode(QProcess::MergedChannels);
        QStringList arguments{QStringLiteral("agent"), QStringLiteral("-node=s%1").arg(number),
                              QStringLiteral("-bind=%1:7946").arg(ownHost(number)),
                              QStringLiteral("-rpc-addr=%1:7373").arg(ownHost(number))};
        if (number > 1) {
            arguments << QStringLiteral("-join=%1:7946").arg(ownHost(1));
        }
        agent->start(QStringLiteral("serf"), arguments);
        QVERIFY2(agent->waitForStarted(), "the package serf is not installed");
        QTRY_VERIFY_WITH_TIMEOUT(peekOutput(*agent).contains("Serf agent running"), kTimeoutMs);
        m_agents.push_back(std::move(agent));
    }

    void connectThroughDialog() {
        QTimer::singleShot(0, this, [] {
            auto* dialog = qobject_cast<ConnectionDialog*>(QApplication::activeModalWidget());
            if (dialog == nullptr) {
                return;
            }
            QTest::keyClicks(dialog->findChild<QLineEdit*>("seedsEdit"), ownHost(1));
            QTest::mouseClick(dialog->findChild<QPushButton*>("connectButton"), Qt::LeftButton);
        });
        m_fixture->window->openConnectionDialog([] {
            ConnectionSettings settings;
            settings.mode = AccessMode::ObserveTcp;
            return settings;
        }());
    }

    int countOf(MemberState state) const { return m_fixture->bridge->nodes().countByState(state); }
    ComparePage& comparePage() { return *m_fixture->window->findChild<ComparePage*>(); }

private Q_SLOTS:
    void init() {
        for (int number = 1; number <= 3; ++number) {
            startAgent(number);
        }
        // Swimscope does not probe a link while the newest member list lacks one of its ends.
        for (const auto& agent : m_agents) {
            QTRY_COMPARE_WITH_TIMEOUT(peekOutput(*agent).count("EventMemberJoin: "), 3, kTimeoutMs);
        }
        m_fixture = std::make_unique<WindowFixture>(WindowFixture::RealTime{});
    }

    void cleanup() {
        m_fixture.reset();
        for (const auto& agent : m_agents) {
            agent->kill();
            agent->waitForFinished();
        }
        m_agents.clear();
    }

    void detectsAgentFailureAndFirstReporter() {
        connectThroughDialog();
        QTRY_COMPARE_WITH_TIMEOUT(countOf(MemberState::Alive), 3, kTimeoutMs);
        // The suspicion lasts only a few seconds, which is less than the default poll interval.
        m_fixture->action("pollIntervalMenu1000").trigger();
        QTRY_COMPARE_WITH_TIMEOUT(m_fixture->bridge->status().metrics().observerCount(), 3,
                                  kTimeoutMs);
        QCOMPARE(m_fixture->find<QLabel>("statusLocalNode").text(),
                 QStringLiteral("Not a cluster member, TCP only"));
        QVERIFY(!m_fixture->find<QPushButton>("sendButton").isEnabled());
        const QString summary = ScreenshotTour::summary(*m_fixture->bridge);
        QVERIFY2(summary.contains("bytes/s") && !summary.contains("packets/s"),
                 qPrintable(summary));

        m_agents.back()->kill();
        // The log keeps the suspicion, which can end between two updates of the table.
        QTRY_VERIFY(rows(m_fixture->bridge->console(), {ConsoleRow::Kind, ConsoleRow::Node})
                        .contains("suspect s3"));
        QTRY_COMPARE_WITH_TIMEOUT(countOf(MemberState::Dead), 1, kTimeoutMs);

        m_fixture->window->showTab(Tab::Compare);
        MemberViewsModel& model = m_fixture->bridge->memberViews();
        comparePage().selectNode("s3");
        QTRY_VERIFY_WITH_TIMEOUT(model.findRow("s3") >= 0, kTimeoutMs);
        const auto firstReporter = [&] {
            const auto report = model.cellDetails(model.findRow("s3"), 0).firstReport;
            return report ? std::optional(report->reporter) : std::nullopt;
        };
        QTRY_VERIFY_WITH_TIMEOUT(firstReporter().has_value(), kTimeoutMs);
        QVERIFY2(firstReporter() == "s1" || firstReporter() == "s2",
                 qPrintable(firstReporter()->escaped()));

        QTRY_COMPARE_WITH_TIMEOUT(model.snapshot().memberStatus(model.findRow("s3")).verdict(),
                                  swimscope::diagnosis::Verdict::Dead, kTimeoutMs);
        comparePage().selectNode("s3");
        m_fixture->find<QAction>("actionCopyJson").trigger();
        const QByteArray copied = QGuiApplication::clipboard()->text().toUtf8();
        QVERIFY2(copied.contains("s3") && copied.contains("dead"), copied.constData());
        QJsonParseError error;
        QJsonDocument::fromJson(copied, &error);
        QCOMPARE(error.error, QJsonParseError::NoError);
    }

    void composerOffersNoDirectMessageAfterSerfIsDetected() {
        ConnectionSettings settings;
        settings.mode = AccessMode::Join;
        settings.name = "scope";
        settings.bind = anyPort(4).toStdString();
        settings.seeds = {ownHost(1).toStdString()};
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        QTRY_COMPARE_WITH_TIMEOUT(m_fixture->aliveCount(), 4, kTimeoutMs);
        const auto& delivery = m_fixture->find<QComboBox>("delivery");
        QTRY_COMPARE_WITH_TIMEOUT(delivery.findText("Best effort (UDP)"), -1, kTimeoutMs);
        QCOMPARE(delivery.currentText(), "User event");
    }

    void confirmsMeasurementOncePerSession() {
        connectThroughDialog();
        QTRY_COMPARE_WITH_TIMEOUT(countOf(MemberState::Alive), 3, kTimeoutMs);
        m_fixture->window->showTab(Tab::Compare);
        comparePage().setView(ComparePage::View::Links);
        // Clicks Measure and, if a confirmation appears, the given button. Returns the confirmation
        // text.
        const auto measure = [this](const char* answer) {
            QString question;
            QTimer::singleShot(0, this, [&question, answer] {
                if (QWidget* dialog = QApplication::activeModalWidget()) {
                    question = dialog->findChild<QLabel*>("confirmMessage")->text();
                    dialog->findChild<QPushButton*>(QLatin1String(answer))->click();
                }
            });
            m_fixture->find<QPushButton>("measureLinks").click();
            QCoreApplication::processEvents();
            return question;
        };
        const QString question = measure("confirmCancel");
        QVERIFY2(question.contains("9 UDP packet"), qPrintable(question));
        QVERIFY(!measure("confirmDo").isEmpty());
        QTRY_COMPARE_WITH_TIMEOUT(int(m_fixture->bridge->connectivity().measuredPairCount()), 6,
                                  kTimeoutMs);
        QTRY_VERIFY(!m_fixture->bridge->connectivity().isMeasuring());
        QCOMPARE(measure("confirmCancel"), QString());
    }
};

SWIMSCOPE_GUI_TEST(ObserveEndToEndTest)
#include "observe_end_to_end_test.moc"
