#include "engine/apps/delivery.h"

#include "engine/apps/alertmanager/alertmanager.h"
#include "engine/apps/dskit/dskit.h"
#include "engine/apps/limits.h"
#include "engine/apps/serf/serf_message.h"
#include "engine/base/format.h"

namespace swimscope::apps {

namespace {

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
            return errorUnless(!envelope && decodeDskitMessage(payload),
                               base::phrase("Cannot send: dskit discards every message that is "
                                            "not an encoded key-value pair."));
        case Application::SwimscopeOnSerf:
            if (!envelope && !payload.empty() &&
                payload.front() <= static_cast<std::uint8_t>(SerfType::Relay)) {
                return base::Error{
                    base::phrase("Cannot send: the first byte would be read as a Serf message "
                                 "type. Use the Swimscope envelope (CLI: --envelope).")};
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

base::Status checkNonMemberMessage(Application application) {
    switch (application) {
        case Application::Serf:
        case Application::Consul:
            return base::Error{
                base::phrase("Cannot send: Serf and Consul agents accept only user events and "
                             "queries, which require Join mode.")};
        case Application::ConsulWan:
        case Application::Nomad:
            return checkMessage(application, {}, /*envelope=*/false);
        case Application::Alertmanager:
        case Application::Dskit:
            return base::Error{base::phrase(
                "Cannot send: Alertmanager and dskit accept only their own state updates.")};
        case Application::Unknown:
        case Application::Swimscope:
        case Application::SwimscopeOnSerf:
            break;
    }
    return {};
}

base::Status checkUserEvent(Application application) {
    return errorUnless(
        application != Application::Nomad && application != Application::ConsulWan,
        base::phrase("Cannot send: Nomad servers and Consul's WAN pool ignore user events."));
}

base::Status checkQuery(const UserQuery& query) {
    if (query.name.empty()) {
        return base::Error{base::phrase("Cannot send: the query has no name.")};
    }
    if (query.name.starts_with("_serf_")) {
        return base::Error{
            base::phrase("Cannot send: query names that start with _serf_ are reserved for Serf.")};
    }
    return errorUnless(
        query.timeout > base::Duration::zero() && query.timeout <= kMaxQueryTimeout,
        base::phrase("Invalid query timeout: expected a positive time of at most {0}",
                     base::formatDuration(kMaxQueryTimeout)));
}

}  // namespace swimscope::apps
