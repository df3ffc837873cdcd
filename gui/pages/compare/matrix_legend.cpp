#include "gui/pages/compare/matrix_legend.h"

#include <QPainter>

#include "gui/pages/compare/comparison.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {

MatrixLegend::MatrixLegend(const Comparison& comparison, QWidget* parent)
    : QWidget(parent), m_comparison(&comparison) {
    setObjectName(QStringLiteral("compareLegend"));
    setFont(fontForRole(FontRole::Small));
}

void MatrixLegend::setComparison(const Comparison& comparison) {
    m_comparison = &comparison;
    updateGeometry();
    update();
}

void MatrixLegend::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setPen(theme().text2);
    layOut(width(), &painter);
}

int MatrixLegend::layOut(int width, QPainter* painter) const {
    const int line = scaled(18);
    QPoint at;
    for (const auto& [tiles, caption] : m_comparison->legend()) {
        const int tileWidth = tiles.size() > 1 ? scaled(26) : line;
        const int indent = static_cast<int>(tiles.size()) * tileWidth + scaled(5);
        const int entryWidth = indent + fontMetrics().horizontalAdvance(caption) + 1;
        if (at.x() > 0 && at.x() + entryWidth > width) {
            at = {0, at.y() + line + scaled(4)};
        }
        if (painter != nullptr) {
            for (int i = 0; i < tiles.size(); ++i) {
                paintMatrixTile(*painter, {at.x() + i * tileWidth, at.y(), tileWidth, line},
                                tiles[i]);
            }
            painter->drawText(QRect(at.x() + indent, at.y(), entryWidth - indent, line),
                              Qt::AlignVCenter, caption);
        }
        at.rx() += entryWidth + scaled(14);
    }
    return at.y() + line;
}

}  // namespace swimscope::gui
