#include "gui/widgets/tables/matrix_accessible.h"

#include <QAccessible>
#include <QAccessibleTableInterface>
#include <QScrollBar>

#include "gui/widgets/tables/matrix_view.h"
#include "tests/gui/support/square_model.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

namespace {

class AccessibleTestMatrix final : public test::SquareModelOwner, public MatrixView {
public:
    explicit AccessibleTestMatrix(int edge) : SquareModelOwner(edge), MatrixView(model) {
        resize(600, 400);
        rebuild();
        show();
    }
    QAccessibleInterface* accessible() { return QAccessible::queryAccessibleInterface(this); }
    QAccessibleTableInterface* table() { return accessible()->tableInterface(); }
};

}  // namespace

class MatrixAccessibleTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void exposesTableInterface() {
        AccessibleTestMatrix matrix(3);
        QCOMPARE(matrix.accessible()->role(), QAccessible::Table);
        QVERIFY(matrix.table() != nullptr);
        QCOMPARE(matrix.table()->rowCount(), 3);
        QCOMPARE(matrix.table()->columnCount(), 3);
        QCOMPARE(matrix.table()->rowDescription(2), QStringLiteral("row-2"));
        QCOMPARE(matrix.table()->columnDescription(1), QStringLiteral("head-1"));
        QAccessibleInterface* cell = matrix.table()->cellAt(2, 1);
        QCOMPARE(cell->text(QAccessible::Name), QStringLiteral("1 about 2"));
        QCOMPARE(cell->role(), QAccessible::Cell);
        QCOMPARE(cell->tableCellInterface()->rowIndex(), 2);
        QCOMPARE(cell->tableCellInterface()->columnIndex(), 1);
        QCOMPARE(cell->parent(), matrix.accessible());
        QVERIFY(matrix.table()->cellAt(3, 0) == nullptr);
        QVERIFY(matrix.table()->cellAt(0, -1) == nullptr);
    }

    void reportsSelectedCell() {
        AccessibleTestMatrix matrix(3);
        QCOMPARE(matrix.table()->selectedCellCount(), 0);
        matrix.selectCell(matrix.model.index(1, 2));
        QCOMPARE(matrix.table()->selectedCellCount(), 1);
        QAccessibleInterface* selected = matrix.table()->selectedCells().value(0);
        QCOMPARE(selected->text(QAccessible::Name), QStringLiteral("2 about 1"));
        QVERIFY(selected->state().selected);
        QVERIFY(!matrix.table()->cellAt(0, 0)->state().selected);
    }

    void exposesVisibleCellsAsChildren() {
        AccessibleTestMatrix matrix(5000);
        const int children = matrix.accessible()->childCount();
        QVERIFY2(children > 50 && children < 2000, qPrintable(QString::number(children)));
        matrix.verticalScrollBar()->setValue(matrix.verticalScrollBar()->maximum() / 2);
        QAccessibleInterface* first = matrix.accessible()->child(0);
        QVERIFY(first->tableCellInterface()->rowIndex() > 1000);
        for (int i = 0; i < children; ++i) {
            QCOMPARE(matrix.accessible()->indexOfChild(matrix.accessible()->child(i)), i);
        }
        const QPoint middle = first->rect().center();
        QCOMPARE(matrix.accessible()->childAt(middle.x(), middle.y()), first);
    }

    void boundsCellCache() {
        AccessibleTestMatrix matrix(200);
        QList<QAccessible::Id> ids;
        for (int row = 0; row < 200; ++row) {
            for (int column = 0; column < 200; ++column) {
                ids << QAccessible::uniqueId(matrix.table()->cellAt(row, column));
            }
        }
        QAccessibleInterface* last = matrix.table()->cellAt(199, 199);
        QCOMPARE(last->text(QAccessible::Name), QStringLiteral("199 about 199"));
        QCOMPARE(QAccessible::accessibleInterface(ids.first()), nullptr);
    }
};

SWIMSCOPE_GUI_TEST(MatrixAccessibleTest)
#include "matrix_accessible_test.moc"
