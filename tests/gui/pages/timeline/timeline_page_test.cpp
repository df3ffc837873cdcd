#include "gui/pages/timeline/timeline_page.h"

#include <QComboBox>
#include <QPushButton>
#include <QSignalSpy>
#include <QToolButton>
#include <QTreeWidget>

#include "gui/models/common/engine_text.h"
#include "gui/models/timeline/timeline_text.h"
#include "gui/pages/timeline/timeline_view.h"
#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/painted_text.h"
#include "tests/gui/support/summary_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class TimelinePageTest : public QObject {
    Q_OBJECT

    using State = swimscope::diagnosis::MemberState;
    using Cause = swimscope::diagnosis::CauseCode;
    using Level = swimscope::diagnosis::Severity;
    static constexpr auto at = SummaryBuilder::at;

    std::unique_ptr<HistoryModel> m_history;
    std::unique_ptr<TimelinePage> m_page;

    TimelineView* timeline() { return &m_page->timeline(); }
    const TimelineScene& scene() { return timeline()->scene(); }
    QPoint position(int item, int second) {
        return QPointF(scene().scale.toX(at(second)), scene().itemRect(item).center().y())
            .toPoint();
    }
    QPoint lanePosition(const QString& node, int second) {
        return position(scene().findItem("node " + node), second);
    }
    template <typename Widget>
    Widget* find(const char* name) {
        return m_page->findChild<Widget*>(name);
    }

