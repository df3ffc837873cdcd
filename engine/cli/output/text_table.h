#pragma once

#include <string>
#include <vector>

namespace swimscope::cli {

/// Rows of cells as lines whose columns stand below each other, two blanks apart, without blanks at
/// the end. A cell is as wide as it has code points; one that is very long pushes nothing aside in
/// other lines. Rows may have different lengths.
std::string alignColumns(const std::vector<std::vector<std::string>>& rows);

}  // namespace swimscope::cli
