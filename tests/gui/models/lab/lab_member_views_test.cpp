#include "gui/models/lab/lab_member_views.h"

#include <QElapsedTimer>
#include <QtTest>

#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabMemberViews;
using swimscope::gui::MemberViewsSnapshot;
using swimscope::gui::test::labFrame;
namespace sim = swimscope::sim;
namespace swim = swimscope::swim;
namespace poller = swimscope::poller;
namespace base = swimscope::base;
namespace wire = swimscope::wire;

using ReportedStates = std::vector<sim::LabReportedState>;

std::shared_ptr<const MemberViewsSnapshot> makeSnapshot(LabMemberViews& lab,
                                                        const sim::LabFrame& frame) {
    return lab.buildSnapshot(frame, std::chrono::system_clock::now());
}

/// Returns a frame in which the first `split` nodes and the remaining nodes report each other as
/// dead.
std::shared_ptr<sim::LabFrame> makePartitionedFrame(int nodes, int split) {
    auto frame = labFrame(nodes);
    ReportedStates states;
    for (int observer = 1; observer <= nodes; ++observer) {
        for (int subject = 1; subject <= nodes; ++subject) {
            if ((observer <= split) != (subject <= split)) {
                states.push_back({static_cast<sim::HostId>(observer),
                                  static_cast<sim::HostId>(subject), swim::State::Dead});
            }
        }
    }
    for (auto& node : frame->nodes) {
        node.stateCounts[static_cast<std::size_t>(swim::State::Dead)] = 1;
    }
    frame->reportedStates = std::make_shared<const ReportedStates>(std::move(states));
    return frame;
}

class LabMemberViewsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void runningNodesAreObservers() {
        auto frame = labFrame(5);
        frame->nodes[4].truth = sim::HostStatus::Killed;
        frame->nodes[3].truth = sim::HostStatus::NotStarted;
        frame->reportedStates = std::make_shared<const ReportedStates>(
            ReportedStates{{2, 5, swim::State::Suspect}, {1, 5, swim::State::Dead}});
        LabMemberViews lab;
        const auto snapshot = makeSnapshot(lab, *frame);
        QCOMPARE(snapshot->matrix().observers().size(), std::size_t{3});
        QCOMPARE(snapshot->matrix().members().size(), std::size_t{4});
        const auto dead = *snapshot->matrix().findMember("n-05");
        const auto by = [&](const char* name) {
            const auto& matrix = snapshot->matrix();
            return matrix.cell(dead, *matrix.findObserver(name)).state;
        };
        QVERIFY(by("n-01") == wire::NodeState::Dead);
        QVERIFY(by("n-02") == wire::NodeState::Suspect);
        QVERIFY(by("n-03") == wire::NodeState::Alive);
        QCOMPARE(snapshot->nodes, std::size_t{5});
        QVERIFY(!snapshot->isTruncated);
    }

    void externalNodeIsObserverOncePolled() {
        auto frame = labFrame(3);
        frame->now = base::Instant(std::chrono::seconds(10));
        frame->nodes[2].external = true;
        frame->externalNodes = std::make_shared<const sim::LabExternalNodes>();
        LabMemberViews lab;
        QCOMPARE(makeSnapshot(lab, *frame)->matrix().observers().size(), std::size_t{2});
        sim::LabExternalNodes externalNodes;
        externalNodes.lastPolled = {{3, base::Instant(std::chrono::seconds(8))}};
        externalNodes.reportedStates = {{3, 1, swim::State::Dead}};
        frame->externalNodes = std::make_shared<const sim::LabExternalNodes>(externalNodes);
        const auto snapshot = makeSnapshot(lab, *frame);
        const auto& matrix = snapshot->matrix();
        QCOMPARE(matrix.observers().size(), std::size_t{3});
        const auto external = *matrix.findObserver("n-03");
        QVERIFY(matrix.view(external)->receivedAt == base::Instant(std::chrono::seconds(8)));
        QVERIFY(matrix.view(*matrix.findObserver("n-01"))->receivedAt == frame->now);
        QVERIFY(matrix.cell(*matrix.findMember("n-01"), external).state == wire::NodeState::Dead);
        QVERIFY(matrix.cell(*matrix.findMember("n-02"), external).state == wire::NodeState::Alive);
    }

    void partitionYieldsTwoGroups() {
        LabMemberViews lab;
        const auto snapshot = makeSnapshot(lab, *makePartitionedFrame(12, 5));
        QCOMPARE(snapshot->groups.size(), std::size_t{2});
        QCOMPARE(snapshot->groups[0].columns + snapshot->groups[1].columns, 12);
        QCOMPARE(std::min(snapshot->groups[0].columns, snapshot->groups[1].columns), 5);
    }

    void killedObserverHasNoColumn() {
        LabMemberViews lab;
        auto frame = labFrame(4);
        QCOMPARE(makeSnapshot(lab, *frame)->matrix().observers().size(), std::size_t{4});
        auto later = labFrame(4);
        later->nodes[1].truth = sim::HostStatus::Killed;
        QCOMPARE(makeSnapshot(lab, *later)->matrix().observers().size(), std::size_t{3});
    }

    void reapedNodeIsUnlisted() {
        auto frame = labFrame(4);
        frame->reportedStates =
            std::make_shared<const ReportedStates>(ReportedStates{{1, 2, std::nullopt}});
        frame->nodes[1].verdict = {swimscope::diagnosis::Verdict::Alive, /*disputed=*/true};
        LabMemberViews lab;
        const auto snapshot = makeSnapshot(lab, *frame);
        const auto& matrix = snapshot->matrix();
        const auto row = *matrix.findMember("n-02");
        QVERIFY(!matrix.cell(row, *matrix.findObserver("n-01")).listed);
        QVERIFY(matrix.cell(row, *matrix.findObserver("n-03")).listed);
        QVERIFY(snapshot->views.members[row].nodeVerdict().disputed);
    }

    void largeLabShowsOnlyDisputedNodes() {
        auto frame = labFrame(3000);
        frame->reportedStates = std::make_shared<const ReportedStates>(
            ReportedStates{{2900, 17, swim::State::Suspect}, {2, 18, swim::State::Dead}});
        LabMemberViews lab;
        const auto snapshot = makeSnapshot(lab, *frame);
        QVERIFY(snapshot->isTruncated);
        QCOMPARE(snapshot->matrix().members().size(), std::size_t{2});
        QCOMPARE(snapshot->matrix().observers().size(), LabMemberViews::kMaxNodes);
        QVERIFY(snapshot->matrix().findObserver("n-2900").has_value());
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(LabMemberViewsTest)
#include "lab_member_views_test.moc"
