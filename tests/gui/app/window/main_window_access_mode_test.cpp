#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QToolButton>
#include <functional>

#include "gui/app/window/main_window.h"
#include "gui/pages/frame/status_line.h"
#include "gui/widgets/confirm_dialog.h"
#include "tests/gui/support/console_rows.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class MainWindowAccessModeTest : public QObject {
    Q_OBJECT

    using Kind = swimscope::events::ConnectionState::Kind;

    std::unique_ptr<WindowFixture> m_fixture;
    std::unique_ptr<SessionBridge> m_peer;

    void onNextDialog(std::function<void(QWidget&)> act) {
        QTimer::singleShot(0, this,
                           [act = std::move(act)] { act(*QApplication::activeModalWidget()); });
    }
    static void press(QWidget& parent, const char* button) {
        parent.findChild<QAbstractButton*>(QLatin1String(button))->click();
    }
    ClusterProfile saveJoinProfile(bool production) {
        ClusterProfile profile;
        profile.name = "prod-eu";
        profile.production = production;
        profile.settings.mode = AccessMode::Join;
        profile.settings.name = "scope";
        profile.settings.timing = swimscope::swim::Timing::Local;
        m_fixture->profiles->save(profile);
        return profile;
    }
    void startWithoutPeers(bool production) {
        m_fixture->window->startProfile(saveJoinProfile(production));
        m_fixture->advance();
        QCOMPARE(m_fixture->bridge->status().phase(), SessionStatus::Phase::Joined);
    }

    Kind kind() const { return m_fixture->bridge->status().connectionState().kind; }
    /// Starts an independent node that joins `seeds`.
    void startPeer(const QStringList& seeds) {
        ConnectionSettings peerSettings;
        peerSettings.name = "peer";
        peerSettings.timing = swimscope::swim::Timing::Local;
        for (const QString& seed : seeds) {
            peerSettings.seeds.push_back(seed.toStdString());
        }
        m_peer = std::make_unique<SessionBridge>();
        m_fixture->cluster.attach(*m_peer);
        QCOMPARE(m_peer->start(peerSettings), QString());
        m_fixture->advance();
        QVERIFY(!m_peer->status().address().isEmpty());
    }
    void startWithPeer(bool production) {
        startWithoutPeers(production);
        startPeer({m_fixture->bridge->status().address()});
        QCOMPARE(kind(), Kind::Joined);
        QCOMPARE(m_fixture->aliveCount(), 2);
    }
    void sendToPeer(const char* payload) {
        m_fixture->find<QLineEdit>("recipientText").setText("peer");
        auto& field = m_fixture->find<QPlainTextEdit>("payloadText");
        field.setPlainText(payload);
        QTest::keyClick(&field, Qt::Key_Return);
        m_fixture->advance();
    }

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<WindowFixture>(); }
    void cleanup() {
        m_peer.reset();
        m_fixture.reset();
    }

    void observesFromWelcomeScreen() {
        auto& seed = m_fixture->find<QLineEdit>("welcomeSeed");
        QTest::keyClicks(&seed, "host:99999");
        QTest::keyClick(&seed, Qt::Key_Return);
        QVERIFY(!m_fixture->bridge->isRunning());
        QVERIFY(m_fixture->find<QLabel>("welcomeProblem").isVisible());
        seed.clear();
        QTest::keyClicks(&seed, SimulatedCluster::spareAddress(1));
        QTest::keyClick(&seed, Qt::Key_Return);
        QVERIFY(m_fixture->bridge->isRunning());
        QVERIFY(m_fixture->find<QAbstractButton>("modeSwitch0").isChecked());
    }

    void sendsToProductionInObserveModeAfterUnlocking() {
        startPeer({});
        ClusterProfile profile = saveJoinProfile(true);
        profile.settings.mode = AccessMode::Observe;
        profile.settings.seeds = {m_peer->status().address().toStdString()};
        m_fixture->profiles->save(profile);
        m_fixture->window->startProfile(profile);
        m_fixture->advance();
        QCOMPARE(m_fixture->aliveCount(), 1);
        sendToPeer("locked");
        onNextDialog([](QWidget& dialog) { press(dialog, "confirmDo"); });
        press(*m_fixture->window, "unlockButton");
        sendToPeer("unlocked");
        m_fixture->advance();
        QCOMPARE(listMessages(m_peer->console()), QStringList{"unlocked"});
        QVERIFY(m_peer->nodes().record("scope") == nullptr);
    }

    void keepsTheDraftOnlyInItsCluster() {
        startPeer({});
        const auto observe = [this](const QString& seed) {
            m_fixture->bridge->stop();
            QTRY_VERIFY(m_fixture->bridge->isIdle());
            ConnectionSettings settings;
            settings.mode = AccessMode::Observe;
            settings.seeds = {seed.toStdString()};
            QCOMPARE(m_fixture->window->startSession(settings), QString());
            m_fixture->advance();
        };
        observe(m_peer->status().address());
        auto& payload = m_fixture->find<QPlainTextEdit>("payloadText");
        payload.setPlainText("flush");
        observe(m_peer->status().address());
        QCOMPARE(payload.toPlainText(), "flush");
        observe(SimulatedCluster::spareAddress(9));
        QCOMPARE(payload.toPlainText(), QString());
    }

    void disablesMeasurementForTcpOnlyCluster() {
        ConnectionSettings settings;
        settings.mode = AccessMode::ObserveTcp;
        settings.seeds = {SimulatedCluster::spareAddress(1).toStdString()};
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        const auto& measure = m_fixture->find<QPushButton>("measureLinks");
        m_fixture->advance();
        QVERIFY(measure.isEnabled());
        EventBuilder events;
        auto view = *MemberViewBuilder("loki-1").add("loki-1").build(events.instant());
        view.tcpOnly = true;
        events.add(swimscope::poller::PollerEvent(swimscope::poller::FetchSucceeded{
            std::make_shared<const swimscope::poller::MemberView>(std::move(view))}));
        m_fixture->bridge->status().apply(events.take());
        QVERIFY(!measure.isEnabled());
        QVERIFY2(measure.toolTip().contains("TCP"), qPrintable(measure.toolTip()));
    }

    void lastChosenModeWins() {
        const auto level = [this] { return m_fixture->bridge->status().connectionState().mode; };
        startWithoutPeers(false);
        m_fixture->find<QAbstractButton>("modeSwitch0").click();
        m_fixture->advance();
        m_fixture->action("actionTcpOnly").trigger();
        m_fixture->find<QAbstractButton>("modeSwitch0").click();
        m_fixture->advance();
        QCOMPARE(level(), AccessMode::Observe);
    }

    void cancelsJoinBeforeModeIsReported() {
        const auto level = [this] { return m_fixture->bridge->status().connectionState().mode; };
        ConnectionSettings settings;
        settings.mode = AccessMode::ObserveTcp;
        settings.name = "scope";
        settings.timing = swimscope::swim::Timing::Local;
        settings.seeds = {SimulatedCluster::spareAddress(1).toStdString()};
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        m_fixture->find<QAbstractButton>("modeSwitch1").click();
        QCOMPARE(level(), AccessMode::ObserveTcp);
        const QSignalSpy results(m_fixture->bridge.get(), &SessionBridge::commandFinished);
        m_fixture->find<QAbstractButton>("modeSwitch0").click();
        m_fixture->advance();
        QCOMPARE(results.count(), 2);
        QCOMPARE(level(), AccessMode::ObserveTcp);
    }

    /// The join is refused because peers cannot ping the advertised address.
    void refusedJoinCanBeOverridden() {
        startPeer({});
        ConnectionSettings settings;
        settings.mode = AccessMode::Join;
        settings.name = "scope";
        settings.advertise = SimulatedCluster::spareAddress(2).toStdString();
        settings.timing = swimscope::swim::Timing::Local;
        settings.seeds = {m_peer->status().address().toStdString()};
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        m_fixture->advance(std::chrono::seconds(15));
        QCOMPARE(kind(), Kind::Refused);
        QVERIFY(m_peer->nodes().record("scope") == nullptr);
        QVERIFY(!m_fixture->find<Banner>("connectionBanner").isVisible());
        QVERIFY(!m_fixture->find<QAbstractButton>("modeSwitch1").isChecked());
        const HistoryModel& history = m_fixture->bridge->history();
        QVERIFY(history.summary()->nodes.size() == 1 && history.summary()->nodes[0].name == "peer");
        QCOMPARE(m_fixture->find<QLabel>("statusLocalNode").text(),
                 QStringLiteral("Not a cluster member"));
        QVERIFY(m_fixture->find<QLabel>("joinRisk")
                    .text()
                    .contains("would repeatedly suspect the local node"));
        QVERIFY(!m_fixture->find<QPushButton>("confirmDo").isEnabled());
        press(*m_fixture->window, "joinOverride");
        press(*m_fixture->window, "confirmDo");
        m_fixture->advance();
        QVERIFY(m_peer->nodes().record("scope") != nullptr);
    }

    void blocksBroadcastWithoutPeers() {
        startWithoutPeers(false);
        QCOMPARE(kind(), Kind::Alone);
        m_fixture->action("actionShowMessages").trigger();
        m_fixture->find<QComboBox>("delivery").setCurrentText("Broadcast (gossip)");
        const auto& send = m_fixture->find<QPushButton>("sendButton");
        QVERIFY(!send.isEnabled());
        QVERIFY2(send.toolTip().contains("needs a connected peer"), qPrintable(send.toolTip()));
        QCOMPARE(m_fixture->bridge->liveHeadline().text(),
                 "Alone: other nodes can join at " + m_fixture->bridge->status().address());
        QVERIFY(!m_fixture->find<QWidget>("connectionBanner").isVisible());
        sendToPeer("hello");
        QCOMPARE(QApplication::activeModalWidget(), nullptr);
        QCOMPARE(listMessages(m_fixture->bridge->console()).size(), 0);
    }

    void sendingToProductionRequiresConfirmation() {
        startWithPeer(true);
        auto& pill = m_fixture->find<QToolButton>("sendingPill");
        QVERIFY(pill.isVisible());
        onNextDialog([](QWidget& dialog) { press(dialog, "confirmCancel"); });
        pill.click();
        QVERIFY(!pill.isChecked());
        sendToPeer("locked");
        QCOMPARE(listMessages(m_fixture->bridge->console()).size(), 0);
        onNextDialog([](QWidget& dialog) { press(dialog, "confirmDo"); });
        press(*m_fixture->window, "unlockButton");
        QVERIFY(pill.isChecked());
        sendToPeer("hi");
        QCOMPARE(listMessages(m_fixture->bridge->console()).size(), 1);
    }

    void joinOfProductionRequiresTheName() {
        startPeer({});
        ClusterProfile profile = saveJoinProfile(true);
        profile.settings.mode = AccessMode::Observe;
        profile.settings.seeds = {m_peer->status().address().toStdString()};
        m_fixture->profiles->save(profile);
        m_fixture->window->startProfile(profile);
        m_fixture->advance();
        press(*m_fixture->window, "modeSwitch1");
        QVERIFY(m_fixture->cluster.advanceUntil(
            [] { return QApplication::activeModalWidget() != nullptr; }));
        QVERIFY(!m_fixture->find<QPushButton>("confirmDo").isEnabled());
        m_fixture->find<QLineEdit>("confirmTyped").setText("prod-eu");
        press(*m_fixture->window, "confirmDo");
        QVERIFY(m_fixture->cluster.advanceUntil([this] { return kind() == Kind::Joined; }));
    }

    void showsEachStateOfTenKillsInTheTableAndTheLane() {
        using swimscope::diagnosis::MemberState;
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        SessionBridge& bridge = *m_fixture->bridge;
        NodeNames victims = bridge.nodes().nodeNames();
        victims.removeAll("scope");
        for (const NodeName& name : victims + victims) {
            const auto listLaneStates = [&] {
                QList<MemberState> states;
                for (const auto& lane : bridge.history().summary()->nodes) {
                    for (const auto& interval : lane.intervals) {
                        if (lane.name == name.wireBytes() &&
                            interval.state != MemberState::Unknown) {
                            states << interval.state;
                        }
                    }
                }
                return states.last(qMin(states.size(), qsizetype(3)));
            };
            QVERIFY(bridge.demoCluster()->kill(name.wireBytes()));
            const auto state = [&] { return bridge.nodes().record(name)->state(); };
            QVERIFY(m_fixture->cluster.advanceUntil([&] { return state() != MemberState::Alive; }));
            QCOMPARE(state(), MemberState::Suspect);
            QVERIFY(
                m_fixture->cluster.advanceUntil([&] { return state() != MemberState::Suspect; }));
            QCOMPARE(state(), MemberState::Dead);
            m_fixture->advance(std::chrono::seconds(1));
            QCOMPARE(listLaneStates(),
                     (QList{MemberState::Alive, MemberState::Suspect, MemberState::Dead}));
            // A peer that misses the dead message disputes the state until its own timer expires.
            m_fixture->advance(std::chrono::seconds(10));
            QCOMPARE(state(), MemberState::Dead);
            QVERIFY(bridge.demoCluster()->restart(name.wireBytes()));
            m_fixture->advance();
            QCOMPARE(m_fixture->aliveCount(), kDemoMembers);
        }
    }

    void asksBeforeTheDemoReplacesTheCluster() {
        startWithPeer(false);

        QString question;
        onNextDialog([&question](QWidget& dialog) {
            question = dialog.findChild<QLabel*>("confirmMessage")->text();
            press(dialog, "confirmCancel");
        });
        m_fixture->action("actionDemo").trigger();
        QCOMPARE(question, QString("Disconnect from the cluster?"));
        QCOMPARE(kind(), Kind::Joined);
    }

    void broadcastOutsideProductionNeedsNoConfirmation() {
        startWithPeer(false);
        QVERIFY(!m_fixture->find<QToolButton>("sendingPill").isVisible());
        sendToPeer("hello");
        m_fixture->advance();
        QVERIFY(listMessages(m_fixture->bridge->console()).size() > 0);
    }
};

SWIMSCOPE_GUI_TEST(MainWindowAccessModeTest)
#include "main_window_access_mode_test.moc"
