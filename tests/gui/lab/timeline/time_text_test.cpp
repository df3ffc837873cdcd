#include "gui/lab/timeline/time_text.h"

#include <QtTest>

#include "gui/models/lab/lab_model.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::TimeText;
using swimscope::gui::test::labFrame;
namespace base = swimscope::base;
namespace sim = swimscope::sim;

class TimeTextTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { QLocale::setDefault(QLocale::c()); }

    void timesHaveThreeDecimals() {
        const base::Instant at(std::chrono::milliseconds(12400));
        QCOMPARE(TimeText::formatTime(at), QStringLiteral("12.400 s"));
        QCOMPARE(TimeText::formatTimeValue(at), QStringLiteral("12.400"));
        QCOMPARE(TimeText::formatDuration(std::chrono::milliseconds(30720)),
                 QStringLiteral("30.7 s"));
        QCOMPARE(TimeText::formatSpeed(0.25), QStringLiteral("0.25×"));
        QCOMPARE(TimeText::formatSpeed(100), QStringLiteral("100×"));
    }

    void markTextNamesSubjectAndObserver() {
        LabModel model;
        model.setFrame(labFrame(3));
        const sim::TimelineMark mark{base::Instant{}, 1, sim::TimelineMarkKind::Suspected, 2, 3};
        QCOMPARE(TimeText::formatMark(model, mark), QStringLiteral("n-02 first suspected by n-03"));
        const sim::TimelineMark cut{base::Instant{}, 1, sim::TimelineMarkKind::OtherFault,
                                    sim::kNoHost, sim::kNoHost};
        QCOMPARE(TimeText::formatMark(model, cut), QStringLiteral("network conditions changed"));
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(TimeTextTest)
#include "time_text_test.moc"
