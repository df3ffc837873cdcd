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

    diagnosis::ClusterStatus m_status;

    /// Adds a finding that begins too late to group with those of other nodes.
    diagnosis::Finding& report(const char* node, Severity severity = Severity::Warning) {
        const int number =
            static_cast<int>(m_status.findings.size() + m_status.resolvedFindings.size());
        const auto status =
            StatusBuilder()
                .finding(CauseCode::Dead, node, severity, base::Instant(number * 20s))
                .build();
        diagnosis::Finding& finding = m_status.findings.emplace_back(status->findings[0]);
        finding.id = std::to_string(number);
        return finding;
    }
    void resolveLast() {
        diagnosis::Finding& finding = m_status.findings.back();
        finding.state = diagnosis::FindingState::Resolved;
        finding.until = finding.since + 10s;
        m_status.resolvedFindings.emplace_back(finding);
        m_status.findings.pop_back();
    }
    /// Evaluates the policy once per second for `seconds` and returns the resulting alerts.
    QStringList collectAlerts(int seconds, bool windowActive = false) {
        QStringList lines;
        for (int second = 0; second < seconds; ++second) {
            if (const auto alert =
                    m_policy->evaluate(listIncidents(m_status), m_now, windowActive)) {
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
        m_status = {};
    }

    void alertsOncePerIncidentAndSeverity() {
        report("a");
        QCOMPARE(collectAlerts(600), QStringList{"Node a is down"});
        resolveLast();
        QCOMPARE(collectAlerts(120), QStringList());
        report("a");
        QCOMPARE(collectAlerts(60), QStringList());
        report("a", Severity::Critical);
        QCOMPARE(collectAlerts(60).size(), 1);
    }

    void ignoresRestoredAcknowledgedAndInfoFindings() {
        m_policy->markRestored(report("a"), m_now);
        report("b", Severity::Info);
        report("c").isAcknowledged = true;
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
        report("b", Severity::Critical);
        QCOMPARE(collectAlerts(60), QStringList{"Node b is down|Node a is down"});
    }

    void ignoresATransientFindingButNotItsRelapse() {
        report("a");
        QCOMPARE(collectAlerts(2), QStringList());
        resolveLast();
        QCOMPARE(collectAlerts(60), QStringList());
        report("a");
        QCOMPARE(collectAlerts(60).size(), 1);
    }

    void reportsASharedCauseInOneLine() {
        m_status = *StatusBuilder().dead("a").dead("b").build();
        QCOMPARE(collectAlerts(60), QStringList{"2 nodes down: a and b"});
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
