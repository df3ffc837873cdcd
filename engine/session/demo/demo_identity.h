#pragma once

#include <array>
#include <string_view>

#include "engine/app_protocols/event.h"
#include "engine/base/bytes.h"

namespace swimscope::session {

/// The name and the tags of a node of the demo cluster.
struct DemoIdentity {
    const char* name;
    const char* role;
    const char* zone;
    const char* version;

    app_protocols::Tags tags() const {
        return {{"role", role}, {"zone", zone}, {"version", version}};
    }
};

inline constexpr auto kDemoIdentities = std::to_array<DemoIdentity>({
    {"web-1", "web", "us-east-1a", "2.4.1"},
    {"web-2", "web", "us-east-1b", "2.4.1"},
    {"api-1", "api", "us-east-1a", "1.18.0"},
    {"db-1", "db", "us-east-1c", "16.3"},
    {"cache-1", "cache", "us-east-1b", "7.2.5"},
});

/// Returns true if a node has the name and exactly the tags of one of kDemoIdentities.
bool hasDemoIdentity(std::string_view name, base::BytesView meta);

}  // namespace swimscope::session
