#include "gui/pages/member_views/member_views_matrix.h"

#include <QElapsedTimer>

#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class MemberViewsMatrixTest : public QObject {
    Q_OBJECT

    MemberViewsModel m_model;
    EventBuilder m_builder;

    void applyViews(const std::vector<MemberViewBuilder>& tables) {
        addPollRound(m_builder, tables);
        m_model.apply(m_builder.take());
        m_model.startPendingBuild();
    }

private Q_SLOTS:
    void init() {
        m_model.clear();
        m_builder.after(1000).lastStatus = std::make_shared<const diagnosis::ClusterStatus>();
    }

    void drawsStatesAndPartitionGroups() {
        MemberViewsMatrix matrix(m_model);
        matrix.resize(600, 400);
        applyViews(
            {MemberViewBuilder("a").add("a").add("b"), MemberViewBuilder("b").add("a").add("b")});
        matrix.syncWithModel();
        const QImage baseline = grabImage(matrix);
        QCOMPARE(countPixels(baseline, theme().deadTint), 0);
        m_builder.after(1000);
        applyViews(partitionedCluster());
        matrix.syncWithModel();
        const QImage split = grabImage(matrix);
        QVERIFY(countPixels(split, theme().deadTint) > 100);
        QVERIFY(countPixels(split, theme().aliveFill) > 10);
    }

    void hasThreeDisplayModes() {
        MemberViewsMatrix matrix(m_model);
        matrix.resize(600, 400);
        applyViews(partitionedCluster());
        matrix.syncWithModel();
        const QImage states = grabImage(matrix);
        matrix.setMode(MemberViewsMatrix::Incarnation);
        const QImage incarnations = grabImage(matrix);
        matrix.setMode(MemberViewsMatrix::Metadata);
        const QImage metadata = grabImage(matrix);
        QVERIFY(states != incarnations);
        QVERIFY(incarnations != metadata);
    }

    void keepsSelectionWhenOrderChanges() {
        MemberViewsMatrix matrix(m_model);
        matrix.resize(600, 400);
        applyViews({MemberViewBuilder("a").add("a").add("b").add("c"),
                    MemberViewBuilder("b").add("a").add("b").add("c")});
        matrix.syncWithModel();
        matrix.selectCell(m_model.findCell("c", "a"));
        m_builder.after(1000);
        applyViews({MemberViewBuilder("a").add("a").add("b").add("c", wire::NodeState::Dead)});
        matrix.syncWithModel();
        QCOMPARE(matrix.selectedRow(), m_model.findRow("c"));
        QCOMPARE(matrix.selectedRow(), 0);
        QCOMPARE(
            matrix.accessibleDescription(),
            QStringLiteral(
                "c as reported by a: dead at incarnation 1\nChanged since the previous response"));
    }

    void handlesThousandsOfNodes() {
        constexpr int kNodes = 5000;
        constexpr int kObservers = 40;
        std::vector<MemberViewBuilder> tables;
        for (int i = 0; i < kObservers; ++i) {
            MemberViewBuilder table("node-" + std::to_string(i));
            for (int k = 0; k < kNodes; ++k) {
                table.add("node-" + std::to_string(k),
                          k % 97 == i ? wire::NodeState::Suspect : wire::NodeState::Alive);
            }
            tables.push_back(std::move(table));
        }
        QElapsedTimer timer;
        timer.start();
        applyViews(tables);
        const double taken = static_cast<double>(timer.nsecsElapsed()) / 1e6;
        MemberViewsMatrix matrix(m_model);
        matrix.resize(1280, 800);
        matrix.syncWithModel();
        grabImage(matrix);
        timer.restart();
        grabImage(matrix);
        qInfo("%d observers, %d nodes: updated in %.1f ms, painted in %.2f ms", kObservers, kNodes,
              taken, static_cast<double>(timer.nsecsElapsed()) / 1e6);
        QCOMPARE(m_model.rowCount(), kNodes);
    }
};

SWIMSCOPE_GUI_TEST(MemberViewsMatrixTest)
#include "member_views_matrix_test.moc"
