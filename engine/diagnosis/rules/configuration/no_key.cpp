#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeMissingKey(const poller::EndpointCheckResult& check) {
    const poller::CheckResponse& first = check.first();
    if (first.reply == poller::CheckReply::Err) {
        return {phrase("The cluster at {0} requires encryption, but no gossip key is configured. "
                       "The node returned a plaintext error: {1}.",
                       check.address.toString(), quoteUntrusted(first.detail)),
                phrase("Enter the cluster's gossip key. The cluster is partway through enabling "
                       "encryption."),
                &first};
    }
    const unsigned version = first.bytes.size() > 5 ? first.bytes[5] : 0;
    return {phrase("The cluster at {0} is encrypted (encryption version {1}), but no gossip key is "
                   "configured.",
                   check.address.toString(), version),
            phrase("Enter the cluster's gossip key. In Consul and Serf, this is the 'encrypt' "
                   "setting, generated with a command such as 'serf keygen'."),
            &first};
}

}  // namespace

Rule makeNoKeyRule() {
    using enum Fact;
    return {
        .code = "no-key",
        .severity = Severity::Warning,
        .explains = {FetchFailed, NoAck},
        .endpoint = {.requiresAny = {Encrypted, KeyRequired}, .report = describeMissingKey},
    };
}

}  // namespace swimscope::diagnosis
