#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeWrongKey(const poller::EndpointCheckResult& check) {
    return {
        check.keys > 1
            ? phrase("None of the {1} configured gossip keys matches the cluster at {0}.",
                     check.address.toString(), check.keys)
            : phrase("The configured gossip key does not match the cluster at {0}.",
                     check.address.toString()),
        phrase("Enter the current gossip key. To list the keys, run 'serf keys -list' or 'consul "
               "keyring -list' on a node. A wrong label also causes decryption to fail."),
        &check.first()};
}

}  // namespace

Rule makeWrongKeyRule() {
    using enum Fact;
    return {
        .code = "wrong-key",
        .severity = Severity::Warning,
        .explains = {FetchFailed, NoAck},
        .endpoint = {.requiresAny = {WrongKey, KeyRefused},
                     .excludedBy = {OtherKeyAccepted},
                     .report = describeWrongKey},
    };
}

}  // namespace swimscope::diagnosis
