#pragma once

#include <string>

namespace swimscope::service {

/// Contents of docs/findings.md at build time.
extern const char* const kFindingsMarkdown;

/// Returns kFindingsMarkdown as an HTML page. The heading of each finding has its code as the
/// anchor, and the other text stays preformatted. Thread-safe.
std::string renderFindingsPage();

}  // namespace swimscope::service
