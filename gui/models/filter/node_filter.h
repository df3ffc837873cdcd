#pragma once

#include <QMap>

#include "engine/base/time.h"
#include "gui/models/filter/filter.h"
#include "gui/models/nodes/node_record.h"

namespace swimscope::gui {

/// Node names and tags from the node table, offered as filter completions.
struct FilterVocabulary {
    QStringList names;
    /// Known values for each tag name.
    QMap<QString, QStringList> tags;
};

/// Filter for nodes. Most fields are defined by NodeColumn::field. Free text is matched against the
/// name, address, status, tags and metadata.
class NodeFilter : public Filter {
public:
    explicit NodeFilter(const QString& text = {}) : Filter(text, fields()) {}

    bool matches(const NodeRecord& record, base::WallTime now) const;
    /// Returns the fields, with the names and tags of `vocabulary` as completions.
    static FilterFields fields(const FilterVocabulary& vocabulary = {});
};

/// Returns a filter term that matches nodes with a value like the one in this table cell. For a
/// measurement, the term matches nodes with the same or a worse value. Returns an empty string if
/// no such term exists.
QString makeCellFilterTerm(const NodeRecord& record, int column, base::WallTime now);

}  // namespace swimscope::gui
