// Checks the colors and the size of the lab's picture.

#include <QPainter>

#include "gui/widgets/style/packet_color.h"
#include "gui/widgets/style/theme.h"
#include "tests/gui/lab/lab_fixture.h"
#include "tests/gui/support/test_program.h"

namespace swimscope::gui {
namespace {

using namespace std::chrono_literals;

class PictureTest : public QObject {
    Q_OBJECT

    /// A scene that is painted with n1 as its subject.
    struct Picture {
        explicit Picture(const lab::Scene& scene) : layout(lab::Canvas::Wide, scene.nodes.size()) {
            image.fill(theme().surface);
            QPainter painter(&image);
            painted = lab::buildPicture(layout, scene, {{lab::Display::Item::Messages}, {1}},
                                        makePictureOptions(scene.at));
            for (const lab::Shape& shape : painted.shapes) {
                if (!std::holds_alternative<lab::shape::Text>(shape)) {
                    paintShape(painter, shape);
                }
            }
        }
        QColor colorAt(lab::Point point) const { return image.pixelColor(toQt(point).toPoint()); }

        lab::SceneLayout layout;
        QImage image{toQt(layout.size()).toSize(), QImage::Format_RGB32};
        lab::Picture painted;
    };

private Q_SLOTS:
    void onlyTheCrashedNodeIsRed() {
        test::LabFixture fixture;
        for (const lab::HostId nodes : {5u, 16u, 100u}) {
            QCOMPARE(fixture.window.openFreeLab({nodes, {}}), QString());
            QVERIFY(fixture.act("Kill n1"));
            QVERIFY(fixture.runFor(25s));
            lab::Scene scene = fixture.view().scene();
            scene.focus.clear();
            const Picture picture(scene);
            QCOMPARE(picture.colorAt(picture.layout.position(1)), theme().deadTint);
            for (lab::HostId host = 2; host <= nodes; ++host) {
                QCOMPARE(picture.colorAt(picture.layout.position(host)), theme().aliveTint);
                const QColor glyph = picture.colorAt(picture.layout.placeGlyph(host).center());
                const bool isRed = glyph.red() > 2 * glyph.green();
                QVERIFY(!isRed);
            }
            QCOMPARE(
                fixture.labels().contains(QStringLiteral("dead in %1 of %1 lists").arg(nodes - 1)),
                nodes > 6);
        }
    }

    void captionFollowsAHeal() {
        test::LabFixture fixture;
        for (const base::Duration wait : {0s, 2s, 40s}) {
            QCOMPARE(fixture.window.openFreeLab({16, {}}), QString());
            QVERIFY(fixture.act("Kill n1"));
            QVERIFY(fixture.runFor(wait));
            fixture.click("labHeal");
            QVERIFY(fixture.text("labCaption").startsWith("All links work"));
        }
    }

    void onlyNodesWithTheBroadcastHaveACheckMark() {
        test::LabFixture fixture;
        for (const lab::HostId nodes : {5u, 16u}) {
            QCOMPARE(fixture.window.openFreeLab({nodes, {}}), QString());
            QVERIFY(fixture.playback().apply(sim::Pause{2}));
            fixture.clickItem(0);
            QVERIFY(fixture.act("Broadcast “hi 1” from n1"));
            QVERIFY(fixture.runFor(10s));
            const Picture picture(fixture.view().scene());
            for (lab::HostId host = 1; host <= nodes; ++host) {
                const lab::Point aboveCheck =
                    picture.layout.placeGlyph(host).center() - lab::Point{0, 6};
                QCOMPARE(picture.colorAt(aboveCheck) == packetColor(capture::PacketKind::User),
                         host != 2);
            }
        }
    }

    void packetHasTheColorOfItsLabeledContent() {
        lab::Scene scene;
        scene.nodes.resize(2);
        scene.focus = {1};
        lab::Packet& packet = scene.packets.emplace_back();
        packet.id = 1;
        packet.from = 1;
        packet.to = 2;
        const auto findColor = [&scene] {
            const Picture picture(scene);
            const lab::Rect label = picture.painted.packets.at(1).rect;
            return picture.colorAt({label.left + 12, label.top + 12});
        };
        packet.kind = lab::Packet::Kind::PingReq;
        QCOMPARE(findColor(), packetColor(capture::PacketKind::IndirectProbe));
        packet.kind = lab::Packet::Kind::Ping;
        packet.updates.push_back({2, swim::State::Dead});
        QCOMPARE(findColor(), packetColor(capture::PacketKind::Probe));
        packet.updates.push_back({1, swim::State::Suspect});
        QCOMPARE(findColor(), packetColor(capture::PacketKind::Suspect));
    }

    void usesTheHeightOfANarrowView() {
        for (const std::size_t nodes : {5u, 7u, 40u}) {
            lab::Scene scene;
            scene.nodes.resize(nodes);
            const auto measureNode = [&scene](const QSize& size) {
                SceneView view;
                view.showFrame({scene, {}, {}, {}});
                view.resize(size);
                view.grab();
                return view.itemRect(0).width();
            };
            QVERIFY(measureNode({500, 390}) > measureNode({500, 250}));
        }
    }
};

}  // namespace
}  // namespace swimscope::gui

using swimscope::gui::PictureTest;
SWIMSCOPE_GUI_TEST(PictureTest)
#include "picture_test.moc"
