#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace swimscope::cli {

/// Splits a text stream into lines. A line longer than kMaxLine is discarded and reported once.
class LineReader {
public:
    static constexpr std::size_t kMaxLine = 8u << 20;

    struct Line {
        std::string text;
        /// True if the line was discarded, in which case `text` is empty.
        bool tooLong = false;
    };

    void feed(std::string_view text);
    /// Marks the end of the input. Remaining text without a newline becomes the last line.
    void markEndOfInput() { m_ended = true; }
    bool hasEnded() const { return m_ended; }
    /// Returns the next complete line without its terminator, or nullopt if there is none.
    std::optional<Line> next();

private:
    /// Returns the text after the last newline if the input has ended or the text is too long.
    std::optional<Line> takeUnterminatedLine();
    void clearBuffer();
    static Line makeLine(std::string_view text);

    std::string m_text;
    /// Offset of the first line that has not been returned yet.
    std::size_t m_offset = 0;
    /// Offset up to which the buffer has been searched for a newline.
    std::size_t m_searched = 0;
    /// True while the rest of a line that was reported as too long is discarded.
    bool m_skipping = false;
    bool m_ended = false;
};

}  // namespace swimscope::cli
