#include "gui/lab/timeline/time_bar.h"

#include <QComboBox>
#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>
#include <QStackedWidget>
#include <QToolButton>
#include <QVBoxLayout>
#include <QtTest>

#include "gui/models/lab/lab_model.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::TimeBar;
using swimscope::gui::test::findUnnamedWidgets;
using swimscope::gui::test::labFrame;
namespace base = swimscope::base;
namespace sim = swimscope::sim;

constexpr int kBarTimeoutMs = 60000;

/// Test page that contains only a TimeBar.
struct BarPage {
    explicit BarPage(int width) {
        auto* column = new QVBoxLayout(&page);
        column->addWidget(new TimeBar(model, &page));
        page.resize(width, 80);
        page.show();
    }
    template <typename Widget>
    Widget& find(const char* name) {
        return *page.findChild<Widget*>(QLatin1String(name));
    }
    LabModel model;
    QWidget page;
};

template <typename Command>
Command barRequest(const QSignalSpy& requested, int at) {
    return std::get<Command>(requested.at(at).at(0).value<sim::LabCommand>());
}

std::shared_ptr<sim::LabFrame> pausedFrame() {
    auto frame = labFrame(3);
    frame->now = base::Instant(std::chrono::milliseconds(12400));
    frame->end = base::Instant(std::chrono::seconds(20));
    frame->steps = 7;
    return frame;
}

class TimeBarTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { QLocale::setDefault(QLocale::c()); }

    void buttonsEmitCommands() {
        BarPage bar(1200);
        bar.model.setFrame(pausedFrame());
        QCOMPARE(bar.find<QLabel>("labTime").text(), QStringLiteral("12.400 s"));
        QSignalSpy requested(&bar.model, &LabModel::commandRequested);
        QTest::mouseClick(&bar.find<QPushButton>("labRun"), Qt::LeftButton);
        barRequest<sim::ResumePlayback>(requested, 0);
        bar.find<QComboBox>("labStepUnit").setCurrentIndex(1);
        QTest::mouseClick(&bar.find<QToolButton>("labStepForward"), Qt::LeftButton);
        QVERIFY(barRequest<sim::StepPlayback>(requested, 1).unit ==
                sim::StepPlayback::Unit::ProbePeriod);
        QTest::mouseClick(&bar.find<QToolButton>("labStepBack"), Qt::LeftButton);
        barRequest<sim::SeekTime>(requested, 2);
        Q_EMIT bar.find<QComboBox>("labSpeed").activated(8);
        QCOMPARE(barRequest<sim::SetSpeed>(requested, 3).factor, 100.0);
        QCOMPARE(findUnnamedWidgets(bar.page), QStringList());
    }

    void undoTooltipNamesAction() {
        BarPage bar(1200);
        bar.model.setFrame(pausedFrame());
        auto& undo = bar.find<QToolButton>("labUndo");
        QVERIFY(!undo.isEnabled());
        auto frame = pausedFrame();
        frame->canUndo = true;
        frame->canRedo = true;
        sim::LabBranch branch;
        branch.id = 1;
        branch.actions = {
            {{0, base::Instant(std::chrono::seconds(5))}, *sim::readAction("kill n-0003")},
            {{0, base::Instant(std::chrono::seconds(15))}, *sim::readAction("heal")}};
        frame->branches = std::make_shared<const std::vector<sim::LabBranch>>(1, branch);
        bar.model.setFrame(frame);
        QVERIFY(undo.isEnabled());
        QVERIFY(undo.toolTip().contains(QLatin1String("n-03 killed")));
        QSignalSpy requested(&bar.model, &LabModel::commandRequested);
        bar.page.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&bar.page, kBarTimeoutMs));
        auto& unit = bar.find<QComboBox>("labStepUnit");
        unit.setFocus();
        QTest::keyClick(&unit, Qt::Key_Z, Qt::ControlModifier);
        QTest::keyClick(&unit, Qt::Key_Z, Qt::ControlModifier | Qt::ShiftModifier);
        barRequest<sim::UndoAction>(requested, 0);
        barRequest<sim::RedoAction>(requested, 1);
    }

    void longSeekShowsProgressAndCanBeCanceled() {
        BarPage bar(1200);
        auto frame = pausedFrame();
        frame->seekProgress = 0.4;
        bar.model.setFrame(frame);
        QTRY_COMPARE_WITH_TIMEOUT(bar.find<QStackedWidget>("labClock").currentIndex(), 1,
                                  kBarTimeoutMs);
        QSignalSpy requested(&bar.model, &LabModel::commandRequested);
        QTest::mouseClick(&bar.find<QToolButton>("labCancelSeek"), Qt::LeftButton);
        barRequest<sim::CancelSeek>(requested, 0);
        bar.model.setFrame(pausedFrame());
        QCOMPARE(bar.find<QStackedWidget>("labClock").currentIndex(), 0);
    }

    void showsActualSpeedWhenSlower() {
        BarPage bar(1200);
        auto frame = pausedFrame();
        frame->speed = 100;
        frame->achievedSpeed = 37.2;
        bar.model.setFrame(frame);
        QCOMPARE(bar.find<QLabel>("labReached").text(), QStringLiteral("37× (100× requested)"));
        QCOMPARE(bar.find<QComboBox>("labSpeed").currentText(), QStringLiteral("100×"));
        bar.model.setFrame(pausedFrame());
        QVERIFY(bar.find<QLabel>("labReached").isHidden());
    }

    void liveLabDisablesControlsWithReason() {
        BarPage bar(1200);
        auto frame = pausedFrame();
        frame->live = true;
        bar.model.setFrame(frame);
        for (const char* name : {"labRun", "labStepBack", "labStepForward", "labSpeed", "labUndo",
                                 "labBranches", "labTimeSlider"}) {
            auto& widget = bar.find<QWidget>(name);
            QVERIFY2(!widget.isEnabled(), name);
            QVERIFY2(widget.toolTip().contains(QLatin1String("live lab runs in real time")), name);
        }
    }

    void fitsSmallWindow() {
        BarPage bar(840);
        auto frame = pausedFrame();
        frame->speed = 100;
        frame->achievedSpeed = 37;
        bar.model.setFrame(frame);
        QTRY_VERIFY_WITH_TIMEOUT(bar.find<QLabel>("labSpeedCaption").isHidden(), kBarTimeoutMs);
        QVERIFY(bar.page.minimumSizeHint().width() <= 840);
        QVERIFY(bar.find<QWidget>("labTimeSlider").width() >= 120);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(TimeBarTest)
#include "time_bar_test.moc"
