#pragma once

#include <QHash>
#include <QStringList>
#include <optional>

namespace swimscope::gui {

class NodeStore;

/// The distribution of the peers' tags and metadata fields. All text is escaped for display.
struct TagStatistics {
    /// The keys by usefulness as a column: those with a few distinct values, unique ones, those
    /// that most nodes lack, those with long values, and constant ones. At most kMaxKeys.
    QStringList keys;
    /// Those of `keys` that have the same value on all peers.
    QStringList constantKeys;
    /// By key, the value that at least three quarters of the running peers share.
    QHash<QString, QString> commonValues;
    /// The same for the version of a product.
    std::optional<QString> commonBuild;

    static constexpr qsizetype kMaxKeys = 64;

    /// Returns true if `key` has a common value, and `value` differs from it.
    bool isException(const QString& key, const QString& value) const {
        return commonValues.value(key, value) != value;
    }
    bool operator==(const TagStatistics&) const = default;
};

TagStatistics collectTagStatistics(const NodeStore& store);

}  // namespace swimscope::gui
