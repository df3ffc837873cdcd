// Operates the free lab and compares the window with the simulator.

#include <QAccessible>
#include <QListWidget>
#include <QSpinBox>
#include <QTemporaryDir>
#include <QTreeWidget>
#include <functional>

#include "gui/lab/picture/scene_labels.h"
#include "gui/lab/simulation/new_lab_dialog.h"
#include "gui/models/common/text_format.h"
#include "gui/models/storage/files.h"
#include "gui/widgets/charts/time_series_chart.h"
#include "gui/widgets/charts/time_slider.h"
#include "tests/gui/lab/lab_fixture.h"
#include "tests/gui/support/test_program.h"

namespace swimscope::gui {
namespace {

using namespace std::chrono_literals;

class FreeLabTest : public QObject {
    Q_OBJECT

    std::unique_ptr<test::LabFixture> m_lab;

    const sim::Cluster& cluster() const { return m_lab->playback().run().cluster(); }

    /// Checks the member list in the side panel against the node's own.
    void checkMemberList(sim::HostId host) {
        QStringList expected;
        for (const swim::Member& member :
             cluster().node(host) ? cluster().node(host)->members() : std::vector<swim::Member>()) {
            expected << QStringLiteral("%1 %2 %3")
                            .arg(TextFormat::escapeName(member.name()),
                                 TextFormat::stateLabel(member.state))
                            .arg(member.incarnation);
        }
        QStringList shown;
        const auto& table = m_lab->find<QTreeWidget>("labEntries");
        for (int row = 0; row < table.topLevelItemCount(); ++row) {
            const QTreeWidgetItem& item = *table.topLevelItem(row);
            shown << QStringLiteral("%1 %2 %3")
                         .arg(item.text(0).section(' ', 0, 0), item.text(1), item.text(2));
        }
        shown.sort();
        expected.sort();
        QCOMPARE(shown, expected);
    }

    /// Checks the spread against the member lists and stores. A reaped entry has had the update.
    void checkSpread(sim::HostId host) {
        const std::optional<lab::Spread>& spread = m_lab->playback().scene().node(host).spread;
        QCOMPARE(m_lab->find<TimeSeriesChart>("labSpread").isVisible(), spread.has_value());
        if (!spread) {
            return;
        }
        const sim::HostConfig& subject = cluster().host(host).config();
        const bool isAlive = !spread->entry || spread->entry->state == swim::State::Alive;
        int reached = 0;
        int running = 0;
        for (sim::HostId id = 1; id <= cluster().size(); ++id) {
            if (!cluster().node(id) || (id == host && !isAlive)) {
                continue;
            }
            ++running;
            const auto member = cluster().node(id)->find(
                subject.nodeName.empty() ? subject.name : subject.nodeName);
            if (!spread->entry) {
                reached += cluster().host(id).application().store->contains(spread->text);
            } else if (!member || member->identity->address() != cluster().addressOf(host)) {
                reached += !isAlive && spread->receipts.contains(id);
            } else {
                reached += member->state == spread->entry->state &&
                           member->incarnation == spread->entry->incarnation;
            }
        }
        const QString text = m_lab->text("labSpreadText");
        QVERIFY2(text.contains(QStringLiteral(" reached %1 of %2 nodes").arg(reached).arg(running)),
                 qPrintable(text + QStringLiteral(", expected %1").arg(reached)));
        QVERIFY(!m_lab->find<TimeSeriesChart>("labSpread").accessibleValue().contains("nan"));
    }

    /// Selects the first packet of the next step.
    const lab::Packet& selectNextPacket() {
        for (int i = 0; i < 50; ++i) {
            m_lab->click("labStep");
            if (!m_lab->playback().scene().focus.empty()) {
                break;
            }
        }
        const lab::Scene& scene = m_lab->playback().scene();
        m_lab->playback().select({m_lab->playback().selection().node, scene.focus.at(0)});
        return *scene.findPacket(scene.focus.at(0));
    }

    /// Clicks Step until the caption contains `text`.
    bool stepTo(const QString& text) {
        for (int i = 0; i < 10 && !m_lab->text("labCaption").contains(text); ++i) {
            m_lab->click("labStep");
        }
        return m_lab->text("labCaption").contains(text);
    }

