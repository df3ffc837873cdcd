#include "gui/lab/timeline/time_requests.h"

#include <QSignalSpy>
#include <QtTest>

#include "gui/models/lab/lab_model.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::TimeRequests;
using swimscope::gui::test::labFrame;
namespace base = swimscope::base;
namespace sim = swimscope::sim;
using std::chrono::seconds;

template <typename Command>
Command timeRequest(const QSignalSpy& requested, int at) {
    return std::get<Command>(requested.at(at).at(0).value<sim::LabCommand>());
}

class TimeRequestsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void stepsBackBySelectedUnit() {
        LabModel model;
        auto frame = labFrame(3);
        frame->now = base::Instant(seconds(12));
        frame->steps = 40;
        model.setFrame(frame);
        QSignalSpy requested(&model, &LabModel::commandRequested);
        TimeRequests requests(model);
        requests.stepBack(TimeRequests::Unit::Event);
        requests.stepBack(TimeRequests::Unit::ProbePeriod);
        QCOMPARE(timeRequest<sim::SeekSteps>(requested, 0).steps, std::uint64_t(39));
        const auto to = timeRequest<sim::SeekTime>(requested, 1).to;
        QVERIFY(to == frame->now - frame->script->cluster.node.probeInterval);
    }

    void stepBackStopsAtStart() {
        LabModel model;
        model.setFrame(labFrame(3));
        QSignalSpy requested(&model, &LabModel::commandRequested);
        TimeRequests requests(model);
        requests.stepBack(TimeRequests::Unit::Event);
        QCOMPARE(requested.size(), 0);
        requests.stepBack(TimeRequests::Unit::GossipTick);
        QVERIFY(timeRequest<sim::SeekTime>(requested, 0).to == base::Instant{});
    }

    void toggleResumesAndPauses() {
        LabModel model;
        model.setFrame(labFrame(3));
        QSignalSpy requested(&model, &LabModel::commandRequested);
        TimeRequests(model).toggleRunning();
        timeRequest<sim::ResumePlayback>(requested, 0);
        auto frame = labFrame(3);
        frame->running = true;
        model.setFrame(frame);
        TimeRequests(model).toggleRunning();
        timeRequest<sim::PausePlayback>(requested, 1);
    }

    void liveLabIgnoresTimeControls() {
        LabModel model;
        auto frame = labFrame(3);
        frame->live = true;
        frame->steps = 9;
        model.setFrame(frame);
        QSignalSpy requested(&model, &LabModel::commandRequested);
        TimeRequests requests(model);
        requests.toggleRunning();
        requests.stepForward(TimeRequests::Unit::Event);
        requests.stepBack(TimeRequests::Unit::Event);
        requests.seekToEnd();
        QCOMPARE(requested.size(), 0);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(TimeRequestsTest)
#include "time_requests_test.moc"
