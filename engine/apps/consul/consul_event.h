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

/// Replaces the name and payload of a Consul user event with those that its sender entered, and
/// sets `consul`. Returns any other event, or one with a malformed envelope, unchanged.
UserEvent decodeConsulEvent(UserEvent event);

}  // namespace swimscope::apps
