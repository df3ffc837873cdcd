#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "engine/common/base/config_scanner.h"
#include "engine/common/base/result.h"

namespace swimscope::session {

enum class ConfigSyntax : std::uint8_t { Hcl, Json, Yaml };

struct ConfigFile {
    /// In the order of the text. A null value has no entry.
    std::vector<base::ConfigEntry> entries;
    /// Hcl also stands for JSON with comments or templates.
    ConfigSyntax syntax = ConfigSyntax::Hcl;
};

/// Lists the settings of an untrusted text in JSON, YAML or HCL, which it detects by its content.
/// YAML's aliases and merge keys are resolved, but variables and templates are not. An error quotes
/// no value. Thread-safe.
base::Result<ConfigFile> parseConfigFile(std::string_view text);

}  // namespace swimscope::session
