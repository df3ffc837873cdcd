#pragma once

#include <QAbstractScrollArea>
#include <QPersistentModelIndex>
#include <QPoint>
#include <vector>

#include "gui/models/common/node_name.h"
#include "gui/widgets/tables/matrix_content.h"

namespace swimscope::gui {

/// Custom-painted matrix with named rows and columns, hover highlighting and single-cell selection.
/// Cells grow with the available space. Column headers wrap if they fit, and are slanted otherwise.
/// Only visible cells are painted, so 5,000 by 5,000 costs no more than 50 by 50. The arrow, Home,
/// End and page keys move the selection. Screen readers see a table.
class MatrixView : public QAbstractScrollArea {
    Q_OBJECT

public:
    explicit MatrixView(const MatrixContent& content, QWidget* parent = nullptr);
    /// Keeps the selected pair of nodes if `content` has a cell for it. Emits no signal.
    void setContent(const MatrixContent& content);

    int rows() const { return m_content->model().rowCount(); }
    int columns() const { return m_content->model().columnCount(); }
    NodeName rowName(int row) const { return m_content->model().rowName(row); }
    NodeName columnName(int column) const { return m_content->model().columnName(column); }
    QString cellText(int row, int column) const { return m_content->cellText(row, column); }

    /// Recomputes the layout. Call this after the content has changed.
    void rebuild();
    /// Selects the cell and scrolls to it. Ignores an invalid index.
    void selectCell(const QModelIndex& cell);
    void clearSelection();
    bool hasSelection() const { return m_selection.isValid(); }
    /// Return -1 if no cell is selected.
    int selectedRow() const { return m_selection.row(); }
    int selectedColumn() const { return m_selection.column(); }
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
    /// Emitted for Enter or a double click.
    void cellActivated();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    bool viewportEvent(QEvent* event) override;

private:
    /// Positions of the rows or columns, ignoring scrolling.
    struct Axis {
        int pitch = 1;
        int gap = 0;
        std::vector<int> breaks;

        int offsetOf(int index) const;
        /// Returns the index at `offset`, or -1 if the offset is outside the content.
        int indexAt(int offset, int count) const;
    };

    QSize cellSize() const { return {m_columns.pitch, m_rows.pitch}; }
    /// Returns a node's label without the domain that the nodes share.
    QString shortLabel(const NodeName& name) const;
    void updateMetrics();
    /// Returns the position of the first cell, ignoring scrolling.
    QPoint gridOrigin() const;
    QRect cellsArea() const;
    QString nameAt(const QPoint& pos) const;
    void moveSelection(int row, int column);
    void scrollToCell(int row, int column);
    void updateScrollRanges();
    void paintBlocks(QPainter& painter) const;
    void paintAxisTitles(QPainter& painter) const;
    void paintColumnHeaders(QPainter& painter, int first, int last) const;
    void paintRowNames(QPainter& painter, int first, int last) const;
    void updateAccessibleDescription();

    const MatrixContent* m_content;
    MatrixContent::Structure m_structure;
    QString m_sharedDomain;
    QPersistentModelIndex m_selection;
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
