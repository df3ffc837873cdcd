#pragma once

#include <QString>
#include <vector>

#include "engine/swim/member.h"

namespace swimscope::gui {

/// Formats the output of the `members` command: one line per member, sorted by name, with columns
/// aligned for a monospace font.
QString formatMemberList(const std::vector<swim::Member>& members);

}  // namespace swimscope::gui
