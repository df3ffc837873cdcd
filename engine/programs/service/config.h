#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/result.h"
#include "engine/monitor/session/settings/live_settings.h"

/// The configuration file of the service. service.md describes the keys.
namespace swimscope::service {

inline constexpr std::uint16_t kDefaultHttpPort = 9946;

/// Everything that determines the session of one cluster. A reload restarts the session if any
/// field differs.
struct ClusterConfig {
    /// Unique in the configuration, and safe as a file name.
    std::string name;
    /// The settings of a recorded Observe session, with the keys at the time of loading.
    session::LiveSettings settings;

    const std::string& historyFolder() const { return settings.recording->folder; }
    const std::string& databasePath() const { return settings.recording->file; }
    bool operator==(const ClusterConfig&) const = default;
};

struct Config {
    base::Endpoint listen{base::IpAddress::v4(127, 0, 0, 1), kDefaultHttpPort};
    /// Path of the Unix socket for attached sessions. Empty disables the socket.
    std::string socket;
    /// At least one cluster, in the order of the file.
    std::vector<ClusterConfig> clusters;
};

/// The default values that depend on the environment of the process.
struct ConfigDefaults {
    std::string historyFolder;
    std::string socket;

    /// Evaluates STATE_DIRECTORY, RUNTIME_DIRECTORY, XDG_STATE_HOME and HOME.
    static ConfigDefaults fromEnvironment();
};

/// Parses and validates `text` and reads the key files that it names. Relative paths start at the
/// folder of `path`. An error starts with "PATH:LINE: " and never contains a gossip key. Blocks on
/// file I/O.
base::Result<Config> parseConfig(std::string_view text, const std::string& path,
                                 const ConfigDefaults& defaults);
/// Reads the file and calls parseConfig() with the defaults from the environment.
base::Result<Config> loadConfig(const std::string& path);

}  // namespace swimscope::service
