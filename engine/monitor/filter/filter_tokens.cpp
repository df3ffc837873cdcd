#include "engine/monitor/filter/filter_tokens.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/filter/fold_case.h"

namespace swimscope::filter {

namespace {

constexpr std::string_view kComparisonCharacters = ":=~<>";
constexpr std::string_view kLowercaseLetters = "abcdefghijklmnopqrstuvwxyz";

/// Returns the length of the space at the start of `text`, or 0. Input methods and pasted text have
/// the last two spaces.
std::size_t measureSpace(std::string_view text) {
    for (const std::string_view space : {" ", "\t", "\r", "\n", "\u00a0", "\u3000"}) {
        if (text.starts_with(space)) {
            return space.size();
        }
    }
    return 0;
}

bool startsWithDelimiter(std::string_view text) {
    return text.empty() || measureSpace(text) > 0 || std::string_view("()|").contains(text.front());
}

std::size_t findDelimiter(std::string_view text) {
    std::size_t end = 0;
    while (!startsWithDelimiter(text.substr(end))) {
        ++end;
    }
    return end;
}

/// Before `:`, `=` and `~`, a name has only letters, so that an address such as db-1:7946 or [::1]
/// remains free text.
bool isFieldName(std::string_view name, char comparison) {
    if (name.starts_with("tag.")) {
        return name.size() > 4;
    }
    if (name.empty() || !kLowercaseLetters.contains(name.front())) {
        return false;
    }
    const bool isOrder = comparison == '<' || comparison == '>';
    const std::string letters = std::string(kLowercaseLetters) + (isOrder ? "0123456789_." : "");
    return name.find_first_not_of(letters) == name.npos;
}

class FilterTokenizer {
public:
    FilterTokenizer(std::string_view text, FieldSyntax syntax) : m_rest(text), m_syntax(syntax) {}

    FilterTokens tokenize() {
        while (m_error.empty() && skipWhitespace()) {
            readToken();
        }
        if (!m_error.empty()) {
            return {{}, {m_error, m_rest.empty()}};
        }
        return {std::move(m_tokens), {}};
    }

private:
    bool skipWhitespace() {
        while (const std::size_t length = measureSpace(m_rest)) {
            m_rest.remove_prefix(length);
        }
        return !m_rest.empty();
    }

    std::string take(std::size_t length) {
        std::string taken(m_rest.substr(0, length));
        m_rest.remove_prefix(taken.size());
        return taken;
    }

    /// As free text, the three words of "rtt > 50" would select unrelated rows.
    bool startsWithDetachedComparison() const {
        if (m_tokens.empty() || m_tokens.back().kind != FilterToken::Kind::Term) {
            return false;
        }
        const FilterToken& word = m_tokens.back();
        // Free text can start with a colon, as in ::1.
        const std::string_view signs = word.path ? ":=~<>" : "=~<>";
        return word.comparison.empty() &&
               (signs.contains(m_rest.front()) || m_rest.starts_with("!="));
    }

    void readToken() {
        if (startsWithDetachedComparison()) {
            const std::string sign = m_rest.starts_with("!=") ? take(2) : readComparison();
            m_error = base::phrase("Remove the spaces around \"{0}\", or quote the text", sign);
            return;
        }
        // In the order of FilterToken::Kind.
        constexpr std::string_view kOperators = "()|!";
        if (const std::size_t index = kOperators.find(m_rest.front()); index != kOperators.npos) {
            m_tokens.push_back({static_cast<FilterToken::Kind>(index)});
            take(1);
            return;
        }
        FilterToken& token = m_tokens.emplace_back();
        if (m_rest.starts_with('"')) {
            token.value = readQuotedText();
            return;
        }
        if (foldCase(m_rest.substr(0, kPathPrefix.size())) == kPathPrefix) {
            readPath(token);
        } else {
            readFieldName(token);
        }
        if (token.path && token.comparison.empty()) {
            return;
        }
        const bool isQuoted = m_rest.starts_with('"');
        token.value = isQuoted ? readQuoted() : take(findDelimiter(m_rest));
        const bool mayBeEmpty = token.comparison.empty() || (token.path && isQuoted);
        if (m_error.empty() && token.value.empty() && !mayBeEmpty) {
            m_error =
                base::phrase("Expected a value after \"{0}\"", token.field + token.comparison);
        }
    }

