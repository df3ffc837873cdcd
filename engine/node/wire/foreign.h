#pragma once

#include <optional>

#include "engine/common/base/bytes.h"
#include "engine/common/base/phrase.h"

namespace swimscope::wire {

/// Returns an error message if `bytes` starts like HTTP, TLS or SSH, and nullopt otherwise. No
/// memberlist message has these prefixes.
std::optional<base::Phrase> detectForeignProtocol(base::BytesView bytes);

}  // namespace swimscope::wire
