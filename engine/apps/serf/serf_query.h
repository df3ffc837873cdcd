#pragma once

#include <string>
#include <string_view>

#include "engine/apps/event.h"
#include "engine/apps/serf/serf_message.h"

namespace swimscope::apps {

/// Returns true if all filters of the query select this node. Tag filters are Go regular
/// expressions, but only literal text with optional ^ and $ anchors is supported, to avoid running
/// a regex engine on untrusted input. Other expressions never match.
bool matchesFilters(const SerfQuery& query, std::string_view node, const Tags& tags);

/// Returns a displayable summary of the query's payload. The payload of key queries is hidden.
std::string summarizeQuery(const SerfQuery& query);

}  // namespace swimscope::apps
