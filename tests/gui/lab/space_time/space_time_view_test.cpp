#include "gui/lab/space_time/space_time_view.h"

#include <QComboBox>
#include <QLabel>
#include <QListWidget>
#include <QPushButton>
#include <QSignalSpy>
#include <QToolButton>
#include <QtTest>

#include "gui/lab/space_time/space_time_chart.h"
#include "gui/models/lab/lab_model.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/traces.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::MessageStyle;
using swimscope::gui::SpaceTimeView;
using swimscope::gui::test::findUnnamedWidgets;
using swimscope::gui::test::instantFromSeconds;
using swimscope::gui::test::labFrame;
using swimscope::gui::test::suspicionAndRefutation;
namespace sim = swimscope::sim;

std::shared_ptr<sim::LabFrame> frameAtSecond(double now) {
    auto frame = labFrame(6);
    frame->now = instantFromSeconds(now);
    frame->end = instantFromSeconds(std::max(now, 4.0));
    return frame;
}

std::vector<sim::StartTrace> traceRequests(const QSignalSpy& requested) {
    std::vector<sim::StartTrace> requests;
    for (const auto& arguments : requested) {
        const auto command = arguments.at(0).value<sim::LabCommand>();
        if (const auto* request = std::get_if<sim::StartTrace>(&command)) {
            requests.push_back(*request);
        }
    }
    return requests;
}

class SpaceTimeViewTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void requestsTraceWhenShown() {
        LabModel model;
        model.setFrame(frameAtSecond(4));
        model.select({3});
        SpaceTimeView view(model);
        QSignalSpy requested(&model, &LabModel::commandRequested);
        QVERIFY(traceRequests(requested).empty());
        view.show();
        QTRY_VERIFY_WITH_TIMEOUT(!traceRequests(requested).empty(), 30000);
        const auto first = traceRequests(requested).front();
        QCOMPARE(first.subject, sim::HostId{3});
        QVERIFY(first.from < instantFromSeconds(4) && first.to > instantFromSeconds(4));
        view.hide();
        const auto last = requested.last().at(0).value<sim::LabCommand>();
        QVERIFY(std::holds_alternative<sim::StopTrace>(last));
    }

    void displaysTrace() {
        LabModel model;
        model.setFrame(frameAtSecond(4));
        model.select({3});
        SpaceTimeView view(model);
        view.resize(1100, 600);
        view.show();
        auto frame = frameAtSecond(4);
        frame->trace = suspicionAndRefutation();
        model.setFrame(frame);
        QCOMPARE(view.chart().traceLayout().lanes.size(), std::size_t{4});
        QCOMPARE(view.findChild<QComboBox*>("spaceTimeLanes")->itemText(0),
                 QStringLiteral("4 of 6 nodes"));
        QVERIFY(view.findChild<QListWidget*>("spaceTimeSteps")->count() >= 5);
        QVERIFY(view.findChild<QLabel*>("spaceTimeSummary")->text().contains("n-03"));
        QCOMPARE(findUnnamedWidgets(view), QStringList());
    }

    void throttlesRequestsWhileRunning() {
        LabModel model;
        model.setFrame(frameAtSecond(4));
        model.select({3});
        SpaceTimeView view(model);
        view.show();
        QSignalSpy requested(&model, &LabModel::commandRequested);
        for (int i = 1; i <= 20; ++i) {
            model.setFrame(frameAtSecond(4 + i * 0.05));
        }
        QVERIFY(traceRequests(requested).size() <= 1);
        QTRY_VERIFY_WITH_TIMEOUT(!traceRequests(requested).empty(), 30000);
    }

    void panningStopsFollowingUntilReset() {
        LabModel model;
        model.setFrame(frameAtSecond(10));
        model.select({3});
        SpaceTimeView view(model);
        view.show();
        QVERIFY(view.requester().isFollowingPlayhead());
        QTest::keyClick(&view.chart(), Qt::Key_Left);
        QVERIFY(!view.requester().isFollowingPlayhead());
        const auto from = view.chart().windowStart();
        model.setFrame(frameAtSecond(12));
        QCOMPARE(view.chart().windowStart(), from);
        QTest::mouseClick(view.findChild<QToolButton*>("spaceTimePresent"), Qt::LeftButton);
        QVERIFY(view.requester().isFollowingPlayhead());
    }

    void filterButtonHidesMessageKind() {
        LabModel model;
        model.setFrame(frameAtSecond(4));
        SpaceTimeView view(model);
        view.show();
        auto* gossip = view.findChild<QToolButton*>(
            QStringLiteral("spaceTimeKind%1").arg(static_cast<int>(MessageStyle::Gossip)));
        QTest::mouseClick(gossip, Qt::LeftButton);
        QVERIFY(view.chart().scene().hidden.contains(MessageStyle::Gossip));
        QVERIFY(!view.chart().scene().hidden.contains(MessageStyle::Ping));
    }

    void changingSubjectSelectsNode() {
        LabModel model;
        model.setFrame(frameAtSecond(4));
        SpaceTimeView view(model);
        view.show();
        QCOMPARE(view.requester().subject(), sim::HostId{1});
        auto* subjects = view.findChild<QComboBox*>("spaceTimeSubject");
        subjects->setCurrentIndex(4);
        Q_EMIT subjects->activated(4);
        QCOMPARE(model.currentHost(), sim::HostId{5});
        QCOMPARE(view.requester().subject(), sim::HostId{5});
    }

    void emptyStateOffersRunButton() {
        LabModel model;
        auto frame = labFrame(6);
        model.setFrame(frame);
        SpaceTimeView view(model);
        view.show();
        QSignalSpy requested(&model, &LabModel::commandRequested);
        auto* run = view.findChild<QPushButton*>("spaceTimeRun");
        QVERIFY(run->isVisible());
        QTest::mouseClick(run, Qt::LeftButton);
        const auto last = requested.last().at(0).value<sim::LabCommand>();
        QVERIFY(std::holds_alternative<sim::ResumePlayback>(last));
    }

    void liveLabRequestsNoTrace() {
        LabModel model;
        auto frame = frameAtSecond(4);
        frame->live = true;
        model.setFrame(frame);
        SpaceTimeView view(model);
        QSignalSpy requested(&model, &LabModel::commandRequested);
        view.show();
        QVERIFY(view.findChild<QLabel*>("spaceTimeEmpty")->isVisible());
        QVERIFY(!view.findChild<QPushButton*>("spaceTimeRun")->isVisible());
        QCOMPARE(requested.count(), 0);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(SpaceTimeViewTest)
#include "space_time_view_test.moc"