    /// Opens the dialog for a new lab, calls `edit` and accepts the dialog.
    void startNewLab(const std::function<void()>& edit) {
        QTimer::singleShot(0, this, [&] {
            edit();
            m_lab->find<NewLabDialog>("newLabDialog").accept();
        });
        m_lab->find<QAction>("actionNewLab").trigger();
    }

    /// Waits for the experiment that `start` opens, and returns its parameters and its means.
    QString readExperiment(const std::function<void()>& start) {
        QString text;
        QTimer::singleShot(0, this, [&] {
            QCoreApplication::processEvents();
            // The student must be able to predict the result first.
            const bool hasWaited = m_lab->text("experimentStatus").isEmpty();
            m_lab->click("experimentRun");
            const auto& button = m_lab->find<QPushButton>("experimentExport");
            if (hasWaited && QTest::qWaitFor([&] { return button.isEnabled(); }, 60'000)) {
                text = m_lab->text("experimentParameters") + " " +
                       m_lab->find<QWidget>("experimentPlot").accessibleDescription();
            }
            m_lab->click("experimentClose");
        });
        start();
        return text;
    }

private Q_SLOTS:
    void init() {
        m_lab = std::make_unique<test::LabFixture>();
        m_lab->playback().setPlaying(false);
    }
    void cleanup() { m_lab.reset(); }

    void everyPanelMatchesTheSimulator_data() {
        QTest::addColumn<int>("lesson");
        for (int i = 0; i < std::ssize(LessonLibrary(QString()).lessons()); ++i) {
            QTest::addRow("lesson %d", i + 1) << i;
        }
    }
    void everyPanelMatchesTheSimulator() {
        QFETCH(int, lesson);
        QCOMPARE(m_lab->window.openLesson(lesson), QString());
        m_lab->workspace().player().showExercise();
        m_lab->playback().setPlaying(false);
        m_lab->click("exerciseExplore");
        QVERIFY(m_lab->waitForSeek());
        QCOMPARE(m_lab->find<QComboBox>("labProtocol").currentText(),
                 SceneLabels::nameProtocol(m_lab->workspace().lesson().script.cluster.protocol));
        for (sim::HostId host = 1; host <= cluster().size(); ++host) {
            m_lab->clickItem(static_cast<int>(host) - 1);
            QCOMPARE(m_lab->text("labPanelTitle"),
                     QString::fromStdString("Member list of " + cluster().host(host).name()));
            checkMemberList(host);
            checkSpread(host);
            const auto& decisions = m_lab->playback().run().recorder().decisions(host);
            const auto& log = m_lab->find<QListWidget>("labDecisions");
            QCOMPARE(log.count(), std::ssize(decisions));
            QVERIFY(decisions.empty() || log.item(0)->text().endsWith(QString::fromStdString(
                                             decisions.back().text.english())));
        }
        m_lab->playback().select({});
        const lab::Packet packet = selectNextPacket();
        QVERIFY(m_lab->text("labPanelTitle")
                    .contains(QString::fromStdString(cluster().host(packet.from).name())));
        QCOMPARE(m_lab->find<QTreeWidget>("labEntries").topLevelItemCount(),
                 std::ssize(packet.updates));
    }

    void killShowsSuspicionTimersAndThenDeath() {
        m_lab->clickItem(2);
        QCOMPARE(m_lab->labels().count("n3: alive"), 5);
        QVERIFY(m_lab->act("Kill n3"));
        QVERIFY(m_lab->labels().contains("crashed"));
        for (int i = 0; i < 100 && !m_lab->labels().contains("n3: suspect"); ++i) {
            m_lab->click("labStep");
        }
        QVERIFY(m_lab->labels().contains("timer: 4.0 s"));
        QVERIFY(m_lab->runFor(15s));
        QCOMPARE(m_lab->labels().count("n3: dead"), 4);
        QVERIFY(m_lab->text("labSpreadText").startsWith("“n3: dead” reached 4 of 4 nodes"));
        QVERIFY(!m_lab->act("Kill n3"));
        QVERIFY(m_lab->act("Restart n3"));
        QVERIFY(m_lab->runFor(15s));
        QCOMPARE(m_lab->labels().count("n3: alive"), 5);
    }

    void captionAndPanelFollowAKill() {
        m_lab->clickItem(2);
        QVERIFY(m_lab->act("Kill n3"));
        for (const char* text :
             {"n3 crashes", "no ack from n3", "ping-req", "suspects n3", "declares n3 dead"}) {
            QVERIFY2(stepTo(text), text);
            QCOMPARE(m_lab->labels().filter(" probes "), m_lab->labels().filter(" probes n3"));
            QVERIFY(m_lab->text("labPanelTitle") != "Member list of n3");
        }
        const auto& log = m_lab->find<QListWidget>("labDecisions");
        QCOMPARE(log.findItems("declared n3 dead", Qt::MatchContains).size(), 1);
        QVERIFY(log.findItems("confirm", Qt::MatchContains).isEmpty());
        m_lab->clickItem(2);
        QCOMPARE(m_lab->text("labPanelTitle"), "Member list of n3");
        QVERIFY(stepTo("“n3: dead” has reached 4 of 4"));
        const base::Instant end = cluster().now();
        m_lab->click("labStep");
        QVERIFY(cluster().now() > end);
    }

    void onlyADirectMessageIsLabeledAsMessage() {
        m_lab->choose("labProtocol", 1);
        QVERIFY(m_lab->act("Broadcast “hi 1” from n1"));
        QVERIFY(stepTo("in a gossip packet"));
        QVERIFY(m_lab->labels().contains("gossip"));
        QVERIFY(m_lab->act("Slow n1 down by 0.3 s"));
        QVERIFY(m_lab->act("Send “hi 2” from n1 to n2 over UDP"));
        QVERIFY(stepTo("in one UDP packet"));
        QVERIFY(m_lab->labels().contains("message (UDP)"));
    }

    void newLabStartsFromTheOpenLab() {
        QCOMPARE(m_lab->window.openFreeLab({16, 3}), QString());
        m_lab->choose("labProtocol", 1);
        startNewLab([] {});
        QCOMPARE(cluster().size(), 16u);
        QCOMPARE(cluster().options().seed, 3u);
        QVERIFY(cluster().options().protocol == sim::Protocol::Memberlist);
    }

    void largeClusterNamesTheEndsOfAnArrow() {
        QCOMPARE(m_lab->window.openFreeLab({100, 3}), QString());
        QVERIFY(m_lab->act("Kill n1"));
        QVERIFY(stepTo("sends a ping-req"));
        const lab::Scene& scene = m_lab->playback().scene();
        const lab::Node& helper = scene.node(scene.findPacket(scene.focus.at(0))->to);
        QCOMPARE(m_lab->labels().count(QString::fromStdString(helper.name)), 1);
    }

    void largeClusterMatchesTheCaption() {
        QCOMPARE(m_lab->window.openFreeLab({100, {}}), QString());
        QVERIFY(m_lab->act("Partition n1 from the rest"));
        for (const QString count : {"50 of 99", "99 of 99"}) {
            QVERIFY(stepTo(count));
            QVERIFY(m_lab->labels().contains("suspect in " + count + " lists"));
            QCOMPARE(m_lab->labels().count(m_lab->text("labPanelTitle").section(' ', -1)), 1);
        }
    }

    void projectorModeDoesNotShrinkThePicture() {
        QVERIFY(QTest::qWaitForWindowExposed(&m_lab->window));
        const int nodeWidth = m_lab->view().itemRect(0).width();
        m_lab->window.setProjectorMode(true);
        m_lab->workspace().setFixedSize(test::LabFixture::kScreen);
        QCoreApplication::processEvents();
        QTRY_VERIFY(m_lab->view().itemRect(0).width() >= nodeWidth);
        m_lab->clickItem(2);
        m_lab->window.setProjectorMode(false);
        QCOMPARE(m_lab->text("labPanelTitle"), "Member list of n3");
    }

    void undetectedRestartHasNoSpread() {
        QVERIFY(m_lab->act("Restart n1"));
        QVERIFY(stepTo("No node has detected the restart"));
        QCOMPARE(m_lab->text("labSpreadText"), QString());
    }

    void firstNodeOffersTwoHalves() { QVERIFY(m_lab->act("Partition n1 and n2 from the rest")); }

    void clickOnAGlyphSelectsItsNode() {
        QCOMPARE(m_lab->window.openFreeLab({100, {}}), QString());
        constexpr int kBottomNode = 50;
        const QRect node = m_lab->view().itemRect(kBottomNode);
        QTest::mouseClick(&m_lab->view(), Qt::LeftButton, {},
                          node.center() + QPoint(0, node.height()));
        QCOMPARE(m_lab->view().currentItem(), kBottomNode);
    }

    void marksSurviveARewindButNotANewAction() {
        QVERIFY(m_lab->act("Kill n1"));
        QVERIFY(m_lab->runFor(20s));
        const std::vector<lab::Moment> moments = m_lab->playback().moments();
        for (const std::size_t index : {2u, 4u, 1u}) {
            Q_EMIT m_lab->find<TimeSlider>("labTime").markClicked(index);
            QVERIFY(m_lab->waitForSeek());
            QCOMPARE(m_lab->text("labCaption").toStdString(), moments.at(index).text.english());
            QVERIFY(m_lab->playback().moments() == moments);
        }
        QVERIFY(m_lab->act("Restart n1"));
        QCOMPARE(m_lab->playback().moments().size(), 3u);
        m_lab->click("labUndo");
        QVERIFY(m_lab->waitForSeek());
        QCOMPARE(m_lab->playback().moments().size(), 2u);
    }

    void newLabSetsTheOptionsOfItsProtocol() {
        startNewLab([this] {
            auto& fanOut = m_lab->find<QSpinBox>("newLabGossipNodes");
            auto& interval = m_lab->find<QSpinBox>("newLabGossipInterval");
            QVERIFY(!fanOut.isEnabled() && !interval.isEnabled());
            QCOMPARE(m_lab->find<QSpinBox>("newLabRetransmitMult").value(), 10);
            m_lab->choose("newLabProtocol", 1);
            QCOMPARE(m_lab->find<QSpinBox>("newLabRetransmitMult").value(), 10);
            QVERIFY(fanOut.isEnabled() && interval.isEnabled());
            m_lab->choose("newLabTiming", 1);
            QCOMPARE(interval.value(), 500);
            fanOut.setValue(1);
            interval.setValue(750);
            m_lab->find<QSpinBox>("newLabRetransmitMult").setValue(2);
            m_lab->find<QSpinBox>("newLabIndirectChecks").setValue(0);
            m_lab->find<QSpinBox>("newLabSuspicionMult").setValue(7);
            auto& period = m_lab->find<QSpinBox>("newLabProbeInterval");
            QCOMPARE(period.value(), 5000);
            // The period cannot be shorter than the probe timeout of 3 s.
            period.setValue(1000);
        });
        // The dialog opens with the values of the lab.
        startNewLab([] {});
        const swim::Options& options = cluster().node(1)->options();
        QCOMPARE(options.gossipNodes, 1u);
        QVERIFY(options.gossipInterval == 750ms);
        QCOMPARE(options.retransmitMult, 2u);
        QVERIFY(options.probeInterval == 3300ms);
        QCOMPARE(options.indirectChecks, 0u);
        QCOMPARE(options.suspicionMult, 7u);
        QCOMPARE(m_lab->labels().filter("Gossip"),
                 QStringList({"GossipNodes: 1", "GossipInterval: 750 ms"}));
        m_lab->choose("labProtocol", 0);
        QVERIFY(m_lab->labels().filter("Gossip").isEmpty());
        QVERIFY(m_lab->labels().contains("RetransmitMult: 2"));
    }

    void anExperimentUsesTheParametersOfTheLab() {
        startNewLab([this] { m_lab->find<QSpinBox>("newLabProbeInterval").setValue(10'000); });
        const QString text = readExperiment(
            [this] { m_lab->find<QMenu>("labExperimentMenu").actions().at(2)->trigger(); });
        QVERIFY2(text.contains("ProbeInterval: 10000 ms"), qPrintable(text));
        QVERIFY2(text.section("8: ", -1).toDouble() > 80, qPrintable(text));
    }

    void aLessonLeadsToItsExperimentAndEnterToTheNextLesson() {
        QCOMPARE(m_lab->window.openLesson(6), QString());
        m_lab->workspace().player().showExercise();
        QCOMPARE(m_lab->window.focusWidget()->objectName(), "lessonNext");
        QVERIFY(m_lab->find<QPushButton>("exerciseExperiment").isVisible());
        QVERIFY(readExperiment([this] { m_lab->click("exerciseExperiment"); }).contains("128: "));
    }

    void menuDoesNotRepeatTheButtons() {
        for (const char* name : {"labAdd", "labHeal"}) {
            QVERIFY(!m_lab->act(m_lab->find<QPushButton>(name).text()));
        }
        m_lab->workspace().player().select({});
        QVERIFY(!m_lab->find<QPushButton>("labActions").isEnabled());
    }

    void onlyTheLabOfALessonLeadsBackToIt() {
        QVERIFY(!m_lab->find<QPushButton>("labBackToLesson").isVisible());
        QCOMPARE(m_lab->window.openLesson(3), QString());
        m_lab->workspace().player().showFreeLab();
        m_lab->click("labBackToLesson");
        QVERIFY(m_lab->text("lessonCaption").startsWith("Exercise: "));
    }

    void actionsAppearInThePicture_data() {
        QTest::addColumn<QString>("action");
        QTest::addColumn<QString>("label");
        QTest::addColumn<int>("count");
        QTest::newRow("leave") << "Make n1 leave"
                               << "n1: left" << 4;
        QTest::newRow("freeze") << "Freeze n1"
                                << "frozen" << 1;
        QTest::newRow("slow") << "Slow n1 down by 0.3 s"
                              << "slow" << 1;
        QTest::newRow("partition") << "Partition n1 from the rest"
                                   << "n1: dead" << 4;
        QTest::newRow("loss") << "Set packet loss of n1 to 30%"
                              << "packet loss 30%" << 1;
        QTest::newRow("latency") << "Set latency of n1 to 150 ms"
                                 << "latency 150 ms" << 1;
        QTest::newRow("broadcast") << "Broadcast “hi 1” from n1"
                                   << "received: hi 1" << 5;
        QTest::newRow("UDP") << "Send “hi 1” from n1 to n2 over UDP"
                             << "received: hi 1" << 1;
        QTest::newRow("TCP") << "Send “hi 1” from n1 to n2 over TCP"
                             << "received: hi 1" << 1;
    }
    void actionsAppearInThePicture() {
        QFETCH(QString, action);
        QFETCH(QString, label);
        QFETCH(int, count);
        QVERIFY(m_lab->act(action));
        QVERIFY(m_lab->runFor(15s));
        QCOMPARE(m_lab->labels().count(label), count);
        m_lab->click("labUndo");
        QVERIFY(m_lab->runFor(15s));
        QCOMPARE(m_lab->labels().count(label), 0);
    }

    void frozenNodeShowsItsUnreadPackets() {
        QVERIFY(m_lab->act("Freeze n1"));
        QVERIFY(m_lab->runFor(3s));
        QCOMPARE(m_lab->labels().filter("unread packets: ").size(), 1);
        QVERIFY(m_lab->act("Resume n1"));
        QVERIFY(m_lab->runFor(1s));
        QCOMPARE(m_lab->labels().filter("unread packets: ").size(), 0);
    }

    void packetLabelsNeverCoverANode_data() {
        QTest::addColumn<int>("added");
        QTest::newRow("5 nodes") << 0;
        QTest::newRow("6 nodes") << 1;
        QTest::newRow("15 nodes") << 10;
    }
    void packetLabelsNeverCoverANode() {
        QFETCH(int, added);
        for (int i = 0; i < added; ++i) {
            m_lab->click("labAdd");
        }
        m_lab->clickItem(0);
        QVERIFY(m_lab->act("Set packet loss of n1 to 30%"));
        const int nodes = static_cast<int>(cluster().size());
        for (int step = 0; step < 100; ++step) {
            m_lab->click("labStep");
            m_lab->view().grab();
            const auto labels = m_lab->view().paintedLabels();
            for (const lab::shape::Text& label : labels) {
                const bool isName = QRegularExpression("^n\\d+$")
                                        .match(QString::fromStdString(label.text))
                                        .hasMatch();
                const auto overlaps = [&label](const lab::shape::Text& other) {
                    return &other != &label && other.rect.intersects(label.rect);
                };
                QVERIFY2(!isName || std::ranges::none_of(labels, overlaps),
                         qPrintable(QStringLiteral("%1 of %2 nodes, step %3")
                                        .arg(QString::fromStdString(label.text))
                                        .arg(nodes)
                                        .arg(step)));
            }
        }
    }

    void partitionNeedsHealAndJoin() {
        m_lab->click("labAdd");
        QVERIFY(m_lab->runFor(10s));
        m_lab->clickItem(2);
        QVERIFY(m_lab->act("Partition n1, n2 and n3 from the rest"));
        QVERIFY(m_lab->runFor(90s));
        m_lab->click("labHeal");
        QVERIFY(m_lab->runFor(20s));
        QCOMPARE(m_lab->labels().count("n3: not listed"), 3);
        QVERIFY(m_lab->act("Join n3 through n6"));
        QVERIFY(m_lab->runFor(20s));
        QCOMPARE(m_lab->labels().count("n3: alive"), 6);
    }

    void cutLinkShowsSeveralPingReqsAtOnce() {
        QVERIFY(m_lab->act("Cut link n1–n2"));
        QVERIFY(stepTo("sends a ping-req"));
        QCOMPARE(m_lab->labels().filter("ping-req for n").size(), 3);
        QCOMPARE(m_lab->labels().filter("timeout, ping-req sent").size(), 1);
        m_lab->clickItem(0);
        QVERIFY(m_lab->act("Restore link n1–n2"));
    }

    void clickedPacketCanBeDropped() {
        m_lab->click("labStep");
        m_lab->clickItem(5);
        QVERIFY(m_lab->text("labPanelTitle").startsWith("ping, from n"));
        m_lab->click("labDrop");
        QVERIFY(m_lab->labels().contains("ping: lost"));
        QVERIFY(!m_lab->find<QPushButton>("labDrop").isVisible());
        QVERIFY(m_lab->runFor(1s));
        QCOMPARE(cluster().traffic().datagramsLost, 1u);
    }

    void rewindKeepsLaterActionsUntilANewOne() {
        QVERIFY(m_lab->runFor(5s));
        QVERIFY(m_lab->act("Kill n1"));
        QVERIFY(m_lab->runFor(15s));
        const std::uint64_t hash = cluster().traceHash();
        auto& slider = m_lab->find<TimeSlider>("labTime");
        slider.setValue(2000);
        QVERIFY(m_lab->waitForSeek());
        QVERIFY(!m_lab->labels().contains("crashed"));
        QTest::keyClick(&slider, Qt::Key_End);
        QVERIFY(m_lab->waitForSeek());
        QCOMPARE(cluster().traceHash(), hash);
        slider.setValue(2000);
        QVERIFY(m_lab->waitForSeek());
        m_lab->click("labHeal");
        QVERIFY(m_lab->runFor(10s));
        QVERIFY(!m_lab->labels().contains("crashed"));
    }

    void protocolChoiceRepeatsTheRun() {
        QCOMPARE(m_lab->find<QComboBox>("labProtocol").currentText(), "SWIM subset");
        QVERIFY(m_lab->act("Slow n1 down by 3.0 s"));
        QVERIFY(m_lab->runFor(20s));
        const base::Instant now = cluster().now();
        QCOMPARE(m_lab->text("labPanelSummary"), QString());
        m_lab->choose("labProtocol", 2);
        QVERIFY(m_lab->waitForSeek());
        QCOMPARE(cluster().now(), now);
        m_lab->clickItem(0);
        QVERIFY(cluster().node(1)->timerSnapshot().health > 0);
        QCOMPARE(m_lab->text("labPanelSummary"),
                 QStringLiteral("Health score: %1").arg(cluster().node(1)->timerSnapshot().health));
    }

    void playsAndPauses() {
        m_lab->choose("labSpeed", 3);
        m_lab->click("labPlay");
        QTRY_VERIFY(cluster().now() > base::Instant(5s));
        m_lab->click("labPlay");
        QVERIFY(!m_lab->playback().isPlaying());
    }

    void savedRunOpensAtItsEndAndIsVerified() {
        QVERIFY(m_lab->act("Kill n1"));
        m_lab->choose("labProtocol", 1);
        QVERIFY(m_lab->runFor(12s));
        const QStringList labels = m_lab->labels();
        const QString caption = m_lab->text("labCaption");
        const QTemporaryDir folder;
        const QString path = folder.filePath("a.run");
        QByteArray text = QByteArray::fromStdString(lab::writeRun(m_lab->playback().run()));
        QCOMPARE(writeFile(path, text), QString());
        QCOMPARE(m_lab->window.openLesson(0), QString());
        QCOMPARE(m_lab->window.openFile(path), QString());
        QVERIFY(m_lab->waitForSeek());
        QCOMPARE(m_lab->labels(), labels);
        QCOMPARE(m_lab->text("labCaption"), caption);
        QCOMPARE(m_lab->text("labError"), QString());

        QCOMPARE(writeFile(path, text.replace("kill n-0001", "kill n-0002")), QString());
        QCOMPARE(m_lab->window.openFile(path), QString());
        QVERIFY(m_lab->waitForSeek());
        QCOMPARE(m_lab->text("labError"), "The replay differs from the saved run.");
    }

    void invalidFileLeavesTheLabUnchanged() {
        QVERIFY(m_lab->act("Kill n1"));
        const QTemporaryDir folder;
        const QString path = folder.filePath("a.demo");
        QVERIFY(!m_lab->window.openFile(path).isEmpty());
        for (const auto& [text, error] : {std::pair("dance", "line 1: unknown keyword"),
                                          {"nodes 101", "at most 100 nodes"},
                                          {"swimscope run 1\n", "another version"}}) {
            QCOMPARE(writeFile(path, text), QString());
            QVERIFY(m_lab->window.openFile(path).contains(error));
        }
        QVERIFY(m_lab->labels().contains("crashed"));
    }

    void labelsGiveWayAsTheClusterGrows_data() {
        QTest::addColumn<int>("nodes");
        for (const int nodes : {1, 2, 6, 7, 40, 41, 100}) {
            QTest::addRow("%d nodes", nodes) << nodes;
        }
    }
    void labelsGiveWayAsTheClusterGrows() {
        QFETCH(int, nodes);
        QCOMPARE(m_lab->window.openFreeLab({nodes, {}}), QString());
        QVERIFY(m_lab->runFor(2s));
        const QStringList labels = m_lab->labels();
        QCOMPARE(labels.count("n1: alive"), nodes <= 6 ? nodes : 0);
        QCOMPARE(labels.contains(QStringLiteral("alive in %1 of %1 lists").arg(nodes)), nodes > 6);
        QCOMPARE(labels.contains(QStringLiteral("n%1").arg(nodes)), nodes <= 40);
        for (int index = 0; index < nodes; ++index) {
            QTest::mouseClick(&m_lab->view(), Qt::LeftButton, {},
                              m_lab->view().itemRect(index).center());
            QCOMPARE(m_lab->view().currentItem(), index);
        }
        m_lab->click("labAdd");
        QCOMPARE(m_lab->text("labError").contains("at most 100 nodes"), nodes == 100);
    }

    void keyboardReachesNodesPacketsAndActions() {
        m_lab->click("labStep");
        QAccessibleInterface& picture = *QAccessible::queryAccessibleInterface(&m_lab->view());
        QVERIFY(picture.childCount() > 5);
        QTest::keyClick(&m_lab->view(), Qt::Key_Right);
        QCOMPARE(picture.child(0)->text(QAccessible::Name), "n1, n2: alive, incarnation 1");
        QVERIFY(picture.child(1)->state().selected);
        for (int i = 0; i < 4; ++i) {
            QTest::keyClick(&m_lab->view(), Qt::Key_Right);
        }
        QVERIFY(picture.child(5)->state().selected);
        QVERIFY(picture.child(5)->text(QAccessible::Name).startsWith("From n"));
        QTest::keyClick(&m_lab->view(), Qt::Key_Return);
        QMenu& menu = m_lab->find<QMenu>("labActionMenu");
        QVERIFY(menu.isVisible());
        QCOMPARE(menu.actions().first()->text(), "Drop the packet");
        menu.close();
    }
};

}  // namespace
}  // namespace swimscope::gui

using swimscope::gui::FreeLabTest;
SWIMSCOPE_GUI_TEST(FreeLabTest)
#include "free_lab_test.moc"
