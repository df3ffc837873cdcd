#pragma once

#include <optional>
#include <string>

#include "engine/base/bytes.h"

namespace swimscope::app_protocols {

/// Formats the result of Go's Time.MarshalBinary(), or a whole msgpack timestamp extension, as in
/// RFC 3339. Returns nullopt for other bytes and for a time outside the years 1970 to 2199, except
/// Go's zero time. Callable from any thread.
std::optional<std::string> formatGoTime(base::BytesView bytes);

}  // namespace swimscope::app_protocols
