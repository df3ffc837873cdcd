#pragma once

#include <QString>
#include <vector>

#include "engine/events/recipients.h"
#include "engine/swim/member.h"

namespace swimscope::gui {

class NodeTableModel;

/// Formats the output of the `members` command: one line per member, sorted by name, with columns
/// aligned for a monospace font. `nodes` provides the RTTs and may be null.
QString formatMemberList(std::vector<swim::Member> members, const NodeTableModel* nodes);
/// Formats the recipients of a message as a table for the console, followed by their counts.
QString formatRecipientList(const events::RecipientsUpdated& update);

}  // namespace swimscope::gui
