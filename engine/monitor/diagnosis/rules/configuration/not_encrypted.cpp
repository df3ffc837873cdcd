#include "engine/monitor/diagnosis/rules/configuration/node_groups.h"
#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void reportUnusedKey(const RuleContext& context, Reporter& out) {
    const RespondersByKey byKey = groupRespondersByKey(context.snapshot);
    const auto plaintext = byKey.find(std::nullopt);
    if (byKey.size() == 1 && plaintext != byKey.end() &&
        context.snapshot.view(plaintext->second.front()).expectsEncryption) {
        out.add("encryption")
            .text(phrase("Cluster not encrypted although a gossip key is configured"))
            .evidence(formatLabeledNames(phrase("Plaintext"),
                                         context.snapshot.responderNames(plaintext->second)))
            .advice(
                context.store.agent.config.suppliesKeys
                    ? phrase("Check that this is the intended cluster. Enable encryption on its "
                             "nodes, or remove the key from the agent's configuration.")
                    : phrase("Check that this is the intended cluster. Enable encryption on its "
                             "nodes, or connect without a gossip key."));
    }
}

EndpointMessage describeNotEncrypted(const CheckedEndpoint& check) {
    return {phrase("The cluster at {0} is not encrypted, but a gossip key is configured. The node "
                   "returned an error: {1}.",
                   check.address.toString(), quoteUntrusted(check.first().detail)),
            formatKeyAdvice(check, phrase("Connect without a gossip key.")), &check.first()};
}

}  // namespace

Rule makeNotEncryptedRule() {
    using enum Fact;
    return {
        .code = "not-encrypted",
        .severity = Severity::Warning,
        .cluster = {.report = reportUnusedKey},
        .endpoint = {.requiresAll = {KeyUnsupported}, .report = describeNotEncrypted},
    };
}

}  // namespace swimscope::diagnosis
