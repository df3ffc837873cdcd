#pragma once

#include <QCoreApplication>
#include <array>
#include <optional>
#include <variant>
#include <vector>

#include "engine/monitor/events/journal_entry.h"
#include "engine/monitor/events/message_record.h"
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
    explicit ConsoleRow(events::MessageRef message) : m_value(std::move(message)) {}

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

    static FilterFields filterFields();
    /// Free text is searched in all columns and in the payload.
    bool matches(const FilterTerm& term) const;
    /// Returns a filter term that matches rows similar to a cell, or an empty string.
    QString makeCellTerm(int column) const;

    static ExportTable makeTable(std::vector<ConsoleRow> rows);

private:
    /// The filter fields that only messages have.
    enum Field { FromField = ColumnCount, ToField, DirectionField, ReachField, TrafficKindField };

    QString formatEntry(const events::JournalEntry& shown, int column) const;
    QString formatMessage(const events::MessageRecord& shown, int column) const;
    QStringList listFieldValues(int field) const;

    std::variant<events::JournalEntry, events::MessageRef> m_value;
    /// Filled on demand, because each keystroke in the filter reads the cells of all rows.
    mutable std::array<QString, ColumnCount> m_texts;
    /// The start of the payload with its fields decoded. Set by the first search.
    mutable std::optional<QString> m_decodedPayload;
    mutable std::optional<QString> m_trafficKind;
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
