#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeWrongKeyOrder(const poller::EndpointCheckResult& check) {
    const poller::CheckResponse* other = check.find(poller::CheckKind::OtherKey);
    const std::string nodeName = check.namesAtAddress.empty()
                                     ? check.address.toString()
                                     : quoteUntrusted(check.namesAtAddress.front());
    return {other->request.key == 1 ? phrase("{0} accepts only the second of the {1} configured "
                                             "keys, but Swimscope encrypts with the first.",
                                             nodeName, check.keys)
                                    : phrase("{0} accepts only key {1} of the {2} configured keys, "
                                             "but Swimscope encrypts with the first.",
                                             nodeName, other->request.key + 1, check.keys),
            phrase("Move the accepted key to the top of the key list."), &check.first()};
}

}  // namespace

Rule makeKeyOrderRule() {
    using enum Fact;
    return {
        .code = "key-order",
        .severity = Severity::Warning,
        .endpoint = {.requiresAll = {KeyRefused, OtherKeyAccepted},
                     .report = describeWrongKeyOrder},
    };
}

}  // namespace swimscope::diagnosis
