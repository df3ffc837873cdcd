#pragma once

#include <QAbstractScrollArea>
#include <QPoint>
#include <vector>

namespace swimscope::gui {

/// A painted matrix of names by names: a band under the pointer, one selected cell. Cells take the
/// room there is, as far as larger ones say more, and heads stand upright where they fit. Only what
/// is in sight is painted, so that 5,000 by 5,000 cost no more than 50 by 50. Arrows, Home, End and
/// the page keys move the selection. Screen readers get it as a table. It is one class because
/// painting, keys, pointer and screen readers go by the same cells.
class MatrixView : public QAbstractScrollArea {
    Q_OBJECT

public:
    explicit MatrixView(QWidget* parent = nullptr);

    /// The content has changed: sizes are taken anew.
    void rebuild();
    /// Without a signal; (-1, -1) is none.
    void setSelected(int row, int column);
    int selectedRow() const { return m_selected.y(); }
    int selectedColumn() const { return m_selected.x(); }
    /// Where a cell is in the viewport.
    QRect cellRect(int row, int column) const;
    int rowCount() const { return rows(); }
    int columnCount() const { return columns(); }
    QString rowLabel(int row) const { return rowName(row); }
    QString columnLabel(int column) const { return columnName(column); }
    QString cellLabel(int row, int column) const { return cellText(row, column); }
    /// Columns from left to right, rows from top to bottom, as far as they can be seen; empty when
    /// there are none.
    QRect visibleCells() const;
    bool isCellVisible(int row, int column) const { return visibleCells().contains(column, row); }
    /// The cell at a place of the viewport, as x column and y row; (-1, -1) is none.
    QPoint cellAt(const QPoint& pos) const;
    /// Where a menu opens by a key.
    QVariant inputMethodQuery(Qt::InputMethodQuery query) const override;

Q_SIGNALS:
    void cellSelected(int row, int column);

protected:
    virtual int rows() const = 0;
    virtual int columns() const = 0;
    virtual QString rowName(int row) const = 0;
    virtual QString columnName(int column) const = 0;
    virtual void paintCell(QPainter& painter, const QRect& cell, int row, int column) = 0;
    /// In words, for the tool tip and the screen reader.
    virtual QString cellText(int row, int column) const = 0;
    /// Right of the row, and between a column's head and its cells.
    virtual QString rowNote(int) const { return {}; }
    virtual QString columnNote(int) const { return {}; }
    virtual QColor rowNoteColor(int row) const;
    virtual QString rowNoteTitle() const { return {}; }
    virtual QString columnNoteTitle() const { return {}; }
    /// A cell larger than that would say no more, in pixels at the design's size.
    virtual QSize maxCellSize() const { return {}; }
    /// Over the cells, clipped to them.
    virtual void paintOverlay(QPainter&) {}

    /// A gap stands before each of these; that of rows as high as given, or as usual.
    void setBreaks(std::vector<int> rowBreaks, std::vector<int> columnBreaks, int rowGap = 0);
    QSize cellSize() const { return {m_columns.pitch, m_rows.pitch}; }

    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    bool viewportEvent(QEvent* event) override;

private:
    /// Where rows or columns lie, before scrolling.
    struct Axis {
        int pitch = 1;
        int gap = 0;
        std::vector<int> breaks;

        int offsetOf(int index) const;
        /// -1 beyond the content.
        int indexAt(int offset, int count) const;
    };

    void updateMetrics();
    /// Of the first cell, before scrolling.
    QPoint origin() const;
    QRect cellsArea() const;
    QString nameAt(const QPoint& pos) const;
    void selectCell(int row, int column);
    void scrollToCell(int row, int column);
    void updateScrollRanges();
    void paintHighlightBands(QPainter& painter) const;
    void paintColumnHeaders(QPainter& painter, int first, int last) const;
    void paintRowNames(QPainter& painter, int first, int last) const;
    void updateAccessibleDescription();

    Axis m_rows;
    Axis m_columns;
    /// As x column and y row.
    QPoint m_selected{-1, -1};
    QPoint m_hovered{-1, -1};
    /// Around the cells.
    struct Margins {
        int names = 60;
        int headers = 60;
        int notes = 0;
        /// Heads are as narrow as their columns.
        bool upright = false;
    };
    Margins m_margins;
};

}  // namespace swimscope::gui
