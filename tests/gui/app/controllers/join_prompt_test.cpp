#include "gui/app/controllers/join_prompt.h"

#include <QApplication>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>

#include "engine/monitor/session/live/join/join_planner.h"
#include "gui/app/controllers/connection_controller.h"
#include "gui/bridge/settings_mapping.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/scripted_session.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

namespace swimscope::gui::test {

class JoinPromptTest : public QObject {
    Q_OBJECT

    Script m_script;
    std::unique_ptr<WindowFixture> m_fixture;
    /// The plan of the latest session, for an unknown program.
    std::optional<events::JoinPlan> m_plan;

    std::unique_ptr<session::Session> startSession(const ConnectionSettings& settings) {
        const auto view = MemberViewBuilder("n1").add("n1").build({});
        m_plan = session::planJoin(*session::checkSettings(*applyConsents(settings)), {view}).plan;
        events::ConnectionState state;
        state.mode = AccessMode::Join;
        state.kind = events::ConnectionState::Kind::Refused;
        state.plan = *m_plan;
        EventBuilder script;
        script.add(events::SessionStarted{"scope", {}, "auto", {}});
        script.add(poller::PollerEvent(
            poller::FetchSucceeded{MemberViewBuilder("n1").add("n1").build(script.instant())}));
        script.add(state);
        m_script = {script.take(), {}};
        return std::make_unique<ScriptedSession>(m_script);
    }
    /// Starts the profile in a new run of the application.
    void start(const QString& id) {
        m_fixture->close();
        m_fixture->open();
        m_fixture->window->startProfile(*m_fixture->profiles->find(id));
        m_fixture->cluster.drain();
        QVERIFY(m_fixture->bridge->status().isJoinRefused());
    }
    static bool isAsking() { return QApplication::activeModalWidget() != nullptr; }
    void press(const char* button) { m_fixture->find<QAbstractButton>(button).click(); }

private Q_SLOTS:
    void init() {
        m_fixture = std::make_unique<WindowFixture>(
            [this](const ConnectionSettings& settings) { return startSession(settings); });
    }
    void cleanup() { m_fixture.reset(); }

    void cancelSwitchesToObserveAlsoInRecent() {
        QTest::keyClicks(&m_fixture->find<QLineEdit>("welcomeSeed"), "10.0.0.1");
        press("welcomeJoin");
        m_fixture->cluster.drain();
        QVERIFY(isAsking());
        press("confirmCancel");
        QVERIFY(std::get<session::SetModeCommand>(m_script.commands.at(0)).mode ==
                AccessMode::Observe);
        const auto* connections = m_fixture->window->findChild<ConnectionController*>();
        QCOMPARE(connections->recents().list(1).at(0).settings.mode, AccessMode::Observe);
    }

    void aCrashAfterTheJoinWithdrawsTheConsent() {
        ClusterProfile profile;
        profile.name = "kv";
        profile.settings.seeds = {"10.0.0.1"};
        QCOMPARE(m_fixture->profiles->save(profile), QString());
        start(profile.id);
        QVERIFY(isAsking() && !m_fixture->find<Banner>("connectionBanner").isVisible());
        press("confirmDo");
        const events::SessionNotice crash{events::SessionNotice::Severity::Error,
                                          base::verbatim("crash"), /*persistent=*/true};
        m_script.records = EventBuilder().add(crash).add(events::ConnectionState()).take();
        m_fixture->cluster.drain();
        QCOMPARE(m_fixture->bannerMessage("noticeBanner").text, QStringLiteral("crash"));
        auto* connections = m_fixture->window->findChild<ConnectionController*>();
        connections->reconnect(connections->clusterProfile().settings);
        QCOMPARE(connections->clusterProfile().settings.mode, AccessMode::Observe);
        start(profile.id);
        QVERIFY(isAsking());
    }

    void recentPrefillsTheTypedMetadataUntilACrash() {
        const auto joinFromRecent = [this] {
            m_fixture->close();
            m_fixture->open();
            auto* connections = m_fixture->window->findChild<ConnectionController*>();
            RecentCluster recent = connections->recents().list(1).at(0);
            recent.settings.mode = AccessMode::Join;
            connections->startRecentCluster(recent);
            m_fixture->cluster.drain();
        };
        const auto acceptedMeta = [this] {
            press("confirmDo");
            return std::get<session::AcceptJoinCommand>(m_script.commands.at(0)).meta;
        };
        QTest::keyClicks(&m_fixture->find<QLineEdit>("welcomeSeed"), "10.0.0.1");
        press("welcomeJoin");
        m_fixture->cluster.drain();
        press("joinMetaFormat1");
        m_fixture->find<QPlainTextEdit>("joinMetaText").setPlainText("08 01 ff");
        press("confirmDo");

        joinFromRecent();
        QVERIFY(isAsking() && m_plan->meta != (base::Bytes{8, 1, 0xff}) &&
                m_script.commands.empty());
        QVERIFY(m_fixture->find<QPlainTextEdit>("joinMetaText").isVisible());
        QVERIFY(acceptedMeta() == (base::Bytes{8, 1, 0xff}));

        const events::SessionNotice crash{events::SessionNotice::Severity::Error,
                                          base::verbatim("crash"), /*persistent=*/true};
        m_script.records = EventBuilder().add(crash).add(events::ConnectionState()).take();
        m_fixture->cluster.drain();
        joinFromRecent();
        QVERIFY(isAsking());
        QVERIFY(!acceptedMeta());
    }

    void onlyTheUnchangedProfileRemembersTheConsent() {
        ClusterProfile profile;
        profile.name = "kv";
        profile.settings.seeds = {"10.0.0.1"};
        QCOMPARE(m_fixture->profiles->save(profile), QString());
        start(profile.id);
        QVERIFY(isAsking());
        press("joinMetaFormat1");
        m_fixture->find<QPlainTextEdit>("joinMetaText").setPlainText("08 0");
        QVERIFY(!m_fixture->find<QPushButton>("confirmDo").isEnabled());
        m_fixture->find<QPlainTextEdit>("joinMetaText").setPlainText("08 01");
        m_fixture->find<QLineEdit>("joinName").setText("edited");
        press("confirmDo");
        const auto accept = std::get<session::AcceptJoinCommand>(m_script.commands.at(0));
        QVERIFY(accept.risks == std::set{events::JoinRisk::Kind::UnknownProgram});
        QVERIFY(accept.meta == (base::Bytes{8, 1}) && !accept.ackPayload);

        start(profile.id);
        QVERIFY(!isAsking());
        QVERIFY(m_plan->meta == accept.meta);
        QVERIFY(accept.name == "edited" && m_plan->name == "edited");

        const QTemporaryDir folder;
        QString imported;
        QCOMPARE(m_fixture->profiles->exportFile(profile.id, folder.filePath("kv")), QString());
        QCOMPARE(m_fixture->profiles->importFile(folder.filePath("kv"), imported), QString());
        start(imported);
        QVERIFY(isAsking());

        profile.production = true;
        m_fixture->profiles->save(profile);
        start(profile.id);
        QVERIFY(isAsking() && !m_fixture->find<QPushButton>("confirmDo").isEnabled());

        profile.production = false;
        profile.settings.seeds = {"10.0.0.2"};
        m_fixture->profiles->save(profile);
        start(profile.id);
        QVERIFY(isAsking());
    }
};

}  // namespace swimscope::gui::test

using swimscope::gui::test::JoinPromptTest;
SWIMSCOPE_GUI_TEST(JoinPromptTest)
#include "join_prompt_test.moc"
