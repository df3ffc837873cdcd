#pragma once

#include <string>
#include <string_view>

#include "engine/apps/event.h"
#include "engine/apps/serf/serf_message.h"
#include "engine/base/bytes.h"
#include "engine/base/random.h"

/// Consul's envelope for user events (protocol.md 8.2; Consul, agent/user_event.go).
namespace swimscope::apps {

/// Returns a random ID in the UUID format, which Consul requires to compute an event's index.
std::string makeConsulEventId(base::Random& random);

/// Returns the Serf event name and payload that Consul agents accept. No filter is set.
SerfSlotEvent encodeConsulEvent(std::string_view id, std::string_view name,
                                base::BytesView payload);

/// Unwraps a Consul user event. Replaces the name and payload with the ones inside Consul's
/// envelope, and sets the `consul` field. Other events, and events with a malformed envelope, are
/// returned unchanged.
UserEvent decodeConsulEvent(UserEvent event);

}  // namespace swimscope::apps
