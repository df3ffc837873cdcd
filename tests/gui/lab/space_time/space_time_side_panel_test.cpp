#include "gui/lab/space_time/space_time_side_panel.h"

#include <QListWidget>
#include <QPushButton>
#include <QSignalSpy>
#include <QtTest>

#include "gui/lab/space_time/space_time_chart.h"
#include "gui/models/lab/lab_model.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/traces.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::SpaceTimeChart;
using swimscope::gui::SpaceTimeSidePanel;
using swimscope::gui::test::instantFromSeconds;
using swimscope::gui::test::labFrame;
using swimscope::gui::test::suspicionAndRefutation;
namespace sim = swimscope::sim;

class SpaceTimeSidePanelTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void listsStepsAndSeeksOnActivation() {
        LabModel model;
        model.setFrame(labFrame(6));
        SpaceTimeChart chart(model);
        SpaceTimeSidePanel side(model, chart);
        connect(&chart, &SpaceTimeChart::traceLayoutChanged, &side,
                &SpaceTimeSidePanel::onTraceLayoutChanged);
        side.show();
        chart.setTrace(suspicionAndRefutation());
        auto* list = side.findChild<QListWidget*>("spaceTimeSteps");
        QVERIFY(list->count() >= 5);
        // The node was cut off before the window began, so that event is not listed.
        for (int row = 0; row < list->count(); ++row) {
            QVERIFY(!list->item(row)->text().contains(QStringLiteral("isolated")));
        }
        int lost = -1;
        for (int row = 0; row < list->count(); ++row) {
            if (list->item(row)->text().contains(QStringLiteral("ping 88 (lost)"))) {
                lost = row;
            }
        }
        QVERIFY(lost >= 0);
        // Long rows are elided in the middle so that the trailing "lost" stays visible.
        QCOMPARE(list->textElideMode(), Qt::ElideMiddle);
        list->setCurrentRow(lost);
        QVERIFY(chart.scene().currentArrow >= 0);
        QSignalSpy requested(&model, &LabModel::commandRequested);
        Q_EMIT list->itemActivated(list->item(lost));
        QCOMPARE(requested.count(), 1);
        const auto command = requested.at(0).at(0).value<sim::LabCommand>();
        const auto* seek = std::get_if<sim::SeekTime>(&command);
        QVERIFY(seek != nullptr);
        QCOMPARE(seek->to, instantFromSeconds(1));
    }

    void offersJumpToLastSuspicion() {
        LabModel model;
        auto frame = labFrame(6);
        frame->marks =
            std::make_shared<const std::vector<sim::TimelineMark>>(std::vector<sim::TimelineMark>{
                {instantFromSeconds(40), 1, sim::TimelineMarkKind::Suspected, 3, 2}});
        model.setFrame(frame);
        SpaceTimeChart chart(model);
        SpaceTimeSidePanel side(model, chart);
        chart.setWindow(instantFromSeconds(0), std::chrono::seconds(5));
        chart.setTrace(suspicionAndRefutation());
        side.onTraceLayoutChanged();
        side.show();
        auto* button = side.findChild<QPushButton*>("spaceTimeToSuspicion");
        QVERIFY(button->isVisible());
        QVERIFY(side.lastSuspicionTime() == instantFromSeconds(40));
        QSignalSpy requested(&side, &SpaceTimeSidePanel::goToLastSuspicionRequested);
        QTest::mouseClick(button, Qt::LeftButton);
        QCOMPARE(requested.count(), 1);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(SpaceTimeSidePanelTest)
#include "space_time_side_panel_test.moc"
