#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace swimscope::cli {

constexpr bool startsCodePoint(char c) {
    return (static_cast<unsigned char>(c) & 0xc0) != 0x80;
}

/// Returns the number of code points outside color sequences.
std::size_t displayWidth(std::string_view text);

/// Breaks each line at spaces to fit `width` columns, with a hanging indent. A width of 0 means no
/// limit. Never breaks a word or the command after "run: ", so that both can be copied.
std::string wrapText(std::string_view text, std::size_t width);

}  // namespace swimscope::cli
