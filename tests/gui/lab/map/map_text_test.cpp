#include "gui/lab/map/map_text.h"

#include <QtTest>

#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using std::chrono::milliseconds;
using swimscope::gui::LabModel;
using swimscope::gui::MapScene;
using swimscope::gui::MapText;
using swimscope::gui::test::labFrame;
namespace base = swimscope::base;
namespace sim = swimscope::sim;
namespace swim = swimscope::swim;

std::shared_ptr<sim::LabFrame> suspectFrame() {
    auto frame = labFrame(20);
    frame->now = base::Instant(milliseconds(12400));
    auto& node = frame->nodes[6];
    node.reportedState = swim::State::Suspect;
    node.truth = sim::HostStatus::Isolated;
    node.suspicion =
        sim::LabSuspicion{frame->now - milliseconds(500), frame->now + milliseconds(30700), 0, 3};
    return frame;
}

class MapTextTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale::c()); }

    void describesNode() {
        LabModel model;
        model.setFrame(suspectFrame());
        MapScene scene(model);
        scene.layout.arrangeRing(20, {600, 400}, 80);
        QCOMPARE(MapText::describeNode(scene, 6),
                 QStringLiteral("n-07, suspect, actual state: isolated, dead in 30.7 s"));
        QCOMPARE(MapText::describeNode(scene, 0), QStringLiteral("n-01, alive, viewpoint"));
        QCOMPARE(MapText::formatCountdown(scene, 6), QStringLiteral("dead in 30.7 s"));
        QVERIFY(MapText::nodeSubtitle(scene, 1).isEmpty());
    }

    void listsKeysOnlyIfSeveralExist() {
        LabModel model;
        auto frame = labFrame(3);
        for (auto& node : frame->nodes) {
            node.keys = {1, {1}};
        }
        model.setFrame(frame);
        MapScene scene(model);
        QCOMPARE(MapText::describeNode(scene, 1), QStringLiteral("n-02, alive"));
        auto next = std::make_shared<sim::LabFrame>(*frame);
        next->nodes[2].keys = {2, {1, 2}};
        model.setFrame(next);
        QCOMPARE(MapText::describeNode(scene, 1),
                 QStringLiteral("n-02, alive, key 1 is primary, no other keys installed"));
        QCOMPARE(MapText::describeNode(scene, 2),
                 QStringLiteral("n-03, alive, key 2 is primary, keys 1 and 2 installed"));
    }

    void killedNodeShowsTime() {
        LabModel model;
        auto frame = suspectFrame();
        frame->nodes[14].truth = sim::HostStatus::Killed;
        frame->marks =
            std::make_shared<const std::vector<sim::TimelineMark>>(std::vector<sim::TimelineMark>{
                {base::Instant(milliseconds(6400)), 0, sim::TimelineMarkKind::Killed, 15, 0},
                {base::Instant(milliseconds(20000)), 0, sim::TimelineMarkKind::Killed, 15, 0}});
        model.setFrame(frame);
        const MapScene scene(model);
        QCOMPARE(MapText::nodeSubtitle(scene, 14), QStringLiteral("killed at 6.4 s"));
    }

    void suspicionCountExcludesKilledNodes() {
        LabModel model;
        auto frame = suspectFrame();
        frame->nodes[14].truth = sim::HostStatus::Killed;
        std::vector<sim::LabReportedState> states;
        for (sim::HostId observer = 8; observer < 15; ++observer) {
            states.push_back({observer, 7, swim::State::Suspect});
        }
        frame->reportedStates = std::make_shared<const std::vector<sim::LabReportedState>>(states);
        model.setFrame(frame);
        MapScene scene(model);
        QVERIFY(MapText::counterCaptions(scene).isEmpty());
        model.select({7});
        scene.tally.update(model.frame(), 7);
        QCOMPARE(MapText::counterCaptions(scene).size(), 1);
        QCOMPARE(MapText::counterCaptions(scene)[0].count, QStringLiteral("7 of 18"));
    }

    void inspectedMessageShowsContent() {
        LabModel model;
        auto frame = suspectFrame();
        sim::LabMessage message;
        message.serial = 5;
        message.kind = sim::MessageKind::Ping;
        message.from = 1;
        message.to = 2;
        message.size = 37;
        model.setFrame(frame);
        MapScene scene(model);
        QVERIFY(
            MapText::describeMessage(scene, message).contains(QStringLiteral("n-01 \u2192 n-02")));
        auto opened = suspectFrame();
        sim::LabInspection inspection;
        inspection.serial = 5;
        inspection.parts.push_back(
            {base::verbatim("ping"), {{base::verbatim("seq"), base::verbatim("88")}}});
        opened->inspection = std::make_shared<const sim::LabInspection>(inspection);
        model.setFrame(opened);
        QVERIFY(MapText::describeMessage(scene, message).contains(QStringLiteral("ping: seq 88")));
    }

    void everyActualStateHasName() {
        for (int state = 0; state <= static_cast<int>(sim::HostStatus::Isolated); ++state) {
            QVERIFY(!MapText::actualStateName(static_cast<sim::HostStatus>(state)).isEmpty());
        }
    }

    void summaryCountsUnknownNodes() {
        auto frame = labFrame(20);
        frame->nodes[6].reportedState.reset();
        LabModel model;
        model.setFrame(frame);
        MapScene scene(model);
        scene.layout.arrangeRing(20, {600, 400}, 80);
        QVERIFY(MapText::summary(scene).contains(QStringLiteral("0 disputed, 1 unknown")));
    }

    void summarizesMap() {
        LabModel model;
        model.setFrame(suspectFrame());
        MapScene scene(model);
        scene.layout.arrangeRing(20, {600, 400}, 80);
        QVERIFY(
            MapText::summary(scene).startsWith(QStringLiteral("20 nodes: 19 alive, 1 suspect")));
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(MapTextTest)
#include "map_text_test.moc"
