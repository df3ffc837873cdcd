#pragma once

#include "engine/node/app_protocols/app_protocol.h"
#include "engine/node/app_protocols/envelope/seen_ids.h"

namespace swimscope::app_protocols {

/// Converts a received user message into an AppMessage event. Swimscope envelopes are decoded, and
/// duplicate envelopes are dropped. Other messages are passed through, but a payload that contains
/// gossip keys is withheld and labeled. If an envelope requests a rebroadcast, it is rebroadcast on
/// first receipt, so that it reaches nodes that the sender never contacts.
void handleUserMessage(const swim::MessageReceived& received, SeenIds& seen, AppOutput& out);

/// Decodes a broadcast that a non-member has received on an ack, as an AppMessage or a UserEvent
/// with `isSample` set. Returns nullopt for Serf's other messages, which are protocol traffic.
std::optional<AppEvent> decodeSampledBroadcast(const base::Endpoint& from, base::BytesView bytes,
                                               bool isSerf);

}  // namespace swimscope::app_protocols
