#pragma once

#include "gui/pages/compare/comparison.h"
#include "gui/pages/inspector/inspector_view.h"

class QLabel;

namespace swimscope::gui {

class PropertyGrid;

/// Shows the selected cell of the Compare tab in the inspector.
class CellDetailsView final : public InspectorView {
    Q_OBJECT

public:
    explicit CellDetailsView(QWidget* parent = nullptr);
    void setCell(const QString& title, const CellDescription& cell);
    /// Emits itemCleared() if the view had a cell.
    void clear();

Q_SIGNALS:
    void nodeRequested();

private:
    QLabel* m_title;
    QLabel* m_subtitle;
    QLabel* m_heading;
    GlyphLabel* m_glyph;
    QLabel* m_summary;
    QLabel* m_explanation;
    QLabel* m_gridHeading;
    PropertyGrid* m_grid;
    bool m_hasCell = false;
};

}  // namespace swimscope::gui
