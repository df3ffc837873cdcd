#include "gui/widgets/tables/matrix_view.h"

#include <QElapsedTimer>
#include <QScrollBar>
#include <QSignalSpy>

#include "gui/widgets/style/type_scale.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/square_model.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

namespace {

class NumberMatrix final : public SquareModelOwner, public MatrixView {
public:
    explicit NumberMatrix(int edge) : SquareModelOwner(edge), MatrixView(model) {}
    void breakBefore(int at) {
        model.breaks = {at};
        rebuild();
    }
};

}  // namespace

class MatrixViewTest : public QObject {
    Q_OBJECT

    static void show(NumberMatrix& matrix) {
        matrix.resize(600, 400);
        matrix.rebuild();
        matrix.show();
    }

private Q_SLOTS:
    void selectsClickedCell() {
        NumberMatrix matrix(5);
        show(matrix);
        QSignalSpy selected(&matrix, &MatrixView::cellSelected);
        QTest::mouseClick(matrix.viewport(), Qt::LeftButton, {}, matrix.cellRect(3, 1).center());
        QCOMPARE(selected.count(), 1);
        QCOMPARE(matrix.selectedRow(), 3);
        QCOMPARE(matrix.selectedColumn(), 1);
        QCOMPARE(matrix.accessibleDescription(), QStringLiteral("1 about 3"));
    }

    void wrapsOrSlantsLongHeaders() {
        NumberMatrix few(3);
        NumberMatrix many(100);
        for (NumberMatrix* matrix : {&few, &many}) {
            matrix->model.rowPrefix = matrix->model.columnPrefix =
                "prod-eu-west-1a-payments-worker-";
            show(*matrix);
            matrix->resize(900, 700);
        }
        const int name =
            QFontMetrics(fontForRole(FontRole::Body)).horizontalAdvance(few.model.rowPrefix);
        QTRY_VERIFY(few.cellRect(0, 0).left() > name && few.cellRect(0, 0).top() < name / 2);
        QCOMPARE(few.horizontalScrollBar()->maximum(), 0);
        QTRY_VERIFY(many.cellRect(0, 0).left() > name && many.cellRect(0, 0).top() > name / 2);
    }

    void leavesGapsAtBreaks() {
        NumberMatrix matrix(5);
        show(matrix);
        matrix.breakBefore(2);
        QVERIFY(matrix.cellRect(2, 2).left() > matrix.cellRect(1, 1).right() + 1);
        QCOMPARE(matrix.cellRect(1, 1).left(), matrix.cellRect(0, 0).right() + 1);
        QTest::mouseClick(matrix.viewport(), Qt::LeftButton, {}, matrix.cellRect(2, 4).center());
        QCOMPARE(matrix.selectedRow(), 2);
        QCOMPARE(matrix.selectedColumn(), 4);
    }

    void movesSelectionWithKeys() {
        NumberMatrix matrix(5);
        show(matrix);
        QTest::keyClick(&matrix, Qt::Key_Down);
        QCOMPARE(matrix.selectedRow(), 0);
        QTest::keyClick(&matrix, Qt::Key_Down);
        QTest::keyClick(&matrix, Qt::Key_Right);
        QCOMPARE(matrix.selectedRow(), 1);
        QCOMPARE(matrix.selectedColumn(), 1);
        QTest::keyClick(&matrix, Qt::Key_End);
        QCOMPARE(matrix.selectedColumn(), 4);
        QTest::keyClick(&matrix, Qt::Key_Right);
        QCOMPARE(matrix.selectedColumn(), 4);
        QTest::keyClick(&matrix, Qt::Key_PageUp);
        QCOMPARE(matrix.selectedRow(), 0);
        QCOMPARE(matrix.inputMethodQuery(Qt::ImCursorRectangle).toRect(), matrix.cellRect(0, 4));
    }

    void paintsOnlyVisibleCells() {
        NumberMatrix matrix(5000);
        show(matrix);
        matrix.model.painted.clear();
        QElapsedTimer timer;
        timer.start();
        grabImage(matrix);
        qInfo("5,000 by 5,000 cells: %.2f ms per frame, %zu cells painted",
              static_cast<double>(timer.nsecsElapsed()) / 1e6, matrix.model.painted.size());
        QVERIFY(!matrix.model.painted.empty());
        QVERIFY(matrix.model.painted.size() < 2000);
        matrix.selectCell(matrix.model.index(0, 0));
        QTest::keyClick(&matrix, Qt::Key_End);
        matrix.model.painted.clear();
        grabImage(matrix);
        QVERIFY(matrix.model.painted.count({0, 4999}) == 1);
        QVERIFY(matrix.viewport()->rect().contains(matrix.cellRect(0, 4999)));
    }

    void highlightsHoveredRowAndColumn() {
        NumberMatrix matrix(5);
        show(matrix);
        const QImage before = grabImage(matrix);
        QTest::mouseMove(matrix.viewport(), matrix.cellRect(2, 2).center());
        QTRY_VERIFY(grabImage(matrix) != before);
    }
};

SWIMSCOPE_GUI_TEST(MatrixViewTest)
#include "matrix_view_test.moc"
