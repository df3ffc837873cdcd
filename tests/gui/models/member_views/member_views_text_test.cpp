#include "gui/models/member_views/member_views_text.h"

#include <QLocale>

#include "tests/gui/support/test_program.h"
#include "tests/gui/support/times.h"

using namespace swimscope;
using namespace swimscope::gui;

class MemberViewsTextTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }

    void explainsRefutation() {
        ViewCellDetails details;
        details.observer = "cache-4";
        details.node = "edge-3";
        QVERIFY(
            MemberViewsText::stateExplanation(details).contains("cache-4 does not list edge-3"));
        details.cell.listed = true;
        details.cell.state = wire::NodeState::Dead;
        details.cell.incarnation = 2;
        details.selfReported = details.cell;
        details.selfReported->state = wire::NodeState::Alive;
        details.selfReported->incarnation = 4;
        QVERIFY(MemberViewsText::stateExplanation(details).contains(
            "edge-3 reports itself as alive at incarnation 4. That state will override this entry "
            "(dead at incarnation 2)"));
        details.selfReported->incarnation = 2;
        QVERIFY(MemberViewsText::stateExplanation(details).contains("will refute"));
        QCOMPARE(MemberViewsText::describeCell(details.cell),
                 QStringLiteral("dead at incarnation 2"));
    }

    void describesFirstReporter() {
        ViewCellDetails details;
        QCOMPARE(MemberViewsText::describeFirstReport(details), QString());
        details.firstReport = ViewCellDetails::FirstReport{"db-1"};
        QVERIFY(MemberViewsText::describeFirstReport(details).startsWith("db-1 at "));
        QVERIFY(MemberViewsText::describeFirstReport(details).endsWith("(via push/pull)"));
        details.firstReport->viaGossip = true;
        QVERIFY(MemberViewsText::describeFirstReport(details).startsWith("db-1 at "));
        QVERIFY(MemberViewsText::describeFirstReport(details).endsWith("(via gossip)"));
    }
};

SWIMSCOPE_GUI_TEST(MemberViewsTextTest)
#include "member_views_text_test.moc"
