#pragma once

#include <QByteArray>
#include <QCoreApplication>
#include <optional>

#include "engine/events/event_record.h"
#include "gui/models/common/node_name.h"
#include "gui/models/logs/event_log_model.h"

namespace swimscope::gui {

/// One line of the event log.
struct EventLine {
    Q_DECLARE_TR_FUNCTIONS(EventLine)

public:
    base::WallTime at{};
    /// When the session reported the event. A change can be reported later than `at`.
    base::WallTime reportedAt{};
    base::Instant instant{};
    QString kind;
    /// `nodeNames`, escaped and separated by commas.
    QString node;
    /// Without the payload; see detailText().
    QString detail;
    QString source;
    /// The memberlist function or callback that the event stands for. Can be empty.
    QLatin1String call;
    /// The address that is or was the `source`; see namePeer().
    std::optional<base::Endpoint> peer;
    /// The nodes that the event concerns. A finding can name several.
    NodeNames nodeNames;
    EventLogModel::Severity severity = EventLogModel::Severity::Info;
    EventLogModel::Group group = EventLogModel::Members;
    /// The state that the node entered, if the event is a state change.
    std::optional<swim::State> state;
    /// True for events that peers can trigger at any rate. Such lines are merged if their source
    /// and detail text are equal.
    bool isMergeable = false;
    /// True for a successful ping or periodic push/pull, a health score and a repetition; see
    /// RepetitionTracker.
    bool isRoutine = false;
    /// True if the line comes from the history instead of the event stream.
    bool isRecorded = false;
    int repeatCount = 1;
    /// Time of the last repetition.
    std::optional<base::WallTime> lastAt;
    /// The start of the payload of a message.
    QByteArray payload;

    /// Returns the approximate size of the line in memory, in bytes.
    std::size_t memoryUsage() const;
    /// Returns `detail` and a preview of the payload. The first call decodes the payload, so a line
    /// that is neither displayed nor searched costs no decoding.
    QString detailText() const;
    /// Returns the detail text, followed by the repeat count if the event was repeated.
    QString detailWithCount() const;
    /// Replaces the address of `peer` with its name. The details of a failure keep the address.
    void namePeer(const NodeName& name);
    /// Returns `peer` as text, or an empty string.
    QString peerAddress() const;
    /// Turns this line into a generic "rejected" line. When packets are rejected from too many
    /// different sources, the additional rejections are all counted in this one line.
    void convertToOverflowLine();

private:
    mutable QString m_preview;
};

/// Converts an event to a log line. `reporter` is the name of the node that reported the event. It
/// is used to distinguish that node's own probe results from gossip that it received. Returns
/// nullopt for events that are too frequent or shown elsewhere: messages, traffic and
/// command replies.
std::optional<EventLine> makeEventLine(const events::EventRecord& report,
                                       const std::optional<NodeName>& reporter);

}  // namespace swimscope::gui
