// Runs random faults and user actions, and compares each fact across its views and with the
// simulator. The README of this folder lists the comparisons and the intended differences.

#include <QAbstractButton>
#include <QApplication>
#include <QLineEdit>
#include <QMenu>
#include <QTimer>
#include <array>
#include <set>

#include "gui/app/controllers/connection_controller.h"
#include "gui/pages/console/message_composer.h"
#include "tests/gui/app/agreement/cluster_pair.h"
#include "tests/gui/app/agreement/leader_run.h"
#include "tests/gui/app/agreement/window_views.h"
#include "tests/gui/support/test_program.h"

namespace swimscope::gui::test::agreement {

/// Whether each check has ever had a value to compare, by the name of the check.
using Coverage = QMap<QString, bool>;

/// One random run. It ends at the first step with an error.
class AgreementRun {
public:
    AgreementRun(std::uint64_t seed, Coverage& coverage)
        : m_coverage(coverage), m_random(seed), m_clusters(m_app.cluster, seed) {
        // A recording has whole milliseconds. If each step ends with one, a replay of that time
        // has no later event.
        m_app.cluster.run(1ms - 1ns);
    }

    /// Returns the errors, or an empty string.
    QString run() {
        constexpr int kSteps = 12;
        openWindow();
        connectTo(0);
        for (int step = 0; step < kSteps && m_errors.isEmpty(); ++step) {
            if (m_random.nextBelow(3) > 0) {
                log(m_clusters.applyRandomFault(m_cluster));
            }
            actAsUser();
            advance(pick(m_random, std::array<base::Duration, 5>{700ms, 3s, 8s, 25s, 70s}));
            checkTruth();
            compareViews();
            // Otherwise the replay of this moment would include the next action.
            m_app.cluster.run(1ms);
        }
        if (m_errors.isEmpty()) {
            compareReplays();
        }
        return m_errors.join('\n');
    }
    const QStringList& steps() const { return m_steps; }

private:
    /// The recipient that the user has chosen for a message. No node means all of the cluster.
    struct Choice {
        int cluster = 0;
        std::optional<std::string> node;
    };
    /// The facts that the window has shown at one time.
    struct Snapshot {
        Values health;
        Values states;
        Values suspicions;
        Values incidents;
        Values starts;
        Values results;
    };

    SessionBridge& bridge() const { return *m_app.bridge; }
    base::WallTime now() const { return bridge().status().clock().liveTime(); }
    MessageComposer& composer() const {
        return m_app.find<SessionPages>("sessionPages").messages().composer();
    }
    void log(const QString& step) { m_steps << toText(now()) + ' ' + step; }

    // The user's actions.

