#pragma once

#include <QCoreApplication>
#include <QString>
#include <vector>

namespace swimscope::gui {

/// The translation context of what a filter line is refused for.
struct FilterText {
    Q_DECLARE_TR_FUNCTIONS(FilterText)
};

/// One piece of a filter line. A term has a field and a comparison, or only a value (free text).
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
    /// Empty when the text could be cut into tokens.
    QString error;
    /// The error is only that the text ends too early: somebody is still typing.
    bool incomplete = false;
};

/// Cuts a filter line; quotes keep blanks and signs together.
FilterTokens tokenizeFilter(const QString& text);

/// A term that tokenizeFilter() reads as just this, quoted where it must be. Empty when there is no
/// such term, because of a quotation mark in the value.
QString makeFilterTerm(const QString& field, const QString& comparison, const QString& value);
/// The filter line that asks for this term besides all that it asks for already.
QString appendFilterTerm(const QString& text, const QString& term);

}  // namespace swimscope::gui
