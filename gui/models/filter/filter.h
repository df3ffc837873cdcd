#pragma once

#include <QStringList>
#include <algorithm>
#include <optional>
#include <vector>

#include "gui/models/filter/filter_tokens.h"

namespace swimscope::gui {

/// A field that a filter can test, such as `node` in `node:db-1`.
struct FilterField {
    /// A Keyword is one of `values`. A Duration is in seconds or has a suffix (ms, s, m, h, d).
    enum Type { Text, Keyword, Number, Percentage, Duration };

    /// Copied to FilterTerm::field.
    int id = 0;
    /// Lowercase. The name "tag.NAME" stands for every field that starts with "tag.".
    QString name;
    Type type = Text;
    /// Completions of the value. A numeric field accepts these words in addition to numbers.
    QStringList values{};
};
using FilterFields = std::vector<FilterField>;

/// One condition of a filter.
struct FilterTerm {
    /// Ignores case. Free text and the operator `~` match a substring.
    bool matchesText(const QString& text) const;
    bool matchesAny(const QStringList& texts) const;
    /// A missing value never matches. A duration is in milliseconds.
    bool matchesNumber(std::optional<double> actual) const;

    /// A FilterField::id. Unset for free text.
    std::optional<int> field;
    FilterToken token;
    /// Set if the value is a number.
    std::optional<double> number;
};

struct FilterError {
    /// Empty if the filter is valid.
    QString message;
    /// True if more typing could make the filter valid.
    bool isIncomplete = false;
};

/// Parsed filter expression, in the syntax that all pages share. Adjacent terms are ANDed, `|` is
/// OR, `!` negates the next term, and parentheses group terms:
///
///   node:db-1   name~web   rtt>50   !state:alive   "free text"
///
/// `:` and `=` test for equality, and `~` matches a substring. `<`, `>`, `<=` and `>=` take a
/// number and may follow a colon. An empty or invalid filter matches every row.
class Filter {
public:
    Filter();
    Filter(const QString& text, const FilterFields& fields,
           FieldSyntax syntax = FieldSyntax::Letters);

    const FilterError& error() const { return m_error; }
    bool isEmpty() const { return m_root.operands.empty(); }
    /// Returns true if a term tests a Duration, so the result can change as time passes.
    bool isTimeDependent() const { return m_isTimeDependent; }
    /// Evaluates the filter for one row. `test` returns whether the row matches a FilterTerm.
    template <typename Test>
    bool matches(const Test& test) const {
        return evaluate(m_root, test);
    }

private:
    class Parser;
    struct Expression {
        enum Kind { All, Any, None, Term };
        Kind kind = All;
        std::vector<Expression> operands{};
        FilterTerm term{};
    };

    template <typename Test>
    static bool evaluate(const Expression& expression, const Test& test) {
        const auto isTrue = [&](const Expression& operand) { return evaluate(operand, test); };
        const auto& operands = expression.operands;
        switch (expression.kind) {
            case Expression::All:
                return std::all_of(operands.begin(), operands.end(), isTrue);
            case Expression::Any:
                return std::any_of(operands.begin(), operands.end(), isTrue);
            case Expression::None:
                return std::none_of(operands.begin(), operands.end(), isTrue);
            case Expression::Term:
                break;
        }
        return test(expression.term);
    }

    Expression m_root;
    FilterError m_error;
    bool m_isTimeDependent = false;
};

}  // namespace swimscope::gui
