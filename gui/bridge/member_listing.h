#pragma once

#include <QString>
#include <vector>

#include "engine/events/recipients.h"
#include "engine/swim/member.h"

namespace swimscope::gui {

/// Formats the output of the `members` command: one line per member, sorted by name, with columns
/// aligned for a monospace font.
QString formatMemberList(const std::vector<swim::Member>& members);
/// Formats the recipients of a message as a table for the console, followed by their counts.
QString formatRecipientList(const events::RecipientsUpdated& update);

}  // namespace swimscope::gui
