#include "gui/models/overview/wall_time_scale.h"

#include <QDateTime>
#include <algorithm>
#include <cmath>

namespace swimscope::gui {
namespace {

constexpr qint64 kSecondsPerDay = 86400;

qint64 chooseTickSeconds(double minSeconds) {
    for (const int step :
         {1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10800, 21600, 43200}) {
        if (step >= minSeconds) {
            return step;
        }
    }
    return static_cast<qint64>(std::ceil(minSeconds / kSecondsPerDay)) * kSecondsPerDay;
}

}  // namespace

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
    const double share = static_cast<double>((time - range.from).count()) /
                         static_cast<double>(std::max<qint64>(range.length().count(), 1));
    return left + std::clamp(share, 0.0, 1.0) * (right - left);
}

recording::WallTime WallTimeScale::toTime(double x) const {
    const double share = std::clamp((x - left) / std::max(right - left, 1.0), 0.0, 1.0);
    return range.from + std::chrono::round<std::chrono::milliseconds>(share * range.length());
}

std::vector<WallTimeScale::Tick> WallTimeScale::ticks(double minDistance) const {
    const double seconds = std::chrono::duration<double>(range.length()).count();
    const qint64 step = chooseTickSeconds(seconds * minDistance / std::max(right - left, 1.0));
    const qint64 offset = QDateTime::fromMSecsSinceEpoch(toEpochTime(range.from)).offsetFromUtc();
    const qint64 first = ((toEpochTime(range.from) + 999) / 1000 + offset + step - 1) / step * step;
    std::vector<Tick> result;
    for (qint64 at = first - offset; at * 1000 <= toEpochTime(range.until); at += step) {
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
