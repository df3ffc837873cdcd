#pragma once

#include <string>
#include <vector>

#include "engine/common/base/result.h"
#include "engine/programs/service/config.h"

namespace swimscope::service {

/// Checks that this process could listen on the HTTP address and the socket, and write to the
/// history folders. Leaves no file behind. Blocks on file I/O.
///
/// An address or socket that is in use is not an error, because the check also runs before a reload
/// of the running service. The result lists these addresses and paths.
base::Result<std::vector<std::string>> checkResources(const Config& config);

}  // namespace swimscope::service
