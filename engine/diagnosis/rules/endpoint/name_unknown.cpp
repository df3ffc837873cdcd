#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeUnknownHost(const CheckedEndpoint& check) {
    return {phrase("Cannot resolve host name {0}.", quoteUntrusted(check.target)),
            phrase("Check the spelling and this host's DNS settings, or use an IP address.")};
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
