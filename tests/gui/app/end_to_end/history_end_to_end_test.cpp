#include <QApplication>
#include <QDir>
#include <QDropEvent>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QMimeData>
#include <QPushButton>
#include <QSpinBox>
#include <QTableView>
#include <functional>

#include "gui/app/platform/command_line.h"
#include "gui/models/common/text_format.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/history/history_dialogs.h"
#include "gui/pages/nodes/node_table_view.h"
#include "gui/pages/timeline/timeline_page.h"
#include "tests/gui/support/console_rows.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

/// Records simulated sessions, and replays them in the main window.
class HistoryEndToEndTest : public QObject {
    Q_OBJECT

    /// Simulated time in which a killed node is reported as dead.
    static constexpr std::chrono::seconds kDetectionTime{20};
    /// Number of nodes that observeCluster() finds.
    static constexpr int kObservedNodes = 5;

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<WindowFixture> m_fixture;
    /// A recorded instant at which all nodes were alive.
    swimscope::base::WallTime m_healthy;
    NodeName m_killed;

    SessionBridge& bridge() const { return *m_fixture->bridge; }
    HistoryModel& history() const { return bridge().history(); }
    int deadCount() const { return bridge().nodes().countByState(MemberState::Dead); }
    bool isRecorded(swimscope::base::WallTime time) const {
        return history().isAvailable() && history().info().extent->until >= time;
    }
    swimscope::base::WallTime now() const { return bridge().status().clock().liveTime(); }
    bool hasActiveFinding(const QString& key) const {
        const int row = bridge().findings().findRow(key);
        return row >= 0 && row < bridge().findings().activeCount();
    }

    void recordHealthyDemo() {
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        m_healthy = now();
        m_killed = m_fixture->peer();
        m_fixture->advance();
        QVERIFY(isRecorded(m_healthy));
    }
    void recordIncident() {
        recordHealthyDemo();
        QVERIFY(bridge().demoCluster()->kill(m_killed.wireBytes()));
        m_fixture->advance(kDetectionTime);
        QCOMPARE(deadCount(), 1);
        QVERIFY(bridge().findings().activeCount() > 0);
        const swimscope::base::WallTime detected = now();
        m_fixture->advance();
        QVERIFY(isRecorded(detected));
    }
    /// Calls `move` and verifies that the models have moved to another instant.
    void moveCursor(const std::function<void()>& move) {
        const QSignalSpy moved(&bridge(), &SessionBridge::timeChanged);
        move();
        m_fixture->cluster.drain();
        QVERIFY(!moved.isEmpty());
    }
    void seek(swimscope::base::WallTime time) {
        moveCursor([&] { history().seek(time); });
    }
    QSet<QString> listMeasuredNodes() {
        QSet<QString> names;
        for (int i = 0; i < bridge().connectivity().nodeCount(); ++i) {
            names << bridge().connectivity().nodeNameAt(i).escaped();
        }
        return names;
    }
    void clearHistory() {
        QSignalSpy cleared(&bridge().recorder(), &RecordingBridge::historyCleared);
        bridge().recorder().clearHistory();
        QVERIFY(cleared.wait(kTimeoutMs));
        QCOMPARE(cleared.first().first().toString(), QString());
    }
    void observeCluster() {
        ConnectionSettings settings;
        settings.mode = AccessMode::ObserveTcp;
        settings.seeds = {m_fixture->cluster.seed()};
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        m_fixture->advance();
        QVERIFY(bridge().recorder().state().isPersistent && history().isAvailable());
    }
    QList<QAction*> listSavedHistories() {
        auto& menu = m_fixture->find<QMenu>("historiesMenu");
        Q_EMIT menu.aboutToShow();
        const auto isLoaded = [&menu] {
            return !menu.actions().first()->text().startsWith("Loading");
        };
        return QTest::qWaitFor(isLoaded, kTimeoutMs) ? menu.actions() : QList<QAction*>();
    }
    void endSession() {
        QSignalSpy stopped(&bridge(), &SessionBridge::stopped);
        m_fixture->action("actionDisconnect").trigger();
        m_fixture->advance();
        QCOMPARE(stopped.count(), 1);
    }

private Q_SLOTS:
    void init() {
        m_folder = std::make_unique<QTemporaryDir>();
        m_fixture = std::make_unique<WindowFixture>();
        bridge().recorder().setFolder(m_folder->path());
    }
    void cleanup() { m_fixture.reset(); }

