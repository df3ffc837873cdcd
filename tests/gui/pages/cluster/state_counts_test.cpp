#include "gui/pages/cluster/state_counts.h"

#include "gui/models/nodes/node_table_model.h"
#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class StateCountsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void summarizesCounts() {
        NodeTableModel model;
        StateCounts counts(model);
        EventBuilder builder;
        model.apply(builder.joined("a").joined("b").joined("c").joined("d").take());
        model.apply(builder.suspected("b", "a").died("c").left("d").take());
        QCOMPARE(counts.summaryText(), QStringLiteral("1 alive, 1 suspect, 1 dead, 1 left"));
        QCOMPARE(counts.accessibleName(), counts.summaryText());
        QCOMPARE(counts.toolTip(), counts.summaryText());
    }

    void countsRemovedNodes() {
        NodeTableModel model;
        StateCounts counts(model);
        EventBuilder builder;
        model.apply(addPollRound(builder, {MemberViewBuilder("a").add("a").add("b")}).take());
        auto status = std::make_shared<diagnosis::ClusterStatus>(*builder.lastStatus);
        diagnosis::MemberHistory history;
        history.failedAt.emplace();
        diagnosis::NodeEvaluation removed;
        removed.nodeVerdict.verdict = diagnosis::Verdict::Left;
        removed.serfStatus = app_protocols::SerfStatus::Left;
        removed.history = history;
        status->members.edit(1) = {status->members[1].identity(), std::move(removed)};
        model.apply(builder.add(events::StatusEvaluated{status}).take());
        QCOMPARE(counts.summaryText(), QStringLiteral("1 alive, 1 left (1 after failure)"));
    }

    void showsStatesOnlyIfPresent() {
        namespace poller = swimscope::poller;
        NodeTableModel model;
        StateCounts counts(model);
        EventBuilder builder;
        model.apply(
            addPollRound(builder, {MemberViewBuilder("a").add("a").add("x"),
                                   MemberViewBuilder("b").add("a").add("x", wire::NodeState::Dead)})
                .take());
        QVERIFY2(counts.summaryText().contains("alive, 1 disputed"),
                 qPrintable(counts.summaryText()));
    }

    void graysOutWhenConnectionIsLost() {
        NodeTableModel model;
        StateCounts counts(model);
        counts.resize(600, 28);
        EventBuilder builder;
        model.apply(addPollRound(builder, {MemberViewBuilder("a").add("a")}).take());
        QVERIFY(countPixels(grabImage(counts), theme().aliveFill) > 10);
        auto lost = std::make_shared<diagnosis::ClusterStatus>(*builder.lastStatus);
        lost->connectionLostSince = builder.instant();
        model.apply(builder.add(events::StatusEvaluated{lost}).take());
        QCOMPARE(countPixels(grabImage(counts), theme().aliveFill), 0);
        QVERIFY2(counts.summaryText().contains("no response since "),
                 qPrintable(counts.summaryText()));
    }

    void countsEachNodeOnceInAPartition() {
        NodeTableModel model;
        StateCounts counts(model);
        EventBuilder builder;
        model.apply(
            addPollRound(builder, {MemberViewBuilder("a").add("a").add("b", wire::NodeState::Dead),
                                   MemberViewBuilder("b").add("b").add("a", wire::NodeState::Dead)})
                .take());
        QCOMPARE(counts.summaryText(), QStringLiteral("2 disputed"));
    }

    void omitsStateNamesWhenNarrow() {
        NodeTableModel model;
        StateCounts counts(model);
        QVERIFY(counts.minimumSizeHint().width() < counts.sizeHint().width());
        counts.resize(counts.minimumSizeHint());
        const QImage before = grabImage(counts);
        EventBuilder builder;
        model.apply(builder.joined("a").take());
        QVERIFY(grabImage(counts) != before);
    }
};

SWIMSCOPE_GUI_TEST(StateCountsTest)
#include "state_counts_test.moc"
