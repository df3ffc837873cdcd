#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace swimscope::options {

/// Returns the number of terminal columns of `text`, in which color sequences take none.
std::size_t displayWidth(std::string_view text);

/// Returns the longest prefix of `text` that takes at most `width` columns.
std::string_view takeColumns(std::string_view text, std::size_t width);

/// Breaks one line at spaces to fit `width` columns, and indents the following lines by `indent`.
std::string wrapLine(std::string_view line, std::size_t width, std::size_t indent);

/// Breaks each line at spaces to fit `width` columns, with a hanging indent. A width of 0 means no
/// limit. Never breaks a word or the command after "run: ", so that both can be copied.
std::string wrapText(std::string_view text, std::size_t width);

}  // namespace swimscope::options
