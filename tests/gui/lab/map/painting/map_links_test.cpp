#include "gui/lab/map/painting/map_links.h"

#include <QPainter>
#include <QtTest>

#include "gui/models/lab/lab_model.h"
#include "gui/widgets/style/theme.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::MapScene;
using swimscope::gui::theme;
using swimscope::gui::test::labFrame;
namespace sim = swimscope::sim;

class MapLinksTest : public QObject {
    Q_OBJECT

    using Paint = void (*)(QPainter&, const MapScene&);
    static QImage renderLinks(const sim::LabLinks& links, Paint paint) {
        LabModel model;
        auto frame = labFrame(6);
        frame->links = std::make_shared<const sim::LabLinks>(links);
        model.setFrame(frame);
        MapScene scene(model);
        scene.size = {400, 400};
        scene.layout.arrangeRing(6, {400, 400}, 60);
        QImage image(400, 400, QImage::Format_RGB32);
        image.fill(Qt::white);
        QPainter painter(&image);
        paint(painter, scene);
        painter.end();
        return image;
    }
    static QImage blank() { return renderLinks({}, swimscope::gui::paintCutLinks); }

private Q_SLOTS:
    void oneWayAndTwoWayCutsDiffer() {
        sim::LabLinks links;
        links.cuts = {{1, 3, false}};
        links.cutCount = 1;
        const QImage both = renderLinks(links, swimscope::gui::paintCutLinks);
        QVERIFY(both != blank());
        links.cuts[0].oneWay = true;
        QVERIFY(renderLinks(links, swimscope::gui::paintCutLinks) != both);
    }

    void manyCutsAndUnknownNodesAreNotDrawn() {
        sim::LabLinks links;
        links.cuts = {{1, 99, false}};
        links.cutCount = 1;
        QCOMPARE(renderLinks(links, swimscope::gui::paintCutLinks), blank());
        links.cuts = {{1, 2, false}};
        links.cutCount = 5000;
        QCOMPARE(renderLinks(links, swimscope::gui::paintCutLinks), blank());
    }

    void partitionGroupsHaveDistinctColors() {
        QCOMPARE(renderLinks({}, swimscope::gui::paintPartitionGroups), blank());
        sim::LabLinks links;
        links.groups = {1, 1, 1, 0, 0};
        const QImage two = renderLinks(links, swimscope::gui::paintPartitionGroups);
        QVERIFY(two != blank());
        links.groups = {1, 1, 1, 2, 0};
        QVERIFY(renderLinks(links, swimscope::gui::paintPartitionGroups) != two);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(MapLinksTest)
#include "map_links_test.moc"
