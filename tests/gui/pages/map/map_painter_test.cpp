#include "gui/pages/map/map_painter.h"

#include "gui/pages/map/map_view.h"
#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/painted_text.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

/// Set SWIMSCOPE_MAP_PICTURES to a directory to keep the pictures.
class MapPainterTest : public QObject {
    Q_OBJECT

    using Form = MapLayout::Form;
    static constexpr QSize kPane{520, 285};
    static constexpr QSize kMaximized{1100, 520};

    /// Returns the local node and `count` - 1 peers. `variant` is "zones", "long", "partition",
    /// "flat" or "racks".
    static MapScene makeScene(int count, const QString& variant, const QSize& size) {
        const QHash<QString, int> groupCounts{{"partition", 2}, {"flat", 1}, {"racks", 125}};
        const int groups = std::min(count - 1, groupCounts.value(variant, 3));
        const std::string prefix =
            variant == "long" ? "loki-ingester-production-7d9f8b6c5d-" : "web-";
        const QString zone = variant == "long" ? "northamerica-northeast-%1" : "us-east-%1";
        MapScene scene;
        scene.center = {QString::fromStdString(prefix + "0"), "local node"};
        MapSnapshot& map = scene.map;
        map.localNode = 0;
        for (int i = 0; i < groups; ++i) {
            map.groups << MapGroup{groups > 1 ? zone.arg(i + 1) : QString(), {}};
        }
        for (int i = 0; i < count; ++i) {
            map.nodes << MapNode{.name = NodeName(prefix + std::to_string(i)),
                                 .state = MemberState::Alive,
                                 .rttText = "12.4 ms"};
            if (i > 0) {
                map.groups[(i - 1) % groups].nodes << i;
            }
        }
        if (variant == "partition" && groups > 1) {
            map.partition = {2, 12, 12};
        }
        assignGroupColors(scene);
        scene.layout = layOutMap(map, makeMapMetrics(size, scene.center));
        return scene;
    }

    static void addFaults(MapScene& scene, const QSize& size) {
        QList<MapNode>& nodes = scene.map.nodes;
        for (int i = 2; i + 1 < nodes.size(); i += 97) {
            nodes[i] = {.name = nodes[i].name,
                        .state = MemberState::Suspect,
                        .stateText = "suspect",
                        .losesPings = true,
                        .timer = MapTimer{std::chrono::seconds(19), 0.7}};
            nodes[i + 1] = {.name = nodes[i + 1].name,
                            .state = MemberState::Dead,
                            .findingSeverity = swimscope::diagnosis::Severity::Warning,
                            .stateText = "dead"};
            scene.map.brokenLinks = {{1, 5, true}};
        }
        scene.layout = layOutMap(scene.map, makeMapMetrics(size, scene.center));
    }

    static void savePicture(const MapScene& scene, const QSize& size) {
        const QString folder = qEnvironmentVariable("SWIMSCOPE_MAP_PICTURES");
        if (folder.isEmpty()) {
            return;
        }
        QImage image(size, QImage::Format_RGB32);
        image.fill(theme().surface);
        QPainter painter(&image);
        paintMap(painter, scene);
        QVERIFY(image.save(folder + '/' + QTest::currentDataTag() +
                           (theme().isDark ? "-dark.png" : ".png")));
    }

    static void checkLabels(const MapScene& scene, const QSize& size) {
        QWidget widget;
        widget.resize(size);
        swimscope::gui::test::TextCaptureDevice device(widget);
        QPainter painter(&device);
        paintMap(painter, scene);
        QVERIFY(!device.texts().isEmpty());
        for (const swimscope::gui::test::PaintedText& label : device.texts()) {
            const auto overlaps = [&label](const QRectF& rect) {
                return rect.intersects(label.bounds);
            };
            const QByteArray text = label.text.toUtf8();
            QVERIFY2(QRectF(widget.rect()).contains(label.bounds), text);
            QVERIFY2(std::ranges::count_if(device.texts(), overlaps,
                                           &swimscope::gui::test::PaintedText::bounds) == 1,
                     text);
            QVERIFY2(std::ranges::none_of(scene.layout.nodes, overlaps, &PlacedNode::body), text);
        }
    }

private Q_SLOTS:
    void omitsWhatLongNamesShare() {
        const auto shorten = [](const QString& names) {
            return shortenNodeNames(names.split(' ')).join(' ');
        };
        QCOMPARE(shorten("prod-payments-worker-1.eu.lan prod-payments-worker-12.eu.lan"),
                 "…worker-1 …worker-12");
        QCOMPARE(shorten("ip-10-0-1-5.ec2.internal ip-10-0-1-6.ec2.internal"),
                 "ip-10-0-1-5 ip-10-0-1-6");
        for (const char* names : {"eu-web-1 eu-web-2", "server.datacenter1 server.datacenter2",
                                  "the-only-node-of-the-cluster"}) {
            QCOMPARE(shorten(names), names);
        }
    }

