#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

Phrase formatLookupAdvice(std::string_view host) {
    if (host.ends_with(".svc") || host.contains(".svc.")) {
        return phrase(
            "Check that the Kubernetes service exists and has a ready pod, or set "
            "publishNotReadyAddresses on it. The name resolves only inside Kubernetes, so connect "
            "through a pod from elsewhere.");
    }
    return phrase("Check the spelling and this host's DNS settings, or use an IP address.");
}

EndpointMessage describeUnknownHost(const CheckedEndpoint& check) {
    return {phrase("Cannot resolve host name {0}.", quoteUntrusted(check.target)),
            formatLookupAdvice(base::splitHostPort(check.target).host)};
}

}  // namespace

Rule makeNameUnknownRule() {
    using enum Fact;
    return {
        .code = "name-unknown",
        .severity = Severity::Warning,
        .endpoint = {.requiresAll = {NameUnknown}, .report = describeUnknownHost},
    };
}

}  // namespace swimscope::diagnosis
