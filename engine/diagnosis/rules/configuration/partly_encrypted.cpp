#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describePartlyEncrypted(const poller::EndpointCheckResult& check) {
    return {
        phrase("The node at {0} accepts the gossip key but responds in plaintext. Encryption is "
               "only partly enabled.",
               check.address.toString()),
        phrase("Finish enabling encryption on the cluster, or connect without the key until then."),
        &check.first()};
}

}  // namespace

Rule makePartlyEncryptedRule() {
    using enum Fact;
    return {
        .code = "partly-encrypted",
        .severity = Severity::Warning,
        .endpoint = {.requiresAll = {Plaintext}, .report = describePartlyEncrypted},
    };
}

}  // namespace swimscope::diagnosis