    void openWindow() {
        m_app.open();
        // Painting would take most of the time.
        m_app.window->setUpdatesEnabled(false);
        m_app.window->resize(1280, 1000);
        bridge().recorder().setFolder(m_historyFolder.path());
        bridge().setSessionFactory(
            [this](const ConnectionSettings& settings) -> SimulatedCluster::SessionResult {
                auto session = m_app.cluster.startSession(settings);
                if (!session) {
                    return session;
                }
                m_feed = std::make_shared<FeedViews>();
                return std::unique_ptr<session::Session>(
                    std::make_unique<TappedSession>(*std::move(session), m_feed));
            });
    }
    void connectTo(int cluster) {
        ConnectionSettings settings;
        settings.mode = pick(m_random, std::array{AccessMode::Observe, AccessMode::Join});
        settings.seeds = {m_clusters.findSeed(cluster)};
        settings.name = "scope-" + std::to_string(m_localNodes.size() + 1);
        log(toText("connect to cluster " + std::to_string(cluster) + " at " + settings.seeds[0] +
                   (settings.mode == AccessMode::Join ? " and join as " + settings.name : "")));
        m_cluster = cluster;
        m_localNodes[settings.name] = cluster;
        m_seenAlive.clear();
        if (const QString error = m_app.window->startSession(settings); !error.isEmpty()) {
            m_errors << error;
        }
        m_sessionStart = now();
        bridge().history().setRangeLength({});
        advance(2s);
    }
    /// Lets time pass. The user confirms a join, but never overrides a risk.
    void advance(base::Duration duration) {
        m_app.advance(duration);
        if (const QWidget* dialog = QApplication::activeModalWidget()) {
            auto* confirm = dialog->findChild<QAbstractButton*>("confirmDo");
            log(confirm->isEnabled() ? "confirm the join" : "cancel the join");
            (confirm->isEnabled() ? confirm : dialog->findChild<QAbstractButton*>("confirmCancel"))
                ->click();
            m_app.advance(1s);
        }
    }
    void actAsUser() {
        switch (m_random.nextBelow(16)) {
            case 0:
                log("quit without leaving");
                m_app.close();
                m_app.cluster.run(pick(m_random, std::array{1s, 40s}));
                openWindow();
                connectTo(m_cluster);
                break;
            case 1:
                log("disconnect");
                bridge().stop();
                advance(5s);
                connectTo(m_random.nextBelow(3) == 0 ? m_cluster : 1 - m_cluster);
                break;
            case 2:
                toggleMode();
                break;
            case 3:
            case 4:
                composer().setMessage(makeMessage(/*isBroadcast=*/m_random.nextBelow(3) == 0));
                clickSend();
                break;
            case 5:
            case 6:
                saveMessage();
                break;
            case 7:
            case 8:
            case 9:
                loadSavedMessage();
                clickSend();
                break;
            case 10:
                clickSend();
                break;
            default:
                break;
        }
    }
    void toggleMode() {
        const bool joins = bridge().status().isObserving();
        log(joins ? "switch to Join" : "switch to Observe");
        m_app.window->findChild<ConnectionController*>()->setAccessMode(
            joins ? AccessMode::Join : AccessMode::Observe);
        advance(2s);
    }
    OutgoingMessage makeMessage(bool isBroadcast) {
        const std::string payload = "(message " + std::to_string(m_choices.size() + 1) + ")";
        OutgoingMessage message{.payload = QByteArray::fromStdString(payload)};
        Choice& choice = m_choices[payload] = {m_cluster, std::nullopt};
        if (isBroadcast) {
            message.delivery = events::Delivery::Broadcast;
        } else {
            choice.node = pick(m_random, m_clusters.listNames(m_cluster));
            message.nodes = {NodeName(*choice.node)};
            message.delivery = pick(
                m_random, std::array{events::Delivery::Reliable, events::Delivery::BestEffort});
        }
        log(toText("write " + payload + " to " + choice.node.value_or("all")));
        return message;
    }
    void saveMessage() {
        const OutgoingMessage message = makeMessage(/*isBroadcast=*/false);
        log("save the message");
        QTimer::singleShot(0, &composer(), [&] {
            auto& name = m_app.find<QLineEdit>("messageName");
            name.setText(message.payload);
            QTest::keyClick(&name, Qt::Key_Return);
        });
        composer().saveMessage(message);
    }
    void loadSavedMessage() {
        auto& menu = m_app.find<QMenu>("savedMessageMenu");
        Q_EMIT menu.aboutToShow();
        QList<QAction*> items = menu.actions();
        items.removeIf([](const QAction* item) { return !item->text().startsWith("(message"); });
        if (!items.isEmpty()) {
            QAction* item = pick(m_random, items);
            log("load " + item->text());
            item->trigger();
        }
    }
    /// Sends the draft without reading its recipients.
    void clickSend() {
        auto& button = m_app.find<QAbstractButton>("sendButton");
        log(button.isEnabled() ? "send the draft" : "the draft cannot be sent");
        m_observedAddresses.clear();
        if (!bridge().status().isMember()) {
            for (const NodeName& name : bridge().nodes().nodeNames()) {
                m_observedAddresses[name.escaped()] = bridge().nodes().record(name)->addressText();
            }
        }
        button.click();
    }

