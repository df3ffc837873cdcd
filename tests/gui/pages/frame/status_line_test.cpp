#include "gui/pages/frame/status_line.h"

#include <QLabel>
#include <QSignalSpy>
#include <QToolButton>

#include "gui/models/status/session_status.h"
#include "gui/widgets/box_layout.h"
#include "gui/widgets/widget_events.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/session_settings.h"
#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class StatusLineTest : public QObject {
    Q_OBJECT

    SessionStatus m_status;
    std::unique_ptr<StatusLine> m_line;

    QLabel& label(const char* name) { return *m_line->findChild<QLabel*>(name); }
    QString connectionTextFor(events::ConnectionState::Kind kind) {
        events::ConnectionState state;
        state.mode = AccessMode::Join;
        state.kind = kind;
        EventBuilder builder;
        m_status.apply(builder.add(state).take());
        return label("statusLocalNode").text();
    }

private Q_SLOTS:
    void initTestCase() {
        m_line = std::make_unique<StatusLine>(m_status);
        m_line->resize(1024, m_line->height());
    }

    void newTextDoesNotLayOutWindow() {
        int layouts = 0;
        QWidget window;
        auto* line = new StatusLine(m_status, &window);
        makeRowLayout(&window, {line});
        window.resize(600, 50);
        window.show();
        QVERIFY(QTest::qWaitForWindowExposed(&window, kTimeoutMs));
        QCoreApplication::processEvents();
        onWidgetEvents(window, {QEvent::LayoutRequest}, [&layouts] { ++layouts; });
        const QLabel& text = *line->findChild<QLabel*>("statusLocalNode");
        const int width = text.width();
        line->setProgress("A much longer status message");
        QTRY_VERIFY(text.width() > width);
        QCoreApplication::processEvents();
        QCOMPARE(layouts, 0);
    }

    void isShortWhileOffline() {
        QCOMPARE(label("statusLocalNode").text(), QStringLiteral("Not connected"));
        QVERIFY(label("statusFlow").isHidden());
    }

    void showsLocalNodeAndTraffic() {
        m_status.setStarting(swimscope::gui::test::sessionSettings("scope"));
        QVERIFY(label("statusLocalNode").text().contains("scope"));
        EventBuilder builder;
        m_status.apply(builder.started("scope").take());
        connectionTextFor(events::ConnectionState::Kind::Joined);
        QVERIFY(label("statusHealth").isHidden());
        connectionTextFor(events::ConnectionState::Kind::Alone);
        QVERIFY(label("statusHealth").isHidden());
        connectionTextFor(events::ConnectionState::Kind::Joined);
        QVERIFY(!label("statusFlow").isHidden());
        QVERIFY(label("statusCluster").text().contains("Plain memberlist"));
        QVERIFY(label("statusCluster").text().contains("not encrypted"));
        QVERIFY(label("statusLost").text().isEmpty());
        QCOMPARE(label("statusLost").accessibleName(), label("statusLost").text());
    }

    void showsMemberOnlyAfterJoin() {
        using Kind = events::ConnectionState::Kind;
        m_status.setStarting(swimscope::gui::test::sessionSettings("scope"));
        EventBuilder builder;
        m_status.apply(builder.started("scope").take());
        const QString member = QStringLiteral("Joined as scope (127.0.0.1:7946)");
        QCOMPARE(label("statusLocalNode").text(), QStringLiteral("Joining as scope"));
        QCOMPARE(connectionTextFor(Kind::Joined), member);
        QCOMPARE(connectionTextFor(Kind::Alone), member);
        QCOMPARE(connectionTextFor(Kind::Joining), QStringLiteral("Joining as scope"));
        QCOMPARE(connectionTextFor(Kind::Refused), QStringLiteral("Not a cluster member"));
        // A node whose join was refused keeps polling the cluster but is still not a member.
        m_status.apply(addPollRound(builder, {MemberViewBuilder("a").add("a")}).take());
        QCOMPARE(label("statusLocalNode").text(), QStringLiteral("Not a cluster member"));
        QCOMPARE(connectionTextFor(Kind::Offline), QStringLiteral("No network"));
    }

    void showsConnectionLost() {
        m_status.setStarting(swimscope::gui::test::sessionSettings({}, AccessMode::ObserveTcp));
        EventBuilder builder;
        m_status.apply(addPollRound(builder, {MemberViewBuilder("a").add("a")}).take());
        QCOMPARE(label("statusLocalNode").text(), QStringLiteral("Not a cluster member, TCP only"));
        QVERIFY(label("statusHealth").text().startsWith("1 member view"));
        StatusBuilder lost;
        lost.connectionLost(builder.instant());
        m_status.apply(builder.after(1000).add(events::StatusEvaluated{lost}).take());
        QVERIFY(label("statusHealth").text().startsWith("No response since"));
    }

    void showsAMeasurement() {
        m_status.setStarting(sessionSettings({}, AccessMode::Observe));
        events::ConnectionState state;
        state.mode = AccessMode::Observe;
        state.measuredNodes = 6;
        m_status.apply(EventBuilder().add(state).take());
        QVERIFY(label("statusHealth").text().contains("connectivity of 6 node"));
    }

    void showsThatSomePeersDoNotListTheLocalNode() {
        events::ConnectionState state;
        state.mode = AccessMode::Join;
        state.kind = events::ConnectionState::Kind::Joined;
        state.listedBy = 3;
        state.observerCount = 4;
        m_status.apply(EventBuilder().add(state).take());
        QCOMPARE(label("statusHealth").text(), QStringLiteral("Listed by 3 of 4 nodes"));
    }

    void hidesItemsThatDoNotFit() {
        m_line->resize(360, m_line->height());
        m_line->refresh();
        QVERIFY(label("statusCluster").isHidden() && !label("statusHealth").isHidden());
        m_line->resize(1024, m_line->height());
        m_line->refresh();
        QVERIFY(!label("statusCluster").isHidden());
    }

    void namesTheApplicationPoolAndDatacenter() {
        auto status = std::make_shared<diagnosis::ClusterStatus>();
        status->pools = {{"Consul", "LAN", {"dc1"}, 5, 3, 3, "s1", 2}};
        EventBuilder builder;
        m_status.apply(builder.add(events::StatusEvaluated{status}).take());
        QVERIFY(label("statusCluster").text().startsWith("Consul LAN pool, datacenter dc1"));
        QVERIFY(label("statusCluster").toolTip().contains("last announced leader s1"));
    }

    void showsEqualPoolNamesOnce() {
        auto status = std::make_shared<diagnosis::ClusterStatus>();
        status->pools.resize(2);
        status->pools[0].application = status->pools[1].application = "Loki";
        EventBuilder builder;
        m_status.apply(builder.add(events::StatusEvaluated{status}).take());
        QCOMPARE(label("statusCluster").text().count("Loki"), 1);
    }

    void progressReplacesConnectionState() {
        m_line->setProgress("Leaving the cluster… (3 s)");
        QCOMPARE(label("statusLocalNode").text(), QStringLiteral("Leaving the cluster… (3 s)"));
        m_line->setProgress({});
        QVERIFY(label("statusLocalNode").text() != QStringLiteral("Leaving the cluster… (3 s)"));
    }
};

SWIMSCOPE_GUI_TEST(StatusLineTest)
#include "status_line_test.moc"
