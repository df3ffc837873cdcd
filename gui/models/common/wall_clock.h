#pragma once

#include <QtGlobal>
#include <chrono>

#include "engine/events/event_record.h"

namespace swimscope::gui {

/// Pairs a monotonic instant with its wall-clock time, in order to convert nearby instants.
/// Wall-clock times are in milliseconds since the epoch.
struct WallClock {
    base::Instant instant{};
    qint64 wall = 0;

    static WallClock fromEvent(const events::EventRecord& report) {
        return {report.instant, base::toUnixMilliseconds(report.wallTime)};
    }
    qint64 toWallTime(base::Instant time) const {
        return wall + std::chrono::duration_cast<std::chrono::milliseconds>(time - instant).count();
    }
};

/// Returns the wall-clock time of an event, in milliseconds since the epoch.
inline qint64 wallTime(const events::EventRecord& report) {
    return WallClock::fromEvent(report).wall;
}

}  // namespace swimscope::gui