    // The comparisons with the simulator.

    void checkTruth() {
        checkHealth();
        checkReceipts();
        for (const auto& [name, cluster] : m_localNodes) {
            m_coverage["joins and truth"] |= m_clusters.isListed(cluster, name);
            if (m_clusters.isListed(1 - cluster, name)) {
                m_errors << toText("truth: " + name + " has joined the other cluster");
            }
        }
    }
    /// A failure is visible if this session has shown the node as alive.
    void checkHealth() {
        constexpr base::Duration kDetectionTime = 60s;
        const auto failures = m_clusters.listFailures(m_cluster);
        for (const auto& [node, since] : failures) {
            const bool isOverdue =
                m_seenAlive.contains(toText(node)) && m_clusters.now() > since + kDetectionTime;
            m_coverage["health and truth"] |= isOverdue;
            if (isOverdue && m_window.headlineHealth()["status"] == "Gossip healthy") {
                m_errors << toText("truth: healthy although " + node + " has failed");
            }
        }
        for (const QString& node : m_window.tableStates().keys("alive")) {
            if (!failures.contains(node.toStdString())) {
                m_seenAlive << node;
            }
        }
    }
    void checkReceipts() {
        bool& hasReceipt = m_coverage["messages and truth"];
        for (const ClusterPair::Receipt& receipt : m_clusters.takeReceipts()) {
            const auto found = m_choices.find(receipt.bytes);
            if (found == m_choices.end()) {
                continue;
            }
            hasReceipt = true;
            const auto& [cluster, node] = found->second;
            const bool isChosen = receipt.cluster == cluster && (!node || receipt.node == *node);
            // A known limit: a reused address has added the other cluster to the session, and the
            // table has shown the chosen name at the address of that cluster's node.
            const bool isNamesake =
                cluster == m_cluster && receipt.node == node &&
                m_observedAddresses.value(toText(receipt.node)) == toText(receipt.address);
            if (!isChosen && isNamesake) {
                qInfo("Known limit: a message has reached a node of the same name");
            } else if (!isChosen) {
                m_errors << toText("truth: " + receipt.bytes + " has reached " + receipt.node +
                                   " in cluster " + std::to_string(receipt.cluster));
            }
        }
    }

    // The comparisons of views.

    void expectEqual(const QString& comparison, const Values& first, const Values& second) {
        m_coverage[comparison] |= !second.isEmpty();
        const QStringList keys = first.keys() + second.keys();
        for (const QString& key : std::set(keys.begin(), keys.end())) {
            if (first.value(key, "nothing") != second.value(key, "nothing")) {
                m_errors << toText(bridge().status().clock().now()) + ' ' + comparison + ": " +
                                key + ": " + first.value(key, "nothing") + " versus " +
                                second.value(key, "nothing");
            }
        }
    }
    /// For a second view that shows only some subjects.
    void expectIncluded(const QString& comparison, Values first, const Values& second) {
        first.removeIf([&second](const auto& item) { return !second.contains(item.key()); });
        expectEqual(comparison, first, second);
    }
    static Values omit(Values values, const QString& pattern) {
        const QRegularExpression omitted(pattern);
        values.removeIf([&omitted](const auto& item) { return item.value().contains(omitted); });
        return values;
    }
    static Values countEach(const QStringList& texts) {
        Values counts;
        for (const QString& text : texts) {
            counts[text] = QString::number(texts.count(text));
        }
        return counts;
    }

