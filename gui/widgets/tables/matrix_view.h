#pragma once

#include <QAbstractScrollArea>
#include <QItemSelectionModel>
#include <QPoint>
#include <vector>

#include "gui/models/common/matrix_model.h"
#include "gui/models/common/node_name.h"

namespace swimscope::gui {

/// Custom-painted matrix with named rows and columns, hover highlighting and single-cell selection.
/// Cells grow with the available space up to maxCellSize(), and column headers are horizontal if
/// they fit and slanted otherwise. Only visible cells are painted, so 5,000 by 5,000 costs no more
/// than 50 by 50. The arrow, Home, End and page keys move the selection. Screen readers see a
/// table.
class MatrixView : public QAbstractScrollArea {
    Q_OBJECT

public:
    /// `model` must outlive the view.
    explicit MatrixView(MatrixModel& model, QWidget* parent = nullptr);

    int rows() const { return m_cells.rowCount(); }
    int columns() const { return m_cells.columnCount(); }
    NodeName rowName(int row) const { return m_cells.rowName(row); }
    NodeName columnName(int column) const { return m_cells.columnName(column); }
    /// Returns a cell's description for the tooltip and screen readers.
    virtual QString cellText(int row, int column) const = 0;

    /// Recomputes the layout. Call this after the content has changed.
    void rebuild();
    /// Selects the cell and scrolls to it. Ignores an invalid index.
    void selectCell(const QModelIndex& cell);
    /// Return -1 if no cell is selected.
    int selectedRow() const { return m_selection.currentIndex().row(); }
    int selectedColumn() const { return m_selection.currentIndex().column(); }
    /// Returns a cell's rectangle in viewport coordinates.
    QRect cellRect(int row, int column) const;
    /// Returns the range of visible cells, with columns as x and rows as y. The rectangle is empty
    /// if there are no cells.
    QRect visibleCells() const;
    /// Returns the cell at a viewport position as (column, row), or (-1, -1) if there is none.
    QPoint cellAt(const QPoint& pos) const;
    /// Reports the selected cell's rectangle so that the menu key opens the context menu there.
    QVariant inputMethodQuery(Qt::InputMethodQuery query) const override;

Q_SIGNALS:
    void cellSelected();

protected:
    virtual void paintCell(QPainter& painter, const QRect& cell, int row, int column) = 0;
    /// Annotations that are drawn to the right of a row and below a column's header.
    virtual QString rowNote(int) const { return {}; }
    virtual QString columnNote(int) const { return {}; }
    virtual QColor rowNoteColor(int row) const;
    virtual QString rowNoteTitle() const { return {}; }
    virtual QString columnNoteTitle() const { return {}; }
    /// Returns the largest useful cell size, in pixels at 100% zoom.
    virtual QSize maxCellSize() const { return {}; }
    /// Paints on top of the cells, clipped to the cell area.
    virtual void paintOverlay(QPainter&) {}

    /// Sets the titles to the left of the row names and above the column names.
    void setAxisTitles(const QString& rowTitle, const QString& columnTitle);
    /// Inserts a gap before each listed row and column. `rowGap` is the height of the row gaps; 0
    /// selects the default.
    void setGroupBreaks(std::vector<int> rowBreaks, std::vector<int> columnBreaks, int rowGap = 0);
    QSize cellSize() const { return {m_columns.pitch, m_rows.pitch}; }

    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    bool viewportEvent(QEvent* event) override;

private:
    /// Positions of the rows or columns, ignoring scrolling.
    struct Axis {
        QString title;
        int pitch = 1;
        int gap = 0;
        std::vector<int> breaks;

        /// Returns the space that the title takes.
        int titleHeight() const;
        int offsetOf(int index) const;
        /// Returns the index at `offset`, or -1 if the offset is outside the content.
        int indexAt(int offset, int count) const;
    };

    bool hasSelection() const { return m_selection.currentIndex().isValid(); }
    void updateMetrics();
    /// Returns the position of the first cell, ignoring scrolling.
    QPoint gridOrigin() const;
    QRect cellsArea() const;
    QString nameAt(const QPoint& pos) const;
    void moveSelection(int row, int column);
    void scrollToCell(int row, int column);
    void updateScrollRanges();
    void paintHighlightBands(QPainter& painter) const;
    void paintAxisTitles(QPainter& painter) const;
    void paintColumnHeaders(QPainter& painter, int first, int last) const;
    void paintRowNames(QPainter& painter, int first, int last) const;
    void updateAccessibleDescription();

    const MatrixModel& m_cells;
    /// Its current index is the selected cell.
    QItemSelectionModel m_selection;
    Axis m_rows;
    Axis m_columns;
    /// Stored as (column, row).
    QPoint m_hovered{-1, -1};
    /// Space around the cell area, in pixels.
    struct Margins {
        int names = 60;
        int headers = 60;
        int notes = 0;
        /// True if the headers fit their columns and are drawn horizontally.
        bool upright = false;
        /// Maximum text width of a slanted header.
        int headerLength = 0;

        /// Returns how far the last slanted header extends beyond the row notes.
        int overhang() const;
    };
    Margins m_margins;
};

}  // namespace swimscope::gui
