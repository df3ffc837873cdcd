#pragma once

#include <string>
#include <utility>
#include <vector>

#include "engine/programs/cli/output/text_style.h"

namespace swimscope::cli {

struct TableCell {
    TableCell(std::string content, Color paint = Color::Default)
        : text(std::move(content)), color(paint) {}
    TableCell(const char* content) : text(content) {}

    /// Escaped text without line breaks.
    std::string text;
    Color color = Color::Default;
};
using TableRow = std::vector<TableCell>;

/// Formats rows of equal length as aligned columns, two spaces apart and without trailing spaces.
/// The first row is the header. Width is measured in code points.
///
/// `optionalColumns` contains titles, least important first. Such a column is omitted if it is
/// empty. If the table exceeds `style.width`, a wide optional last column is truncated, then
/// optional columns are omitted in order, and then the widest columns are truncated. Without a
/// width limit, a very long cell affects only its own row.
std::string formatTable(const std::vector<TableRow>& rows, const TextStyle& style = {},
                        const std::vector<std::string>& optionalColumns = {});

}  // namespace swimscope::cli
