#include "engine/options/given_settings.h"

#include "engine/session/key_sources.h"

namespace swimscope::options {

std::string GivenSettings::nameOption(const session::Setting& setting) const {
    return setting.key == "seeds" ? seedOption : setting.optionName();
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