private Q_SLOTS:
    void init() {
        m_page.reset();
        m_history = std::make_unique<HistoryModel>();
        m_page = std::make_unique<TimelinePage>(*m_history);
        // The size of the page in a window of 1024x600.
        m_page->resize(976, 396);
        m_page->show();
        SummaryBuilder builder;
        builder.nodes("a", 4, {{"zone", "a"}}).nodes("b", 3, {{"zone", "b"}});
        builder.state("b1", State::Disputed, 60, 120).state("a2", State::Dead, 200, 600);
        builder.finding(Cause::Partition, "b1", Level::Critical, 60, 120)
            .finding(Cause::Dead, "a2", Level::Warning, 200, 600)
            .finding(Cause::Hung, "a3", Level::Warning, 300, 302);
        builder.change(swimscope::diagnosis::Change::Kind::Restarted, "b1", 250);
        builder.suspicion("a2", "a1", 190).rtt(0, 400, 900, 3400).gap(400, 500).load(*m_history);
        QCoreApplication::processEvents();
    }

    void showsAllIncidentsInASmallWindow() {
        QVERIFY(find<QWidget>("timelineSortBy")->isVisible());
        const auto* list = find<QTreeWidget>("timelineFindings");
        QCOMPARE(list->topLevelItemCount(), 3);
        QVERIFY(list->isVisible() && list->topLevelItem(0)->text(0).startsWith("[2] "));
        QVERIFY(list->topLevelItem(0)->text(1).startsWith("active, began at "));
        QCOMPARE(scene().maxScroll(), 0);
        QVERIFY(scene().axisArea.bottom() <= timeline()->height());
        const QImage image = grabImage(*timeline());
        QVERIFY(countPixels(image, theme().deadFill) > 500);
        QVERIFY(countPixels(image, theme().disputedFill) > 100);
    }

    void problemLanesDisplaceTheRttChart() {
        SummaryBuilder builder;
        builder.nodes("a", 4, {{"zone", "a"}}).nodes("b", 3, {{"zone", "b"}});
        const QStringList problems{"a1", "a2", "b1", "b2", "b3"};
        for (const QString& node : problems) {
            builder.state(node.toStdString(), State::Disputed, 60, 120);
        }
        builder.rtt(0, 400, 900, 3400).load(*m_history);
        const swimscope::recording::LaneOptions options{.range = {}, .groupTag = "zone"};
        const auto small = TimelineScene::create(*m_history, options, {976, 220});
        for (const QString& node : problems) {
            QVERIFY(small.findItem("node " + node) >= 0);
        }
        QCOMPARE(small.maxScroll(), 0);
        QVERIFY(small.rttArea.isEmpty());
        QVERIFY(!TimelineScene::create(*m_history, options, {976, 320}).rttArea.isEmpty());
    }

    void hidesMinorControlsInANarrowWindow() {
        // As a window, the page would take its minimum width from its layout.
        m_page->setMinimumWidth(1);
        m_page->resize(560, 396);
        QTRY_VERIFY(find<QWidget>("timelineSortBy")->isHidden());
        QVERIFY(find<QWidget>("timelineExport")->isVisible());
    }

    void explainsWhatIsUnderThePointer() {
        m_page->resize(976, 560);
        QTRY_VERIFY(!scene().rttArea.isEmpty());
        QVERIFY(scene().describePosition(lanePosition("b1", 250)).contains("restarted"));
        QVERIFY(scene().describePosition(position(0, 90)).startsWith("[1] Node b1 is down"));
        QVERIFY(scene().describePosition(lanePosition("a2", 300)).contains("dead: "));
        QVERIFY(scene().describePosition(lanePosition("a2", 190)).contains("a2 suspected by a1"));
        QVERIFY(scene().describePosition(lanePosition("a2", 450)).startsWith("Not observed"));
        QVERIFY(scene().describePosition(scene().rttArea.center()).contains("Slowest node: n1"));
    }

    void showsATimeOnlyWithTheTitleOfItsFinding() {
        SummaryBuilder builder;
        builder.nodes("a", 3);
        for (const int start : {100, 140, 180}) {
            builder.finding(Cause::Dead, "a2", Level::Warning, start, start + 15);
        }
        builder.load(*m_history);
        QCOMPARE(scene().incidents.bands.size(), 1u);
        const auto* list = find<QTreeWidget>("timelineFindings");
        QCOMPARE(list->topLevelItemCount(), 2);
        QCOMPARE(list->topLevelItem(0)->text(0), "[1] a2 down 3 times, about 15 s each");
        QCOMPARE(list->topLevelItem(0)->text(1), "");
        QCOMPARE(list->topLevelItem(1)->text(0), "Node a2 is down");
        QVERIFY(list->topLevelItem(1)->text(1).contains("lasted 15"));
    }

    void callsDeadConsulNodesDead() {
        SummaryBuilder builder;
        builder.nodes("a", 2, {{"role", "node"}, {"dc", "dc1"}, {"id", "1"}});
        builder.state("a2", State::Dead, 200, 600).load(*m_history);
        const auto consul = TimelineScene::create(*m_history, {}, {976, 320});
        QVERIFY(consul.describeItem(consul.findItem("node a2")).contains("dead: "));
    }

    void clickingABandOpensTheFinding() {
        QSignalSpy activated(timeline(), &TimelineView::findingActivated);
        QTest::mouseClick(timeline(), Qt::LeftButton, {}, position(0, 90));
        QCOMPARE(activated.at(0).at(0).toString(), "id-b1");
        QVERIFY(!m_history->cursor());
    }

    void clickingALaneSelectsTheNodeAndSeeks() {
        QSignalSpy selected(timeline(), &TimelineView::nodeSelected);
        QSignalSpy activated(timeline(), &TimelineView::nodeActivated);
        QTest::mouseClick(timeline(), Qt::LeftButton, {}, lanePosition("a2", 300));
        QCOMPARE(selected.at(0).at(0).value<NodeName>(), "a2");
        QVERIFY(at(299) < m_history->cursor() && m_history->cursor() < at(301));
        QCOMPARE(activated.count(), 0);
        QTest::mouseClick(timeline(), Qt::LeftButton, {}, {40, lanePosition("a2", 0).y()});
        QCOMPARE(activated.at(0).at(0).value<NodeName>(), "a2");
    }

    void worksByKeyboard() {
        QSignalSpy finding(timeline(), &TimelineView::findingActivated);
        QSignalSpy node(timeline(), &TimelineView::nodeActivated);
        QTest::keyClick(timeline(), Qt::Key_Home);
        QTest::keyClick(timeline(), Qt::Key_Return);
        QCOMPARE(finding.count(), 1);
        for (int i = 0; i < 4; ++i) {
            QTest::keyClick(timeline(), Qt::Key_Down);
        }
        QTest::keyClick(timeline(), Qt::Key_Left);
        QTest::keyClick(timeline(), Qt::Key_Left);
        QTest::keyClick(timeline(), Qt::Key_Left);
        QCOMPARE(m_history->cursor(), at(190));
        QTest::keyClick(timeline(), Qt::Key_Right);
        QCOMPARE(m_history->cursor(), at(200));
        QTest::keyClick(timeline(), Qt::Key_Return);
        QCOMPARE(node.at(0).at(0).value<NodeName>(), "a2");
        QTest::keyClick(timeline(), Qt::Key_Up);
        QTest::keyClick(timeline(), Qt::Key_Space);
        QCOMPARE(scene().findItem("node a2"), -1);
    }

    void zoomsPansAndReturnsToAPreset() {
        SummaryBuilder().nodes("a", 2).load(*m_history);
        auto* fit = find<QToolButton>("timelineRange0");
        QVERIFY(fit->isChecked());
        QTest::keyClick(timeline(), Qt::Key_Plus);
        QCOMPARE(scene().scale.range.from, at(200));
        QVERIFY(!fit->isChecked());
        QTest::keyClick(timeline(), Qt::Key_Left, Qt::ShiftModifier);
        QCOMPARE(scene().scale.range.from, at(120));
        const QPoint target = lanePosition("a2", 400);
        QTest::mousePress(timeline(), Qt::LeftButton, {}, lanePosition("a2", 300));
        QTest::mouseMove(timeline(), target);
        // Another button does not end the drag.
        QTest::mouseClick(timeline(), Qt::RightButton, {}, target);
        QCOMPARE(scene().scale.range.from, at(120));
        QTest::mouseRelease(timeline(), Qt::LeftButton, {}, target);
        QVERIFY(std::chrono::abs(scene().scale.range.from - at(300)) < std::chrono::seconds(2));
        QVERIFY(std::chrono::abs(scene().scale.range.until - at(400)) < std::chrono::seconds(2));
        QVERIFY(!m_history->cursor());
        find<QToolButton>("timelineRange1")->click();
        QCOMPARE(scene().scale.range.from, at(300));
    }

    void groupsByTheSelectedTag() {
        auto* groupBy = find<QComboBox>("timelineGroupBy");
        QCOMPARE(groupBy->currentText(), "Group by: zone");
        QVERIFY(scene().findItem("group zone=a") >= 0);
        QTest::keyClick(groupBy, Qt::Key_Up);
        QCOMPARE(scene().rows.size(), 7U);
    }

    void forwardsTheReportButton() {
        QSignalSpy report(m_page.get(), &TimelinePage::reportRequested);
        find<QPushButton>("timelineExport")->click();
        QCOMPARE(report.count(), 1);
    }

    void handlesInputWithoutARecording() {
        m_history->clear();
        QVERIFY(!find<QPushButton>("timelineExport")->isEnabled());
        for (const Qt::Key key : {Qt::Key_Down, Qt::Key_Left, Qt::Key_Plus, Qt::Key_Return}) {
            QTest::keyClick(timeline(), key);
        }
        QTest::mouseClick(timeline(), Qt::LeftButton);
        QVERIFY(!grabImage(*m_page).isNull());
        QVERIFY(!m_history->cursor());
    }

    void describesItemsForScreenReaders() {
        QCOMPARE(findUnnamedWidgets(*m_page).join('\n'), QString());
        const QAccessibleInterface* list = QAccessible::queryAccessibleInterface(timeline());
        QCOMPARE(list->childCount(), scene().itemCount());
        QVERIFY(list->child(scene().findItem("node a2"))->text(QAccessible::Name).contains("dead"));
    }

    void wrapsTheLegendInANarrowWindow() {
        const TimelineScene narrow = TimelineScene::create(*m_history, {}, {500, 400});
        QVERIFY(narrow.legend.size() >= 7);
        for (const auto& [label, box] : narrow.legend) {
            QVERIFY2(box.right() <= 500, qPrintable(label));
            QVERIFY2(box.bottom() <= narrow.legendArea.height(), qPrintable(label));
        }
    }

    void titlesEachBandAndFillsOnlyActiveOnes() {
        const QImage image = grabImage(*timeline());
        const QList<PaintedText> texts = paintedTexts(*timeline());
        // The third band is too short for its title.
        for (const int item : {1, 2}) {
            const auto& span = *scene().band(item)->incident.lead;
            const QRect box = scene().itemRect(item).toRect();
            QCOMPARE(countPixels(image.copy(box), theme().leftTint) > 0, span.isResolved);
            QVERIFY(std::ranges::any_of(texts, [&](const PaintedText& painted) {
                return painted.text.contains(translateCapitalized(span.finding.text));
            }));
        }
    }
};

SWIMSCOPE_GUI_TEST(TimelinePageTest)
#include "timeline_page_test.moc"
