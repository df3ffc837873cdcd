#pragma once

#include <span>
#include <string_view>

#include "engine/monitor/session/settings/setting.h"

/// The table that defines the settings for every route. docs/CONTRIBUTING.md describes how to add a
/// row. All functions are thread-safe.
namespace swimscope::session {

/// Returns the rows in the order in which they are applied and listed in the help.
std::span<const Setting> settingTable();
/// Returns null if no row has this key.
const Setting* findSetting(std::string_view key);

}  // namespace swimscope::session
