#pragma once

#include <optional>

#include "engine/monitor/events/message_record.h"
#include "engine/monitor/session/command.h"

namespace swimscope::session {

/// Returns the content and the addressees of the command `id`, or nullopt if it sends no message.
std::optional<events::MessageRecord> describeSentMessage(swim::CommandId id,
                                                         const SessionCommand& command);

}  // namespace swimscope::session
