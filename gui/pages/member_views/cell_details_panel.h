#pragma once

#include <QFrame>
#include <optional>

#include "engine/base/time.h"
#include "gui/models/common/node_name.h"
#include "gui/models/member_views/member_views_model.h"

class QLabel;
class QPushButton;

namespace swimscope::gui {

class PropertyGrid;
class GlyphLabel;

/// Side panel that shows the details of the selected matrix cell and the legend of the matrix.
class CellDetailsPanel final : public QFrame {
    Q_OBJECT

public:
    explicit CellDetailsPanel(QWidget* parent = nullptr);
    void setDetails(const std::optional<ViewCellDetails>& details, base::WallTime now);

Q_SIGNALS:
    void nodeRequested(const NodeName& name);

private:
    enum DetailField {
        Since,
        LastResponse,
        SelfReported,
        FirstReported,
        SuspectedBy,
        Agree,
        Partial
    };

    QWidget* makeCellSection();
    QWidget* makeLegend();
    void showDetails();

    std::optional<ViewCellDetails> m_details;
    base::WallTime m_now{};
    QLabel* m_title;
    QLabel* m_hint;
    QWidget* m_cell;
    QLabel* m_pair;
    GlyphLabel* m_glyph;
    QLabel* m_state;
    PropertyGrid* m_grid;
    QFrame* m_banner;
    QLabel* m_explanation;
    QPushButton* m_showNode;
    QLabel* m_legendTitle;
    QList<QLabel*> m_legendLabels;
};

}  // namespace swimscope::gui
