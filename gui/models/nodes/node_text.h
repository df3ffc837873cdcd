#pragma once

#include <QString>
#include <optional>

#include "engine/common/base/time.h"
#include "gui/models/nodes/node_record.h"

namespace swimscope::gui {

/// Returns the translated state. Serf's "leaving" status is shown instead of "alive".
QString stateText(const NodeRecord& record);
/// Returns the value of a tag, or an empty string if the node lacks it. `key` and the result are
/// escaped for display.
QString tagValueText(const NodeRecord& record, const QString& key,
                     Qt::CaseSensitivity sensitivity = Qt::CaseSensitive);
/// Formats tags as "k=v k=v". Other metadata is shown as text if printable, or else as hex.
QString tagsText(const NodeRecord& record);
/// Lists the suspecters known by name and counts the rest, as in "db-1, db-2 +7".
QString suspectedByText(const NodeRecord& record);
/// Describes one suspecter and its source, as in "db-1 suspects it (first hand)".
QString describeSuspecter(const Suspecter& suspecter);
/// Returns the value for the RTT column. There is none for the local node and for dead, left or
/// reaped nodes.
/// An old RTT is no value either, so that it is not filtered, exported or shown on the map.
std::optional<base::Duration> displayedRtt(const NodeRecord& record);
/// Returns displayedRtt() as text, with its transport if that is TCP, or an empty string.
QString displayedRttText(const NodeRecord& record);
/// Returns the value for the loss column in percent. Dead nodes show 100.
std::optional<double> displayedLoss(const NodeRecord& record);
/// Returns a summary for screen readers, with the node's name, state, time in state and suspecters.
QString accessibleSummary(const NodeRecord& record, base::WallTime now);

}  // namespace swimscope::gui
