#include "gui/widgets/tables/matrix_content.h"

#include <QPainter>

#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {

void paintMatrixTile(QPainter& painter, const QRect& rect, const MatrixTile& tile) {
    constexpr double kDimmedOpacity = 0.5;
    const bool isLarge = rect.width() >= scaled(64);
    const double radius = isLarge ? 5 : 0;
    painter.save();
    painter.setOpacity(tile.isDimmed ? kDimmedOpacity : 1);
    painter.setRenderHint(QPainter::Antialiasing, isLarge);
    if (tile.fill.isValid()) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(QBrush(tile.fill, tile.isHatched ? Qt::BDiagPattern : Qt::SolidPattern));
        painter.drawRoundedRect(rect, radius, radius);
    }
    if (tile.isOutlined) {
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(theme().borderStrong);
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(QRectF(rect).adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);
    }

    // The normal state is only a small dot, so that the other states stand out.
    const int glyphSize = scaled(tile.glyph == Glyph::Alive ? 7 : 13);
    const int indent = tile.glyph ? glyphSize + scaled(6) : 0;
    const int padding = isLarge || tile.glyph ? scaled(8) : 2;
    painter.setFont(fontForRole(isLarge ? FontRole::Body : FontRole::Tiny));
    painter.setPen(tile.textColor.isValid() ? tile.textColor : theme().text2);
    int left = (rect.width() - glyphSize) / 2;
    for (const QString& text : tile.texts) {
        const int width = indent + painter.fontMetrics().horizontalAdvance(text);
        if (width + padding <= rect.width()) {
            left = (rect.width() - width) / 2;
            // A partly hidden number would be misread.
            if (!painter.hasClipping() || painter.clipBoundingRect().contains(rect)) {
                painter.drawText(rect.adjusted(left + indent, 0, 0, 0),
                                 Qt::AlignVCenter | Qt::TextSingleLine, text);
            }
            break;
        }
    }
    const QRectF box(rect.left() + left, rect.top() + (rect.height() - glyphSize) / 2.0, glyphSize,
                     glyphSize);
    if (tile.glyph == Glyph::Alive) {
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(Qt::NoPen);
        painter.setBrush(theme().aliveFill);
        painter.drawEllipse(box);
    } else if (tile.glyph) {
        paintGlyph(painter, box, *tile.glyph);
    }
    painter.restore();
}

}  // namespace swimscope::gui
