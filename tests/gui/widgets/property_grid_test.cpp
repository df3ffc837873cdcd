#include "gui/widgets/property_grid.h"

#include <QLabel>

#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

class PropertyGridTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void hidesRowsWithoutValue() {
        PropertyGrid grid(nullptr, QStringLiteral("grid"), {"one", "two"});
        grid.show();
        grid.setRow(0, "Since", "now");
        grid.setRow(1, "Until", {});
        QCOMPARE(grid.findChild<QLabel*>("one")->text(), QStringLiteral("now"));
        QVERIFY(grid.findChild<QLabel*>("one")->isVisible());
        QCOMPARE(grid.findChild<QLabel*>("one")->accessibleName(), QStringLiteral("Since"));
        QVERIFY(!grid.findChild<QLabel*>("two")->isVisible());
        QVERIFY(!grid.findChild<QLabel*>("twoName")->isVisible());
    }
};

SWIMSCOPE_GUI_TEST(PropertyGridTest)
#include "property_grid_test.moc"
