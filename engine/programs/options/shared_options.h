#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/programs/options/given_settings.h"
#include "engine/programs/options/parser.h"

/// Declarations of the options that several commands or both programs accept. Each function adds
/// options to `app`. The other reference arguments receive the values and must outlive the parse.
namespace swimscope::options {

/// Help footer for every command that has the key options.
inline constexpr const char* kKeyPrivacyNote =
    "Other users of this host can see --key in the process list. Use --key-file or the\n"
    "SWIMSCOPE_KEYS environment variable to keep keys private.\n";

/// Adds an option for each row of session::settingTable() that `given.route` accepts. A command
/// that cannot join declares its seeds with addSeedOption(). Also adds --agent-config, which
/// reports to standard error what it has taken.
void addSettingOptions(CLI::App& app, GivenSettings& given);
/// Adds an option or a positional argument that supplies the seeds.
CLI::Option* addSeedOption(CLI::App& app, GivenSettings& given, const std::string& name,
                           const std::string& help);
/// Rejects the command line if `status` is an error.
void rejectIfFailed(const base::Status& status);

void addJson(CLI::App& app, bool& json);
void addPackets(CLI::App& app, bool& printsPackets);
void addShowAll(CLI::App& app, bool& showAll);
void addVersion(CLI::App& app);

/// Adds an option whose value is a positive duration with a unit, such as "500ms".
void addDuration(CLI::App& app, const std::string& name, std::optional<base::Duration>& duration,
                 const std::string& help);
/// Adds an option that accepts one of `choices`, and calls `store` with the index of the choice.
CLI::Option* addChoice(CLI::App& app, const std::string& name,
                       const std::vector<std::string>& choices,
                       const std::function<void(std::size_t)>& store, const std::string& help);

}  // namespace swimscope::options
