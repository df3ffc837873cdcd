#include "gui/lab/space_time/space_time_paint.h"

#include <QFontMetricsF>
#include <QLocale>
#include <QPainter>
#include <QPolygonF>
#include <QtMath>
#include <algorithm>

#include "gui/lab/space_time/trace_text.h"
#include "gui/lab/timeline/time_text.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {

namespace {

constexpr double kMinTickSpacing = 90;
/// The diagram focuses on one node. This is the opacity of messages that do not concern that node.
constexpr double kFaintOpacity = 0.22;
constexpr double kAxisText = 22;
constexpr double kGlyphSize = 13;
constexpr int kMaxNotes = 60;

struct SpaceTimeText {
    Q_DECLARE_TR_FUNCTIONS(SpaceTimeText)
};

/// Returns true if the node is not running or is cut off from the network.
bool isDownOrIsolated(sim::HostStatus actual) {
    switch (actual) {
        case sim::HostStatus::NotStarted:
        case sim::HostStatus::Killed:
        case sim::HostStatus::Left:
        case sim::HostStatus::Isolated:
            return true;
        case sim::HostStatus::Running:
        case sim::HostStatus::Paused:
        case sim::HostStatus::Slow:
            break;
    }
    return false;
}

void paintCross(QPainter& painter, const QPointF& at, double size) {
    painter.setPen(QPen(theme().deadOutline, 1.8, Qt::SolidLine, Qt::RoundCap));
    painter.drawLine(at + QPointF(-size, -size), at + QPointF(size, size));
    painter.drawLine(at + QPointF(-size, size), at + QPointF(size, -size));
}

void paintArrowhead(QPainter& painter, const QPointF& start, const QPointF& end,
                    const QColor& color) {
    const double angle = qAtan2(end.y() - start.y(), end.x() - start.x());
    const auto corner = [&](double turn) {
        return end - QPointF(qCos(angle + turn), qSin(angle + turn)) * 8;
    };
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawPolygon(QPolygonF{end, corner(0.36), corner(-0.36)});
}

QColor annotationColor(const TraceAnnotation& note) {
    switch (note.kind) {
        case TraceAnnotation::Kind::Suspects:
            return theme().suspectText;
        case TraceAnnotation::Kind::Dies:
            return theme().deadText;
        case TraceAnnotation::Kind::Leaves:
            return theme().leftText;
        case TraceAnnotation::Kind::Refutes:
            return theme().aliveText;
        case TraceAnnotation::Kind::LostProbe:
            return theme().text;
        case TraceAnnotation::Kind::ActualState:
            break;
    }
    return theme().text2;
}

std::optional<Glyph> annotationGlyph(const TraceAnnotation& note) {
    switch (note.kind) {
        case TraceAnnotation::Kind::Suspects:
            return Glyph::Suspect;
        case TraceAnnotation::Kind::Dies:
            return Glyph::Dead;
        case TraceAnnotation::Kind::Leaves:
            return Glyph::Left;
        case TraceAnnotation::Kind::Refutes:
        case TraceAnnotation::Kind::LostProbe:
        case TraceAnnotation::Kind::ActualState:
            break;
    }
    return std::nullopt;
}

}  // namespace

int SpaceTimeScene::arrowAt(const QPointF& point) const {
    constexpr double kArrowHitRadius = 6;
    int best = -1;
    double nearest = kArrowHitRadius;
    for (std::size_t i = 0; i < traceLayout.arrows.size(); ++i) {
        const TraceArrow& arrow = traceLayout.arrows[i];
        if (!isVisible(arrow)) {
            continue;
        }
        const bool lost = trace.messages[arrow.message].lost;
        const double gap =
            distanceToLine(point, scale.arrowStart(arrow), scale.arrowEnd(arrow, lost));
        if (gap <= nearest) {
            nearest = gap;
            best = static_cast<int>(i);
        }
    }
    return best;
}

QColor arrowColor(const sim::TraceMessage& message) {
    if (!message.update) {
        return messageColor(messageStyle(message.kind));
    }
    switch (message.update->state) {
        case swim::State::Alive:
            return theme().aliveText;
        case swim::State::Suspect:
            return theme().suspectText;
        case swim::State::Dead:
            return theme().deadText;
        case swim::State::Left:
        case swim::State::Unknown:
            break;
    }
    return theme().leftText;
}

