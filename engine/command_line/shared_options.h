#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/command_line/parser.h"
#include "engine/session/session.h"

/// Declarations of the options that several commands or both programs accept. Each function adds
/// options to `app`. The other reference arguments receive the values and must outlive the parse.
namespace swimscope::command_line {

/// Help footer for every command that has the key options.
inline constexpr const char* kKeyPrivacyNote =
    "Other users of this host can see --key in the process list. Use --key-file or the\n"
    "SWIMSCOPE_KEYS environment variable to keep keys private.\n";

/// Adds --key, --key-file, --label, --app, --bind, --advertise and --rate-limit. Keys from
/// `environment` follow the others.
void addClusterOptions(CLI::App& app, session::LiveSettings& settings, EnvironmentKeys environment);
/// Adds --via, the --kube options, --upload and --remote-key-file.
void addRemoteOptions(CLI::App& app, session::RemoteSettings& settings);
/// Adds --attach, --socket and --history.
void addAttachOptions(CLI::App& app, session::RemoteSettings& settings);
/// Adds the options of a local node that the GUI's connection dialog also has, such as --join.
void addJoinOptions(CLI::App& app, session::LiveSettings& settings);
/// Adds the connection options that only the CLI has, such as --protocol.
void addAdvancedOptions(CLI::App& app, session::LiveSettings& settings);

void addJson(CLI::App& app, bool& json);
void addTcpOnly(CLI::App& app, bool& tcpOnly);
void addShowAll(CLI::App& app, bool& showAll);
void addVersion(CLI::App& app);

/// Adds an option whose value is a positive duration with a unit, such as "500ms".
void addDuration(CLI::App& app, const std::string& name, std::optional<base::Duration>& duration,
                 const std::string& help);
/// Adds an option that accepts one of `choices`, and calls `store` with the index of the choice.
CLI::Option* addChoice(CLI::App& app, const std::string& name, std::vector<std::string> choices,
                       std::function<void(std::size_t)> store, const std::string& help);

}  // namespace swimscope::command_line
