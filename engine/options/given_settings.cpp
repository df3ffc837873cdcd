#include "engine/options/given_settings.h"

#include "engine/session/key_sources.h"

namespace swimscope::options {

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
    auto config = base::readAgentConfig(path);
    if (!config) {
        return base::Error{config.error()};
    }
    agent = *std::move(config);

    if (values.contains("kube") || values.contains("file")) {
        agent.seeds.clear();
        agent.port.reset();
    } else if (values.contains("seeds")) {
        agent.seeds.clear();
        values["seeds"] = agent.addPort(values["seeds"]);
    } else if (route == session::SettingRoute::Send) {
        // The address is the default recipient, so the user must choose it.
        agent.seeds.clear();
    } else if (agent.seeds.empty()) {
        return base::Error{
            base::verbatim("Missing address: expected HOST[:PORT], because the agent configuration "
                           "has no usable gossip address")};
    } else {
        values["seeds"] = agent.seeds;
        seedOption = "--agent-config";
    }

    const bool hasKeyFile = values.contains("key_file") || values.contains("remote_key_file");
    if (values.contains("keys") || hasKeyFile || environmentKeys) {
        agent.key.reset();
    } else if (agent.key) {
        session::LiveSettings settings;
        settings.keys = {*agent.key};
        values["keys"] = session::findSetting("keys")->codec.format(settings);
    } else if (agent.isEncrypted) {
        return base::Error{
            base::verbatim("Missing gossip key: expected --key-file or SWIMSCOPE_KEYS")};
    }
    return {};
}

base::Status GivenSettings::applyTo(session::LiveSettings& settings) const {
    const auto nameOf = [this](const session::Setting& setting) { return nameOption(setting); };
    if (base::Status status = session::applySettings(values, route, settings, nameOf); !status) {
        return status;
    }
    const auto keys = session::readKeySources({}, environmentKeys);
    if (!keys) {
        return base::Error{keys.error()};
    }
    if (session::findSetting("keys")->appliesTo(settings.source)) {
        settings.keys.insert(settings.keys.end(), keys->begin(), keys->end());
    }
    return {};
}

}  // namespace swimscope::options
