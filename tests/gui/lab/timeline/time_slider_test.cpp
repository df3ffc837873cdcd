#include "gui/lab/timeline/time_slider.h"

#include <QHelpEvent>
#include <QSignalSpy>
#include <QToolTip>
#include <QtTest>

#include "gui/models/lab/lab_model.h"
#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::theme;
using swimscope::gui::TimeSlider;
using swimscope::gui::test::countPixels;
using swimscope::gui::test::grabImage;
using swimscope::gui::test::labFrame;
namespace base = swimscope::base;
namespace sim = swimscope::sim;
using std::chrono::seconds;

std::shared_ptr<sim::LabFrame> frameAt(int now, int end) {
    auto frame = labFrame(3);
    frame->now = base::Instant(seconds(now));
    frame->end = base::Instant(seconds(end));
    frame->steps = 100;
    return frame;
}

template <typename Command>
Command sliderRequest(const QSignalSpy& requested, int at) {
    return std::get<Command>(requested.at(at).at(0).value<sim::LabCommand>());
}

class TimeSliderTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void seeksOnMouseRelease() {
        LabModel model;
        TimeSlider slider(model);
        slider.resize(620, slider.height());
        slider.show();
        model.setFrame(frameAt(10, 30));
        const int x = static_cast<int>(slider.scale().timeToX(base::Instant(seconds(20))));
        QSignalSpy requested(&model, &LabModel::commandRequested);
        QTest::mousePress(&slider, Qt::LeftButton, {}, QPoint(40, 23));
        QTest::mouseMove(&slider, QPoint(x, 23));
        QCOMPARE(requested.size(), 0);
        QTest::mouseRelease(&slider, Qt::LeftButton, {}, QPoint(x, 23));
        const double found =
            base::toSeconds(sliderRequest<sim::SeekTime>(requested, 0).to.time_since_epoch());
        QVERIFY(std::abs(found - 20) < 0.2);
    }

    void keysStepAndJumpToEnds() {
        LabModel model;
        TimeSlider slider(model);
        slider.show();
        model.setFrame(frameAt(10, 30));
        QSignalSpy requested(&model, &LabModel::commandRequested);
        QTest::keyClick(&slider, Qt::Key_Left);
        QTest::keyClick(&slider, Qt::Key_Right);
        QTest::keyClick(&slider, Qt::Key_Home);
        QTest::keyClick(&slider, Qt::Key_End);
        QTest::keyClick(&slider, Qt::Key_PageDown);
        QTest::keyClick(&slider, Qt::Key_Space);
        QCOMPARE(sliderRequest<sim::SeekSteps>(requested, 0).steps, std::uint64_t(99));
        QVERIFY(sliderRequest<sim::StepPlayback>(requested, 1).unit ==
                sim::StepPlayback::Unit::Event);
        QVERIFY(sliderRequest<sim::SeekTime>(requested, 2).to == base::Instant{});
        QVERIFY(sliderRequest<sim::SeekTime>(requested, 3).to == base::Instant(seconds(30)));
        QVERIFY(sliderRequest<sim::StepPlayback>(requested, 4).unit ==
                sim::StepPlayback::Unit::ProbePeriod);
        sliderRequest<sim::ResumePlayback>(requested, 5);
    }

    void escapeCancelsDrag() {
        LabModel model;
        TimeSlider slider(model);
        slider.resize(620, slider.height());
        slider.show();
        model.setFrame(frameAt(10, 30));
        QSignalSpy requested(&model, &LabModel::commandRequested);
        QTest::mousePress(&slider, Qt::LeftButton, {}, QPoint(40, 23));
        QTest::keyClick(&slider, Qt::Key_Escape);
        QTest::mouseRelease(&slider, Qt::LeftButton, {}, QPoint(300, 23));
        QCOMPARE(requested.size(), 0);
    }

    void marksArePaintedWithTooltips() {
        LabModel model;
        TimeSlider slider(model);
        slider.resize(620, slider.height());
        slider.show();
        model.setFrame(frameAt(10, 30));
        auto frame = frameAt(10, 30);
        frame->marks =
            std::make_shared<const std::vector<sim::TimelineMark>>(std::vector<sim::TimelineMark>{
                {base::Instant(seconds(5)), 3, sim::TimelineMarkKind::Killed, 2, sim::kNoHost}});
        const QImage without = grabImage(slider);
        model.setFrame(frame);
        QVERIFY(grabImage(slider) != without);
        const QPoint at(static_cast<int>(slider.markClusters().at(0).x), 10);
        QHelpEvent help(QEvent::ToolTip, at, slider.mapToGlobal(at));
        QCoreApplication::sendEvent(&slider, &help);
        QVERIFY(QToolTip::text().contains(QLatin1String("n-02 killed")));
        QToolTip::hideText();
    }

    void showsSimulatedRangeAhead() {
        LabModel model;
        TimeSlider slider(model);
        slider.resize(620, slider.height());
        slider.show();
        model.setFrame(frameAt(10, 10));
        const int before = countPixels(grabImage(slider), theme().borderStrong);
        model.setFrame(frameAt(10, 40));
        QVERIFY(countPixels(grabImage(slider), theme().borderStrong) > before + 500);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(TimeSliderTest)
#include "time_slider_test.moc"
