#include "engine/programs/cli/output/text_wrap.h"

#include <algorithm>

namespace swimscope::cli {

namespace {

/// Aligns with the text after an arrow or a label, and otherwise indents the line further.
std::size_t findHangingIndent(std::string_view line) {
    constexpr std::size_t kMaxLabelWidth = 16;
    constexpr std::size_t kExtraIndent = 2;
    constexpr std::string_view kArrow = "-> ";
    const std::size_t start = std::min(line.find_first_not_of(' '), line.size());
    if (line.substr(start).starts_with(kArrow)) {
        return start + kArrow.size();
    }
    const std::size_t labelEnd = line.find_first_not_of(' ', line.find("  ", start));
    const std::size_t labelWidth = displayWidth(line.substr(0, labelEnd));
    const bool hasLabel = labelEnd != line.npos && labelWidth <= kMaxLabelWidth;
    return hasLabel ? labelWidth : start + kExtraIndent;
}

/// Returns the end of the word or command that begins at `start`.
std::size_t findBreak(std::string_view line, std::size_t start) {
    const std::string_view before = line.substr(0, start);
    if (before.ends_with(", run: ") || before.ends_with("Run: ")) {
        start = line.find(". ", start);
    }
    return std::min(line.find(' ', start), line.size());
}

std::string wrapLine(std::string_view line, std::size_t width) {
    const std::size_t indent = findHangingIndent(line);
    std::string text;
    std::size_t column = 0;
    for (std::size_t end = 0; line.find_first_not_of(' ', end) != line.npos;) {
        const std::size_t start = line.find_first_not_of(' ', end);
        std::size_t spaces = start - end;
        end = findBreak(line, start);
        const std::string_view word = line.substr(start, end - start);
        if (column > indent && column + spaces + displayWidth(word) > width) {
            text += '\n';
            column = 0;
            spaces = indent;
        }
        text.append(spaces, ' ').append(word);
        column += spaces + displayWidth(word);
    }
    return text;
}

}  // namespace

std::size_t displayWidth(std::string_view text) {
    std::size_t width = 0;
    bool isInColor = false;
    for (const char c : text) {
        if (isInColor || c == '\x1b') {
            isInColor = c != 'm';
        } else if (startsCodePoint(c)) {
            ++width;
        }
    }
    return width;
}

std::string wrapText(std::string_view text, std::size_t width) {
    if (width == 0) {
        return std::string(text);
    }
    std::string wrapped;
    for (std::size_t end = text.find('\n'); end != text.npos; end = text.find('\n')) {
        wrapped += wrapLine(text.substr(0, end), width) + "\n";
        text.remove_prefix(end + 1);
    }
    return wrapped + wrapLine(text, width);
}

}  // namespace swimscope::cli