    void compareViews() {
        const Values states = m_window.tableStates();
        if (states.isEmpty()) {
            return;
        }
        const QString node = pick(m_random, states.keys());
        compareHealth();
        compareCounts();
        compareStates(node);
        compareSuspicions(node);
        compareIncidents();
        compareIncidentTimes();
        compareMessageResults();
        m_snapshots[bridge().historyBridge().location()][now()] = takeSnapshot();
    }
    void compareHealth() {
        const Values health = m_window.headlineHealth();
        expectEqual("health, headline and CLI", health, m_feed->cliHealth());
        expectEqual("health, headline and metrics", health, m_feed->metricsHealth());
    }
    void compareCounts() {
        const Values counts = m_window.tableCounts();
        expectEqual("counts, table and toolbar", counts, m_window.toolBarCounts());
        expectEqual("counts, table and CLI", counts, m_feed->cliCounts());
        expectIncluded("counts, table and headline", counts, m_window.headlineCounts());
        if (m_feed->hasNodeMetrics()) {
            expectEqual("counts, table and metrics", counts, m_feed->metricsCounts());
        }
    }
    void compareStates(const QString& node) {
        const Values states = m_window.tableStates();
        const Values map = m_window.mapStates();
        expectEqual("states, table and CLI", states, m_feed->cliStates());
        expectIncluded("states, table and map", states, map);
        expectIncluded("states, map and table", map, omit(states, "dead|left"));
        expectIncluded("states, table and inspector", states, m_window.inspectorState(node));
        if (m_feed->hasNodeMetrics()) {
            expectEqual("states, table and metrics", omit(states, "alive|left"),
                        m_feed->metricsStates());
        }
        if (!bridge().nodes().connectionLostSince()) {
            compareTimelineStates();
            compareConsoleStates();
        }
        expectEqual("periods, Timeline and report", m_window.timelinePeriods(),
                    m_window.reportPeriods());
    }
    /// A lane lasts until the removal of its node, so it can still reach the end of the Timeline.
    void compareTimelineStates() {
        const Values states = m_window.tableStates();
        const base::WallTime end = m_window.timelineEnd();
        Values lanes = m_window.timelineStates();
        lanes.removeIf([&](const auto& lane) {
            return !states.contains(lane.key()) && m_feed->wasRemovedSince(lane.key(), end);
        });
        expectEqual("states, table and Timeline", states, lanes);
    }
    /// The rows of a local node, and those of a suspicion, precede the verdict.
    void compareConsoleStates() {
        if (!bridge().status().isObserving()) {
            return;
        }
        const auto mergeSuspect = [](Values states) {
            for (QString& state : states) {
                state.replace(QRegularExpression("alive|suspect"), "alive or suspect");
            }
            return states;
        };
        const Values states = omit(m_window.tableStates(), "disputed|unknown");
        Values rows = m_window.consoleStates(m_sessionStart);
        rows.removeIf([&states](const auto& row) { return !states.contains(row.key()); });
        expectIncluded("states, table and Console", mergeSuspect(states), mergeSuspect(rows));
    }
    void compareSuspicions(const QString& node) {
        Values counts = m_window.timelineSuspicions();
        // The routine rows of a mass failure are counted, but a later session does not list them.
        expectEqual("suspicions, Timeline and Console", m_window.timelineSuspicions(m_sessionStart),
                    m_window.consoleSuspicions(m_sessionStart, /*includesRoutine=*/true));
        int total = 0;
        for (const QString& count : m_window.timelineSuspicions(m_sessionStart)) {
            total += count.toInt();
        }
        expectEqual("suspicions, Timeline and metrics", {{"all", QString::number(total)}},
                    {{"all", QString::number(m_feed->metricsSuspicionCount())}});
        expectEqual("suspicions, Timeline and report", counts, m_window.reportSuspicions());
        counts.removeIf([&node](const auto& count) { return count.key() != node; });
        expectEqual("suspicions, Timeline and inspector", counts,
                    m_window.inspectorSuspicions(node));
    }
    void compareIncidents() {
        const Values active = m_window.listIncidents();
        const Values all = m_window.listAllIncidents();
        expectEqual("incidents, list and CLI", active, m_feed->cliIncidents());
        expectEqual("incidents, list and metrics", active, m_feed->metricsIncidents());
        expectEqual("incidents, list and Timeline", omit(all, "^info"),
                    m_window.timelineIncidents());
        expectEqual("incidents, list and report", countEach(all.values()),
                    countEach(m_window.reportIncidents()));
    }
    /// The window and the recording convert times in whole milliseconds, so two views can differ by
    /// one. They then show different seconds if the time is that close to a whole second.
    void compareIncidentTimes() {
        const QStringList rounded = m_window.listIdsNearWholeSecond();
        const auto exact = [&rounded](Values times) {
            times.removeIf([&rounded](const auto& time) { return rounded.contains(time.key()); });
            return times;
        };
        const Values starts = exact(m_window.listStarts());
        expectIncluded("starts, list and CLI", starts, exact(m_feed->cliStarts()));
        expectIncluded("starts, list and Timeline", starts, exact(m_window.timelineStarts()));
        expectEqual("starts, list and report", starts, exact(m_window.reportStarts()));
        expectEqual("starts, list and metrics", exact(m_window.listLeadStarts()),
                    exact(m_feed->metricsStarts()));
        const Values ends = exact(m_window.listEnds());
        expectIncluded("ends, list and CLI", ends, exact(m_feed->cliEnds()));
        expectIncluded("ends, list and Timeline", ends, exact(m_window.timelineEnds()));
        expectIncluded("ends, list and report", ends, exact(m_window.reportEnds()));
    }
    void compareMessageResults() {
        const Values results = m_window.consoleResults();
        expectIncluded("results, Console and CLI", results, m_feed->cliResults());
        expectIncluded("results, Console and inspector", results, m_window.inspectorResult());
    }

