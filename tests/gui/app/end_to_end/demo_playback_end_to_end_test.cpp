#include <QComboBox>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QToolButton>

#include "engine/simulator/lab/play/action_text.h"
#include "gui/lab/lab_window.h"
#include "gui/lab/picture/shape_painter.h"
#include "gui/models/common/wall_clock.h"
#include "gui/pages/map/cluster_map.h"
#include "gui/widgets/style/packet_color.h"
#include "tests/gui/support/console_rows.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class DemoPlaybackEndToEndTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_fixture;

    SessionBridge& bridge() const { return *m_fixture->bridge; }
    ClusterMap& map() const { return m_fixture->find<ClusterMap>("mapView"); }
    QPushButton& button(const char* name) const { return m_fixture->find<QPushButton>(name); }
    QString caption() const { return m_fixture->find<QLabel>("demoCaption").text(); }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) const {
        QTest::keyClick(m_fixture->window.get(), key, modifiers);
    }
    QAction* findItem(const char* name) const {
        QMenu& menu = *m_fixture->find<QToolButton>("demoButton").menu();
        Q_EMIT menu.aboutToShow();
        return menu.findChild<QAction*>(name);
    }
    MemberState stateOf(const NodeName& node) const {
        const NodeRecord* record = bridge().nodes().record(node);
        return record ? record->state() : MemberState::Unknown;
    }
    QList<double> listPacketPositions() const {
        QList<double> positions;
        for (const PacketFlight& flight : map().flights()) {
            positions << flight.progress(bridge().status().clock().animationTime());
        }
        return positions;
    }
    QString listToolTips() const {
        QString text;
        for (int y = 0; y < map().height(); y += 4) {
            for (int x = 0; x < map().width(); x += 4) {
                text += map().describePosition({x, y});
            }
        }
        return text;
    }
    /// Lets each periodic refresh of the window run.
    static void outlastRefreshes() {
        const swimscope::base::WallTime end = currentWallTime() + std::chrono::milliseconds(2500);
        QTRY_VERIFY(currentWallTime() > end);
    }
    void stepUntil(const QString& text) const {
        for (int i = 0; i < 12 && !caption().contains(text); ++i) {
            const QString before = caption();
            press(Qt::Key_F6);
            QTRY_VERIFY_WITH_TIMEOUT(caption() != before, 4 * kTimeoutMs);
            QCOMPARE(button("demoPlay").text(), "Play");
        }
        QVERIFY2(caption().contains(text), qPrintable(caption()));
    }

