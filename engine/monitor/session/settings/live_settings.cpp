#include "engine/monitor/session/settings/live_settings.h"

#include "engine/common/net/local_address.h"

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

std::vector<std::string> describeListenAddresses(std::uint16_t port) {
    std::vector<std::string> texts;
    for (const auto& [ip, interface] : net::listInterfaceAddresses()) {
        // The node binds 0.0.0.0.
        if (ip.isV4()) {
            std::string text = port == 0 ? ip.toString() : base::Endpoint{ip, port}.toString();
            texts.push_back(text.append(" (").append(interface).append(")"));
        }
    }
    return texts;
}

}  // namespace swimscope::session
