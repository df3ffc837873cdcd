#pragma once

#include <string>

#include "engine/monitor/session/agent/agent_description.h"
#include "engine/monitor/session/settings/setting_table.h"
#include "engine/monitor/session/settings/setting_values.h"
#include "engine/programs/options/parsed.h"

namespace swimscope::options {

/// The settings that a command line contains, before they are parsed; see addSettingOptions().
struct GivenSettings {
    session::SettingRoute route = session::SettingRoute::Node;
    EnvironmentKeys environmentKeys{};
    session::SettingValues values{};
    /// Name of the option that has supplied the seeds.
    std::string seedOption{};
    /// What addAgentConfig() has taken.
    std::optional<session::AgentDescription> agent{};

    /// Fills the settings that no other option has set from an agent's configuration, and adds its
    /// gossip port to the given seeds. Fails if the agent has a key or a label that is neither
    /// readable nor given, so that neither is guessed and no plaintext is sent by accident.
    base::Status addAgentConfig(const std::string& path);
    /// Returns the name of the option that sets `setting`.
    std::string nameOption(const session::Setting& setting) const;
    /// Calls session::applySettings(), and appends the keys from the environment if the source uses
    /// keys.
    base::Status applyTo(session::LiveSettings& settings) const;
};

}  // namespace swimscope::options
