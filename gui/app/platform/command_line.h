#pragma once

#include <QString>
#include <cstdint>
#include <optional>

#include "engine/programs/options/given_settings.h"
#include "gui/models/connection/profile_store.h"

namespace swimscope::gui {

/// Selects what the lab opens.
struct LabArguments {
    /// Number of nodes of the free lab. Unset if the user gave no number.
    std::optional<int> nodes;
    std::optional<std::uint64_t> seed;
    /// Path of a lesson, a script or a saved run. Empty for the free lab.
    QString file;
};

/// Parsed command-line options.
struct StartOptions {
    /// Connection to open at startup. If unset, the welcome screen is shown.
    std::optional<ConnectionSettings> connection;
    /// If set, the lab opens instead of a connection.
    std::optional<LabArguments> lab;
    /// Name of a saved profile; mutually exclusive with `connection`. `settings` override those of
    /// the profile; see loadProfile().
    QString profile;
    options::GivenSettings settings;
    /// "light", "dark" or "system". Empty uses the saved setting.
    QString theme;
    /// "en", "zh_CN" or "system". Empty uses the saved setting.
    QString language;
    /// Output directory for the screenshot tour. Empty for a normal run.
    QString screenshotDirectory;
    int screenshotDelaySeconds = 20;
};

/// Returns true if the name is that of a lesson, a script or a saved run.
bool isLabFile(const std::string& path);

/// Parses the arguments that follow the program name. Keys come from --key, --key-file and then
/// `keys`. A key source that is specified but empty is an error, to prevent joining without
/// encryption by accident.
options::Parsed<StartOptions> parseCommandLine(options::Arguments arguments,
                                               const options::EnvironmentKeys& keys);

/// Finds the profile that `options` names and applies the other options to it. Returns an error
/// message, or an empty string. An option cannot change the type of the profile's source.
QString loadProfile(const ProfileStore& store, const StartOptions& options,
                    ClusterProfile& profile);

}  // namespace swimscope::gui
