#pragma once

#include <QCoreApplication>
#include <QString>
#include <vector>

namespace swimscope::gui {

/// Translation context for filter syntax errors.
struct FilterText {
    Q_DECLARE_TR_FUNCTIONS(FilterText)
};

/// One token of a filter expression. A term has a field, a comparison and a value, or only a value
/// (free text).
struct FilterToken {
    enum class Kind { Open, Close, Or, Not, Term };
    Kind kind = Kind::Term;
    QString field;
    /// ":", "=", "~", "<", ">", "<=", ">="; empty for free text.
    QString comparison;
    QString value;
};

struct FilterTokens {
    std::vector<FilterToken> tokens;
    /// Error message. Empty if tokenizing succeeded.
    QString error;
    /// True if the only error is that the text ends early, as it does while the user is typing.
    bool incomplete = false;
};

/// The words that can precede `=` as a field, apart from "tag.NAME".
enum class FieldSyntax {
    Letters,
    TagKeys,  ///< Also keys such as raft_vsn and http.port.
};

/// Splits a filter expression into tokens. Spaces and operators inside quotes are literal, and two
/// quotation marks stand for one.
FilterTokens tokenizeFilter(const QString& text, FieldSyntax syntax = FieldSyntax::Letters);

/// Returns `value` in quotes if it contains a delimiter or a quotation mark.
QString quoteFilterValue(const QString& value);
/// Builds a term that tokenizeFilter() parses back to these arguments, adding quotes if needed.
/// Returns an empty string if there is no such term.
QString makeFilterTerm(const QString& field, const QString& comparison, const QString& value);
/// Returns a filter expression that requires both `text` and `term` to match.
QString appendFilterTerm(const QString& text, const QString& term);

}  // namespace swimscope::gui
