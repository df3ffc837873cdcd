#pragma once

#include <cstddef>

#include "engine/common/base/result.h"

namespace swimscope::session {

/// Checks that this process can open `count` more file descriptors. The error contains the system's
/// reason. Thread-safe.
base::Status checkFreeFileDescriptors(std::size_t count);

}  // namespace swimscope::session
