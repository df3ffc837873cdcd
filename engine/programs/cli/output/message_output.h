#pragma once

#include <string>

#include "engine/monitor/events/message_record.h"
#include "engine/programs/cli/output/json_line.h"
#include "engine/programs/cli/output/text_style.h"

namespace swimscope::cli {

JsonLine messageJson(const events::MessageRecord& message, base::WallTime time,
                     const payload::SchemaRef& schema = {});
/// Returns a line with the payload, and indented lines with the evidence. `showAll` adds the
/// transmissions, and lifts the limits on the payload and the recipients.
std::string messageText(const events::MessageRecord& message, base::WallTime time,
                        const TextStyle& style, bool showAll);
/// Returns one line with the ID and the current result.
std::string messageUpdateText(const events::MessageRecord& message, base::WallTime time);

}  // namespace swimscope::cli
