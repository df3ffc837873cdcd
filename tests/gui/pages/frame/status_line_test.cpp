#include "gui/pages/frame/status_line.h"

#include <QLabel>

#include "gui/models/nodes/node_table_model.h"
#include "gui/models/status/session_status.h"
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
    NodeTableModel m_nodes;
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
    void initTestCase() { m_line = std::make_unique<StatusLine>(m_status, m_nodes); }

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
        m_nodes.apply(builder.joined("a").joined("b").take());
        QVERIFY(label("statusCount").text().startsWith("2"));
        QVERIFY(!label("statusFlow").isHidden());
        QVERIFY(label("statusCluster").text().contains("Plain memberlist"));
        QVERIFY(label("statusCluster").text().contains("not encrypted"));
        QVERIFY(label("statusLost").text().contains("Dropped 0"));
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
        QVERIFY(label("statusLocalNode").text().startsWith("Polling 1 node"));
        StatusBuilder lost;
        lost.connectionLost(builder.instant());
        m_status.apply(builder.after(1000).add(events::StatusUpdated{lost}).take());
        QCOMPARE(label("statusLocalNode").text(), QStringLiteral("No nodes responding"));
    }

    void namesTheApplicationPoolAndDatacenter() {
        auto status = std::make_shared<diagnosis::ClusterStatus>();
        status->pools = {{"Consul", "LAN", {"dc1"}, 5, 3, 3, "s1", 2}};
        EventBuilder builder;
        m_status.apply(builder.add(events::StatusUpdated{status}).take());
        QVERIFY(label("statusCluster").text().startsWith("Consul LAN pool, datacenter dc1"));
        QVERIFY(label("statusCluster").toolTip().contains("last announced leader s1"));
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
