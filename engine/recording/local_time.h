#pragma once

#include <chrono>
#include <string>

#include "engine/recording/summary.h"

/// Formats the times of a recording in the time zone of this host. Thread-safe.
namespace swimscope::recording {

/// Returns the difference between local time and UTC at `time`.
std::chrono::seconds utcOffsetAt(base::WallTime time);
/// Formats the local time with a strftime() pattern.
std::string formatLocalTime(base::WallTime time, const char* pattern);
/// Formats a time such as "2026-01-31 13:00:00 UTC+01:00". A zero offset is omitted.
std::string formatDateTime(base::WallTime time);

}  // namespace swimscope::recording
