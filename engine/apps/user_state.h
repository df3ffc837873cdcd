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

/// The application's part of a peek, read for those who watch: which program it is, and what its
/// state says. Pure; bounded by the bytes that came.
namespace swimscope::apps {

/// A part of a state that is not shown: nobody here knows it, or it is damaged.
struct UndecodedPart {
    std::string name;
    /// In bytes.
    std::size_t size = 0;
    bool operator==(const UndecodedPart&) const = default;
};

/// What a replica of Alertmanager or Grafana holds.
struct AlertmanagerState {
    /// "Alertmanager" or "Grafana".
    std::string_view product = "Alertmanager";
    /// Numbers of Grafana's organisations, in order of the state; each has an Alertmanager.
    std::vector<std::string> organizations;
    std::vector<apps::AlertmanagerSilence> silences;
    std::vector<apps::AlertmanagerNotification> notifications;
    std::vector<UndecodedPart> undecoded;
};

/// What an instance of Loki, Mimir, Tempo or Cortex holds.
struct RingState {
    struct Ring {
        std::string key;
        std::vector<apps::RingInstance> instances;
    };
    std::vector<Ring> rings;
    std::vector<UndecodedPart> undecoded;
};

/// Nothing when the bytes are none or nobody's that is known here.
using UserState = std::variant<std::monostate, SerfPushPull, AlertmanagerState, RingState>;

/// `dialect` is "auto" or "" to find out, "serf", "alertmanager", or anything else for nothing.
UserState decodeUserState(base::BytesView state, std::string_view protocol = "auto");
/// "serf", "alertmanager", "dskit", "".
std::string_view userStateName(const UserState& state);

/// What is not shown of `bytes`, which were read as `state`. The whole of a state that nobody here
/// knows has no name.
std::vector<UndecodedPart> undecodedParts(const UserState& state, base::BytesView bytes);

/// Returns the recent user events, newest first. Consul's envelope is removed.
std::vector<SerfEventSlot> recentEvents(const SerfPushPull& state);

}  // namespace swimscope::apps
