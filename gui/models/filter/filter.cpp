#include "gui/models/filter/filter.h"

#include <algorithm>

#include "gui/models/common/engine_text.h"

namespace swimscope::gui {

FilterError Filter::error() const {
    const filter::FilterError& found = filter::Filter::error();
    return {translatePhrase(found.message), found.isIncomplete};
}

bool matchesText(const FilterTerm& term, const QString& text) {
    return term.matchesText(text.toStdString());
}

bool matchesAny(const FilterTerm& term, const QStringList& texts) {
    return std::ranges::any_of(texts,
                               [&term](const QString& text) { return matchesText(term, text); });
}

QString makeFilterTerm(const QString& field, const QString& comparison, const QString& value) {
    return QString::fromStdString(
        filter::makeFilterTerm(field.toStdString(), comparison.toStdString(), value.toStdString()));
}

QString appendFilterTerm(const QString& text, const QString& term) {
    return QString::fromStdString(filter::appendFilterTerm(text.toStdString(), term.toStdString()));
}

}  // namespace swimscope::gui
