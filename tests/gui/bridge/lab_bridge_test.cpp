#include "gui/bridge/lab_bridge.h"

#include <QSignalSpy>
#include <QtTest>
#include <limits>

#include "gui/bridge/session_bridge.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::ConnectionSettings;
using swimscope::gui::EventLogModel;
using swimscope::gui::LabBridge;
using swimscope::gui::LabModel;
using swimscope::gui::LabRequest;
using swimscope::gui::MemberState;
using swimscope::gui::MessageLogModel;
using swimscope::gui::NodeRecord;
using swimscope::gui::NodeTableModel;
using swimscope::gui::SessionBridge;
namespace sim = swimscope::sim;
namespace swim = swimscope::swim;

/// Generous timeout that only a hang reaches.
constexpr int kLabTimeoutMs = 60000;

class LabBridgeTest : public QObject {
    Q_OBJECT

    std::unique_ptr<SessionBridge> m_bridge;

    QString startLab(LabRequest request) {
        ConnectionSettings settings;
        settings.lab = std::move(request);
        return m_bridge->start(settings);
    }
    LabModel& lab() { return m_bridge->lab(); }
    void startPausedLab(int nodes) {
        LabRequest request;
        request.nodes = nodes;
        request.running = false;
        QCOMPARE(startLab(request), QString());
        QTRY_COMPARE_WITH_TIMEOUT(lab().frame().nodes.size(), std::size_t(nodes), kLabTimeoutMs);
        QTRY_COMPARE_WITH_TIMEOUT(m_bridge->nodes().totalCount(), nodes, kLabTimeoutMs);
    }
    bool isAt(int second) {
        return lab().frame().now == swimscope::base::Instant{std::chrono::seconds(second)};
    }
    QVariant entry(int row, int column, int role = Qt::DisplayRole) {
        return m_bridge->events().index(row, column).data(role);
    }
    /// Waits until all queued events have been delivered. Waiting for the next rendered frame is
    /// not enough, because frames can overtake events. Instead, the function submits an invalid
    /// action and waits for its error, which is queued behind the events.
    void waitForEvents() {
        QSignalSpy refused(&lab(), &LabModel::requestFailed);
        lab().requestFault(sim::Kill{77});
        QTRY_COMPARE_WITH_TIMEOUT(refused.count(), 1, kLabTimeoutMs);
    }
    /// Advances one second at a time. The event queue coalesces status updates, so a longer step
    /// may skip a node state.
    void stepUntil(int lastSecond) {
        const auto now =
            std::chrono::duration_cast<std::chrono::seconds>(lab().frame().now.time_since_epoch());
        for (int second = static_cast<int>(now.count()) + 1; second <= lastSecond; ++second) {
            lab().requestCommand(sim::StepPlayback{sim::StepPlayback::Unit::ProbePeriod, 1});
            QTRY_VERIFY_WITH_TIMEOUT(isAt(second), kLabTimeoutMs);
            waitForEvents();
        }
    }
    /// Counts the event log rows with `kind` and `node`. An empty argument matches any value.
    int countEvents(const QString& kind, const QString& node) {
        int count = 0;
        for (int row = 0; row < m_bridge->events().rowCount(); ++row) {
            count += (kind.isEmpty() || entry(row, EventLogModel::Kind).toString() == kind) &&
                             (node.isEmpty() || entry(row, EventLogModel::Node).toString() == node)
                         ? 1
                         : 0;
        }
        return count;
    }

private Q_SLOTS:
    void init() { m_bridge = std::make_unique<SessionBridge>(); }
    void cleanup() { m_bridge.reset(); }

