#include "engine/monitor/recording/timeline/lane_layout.h"

#include "gui/models/timeline/timeline_text.h"
#include "tests/gui/support/summary_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class LaneLayoutTest : public QObject {
    Q_OBJECT

    using State = swimscope::diagnosis::MemberState;

    swimscope::recording::LaneOptions m_options;

    QString labels(const SummaryBuilder& builder) const {
        QStringList result;
        for (const swimscope::recording::LaneRow& row : layOutLanes(builder.build(), m_options)) {
            result << TimelineText::rowLabel(row);
        }
        return result.join(", ");
    }
    static SummaryBuilder twoZones(int size) {
        return SummaryBuilder().nodes("a", size, {{"zone", "a"}}).nodes("b", size, {{"zone", "b"}});
    }

private Q_SLOTS:
    void init() { m_options = {.range = SummaryBuilder().build().range, .capacity = 12}; }

    void sortsProblemsFirstAndThenByName() {
        SummaryBuilder builder;
        builder.node("n10").nodes("n", 5).state("n4", State::Dead, 50, 600);
        builder.state("n3", State::Disputed, 10, 20);
        builder.finding(swimscope::diagnosis::CauseCode::PacketLoss, "n5",
                        swimscope::diagnosis::Severity::Warning, 10, 20);
        QCOMPARE(labels(builder), "n4, n3, n5, n1, n2, n10");
        m_options.range.from = SummaryBuilder::at(30);
        QCOMPARE(labels(builder), "n4, n1, n2, n3, n5, n10");
        m_options.problemsFirst = false;
        QCOMPARE(labels(builder), "n1, n2, n3, n4, n5, n10");
    }

    void sortsActiveFindingsBeforePastProblems() {
        using swimscope::diagnosis::CauseCode;
        using swimscope::diagnosis::Severity;
        SummaryBuilder builder;
        builder.nodes("n", 5).state("n3", State::Dead, 10, 20);
        builder.finding(CauseCode::UdpBlocked, "n2", Severity::Warning, 50, 60);
        builder.finding(CauseCode::UdpBlocked, "n4", Severity::Warning, 50, 600);
        builder.state("n5", State::Dead, 50, 600);
        builder.finding(CauseCode::Dead, "n5", Severity::Warning, 50, 600);
        QCOMPARE(labels(builder), "n5, n4, n3, n2, n1");
    }

    void beginsWithTheLeaderOfEachSite() {
        const auto at = SummaryBuilder::at;
        swimscope::recording::Summary summary = twoZones(5).build();
        summary.leaders = {{"dc1",
                            {{{at(0), at(100)}, "a1"},
                             {{at(100), at(110)}},
                             {{at(110), at(121)}, "", /*isOutage=*/true},
                             {{at(121), at(600)}}}}};
        m_options.groupTag = "zone";
        const auto rows = layOutLanes(summary, m_options);
        QVERIFY(std::ssize(rows) <= m_options.capacity);
        const QStringList lines = TimelineText::describeRow(rows.at(0)).split('\n');
        QCOMPARE(lines.size(), 4);
        QCOMPARE(lines[0], "Leader of dc1");
        QVERIFY(lines[1].startsWith("Leader unknown: "));
        QVERIFY(lines[2].startsWith("No leader: "));
        QVERIFY(lines[2].endsWith("(about 10 s)"));
        QVERIFY(lines[3].startsWith("a1: "));
    }

    void groupsByTag() {
        m_options.groupTag = "zone";
        QCOMPARE(labels(twoZones(2).node("x").state("b2", State::Dead, 50, 600)),
                 "zone=b (2), b2, b1, zone=a (2), a1, a2, No tag (1), x");
    }

    void collapsesHealthyNodesThatDoNotFit() {
        m_options.groupTag = "zone";
        const SummaryBuilder builder = twoZones(100).state("b7", State::Dead, 50, 600);
        QCOMPARE(labels(builder), "zone=b (100), b7, 99 healthy, zone=a (100)");
        const std::vector<swimscope::recording::LaneRow> rows =
            layOutLanes(builder.build(), m_options);
        m_options.expanded = {{rows[2].key, true}, {rows[3].key, true}};
        QCOMPARE(layOutLanes(builder.build(), m_options).size(), 203U);
    }

    void keepsOtherGroupsVisibleDuringAMassFailure() {
        m_options.groupTag = "zone";
        m_options.capacity = 8;
        SummaryBuilder builder = twoZones(100).state("b7", State::Suspect, 50, 60);
        for (int i = 1; i <= 100; ++i) {
            builder.state("a" + std::to_string(i), State::Disputed, 50, 60);
        }
        QCOMPARE(labels(builder),
                 "zone=a (100), a1, a2, a3, 97 more, zone=b (100), b7, 99 healthy");
    }

    void showsProportionsOfCollapsedNodes() {
        m_options.groupTag = "zone";
        m_options.expanded = {{"group zone=a", false}};
        SummaryBuilder builder = twoZones(2).state("a1", State::Suspect, 10, 30);
        builder.state("a2", State::Dead, 20, 40).gap(100, 200).suspicion("a2", "b1", 15);
        const swimscope::recording::LaneRow row = layOutLanes(builder.build(), m_options).front();
        const auto at = SummaryBuilder::at;
        const std::vector<swimscope::recording::StateShares> expected{
            {{at(0), at(10)}, {2}},        {{at(10), at(20)}, {1, 1}},
            {{at(20), at(30)}, {0, 1, 1}}, {{at(30), at(40)}, {1, 0, 1}},
            {{at(40), at(100)}, {2}},      {{at(200), at(600)}, {2}}};
        QVERIFY(row.shares == expected);
        const auto slices = sliceLane(swimscope::recording::StateShares{{}, {1640, 0, 22}});
        QVERIFY(slices.at(1).state == State::Dead && slices[1].height > 0.1 &&
                slices[1].height < 0.2);
        QVERIFY(row.suspicions == std::vector{at(15)});
    }

    void describesAStateOnceAcrossAGap() {
        const auto at = SummaryBuilder::at;
        const swimscope::recording::LaneRow row{.key = "node a",
                                                .name = "a",
                                                .intervals = {{{at(0), at(10)}, State::Alive},
                                                              {{at(10), at(64)}, State::Left},
                                                              {{at(100), at(200)}, State::Left}}};
        const QString description = TimelineText::describeRow(row);
        QCOMPARE(description.count("left:"), 1);
        QVERIFY2(description.contains("(at least 2 min 34 s)"), qPrintable(description));
    }

    void suggestsATagThatDividesTheCluster() {
        QCOMPARE(suggestGroupTag(twoZones(3).build()), "zone");
        QCOMPARE(suggestGroupTag(twoZones(1).build()), "");
        QCOMPARE(suggestGroupTag(SummaryBuilder().nodes("n", 6, {{"dc", "1"}}).build()), "");
    }
};

SWIMSCOPE_GUI_TEST(LaneLayoutTest)
#include "lane_layout_test.moc"