    void hasNoOverlappingLabels_data() {
        QTest::addColumn<int>("count");
        QTest::addColumn<QString>("variant");
        QTest::addColumn<QSize>("size");
        for (const int count : {1, 6, 25, 200, 5000}) {
            for (const char* variant : {"zones", "long", "partition", "flat", "racks"}) {
                for (const QSize size : {QSize(340, 180), kPane, kMaximized}) {
                    QTest::addRow("%d-%d-%s", size.width(), count, variant)
                        << count << QString(variant) << size;
                }
            }
        }
    }

    void hasNoOverlappingLabels() {
        QFETCH(int, count);
        QFETCH(QString, variant);
        QFETCH(QSize, size);
        MapScene scene = makeScene(count, variant, size);
        addFaults(scene, size);
        for (const ThemeChoice choice : {ThemeChoice::Dark, ThemeChoice::Light}) {
            ThemeNotifier::instance().apply(choice);
            savePicture(scene, size);
            checkLabels(scene, size);
        }
    }

    void drawsASpreadWithoutACenter_data() {
        QTest::addColumn<int>("count");
        QTest::addColumn<QString>("variant");
        QTest::addColumn<QSize>("size");
        for (const int count : {3, 7, 12, 40, 500}) {
            for (const char* variant : {"zones", "partition", "flat"}) {
                for (const QSize size : {kPane, kMaximized}) {
                    QTest::addRow("spread-%d-%d-%s", size.width(), count, variant)
                        << count << QString(variant) << size;
                }
            }
        }
    }

    void drawsASpreadWithoutACenter() {
        QFETCH(int, count);
        QFETCH(QString, variant);
        QFETCH(QSize, size);
        MapScene scene = makeScene(count, variant, size);
        scene.map.hasCenter = false;
        scene.layout = layOutMap(scene.map, makeMapMetrics(size, scene.center));
        const auto name = [&scene](int node) { return scene.map.nodes[node].name.wireBytes(); };
        const auto render = [&] {
            return swimscope::gui::test::renderImage(
                size, theme().surface, [&scene](QPainter& painter) { paintMap(painter, scene); });
        };
        const QImage plain = render();
        swimscope::events::MessageRecord spread{.recipients = {{name(count - 1)}}};
        QStringList expected{"local node", "no copy seen"};
        for (int i = 1; i < count - 1; ++i) {
            spread.transmissions.push_back({std::chrono::milliseconds(40 * i), name(i / 3), name(i),
                                            /*isTcp=*/false, /*isFirstCopy=*/true});
            expected << QString("+%1 ms").arg(40 * i);
        }
        scene.message = std::make_shared<const swimscope::events::MessageRecord>(spread);
        savePicture(scene, size);
        checkLabels(scene, size);
        QVERIFY(render() != plain);
        if (scene.layout.form != Form::Ring) {
            QVERIFY(count > 7);
            return;
        }
        QVERIFY(scene.layout.center.isEmpty());
        QWidget widget;
        widget.resize(size);
        swimscope::gui::test::TextCaptureDevice device(widget);
        QPainter painter(&device);
        paintMap(painter, scene);
        for (const QString& text : expected) {
            QVERIFY2(std::ranges::count(device.texts(), text,
                                        &swimscope::gui::test::PaintedText::text) == 1,
                     qPrintable(text));
        }
    }

    void fitsTheRingOfTheDemoInASmallPane() {
        for (const char* variant : {"zones", "partition", "flat"}) {
            for (const QSize size : {QSize(384, 285), QSize(420, 240), QSize(520, 215)}) {
                MapScene scene = makeScene(7, variant, size);
                scene.map.hasCenter = false;
                QVERIFY2(
                    layOutMap(scene.map, makeMapMetrics(size, scene.center)).form == Form::Ring,
                    variant + QByteArray::number(size.width()));
            }
        }
    }

