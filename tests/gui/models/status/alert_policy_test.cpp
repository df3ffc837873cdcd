#include "gui/models/status/alert_policy.h"

#include "tests/gui/support/status_builder.h"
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

    /// Evaluates `status` once per second for `seconds` and returns the resulting alerts.
    QStringList collectAlerts(const StatusBuilder& status, int seconds, bool windowActive = false) {
        QStringList lines;
        for (int second = 0; second < seconds; ++second) {
            if (const auto alert = m_policy->evaluate(*status.build(), m_now, windowActive)) {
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

    void alertsOncePerFailure() {
        QCOMPARE(collectAlerts(StatusBuilder().dead("a"), 600), QStringList{"Node a is down"});
    }

    void raisesNoAlertForAnAcknowledgedNode() {
        QCOMPARE(collectAlerts(StatusBuilder().reaped({"a"}).acknowledged(), 60), QStringList());
    }

    void raisesNoAlertWhileWindowIsActive() {
        QCOMPARE(collectAlerts(StatusBuilder().dead("a"), 5, /*windowActive=*/true), QStringList());
        QCOMPARE(collectAlerts(StatusBuilder().dead("a"), 60), QStringList());
    }

    void batchesSimultaneousConditions() {
        collectAlerts(StatusBuilder().dead("a"), 2);
        QCOMPARE(collectAlerts(StatusBuilder().dead("a").dead("b"), 60),
                 QStringList{"Node a is down|Node b is down"});
    }

    void ignoresTransientConditions() {
        QCOMPARE(collectAlerts(StatusBuilder().dead("a"), 2) + collectAlerts(StatusBuilder(), 60),
                 QStringList());
    }

    void alertsOnNewOutageOfSameNode() {
        const auto began = [](int second) { return base::Instant(std::chrono::seconds(second)); };
        QCOMPARE(collectAlerts(StatusBuilder().dead("a", began(1)), 60).size(), 1);
        collectAlerts(StatusBuilder(), 30);
        QCOMPARE(collectAlerts(StatusBuilder().dead("a", began(90)), 60),
                 QStringList{"Node a is down"});
    }

    void suppressesRecurrenceWithinDedupWindow() {
        QCOMPARE(collectAlerts(StatusBuilder().dead("a"), 60).size(), 1);
        collectAlerts(StatusBuilder(), 30);
        QCOMPARE(collectAlerts(StatusBuilder().dead("a"), 60).size(), 0);
        collectAlerts(StatusBuilder(), 400);
        QCOMPARE(collectAlerts(StatusBuilder().dead("a"), 60).size(), 1);
    }

    void pausesBetweenAlerts() {
        QCOMPARE(collectAlerts(StatusBuilder().dead("a"), 5).size(), 1);
        const StatusBuilder both = StatusBuilder().dead("a").dead("b");
        QCOMPARE(collectAlerts(both, 5).size(), 0);
        QCOMPARE(collectAlerts(both, 10), QStringList{"Node b is down"});
    }

    void ignoresMinorFindings() {
        QCOMPARE(collectAlerts(StatusBuilder()
                                   .finding(CauseCode::SlowLink, "a", Severity::Warning)
                                   .finding(CauseCode::Dead, "b", Severity::Info),
                               60),
                 QStringList());
        QCOMPARE(
            collectAlerts(StatusBuilder().finding(CauseCode::SlowLink, "c", Severity::Critical), 60)
                .size(),
            1);
    }

    void alertsOnlyOnWidespreadSuspicion() {
        QCOMPARE(collectAlerts(StatusBuilder(/*alive=*/100).suspects(3), 60).size(), 0);
        QCOMPARE(collectAlerts(StatusBuilder(/*alive=*/10).suspects(3), 60).size(), 1);
    }

    void reportsConnectionLossOnceWithoutRepeatingFindings() {
        const StatusBuilder unhealthy = StatusBuilder().dead("a");
        QCOMPARE(collectAlerts(unhealthy, 60).size(), 1);
        StatusBuilder disconnected = unhealthy;
        disconnected.headline(Severity::Critical, base::phrase("connection lost"))
            .connectionLost({});
        QCOMPARE(collectAlerts(disconnected, 900), QStringList{"Connection lost"});
        QCOMPARE(collectAlerts(unhealthy, 60), QStringList());
    }

    void skipsMutedFindings() {
        m_policy->mute("dead a", /*muted=*/true);
        QCOMPARE(collectAlerts(StatusBuilder().dead("a"), 60), QStringList());
        m_policy->mute("dead a", /*muted=*/false);
        QCOMPARE(collectAlerts(StatusBuilder().dead("a"), 60).size(), 1);
    }

    void truncatesLongList() {
        StatusBuilder status;
        for (const char* name : {"a", "b", "c", "d", "e", "f"}) {
            status.dead(name);
        }
        const QStringList lines = collectAlerts(status, 60).value(0).split('|');
        QCOMPARE(lines.size(), AlertPolicy::kMaxLines);
        QVERIFY2(lines.last().contains('3'), qPrintable(lines.last()));
    }
};

SWIMSCOPE_GUI_TEST(AlertPolicyTest)
#include "alert_policy_test.moc"