void paintArrow(QPainter& painter, const QPointF& start, const QPointF& end,
                const sim::TraceMessage& message, bool strong) {
    const QColor color = arrowColor(message);
    QPen pen(color, strong ? 2 : 1.4, Qt::SolidLine, Qt::FlatCap);
    if (message.kind == sim::MessageKind::IndirectPing) {
        pen.setDashPattern({4, 3});
    } else if (message.kind == sim::MessageKind::Stream) {
        pen.setDashPattern({1, 2});
    }
    painter.setPen(pen);
    painter.drawLine(start, end);
    if (message.lost) {
        paintCross(painter, end, 3.6);
    } else {
        paintArrowhead(painter, start, end, color);
    }
    painter.setPen(QPen(color, 1.2));
    painter.setBrush(theme().surface);
    painter.drawEllipse(start, 2.2, 2.2);
}

void paintStateSegment(QPainter& painter, double x1, double x2, double y,
                       std::optional<swim::State> state, bool absent) {
    const bool notAlive = state && *state != swim::State::Alive;
    if (absent || !state) {
        QPen pen(theme().text3, 1.6);
        pen.setDashPattern({1, 3});
        painter.setPen(pen);
        painter.drawLine(QPointF(x1, y), QPointF(x2, y));
    }
    if (notAlive) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(stateColors(toMemberState(*state)).fill);
        painter.drawRoundedRect(QRectF(x1, y - 3, std::max(x2 - x1, 2.0), 6), 2, 2);
        if (*state == swim::State::Dead) {
            paintCross(painter, {x1 + 1, y}, 4.5);
        }
    } else if (state && !absent) {
        painter.setPen(QPen(theme().aliveFill, 2, Qt::SolidLine, Qt::FlatCap));
        painter.drawLine(QPointF(x1, y), QPointF(x2, y));
    }
}

void SpaceTimePainter::paintAxis(double top) {
    const Axis axis = m_scene.scale.axis();
    const double step = axis.tickStep(kMinTickSpacing);
    const int digits = std::max(1, qCeil(-std::log10(step) - 1e-9));
    m_painter.setFont(fontForRole(FontRole::Small));
    for (const double tick : axis.ticks(step)) {
        const double x = axis.toPixel(tick);
        m_painter.setPen(QPen(theme().grid, 1));
        m_painter.drawLine(QPointF(x, m_area.top()), QPointF(x, m_area.bottom()));
        m_painter.setPen(theme().text2);
        m_painter.drawText(QRectF(x - 60, top, 120, scaled(kAxisText)), Qt::AlignCenter,
                           SpaceTimeText::tr("%1 s").arg(QLocale().toString(tick, 'f', digits)));
    }
}

void SpaceTimePainter::paintProbeBand() {
    const auto& probe = m_scene.traceLayout.probe;
    if (!probe) {
        return;
    }
    const double left = std::max(m_area.left(), m_scene.scale.timeToX(probe->from));
    const double right = std::min(m_area.right(), m_scene.scale.timeToX(probe->to));
    if (right <= left) {
        return;
    }
    m_painter.fillRect(QRectF(left, m_area.top(), right - left, m_area.height()), theme().band);
    const QString caption = SpaceTimeText::tr("Probe by %1 (%2)")
                                .arg(m_scene.model.nodeName(probe->prober),
                                     TimeText::formatDuration(probe->to - probe->from));
    m_painter.setFont(fontForRole(FontRole::Tiny));
    if (QFontMetricsF(m_painter.font()).horizontalAdvance(caption) < right - left) {
        m_painter.setPen(theme().text2);
        m_painter.drawText(QRectF(left, m_area.bottom() - scaled(18), right - left, scaled(16)),
                           Qt::AlignCenter, caption);
    }
}

void SpaceTimePainter::paintLanes() {
    for (int i = 0; i < static_cast<int>(m_scene.traceLayout.lanes.size()); ++i) {
        const double y = m_scene.scale.laneToY(i);
        if (y > m_area.top() - 20 && y < m_area.bottom() + 20) {
            paintLane(i);
        }
    }
}

