#pragma once

#include <functional>
#include <string>

#include "engine/monitor/session/settings/setting.h"

/// Converts between LiveSettings and the texts of a route, by the rows of setting_table.h. Both
/// functions are thread-safe.
namespace swimscope::session {

/// Parses `values` into `settings`. A list replaces the previous list. Fails if `route` does not
/// accept a key, a setting does not apply to the resulting source or a value is invalid, and then
/// leaves `settings` partly changed. Errors refer to a setting by `nameOf`, or else by its key.
/// Reads the file of the setting key_file.
base::Status applySettings(const SettingValues& values, SettingRoute route, LiveSettings& settings,
                           const std::function<std::string(const Setting&)>& nameOf = {});

/// Returns the values that `route` accepts, that apply to the source and that differ from
/// `defaults`. Only the routes of command lines and SettingRoute::Remote accept gossip keys.
SettingValues listSettings(const LiveSettings& settings, SettingRoute route,
                           const LiveSettings& defaults = {});

}  // namespace swimscope::session
