#pragma once

#include <QColor>
#include <QList>
#include <QRect>
#include <QStringList>
#include <optional>
#include <vector>

#include "gui/models/common/matrix_model.h"
#include "gui/widgets/style/state_glyph.h"

namespace swimscope::gui {

/// The appearance of a matrix cell.
struct MatrixTile {
    /// An invalid color leaves the cell empty.
    QColor fill{};
    std::optional<Glyph> glyph{};
    /// Alternatives, longest first. The first one that fits is painted.
    QStringList texts{};
    /// An invalid color selects the secondary text color.
    QColor textColor{};
    bool isOutlined = false;
    bool isHatched = false;
    bool isDimmed = false;
};

void paintMatrixTile(QPainter& painter, const QRect& rect, const MatrixTile& tile);

/// Supplies the cells and labels of a MatrixView.
class MatrixContent {
public:
    /// Text to the right of a row.
    struct Note {
        QString text{};
        QColor color{};
    };
    /// A titled and outlined range of cells, with columns as x and rows as y.
    struct Block {
        QRect cells;
        QString title;
    };
    struct Structure {
        QString rowTitle{};
        QString columnTitle{};
        QString noteTitle{};
        /// The indexes that follow a gap. Blocks have gaps without being listed here.
        std::vector<int> rowBreaks{};
        std::vector<int> columnBreaks{};
        QList<Block> blocks{};
    };

    virtual ~MatrixContent() = default;
    virtual const MatrixModel& model() const = 0;
    virtual Structure structure() const = 0;
    virtual MatrixTile tile(int row, int column) const = 0;
    /// Returns a cell's description for the tooltip and screen readers.
    virtual QString cellText(int row, int column) const = 0;
    virtual QString label(const NodeName& name) const = 0;
    virtual Note rowNote(int row) const = 0;
};

}  // namespace swimscope::gui
