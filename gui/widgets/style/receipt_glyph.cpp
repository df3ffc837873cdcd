#include "gui/widgets/style/receipt_glyph.h"

#include <QPainter>
#include <map>
#include <utility>

#include "gui/widgets/style/packet_color.h"
#include "gui/widgets/style/theme.h"

namespace swimscope::gui {

void paintReceiptGlyph(QPainter& painter, const QRectF& rect, events::RecipientStatus status) {
    using Status = events::RecipientStatus;
    constexpr double kUnscaledWidth = 15;
    static const std::map<Status, QList<QLineF>> kStrokes{
        {Status::Confirmed, {{-3, 0, -1, 2.5}, {-1, 2.5, 3, -2.5}}},
        {Status::Sent, {{-3, 0, 3, 0}, {0.5, -2.5, 3, 0}, {0.5, 2.5, 3, 0}}},
        {Status::Failed, {{-2.5, -2.5, 2.5, 2.5}, {-2.5, 2.5, 2.5, -2.5}}},
        {Status::Unknown, {{-2.5, 0, 2.5, 0}}}};
    QColor ink = status == Status::Failed ? theme().error : packetColor(capture::PacketKind::User);
    QColor fill = theme().surface;
    if (status == Status::Confirmed) {
        std::swap(ink, fill);
    }
    painter.setPen(ink);
    painter.setBrush(fill);
    painter.drawEllipse(rect);
    painter.setPen(QPen(ink, 1.5, Qt::SolidLine, Qt::RoundCap));
    const double scale = rect.width() / kUnscaledWidth;
    for (const QLineF& stroke : kStrokes.at(status)) {
        painter.drawLine(rect.center() + stroke.p1() * scale, rect.center() + stroke.p2() * scale);
    }
}

}  // namespace swimscope::gui
