#pragma once

#include <cstdint>
#include <string>

#include "engine/node/app_protocols/event.h"

/// Consul's envelope for user events (protocol.md 8.2; Consul, agent/user_event.go).
namespace swimscope::products {

/// Replaces the name and the payload with those that Consul agents accept. No filter is set.
/// `id` must be a UUID, from which Consul computes the event's index.
void wrapConsulEvent(app_protocols::UserEvent& event, const std::string& id);
/// Replaces the name and the payload with those inside Consul's envelope, and sets `envelope`.
/// Leaves other events, and events with a malformed envelope, unchanged.
void unwrapConsulEvent(app_protocols::UserEvent& event);

}  // namespace swimscope::products