    void showsARunningCluster() {
        LabRequest request;
        request.nodes = 12;
        QCOMPARE(startLab(request), QString());
        QTRY_COMPARE_WITH_TIMEOUT(lab().frame().nodes.size(), std::size_t(12), kLabTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(lab().frame().now > swimscope::base::Instant{}, kLabTimeoutMs);
        QTRY_COMPARE_WITH_TIMEOUT(m_bridge->nodes().countByState(MemberState::Alive), 12,
                                  kLabTimeoutMs);
    }

    void appliesActionsAndReportsFailures() {
        LabRequest request;
        request.nodes = 5;
        request.running = false;
        QCOMPARE(startLab(request), QString());
        QTRY_VERIFY_WITH_TIMEOUT(lab().hasNodes(), kLabTimeoutMs);
        lab().requestFault(sim::Kill{3});
        QTRY_VERIFY_WITH_TIMEOUT(lab().node(3)->truth == sim::HostStatus::Killed, kLabTimeoutMs);
        QSignalSpy refused(&lab(), &LabModel::requestFailed);
        lab().requestFault(sim::Kill{77});
        QTRY_COMPARE_WITH_TIMEOUT(refused.count(), 1, kLabTimeoutMs);
    }

    void savesAndReloadsRun() {
        LabRequest request;
        request.nodes = 3;
        request.running = false;
        QCOMPARE(startLab(request), QString());
        QTRY_VERIFY_WITH_TIMEOUT(lab().hasNodes(), kLabTimeoutMs);
        QSignalSpy saved(&m_bridge->labBridge(), &LabBridge::saved);
        m_bridge->labBridge().save();
        QTRY_COMPARE_WITH_TIMEOUT(saved.count(), 1, kLabTimeoutMs);
        LabRequest again;
        again.savedRun = saved.at(0).at(0).toByteArray();
        QCOMPARE(startLab(again), QString());
        QTRY_COMPARE_WITH_TIMEOUT(lab().frame().nodes.size(), std::size_t(3), kLabTimeoutMs);
    }

    void partitionShowsTwoGroups() {
        LabRequest request;
        request.nodes = 10;
        QCOMPARE(startLab(request), QString());
        lab().requestCommand(sim::SetSpeed{20});
        const auto& views = m_bridge->memberViews();
        QTRY_COMPARE_WITH_TIMEOUT(views.columnCount(), 10, kLabTimeoutMs);
        QVERIFY(views.isFromLab());
        QVERIFY(views.snapshot().groups.empty());
        // The age of a member view is measured against the lab's simulated clock, so the reference
        // time must not follow the wall-clock time passed in.
        const qint64 present = views.referenceTime(std::numeric_limits<qint64>::max());
        QVERIFY(present < std::numeric_limits<qint64>::max());
        QVERIFY(views.snapshot().responseTime(0) <= present);
        lab().requestFault(sim::Partition{{{1, 2, 3, 4}}});
        QTRY_COMPARE_WITH_TIMEOUT(views.snapshot().groups.size(), std::size_t(2), kLabTimeoutMs);
        QCOMPARE(views.snapshot().groups[0].columns + views.snapshot().groups[1].columns, 10);
        QCOMPARE(std::min(views.snapshot().groups[0].columns, views.snapshot().groups[1].columns),
                 4);
    }

    void seekingBackRemovesLaterEvents() {
        startPausedLab(6);
        lab().requestCommand(sim::StepPlayback{sim::StepPlayback::Unit::ProbePeriod, 1});
        QTRY_VERIFY_WITH_TIMEOUT(isAt(1), kLabTimeoutMs);
        stepUntil(2);
        lab().requestFault(sim::Kill{3});
        stepUntil(40);
        QCOMPARE(countEvents("dead", "n-0003"), 1);
        const NodeRecord* record = m_bridge->nodes().record("n-0002");
        QVERIFY(record != nullptr && record->rtt.size() > 1);
        const int lines = countEvents({}, {});
        const std::size_t samples = record->rtt.size();
        const std::size_t spans = m_bridge->nodes().record("n-0003")->history.size();

        lab().requestCommand(sim::SeekTime{swimscope::base::Instant{std::chrono::seconds(1)}});
        QTRY_VERIFY_WITH_TIMEOUT(isAt(1) && countEvents("dead", "n-0003") == 0, kLabTimeoutMs);
        const qint64 now = m_bridge->nodes().referenceTime();
        for (int row = 0; row < m_bridge->events().rowCount(); ++row) {
            QVERIFY(entry(row, EventLogModel::Time, EventLogModel::TimeRole).toLongLong() <= now);
        }
        QCOMPARE(m_bridge->nodes().record("n-0003")->state(), MemberState::Alive);
        QCOMPARE(m_bridge->nodes().record("n-0003")->history.size(), std::size_t(1));
        for (const auto& sample : m_bridge->nodes().record("n-0002")->rtt) {
            QVERIFY(sample.at <= now);
        }

        stepUntil(40);
        // The replay produces the same events, plus one for the seek.
        QCOMPARE(countEvents("dead", "n-0003"), 1);
        QCOMPARE(countEvents({}, {}), lines + 1);
        QCOMPARE(m_bridge->nodes().record("n-0002")->rtt.size(), samples);
        QCOMPARE(m_bridge->nodes().record("n-0003")->history.size(), spans);
    }

    void undoRemovesAddedNode() {
        startPausedLab(4);
        lab().requestFault(sim::AddHost{});
        lab().requestCommand(sim::StepPlayback{sim::StepPlayback::Unit::ProbePeriod, 2});
        lab().requestCommand(sim::SetViewpoint{5});
        QTRY_COMPARE_WITH_TIMEOUT(m_bridge->status().nodeName(), QString("n-0005"), kLabTimeoutMs);
        lab().requestCommand(sim::UndoAction{});
        QTRY_COMPARE_WITH_TIMEOUT(lab().frame().nodes.size(), std::size_t(4), kLabTimeoutMs);
        QTRY_COMPARE_WITH_TIMEOUT(m_bridge->nodes().totalCount(), 4, kLabTimeoutMs);
        QVERIFY(m_bridge->nodes().record("n-0005") == nullptr);
        QCOMPARE(lab().frame().viewpoint, sim::kNoHost);
        QCOMPARE(m_bridge->status().nodeName(), QString());
    }

    void viewpointChangesLocalNode() {
        startPausedLab(5);
        lab().requestCommand(sim::StepPlayback{sim::StepPlayback::Unit::ProbePeriod, 12});
        const NodeTableModel& nodes = m_bridge->nodes();
        QTRY_VERIFY_WITH_TIMEOUT(
            nodes.record("n-0002") != nullptr && !nodes.record("n-0002")->rtt.empty(),
            kLabTimeoutMs);
        QVERIFY(nodes.record("n-0001")->isLocal);
        lab().requestCommand(sim::SetViewpoint{3});
        QTRY_VERIFY_WITH_TIMEOUT(nodes.record("n-0003")->isLocal, kLabTimeoutMs);
        QVERIFY(!nodes.record("n-0001")->isLocal);
        QVERIFY(nodes.record("n-0002")->rtt.empty());
        QCOMPARE(m_bridge->status().nodeName(), QString("n-0003"));
        lab().requestFault(sim::Kill{3});
        QTRY_COMPARE_WITH_TIMEOUT(nodes.totalCount(), 0, kLabTimeoutMs);
        lab().requestFault(sim::Restart{3, /*newAddress=*/false, {}});
        QTRY_VERIFY_WITH_TIMEOUT(nodes.record("n-0003") != nullptr, kLabTimeoutMs);
    }

    void globalViewpointNamesEventSources() {
        startPausedLab(6);
        lab().requestCommand(sim::SetViewpoint{sim::kNoHost});
        lab().requestFault(sim::Kill{4});
        lab().requestFault(
            sim::SendText{2, 5, swimscope::base::toBytes("hello"), /*reliable=*/true});
        lab().requestCommand(sim::StepPlayback{sim::StepPlayback::Unit::ProbePeriod, 15});
        // Each of the five remaining nodes reports the death, even though the lab is paused.
        QTRY_COMPARE_WITH_TIMEOUT(countEvents("dead", "n-0004"), 5, kLabTimeoutMs);
        QTRY_COMPARE_WITH_TIMEOUT(m_bridge->nodes().record("n-0004")->state(), MemberState::Dead,
                                  kLabTimeoutMs);
        QSet<QString> sources;
        for (int row = 0; row < m_bridge->events().rowCount(); ++row) {
            if (entry(row, EventLogModel::Kind).toString() == "dead") {
                sources << entry(row, EventLogModel::Source).toString().section(", ", 0, 0);
            }
        }
        QCOMPARE(sources.size(), 5);
        QCOMPARE(countEvents("resync", {}), 0);
        QCOMPARE(m_bridge->messages().rowCount(), 1);
        QCOMPARE(m_bridge->messages().index(0, MessageLogModel::Peer).data().toString(),
                 QStringLiteral("n-0002 → n-0005"));
        lab().requestCommand(sim::SeekTime{swimscope::base::Instant{}});
        QTRY_COMPARE_WITH_TIMEOUT(m_bridge->messages().rowCount(), 0, kLabTimeoutMs);
        QCOMPARE(m_bridge->messages().unreadCount(), 0);
    }

    void killedViewpointHasNoMembers() {
        startPausedLab(4);
        QCOMPARE(m_bridge->nodes().stoppedViewpointName(), QString());
        lab().requestFault(sim::Kill{1});
        QTRY_COMPARE_WITH_TIMEOUT(m_bridge->nodes().stoppedViewpointName(), QString("n-0001"),
                                  kLabTimeoutMs);
        lab().requestCommand(sim::SetViewpoint{2});
        QTRY_COMPARE_WITH_TIMEOUT(m_bridge->nodes().totalCount(), 4, kLabTimeoutMs);
        QCOMPARE(m_bridge->nodes().stoppedViewpointName(), QString());
    }

    void scriptErrorIncludesLineNumber() {
        LabRequest request;
        request.script = "nodes 5\nsing\n";
        QVERIFY(startLab(request).contains(QStringLiteral("line 2")));
        QVERIFY(!m_bridge->isRunning());
    }

    void keepsLastFrameAfterStop() {
        LabRequest request;
        request.nodes = 3;
        QCOMPARE(startLab(request), QString());
        QTRY_VERIFY_WITH_TIMEOUT(lab().hasNodes(), kLabTimeoutMs);
        QSignalSpy stopped(m_bridge.get(), &SessionBridge::stopped);
        m_bridge->stop();
        QTRY_COMPARE_WITH_TIMEOUT(stopped.count(), 1, kLabTimeoutMs);
        QVERIFY(lab().hasNodes() && lab().hasEnded() && !lab().frame().running);
        QCOMPARE(startLab(request), QString());
        QVERIFY(!lab().hasEnded());
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(LabBridgeTest)
#include "lab_bridge_test.moc"
