#include "engine/monitor/filter/filter.h"

#include <chrono>
#include <compare>
#include <utility>

#include "engine/common/base/duration_parser.h"
#include "engine/common/base/text_list.h"
#include "engine/monitor/filter/fold_case.h"

namespace swimscope::filter {

namespace {

/// Maximum nesting depth, which protects against stack overflow.
constexpr int kMaxDepth = 50;

/// Returns milliseconds. A number without a unit means seconds.
std::optional<double> parseFilterDuration(const std::string& text) {
    const bool hasUnit = !text.empty() && text.back() >= 'a';
    return base::parseDuration(hasUnit ? text : text + 's', base::kLongestAge)
        .transform([](base::Duration parsed) {
            return std::chrono::duration<double, std::milli>(parsed).count();
        });
}

std::optional<double> parseFilterNumber(std::string text, FilterField::Type type) {
    if (type == FilterField::Duration) {
        return parseFilterDuration(text);
    }
    if (type == FilterField::Percentage && text.ends_with('%')) {
        text.pop_back();
    }
    return payload::ExactNumber::parse(text).and_then(&payload::ExactNumber::toDouble);
}

std::string joinWords(const std::vector<std::string>& words) {
    std::string text;
    for (const std::string& word : words) {
        base::appendItem(text, ", ", word);
    }
    return text;
}

base::Phrase describeExpectedValue(const FilterField& field, const std::string& name) {
    switch (field.type) {
        case FilterField::Keyword:
            return base::phrase("Invalid value for \"{0}\": expected one of {1}", name,
                                joinWords(field.values));
        case FilterField::Duration:
            return base::phrase("Invalid value for \"{0}\": expected a duration (example: {1})",
                                name, name + ">10s");
        default:
            return base::phrase("Invalid value for \"{0}\": expected a number (example: {1})", name,
                                name + ">50");
    }
}

bool isOrderComparison(std::string_view comparison) {
    return comparison.starts_with('<') || comparison.starts_with('>');
}

bool satisfies(std::string_view comparison, std::partial_ordering order) {
    if (order == 0) {
        return comparison != "<" && comparison != ">";
    }
    return comparison.starts_with(order < 0 ? '<' : '>');
}

}  // namespace

bool FilterTerm::matchesText(std::string_view text) const {
    return matchesFolded(foldCase(text));
}

bool FilterTerm::matchesFolded(std::string_view text) const {
    return !field || token.comparison == "~" ? text.contains(foldedValue) : text == foldedValue;
}

bool FilterTerm::matchesAny(const std::vector<std::string>& texts) const {
    return std::ranges::any_of(texts,
                               [this](const std::string& text) { return matchesText(text); });
}

bool FilterTerm::matchesNumber(std::optional<double> actual) const {
    return actual && number && satisfies(token.comparison, *actual <=> *number);
}

bool FilterTerm::matchesValue(const payload::FieldValue& value) const {
    if (token.comparison.empty()) {
        return true;
    }
    if (exactNumber && value.number) {
        return satisfies(token.comparison, *value.number <=> *exactNumber);
    }
    if (!isOrderComparison(token.comparison)) {
        return matchesText(value.text);
    }
    // JSON often has a 64-bit number as a string.
    const std::optional<payload::ExactNumber> digits = payload::ExactNumber::parse(value.text);
    return digits && satisfies(token.comparison, *digits <=> *exactNumber);
}

/// Recursive descent parser. It stops at the first error.
class Filter::Parser {
public:
    Parser(Filter& filter, std::vector<FilterToken> tokens, const FilterFields& fields)
        : m_filter(filter), m_tokens(std::move(tokens)), m_fields(fields) {}

    void parse() {
        Expression root = parseOr(0);
        if (m_pos < m_tokens.size()) {
            fail(base::phrase("Unmatched closing parenthesis"));
        }
        if (!hasFailed()) {
            m_filter.m_root = std::move(root);
        }
    }

private:
    using Kind = FilterToken::Kind;

    bool hasFailed() const { return !m_filter.m_error.message.empty(); }
    bool accept(Kind kind) {
        const bool isNext = m_pos < m_tokens.size() && m_tokens[m_pos].kind == kind;
        if (isNext) {
            ++m_pos;
        }
        return isNext;
    }
    bool hasOperand() const {
        return m_pos < m_tokens.size() && m_tokens[m_pos].kind != Kind::Or &&
               m_tokens[m_pos].kind != Kind::Close;
    }
    /// `canContinue` is true if the error is due to missing input. That makes the filter incomplete
    /// if no token follows.
    void fail(const base::Phrase& message, bool canContinue = false) {
        if (!hasFailed()) {
            m_filter.m_error = {message, canContinue && m_pos >= m_tokens.size()};
        }
    }

    Expression parseOr(int depth) {
        Expression any{Expression::Any};
        do {
            Expression& all = any.operands.emplace_back();
            do {
                all.operands.push_back(parseUnary(depth));
            } while (!hasFailed() && hasOperand());
        } while (!hasFailed() && accept(Kind::Or));
        return any;
    }

