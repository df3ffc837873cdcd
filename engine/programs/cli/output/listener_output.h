#pragma once

#include <string>
#include <vector>

#include "engine/common/platform/listeners.h"

namespace swimscope::cli {

/// Formats the output of `status` without an address, as a table or as one JSON line.
std::string formatListeners(const std::vector<platform::LocalListener>& listeners, bool asJson);

}  // namespace swimscope::cli
