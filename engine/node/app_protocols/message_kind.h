#pragma once

#include <string>
#include <string_view>

#include "engine/common/base/bytes.h"

namespace swimscope::app_protocols {

/// Returns a short label for a content type: "text", "JSON", "bytes" or the type itself.
std::string describeContentType(std::string_view contentType);
/// Returns true for a Serf message that nodes send to each other, if it has the fields that every
/// Serf version sets.
bool looksLikeSerfMessage(base::BytesView bytes);

}  // namespace swimscope::app_protocols
