#pragma once

#include "engine/apps/app_protocol.h"
#include "engine/apps/envelope/seen_ids.h"

namespace swimscope::apps {

/// Converts a received user message into an AppMessage event. Decodes Swimscope envelopes and
/// passes other messages through, except that payloads with gossip keys are blanked. Drops
/// duplicate envelopes. If the envelope requests it, rebroadcasts the message on first receipt so
/// that it reaches nodes its sender never contacts.
void handleUserMessage(const swim::MessageReceived& received, SeenIds& seen, AppOutput& out);

}  // namespace swimscope::apps
