#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/base/result.h"

namespace swimscope::session {

struct ConsoleToken {
    std::string text;
    /// Where it begins in the line, its quote included, and the place behind its end.
    std::size_t begin = 0;
    std::size_t end = 0;
};

inline constexpr std::string_view kWhitespace = " \t\r\n";

/// The words of a line and whether every quote was closed; one left open ends with the line.
std::pair<std::vector<ConsoleToken>, bool> scanTokens(std::string_view line);

/// The words of a line; quotes group, `\"` and `\\` inside them escape. An error when a quote never
/// ends.
base::Result<std::vector<ConsoleToken>> tokenize(std::string_view line);

/// True when a line would take the word apart or lose it.
bool needsQuotes(const std::string& word);
/// The word as tokenize() reads it back, whatever it holds.
std::string quoteToken(const std::string& word);

/// The words of one line after its command, taken from the front.
class Arguments {
public:
    Arguments(std::string_view line, std::vector<ConsoleToken> tokens)
        : m_line(line), m_tokens(std::move(tokens)) {}

    bool empty() const { return m_next == m_tokens.size(); }
    std::size_t remaining() const { return m_tokens.size() - m_next; }
    std::string take() { return m_tokens[m_next++].text; }
    bool takeIf(std::string_view text);
    std::vector<std::string> takeAll();
    /// Returns true if the next word starts with "--" and is not quoted.
    bool isAtOption() const;
    /// Takes the rest of the line exactly as typed, without trailing blanks. If the rest is a
    /// single quoted string, returns its content.
    std::string takeText();

private:
    std::string_view m_line;
    std::vector<ConsoleToken> m_tokens;
    std::size_t m_next = 1;
};

}  // namespace swimscope::session
