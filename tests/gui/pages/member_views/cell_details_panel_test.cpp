#include "gui/pages/member_views/cell_details_panel.h"

#include <QLabel>
#include <QPushButton>

#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/times.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class CellDetailsPanelTest : public QObject {
    Q_OBJECT

    static QString text(const CellDetailsPanel& panel, const char* name) {
        return panel.findChild<QLabel*>(QLatin1String(name))->text();
    }

private Q_SLOTS:
    void showsHintWithoutSelection() {
        CellDetailsPanel panel;
        panel.show();
        QVERIFY(panel.findChild<QLabel*>("viewHint")->isVisible());
        QVERIFY(!panel.findChild<QPushButton*>("viewShowNode")->isVisible());
    }

    void showsCellDetails() {
        ViewCellDetails facts;
        facts.observer = "a";
        facts.node = "b";
        facts.cell.listed = true;
        facts.cell.state = wire::NodeState::Suspect;
        facts.cell.incarnation = 3;
        facts.observers = 3;
        facts.agreeing = 2;
        facts.firstReport = ViewCellDetails::FirstReport{"c"};
        facts.suspectedBy = NodeNames{"c", "a"};
        CellDetailsPanel panel;
        panel.show();
        panel.setDetails(facts, unixTime(1000ms));
        QCOMPARE(text(panel, "viewPair"), QStringLiteral("b as reported by a"));
        QCOMPARE(text(panel, "viewCaption"), QStringLiteral("suspect at incarnation 3"));
        QVERIFY(text(panel, "viewFirst").startsWith("c at "));
        QVERIFY(text(panel, "viewFirst").endsWith("(via push/pull)"));
        QCOMPARE(text(panel, "viewSuspectedBy"), QStringLiteral("c, a"));
        QCOMPARE(text(panel, "viewAgree"), QStringLiteral("2 of 3"));
        QVERIFY(!panel.findChild<QLabel*>("viewSelfReported")->isVisible());
        panel.setDetails(std::nullopt, unixTime(1000ms));
        QVERIFY(!panel.findChild<QLabel*>("viewPair")->isVisible());
    }
};

SWIMSCOPE_GUI_TEST(CellDetailsPanelTest)
#include "cell_details_panel_test.moc"
