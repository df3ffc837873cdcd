#pragma once

#include <QString>
#include <memory>
#include <optional>

#include "engine/events/event_record.h"
#include "gui/models/logs/event_log_model.h"

namespace swimscope::gui {

/// A report as one line of the event log.
struct EventLine {
    /// Milliseconds since the epoch.
    qint64 at = 0;
    QString kind;
    /// Several culprits of a finding stand side by side; empty when nobody is meant.
    QString node;
    QString detail;
    QString source;
    EventLogModel::Severity severity = EventLogModel::Info;
    EventLogModel::Group group = EventLogModel::All;
    /// What the texts were made of, to say it in another language; without most of a payload.
    std::shared_ptr<const events::EventRecord> record;
    /// Who tells it.
    QString reporter;
    /// The source says so too.
    bool showReporter = false;
    base::Instant instant{};
    /// The state the node entered, when the event is about that.
    std::optional<swim::State> state;
    /// Peers decide how often this happens: lines of the same source and detail become one.
    bool isMergeable = false;
    int repeatCount = 1;
    /// When it happened last; milliseconds since the epoch.
    qint64 lastAt = 0;

    /// About what the line takes in memory.
    std::size_t memoryUsage() const;
    /// Each by itself.
    QStringList members() const;
    /// The detail, and how often it came when it came again.
    QString detailWithCount() const;
    /// The texts anew, in the window's language.
    void retranslate();
    /// Stands for refusals that are too many to be told apart.
    void convertToOverflowLine();
};

/// `self` is the name of who tells, to tell what it saw from what it heard; with `showReporter` the
/// source says it. Nothing for reports that are too many to read or shown elsewhere: answered
/// probes, traffic, answers to commands.
std::optional<EventLine> makeEventLine(const events::EventRecord& report, const QString& reporter,
                                       bool showReporter = false);

}  // namespace swimscope::gui
