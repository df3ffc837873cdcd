#pragma once

#include <QMap>
#include <functional>

#include "engine/common/base/time.h"
#include "gui/models/filter/filter.h"
#include "gui/models/nodes/node_record.h"

namespace swimscope::gui {

/// Node names and tags from the node table, offered as filter completions.
struct FilterVocabulary {
    QStringList names;
    /// Known values for each tag name.
    QMap<QString, QStringList> tags;
};

/// Returns true if some node has a tag with this key, ignoring case.
using TagLookup = std::function<bool(const QString& key)>;

/// Filter for nodes. Most fields are defined by NodeColumn::field. Free text is matched against the
/// name, address, status, tags and metadata.
class NodeFilter : public Filter {
public:
    /// A key that `hasTag` accepts needs no "tag." prefix, unless a field has the same name. Any
    /// other key is an error, so that a typo in `!role=db` cannot select every node.
    explicit NodeFilter(const QString& text = {}, const TagLookup& hasTag = {});

    /// Returns the first KEY of a term KEY=VALUE in `text` that is both a field and a tag with
    /// different meanings, or an empty string.
    static QString findAmbiguousKey(const QString& text, const TagLookup& hasTag);

    bool matches(const NodeRecord& record, base::WallTime now) const;
    /// Returns the fields, with the names and tags of `vocabulary` as completions.
    static FilterFields fields(const FilterVocabulary& vocabulary = {});
};

/// Returns a filter term that matches nodes with a value like the one in this table cell. For a
/// measurement, the term matches nodes with the same or a worse value. Returns an empty string if
/// no such term exists.
QString makeCellFilterTerm(const NodeRecord& record, int column, base::WallTime now);

}  // namespace swimscope::gui
