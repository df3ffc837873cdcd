#include "gui/lab/timeline/run_slider.h"

#include <QAccessible>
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

std::unique_ptr<TimeSlider> makeSlider(LabModel& model) {
    const auto stepUnit = [] { return sim::StepPlayback::Unit::Event; };
    return std::unique_ptr<TimeSlider>(swimscope::gui::makeRunSlider(model, stepUnit, nullptr));
}

class RunSliderTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void seeksOnMouseRelease() {
        LabModel model;
        const auto owner = makeSlider(model);
        TimeSlider& slider = *owner;
        slider.resize(620, slider.height());
        slider.show();
        model.setFrame(frameAt(10, 30));
        const int x = static_cast<int>(slider.axis().toPixel(20000));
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
        const auto owner = makeSlider(model);
        TimeSlider& slider = *owner;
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
        const auto owner = makeSlider(model);
        TimeSlider& slider = *owner;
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
        const auto owner = makeSlider(model);
        TimeSlider& slider = *owner;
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
        const QPoint at(static_cast<int>(slider.axis().toPixel(5000)), 10);
        QHelpEvent help(QEvent::ToolTip, at, slider.mapToGlobal(at));
        QCoreApplication::sendEvent(&slider, &help);
        QVERIFY(QToolTip::text().contains(QLatin1String("n-02 killed")));
        QToolTip::hideText();
        QSignalSpy requested(&model, &LabModel::commandRequested);
        QTest::mouseClick(&slider, Qt::LeftButton, {}, at + QPoint(3, 0));
        QVERIFY(sliderRequest<sim::SeekTime>(requested, 0).to == base::Instant(seconds(5)));
    }

    void screenReadersReadAndSetTheTime() {
        LabModel model;
        const auto owner = makeSlider(model);
        TimeSlider& slider = *owner;
        model.setFrame(frameAt(12, 100));
        QAccessibleInterface* found = QAccessible::queryAccessibleInterface(&slider);
        QCOMPARE(found->role(), QAccessible::Slider);
        QVERIFY(found->text(QAccessible::Description).contains(QLatin1String("12.000")));
        QSignalSpy requested(&model, &LabModel::commandRequested);
        found->valueInterface()->setCurrentValue(95'000);
        QVERIFY(sliderRequest<sim::SeekTime>(requested, 0).to == base::Instant(seconds(95)));
    }

    void showsSimulatedRangeAhead() {
        LabModel model;
        const auto owner = makeSlider(model);
        TimeSlider& slider = *owner;
        slider.resize(620, slider.height());
        slider.show();
        model.setFrame(frameAt(10, 10));
        const int before = countPixels(grabImage(slider), theme().control);
        model.setFrame(frameAt(10, 40));
        QVERIFY(countPixels(grabImage(slider), theme().control) > before + 500);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(RunSliderTest)
#include "run_slider_test.moc"
