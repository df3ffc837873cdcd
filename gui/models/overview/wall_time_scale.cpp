#include "gui/models/overview/wall_time_scale.h"

#include <QDateTime>
#include <cmath>

namespace swimscope::gui {

std::vector<recording::TimeRange> findGaps(const std::vector<recording::TimeRange>& observed) {
    std::vector<recording::TimeRange> gaps;
    for (std::size_t i = 1; i < observed.size(); ++i) {
        if (observed[i - 1].until < observed[i].from) {
            gaps.push_back({observed[i - 1].until, observed[i].from});
        }
    }
    return gaps;
}

double WallTimeScale::toX(recording::WallTime time) const {
    return axis().toPixel(axis().clamp(toEpochSeconds(time)));
}

recording::WallTime WallTimeScale::toTime(double x) const {
    return fromEpochTime(std::llround(1000 * axis().clamp(axis().toValue(x))));
}

std::vector<WallTimeScale::Tick> WallTimeScale::ticks(double minDistance) const {
    constexpr double kSecondsPerDay = 86400;
    const double step = axis().clockTickStep(minDistance);
    const int offset = QDateTime::fromMSecsSinceEpoch(toEpochTime(range.from)).offsetFromUtc();
    std::vector<Tick> result;
    for (const double seconds : axis().ticks(step, -offset)) {
        const qint64 at = std::llround(seconds);
        const QDateTime local = QDateTime::fromSecsSinceEpoch(at);
        const bool showsDate = step >= kSecondsPerDay || local.time() == QTime(0, 0);
        result.push_back({fromEpochTime(at * 1000),
                          showsDate
                              ? local.date().toString(Qt::ISODate)
                              : local.toString(QLatin1String(step < 60 ? "HH:mm:ss" : "HH:mm"))});
    }
    return result;
}

}  // namespace swimscope::gui
