#pragma once

#include <QString>
#include <memory>
#include <optional>

#include "engine/events/event_record.h"
#include "gui/models/logs/event_log_model.h"

namespace swimscope::gui {

/// One line of the event log.
struct EventLine {
    /// Milliseconds since the epoch.
    qint64 at = 0;
    QString kind;
    /// Node name, or a comma-separated list for a finding. Empty if the event concerns no node.
    QString node;
    QString detail;
    QString source;
    EventLogModel::Severity severity = EventLogModel::Info;
    EventLogModel::Group group = EventLogModel::All;
    /// The source event, kept for retranslation. Its payload is truncated.
    std::shared_ptr<const events::EventRecord> record;
    /// Name of the node that reported the event.
    QString reporter;
    /// True if `source` includes the reporter's name.
    bool showReporter = false;
    base::Instant instant{};
    /// The state that the node entered, if the event is a state change.
    std::optional<swim::State> state;
    /// True for events that peers can trigger at any rate. Such lines are merged if their source
    /// and detail text are equal.
    bool isMergeable = false;
    int repeatCount = 1;
    /// Time of the last repetition, in milliseconds since the epoch.
    qint64 lastAt = 0;

    /// Returns the approximate size of the line in memory, in bytes.
    std::size_t memoryUsage() const;
    /// Returns the names in `node` as a list.
    QStringList nodeNames() const;
    /// Returns the detail text, followed by the repeat count if the event was repeated.
    QString detailWithCount() const;
    /// Rebuilds the text fields in the current UI language.
    void retranslate();
    /// Turns this line into a generic "rejected" line. When packets are rejected from too many
    /// different sources, the additional rejections are all counted in this one line.
    void convertToOverflowLine();
};

/// Converts an event to a log line. `reporter` is the name of the node that reported the event. It
/// is used to distinguish that node's own probe results from gossip that it received. If
/// `showReporter` is true, the name is added to the source column. Returns nullopt for events that
/// are too frequent or shown elsewhere: successful probes, traffic and command replies.
std::optional<EventLine> makeEventLine(const events::EventRecord& report, const QString& reporter,
                                       bool showReporter = false);

}  // namespace swimscope::gui
