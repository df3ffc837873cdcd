#pragma once

#include <QString>
#include <vector>

#include "gui/models/nodes/node_store.h"

namespace swimscope::gui {

/// Compares strings in natural order and returns a negative, zero or positive value. Digit runs
/// compare as numbers and case is ignored, so "web-2" sorts before "web-10" and 10.0.0.9 before
/// 10.0.0.10.
int compareNatural(QStringView a, QStringView b);

/// Returns the sort rank of a state, most urgent first: suspect, dead, disputed, unknown, alive,
/// left.
int stateRank(MemberState state);

/// Sorts record indexes by a NodeTableModel column. Ties are always broken by ascending name, so
/// the result does not depend on the previous order. `tag` is the key that a tag column shows.
/// In the order by state, nodes with an unacknowledged alarm precede the healthy ones at any age.
/// Other nodes that are long gone at `now` come last.
std::vector<int> sortNodes(const NodeStore& store, std::vector<int> indexes, int column,
                           Qt::SortOrder order, const QString& tag = {}, base::WallTime now = {});

}  // namespace swimscope::gui
