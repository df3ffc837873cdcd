#include "gui/widgets/tables/cell_paint.h"

#include <QHeaderView>
#include <QStandardItemModel>
#include <QTableView>

#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class CellPaintTest : public QObject {
    Q_OBJECT

    static QImage runs(const QRect& available, const QVector<TextRun>& text, bool right = false) {
        return renderImage({200, 30}, Qt::white, [&](QPainter& painter) {
            if (right) {
                paintRunsRightAligned(painter, available, text);
            } else {
                paintRuns(painter, available, text);
            }
        });
    }
    static TextRun run(const QString& text, const QColor& color = Qt::black) {
        return {text, color, fontForRole(FontRole::Body)};
    }

private Q_SLOTS:
    void keepsTextInsideRect() {
        const QImage image = runs({20, 0, 60, 30}, {run("a very long text that cannot fit here")});
        QVERIFY(countPaintedPixels(image, Qt::white) > 20);
        QCOMPARE(countPaintedPixels(image.copy(84, 0, 116, 30), Qt::white), 0);
        QCOMPARE(countPaintedPixels(image.copy(0, 0, 18, 30), Qt::white), 0);
        QCOMPARE(countPaintedPixels(runs({20, 0, 0, 30}, {run("none")}), Qt::white), 0);
    }

    void alignsTextRight() {
        const QImage image = runs({0, 0, 200, 30}, {run("12"), run(" ms")}, true);
        QCOMPARE(countPaintedPixels(image.copy(0, 0, 100, 30), Qt::white), 0);
        QVERIFY(countPaintedPixels(image.copy(100, 0, 100, 30), Qt::white) > 10);
    }

    void tintsSelectedRow() {
        QStyleOptionViewItem option;
        option.rect = QRect(0, 0, 100, kRowHeight);
        const auto row = [&] {
            return renderImage({100, kRowHeight}, theme().surface,
                               [&](QPainter& painter) { paintRowBackground(painter, option); });
        };
        QCOMPARE(countPixels(row(), theme().selection), 0);
        option.state = QStyle::State_Selected | QStyle::State_Active;
        QVERIFY(countPixels(row(), theme().selection) > 1000);
        option.state = QStyle::State_Selected;
        QVERIFY(countPixels(row(), theme().selectionInactive) > 1000);
    }

    void configuresTable() {
        QTableView table;
        setUpTable(table, "someTable");
        QCOMPARE(table.objectName(), QStringLiteral("someTable"));
        QVERIFY(!table.showGrid());
        QCOMPARE(table.selectionBehavior(), QAbstractItemView::SelectRows);
        QCOMPARE(table.verticalHeader()->defaultSectionSize(), kRowHeight);
        QVERIFY(!table.tabKeyNavigation());
    }

    void paintsPlainCells() {
        QStandardItemModel model;
        model.appendRow(new QStandardItem("text"));
        const RowDelegate delegate;
        QStyleOptionViewItem option;
        option.rect = QRect(0, 0, 100, kRowHeight);
        QCOMPARE(delegate.sizeHint(option, model.index(0, 0)).height(), kRowHeight);
        const QImage image = renderImage(
            {100, kRowHeight}, theme().surface,
            [&](QPainter& painter) { delegate.paint(&painter, option, model.index(0, 0)); });
        QVERIFY(countPaintedPixels(image.copy(cellContentRect(option.rect)), theme().surface) > 10);
    }
};

SWIMSCOPE_GUI_TEST(CellPaintTest)
#include "cell_paint_test.moc"