void SpaceTimePainter::paintLane(int index) {
    const TraceLane& lane = m_scene.traceLayout.lanes[static_cast<std::size_t>(index)];
    const SpaceTimeScale& scale = m_scene.scale;
    const double y = scale.laneToY(index);
    if (index == m_scene.currentLane) {
        m_painter.fillRect(
            QRectF(0, y - scale.laneHeight / 2 + 2, m_area.right(), scale.laneHeight - 4),
            theme().hover);
        if (m_scene.focused) {
            m_painter.setPen(QPen(theme().focus, 2));
            m_painter.setBrush(Qt::NoBrush);
            m_painter.drawRoundedRect(QRectF(3, y - 11, m_area.left() - 10, 22), 3, 3);
        }
    }
    m_painter.save();
    m_painter.setClipRect(m_area.adjusted(0, -40, 0, 40), Qt::IntersectClip);
    for (const ReportedStateSpan& reported : lane.reportedStates) {
        for (const ActualStateSpan& actual : lane.actualStates) {
            const double x1 = scale.timeToX(std::max(reported.from, actual.from));
            const double x2 = scale.timeToX(std::min(reported.to, actual.to));
            if (x2 > x1 && x2 >= m_area.left() && x1 <= m_area.right()) {
                paintStateSegment(m_painter, std::max(x1, m_area.left()),
                                  std::min(x2, m_area.right()), y, reported.state,
                                  isDownOrIsolated(actual.actualState));
            }
        }
    }
    m_painter.restore();
    paintLaneName(index);
}

void SpaceTimePainter::paintLaneName(int index) {
    const sim::HostId host = m_scene.traceLayout.lanes[static_cast<std::size_t>(index)].host;
    const bool emphasized =
        index == m_scene.traceLayout.subjectLane ||
        (m_scene.traceLayout.probe && m_scene.traceLayout.probe->prober == host);
    const QFont font = fontForRole(emphasized ? FontRole::SmallStrong : FontRole::Small);
    m_painter.setFont(font);
    m_painter.setPen(theme().text);
    const double width = m_area.left() - 20;
    m_painter.drawText(QRectF(6, m_scene.scale.laneToY(index) - 11, width, 22),
                       Qt::AlignRight | Qt::AlignVCenter,
                       elideMiddle(m_scene.model.nodeName(host), font, static_cast<int>(width)));
}

void SpaceTimePainter::paintArrows() {
    const auto& arrows = m_scene.traceLayout.arrows;
    for (const TraceArrow& arrow : arrows) {
        if (!m_scene.isVisible(arrow)) {
            continue;
        }
        const sim::TraceMessage& message = m_scene.trace.messages[arrow.message];
        const QPointF start = m_scene.scale.arrowStart(arrow);
        const QPointF end = m_scene.scale.arrowEnd(arrow, message.lost);
        if (end.x() < m_area.left() || start.x() > m_area.right()) {
            continue;
        }
        m_painter.setOpacity(arrow.isPrimary ? 1 : kFaintOpacity);
        paintArrow(m_painter, start, end, message, arrow.isPrimary);
    }
    m_painter.setOpacity(1);
}

void SpaceTimePainter::paintCurrentArrow() {
    const auto& arrows = m_scene.traceLayout.arrows;
    if (m_scene.currentArrow >= 0 && m_scene.currentArrow < static_cast<int>(arrows.size())) {
        const TraceArrow& arrow = arrows[static_cast<std::size_t>(m_scene.currentArrow)];
        const sim::TraceMessage& message = m_scene.trace.messages[arrow.message];
        const QPointF start = m_scene.scale.arrowStart(arrow);
        const QPointF end = m_scene.scale.arrowEnd(arrow, message.lost);
        m_painter.setPen(QPen(theme().focus, 6, Qt::SolidLine, Qt::RoundCap));
        m_painter.drawLine(start, end);
        paintArrow(m_painter, start, end, message, /*strong=*/true);
    }
}

bool SpaceTimePainter::tryReserveLabelRect(const QRectF& box) {
    const bool taken = std::any_of(m_occupied.begin(), m_occupied.end(),
                                   [&box](const QRectF& other) { return other.intersects(box); });
    if (!taken && m_area.adjusted(0, -40, 0, 0).contains(box)) {
        m_occupied << box;
        return true;
    }
    return false;
}

