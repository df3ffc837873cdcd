#pragma once

#include <QList>
#include <QString>
#include <optional>

#include "engine/payload/payload_source.h"

namespace swimscope::gui {

/// The sent drafts that the Up and Down keys recall, as in a shell. An empty draft follows the
/// newest one. The history is never saved, because a payload can contain a secret.
class DraftHistory {
public:
    struct Entry {
        /// Name of a user event or query.
        QString name;
        payload::PayloadSource payload;

        bool operator==(const Entry&) const = default;
    };
    enum class Direction { Older, Newer };

    /// Makes `entry` the newest one. Removes an equal entry, and the oldest one above the limit.
    void add(const Entry& entry);
    void clear() { m_entries.clear(); }
    /// Returns the position of the entry next to `shown`. Returns nullopt before the oldest entry,
    /// and if `shown` is an unsent edit, which would be lost.
    std::optional<qsizetype> findNeighbor(const Entry& shown, Direction direction) const;
    /// Returns null for the empty draft after the newest entry.
    const Entry* entryAt(qsizetype position) const;

private:
    static constexpr qsizetype kMaxEntries = 100;

    /// Oldest first.
    QList<Entry> m_entries;
};

}  // namespace swimscope::gui
