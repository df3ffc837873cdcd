#include "gui/pages/findings/overview_view.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableWidget>

#include "gui/models/status/findings_model.h"
#include "gui/models/status/session_status.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class OverviewViewTest : public QObject {
    Q_OBJECT

    static constexpr const char* kHost = "ip-10-12-200-31.eu-central-1.compute.internal";

    FindingsModel m_model;
    SessionStatus m_session;
    std::unique_ptr<OverviewView> m_view;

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
        m_view = std::make_unique<OverviewView>(m_model, m_session);
        m_view->setFixedSize(InspectorView::kMinWidth, 600);
        m_view->show();
    }
    void cleanup() { m_view.reset(); }

    void reportsNoIncidentsOnlyAfterAResponse() {
        QVERIFY(visibleText("overviewSummary").contains("once nodes start responding"));
        apply(StatusBuilder().healthy());
        QCOMPARE(visibleText("overviewSummary"), "No active incidents");
        auto status = std::make_shared<diagnosis::ClusterStatus>(*m_model.status());
        status->counts.suspect = 1;
        apply(status);
        QVERIFY(visibleText("overviewSummary").contains("suspect"));
    }

    void showsTheWholeSummaryOfACapture() {
        auto& table = find<QTableWidget>("trafficTable");
        QVERIFY(!table.isVisible());
        m_session.setTraffic({.rejected = {{base::verbatim(std::string(30, 'a') +
                                                           " b c d e f g h i j k l m n o p q r"),
                                            3}}});
        QTRY_VERIFY(table.isVisible());
        QCOMPARE(table.rowCount(), 4);
        QCOMPARE(table.item(1, 1)->text(), "3");
        QTRY_VERIFY(table.rowHeight(2) > table.rowHeight(1));
        QTRY_VERIFY(table.viewport()->rect().contains(table.visualItemRect(table.item(3, 1))));
        m_session.setTraffic({});
    }

    void listsAdviceChecksAndServers() {
        StatusBuilder builder;
        for (int i = 0; i < 6; ++i) {
            builder.dead("payment-service-0" + std::to_string(i), minute(i));
        }
        auto status =
            std::make_shared<diagnosis::ClusterStatus>(*builder.dead(kHost, minute(9)).build());
        status->checks = {{diagnosis::Check::Kind::Raft, diagnosis::Check::State::NotChecked,
                           base::verbatim("Raft")}};
        status->pools = {{"Consul", "LAN", {"dc1"}, 5, 3, 3, "s1", 2, true}};
        apply(status);
        QCOMPARE(visibleText("overviewAdvice0"), QStringLiteral("Restart %1.").arg(kHost));
        QCOMPARE(find<QPushButton>("overviewMore").text(), "Show 2 more");
        QCOMPARE(visibleText("overviewChecks0"), "Raft");
        QVERIFY(visibleText("overviewPools0").contains("last announced leader s1"));
        QSignalSpy requested(m_view.get(), &OverviewView::findingRequested);
        find<QPushButton>("overviewDetails1").click();
        QCOMPARE(requested.at(0).at(0).toString(), "id-payment-service-05");
        QCOMPARE(findUnnamedWidgets(*m_view).join('\n'), QString());
        apply(StatusBuilder().healthy());
        QCOMPARE(visibleText("overviewAdvice0"), "");
    }

    void foldsTheLimitsOfAProduct() {
        using diagnosis::Check;
        auto status =
            std::make_shared<diagnosis::ClusterStatus>(*StatusBuilder().healthy().build());
        status->checks = {
            {Check::Kind::Product, Check::State::Partial, base::verbatim("Serf statuses")},
            {Check::Kind::Product, Check::State::NotChecked, base::verbatim("Event handlers")},
            {Check::Kind::Product, Check::State::Failed, base::verbatim("Rings")}};
        apply(status);
        QCOMPARE(visibleText("overviewChecks0"), "Rings");
        QCOMPARE(visibleText("overviewLimits0"), "");
        find<QPushButton>("overviewShowLimits").click();
        QCOMPARE(visibleText("overviewLimits0"), "Serf statuses");
        QCOMPARE(visibleText("overviewLimits1"), "Event handlers");
    }

    void showsNoCompleteCheckBesideAFault() {
        for (const auto health : {diagnosis::Health::Healthy, diagnosis::Health::Critical}) {
            auto status = std::make_shared<diagnosis::ClusterStatus>(
                *StatusBuilder().headline(health, base::verbatim("Status")).build());
            status->checks = {{diagnosis::Check::Kind::Links, diagnosis::Check::State::Checked,
                               base::verbatim("Links: 42 of 42 tested")}};
            apply(status);
            QCOMPARE(visibleText("overviewChecks0"),
                     health == diagnosis::Health::Healthy ? "Links" : "");
        }
    }

    void offersTheJoinAddressOnlyWhileNodesCanJoinThere() {
        const char* address = "[2001:db8:85a3:8d3:1319:8a2e:370:7348]:7946";
        ConnectionSettings settings;
        settings.mode = AccessMode::Join;
        m_session.setStarting(settings);
        events::SessionStarted started;
        started.address = *base::Endpoint::parse(address);
        events::ConnectionState state = m_session.connectionState();
        state.kind = events::ConnectionState::Kind::Alone;
        m_session.apply(EventBuilder().add(started).add(state).take());
        QCOMPARE(visibleText("overviewAddress0"), address);
        find<QPushButton>("overviewCopy").click();
        QCOMPARE(QGuiApplication::clipboard()->text(), address);
        events::SessionStarted closed = started;
        closed.isMembersOnly = true;
        m_session.apply(EventBuilder().add(closed).add(state).take());
        QCOMPARE(visibleText("overviewAddress0"), "");
        m_session.apply(EventBuilder().add(started).add(state).take());
        QCOMPARE(visibleText("overviewAddress0"), address);
        m_session.setEnded({});
        QCOMPARE(visibleText("overviewAddress0"), "");
    }
};

SWIMSCOPE_GUI_TEST(OverviewViewTest)
#include "overview_view_test.moc"