    void offersTheSavedHistoryWhileNoSeedResponds() {
        observeCluster();
        endSession();
        for (const char* node : {"web-1", "web-2", "api-1", "db-1", "cache-1"}) {
            m_fixture->cluster.kill(node);
        }
        m_fixture->find<QAbstractButton>("reconnectButton").click();
        m_fixture->advance();
        QVERIFY(!bridge().status().hasReachedCluster());
        auto& button = m_fixture->find<QAbstractButton>("noResponseHistory");
        QVERIFY(button.isVisible());
        button.click();
        QVERIFY(m_fixture->find<QWidget>("timelineExport").isVisible());
        seek(history().info().extent->from + std::chrono::seconds(2));
        m_fixture->window->showTab(Tab::Cluster);
        QVERIFY(m_fixture->find<QWidget>("nodeTable").isVisible());
    }

    void offersTheClusterThatListsAnAddressThatIsDown() {
        observeCluster();
        ConnectionSettings settings;
        settings.mode = AccessMode::ObserveTcp;
        settings.seeds = {bridge().nodes().record(NodeName("db-1"))->status.address().toString()};
        endSession();
        m_fixture->cluster.kill("db-1");
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        m_fixture->advance(kDetectionTime);
        auto& button = m_fixture->find<QAbstractButton>("noResponseSavedCluster");
        QTRY_VERIFY_WITH_TIMEOUT(button.isVisible(), kTimeoutMs);
        QVERIFY(m_fixture->find<QLabel>("noResponseText").text().contains("api-1"));
        m_fixture->advance(kDetectionTime);
        QVERIFY2(!bridge().status().hasReachedCluster(), "Only the user may accept the offer");

        button.click();
        m_fixture->advance(kDetectionTime);
        QCOMPARE(bridge().nodes().totalCount(), kObservedNodes);
        QCOMPARE(deadCount(), 1);
        QVERIFY(!button.isVisible());
    }

    void replaysThePastAndReturnsToLive() {
        recordIncident();
        m_fixture->action("actionShowNodes").trigger();
        m_fixture->window->selectNode(m_killed);
        const int eventCount = bridge().console().totalCount();

        seek(m_healthy);
        QCOMPARE(deadCount(), 0);
        QCOMPARE(bridge().nodes().record(m_killed)->state(), MemberState::Alive);
        QCOMPARE(bridge().status().clock().now(), m_healthy);
        QVERIFY(bridge().console().totalCount() < eventCount);
        QCOMPARE(m_fixture->find<NodeTableView>("nodeTable").selectedNode(), m_killed);
        QCOMPARE(m_fixture->find<SessionPages>("sessionPages").currentTab(), Tab::Cluster);
        QVERIFY(m_fixture->find<QWidget>("replayBanner").isVisible());
        QCOMPARE(m_fixture->find<QLabel>("replayLive").text(), QStringLiteral("Now: Warning"));
        QVERIFY(m_fixture->window->windowTitle().startsWith("Replay"));

        const swimscope::base::WallTime later = now();
        m_fixture->advance();
        QVERIFY(isRecorded(later));
        QCOMPARE(deadCount(), 0);
        m_fixture->find<QPushButton>("historyGoLive").click();
        QCOMPARE(deadCount(), 1);
        QVERIFY(bridge().console().totalCount() >= eventCount);
        QVERIFY(!m_fixture->find<QWidget>("replayBanner").isVisible());
        QVERIFY2(QDir(m_folder->path()).isEmpty(), "A demo must be recorded in memory");

        const QString key =
            QString::fromStdString(bridge().findings().incidentAt(0).lead->finding.id);
        m_fixture->window->showTab(Tab::Timeline);
        auto& pages = m_fixture->find<SessionPages>("sessionPages");
        QVERIFY(pages.timeline().selectFinding(key));
        auto& start = m_fixture->find<QPushButton>("findingStart");
        moveCursor([&start] { start.click(); });
        QCOMPARE(pages.currentTab(), Tab::Cluster);
        QVERIFY(start.text().endsWith(TextFormat::timeOfDay(history().cursor().value())));
        QVERIFY(hasActiveFinding(key));
        for (int step = 0; step < 20 && hasActiveFinding(key); ++step) {
            moveCursor([this] { m_fixture->action("actionPreviousEvent").trigger(); });
        }
        QVERIFY(!hasActiveFinding(key));
        moveCursor([this] { m_fixture->action("actionNextEvent").trigger(); });
        QVERIFY(hasActiveFinding(key));
    }

