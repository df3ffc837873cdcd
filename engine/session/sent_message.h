#pragma once

#include <optional>

#include "engine/events/event_record.h"
#include "engine/session/command.h"

namespace swimscope::session {

/// Returns the event that announces the command `id`, or nullopt if the command sends no message.
std::optional<events::MessageSent> describeSentMessage(swim::CommandId id,
                                                       const SessionCommand& command);

}  // namespace swimscope::session
