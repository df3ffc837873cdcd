#include "gui/lab/runs/dissemination_view.h"

#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>
#include <QStackedWidget>
#include <QtTest>

#include "gui/models/lab/lab_model.h"
#include "gui/widgets/charts/time_series_chart.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/lab_disseminations.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

namespace sim = swimscope::sim;
namespace test = swimscope::gui::test;
using swimscope::gui::DisseminationView;
using swimscope::gui::LabModel;
using swimscope::gui::TimeSeriesChart;

std::shared_ptr<sim::LabFrame> disseminationFrame() {
    auto frame = test::labFrame(40);
    frame->now = test::labSecond(5.5);
    frame->dissemination = test::labDissemination();
    return frame;
}

QString viewLabelText(const DisseminationView& view, const char* label) {
    return view.findChild<QLabel*>(label)->text();
}

class DisseminationViewTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void broadcastStartsAtSelectedNode() {
        LabModel model;
        DisseminationView view(model);
        view.show();
        model.setFrame(test::labFrame(9));
        auto* start = view.findChild<QPushButton*>("broadcastStart");
        QVERIFY(start->text().endsWith(QStringLiteral("n-01")));
        model.select({4});
        QVERIFY(start->text().endsWith(QStringLiteral("n-04")));
        QSignalSpy requested(&model, &LabModel::commandRequested);
        QTest::mouseClick(start, Qt::LeftButton);
        const auto command = requested.at(0).at(0).value<sim::LabCommand>();
        QCOMPARE(std::get<sim::StartBroadcast>(command).host, sim::HostId(4));
    }

    void showsTrackedUpdate() {
        LabModel model;
        DisseminationView view(model);
        view.resize(800, 600);
        view.show();
        QCOMPARE(view.findChild<QStackedWidget*>("disseminationStack")->currentIndex(), 0);
        model.setFrame(disseminationFrame());
        QCOMPARE(view.findChild<QStackedWidget*>("disseminationStack")->currentIndex(), 1);
        QCOMPARE(viewLabelText(view, "disseminationTitle"),
                 QStringLiteral("Broadcast from n-03: hello"));
        QCOMPARE(viewLabelText(view, "disseminationFigure1-1"), QStringLiteral("0.38 s"));
        QCOMPARE(viewLabelText(view, "disseminationFigure1-2"), QStringLiteral("0.24 s"));
        QCOMPARE(view.findChild<TimeSeriesChart*>("disseminationChart")->accessibleValue(),
                 QStringLiteral("Measured: 100%, Predicted: 100%"));
        QVERIFY(viewLabelText(view, "broadcastNote").isEmpty());
    }

    void showsHintWhilePaused() {
        LabModel model;
        DisseminationView view(model);
        view.show();
        auto frame = disseminationFrame();
        auto dissemination = test::labDissemination();
        dissemination->finished = false;
        dissemination->informed = 1;
        frame->dissemination = dissemination;
        model.setFrame(frame);
        QVERIFY(viewLabelText(view, "broadcastNote").contains(QStringLiteral("is stopped")));
    }

    void liveLabDisablesBroadcastWithReason() {
        LabModel model;
        DisseminationView view(model);
        view.show();
        auto frame = test::labFrame(4);
        frame->live = true;
        model.setFrame(frame);
        QVERIFY(!view.findChild<QPushButton*>("broadcastStart")->isEnabled());
        QVERIFY(viewLabelText(view, "broadcastNote").contains(QStringLiteral("simulation")));
    }

    void allControlsHaveAccessibleNames() {
        LabModel model;
        DisseminationView view(model);
        view.show();
        model.setFrame(disseminationFrame());
        QCOMPARE(test::findUnnamedWidgets(view), QStringList());
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(DisseminationViewTest)
#include "dissemination_view_test.moc"
