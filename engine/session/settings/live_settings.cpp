#include "engine/session/settings/live_settings.h"

namespace swimscope::session {

std::string LiveSettings::via() const {
    if (const auto* viaSource = std::get_if<ViaSource>(&source)) {
        return viaSource->command;
    }
    return attach() ? attach()->via : std::string();
}

std::string LiveSettings::routeIdentity() const {
    return kube() ? "kube " + kube()->target + " " + kube()->context : via();
}

}  // namespace swimscope::session
