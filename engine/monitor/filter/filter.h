#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/monitor/filter/filter_tokens.h"
#include "engine/payload/field_values.h"

/// The filter of every table and of the CLI. A Filter is immutable, so threads can share it.
namespace swimscope::filter {

/// A field that a filter can test, such as `node` in `node:db-1`.
struct FilterField {
    /// A Keyword is one of `values`. A Duration is in seconds or has a suffix (ms, s, m, h, d). A
    /// Path takes every operator, or none to test that the field is present.
    enum Type : std::uint8_t { Text, Keyword, Number, Percentage, Duration, Path };

    /// Copied to FilterTerm::field.
    int id = 0;
    /// Lowercase. "tag.NAME" stands for every field that starts with "tag.", and "field.PATH" for
    /// every path.
    std::string name;
    Type type = Text;
    /// Completions of the value. A numeric field accepts these words in addition to numbers.
    std::vector<std::string> values{};
};
using FilterFields = std::vector<FilterField>;

/// One condition of a filter.
struct FilterTerm {
    /// Ignores case. Free text and the operator `~` match a substring.
    bool matchesText(std::string_view text) const;
    /// Like matchesText(), for a result of foldCase().
    bool matchesFolded(std::string_view text) const;
    bool matchesAny(const std::vector<std::string>& texts) const;
    /// A missing value never matches. A duration is in milliseconds.
    bool matchesNumber(std::optional<double> actual) const;
    /// Compares numbers exactly, and anything else as text.
    bool matchesValue(const payload::FieldValue& value) const;

    /// A FilterField::id. Unset for free text.
    std::optional<int> field{};
    FilterToken token{};
    std::string foldedValue{};
    /// Set if the value is a number. A path has the exact one.
    std::optional<double> number{};
    std::optional<payload::ExactNumber> exactNumber{};
};

/// Unknown stands for a row whose content cannot be searched. Its negation is unknown too.
enum class Match : std::uint8_t { No, Unknown, Yes };

/// Parsed filter expression. Adjacent terms are ANDed, `|` is OR, `!` negates the next term, and
/// parentheses group terms:
///
///   node:db-1   name~web   rtt>50   !state:alive   field.reading.temp>90   "free text"
///
/// `:` and `=` test for equality, and `~` matches a substring. `<`, `>`, `<=` and `>=` take a
/// number and may follow a colon. An empty or invalid filter matches every row.
class Filter {
public:
    Filter();
    Filter(std::string_view text, const FilterFields& fields,
           FieldSyntax syntax = FieldSyntax::Letters);

    const FilterError& error() const { return m_error; }
    bool isEmpty() const { return m_root.operands.empty(); }
    /// Returns true if a term tests a Duration, so the result can change as time passes.
    bool isTimeDependent() const { return m_isTimeDependent; }
    /// Evaluates the filter for one row. `test` returns the Match of a FilterTerm.
    template <typename Test>
    Match evaluate(const Test& test) const {
        return evaluate(m_root, test);
    }
    /// Like evaluate(), for a `test` that returns a bool.
    template <typename Test>
    bool matches(const Test& test) const {
        return evaluate([&](const FilterTerm& term) {
                   return test(term) ? Match::Yes : Match::No;
               }) == Match::Yes;
    }

private:
    class Parser;
    struct Expression {
        enum Kind : std::uint8_t { All, Any, Not, Term };
        Kind kind = All;
        std::vector<Expression> operands{};
        FilterTerm term{};
    };

    template <typename Test>
    static Match evaluate(const Expression& expression, const Test& test) {
        if (expression.kind == Expression::Term) {
            return test(expression.term);
        }
        if (expression.kind == Expression::Not) {
            return negate(evaluate(expression.operands.front(), test));
        }
        const Match decisive = expression.kind == Expression::All ? Match::No : Match::Yes;
        Match result = negate(decisive);
        for (const Expression& operand : expression.operands) {
            const Match match = evaluate(operand, test);
            if (match == decisive) {
                return match;
            }
            if (match == Match::Unknown) {
                result = match;
            }
        }
        return result;
    }

    static Match negate(Match match) {
        if (match == Match::Unknown) {
            return match;
        }
        return match == Match::Yes ? Match::No : Match::Yes;
    }

    Expression m_root;
    FilterError m_error;
    bool m_isTimeDependent = false;
};

}  // namespace swimscope::filter