    void hidesOnlyThePacketLabelsThatWouldOverlap() {
        QWidget widget;
        widget.resize(kPane);
        swimscope::gui::test::TextCaptureDevice device(widget);
        QPainter painter(&device);
        std::vector<PacketSprite> sprites;
        for (const int y : {50, 55, 150}) {
            PacketSprite sprite({.label = QString::number(y)},
                                {QPointF(0, y), QPointF(100, y), QPointF(200, y)},
                                /*progress=*/0.5);
            sprite.avoidLabels(sprites);
            sprite.paint(painter);
            sprites.push_back(sprite);
        }
        QCOMPARE(device.texts().size(), 2);
        QCOMPARE(device.texts().front().text, "50");
        QCOMPARE(device.texts().back().text, "150");
    }

    void showsTheLocalNameInANarrowRing() {
        QWidget widget;
        widget.resize(384, 285);
        MapScene scene = makeScene(7, "zones", widget.size());
        scene.center.name = "swimscope-vm";
        scene.layout = layOutMap(scene.map, makeMapMetrics(widget.size(), scene.center));
        QVERIFY(scene.layout.form == Form::Ring);
        swimscope::gui::test::TextCaptureDevice device(widget);
        QPainter painter(&device);
        paintMap(painter, scene);
        QCOMPARE(std::ranges::count(device.texts(), scene.center.name,
                                    &swimscope::gui::test::PaintedText::text),
                 1);
    }

    void usesTheMostDetailedFormThatFits() {
        for (const char* variant : {"zones", "long", "partition", "flat"}) {
            QVERIFY2(makeScene(6, variant, kPane).layout.form == Form::Ring, variant);
            QVERIFY2(makeScene(25, variant, kMaximized).layout.form == Form::Ring, variant);
            QVERIFY2(makeScene(200, variant, kPane).layout.form == Form::Squares, variant);
            QVERIFY2(makeScene(5000, variant, kPane).layout.form == Form::Summary, variant);
        }
    }

    void keepsTheColorsWhenAGroupAppears() {
        MapScene scene = makeScene(7, "zones", kPane);
        const auto before = scene.groupColors;
        scene.map.groups.prepend({"drained", {}});
        assignGroupColors(scene);
        QVERIFY(!before.values().contains(scene.groupColors.take("drained")));
        QCOMPARE(scene.groupColors, before);
    }

    void showsNoReceiptOnADeadNode() {
        MapScene scene = makeScene(7, "zones", kPane);
        scene.map.nodes[1].state = MemberState::Dead;
        const auto render = [&scene] {
            return swimscope::gui::test::renderImage(
                kPane, theme().surface, [&scene](QPainter& painter) { paintMap(painter, scene); });
        };
        const QImage plain = render();
        const auto message = std::make_shared<swimscope::events::MessageRecord>();
        scene.message = message;
        message->recipients.push_back({scene.map.nodes[1].name.wireBytes()});
        QCOMPARE(render(), plain);
        message->recipients.push_back({scene.map.nodes[2].name.wireBytes()});
        QVERIFY(render() != plain);
    }

    void keepsThePlaceOfAFailedNode() {
        for (const int count : {6, 25, 200}) {
            MapScene scene = makeScene(count, "zones", kMaximized);
            const QList<PlacedNode> before = scene.layout.nodes;
            addFaults(scene, kMaximized);
            for (const PlacedNode& placed : before) {
                QCOMPARE(scene.layout.find(placed.node)->body, placed.body);
            }
        }
    }

    void accountsForEveryUnhealthyNodeInASummary() {
        MapScene scene = makeScene(5000, "racks", kPane);
        addFaults(scene, kPane);
        qsizetype shown = scene.layout.nodes.size();
        for (const PlacedGroup& group : scene.layout.groups) {
            shown += group.unlistedCount;
        }
        QCOMPARE(shown, std::ranges::count_if(scene.map.nodes, &MapNode::isUnhealthy));
    }

    void rendersAtTheResolutionOfAnExport() {
        struct PassiveMap final : MapView {
            QString describeNode(const NodeName&) const override { return {}; }
            void selectNode(const NodeName&, bool) override {}
        };
        PassiveMap view;
        view.resize(kPane);
        view.show();
        const MapScene scene = makeScene(5, "flat", kPane);
        view.setSnapshot(scene.map, scene.center);
        const QSize size = view.viewport()->size();
        QImage image(size * 2, QImage::Format_RGB32);
        image.setDevicePixelRatio(2);
        view.viewport()->render(&image);
        // An enlarged image would lose no detail at half the size.
        QVERIFY(image != image.scaled(size).scaled(image.size()));
    }
};

SWIMSCOPE_GUI_TEST(MapPainterTest)
#include "map_painter_test.moc"
