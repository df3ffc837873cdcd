#include "gui/pages/findings/finding_card.h"

#include <QAction>
#include <QComboBox>
#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>

#include "gui/models/status/findings_model.h"
#include "gui/pages/timeline/timeline_page.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class FindingCardTest : public QObject {
    Q_OBJECT

    static constexpr const char* kHost = "ip-10-12-200-31.eu-central-1.compute.internal";

    FindingsModel m_model;
    HistoryModel m_history;
    std::unique_ptr<TimelinePage> m_page;
    /// A window of its own, so the page stays hidden.
    FindingCard* m_view = nullptr;

    /// Returns a start that puts a finding into a separate incident, above those with lower values.
    static base::Instant minute(int value) { return base::Instant(std::chrono::minutes(value)); }
    template <typename Widget>
    Widget& find(const char* name) {
        return *m_view->findChild<Widget*>(QLatin1String(name));
    }
    QString visibleText(const char* name) {
        const auto* label = m_view->findChild<QLabel*>(QLatin1String(name));
        return label != nullptr && label->isVisible() ? label->text() : QString();
    }
    void apply(const diagnosis::ClusterStatusRef& status) {
        m_model.apply(EventBuilder().add(events::StatusEvaluated{status}).take());
    }

private Q_SLOTS:
    void init() {
        m_model.clear();
        m_page = std::make_unique<TimelinePage>(m_history, m_model);
        m_view = &m_page->details();
        m_view->setWindowFlag(Qt::Window);
        m_view->setFixedSize(InspectorView::kMinWidth, 700);
        m_view->show();
    }
    void cleanup() { m_page.reset(); }

    void fitsTheNarrowestInspector() {
        apply(StatusBuilder().reaped({kHost, "payment-service-04"}));
        QVERIFY(m_page->selectFinding(m_model.keyAt(0).value()));
        QCoreApplication::processEvents();
        QVERIFY(visibleText("findingTitle").contains(kHost));
        QVERIFY(find<QWidget>("findingBody").minimumSizeHint().width() <= m_view->width());
        QCOMPARE(findUnnamedWidgets(*m_view).join('\n'), QString());
    }

    void followsTheSelectedFindingUntilItIsRemoved() {
        QSignalSpy selected(m_view, &InspectorView::itemSelected);
        QSignalSpy cleared(m_view, &InspectorView::itemCleared);
        apply(StatusBuilder().dead("g", minute(1)).dead("h"));
        QVERIFY(!m_page->selectFinding("unknown"));
        QVERIFY(m_page->selectFinding("id-h"));
        apply(StatusBuilder().dead("f", minute(2)).dead("g", minute(1)).dead("h"));
        QCOMPARE(visibleText("findingAdvice0"), "Restart h.");
        QCOMPARE(visibleText("findingEvidence1"), "port is closed");
        QCOMPARE(m_page->exportRows(TablePage::RowScope::Visible).count, 3);
        QSignalSpy requested(m_view, &FindingCard::nodesRequested);
        find<QPushButton>("findingShow").click();
        QCOMPARE(requested.at(0).at(0).value<NodeNames>(), NodeNames{"h"});

        apply(StatusBuilder().resolved("h", {}, {}, diagnosis::Severity::Critical));
        QCOMPARE(visibleText("findingState"), "Critical · Resolved");
        QCOMPARE(visibleText("findingAdvice0"), "");
        QCOMPARE(cleared.count(), 0);
        apply(StatusBuilder().dead("f"));
        QCOMPARE(cleared.count(), 1);
        QCOMPARE(selected.count(), 1);
    }

    void showsTheFindingsOfAnIncidentOneAtATime() {
        auto status = std::make_shared<diagnosis::ClusterStatus>(
            *StatusBuilder().dead("g").dead("h").build());
        status->findings[1].candidates = {{diagnosis::CauseCode::Mtu, base::verbatim("pings")}};
        apply(status);
        QVERIFY(m_page->selectFinding("id-h"));
        apply(status);
        QCOMPARE(visibleText("findingTitle"), "Node h is down");
        QVERIFY(visibleText("findingCandidates0").contains("pings"));
        QTest::keyClick(&find<QComboBox>("incidentFindings"), Qt::Key_Up);
        QCOMPARE(visibleText("findingTitle"), "2 nodes down: g and h");
        QVERIFY(visibleText("findingAdvice0").startsWith("Check g and h for a common cause"));
        QCOMPARE(visibleText("findingCandidates0"), "");
        QCOMPARE(m_page->rowContext().members, NodeNames({"g", "h"}));
        QCOMPARE(m_page->exportRows(TablePage::RowScope::Selected).count, 2);
    }

    void acknowledgesAndUndoes() {
        apply(StatusBuilder().reaped({"g", "h"}));
        QVERIFY(m_page->selectFinding("id-g"));
        QSignalSpy requested(m_view, &FindingCard::acknowledgeRequested);
        find<QPushButton>("findingAcknowledge").click();
        QCOMPARE(requested.at(0).at(0).value<std::string>(), "id-g");
        QVERIFY(requested.at(0).at(1).toBool());
        apply(StatusBuilder().reaped({"g", "h"}).acknowledged());
        QCOMPARE(visibleText("findingState"), "Warning · Acknowledged");
        find<QPushButton>("findingAcknowledge").click();
        QVERIFY(!requested.at(1).at(1).toBool());
    }

    void rechecksLinksByMeasuringAndNodesByPolling() {
        apply(StatusBuilder().dead("g").finding(diagnosis::CauseCode::LinkOneWay, "a",
                                                diagnosis::Severity::Warning));
        QSignalSpy measured(m_view, &FindingCard::measureRequested);
        QSignalSpy polled(m_view, &FindingCard::pollRequested);
        auto& check = find<QAction>("findingCheck");
        QVERIFY(m_page->selectFinding("id-a"));
        check.trigger();
        QCOMPARE(measured.count(), 1);
        QVERIFY(m_page->selectFinding("id-g"));
        check.trigger();
        QCOMPARE(polled.count(), 1);
        m_view->setPollEnabled(false);
        QVERIFY(!check.isEnabled());
    }
};

SWIMSCOPE_GUI_TEST(FindingCardTest)
#include "finding_card_test.moc"
