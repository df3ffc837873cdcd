#pragma once

#include <QCoreApplication>
#include <array>
#include <optional>
#include <variant>
#include <vector>

#include "engine/monitor/events/journal_entry.h"
#include "engine/monitor/events/message_record.h"
#include "engine/monitor/filter/message_filter.h"
#include "gui/models/common/node_name.h"
#include "gui/models/export/export_table.h"
#include "gui/models/filter/filter.h"

namespace swimscope::gui {

/// Formats, filters and exports a journal entry or a message record.
class ConsoleRow {
    Q_DECLARE_TR_FUNCTIONS(ConsoleRow)

public:
    /// Note is the source of an entry or the result of a message. Call is the name of the
    /// memberlist function or callback that the row stands for.
    enum Column { Time, Kind, Node, Detail, Note, Call, ColumnCount };

    explicit ConsoleRow(events::JournalEntry entry) : m_value(std::move(entry)) {}
    explicit ConsoleRow(events::MessageRef message, payload::SchemaRef schema = {})
        : m_value(std::move(message)), m_schema(std::move(schema)) {}

    /// Exactly one of these is not null.
    const events::JournalEntry* entry() const {
        return std::get_if<events::JournalEntry>(&m_value);
    }
    events::MessageRef message() const;

    base::WallTime time() const;
    /// Returns the nodes of an entry, the addressees of a sent message, or the known sender.
    NodeNames nodes() const;
    /// Returns the translated and escaped text of a cell.
    QString text(int column) const;

    /// The row must have a message, and must outlive the result.
    filter::MessageMatcher makeMatcher() const;
    /// The row must have an entry. Free text is searched in all columns except the time.
    bool matchesEntry(const FilterTerm& term) const;
    /// Returns true for free text such as "18:55" that the time contains.
    bool matchesTime(const FilterTerm& term) const;
    /// Returns a filter term that matches rows similar to a cell, or an empty string.
    QString makeCellTerm(int column) const;

    static ExportTable makeTable(std::vector<ConsoleRow> rows,
                                 const std::vector<payload::FieldPath>& paths = {});

private:
    QString formatEntry(const events::JournalEntry& shown, int column) const;
    QString formatMessage(const events::MessageRecord& shown, int column) const;
    QStringList listEntryValues(int field) const;

    std::variant<events::JournalEntry, events::MessageRef> m_value;
    payload::SchemaRef m_schema;
    /// Filled on demand, because each keystroke in the filter reads the cells of all rows.
    mutable std::array<QString, ColumnCount> m_texts;
    /// See filter::MessageMatcher.
    mutable std::string m_searchText;
};

/// Returns the origin of a peer's message if that is the name of a node.
std::optional<NodeName> findSenderNode(const events::MessageRecord& message);
/// Returns the listed recipients without any evidence.
NodeNames listUnknownRecipients(const events::MessageRecord& message);
/// Returns true if views show the transmissions of `message` instead of its recipients. For a
/// direct send that no peer has repeated, the recipients have the stronger evidence.
bool hasSpread(const events::MessageRecord& message);
/// Returns true if `message` was meant for several nodes, as far as the record shows.
bool hasSeveralRecipients(const events::MessageRecord& message);
/// Returns the time since the first transmission, such as "+210 ms".
QString formatElapsed(const events::Transmission& transmission);

}  // namespace swimscope::gui
