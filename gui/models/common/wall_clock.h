#pragma once

#include <QDateTime>
#include <chrono>

#include "engine/monitor/events/feed.h"
#include "gui/models/common/saturating.h"

namespace swimscope::gui {

inline QDateTime toDateTime(base::WallTime time) {
    return QDateTime::fromMSecsSinceEpoch(base::toUnixMilliseconds(time));
}

inline base::WallTime fromDateTime(const QDateTime& time) {
    return base::fromUnixMilliseconds(time.toMSecsSinceEpoch());
}

inline base::WallTime currentWallTime() {
    return base::fromUnixMilliseconds(QDateTime::currentMSecsSinceEpoch());
}

/// Returns the wall-clock time of an event. It is rounded down to milliseconds, the resolution of
/// the history, so that live and recorded times compare equal.
inline base::WallTime wallTime(const events::FeedRecord& report) {
    return base::fromUnixMilliseconds(base::toUnixMilliseconds(report.wallTime));
}

/// Pairs a monotonic instant with its wall-clock time, in order to convert nearby instants.
struct WallClock {
    base::Instant instant{};
    base::WallTime wall{};

    static WallClock fromRecord(const events::FeedRecord& report) {
        return {report.instant, wallTime(report)};
    }
    base::WallTime toWallTime(base::Instant time) const {
        return addSaturating(wall,
                             std::chrono::duration_cast<std::chrono::milliseconds>(time - instant));
    }
};

}  // namespace swimscope::gui
