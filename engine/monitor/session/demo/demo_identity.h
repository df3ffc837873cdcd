#pragma once

#include <array>
#include <chrono>
#include <cstddef>
#include <string_view>

#include "engine/common/base/bytes.h"
#include "engine/node/app_protocols/event.h"

namespace swimscope::session {

struct DemoZone {
    const char* name;
    /// RTT from kDemoZoneA, which also contains all programs outside the demo. The RTT between two
    /// zones is the difference of their values.
    std::chrono::milliseconds rtt;
};

inline constexpr DemoZone kDemoZoneA{"us-east-1a", std::chrono::milliseconds(0)};
inline constexpr DemoZone kDemoZoneB{"us-east-1b", std::chrono::milliseconds(4)};
inline constexpr DemoZone kDemoZoneC{"us-east-1c", std::chrono::milliseconds(12)};

/// The name and the tags of a node of the demo cluster.
struct DemoIdentity {
    const char* name;
    const char* role;
    const DemoZone* zone;
    const char* version;

    app_protocols::Tags tags() const {
        return {{"role", role}, {"zone", zone->name}, {"version", version}};
    }
};

/// The demo starts with this many of kDemoIdentities. The user can add the rest.
inline constexpr std::size_t kInitialDemoNodes = 6;
inline constexpr auto kDemoIdentities = std::to_array<DemoIdentity>({
    {"web-1", "web", &kDemoZoneA, "2.4.1"},
    {"web-2", "web", &kDemoZoneB, "2.4.1"},
    {"api-1", "api", &kDemoZoneA, "1.18.0"},
    {"db-1", "db", &kDemoZoneC, "16.3"},
    {"db-2", "db", &kDemoZoneC, "16.3"},
    {"cache-1", "cache", &kDemoZoneB, "7.2.5"},
    {"api-2", "api", &kDemoZoneB, "1.18.0"},
    {"cache-2", "cache", &kDemoZoneC, "7.2.5"},
    {"web-3", "web", &kDemoZoneA, "2.4.1"},
    {"api-3", "api", &kDemoZoneC, "1.18.0"},
});

/// Returns true if a node has the name and exactly the tags of one of kDemoIdentities.
bool hasDemoIdentity(std::string_view name, base::BytesView meta);

}  // namespace swimscope::session