    void showsTheStateThatAnActivatedConsoleRowReports() {
        using swimscope::events::JournalKind;
        recordIncident();
        QTableView& table = *m_fixture->find<QWidget>("messagesView").findChild<QTableView*>();
        const auto activate = [&](JournalKind kind) {
            history().goLive();
            for (int row = 0; row < bridge().console().rowCount(); ++row) {
                const auto* entry = bridge().console().at(row).entry();
                if (entry && entry->kind == kind) {
                    table.selectRow(row);
                    moveCursor([&table] { Q_EMIT table.doubleClicked(table.currentIndex()); });
                    return;
                }
            }
            QFAIL("The Console has no such row");
        };
        activate(JournalKind::ClusterJoined);
        QCOMPARE(bridge().nodes().countByState(MemberState::Alive), kDemoMembers);
        activate(JournalKind::Suspected);
        QCOMPARE(bridge().nodes().record(m_killed)->state(), MemberState::Suspect);
        activate(JournalKind::Died);
        QCOMPARE(bridge().nodes().record(m_killed)->state(), MemberState::Dead);
    }

    void mergesSeeksDuringDrag() {
        recordHealthyDemo();
        const QSignalSpy moved(&bridge(), &SessionBridge::timeChanged);
        for (int offset = 100; offset >= 0; --offset) {
            history().seek(history().info().extent->from + std::chrono::milliseconds(offset));
        }
        history().goLive();
        history().seek(m_healthy);
        m_fixture->cluster.drain();
        QCOMPARE(moved.count(), 3);
        QCOMPARE(bridge().nodes().countByState(MemberState::Alive), kDemoMembers);
    }

    void refusesCommandsButLeavesGracefullyDuringReplay() {
        recordHealthyDemo();
        m_fixture->window->selectNode(m_killed);
        seek(history().info().extent->from);
        QCOMPARE(m_fixture->action("actionPing").toolTip(),
                 QStringLiteral("Not available while viewing the past"));
        const QSignalSpy refused(&bridge(), &SessionBridge::commandRefused);
        bridge().ping(m_killed);
        QCOMPARE(refused.count(), 1);
        QVERIFY(bridge().status().isMember());

        endSession();
        QVERIFY(history().cursor());
        seek(m_healthy);
        QCOMPARE(bridge().nodes().countByState(MemberState::Alive), kDemoMembers);
        history().goLive();
        QCOMPARE(bridge().nodes().record("scope")->state(), MemberState::Left);
    }

    void keepsMessagesAndMeasurementsAcrossReplay() {
        recordHealthyDemo();
        bridge().submit(swimscope::session::ConnectivityCommand{/*confirmed=*/true});
        m_fixture->advance(std::chrono::seconds(20));
        QVERIFY(!bridge().connectivity().isMeasuring());
        const QSet<QString> measured = listMeasuredNodes();
        QVERIFY(!measured.isEmpty());
        bridge().send({{m_killed}, "hello"});
        m_fixture->cluster.send(m_killed.escaped(), "scope", "reply");
        m_fixture->advance();
        const qsizetype messages = listMessages(bridge().console()).size();

        seek(m_healthy);
        QCOMPARE(listMessages(bridge().console()).size(), 0);
        m_fixture->cluster.send(m_killed.escaped(), "scope", "during the replay");
        m_fixture->advance();
        history().goLive();
        QCOMPARE(listMessages(bridge().console()).size(), messages + 1);
        // The session's own link probes can add a node at any time.
        QVERIFY(listMeasuredNodes().contains(measured));
        QVERIFY(!bridge().connectivity().isMeasuring());
    }

