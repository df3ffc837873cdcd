#pragma once

#include "gui/models/filter/filter.h"

namespace swimscope::gui {

/// Completion candidates for the part of a filter expression that starts at index `from`.
struct FilterCompletion {
    qsizetype from = 0;
    QStringList candidates;
};

/// Returns up to 50 completions for the last term of `text`: field names, or values of the term's
/// field. An empty term has no completions, and exact matches are omitted.
FilterCompletion completeFilter(const QString& text, const FilterFields& fields);

}  // namespace swimscope::gui
