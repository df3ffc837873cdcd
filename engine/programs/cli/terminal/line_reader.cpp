#include "engine/programs/cli/terminal/line_reader.h"

#include <algorithm>

namespace swimscope::cli {

void LineReader::feed(std::string_view text) {
    m_text.erase(0, m_offset);
    m_searched -= std::min(m_offset, m_searched);
    m_offset = 0;
    m_text += text;
}

LineReader::Line LineReader::makeLine(std::string_view text) {
    if (text.size() > kMaxLine) {
        return {.text = {}, .tooLong = true};
    }
    if (text.ends_with('\r')) {
        text.remove_suffix(1);
    }
    return {.text = std::string(text)};
}

void LineReader::clearBuffer() {
    m_text.clear();
    m_offset = 0;
    m_searched = 0;
}

std::optional<LineReader::Line> LineReader::takeUnterminatedLine() {
    if (m_skipping) {
        clearBuffer();
        return std::nullopt;
    }
    const std::string_view text = std::string_view(m_text).substr(m_offset);
    const bool needsMoreInput = !m_ended && text.size() <= kMaxLine;
    if (text.empty() || needsMoreInput) {
        return std::nullopt;
    }
    Line line = makeLine(text);
    m_skipping = line.tooLong;
    clearBuffer();
    return line;
}

std::optional<LineReader::Line> LineReader::next() {
    while (true) {
        const std::size_t end = m_text.find('\n', std::max(m_offset, m_searched));
        if (end == std::string::npos) {
            m_searched = m_text.size();
            return takeUnterminatedLine();
        }
        const std::string_view text = std::string_view(m_text).substr(m_offset, end - m_offset);
        m_offset = end + 1;
        if (!m_skipping) {
            return makeLine(text);
        }
        // The newline ends the discarded line.
        m_skipping = false;
    }
}

}  // namespace swimscope::cli
