#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "engine/base/sentence.h"
#include "engine/watch/chart.h"

namespace swimscope::diagnosis {

/// Returns untrusted text in single quotes, truncated and without control characters.
std::string quoteUntrusted(std::string_view text);

/// What was done and what came back, a line each.
std::vector<base::Phrase> formatEvidence(const watch::EndpointCheckResult& check);

}  // namespace swimscope::diagnosis
