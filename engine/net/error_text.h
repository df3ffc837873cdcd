#pragma once

#include <system_error>

#include "engine/base/phrase.h"
#include "engine/io/failure.h"

namespace swimscope::net {

/// What the system says went wrong: what operators meet every day in the window's language, the
/// rest in the system's own words.
base::Phrase describeError(const std::error_code& error);

/// The same, with what it means for whoever wanted to send.
io::NetworkError toNetworkError(const std::error_code& error);

}  // namespace swimscope::net
