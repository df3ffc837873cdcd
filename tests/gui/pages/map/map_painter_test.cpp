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
    static constexpr QSize kSmall{760, 180};
    static constexpr QSize kPane{939, 310};
    static constexpr QSize kMaximized{1100, 520};

    /// Returns the local node and `count` - 1 peers. `variant` is "zones", "long", "partition",
    /// "flat" or "racks".
    static MapScene makeScene(int count, const QString& variant, const QSize& size) {
        const QHash<QString, int> groupCounts{{"partition", 2}, {"flat", 1}, {"racks", 125}};
        const int groups = std::min(count - 1, groupCounts.value(variant, 3));
        const std::string prefix =
            variant == "long" ? "loki-ingester-production-7d9f8b6c5d-" : "payment-service-";
        const QString zone = variant == "long" ? "northamerica-northeast-%1" : "us-east-%1";
        MapScene scene;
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
        scene.layout = layOutMap(map, makeMapMetrics(size, scene.host));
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
        scene.layout = layOutMap(scene.map, makeMapMetrics(size, scene.host));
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

    static QStringList listTexts(const MapScene& scene, const QSize& size) {
        QWidget widget;
        widget.resize(size);
        swimscope::gui::test::TextCaptureDevice device(widget);
        QPainter painter(&device);
        paintMap(painter, scene);
        QStringList texts;
        for (const swimscope::gui::test::PaintedText& label : device.texts()) {
            texts << label.text;
        }
        return texts;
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
    void elidesNamesBeforeOmittingThem() {
        for (const char* variant : {"zones", "long", "partition", "flat"}) {
            const QSize halfPane(kPane.width() / 2, kPane.height());
            const MapScene scene = makeScene(31, variant, halfPane);
            QCOMPARE(scene.layout.nodes.size(), 31);
            for (const PlacedNode& placed : scene.layout.nodes) {
                QVERIFY2(!placed.label.isEmpty(), variant);
            }
            checkLabels(scene, halfPane);
        }
    }

    void aDeadNodeIsTheMostProminent() {
        for (const QSize size : {kPane, kMaximized}) {
            MapScene scene = makeScene(30, "zones", size);
            addFaults(scene, size);
            const QImage image = swimscope::gui::test::renderImage(
                size, theme().surface, [&scene](QPainter& painter) { paintMap(painter, scene); });
            // Sums the contrast to the background.
            const auto measureInk = [&](int node) {
                const QRect label = scene.layout.find(node)->label.toRect() & image.rect();
                int ink = 0;
                for (int y = label.top(); y <= label.bottom(); ++y) {
                    for (int x = label.left(); x <= label.right(); ++x) {
                        ink += std::abs(qGray(image.pixel(x, y)) - qGray(theme().surface.rgb()));
                    }
                }
                return ink;
            };
            const int dead = 3;
            for (int node = dead + 1; node < 30; ++node) {
                QCOMPARE_GT(measureInk(dead), 2 * measureInk(node));
            }
        }
    }

    void aCrowdedRingIsNotThin() {
        const QSize besideTable(790, 620);
        const QRectF orbit = makeScene(31, "zones", besideTable).layout.orbit;
        QCOMPARE_GT(orbit.width(), orbit.height() * 2 / 3);
    }

    void hasNoOverlappingLabels_data() {
        QTest::addColumn<int>("count");
        QTest::addColumn<QString>("variant");
        QTest::addColumn<QSize>("size");
        for (const int count : {1, 7, 30, 500, 5000}) {
            for (const char* variant : {"zones", "long", "partition", "flat", "racks"}) {
                for (const QSize size : {QSize(340, 180), kSmall, kPane, kMaximized}) {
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

    void drawsASpread_data() {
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

    void drawsASpread() {
        QFETCH(int, count);
        QFETCH(QString, variant);
        QFETCH(QSize, size);
        MapScene scene = makeScene(count, variant, size);
        const auto name = [&scene](int node) { return scene.map.nodes[node].name.wireBytes(); };
        const auto render = [&] {
            return swimscope::gui::test::renderImage(
                size, theme().surface, [&scene](QPainter& painter) { paintMap(painter, scene); });
        };
        const QImage plain = render();
        swimscope::events::MessageRecord spread{.recipients = {{name(count - 1)}}};
        for (int i = 1; i < count - 1; ++i) {
            spread.transmissions.push_back({std::chrono::milliseconds(40 * i), name(i / 3), name(i),
                                            /*isTcp=*/false, /*isFirstCopy=*/true});
            using Evidence = swimscope::events::DeliveryEvidence;
            spread.recipients.push_back(
                {name(i), i % 3 == 0 ? Evidence::Acknowledged : Evidence::PacketSent});
        }
        scene.message = std::make_shared<const swimscope::events::MessageRecord>(spread);
        savePicture(scene, size);
        checkLabels(scene, size);
        QVERIFY(render() != plain);
        QCOMPARE(listTexts(scene, size).contains("First copy"), scene.layout.form == Form::Ring);
    }

    void showsSevenWholeNamesInASmallPane() {
        for (const char* variant : {"zones", "partition", "flat"}) {
            for (const QSize size : {kSmall, kPane, QSize(560, 400)}) {
                const MapScene scene = makeScene(7, variant, size);
                const QStringList texts = listTexts(scene, size);
                for (const MapNode& node : scene.map.nodes) {
                    QVERIFY2(texts.contains(node.label()),
                             variant + QByteArray::number(size.width()));
                }
            }
        }
    }

    void showsNoRttAcrossAPartition() {
        MapScene scene = makeScene(7, "partition", kPane);
        scene.map.groups[0].nodes.prepend(0);
        scene.layout = layOutMap(scene.map, makeMapMetrics(kPane, scene.host));
        QCOMPARE(listTexts(scene, kPane).count("12.4 ms"), 3);
    }

    void addsNoMarkForTheFindingOfADeadNode() {
        MapScene scene = makeScene(7, "zones", kPane);
        const auto render = [&scene](MemberState state, swimscope::diagnosis::Severity severity) {
            scene.map.nodes[1].state = state;
            scene.map.nodes[1].findingSeverity = severity;
            return swimscope::gui::test::renderImage(
                kPane, theme().surface, [&scene](QPainter& painter) { paintMap(painter, scene); });
        };
        using enum swimscope::diagnosis::Severity;
        QVERIFY(render(MemberState::Dead, Warning) == render(MemberState::Dead, Info));
        QVERIFY(render(MemberState::Alive, Warning) != render(MemberState::Alive, Info));
    }

    void showsThirtyNames() {
        const MapScene scene = makeScene(30, "zones", kPane);
        const QStringList texts = listTexts(scene, kPane);
        for (const MapNode& node : scene.map.nodes) {
            QVERIFY2(texts.contains(node.label()), qPrintable(node.label()));
        }
    }

    void hidesOnlyThePacketLabelsThatWouldOverlap() {
        QWidget widget;
        widget.resize(kPane);
        swimscope::gui::test::TextCaptureDevice device(widget);
        QPainter painter(&device);
        std::vector<PacketSprite> sprites;
        for (const int y : {50, 55, 150}) {
            PacketSprite sprite({.label = QString::number(y)}, {QPointF(0, y), QPointF(200, y)},
                                /*progress=*/0.5);
            sprite.avoidLabels(sprites);
            sprite.paint(painter);
            sprites.push_back(sprite);
        }
        QCOMPARE(device.texts().size(), 2);
        QCOMPARE(device.texts().front().text, "50");
        QCOMPARE(device.texts().back().text, "150");
    }

    void placesTheObservingHostBesideTheRing() {
        for (const QSize size : {kSmall, kPane}) {
            MapScene scene = makeScene(7, "flat", size);
            scene.map.localNode.reset();
            scene.map.groups[0].nodes << 0;
            scene.host = {"ssh bastion", "remote host"};
            scene.layout = layOutMap(scene.map, makeMapMetrics(size, scene.host));
            QVERIFY(scene.layout.host.value().label.right() < scene.layout.orbit.left());
            QVERIFY(listTexts(scene, size).contains("ssh bastion"));
            checkLabels(scene, size);
        }
    }

    void usesTheMostDetailedFormThatFits() {
        for (const char* variant : {"zones", "long", "partition", "flat"}) {
            QVERIFY2(makeScene(6, variant, kPane).layout.form == Form::Ring, variant);
            QVERIFY2(makeScene(25, variant, kMaximized).layout.form == Form::Ring, variant);
            QVERIFY2(makeScene(200, variant, kPane).layout.form == Form::Squares, variant);
            QVERIFY2(makeScene(5000, variant, kPane).layout.form == Form::Summary, variant);
        }
    }

    void showsEachReceiptTogetherWithEachState() {
        using Evidence = swimscope::events::DeliveryEvidence;
        const QList<std::pair<Evidence, QString>> legend{{Evidence::None, "Unknown"},
                                                         {Evidence::SendFailed, "Failed"},
                                                         {Evidence::PacketSent, "Sent"},
                                                         {Evidence::Acknowledged, "Confirmed"}};
        for (const int count : {7, 500}) {
            MapScene scene = makeScene(count, "zones", kPane);
            const auto message = std::make_shared<swimscope::events::MessageRecord>();
            scene.message = message;
            QList<QImage> seen;
            for (const auto& [evidence, text] : legend) {
                message->recipients = {{scene.map.nodes[1].name.wireBytes(), evidence}};
                QVERIFY(listTexts(scene, kPane).contains(text));
                for (const MemberState state :
                     {MemberState::Alive, MemberState::Suspect, MemberState::Dead}) {
                    scene.map.nodes[1].state = state;
                    const QImage image = swimscope::gui::test::renderImage(
                        kPane, theme().surface,
                        [&scene](QPainter& painter) { paintMap(painter, scene); });
                    const QImage body = image.copy(scene.layout.find(1)->body.toRect());
                    QVERIFY(!seen.contains(body));
                    seen << body;
                }
            }
        }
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
        qsizetype shown = std::ranges::count_if(
            scene.layout.nodes,
            [&scene](const PlacedNode& placed) { return placed.node != scene.map.localNode; });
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
        view.setSnapshot(scene.map, scene.host);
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
