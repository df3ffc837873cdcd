#include "gui/lab/map/map_scene.h"

#include <QtTest>

#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::MapScene;
using swimscope::gui::NodeStyle;
using swimscope::gui::SuspicionTally;
using swimscope::gui::test::labFrame;
namespace sim = swimscope::sim;
namespace swim = swimscope::swim;

class MapSceneTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void stylesFollowReportedOrActualState() {
        LabModel model;
        auto frame = labFrame(4);
        frame->nodes[1].reportedState = swim::State::Suspect;
        frame->nodes[2].reportedState.reset();
        frame->nodes[3].truth = sim::HostStatus::Killed;
        model.setFrame(frame);
        MapScene scene(model);
        scene.layout.arrangeRing(4, {600, 400}, 80);
        QCOMPARE(scene.nodeStyle(0).shape, NodeStyle::Shape::Alive);
        QCOMPARE(scene.nodeStyle(1).shape, NodeStyle::Shape::Suspect);
        QCOMPARE(scene.nodeStyle(2).shape, NodeStyle::Shape::Unknown);
        QCOMPARE(scene.nodeStyle(3).shape, NodeStyle::Shape::Alive);
        QCOMPARE(scene.nodeStyle(3).mark, NodeStyle::Mark::Gone);
        scene.showActualState = true;
        QCOMPARE(scene.nodeStyle(1).shape, NodeStyle::Shape::Alive);
        QCOMPARE(scene.nodeStyle(3).shape, NodeStyle::Shape::Dead);
        QCOMPARE(scene.nodeStyle(3).mark, NodeStyle::Mark::None);
    }

    void distinctStylesHaveDistinctKeys() {
        NodeStyle one;
        NodeStyle other;
        other.suspicionDot = NodeStyle::SuspicionDot::Dead;
        QVERIFY(one.key() != other.key());
        other = one;
        other.selected = true;
        QVERIFY(one.key() != other.key());
        QCOMPARE(one.key(), NodeStyle().key());
    }

    void tallyCountsSuspectAndDeadReports() {
        auto frame = labFrame(5);
        frame->reportedStates = std::make_shared<const std::vector<sim::LabReportedState>>(
            std::vector<sim::LabReportedState>{{1, 3, swim::State::Suspect},
                                               {2, 3, swim::State::Dead},
                                               {2, 4, swim::State::Suspect}});
        SuspicionTally tally;
        tally.update(*frame, 3);
        QCOMPARE(tally.suspectCount(), 1);
        QCOMPARE(tally.deadCount(), 1);
        QCOMPARE(tally.dotAt(0), NodeStyle::SuspicionDot::Suspect);
        QCOMPARE(tally.dotAt(1), NodeStyle::SuspicionDot::Dead);
        QCOMPARE(tally.dotAt(2), NodeStyle::SuspicionDot::None);
        tally.update(*frame, sim::kNoHost);
        QCOMPARE(tally.dotAt(1), NodeStyle::SuspicionDot::None);
    }

    void suspicionIsVisibleUntilDeadline() {
        LabModel model;
        auto frame = labFrame(2);
        frame->now = swimscope::base::Instant(std::chrono::seconds(10));
        frame->nodes[1].reportedState = swim::State::Suspect;
        frame->nodes[1].suspicion = sim::LabSuspicion{frame->now - std::chrono::seconds(1),
                                                      frame->now + std::chrono::seconds(1), 0, 3};
        model.setFrame(frame);
        MapScene scene(model);
        QVERIFY(swimscope::gui::visibleSuspicion(scene, 1) != nullptr);
        QVERIFY(swimscope::gui::visibleSuspicion(scene, 0) == nullptr);
        auto later = labFrame(2);
        later->nodes = frame->nodes;
        later->now = frame->now + std::chrono::seconds(2);
        model.setFrame(later);
        QVERIFY(swimscope::gui::visibleSuspicion(scene, 1) == nullptr);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(MapSceneTest)
#include "map_scene_test.moc"
