#include "gui/models/timeline/timeline_tiles.h"

#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/summary_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class TimelineTilesTest : public QObject {
    Q_OBJECT

    using Level = swimscope::diagnosis::Severity;

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }

    void namesTheOnlyDeadNode() {
        StatusBuilder builder;
        builder.recovered("a", {}).deadWithoutAddress("b").headline(
            swimscope::diagnosis::Health::Warning, {});
        const TimelineTile tile = TimelineTiles::nodes(*builder.build());
        QCOMPARE(tile.value, "3 / 4");
        QCOMPARE(tile.node, "b");
        QCOMPARE(tile.severity, Level::Warning);
        QCOMPARE(TimelineTiles::nodes(*builder.connectionLost({}).build()).detail,
                 "connection lost");
    }

    void countsRespondingNodesInATie() {
        using namespace swimscope;
        diagnosis::ClusterStatus status;
        for (const char* name : {"a", "b", "c", "d"}) {
            diagnosis::NodeEvaluation member;
            member.nodeVerdict = {.verdict = diagnosis::Verdict::Alive, .disputed = true};
            status.counts.add(member.nodeVerdict);
            status.members.append({wire::Identity::create({name}), std::move(member)});
        }
        const TimelineTile tile = TimelineTiles::nodes(status);
        QCOMPARE(tile.title, "Nodes responding");
        QCOMPARE(tile.value, "4 / 4");
        QCOMPARE(tile.detail, "4 disputed");
    }

    void showsServersOnlyIfTheProductHasThem() {
        swimscope::diagnosis::ClusterStatus status;
        auto& pool = status.pools.emplace_back();
        QVERIFY(!TimelineTiles::servers(status));
        pool.application = "Consul";
        pool.hasServers = true;
        pool.expectedServers = 3;
        pool.aliveServers = 2;
        QCOMPARE(TimelineTiles::servers(status)->value, "2 / 3");
        QCOMPARE(TimelineTiles::servers(status)->severity, Level::Info);
        status.headline.health = swimscope::diagnosis::Health::Critical;
        QCOMPARE(TimelineTiles::servers(status)->severity, Level::Critical);
    }

    void showsTheGroupsOfAPartition() {
        const TimelineTile tile = TimelineTiles::memberViews(
            *StatusBuilder().partitionGroups({{"a", "b"}, {"c"}}).build());
        QCOMPARE(tile.value, "2 groups");
        QCOMPARE(tile.detail, "2 + 1 nodes");
    }

    void showsTheRttAtTheCursor() {
        SummaryBuilder builder;
        QVERIFY(!TimelineTiles::rtt(builder.build(), SummaryBuilder::at(5)));
        builder.rtt(0, 10, 900, 3400, "slow").rtt(10, 20, 1000, 2000);
        QCOMPARE(TimelineTiles::rtt(builder.build(), SummaryBuilder::at(5))->value, "0.9 / 3.4 ms");
        QCOMPARE(TimelineTiles::rtt(builder.build(), SummaryBuilder::at(5))->node, "slow");
        QCOMPARE(TimelineTiles::rtt(builder.build(), SummaryBuilder::at(500))->detail,
                 "no samples");
    }
};

SWIMSCOPE_GUI_TEST(TimelineTilesTest)
#include "timeline_tiles_test.moc"
