#include "engine/apps/delivery.h"

#include "engine/apps/alertmanager/alertmanager.h"
#include "engine/apps/dskit/dskit.h"
#include "engine/apps/serf/serf_message.h"

namespace swimscope::apps {

namespace {

/// Returns true if `payload` is a dskit key-value pair. A dskit user message is encoded like one
/// pair of the push/pull state, but without the length prefix.
bool isDskitPair(base::BytesView payload) {
    base::Bytes state;
    for (const int shift : {24, 16, 8, 0}) {
        state.push_back(static_cast<std::uint8_t>(payload.size() >> shift));
    }
    state.insert(state.end(), payload.begin(), payload.end());
    return !apps::decodeDskitState(state).empty();
}

base::Status errorUnless(bool condition, base::Phrase error) {
    return condition ? base::Status() : base::Status(base::Error{std::move(error)});
}

}  // namespace

Application detectApplication(std::string_view name, const MemberRole& role,
                              std::string_view stateName) {
    if (role.product == "Swimscope") {
        return stateName == "serf" ? Application::SwimscopeOnSerf : Application::Swimscope;
    }
    if (stateName == "alertmanager" || role.product == "Alertmanager" ||
        role.product == "Grafana") {
        return Application::Alertmanager;
    }
    if (stateName != "serf") {
        return stateName == "dskit" ? Application::Dskit : Application::Unknown;
    }
    if (role.product == "Consul") {
        return isInServerPool(role, name) ? Application::ConsulWan : Application::Consul;
    }
    return role.product == "Nomad" ? Application::Nomad : Application::Serf;
}

base::Status checkMessage(Application application, base::BytesView payload, bool envelope) {
    switch (application) {
        case Application::Serf:
        case Application::Consul:
            return base::Error{
                base::phrase("Cannot send: Serf and Consul agents parse every message as a Serf "
                             "message. Send a user event instead (event NAME [PAYLOAD]).")};
        case Application::ConsulWan:
        case Application::Nomad:
            return base::Error{
                base::phrase("Cannot send: Nomad servers and Consul's WAN pool parse every message "
                             "as a Serf message.")};
        case Application::Alertmanager:
            return errorUnless(!envelope && apps::decodePart(payload),
                               base::phrase("Cannot send: Alertmanager discards every message "
                                            "that is not an encoded state update."));
        case Application::Dskit:
            return errorUnless(!envelope && isDskitPair(payload),
                               base::phrase("Cannot send: dskit discards every message that is "
                                            "not an encoded key-value pair."));
        case Application::SwimscopeOnSerf:
            if (!envelope && !payload.empty() &&
                payload.front() <= static_cast<std::uint8_t>(SerfType::Relay)) {
                return base::Error{
                    base::phrase("Cannot send: the first byte would be read as a Serf message "
                                 "type. Use the Swimscope envelope (--envelope).")};
            }
            break;
        case Application::Unknown:
        case Application::Swimscope:
            break;
    }
    // memberlist does not deliver an empty TCP message.
    return errorUnless(envelope || !payload.empty(),
                       base::phrase("Cannot send: the message is empty."));
}

base::Status checkUserEvent(Application application) {
    return errorUnless(
        application != Application::Nomad && application != Application::ConsulWan,
        base::phrase("Cannot send: Nomad servers and Consul's WAN pool ignore user events."));
}

}  // namespace swimscope::apps
