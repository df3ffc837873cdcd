#pragma once

#include <string>
#include <string_view>

#include "engine/base/bytes.h"

namespace swimscope::apps {

/// Returns a short label for a content type: "text", "JSON", "bytes" or the type itself.
std::string describeContentType(std::string_view contentType);
/// Returns a short label for another program's message, such as "Alertmanager silence", "Serf
/// query", "text" or "bytes". Names a product only if the message decodes successfully.
std::string describeRawMessage(base::BytesView bytes);
/// Returns true if the bytes decode as a Serf message that nodes send to each other.
bool looksLikeSerfMessage(base::BytesView bytes);
/// Returns true for a Serf message that contains gossip keys and must not be displayed.
bool containsKeys(base::BytesView bytes);

}  // namespace swimscope::apps