private Q_SLOTS:
    void init() {
        m_fixture = std::make_unique<WindowFixture>(WindowFixture::RealTime{});
        m_fixture->window->resize(1280, 720);
        m_fixture->window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_fixture->window.get()));
        QCOMPARE(m_fixture->startDemo(swimscope::swim::Timing::Lan), QString());
        QTRY_COMPARE(m_fixture->aliveCount(), 7);
        m_fixture->action("actionShowMap").trigger();
    }
    void cleanup() { m_fixture.reset(); }

    void narratesAndReportsACrashOfTheLocalNode() {
        QAction& crash = m_fixture->action("actionCrashLocalNode");
        QTRY_VERIFY(crash.isVisible());
        crash.trigger();
        QTRY_VERIFY(caption().startsWith("scope crashes"));
        QTRY_VERIFY_WITH_TIMEOUT(stateOf("scope") == MemberState::Dead, kTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(bridge().liveHeadline().isAlarm(), kTimeoutMs);
        QCOMPARE(crash.text(), "Restart");
        crash.trigger();
        QTRY_VERIFY(caption().startsWith("scope starts"));
        QTRY_COMPARE_WITH_TIMEOUT(m_fixture->aliveCount(), 7, kTimeoutMs);
    }

    void stepsFromAKillToTheDeath() {
        QCOMPARE(caption(), "Kill a node and watch the others find out.");
        QVERIFY(m_fixture->find<QLabel>("demoCaption").mapToGlobal(QPoint()).y() >=
                map().mapToGlobal(map().rect().bottomLeft()).y());
        press(Qt::Key_F5);
        QCOMPARE(button("demoPlay").text(), "Play");
        m_fixture->window->selectNode("db-1");
        findItem("demoKill")->trigger();
        QTRY_VERIFY(caption().startsWith("db-1 crashes"));
        stepUntil("sends a ping-req");
        QCOMPARE(button("demoLesson").text(), "Lesson 4");
        stepUntil("to refute");
        QCOMPARE(button("demoLesson").text(), "Lesson 6");

        outlastRefreshes();
        const QList<double> positions = listPacketPositions();
        QVERIFY(!positions.isEmpty());
        const QImage picture = map().grab().toImage();
        m_fixture->window->showTab(Tab::Timeline);
        QTRY_COMPARE(m_fixture->bannerMessage("demoPauseBanner").title, "The demo is paused");
        outlastRefreshes();
        m_fixture->window->showTab(Tab::Cluster);
        QCOMPARE(listPacketPositions(), positions);
        QTRY_COMPARE(map().grab().toImage(), picture);
        QVERIFY(stateOf("db-1") != MemberState::Dead);
        QVERIFY(listToolTips().contains("ping"));

        stepUntil("declares db-1 dead");
        press(Qt::Key_F5);
        QTRY_COMPARE(stateOf("db-1"), MemberState::Dead);
        QTRY_VERIFY(caption().endsWith("The spread is complete."));
        QTRY_VERIFY(bridge().history().isAvailable());
        QCOMPARE(bridge().history().outline()->observed.size(), 1);

        button("demoLesson").click();
        QVERIFY(m_fixture->window->lab().window()->windowTitle().contains("Logarithmic spread"));
    }

    void slowMotionAndPauseEndWithTheSession() {
        auto& speed = m_fixture->find<QComboBox>("demoSpeed");
        QTest::keyClick(&speed, Qt::Key_Up);
        QCOMPARE(speed.currentText(), "Slow motion");
        QVERIFY(bridge().demoCluster()->playback().isSlowMotion);
        button("demoPlay").click();
        m_fixture->action("actionDisconnect").trigger();
        QTRY_VERIFY(bridge().demoCluster() == nullptr);
        QVERIFY(!button("demoPlay").isVisible());
    }

    void anotherProgramDisablesTheControls() {
        button("demoPlay").click();
        SessionBridge program;
        ConnectionSettings settings;
        settings.name = "my-program";
        settings.bind = anyPort(2).toStdString();
        settings.seeds = {bridge().demoCluster()->joinAddress().toString()};
        QCOMPARE(program.start(settings), QString());
        QTRY_VERIFY(button("demoStep").toolTip().endsWith("is a member: my-program"));
        QCOMPARE(button("demoPlay").text(), "Pause");
        for (const char* name : {"demoPlay", "demoStep", "demoSpeed"}) {
            QVERIFY(!m_fixture->find<QWidget>(name).isEnabled());
        }
    }

    void addsANodeAndMakesItLeave() {
        findItem("demoAdd")->trigger();
        QTRY_COMPARE(stateOf("api-2"), MemberState::Alive);
        m_fixture->window->selectNode("api-2");
        findItem("demoLeave")->trigger();
        QTRY_COMPARE(stateOf("api-2"), MemberState::Left);
        QTRY_VERIFY(caption().startsWith("“api-2: left” has reached"));
        QVERIFY(!m_fixture->find<QToolButton>("demoHeal").isVisible());
    }

    void usesTheWordsAndColorsOfTheLab() {
        namespace lab = swimscope::lab;
        namespace sim = swimscope::sim;
        using Kind = swimscope::capture::PacketKind;
        const auto nameInLab = [](const sim::Fault& fault) {
            const auto english = [](const swimscope::base::Phrase& text) { return text.english(); };
            return QString::fromStdString(lab::nameAction(fault, {}, english))
                .replace("n1", "db-1");
        };
        m_fixture->window->selectNode("db-1");
        QCOMPARE(findItem("demoKill")->text(), nameInLab(sim::Kill{1}));
        QCOMPARE(findItem("demoLeave")->text(), nameInLab(sim::LeaveGracefully{1}));
        QCOMPARE(findItem("demoAdd")->text(), nameInLab(sim::AddHost{}));
        QCOMPARE(findItem("demoFreeze")->text(), nameInLab(sim::Pause{1}));
        findItem("demoFreeze")->trigger();
        QCOMPARE(findItem("demoResumeNode")->text(), nameInLab(sim::Resume{1}));
        QCOMPARE(findItem("demoRestart")->text(), nameInLab(sim::Restart{1}));
        QCOMPARE(m_fixture->find<QToolButton>("demoHeal").text(), nameInLab(sim::Heal{}));

        const std::pair<lab::Color, Kind> colors[] = {
            {lab::Color::Probe, Kind::Probe},
            {lab::Color::IndirectProbe, Kind::IndirectProbe},
            {lab::Color::PushPull, Kind::PushPull},
            {lab::Color::Alive, Kind::Alive},
            {lab::Color::UserData, Kind::User},
            {lab::Color::Left, Kind::Leave},
            {lab::Color::Suspect, Kind::Suspect},
            {lab::Color::Dead, Kind::Dead}};
        for (const auto& [color, kind] : colors) {
            QCOMPARE(toQt(color), packetColor(kind));
        }
    }

    void freezesTheDisplayWhileTheSessionContinues() {
        QTRY_VERIFY(bridge().status().isMember());
        bridge().send({.payload = "hello", .delivery = swimscope::events::Delivery::Broadcast});
        QTRY_VERIFY(caption().startsWith("“hello” has reached"));
        m_fixture->window->selectNode("db-1");
        findItem("demoKill")->trigger();
        QTRY_VERIFY(map().flights().size() > 1);
        press(Qt::Key_P, Qt::ControlModifier);
        QVERIFY(m_fixture->bannerMessage("replayBanner").title.startsWith("Frozen at"));
        const QList<double> positions = listPacketPositions();
        QVERIFY(!positions.isEmpty());
        const QStringList messages = listMessages(bridge().console());
        QVERIFY(messages.contains("hello"));
        QCOMPARE(bridge().nodes().injectedFault("db-1"), "crashed");
        outlastRefreshes();
        const QImage picture = map().grab().toImage();

        QTRY_VERIFY_WITH_TIMEOUT(bridge().liveHeadline().isAlarm(), 4 * kTimeoutMs);
        QCOMPARE(stateOf("db-1"), MemberState::Alive);
        QCOMPARE(listPacketPositions(), positions);
        QCOMPARE(map().grab().toImage(), picture);
        QCOMPARE(listMessages(bridge().console()), messages);

        press(Qt::Key_P, Qt::ControlModifier);
        QVERIFY(m_fixture->bannerMessage("replayBanner").title.isEmpty());
        QVERIFY(stateOf("db-1") != MemberState::Alive);
        QVERIFY(listMessages(bridge().console()).contains("hello"));
    }
};

SWIMSCOPE_GUI_TEST(DemoPlaybackEndToEndTest)
#include "demo_playback_end_to_end_test.moc"
