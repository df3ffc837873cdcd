#pragma once

#include "engine/common/base/time.h"

using namespace std::chrono_literals;

/// Returns the time that lies `offset` after the Unix epoch.
constexpr swimscope::base::WallTime unixTime(swimscope::base::Duration offset) {
    return swimscope::base::WallTime(offset);
}
