#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/common/base/result.h"
#include "engine/payload/schema.h"

namespace swimscope::cli {

struct ConsoleToken {
    std::string text;
    /// Byte range of the token in the line, including its quotes. `end` is exclusive.
    std::size_t begin = 0;
    std::size_t end = 0;
};

inline constexpr std::string_view kWhitespace = " \t\r\n";

/// Returns the tokens of a line and whether all quotes were closed. An unclosed quote extends to
/// the end of the line.
std::pair<std::vector<ConsoleToken>, bool> scanTokens(std::string_view line);

/// Splits a line into tokens. Double quotes group words, and `\"` and `\\` are escapes inside them.
/// Fails on an unclosed quote.
base::Result<std::vector<ConsoleToken>> tokenize(std::string_view line);

/// Returns true if the word is empty or contains whitespace or a double quote.
bool needsQuotes(const std::string& word);
/// Quotes and escapes a word so that tokenize() returns it unchanged.
std::string quoteToken(const std::string& word);

/// Cursor over the tokens that follow the command name on a console line.
class ConsoleArguments {
public:
    ConsoleArguments(std::string_view line, std::vector<ConsoleToken> tokens,
                     payload::SchemaRef schema = {})
        : m_line(line), m_tokens(std::move(tokens)), m_schema(std::move(schema)) {}

    /// Returns the schema with which a payload on the line is encoded.
    const payload::SchemaRef& schema() const { return m_schema; }

    bool empty() const { return m_next == m_tokens.size(); }
    std::size_t remaining() const { return m_tokens.size() - m_next; }
    std::string takeNext() { return m_tokens[m_next++].text; }
    bool takeIf(std::string_view text);
    std::vector<std::string> takeAll();
    /// Returns true if the next word starts with "--" and is not quoted.
    bool isNextOption() const;
    /// Takes the rest of the line exactly as typed, without trailing blanks. If the rest is a
    /// single quoted string, returns its content.
    std::string takeRestOfLine();

private:
    std::string_view m_line;
    std::vector<ConsoleToken> m_tokens;
    payload::SchemaRef m_schema;
    std::size_t m_next = 1;
};

}  // namespace swimscope::cli
