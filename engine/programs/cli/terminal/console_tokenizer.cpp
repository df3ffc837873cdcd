#include "engine/programs/cli/terminal/console_tokenizer.h"

#include <iomanip>
#include <sstream>

namespace swimscope::cli {

namespace {

/// Reads a quoted string, starting after its opening quote. Returns false if the closing quote is
/// missing.
bool readQuoted(std::string_view line, std::size_t& at, std::string& text) {
    while (at < line.size() && line[at] != '"') {
        const std::string_view rest = line.substr(at);
        const bool isEscape = rest.starts_with("\\\"") || rest.starts_with("\\\\");
        if (isEscape) {
            ++at;
        }
        text += line[at++];
    }
    if (at == line.size()) {
        return false;
    }
    ++at;
    return true;
}

}  // namespace

std::pair<std::vector<ConsoleToken>, bool> scanTokens(std::string_view line) {
    std::vector<ConsoleToken> tokens;
    bool closed = true;
    std::size_t at = 0;
    while ((at = line.find_first_not_of(kWhitespace, at)) != std::string_view::npos) {
        ConsoleToken word{{}, at, at};
        while (at < line.size() && !kWhitespace.contains(line[at])) {
            if (line[at] != '"') {
                word.text += line[at++];
                continue;
            }
            ++at;
            closed = readQuoted(line, at, word.text);
        }
        word.end = at;
        tokens.push_back(std::move(word));
    }
    return {std::move(tokens), closed};
}

base::Result<std::vector<ConsoleToken>> tokenize(std::string_view line) {
    auto [tokens, closed] = scanTokens(line);
    if (!closed) {
        return base::Error{base::phrase("Missing closing quote")};
    }
    return std::move(tokens);
}

bool needsQuotes(const std::string& word) {
    return word.empty() || word.find_first_of(kWhitespace) != std::string::npos ||
           word.contains('"');
}

std::string quoteToken(const std::string& word) {
    return (std::ostringstream() << std::quoted(word)).str();
}

bool ConsoleArguments::takeIf(std::string_view text) {
    if (empty() || m_tokens[m_next].text != text) {
        return false;
    }
    if (text.starts_with("--") && !isNextOption()) {
        return false;
    }
    ++m_next;
    return true;
}

std::vector<std::string> ConsoleArguments::takeAll() {
    std::vector<std::string> all;
    while (!empty()) {
        all.push_back(takeNext());
    }
    return all;
}

bool ConsoleArguments::isNextOption() const {
    return !empty() && m_line.substr(m_tokens[m_next].begin).starts_with("--");
}

std::string ConsoleArguments::takeRestOfLine() {
    const std::size_t end = m_line.find_last_not_of(kWhitespace) + 1;
    const std::size_t begin = m_tokens[m_next].begin;
    m_next = m_tokens.size();
    std::string content;
    std::size_t at = begin + 1;
    const bool isQuoted = m_line[begin] == '"' && readQuoted(m_line, at, content) && at == end;
    return isQuoted ? content : std::string(m_line.substr(begin, end - begin));
}

}  // namespace swimscope::cli