    Snapshot takeSnapshot() const {
        return {.health = m_window.headlineHealth(),
                .states = m_window.tableStates(),
                .suspicions = m_window.consoleSuspicions({}, /*includesRoutine=*/false),
                .incidents = m_window.listIncidents(),
                .starts = m_window.listLeadStarts(),
                .results = m_window.consoleResults()};
    }
    /// Replays each compared moment of the current history, including those of earlier sessions.
    void compareReplays() {
        for (const auto& [time, live] : m_snapshots[bridge().historyBridge().location()]) {
            bridge().history().seek(time);
            m_app.cluster.drain();
            const Snapshot replay = takeSnapshot();
            expectEqual("health, live and replay", live.health, replay.health);
            expectEqual("states, live and replay", live.states, replay.states);
            expectEqual("suspicions, live and replay", live.suspicions, replay.suspicions);
            expectEqual("incidents, live and replay", live.incidents, replay.incidents);
            expectEqual("starts, live and replay", live.starts, replay.starts);
            expectIncluded("results, live and replay", live.results, replay.results);
        }
    }

    Coverage& m_coverage;
    base::Random m_random;
    QTemporaryDir m_historyFolder;
    WindowFixture m_app{WindowFixture::Closed{}};
    ClusterPair m_clusters;
    WindowViews m_window{m_app};
    std::shared_ptr<FeedViews> m_feed;

    /// The cluster that the user has chosen for the current session.
    int m_cluster = 0;
    base::WallTime m_sessionStart;
    /// The chosen cluster by the name of each local node.
    std::map<std::string, int> m_localNodes;
    /// By payload.
    std::map<std::string, Choice> m_choices;
    /// The addresses in the table at the last send. Empty if the local node was a member.
    Values m_observedAddresses;
    /// The running nodes that the current session has shown as alive.
    QSet<QString> m_seenAlive;
    /// By the location of the history.
    std::map<std::string, std::map<base::WallTime, Snapshot>> m_snapshots;
    QStringList m_steps;
    QStringList m_errors;
};

}  // namespace swimscope::gui::test::agreement

class ViewAgreementTest : public QObject {
    Q_OBJECT

    static constexpr int kDefaultSeedCount = 12;

