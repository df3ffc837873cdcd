#pragma once

#include <QCoreApplication>
#include <QStringList>

#include "engine/monitor/filter/filter.h"

/// The engine's filter with Qt's strings.
namespace swimscope::gui {

using filter::FieldSyntax;
using filter::FilterField;
using filter::FilterFields;
using filter::FilterTerm;

/// Translation context for the texts of a filter.
struct FilterText {
    Q_DECLARE_TR_FUNCTIONS(FilterText)
};

struct FilterError {
    /// Empty if the filter is valid.
    QString message;
    /// True if more typing could make the filter valid.
    bool isIncomplete = false;
};

class Filter : public filter::Filter {
public:
    Filter() = default;
    Filter(const QString& text, const FilterFields& fields,
           FieldSyntax syntax = FieldSyntax::Letters)
        : filter::Filter(text.toStdString(), fields, syntax) {}

    FilterError error() const;
};

bool matchesText(const FilterTerm& term, const QString& text);
bool matchesAny(const FilterTerm& term, const QStringList& texts);
QString makeFilterTerm(const QString& field, const QString& comparison, const QString& value);
QString appendFilterTerm(const QString& text, const QString& term);

}  // namespace swimscope::gui