    Expression parseUnary(int depth) {
        if (depth > kMaxDepth) {
            fail(base::phrase("The filter expression is nested too deeply"));
            return {};
        }
        if (!hasOperand()) {
            fail(base::phrase("Expected a condition before or after the operator"), true);
            return {};
        }
        if (accept(Kind::Not)) {
            return {Expression::Not, {parseUnary(depth + 1)}};
        }
        if (accept(Kind::Open)) {
            Expression inner = parseOr(depth + 1);
            if (!accept(Kind::Close)) {
                fail(base::phrase("Missing closing parenthesis"), true);
            }
            return inner;
        }
        FilterTerm term{.token = m_tokens[m_pos++]};
        term.foldedValue = foldCase(term.token.value);
        if (!term.token.field.empty() || term.token.path) {
            resolveField(term);
        }
        return {Expression::Term, {}, std::move(term)};
    }

    void resolveField(FilterTerm& term) {
        const FilterToken& token = term.token;
        const auto path = std::ranges::find(m_fields, FilterField::Path, &FilterField::type);
        const std::string name = token.field.starts_with("tag.") ? "tag.NAME" : token.field;
        const auto field =
            token.path ? path : std::ranges::find(m_fields, name, &FilterField::name);
        if (field != m_fields.end()) {
            term.field = field->id;
            parseValue(term, *field);
            return;
        }
        // In a table without payloads, a path without a comparison is free text.
        if (token.field.empty()) {
            return;
        }
        std::vector<std::string> names;
        names.reserve(m_fields.size());
        for (const FilterField& known : m_fields) {
            names.push_back(known.name);
        }
        fail(path == m_fields.end() ? base::phrase("Unknown field \"{0}\". Valid fields: {1}",
                                                   token.field, joinWords(names))
                                    : base::phrase("Unknown field \"{0}\". For a field of the "
                                                   "payload, write field.{0}. Valid fields: {1}",
                                                   token.field, joinWords(names)));
    }

    void parseValue(FilterTerm& term, const FilterField& field) {
        FilterToken& token = term.token;
        const bool isNumeric =
            field.type != FilterField::Text && field.type != FilterField::Keyword;
        const bool takesOrderAfterColon = isNumeric && field.type != FilterField::Path;
        if (takesOrderAfterColon && token.comparison == ":" && isOrderComparison(token.value)) {
            token.comparison = token.value.substr(0, token.value.substr(1, 1) == "=" ? 2 : 1);
            token.value.erase(0, token.comparison.size());
            term.foldedValue = foldCase(token.value);
        }
        if (field.type == FilterField::Path) {
            parsePathValue(term, field);
            return;
        }
        const bool isEquality = token.comparison == ":" || token.comparison == "=";
        const bool isSupported =
            token.comparison == "~" ? field.type == FilterField::Text : isEquality || isNumeric;
        if (!isSupported) {
            fail(base::phrase("Field \"{0}\" does not support the \"{1}\" operator", token.field,
                              token.comparison));
        }
        if (field.type == FilterField::Text || (isEquality && term.matchesAny(field.values))) {
            return;
        }
        m_filter.m_isTimeDependent |= field.type == FilterField::Duration;
        term.number = isNumeric ? parseFilterNumber(term.foldedValue, field.type) : std::nullopt;
        if (!term.number) {
            const bool isPrefix = std::ranges::any_of(field.values, [&](const std::string& value) {
                return foldCase(value).starts_with(term.foldedValue);
            });
            fail(describeExpectedValue(field, field.name), isPrefix || token.value.empty());
        }
    }

    void parsePathValue(FilterTerm& term, const FilterField& field) {
        const FilterToken& token = term.token;
        // Many languages write equality this way, and no value is meant to start with that sign.
        if (token.comparison == "=" && token.value.starts_with('=') && token.value.size() > 1) {
            fail(
                base::phrase("Invalid operator \"==\": expected \"=\", or \":\" for a value that "
                             "starts with \"=\""));
        }
        if (token.comparison != "~") {
            term.exactNumber = payload::ExactNumber::parse(token.value);
        }
        if (isOrderComparison(token.comparison) && !term.exactNumber) {
            fail(describeExpectedValue(field, token.field),
                 token.value.empty() || token.value == "-");
        }
    }

    Filter& m_filter;
    const std::vector<FilterToken> m_tokens;
    const FilterFields& m_fields;
    std::size_t m_pos = 0;
};

Filter::Filter() = default;

Filter::Filter(std::string_view text, const FilterFields& fields, FieldSyntax syntax) {
    FilterTokens tokenized = tokenizeFilter(text, syntax);
    m_error = tokenized.error;
    if (!tokenized.tokens.empty()) {
        Parser(*this, std::move(tokenized.tokens), fields).parse();
    }
}

}  // namespace swimscope::filter