    void readFieldName(FilterToken& token) {
        const std::size_t end =
            m_rest.substr(0, findDelimiter(m_rest)).find_first_of(kComparisonCharacters);
        if (end == m_rest.npos || end == 0) {
            return;
        }
        std::string name = foldCase(m_rest.substr(0, end));
        const bool isTagKey = m_syntax == FieldSyntax::TagKeys && m_rest[end] == '=';
        if (isTagKey || isFieldName(name, m_rest[end])) {
            token.field = std::move(name);
            take(end);
            token.comparison = readComparison();
        }
    }

    void readPath(FilterToken& token) {
        take(kPathPrefix.size());
        token.path = payload::FieldPath::take(m_rest);
        const bool hasComparison =
            !m_rest.empty() && kComparisonCharacters.contains(m_rest.front());
        if (m_rest.starts_with("!=")) {
            m_error =
                base::phrase("Invalid operator \"!=\". To negate a condition, start it with \"!\"");
        } else if (!token.path || (!hasComparison && !startsWithDelimiter(m_rest))) {
            m_error = base::phrase(
                "Invalid path: expected one such as field.reading.temp, field.3.1 or field.\"a "
                "b\"");
        } else if (hasComparison) {
            token.field = std::string(kPathPrefix) + token.path->toString();
            token.comparison = readComparison();
        } else {
            token.value = std::string(kPathPrefix) + token.path->toString();
        }
    }

    std::string readComparison() {
        return take(m_rest.starts_with("<=") || m_rest.starts_with(">=") ? 2 : 1);
    }

    std::string readQuoted() {
        std::optional<std::string> text = payload::takeQuoted(m_rest);
        if (!text) {
            m_error = base::phrase("Missing closing quotation mark");
        }
        return std::move(text).value_or("");
    }

    std::string readQuotedText() {
        const std::string_view start = m_rest;
        std::string text = readQuoted();
        if (!m_rest.starts_with(':')) {
            return text;
        }
        // Indented JSON has a space after the colon, and the searched text has none.
        text = start.substr(0, start.size() - m_rest.size() + 1);
        take(1);
        skipWhitespace();
        while (!startsWithDelimiter(m_rest)) {
            text += m_rest.starts_with('"') ? '"' + readQuoted() + '"' : take(1);
        }
        return text;
    }

    std::string_view m_rest;
    const FieldSyntax m_syntax;
    std::vector<FilterToken> m_tokens;
    base::Phrase m_error;
};

}  // namespace

FilterTokens tokenizeFilter(std::string_view text, FieldSyntax syntax) {
    return FilterTokenizer(text, syntax).tokenize();
}

std::string quoteFilterValue(std::string_view value) {
    const bool needsQuotes = value.contains('"') || findDelimiter(value) < value.size();
    return needsQuotes ? payload::addQuotes(value) : std::string(value);
}

std::string makeFilterTerm(const std::string& field, const std::string& comparison,
                           const std::string& value) {
    for (const std::string& written : {value, payload::addQuotes(value)}) {
        std::string term = field + comparison + written;
        const std::vector<FilterToken> parsed = tokenizeFilter(term).tokens;
        if (parsed.size() != 1) {
            continue;
        }
        const FilterToken& token = parsed.front();
        const bool roundTrips =
            token.field == field && token.comparison == comparison && token.value == value;
        const bool isPresenceTest = token.path && comparison.empty();
        const bool acceptsValue = token.path || !value.empty();
        if (roundTrips && !isPresenceTest && acceptsValue) {
            return term;
        }
    }
    return {};
}

std::string appendFilterTerm(std::string_view text, std::string_view term) {
    const std::vector<FilterToken> parsed = tokenizeFilter(text).tokens;
    if (parsed.empty()) {
        return std::string(term);
    }
    text = text.substr(0, text.find_last_not_of(" \t") + 1).substr(text.find_first_not_of(" \t"));
    if (text == term) {
        return std::string(term);
    }
    const bool hasOr = std::ranges::contains(parsed, FilterToken::Kind::Or, &FilterToken::kind);
    return (hasOr ? '(' + std::string(text) + ')' : std::string(text)) + ' ' + std::string(term);
}

}  // namespace swimscope::filter
