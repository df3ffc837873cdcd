#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/result.h"
#include "engine/recording/recording_settings.h"
#include "engine/session/session.h"

/// The configuration file of the service. docs/service.md describes the keys.
namespace swimscope::service {

inline constexpr std::uint16_t kDefaultHttpPort = 9946;

/// Everything that determines the session of one cluster. A reload restarts the session if any
/// field differs. session::LiveSettings documents the fields of the same name.
struct ClusterConfig {
    /// Unique in the configuration, and safe as a file name.
    std::string name;
    std::vector<std::string> seeds;
    /// Contents of the key file at the time of loading.
    std::vector<base::Bytes> keys;
    std::string keyFile;
    std::string label;
    std::string app = "auto";
    std::string bind;
    std::string advertise;
    std::string dnsConfig;
    base::Duration pollInterval = session::LiveSettings().pollInterval;
    std::uint64_t rateLimit = session::LiveSettings().rateLimit;
    std::uint32_t expectedNodes = 0;
    bool isTcpOnly = false;
    bool allowAnySubnet = false;
    std::string historyFolder;
    recording::Retention retention;

    std::string databasePath() const { return historyFolder + "/" + name + ".swimscope"; }
    /// Returns the settings of a recorded Observe session.
    session::LiveSettings toLiveSettings() const;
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
