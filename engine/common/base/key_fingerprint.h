#pragma once

#include <string>

#include "engine/common/base/bytes.h"

namespace swimscope::base {

/// Returns the first four hexadecimal digits of the key's SHA-256. They distinguish the keys of a
/// keyring, and are too few to identify a key in a search. Thread-safe.
std::string fingerprintKey(BytesView key);

}  // namespace swimscope::base
