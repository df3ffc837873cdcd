#include "gui/widgets/charts/lane_paint.h"

#include <QCoreApplication>
#include <QPainter>
#include <algorithm>
#include <cmath>
#include <vector>

#include "gui/models/common/text_format.h"
#include "gui/widgets/network_paint.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {
namespace {

constexpr double kMinStateWidth = 3;
constexpr double kStateRadius = 2.5;
constexpr double kQuietHeightShare = 0.7;
constexpr int kStateMarkWidth = 14;

struct LanePaint {
    Q_DECLARE_TR_FUNCTIONS(LanePaint)
};

bool isQuietState(MemberState state) {
    return state == MemberState::Alive || state == MemberState::Left ||
           state == MemberState::Unknown;
}

struct LaneStyle {
    QColor fill;
    QPen outline;
    QColor text;
};

LaneStyle laneStyle(MemberState state) {
    const Theme& t = theme();
    // The amber and pink fills are the same in both themes.
    const QColor onFill = Theme::light().text;
    switch (state) {
        case MemberState::Alive:
            return {withOpacity(t.aliveFill, t.isDark ? 0.32 : 0.22), Qt::NoPen, {}};
        case MemberState::Suspect:
            return {t.suspectFill, Qt::NoPen, onFill};
        case MemberState::Dead:
            return {t.deadFill, Qt::NoPen, t.onAccent};
        case MemberState::Disputed:
            return {t.disputedFill, Qt::NoPen, onFill};
        case MemberState::Left:
            return {t.leftTint, QPen(t.control, 1), t.leftText};
        case MemberState::Unknown:
            break;
    }
    return {t.surface, QPen(t.control, 1, Qt::DashLine), t.leftText};
}

/// Paints the shape that distinguishes the three saturated states.
void paintStateMark(QPainter& painter, const QPointF& center, MemberState state,
                    const QColor& color) {
    const double r = scaled(5) / 2.0;
    painter.setPen(QPen(color, 1.4, Qt::SolidLine, Qt::RoundCap));
    if (state == MemberState::Dead) {
        painter.drawLine(center + QPointF(-r, -r), center + QPointF(r, r));
        painter.drawLine(center + QPointF(-r, r), center + QPointF(r, -r));
    } else if (state == MemberState::Disputed) {
        painter.drawLine(center + QPointF(-1.5, -r), center + QPointF(-1.5, r));
        painter.drawLine(center + QPointF(1.5, -r), center + QPointF(1.5, r));
    } else {
        painter.setPen(Qt::NoPen);
        painter.setBrush(color);
        painter.drawPolygon(QPolygonF{center + QPointF(0, -r - 0.5), center + QPointF(r + 1, r),
                                      center + QPointF(-r - 1, r)});
    }
}

/// A run of one state, in whole pixels.
struct LaneBar {
    MemberState state;
    double left;
    double right;
};

/// Returns the visible bars. Intervals of one state that touch, such as those of two consecutive
/// sessions, form one bar.
std::vector<LaneBar> layOutBars(const recording::WallTimeScale& scale,
                                std::span<const recording::StateInterval> intervals) {
    std::vector<LaneBar> bars;
    for (const recording::StateInterval& interval : intervals) {
        const LaneBar bar{interval.state, std::round(scale.toX(interval.time.from)),
                          std::round(scale.toX(interval.time.until))};
        // Every node is unknown until its first poll, which must not look like a problem.
        const bool isDiscovery = bars.empty() && bar.state == MemberState::Unknown &&
                                 bar.right - bar.left < 2 * kStateRadius;
        if (isDiscovery || !overlaps(interval.time, scale.range)) {
            continue;
        }
        if (!bars.empty() && bars.back().state == bar.state && bars.back().right + 1 >= bar.left) {
            bars.back().right = bar.right;
        } else {
            bars.push_back(bar);
        }
    }
    return bars;
}

QRectF placeTimeLabel(const QPainter& painter, const QPointF& top, const QString& text, int padding,
                      int width) {
    const double size = painter.fontMetrics().horizontalAdvance(text) + 2 * padding;
    return {std::max(0.0, std::min(top.x() - size / 2, width - size)), top.y(), size, scaledF(16)};
}

}  // namespace

