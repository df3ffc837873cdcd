#include "gui/widgets/style/state_glyph.h"

#include <QPainter>
#include <QtMath>

#include "gui/widgets/style/theme.h"

namespace swimscope::gui {
namespace {

struct GlyphPaint {
    QColor fill;
    QColor outline;
};

/// Scales and moves a shape whose coordinates range from -1 to 1 to the given center and radius.
QPolygonF placeShape(const QPolygonF& unit, const QPointF& center, double radius) {
    QPolygonF result;
    for (const QPointF& point : unit) {
        result << center + point * radius;
    }
    return result;
}

QPolygonF crossShape() {
    constexpr double kArm = 0.34;
    QPolygonF cross;
    cross << QPointF(0, -kArm * 1.2) << QPointF(0.62, -1) << QPointF(1, -0.62)
          << QPointF(kArm * 1.2, 0) << QPointF(1, 0.62) << QPointF(0.62, 1)
          << QPointF(0, kArm * 1.2) << QPointF(-0.62, 1) << QPointF(-1, 0.62)
          << QPointF(-kArm * 1.2, 0) << QPointF(-1, -0.62) << QPointF(-0.62, -1);
    return cross;
}

QPolygonF octagonShape() {
    QPolygonF octagon;
    for (int i = 0; i < 8; ++i) {
        const double angle = M_PI * i / 4 + M_PI / 8;
        octagon << QPointF(1.02 * qCos(angle), 1.02 * qSin(angle));
    }
    return octagon;
}

const QPolygonF& triangleShape() {
    static const QPolygonF shape{{{0, -0.95}, {1, 0.82}, {-1, 0.82}}};
    return shape;
}

const QPolygonF& diamondShape() {
    static const QPolygonF shape{{{0, -1.05}, {1.05, 0}, {0, 1.05}, {-1.05, 0}}};
    return shape;
}

void setPenAndBrush(QPainter& painter, const GlyphPaint& paint, double width) {
    painter.setBrush(paint.fill.isValid() ? QBrush(paint.fill) : QBrush(Qt::NoBrush));
    painter.setPen(QPen(paint.outline, width, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
}

void paintCheckMark(QPainter& painter, const QPointF& c, double r) {
    painter.setPen(QPen(theme().ok, 1.5, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.setBrush(Qt::NoBrush);
    painter.drawPolyline(
        QPolygonF{{c + QPointF(-0.85 * r, 0.05 * r), c + QPointF(-0.2 * r, 0.7 * r),
                   c + QPointF(0.9 * r, -0.65 * r)}});
}

/// Paints an arrow that leaves an open ring.
void paintExitArrow(QPainter& painter, const QPointF& c, double r) {
    setPenAndBrush(painter, {QColor(), theme().leftOutline}, 1.4);
    painter.drawArc(QRectF(c - QPointF(r, r) * 0.86, c + QPointF(r, r) * 0.86), 80 * 16, 200 * 16);
    painter.drawLine(c + QPointF(-0.15 * r, 0), c + QPointF(r, 0));
    painter.drawPolyline(
        placeShape(QPolygonF{QPointF(0.55, -0.42), QPointF(1, 0), QPointF(0.55, 0.42)}, c, r));
}

/// Paints the "i" or "!" inside a severity glyph.
void paintExclamationMark(QPainter& painter, const QPointF& c, double r, const QColor& foreground,
                          bool dotOnTop) {
    const double sign = dotOnTop ? -1 : 1;
    painter.setPen(QPen(foreground, qMax(1.2, r * 0.26), Qt::SolidLine, Qt::RoundCap));
    painter.drawLine(c + QPointF(0, sign * -0.48 * r), c + QPointF(0, sign * 0.08 * r));
    painter.drawPoint(c + QPointF(0, sign * 0.5 * r));
}

void paintState(QPainter& painter, const QPointF& c, double r, Glyph glyph, bool stale) {
    const Theme& t = theme();
    const auto mark = [&](const QColor& fill, const QColor& outline, double width) {
        setPenAndBrush(painter,
                       stale ? GlyphPaint{t.leftTint, t.leftOutline} : GlyphPaint{fill, outline},
                       width);
    };
    switch (glyph) {
        case Glyph::Alive:
            mark(t.aliveFill, t.aliveOutline, 1.1);
            painter.drawEllipse(c, r * 0.86, r * 0.86);
            return;
        case Glyph::Suspect:
            mark(t.suspectFill, t.suspectOutline, 1.2);
            painter.drawPolygon(placeShape(triangleShape(), c, r));
            return;
        case Glyph::Dead:
            mark(t.deadFill, t.deadOutline, 1.1);
            painter.drawPolygon(placeShape(crossShape(), c, r * 0.92));
            return;
        case Glyph::Left:
            paintExitArrow(painter, c, r);
            return;
        case Glyph::Disputed: {
            const double edge = r * 0.86;
            const QRectF disc(c - QPointF(edge, edge), QSizeF(2, 2) * edge);
            mark(t.disputedFill, t.disputedOutline, 1.2);
            painter.drawPie(disc, 90 * 16, 180 * 16);
            painter.setBrush(Qt::NoBrush);
            painter.drawEllipse(disc);
            return;
        }
        default: {
            QPen pen(t.leftOutline, 1.3);
            pen.setDashPattern({1.6, 1.6});
            painter.setPen(pen);
            painter.setBrush(Qt::NoBrush);
            painter.drawEllipse(c, r * 0.86, r * 0.86);
        }
    }
}

void paintSeverity(QPainter& painter, const QPointF& c, double r, Glyph glyph) {
    const Theme& t = theme();
    switch (glyph) {
        case Glyph::Notice:
            setPenAndBrush(painter, {QColor(), t.text2}, 1.2);
            painter.drawEllipse(c, r * 0.45, r * 0.45);
            return;
        case Glyph::Warning:
            setPenAndBrush(painter, {t.warningTint, t.warning}, 1.2);
            painter.drawPolygon(placeShape(diamondShape(), c, r));
            paintExclamationMark(painter, c, r, t.warning, /*dotOnTop=*/false);
            return;
        case Glyph::Error:
            setPenAndBrush(painter, {t.danger, t.danger}, 1.0);
            painter.drawPolygon(placeShape(octagonShape(), c, r));
            paintExclamationMark(painter, c, r, t.onAccent, /*dotOnTop=*/false);
            return;
        default:
            setPenAndBrush(painter, {QColor(), t.info}, 1.2);
            painter.drawEllipse(c, r * 0.92, r * 0.92);
            paintExclamationMark(painter, c, r, t.info, /*dotOnTop=*/true);
    }
}

}  // namespace

Glyph severityGlyph(MemberState state) {
    switch (state) {
        case MemberState::Alive:
            return Glyph::Alive;
        case MemberState::Suspect:
            return Glyph::Suspect;
        case MemberState::Dead:
            return Glyph::Dead;
        case MemberState::Left:
            return Glyph::Left;
        case MemberState::Disputed:
            return Glyph::Disputed;
        case MemberState::Unknown:
            break;
    }
    return Glyph::Unknown;
}

StateColors stateColors(MemberState state) {
    const Theme& t = theme();
    switch (state) {
        case MemberState::Alive:
            return {t.text2, t.aliveFill, t.aliveOutline, t.aliveTint};
        case MemberState::Suspect:
            return {t.suspectText, t.suspectFill, t.suspectOutline, t.suspectTint};
        case MemberState::Dead:
            return {t.deadText, t.deadFill, t.deadOutline, t.deadTint};
        case MemberState::Disputed:
            return {t.disputedText, t.disputedFill, t.disputedOutline, t.disputedTint};
        case MemberState::Left:
        case MemberState::Unknown:
            break;
    }
    return {t.text3, t.leftTint, t.leftOutline, t.leftTint};
}

void paintGlyph(QPainter& painter, const QRectF& rect, Glyph glyph, bool stale) {
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    const double radius = qMin(rect.width(), rect.height()) / 2 - 0.8;
    if (glyph == Glyph::Ok) {
        paintCheckMark(painter, rect.center(), radius * 0.8);
    } else if (glyph >= Glyph::Info) {
        paintSeverity(painter, rect.center(), radius, glyph);
    } else {
        paintState(painter, rect.center(), radius, glyph, stale);
    }
    painter.restore();
}

GlyphLabel::GlyphLabel(Glyph glyph, int size, QWidget* parent)
    : QWidget(parent), m_glyph(glyph), m_size(size) {
    setFixedSize(size, size);
    setObjectName(QStringLiteral("glyph"));
    setAccessibleName(tr("Status icon"));
}

void GlyphLabel::setGlyph(Glyph glyph) {
    if (m_glyph != glyph) {
        m_glyph = glyph;
        update();
    }
}

void GlyphLabel::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    paintGlyph(painter, QRectF(rect()), m_glyph);
}

}  // namespace swimscope::gui

#include "moc_state_glyph.cpp"
