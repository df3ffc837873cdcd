#pragma once

#include <string>
#include <string_view>
#include <vector>

#include <CLI/CLI.hpp>

#include "engine/programs/options/command_help.h"

namespace swimscope::options {

/// Returns the closest of `names` that `word` abbreviates or misspells, or an empty string.
std::string findSimilarName(std::string_view word, const std::vector<std::string>& names);

/// Returns the error for an option that `app` lacks. Omits a value that follows "=".
std::string formatUnknownOption(const CLI::App& app, const std::string& argument);

/// Replaces a message of CLI11 with the cause and a next step. Returns other messages unchanged.
std::string formatUsageError(const CLI::App& app, const CommandHelp& help,
                             const CLI::ParseError& error);

}  // namespace swimscope::options
