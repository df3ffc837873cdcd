#pragma once

#include <QList>
#include <QString>
#include <optional>

#include "engine/payload/payload_source.h"

class QLineEdit;

namespace swimscope::gui {

class PayloadEditor;

/// The sent drafts that the Up and Down keys recall, as in a shell. An empty draft follows the
/// newest one. The history is never saved, because a payload can contain a secret.
class DraftHistory {
public:
    enum class Direction { Older, Newer };

    /// Makes the content of `editor` the newest draft, with the `name` of a user event or query.
    /// Removes an equal draft, and the oldest one above the limit.
    void add(const QString& name, const PayloadEditor& editor);
    void clear() { m_entries.clear(); }
    /// Replaces the content of the fields by the neighboring draft. Returns false if the key must
    /// move the cursor instead, or if an edit would be lost.
    bool recall(Direction direction, QLineEdit& name, PayloadEditor& editor) const;

private:
    struct Entry {
        QString name;
        payload::PayloadSource payload;

        bool operator==(const Entry&) const = default;
    };

    /// Returns the position of the entry next to `shown`. Returns nullopt before the oldest entry,
    /// and if `shown` is an unsent edit.
    std::optional<qsizetype> findNeighbor(const Entry& shown, Direction direction) const;

    static constexpr qsizetype kMaxEntries = 100;

    /// Oldest first.
    QList<Entry> m_entries;
};

}  // namespace swimscope::gui
