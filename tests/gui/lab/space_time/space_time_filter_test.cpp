#include "gui/lab/space_time/space_time_filter.h"

#include <QSignalSpy>
#include <QToolButton>
#include <QtTest>

#include "tests/gui/support/images.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/traces.h"

namespace {

using swimscope::gui::MessageStyle;
using swimscope::gui::SpaceTimeFilter;
using swimscope::gui::test::findUnnamedWidgets;

class SpaceTimeFilterTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void toggleEmitsMessageStyle() {
        SpaceTimeFilter filter;
        filter.show();
        QSignalSpy changed(&filter, &SpaceTimeFilter::visibilityChanged);
        auto* ack = filter.findChild<QToolButton*>(
            QStringLiteral("spaceTimeKind%1").arg(static_cast<int>(MessageStyle::Ack)));
        QVERIFY(ack->isChecked());
        QTest::mouseClick(ack, Qt::LeftButton);
        QCOMPARE(changed.count(), 1);
        QVERIFY(changed.at(0).at(0).value<MessageStyle>() == MessageStyle::Ack);
        QVERIFY(!changed.at(0).at(1).toBool());
        QCOMPARE(findUnnamedWidgets(filter), QStringList());
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(SpaceTimeFilterTest)
#include "space_time_filter_test.moc"
