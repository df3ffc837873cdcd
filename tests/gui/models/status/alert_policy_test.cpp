#include "gui/models/status/alert_policy.h"

#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/times.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;
using diagnosis::CauseCode;
using diagnosis::Severity;

class AlertPolicyTest : public QObject {
    Q_OBJECT

    std::unique_ptr<AlertPolicy> m_policy;
    swimscope::base::Instant m_now{};

    using Kind = diagnosis::FindingEvent::Kind;

    void report(const char* node, Kind kind = Kind::Began, Severity severity = Severity::Warning) {
        m_policy->handle(StatusBuilder().finding(CauseCode::Dead, node, severity).event(kind),
                         m_now);
    }
    /// Evaluates the policy once per second for `seconds` and returns the resulting alerts.
    QStringList collectAlerts(int seconds, bool windowActive = false) {
        QStringList lines;
        for (int second = 0; second < seconds; ++second) {
            if (const auto alert = m_policy->evaluate(m_now, windowActive)) {
                lines << alert->lines.join('|');
            }
            m_now += 1s;
        }
        return lines;
    }

private Q_SLOTS:
    void init() {
        m_policy = std::make_unique<AlertPolicy>();
        m_now = {};
    }

    void alertsOncePerFindingAndSeverity() {
        report("a");
        QCOMPARE(collectAlerts(600), QStringList{"Node a is down"});
        report("a", Kind::Changed);
        QCOMPARE(collectAlerts(60), QStringList());
        report("a", Kind::Changed, Severity::Critical);
        QCOMPARE(collectAlerts(60).size(), 1);
    }

    void ignoresRestoredAcknowledgedAndInfoFindings() {
        report("a", Kind::Restored);
        report("a", Kind::Changed);
        report("b", Kind::Began, Severity::Info);
        m_policy->handle(StatusBuilder().reaped({"c"}).acknowledged().event(), m_now);
        QCOMPARE(collectAlerts(60), QStringList());
    }

    void raisesNoAlertWhileWindowIsActive() {
        report("a");
        QCOMPARE(collectAlerts(5, /*windowActive=*/true), QStringList());
        QCOMPARE(collectAlerts(60), QStringList());
    }

    void batchesSimultaneousFindingsBySeverity() {
        report("a");
        collectAlerts(2);
        report("b", Kind::Began, Severity::Critical);
        QCOMPARE(collectAlerts(60), QStringList{"Node b is down|Node a is down"});
    }

    void ignoresATransientFindingButNotItsRelapse() {
        report("a");
        QCOMPARE(collectAlerts(2), QStringList());
        report("a", Kind::Ended);
        QCOMPARE(collectAlerts(60), QStringList());
        report("a");
        QCOMPARE(collectAlerts(60).size(), 1);
    }

    void pausesBetweenAlerts() {
        report("a");
        QCOMPARE(collectAlerts(5).size(), 1);
        report("b");
        QCOMPARE(collectAlerts(5).size(), 0);
        QCOMPARE(collectAlerts(10), QStringList{"Node b is down"});
    }

    void truncatesLongList() {
        for (const char* name : {"a", "b", "c", "d", "e", "f"}) {
            report(name);
        }
        const QStringList lines = collectAlerts(60).value(0).split('|');
        QCOMPARE(lines.size(), AlertPolicy::kMaxLines);
        QVERIFY2(lines.last().contains('3'), qPrintable(lines.last()));
    }
};

SWIMSCOPE_GUI_TEST(AlertPolicyTest)
#include "alert_policy_test.moc"
