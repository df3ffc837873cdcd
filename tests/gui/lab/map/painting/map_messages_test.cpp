#include "gui/lab/map/painting/map_messages.h"

#include <QPainter>
#include <QtTest>
#include <cmath>

#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::MapScene;
using swimscope::gui::MapSprites;
using swimscope::gui::MessagePath;
using swimscope::gui::theme;
using swimscope::gui::VisibleFlight;
using swimscope::gui::test::countPixels;
using swimscope::gui::test::labFrame;
using swimscope::gui::test::renderImage;
namespace sim = swimscope::sim;

struct RingOfFour {
    LabModel model;
    MapScene scene{model};
    std::vector<VisibleFlight> flights;

    RingOfFour() {
        model.setFrame(labFrame(4));
        scene.layout.arrangeRing(4, {600, 500}, 80);
        scene.size = QSize(600, 500);
        sim::LabMessage message;
        message.serial = 9;
        message.kind = sim::MessageKind::Ack;
        message.from = 1;
        message.to = 3;
        flights.push_back({message, 0.5, 0});
    }
};

class MapMessagesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void chordStartsAtEdgeAndCurvesInward() {
        RingOfFour ring;
        const MessagePath chord = swimscope::gui::makeMessagePath(ring.scene, 0, 1);
        const QPointF middle = (ring.scene.position(0) + ring.scene.position(1)) / 2;
        const QPointF center = ring.scene.layout.center();
        const auto away = [&](const QPointF& pos) {
            return std::hypot(pos.x() - center.x(), pos.y() - center.y());
        };
        QVERIFY(away(chord.at(0.5)) < away(middle));
        const QPointF start = chord.at(0) - ring.scene.position(0);
        QVERIFY(std::hypot(start.x(), start.y()) >= ring.scene.radius());
    }

    void angleFollowsDirectionOfTravel() {
        RingOfFour ring;
        const MessagePath down = swimscope::gui::makeMessagePath(ring.scene, 0, 2);
        QVERIFY(std::abs(down.angleAt(0.5) - M_PI / 2) < 0.01);
    }

    void hitTestFindsFlight() {
        RingOfFour ring;
        const QPointF center = ring.scene.layout.center();
        const VisibleFlight* found =
            swimscope::gui::flightAt(ring.scene, ring.flights, center + QPointF(3, 3));
        QVERIFY(found != nullptr);
        QCOMPARE(found->message.serial, std::uint64_t(9));
        QVERIFY(swimscope::gui::flightAt(ring.scene, ring.flights, {5, 5}) == nullptr);
    }

    void messagesUseStyleColor() {
        RingOfFour ring;
        MapSprites sprites;
        sprites.prepare(10, 24, 1, /*round=*/true);
        const QImage image = renderImage({600, 500}, theme().surface, [&](QPainter& painter) {
            swimscope::gui::paintMessages(painter, ring.scene, sprites, ring.flights);
        });
        QVERIFY(countPixels(image, theme().series2) > 20);
    }

    void ignoresMessagesToUnknownHosts() {
        RingOfFour ring;
        ring.flights[0].message.to = sim::kFirstAttachedId;
        QVERIFY(swimscope::gui::flightAt(ring.scene, ring.flights, ring.scene.layout.center()) ==
                nullptr);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(MapMessagesTest)
#include "map_messages_test.moc"
