#pragma once

#include <string_view>
#include <vector>

#include "engine/base/config_scanner.h"
#include "engine/base/result.h"

namespace swimscope::session {

struct ConfigFile {
    /// In the order of the text. A null value has no entry.
    std::vector<base::ConfigEntry> entries;
    bool isYaml = false;
};

/// Lists the settings of an untrusted text in JSON, YAML or HCL, which it detects by its content.
/// YAML's aliases and merge keys are resolved, but variables and templates are not. An error quotes
/// no value. Thread-safe.
base::Result<ConfigFile> parseConfigFile(std::string_view text);

}  // namespace swimscope::session
