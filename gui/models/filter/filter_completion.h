#pragma once

#include <QMap>
#include <QString>
#include <QStringList>

namespace swimscope::gui {

/// Node names and tags from the node table, offered as filter completions.
struct FilterVocabulary {
    QStringList names;
    /// Known values for each tag name.
    QMap<QString, QStringList> tags;
};

/// Completion candidates for the part of a filter expression that starts at index `from`.
struct FilterCompletion {
    qsizetype from = 0;
    QStringList candidates;
};

/// Returns up to 50 completions for the last term of `text`: field names, or values of the term's
/// field. An empty term has no completions, and exact matches are omitted.
FilterCompletion completeFilter(const QString& text, const FilterVocabulary& vocabulary);

}  // namespace swimscope::gui
