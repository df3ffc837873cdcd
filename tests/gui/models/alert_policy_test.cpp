#include "gui/models/alert_policy.h"

#include "tests/gui/support/statuses.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;
using diagnosis::CauseCode;
using diagnosis::Severity;

class AlertPolicyTest : public QObject {
    Q_OBJECT

    std::unique_ptr<AlertPolicy> m_policy;
    qint64 m_now = 0;

    /// What is told in so many seconds while it is so, asked once a second.
    QStringList told(const StatusBuilder& status, int seconds, bool attentive = false) {
        QStringList lines;
        for (int second = 0; second < seconds; ++second) {
            if (const auto alert = m_policy->look(*status.build(), m_now, attentive)) {
                lines << alert->lines.join('|');
            }
            m_now += 1000;
        }
        return lines;
    }

private Q_SLOTS:
    void init() {
        m_policy = std::make_unique<AlertPolicy>();
        m_now = 0;
    }

    void tellsADeathOnce() {
        QCOMPARE(told(StatusBuilder().dead("a"), 600), QStringList{"The member a is gone"});
    }

    void raisesNoAlertForAnAcknowledgedNode() {
        QCOMPARE(told(StatusBuilder().forgotten({"a"}).acknowledged(), 60), QStringList());
    }

    void tellsNothingToWhoLooks() {
        QCOMPARE(told(StatusBuilder().dead("a"), 5, /*attentive=*/true), QStringList());
        QCOMPARE(told(StatusBuilder().dead("a"), 60), QStringList());
    }

    void tellsWhatComesTogetherAsOne() {
        told(StatusBuilder().dead("a"), 2);
        QCOMPARE(told(StatusBuilder().dead("a").dead("b"), 60),
                 QStringList{"The member a is gone|The member b is gone"});
    }

    void keepsSilentAboutWhatIsOverAtOnce() {
        QCOMPARE(told(StatusBuilder().dead("a"), 2) + told(StatusBuilder(), 60), QStringList());
    }

    void tellsTheNextOutageOfTheSameMember() {
        const auto began = [](int second) { return base::Instant(std::chrono::seconds(second)); };
        QCOMPARE(told(StatusBuilder().dead("a", began(1)), 60).size(), 1);
        told(StatusBuilder(), 30);
        QCOMPARE(told(StatusBuilder().dead("a", began(90)), 60),
                 QStringList{"The member a is gone"});
    }

    void tellsWhatComesBackOnlyAfterALongTime() {
        QCOMPARE(told(StatusBuilder().dead("a"), 60).size(), 1);
        told(StatusBuilder(), 30);
        QCOMPARE(told(StatusBuilder().dead("a"), 60).size(), 0);
        told(StatusBuilder(), 400);
        QCOMPARE(told(StatusBuilder().dead("a"), 60).size(), 1);
    }

    void pausesBetweenAlerts() {
        QCOMPARE(told(StatusBuilder().dead("a"), 5).size(), 1);
        const StatusBuilder both = StatusBuilder().dead("a").dead("b");
        QCOMPARE(told(both, 5).size(), 0);
        QCOMPARE(told(both, 10), QStringList{"The member b is gone"});
    }

    void leavesLightThingsToTheWindow() {
        QCOMPARE(told(StatusBuilder()
                          .finding(CauseCode::SlowLink, "a", Severity::Warning)
                          .finding(CauseCode::Dead, "b", Severity::Info),
                      60),
                 QStringList());
        QCOMPARE(
            told(StatusBuilder().finding(CauseCode::SlowLink, "c", Severity::Critical), 60).size(),
            1);
    }

    void tellsOfMuchSuspicionAndNotOfLittle() {
        QCOMPARE(told(StatusBuilder(/*alive=*/100).suspects(3), 60).size(), 0);
        QCOMPARE(told(StatusBuilder(/*alive=*/10).suspects(3), 60).size(), 1);
    }

    void tellsBlindnessAsOneThingAndNothingAgainAfterIt() {
        const StatusBuilder sick = StatusBuilder().dead("a");
        QCOMPARE(told(sick, 60).size(), 1);
        StatusBuilder blind = sick;
        blind.headline(Severity::Critical, base::sentence("nobody answers")).blind({});
        QCOMPARE(told(blind, 900), QStringList{"Nobody answers"});
        QCOMPARE(told(sick, 60), QStringList());
    }

    void obeysMutes() {
        m_policy->mute("dead a", /*muted=*/true);
        QCOMPARE(told(StatusBuilder().dead("a"), 60), QStringList());
        m_policy->mute("dead a", /*muted=*/false);
        QCOMPARE(told(StatusBuilder().dead("a"), 60).size(), 1);
    }

    void shortensALongList() {
        StatusBuilder status;
        for (const char* name : {"a", "b", "c", "d", "e", "f"}) {
            status.dead(name);
        }
        const QStringList lines = told(status, 60).value(0).split('|');
        QCOMPARE(lines.size(), AlertPolicy::kMostLines);
        QVERIFY2(lines.last().contains('3'), qPrintable(lines.last()));
    }
};

SWIMSCOPE_GUI_TEST(AlertPolicyTest)
#include "alert_policy_test.moc"
