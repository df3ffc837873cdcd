#pragma once

#include <QString>
#include <optional>

#include "gui/models/nodes/node_record.h"

namespace swimscope::gui {

/// The state in a word; Serf's "leaving" is told apart from alive.
QString stateText(const NodeRecord& record);
/// Tags as "k=v k=v"; other metadata as text where printable, else hexadecimal.
QString tagsText(const NodeRecord& record);
/// "db-1, db-2 +7": those that are known by name, and how many others there are.
QString suspectedByText(const NodeRecord& record);
/// "db-1 suspects it (first hand)".
QString describeSuspecter(const Suspecter& suspecter);
/// What the RTT column shows a number for: nothing for ourselves and for whoever is gone.
std::optional<double> displayedRtt(const NodeRecord& record);
/// Percent; 100 for the dead.
std::optional<double> displayedLoss(const NodeRecord& record);
/// A sentence for screen readers: "web-07, suspect for 3.2 s, accused by db-1".
QString accessibleSummary(const NodeRecord& record, qint64 now);

}  // namespace swimscope::gui
