#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeNotEncrypted(const poller::EndpointCheckResult& check) {
    return {phrase("The cluster at {0} is not encrypted, but a gossip key is configured. The node "
                   "returned an error: {1}.",
                   check.address.toString(), quoteUntrusted(check.first().detail)),
            phrase("Connect without a gossip key."), &check.first()};
}

}  // namespace

Rule makeNotEncryptedRule() {
    using enum Fact;
    return {
        .code = "not-encrypted",
        .severity = Severity::Warning,
        .explains = {FetchFailed, NoAck},
        .endpoint = {.requiresAll = {KeyUnsupported}, .report = describeNotEncrypted},
    };
}

}  // namespace swimscope::diagnosis
