#include "gui/widgets/style/receipt_glyph.h"

#include <QPainter>
#include <algorithm>

#include "gui/widgets/style/packet_color.h"
#include "gui/widgets/style/theme.h"

namespace swimscope::gui {

void paintReceiptShape(QPainter& painter, const QRectF& rect, double radius,
                       events::RecipientStatus status) {
    constexpr float kTintOpacity = 0.24F;
    QColor fill = packetColor(capture::PacketKind::User);
    QPen pen(fill, std::clamp(rect.width() / 16, 1.0, 1.75));
    switch (status) {
        case events::RecipientStatus::Confirmed:
            break;
        case events::RecipientStatus::Sent:
            fill.setAlphaF(kTintOpacity);
            break;
        case events::RecipientStatus::Failed:
            fill = theme().errorTint;
            pen.setColor(theme().error);
            break;
        case events::RecipientStatus::Unknown:
            fill = theme().surface;
            pen.setColor(theme().control);
            pen.setDashPattern({1.5, 2.5});
            break;
    }
    painter.setPen(pen);
    painter.setBrush(fill);
    painter.drawRoundedRect(rect, radius, radius);
}

void paintReceiptGlyph(QPainter& painter, const QRectF& rect, events::RecipientStatus status) {
    constexpr double kUnscaledWidth = 15;
    paintReceiptShape(painter, rect, rect.width() / 2, status);
    QList<QLineF> strokes;
    QColor ink = theme().surface;
    if (status == events::RecipientStatus::Confirmed) {
        strokes = {{-3, 0, -1, 2.5}, {-1, 2.5, 3, -2.5}};
    } else if (status == events::RecipientStatus::Failed) {
        strokes = {{-2.5, -2.5, 2.5, 2.5}, {-2.5, 2.5, 2.5, -2.5}};
        ink = theme().error;
    }
    painter.setPen(QPen(ink, 1.5, Qt::SolidLine, Qt::RoundCap));
    const double scale = rect.width() / kUnscaledWidth;
    for (const QLineF& stroke : strokes) {
        painter.drawLine(rect.center() + stroke.p1() * scale, rect.center() + stroke.p2() * scale);
    }
}

}  // namespace swimscope::gui
