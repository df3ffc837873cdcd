#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeMissingKey(const CheckedEndpoint& check) {
    const poller::CheckResponse& first = check.first();
    if (first.reply == poller::CheckReply::Err) {
        return {
            phrase("The cluster at {0} requires encryption, but no gossip key is configured. "
                   "The node returned a plaintext error: {1}.",
                   check.address.toString(), quoteUntrusted(first.detail)),
            formatKeyAdvice(check, phrase("Set the gossip key in the connection settings. "
                                          "The cluster is partway through enabling encryption.")),
            &first};
    }
    const unsigned version = first.bytes.size() > 5 ? first.bytes[5] : 0;
    return {
        phrase("The cluster at {0} is encrypted (encryption version {1}), but no gossip key is "
               "configured.",
               check.address.toString(), version),
        formatKeyAdvice(check, phrase("Set the gossip key in the connection settings. In "
                                      "Consul, Nomad and Serf, the key is the 'encrypt' setting.")),
        &first};
}

}  // namespace

Rule makeNoKeyRule() {
    using enum Fact;
    return {
        .code = "no-key",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = kNoContactSymptoms,
        .endpoint = {.requiresAny = {Encrypted, KeyRequired},
                     .excludedBy = {PeersReadable},
                     .report = describeMissingKey},
        .mismatchTitle = base::Template<1>("No gossip key configured: cannot poll {0}"),
    };
}

}  // namespace swimscope::diagnosis
