#include "engine/programs/options/given_settings.h"

#include "engine/monitor/session/settings/key_sources.h"
#include "engine/monitor/session/settings/setting_values.h"

namespace swimscope::options {

namespace {

using Location = diagnosis::ConfiguredAgent::Location;

/// Removes the agent, but keeps what its configuration states about the cluster.
void omitAgent(session::AgentDescription& description) {
    description.agent.location = Location::None;
    description.agent.address = description.otherListener = {};
}

base::Status addAgentSeeds(GivenSettings& given, session::AgentDescription& description) {
    session::SettingValues& values = given.values;
    if (values.contains("kube") || values.contains("file")) {
        omitAgent(description);
        description.agent.joinAddresses.clear();
        description.port.reset();
        return {};
    }
    // The address is the default recipient of `send`, so the user must choose it.
    if (given.route == session::SettingRoute::Send) {
        omitAgent(description);
        description.agent.joinAddresses.clear();
        return {};
    }
    // A join through an agent that is outside its cluster would merge the two.
    const bool joins = given.route == session::SettingRoute::Node || given.seedOption == "--join";
    if (values.contains("seeds")) {
        // With other addresses, the configuration may be a copy that only provides the key.
        const bool isAboutAgent =
            description.isRunningHere || description.agent.location == Location::NotGossiping;
        if (!isAboutAgent && given.route == session::SettingRoute::Status) {
            description.notes.push_back(base::verbatim(
                "The agent itself is not checked, because it was not found on this host. To check "
                "the agent, omit the addresses."));
        }
        if (!isAboutAgent || joins || given.route == session::SettingRoute::Poll) {
            omitAgent(description);
            description.agent.joinAddresses.clear();
        }
        values["seeds"] = description.listSeeds(values["seeds"]);
        return {};
    }
    if (joins && !description.agent.joinAddresses.empty()) {
        omitAgent(description);
    }
    if (description.listSeeds().empty()) {
        return base::Error{
            base::verbatim("Missing address: expected HOST[:PORT], because the agent configuration "
                           "has no usable gossip address")};
    }
    values["seeds"] = description.listSeeds();
    given.seedOption = "--agent-config";
    return {};
}

base::Status addAgentSecurity(GivenSettings& given, session::AgentDescription& description) {
    session::SettingValues& values = given.values;
    if (values.contains("label")) {
        description.label.reset();
        description.agent.suppliesLabel = false;
    } else if (!description.label) {
        return base::Error{base::verbatim("Missing label: expected --label")};
    } else if (!description.label->empty()) {
        values["label"] = {*description.label};
    }
    const bool hasKeyFile = values.contains("key_file") || values.contains("remote_key_file");
    if (values.contains("keys") || hasKeyFile || given.environmentKeys) {
        description.keys.clear();
        description.agent.suppliesKeys = false;
    } else if (!description.keyFile.empty()) {
        values["key_file"] = {description.keyFile};
    } else if (!description.keys.empty()) {
        session::LiveSettings settings;
        settings.keys = description.keys;
        values["keys"] = session::findSetting("keys")->codec.format(settings);
    } else if (description.isEncrypted) {
        return base::Error{
            base::verbatim("Missing gossip key: expected --key-file or SWIMSCOPE_KEYS")};
    }
    return {};
}

}  // namespace

std::string GivenSettings::nameOption(const session::Setting& setting) const {
    return setting.key == "seeds" ? seedOption : setting.optionName();
}

base::Status GivenSettings::addAgentConfig(const std::string& path) {
    for (const char* source : {"attach", "demo"}) {
        if (values.contains(source)) {
            return base::Error{
                base::verbatim(std::string("Cannot combine --agent-config with --") + source)};
        }
    }
    const bool isRemote = values.contains("via") || values.contains("kube");
    auto description = session::readAgentConfig(
        path, isRemote ? session::AgentHost{} : session::describeThisHost());
    if (!description) {
        return description.error();
    }
    agent = *std::move(description);
    if (base::Status status = addAgentSeeds(*this, *agent); !status) {
        return status;
    }
    if (!agent->app.empty()) {
        values.try_emplace("app", session::SettingValue{agent->app});
    }
    // A session has a default of its own unless it is about this agent.
    const bool statesSize = agent->expectedNodes == 1 || agent->agent.location == Location::Known;
    if (statesSize && session::findSetting("expect")->isAcceptedBy(route) &&
        !values.contains("file")) {
        values.try_emplace("expect", session::SettingValue{std::to_string(agent->expectedNodes)});
    }
    return addAgentSecurity(*this, *agent);
}

base::Status GivenSettings::applyTo(session::LiveSettings& settings) const {
    const auto nameOf = [this](const session::Setting& setting) { return nameOption(setting); };
    if (base::Status status = session::applySettings(values, route, settings, nameOf); !status) {
        return status;
    }
    if (agent) {
        settings.agent = agent->agent;
    }
    const auto keys = session::readKeySources({}, environmentKeys);
    if (!keys) {
        return keys.error();
    }
    if (session::findSetting("keys")->appliesTo(settings.source)) {
        settings.keys.insert(settings.keys.end(), keys->begin(), keys->end());
    }
    return {};
}

}  // namespace swimscope::options
