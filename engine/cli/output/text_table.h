#pragma once

#include <string>
#include <vector>

namespace swimscope::cli {

/// Formats rows as aligned columns, two spaces apart and without trailing spaces. Width is measured
/// in code points. A very long cell affects only its own row. Rows may have different lengths.
std::string alignColumns(const std::vector<std::vector<std::string>>& rows);

}  // namespace swimscope::cli
