#include "engine/programs/options/text_wrap.h"

#include <algorithm>
#include <cstdint>
#include <optional>

#include "engine/common/base/bytes.h"
#include "engine/common/platform/terminal_control.h"

namespace swimscope::options {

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

struct MeasuredText {
    std::size_t bytes = 0;
    std::size_t columns = 0;
};

/// Measures the longest prefix of `text` that takes at most `maxColumns`.
MeasuredText measure(std::string_view text, std::size_t maxColumns) {
    // Loading the locale takes longer than measuring a line of ASCII.
    std::optional<platform::Utf8Locale> locale;
    MeasuredText taken;
    while (taken.bytes < text.size()) {
        const std::string_view rest = text.substr(taken.bytes);
        std::size_t length = base::utf8SequenceLength(base::asBytes(rest));
        std::size_t columns = 1;
        if (rest.starts_with('\x1b')) {
            length = std::min(rest.find('m'), rest.size() - 1) + 1;
            columns = 0;
        } else if (length > 1) {
            if (!locale) {
                locale.emplace();
            }
            const char32_t code = base::decodeCodePoint(base::asBytes(rest.substr(0, length)));
            columns = platform::characterWidth(static_cast<wchar_t>(code));
        }
        if (taken.columns + columns > maxColumns) {
            break;
        }
        taken.bytes += std::max<std::size_t>(length, 1);
        taken.columns += columns;
    }
    return taken;
}

}  // namespace

std::size_t displayWidth(std::string_view text) {
    return measure(text, SIZE_MAX).columns;
}

std::string_view takeColumns(std::string_view text, std::size_t width) {
    return text.substr(0, measure(text, width).bytes);
}

std::string wrapLine(std::string_view line, std::size_t width, std::size_t indent) {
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

std::string wrapText(std::string_view text, std::size_t width) {
    if (width == 0) {
        return std::string(text);
    }
    std::string wrapped;
    for (std::size_t end = text.find('\n'); end != text.npos; end = text.find('\n')) {
        const std::string_view line = text.substr(0, end);
        wrapped += wrapLine(line, width, findHangingIndent(line)) + "\n";
        text.remove_prefix(end + 1);
    }
    return wrapped + wrapLine(text, width, findHangingIndent(text));
}

}  // namespace swimscope::options
