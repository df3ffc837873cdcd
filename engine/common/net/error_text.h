#pragma once

#include <system_error>

#include "engine/common/base/phrase.h"
#include "engine/common/io/failure.h"

namespace swimscope::net {

/// Describes a system error. Common network errors are translatable; the rest use the system's
/// message.
base::Phrase describeError(const std::error_code& error);

/// Converts a system error to a failure category and a description.
io::NetworkError toNetworkError(const std::error_code& error);

}  // namespace swimscope::net