    void opensDroppedExportWithoutSession() {
        recordIncident();
        const QString path = m_folder->filePath("incident.swimscope");
        QTimer answer;
        connect(&answer, &QTimer::timeout, this, [&path] {
            auto* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget());
            if (auto* files = qobject_cast<QFileDialog*>(dialog)) {
                files->findChild<QLineEdit*>("fileNameEdit")->setText(path);
            }
            if (dialog != nullptr) {
                dialog->accept();
            }
        });
        answer.start(0);
        m_fixture->action("actionExportRecording").trigger();
        answer.stop();
        // The export is completed although the window is destroyed at once.
        m_fixture->close();
        m_fixture->open();

        QMimeData data;
        data.setUrls({QUrl::fromLocalFile(path)});
        // Qt 6.12 deprecates this constructor, and Qt 6.4 has no other.
        QT_IGNORE_DEPRECATIONS(
            QDragEnterEvent enter(QPoint(), Qt::CopyAction, &data, Qt::LeftButton, {});)
        QDropEvent drop({}, Qt::CopyAction, &data, Qt::LeftButton, {});
        QCoreApplication::sendEvent(m_fixture->window.get(), &enter);
        QCoreApplication::sendEvent(m_fixture->window.get(), &drop);
        // A worker thread of the window checks the file first.
        QTRY_COMPARE(history().source(), HistoryModel::Source::File);
        m_fixture->cluster.drain();
        QCOMPARE(deadCount(), 1);
        QVERIFY(!history().summary()->nodes.empty());
        QVERIFY(bridge().isIdle());
        QVERIFY(m_fixture->find<QWidget>("replayBanner").isVisible());
        seek(m_healthy);
        QCOMPARE(deadCount(), 0);

        const auto parsed = parseCommandLine({path.toStdString()}, {});
        QCOMPARE(parsed.options->connection->file()->path, path.toStdString());
        QVERIFY(!parseCommandLine({path.toStdString(), "--observe", "a"}, {}).options);

