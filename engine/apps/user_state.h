#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "engine/apps/alertmanager/alertmanager.h"
#include "engine/apps/dskit/dskit.h"
#include "engine/apps/event.h"
#include "engine/apps/serf/serf_message.h"
#include "engine/base/bytes.h"

/// Detects the application from a push/pull user state and decodes the state for display. All
/// functions are pure, and their cost is bounded by the input size.
namespace swimscope::apps {

/// A part of a user state that is unknown or malformed and cannot be displayed.
struct UndecodedPart {
    std::string name;
    /// Size in bytes.
    std::size_t size = 0;
    bool operator==(const UndecodedPart&) const = default;
};

/// Replicated state of an Alertmanager or Grafana instance.
struct AlertmanagerState {
    /// "Alertmanager" or "Grafana".
    std::string_view product = "Alertmanager";
    /// Grafana organization IDs in order of appearance. Each has its own Alertmanager.
    std::vector<std::string> organizations;
    std::vector<apps::AlertmanagerSilence> silences;
    std::vector<apps::AlertmanagerNotification> notifications;
    std::vector<UndecodedPart> undecoded;
};

/// Hash ring state of a Loki, Mimir, Tempo or Cortex instance.
struct RingState {
    struct Ring {
        std::string key;
        std::vector<apps::RingInstance> instances;
    };
    std::vector<Ring> rings;
    std::vector<UndecodedPart> undecoded;
};

/// A decoded user state. std::monostate if the state is empty or not recognized.
using UserState = std::variant<std::monostate, SerfPushPull, AlertmanagerState, RingState>;

/// Decodes a user state. `protocol` is a userStateName(), or "auto" or empty for detection.
/// Any other value disables decoding.
UserState decodeUserState(base::BytesView state, std::string_view protocol = "auto");
/// Returns bytes for which decodeUserState() returns `state`, except for the order of records.
/// Data that `state` only counts, such as ring tokens and undecoded parts, is replaced with filler.
base::Bytes encodeUserState(const UserState& state);
/// Returns "serf", "alertmanager", "dskit" or an empty string.
std::string_view userStateName(const UserState& state);

/// Returns the parts of `bytes` that are not represented in `state`. An unrecognized state is
/// returned as one unnamed part.
std::vector<UndecodedPart> undecodedParts(const UserState& state, base::BytesView bytes);

/// Returns the recent user events, newest first. Consul's envelope is removed.
std::vector<SerfEventSlot> recentUserEvents(const SerfPushPull& state);

}  // namespace swimscope::apps