void paintLaneState(QPainter& painter, const QRectF& box, MemberState state) {
    const LaneStyle style = laneStyle(state);
    const double inset =
        isQuietState(state) ? std::round(box.height() * (1 - kQuietHeightShare) / 2) : 0;
    const QRectF bar = box.adjusted(0, inset, 0, -inset);
    const bool hasOutline = style.outline.style() != Qt::NoPen;
    if (bar.width() < 2 * kStateRadius) {
        painter.fillRect(bar, hasOutline ? style.outline.color() : style.fill);
        return;
    }
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(style.outline);
    painter.setBrush(style.fill);
    painter.drawRoundedRect(hasOutline ? bar.adjusted(0.5, 0.5, -0.5, -0.5) : bar, kStateRadius,
                            kStateRadius);
    const int markWidth = scaled(kStateMarkWidth);
    if (state == MemberState::Alive || bar.width() < markWidth) {
        return;
    }
    if (!hasOutline) {
        paintStateMark(painter, {bar.left() + markWidth / 2.0, bar.center().y()}, state,
                       style.text);
    }
    const QRectF textBox = bar.adjusted(hasOutline ? scaled(5) : markWidth, 0, -3, 0);
    // A lane does not record whether the node had exited or was only unreachable.
    const QString label =
        state == MemberState::Dead ? LanePaint::tr("marked dead") : TextFormat::stateLabel(state);
    painter.setFont(fontForRole(FontRole::Tiny));
    const QFontMetrics metrics = painter.fontMetrics();
    if (metrics.ascent() <= bar.height() + 1 &&
        metrics.horizontalAdvance(label) < textBox.width()) {
        painter.setPen(style.text);
        painter.drawText(QPointF(textBox.left(), bar.center().y() + metrics.capHeight() / 2.0),
                         label);
    }
}

void paintSuspicionTick(QPainter& painter, double x, double top, double height) {
    const double left = std::round(x) - 1;
    painter.fillRect(QRectF(left, top, kMinStateWidth, height), theme().suspectFill);
}

void paintLane(QPainter& painter, const recording::WallTimeScale& scale, double top, double height,
               std::span<const recording::StateInterval> intervals,
               std::span<const base::WallTime> suspicions) {
    const std::vector<LaneBar> bars = layOutBars(scale, intervals);
    // Short problems are widened, so they are painted over the quiet states.
    const auto paintStates = [&](bool quiet) {
        QRectF previous;
        for (const auto& [state, left, right] : bars) {
            if (isQuietState(state) != quiet) {
                continue;
            }
            const double minWidth = state == MemberState::Alive ? 0 : kMinStateWidth;
            const QRectF box(left, top, std::max(right - left, minWidth), height);
            if (box.width() > 0 && (box != previous || state == MemberState::Dead)) {
                paintLaneState(painter, box, state);
                previous = box;
            }
        }
    };
    paintStates(/*quiet=*/true);
    // Dense ticks stay apart, so that they do not look like a suspect period.
    double nextX = scale.left;
    for (const base::WallTime time : suspicions) {
        if (const double x = scale.toX(time); x >= nextX && scale.range.contains(time)) {
            paintSuspicionTick(painter, x, top, height);
            nextX = x + kMinStateWidth + 2;
        }
    }
    paintStates(/*quiet=*/false);
}

void paintLaneShares(QPainter& painter, const recording::WallTimeScale& scale, double top,
                     double height, std::span<const recording::StateShares> periods) {
    for (const recording::StateShares& shares : periods) {
        const double left = std::round(scale.toX(shares.time.from));
        const double right = std::round(scale.toX(shares.time.until));
        if (right <= left) {
            continue;
        }
        for (const recording::LaneSlice& slice : sliceLane(shares)) {
            painter.fillRect(
                QRectF(QPointF(left, std::round(top + slice.top * height)),
                       QPointF(right, std::round(top + (slice.top + slice.height) * height))),
                laneStyle(slice.state).fill);
        }
    }
}

void paintGap(QPainter& painter, const QRectF& box) {
    painter.setRenderHint(QPainter::Antialiasing, false);
    painter.fillRect(box, theme().sunken);
    painter.fillRect(box, QBrush(theme().borderStrong, Qt::BDiagPattern));
    painter.fillRect(QRectF(box.left(), box.top(), 1, box.height()), theme().borderStrong);
    painter.fillRect(QRectF(box.right() - 1, box.top(), 1, box.height()), theme().borderStrong);
}

void paintGaps(QPainter& painter, const recording::WallTimeScale& scale, double top, double height,
               std::span<const recording::TimeRange> gaps) {
    for (const recording::TimeRange& gap : gaps) {
        if (overlaps(gap, scale.range)) {
            const double left = std::round(scale.toX(gap.from));
            const double width = std::max(std::round(scale.toX(gap.until)) - left, 2.0);
            paintGap(painter, QRectF(left, top, width, height));
        }
    }
}

void paintCursorLine(QPainter& painter, const recording::WallTimeScale& scale, double top,
                     double height, std::optional<base::WallTime> cursor) {
    if (cursor && scale.range.contains(*cursor)) {
        painter.fillRect(QRectF(std::round(scale.toX(*cursor)), top, 1, height), theme().accent);
    }
}

void paintTickLabel(QPainter& painter, const QPointF& top, const QString& text, int width) {
    painter.setPen(theme().axis);
    painter.drawText(placeTimeLabel(painter, top, text, 1, width), Qt::AlignCenter, text);
}

void paintTimeBadge(QPainter& painter, const QPointF& top, const QString& text, int width) {
    const QRectF badge = placeTimeLabel(painter, top, text, scaled(6), width);
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme().tooltip);
    painter.drawRoundedRect(badge, 4, 4);
    painter.setPen(theme().tooltipText);
    painter.drawText(badge, Qt::AlignCenter, text);
}

}  // namespace swimscope::gui