/// Paints the text annotations. An annotation that would overlap an earlier one is omitted, so
/// state changes are painted first, before the less important lost probes.
void SpaceTimePainter::paintAnnotations() {
    int count = 0;
    for (const bool lost : {false, true}) {
        for (const TraceAnnotation& item : m_scene.traceLayout.annotations) {
            if ((item.kind == TraceAnnotation::Kind::LostProbe) == lost && ++count <= kMaxNotes) {
                paintAnnotation(item);
            }
        }
    }
}

void SpaceTimePainter::paintAnnotation(const TraceAnnotation& note) {
    if (note.lane < 0 || note.at > m_scene.scale.endTime()) {
        return;
    }
    const bool boxed = note.kind == TraceAnnotation::Kind::LostProbe;
    const bool actual = note.kind == TraceAnnotation::Kind::ActualState;
    const QString text = TraceText::formatAnnotation(m_scene.model, m_scene.trace, note);
    const QFont font = fontForRole(boxed || actual ? FontRole::Tiny : FontRole::SmallStrong);
    const auto glyph = annotationGlyph(note);
    const double lead = glyph ? scaled(kGlyphSize) + 4 : 0;
    const double width = QFontMetricsF(font).horizontalAdvance(text) + lead + (boxed ? 12 : 4);
    const double height = scaled(boxed ? 18 : 16);
    const double y = m_scene.scale.laneToY(note.lane);
    double x = m_scene.scale.timeToX(note.at);
    if (actual) {
        x = std::max(x, m_area.left() + 4);
    }
    double below = y - 6 - height;
    if (actual) {
        below = y + 5;
    } else if (boxed) {
        below = y + 12;
    }
    const QRectF box(x + (boxed ? 12 : 0), below, width, height);
    if (x < m_area.left() || !tryReserveLabelRect(box)) {
        return;
    }
    if (glyph) {
        paintGlyph(m_painter,
                   QRectF(box.left(), box.center().y() - scaled(kGlyphSize) / 2.0,
                          scaled(kGlyphSize), scaled(kGlyphSize)),
                   *glyph);
    }
    m_painter.setFont(font);
    paintLabel(box.adjusted(lead, 0, 0, 0), text, annotationColor(note), boxed);
}

void SpaceTimePainter::paintLabel(const QRectF& box, const QString& text, const QColor& color,
                                  bool boxed) {
    if (boxed) {
        m_painter.setPen(QPen(theme().border, 1));
        m_painter.setBrush(theme().raised);
        m_painter.drawRoundedRect(box, 3, 3);
    }
    m_painter.setPen(color);
    m_painter.drawText(box.adjusted(boxed ? 6 : 0, 0, 0, 0), Qt::AlignLeft | Qt::AlignVCenter,
                       text);
}

void SpaceTimePainter::paintPlayhead(double top, base::Instant now) {
    const double x = m_scene.scale.timeToX(now);
    if (x < m_area.left() - 1 || x > m_area.right() + 1) {
        return;
    }
    m_painter.setPen(QPen(theme().accent, 2));
    m_painter.drawLine(QPointF(x, top + scaled(kAxisText)), QPointF(x, m_area.bottom()));
    const QFont font = fontForRole(FontRole::SmallStrong);
    const QString caption = TimeText::formatTimeValue(now);
    const double width = QFontMetricsF(font).horizontalAdvance(caption) + 18;
    const QRectF pill(std::clamp(x - width / 2, m_area.left() - width / 2, m_area.right() - width),
                      top + 1, width, scaled(kAxisText) - 2);
    // Erase tick labels that the playhead label would partly cover.
    const double half =
        QFontMetricsF(fontForRole(FontRole::Small)).horizontalAdvance(caption) / 2 + 8;
    const Axis axis = m_scene.scale.axis();
    for (const double tick : axis.ticks(axis.tickStep(kMinTickSpacing))) {
        const double at = axis.toPixel(tick);
        const QRectF text(at - half, pill.top(), 2 * half, pill.height());
        if (text.intersects(pill)) {
            m_painter.fillRect(text, theme().surface);
        }
    }
    m_painter.setPen(Qt::NoPen);
    m_painter.setBrush(theme().accent);
    m_painter.drawRoundedRect(pill, 3, 3);
    m_painter.setFont(font);
    m_painter.setPen(theme().onAccent);
    m_painter.drawText(pill, Qt::AlignCenter, caption);
}

}  // namespace swimscope::gui