    swimscope::gui::test::agreement::Coverage m_coverage;
    int m_runCount = 0;

private Q_SLOTS:
    void viewsAgree_data() {
        const int first = qEnvironmentVariableIntValue("SWIMSCOPE_SEED");
        int count = qEnvironmentVariableIntValue("SWIMSCOPE_SEED_COUNT");
        const bool isDefaultRun = first == 0 && count == 0;
        if (count == 0) {
            count = first > 0 ? 1 : kDefaultSeedCount;
        }
        QTest::addColumn<int>("seed");
        for (int i = 0; i < count; ++i) {
            const int seed = std::max(first, 1) + i;
            QTest::addRow("SWIMSCOPE_SEED=%d", seed) << seed;
        }
        if (isDefaultRun) {
            QTest::addRow("SWIMSCOPE_SEED=28, a restored node in another cluster") << 28;
            QTest::addRow("SWIMSCOPE_SEED=82, a join through a reused address") << 82;
            QTest::addRow("SWIMSCOPE_SEED=88, a node that is dead when it is found") << 88;
            QTest::addRow("SWIMSCOPE_SEED=161, a failure during a switch to Observe") << 161;
            QTest::addRow("SWIMSCOPE_SEED=269, a send to an address from the history") << 269;
        }
    }

    void viewsAgree() {
        QFETCH(int, seed);
        swimscope::gui::test::agreement::AgreementRun run(static_cast<std::uint64_t>(seed),
                                                          m_coverage);
        ++m_runCount;
        const QString errors = run.run();
        if (!errors.isEmpty()) {
            qInfo().noquote() << "Steps:\n" + run.steps().join('\n') + "\nErrors:\n" + errors;
            QFAIL("Views disagree with each other or with the simulator");
        }
    }

    void leaderIsUnknownOnTheMinoritySide_data() {
        QTest::addColumn<bool>("isLeaderInMinority");
        QTest::addColumn<int>("seed");
        for (int seed = 1; seed <= 3; ++seed) {
            QTest::addRow("with a follower, seed %d", seed) << false << seed;
            QTest::addRow("with the leader, seed %d", seed) << true << seed;
        }
    }

    void leaderIsUnknownOnTheMinoritySide() {
        using namespace swimscope::gui::test::agreement;
        QFETCH(bool, isLeaderInMinority);
        QFETCH(int, seed);
        LeaderRun run(static_cast<std::uint64_t>(seed));
        QCOMPARE(run.observe(6s), toText(run.site().leader()));

        const auto separatedAt = run.now();
        run.site().separate(isLeaderInMinority ? ConsulSite::kLeader : ConsulSite::kFollower);
        QCOMPARE(run.observe(60s), "unknown");
        QVERIFY(!run.site().leader().empty());
        QVERIFY(run.findEndOfFirstLeader() < separatedAt + ConsulSite::kElectionTime);
        const QStringList alerts = run.quorumAlerts();
        QCOMPARE(alerts.size(), 1);
        QVERIFY(alerts.front().startsWith("critical"));

        run.site().heal();
        QCOMPARE(run.observe(45s), toText(run.site().leader()));
        QVERIFY(!run.hasLeaderlessPeriod());
        QCOMPARE(run.quorumAlerts(), alerts);
        QCOMPARE(run.errors(), QString());
    }

    void leaderIsAbsentAfterMostServersHaveExited() {
        using namespace swimscope::gui::test::agreement;
        LeaderRun run(/*seed=*/1);
        run.site().killMajority();
        QCOMPARE(run.observe(45s), "none");
        QVERIFY(run.hasLeaderlessPeriod());
        QCOMPARE(run.errors(), QString());
    }

    /// Fails if a check has never had a value, because a reader no longer finds its text.
    void cleanupTestCase() {
        if (m_runCount >= kDefaultSeedCount) {
            QCOMPARE(m_coverage.keys(false).join("; "), QString());
        }
    }
};

SWIMSCOPE_GUI_TEST(ViewAgreementTest)
#include "view_agreement_test.moc"