        QCOMPARE(m_fixture->startDemo(), QString());
        QVERIFY(!bridge().status().clock().isReplaying());
        m_fixture->advance();
        QVERIFY(m_fixture->aliveCount() == kDemoMembers);
    }

    void invalidFileDoesNotEndSession() {
        QCOMPARE(m_fixture->startDemo(), QString());
        QFile file(m_folder->filePath("text.swimscope"));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("text") == 4 && file.flush());
        ConnectionSettings settings;
        settings.source = swimscope::session::FileSource{file.fileName().toStdString()};
        QString shown;
        QTimer closer;
        connect(&closer, &QTimer::timeout, this, [&shown] {
            if (QWidget* dialog = QApplication::activeModalWidget()) {
                shown = dialog->windowTitle();
                for (const QLabel* label : dialog->findChildren<QLabel*>()) {
                    shown += label->text();
                }
                dialog->close();
            }
        });
        closer.start(10);
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        QTRY_VERIFY(shown.contains("Cannot open recording"));
        QVERIFY(bridge().isRunning());
    }

    void continuesAndClearsSavedHistory() {
        observeCluster();
        const QLabel& item = m_fixture->find<QLabel>("statusRecording");
        QVERIFY(item.text().startsWith("Recording, "));
        const swimscope::base::WallTime start = history().info().extent->from;
        endSession();
        observeCluster();
        QVERIFY(history().info().extent->from == start);
        QCOMPARE(listSavedHistories().size(), 1);
        QVERIFY(listSavedHistories().first()->isEnabled());

        clearHistory();
        m_fixture->advance();
        QVERIFY(bridge().recorder().state().isPersistent && history().isAvailable() &&
                history().info().extent->from > start);
        endSession();
        clearHistory();
        QCOMPARE(listSavedHistories().first()->text(), "No saved history");
        QVERIFY(!history().isAvailable());
    }

    void listsManyHistoriesInAShortMenu() {
        observeCluster();
        const std::string location = bridge().recorder().state().location;
        endSession();
        const auto store = swimscope::recording::StoreReader::open(location);
        for (int i = 0; i < 19; ++i) {
            const QString copy = m_folder->filePath(QString::number(i) + ".swimscope");
            QVERIFY((*store)->exportRange(*history().info().extent, copy.toStdString(), {}));
        }
        const QList<QAction*> entries = listSavedHistories();
        QCOMPARE(entries.size(), 16);
        QCOMPARE(entries.last()->menu()->actions().size(), 5);
    }

    void reconnectKeepsSelectedNode() {
        observeCluster();
        QCOMPARE(m_fixture->aliveCount(), kObservedNodes);
        auto& table = m_fixture->find<NodeTableView>("nodeTable");
        table.selectRow(2);
        const std::optional<NodeName> selected = table.selectedNode();
        endSession();
        m_fixture->find<QAbstractButton>("reconnectButton").click();
        m_fixture->advance();
        QVERIFY(bridge().isRunning());
        QCOMPARE(m_fixture->aliveCount(), kObservedNodes);
        QCOMPARE(table.selectedNode(), selected);
    }

    void findingsAndEventsContinueAcrossARestart() {
        observeCluster();
        QCOMPARE(m_fixture->aliveCount(), kObservedNodes);
        m_fixture->cluster.kill("db-1");
        m_fixture->advance(kDetectionTime);
        QCOMPARE(deadCount(), 1);
        QVERIFY(bridge().findings().headline().isAlarm());
        const QString id = bridge().findings().keyAt(0).value();
        const auto countDeaths = [this] {
            return rows(bridge().console(), {ConsoleRow::Kind}).count("dead");
        };
        const auto expectOneFault = [&] {
            QVERIFY(hasActiveFinding(id));
            QCOMPARE(countDeaths(), 1);
            QCOMPARE(bridge().findings().rowCount(), bridge().findings().activeCount());
        };
        endSession();
        expectOneFault();
        observeCluster();
        QCOMPARE(history().gaps().size(), 1u);
        expectOneFault();
        seek(swimscope::base::WallTime::max());
        expectOneFault();
        seek(history().gaps().front().from + std::chrono::milliseconds(1));
        QVERIFY(m_fixture->bannerMessage("replayBanner").text.contains("not observed"));
        expectOneFault();
    }

    void settingsApplyImmediatelyAndPersist() {
        observeCluster();
        QTimer::singleShot(0, this, [this] {
            m_fixture->find<QSpinBox>("historyDays").setValue(2);
            m_fixture->find<QAbstractButton>("historyEnabled").click();
            m_fixture->find<QPushButton>("historyAccept").click();
        });
        m_fixture->action("actionHistorySettings").trigger();
        m_fixture->advance();
        QVERIFY(m_fixture->find<QLabel>("statusRecording").text() == "History not saved" &&
                history().isAvailable());
        m_fixture->close();
        m_fixture->open();
        QVERIFY(bridge().recorder().preferences() == (HistoryPreferences{false, 2, 500, false}));
    }

    void mapsPreferencesToRecordingSettings() {
        ConnectionSettings connection;
        connection.profileId = "id";
        connection.label = "label";
        connection.source = swimscope::session::ViaSource{"ssh host"};
        connection.seeds = {"seed"};
        connection.clusterName = "prod";
        const swimscope::recording::RecordingSettings expected{
            .folder = m_folder->path().toStdString(),
            .profileId = "id",
            .label = "label",
            .via = "ssh host",
            .seeds = {"seed"},
            .clusterName = "prod"};
        QVERIFY(bridge().recorder().makeSettings(connection) == expected);
        QVERIFY(SessionBridge().recorder().makeSettings(connection).folder.empty());
    }
};

SWIMSCOPE_GUI_TEST(HistoryEndToEndTest)
#include "history_end_to_end_test.moc"
