#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeWrongKey(const CheckedEndpoint& check) {
    const Phrase advice = phrase(
        "Set the key that 'serf keys -list' or 'consul keyring -list' shows, or a Go SecretKey as "
        "Base64, in the connection settings. A SecretKey that only resembles Base64 must be "
        "encoded "
        "too (printf %s 'TEXT' | base64).");
    Phrase text;
    if (check.keys > 1) {
        // A text that is both hexadecimal and Base64 yields two keys, so a count would mislead.
        text = phrase("No configured gossip key matches the cluster at {0}.",
                      check.address.toString());
    } else {
        text = phrase("The configured gossip key does not match the cluster at {0}.",
                      check.address.toString());
    }
    // The label is authenticated with each message, but a node reveals a label mismatch
    // before decryption unless it skips the label check.
    if (check.label.empty()) {
        return {
            text,
            formatKeyAdvice(
                check,
                phrase("{0} If the key is right, check whether the agent has an older keyring file "
                       "(Consul: serf/local.keyring), or set the label.",
                       advice)),
            &check.first()};
    }
    return {text,
            formatKeyAdvice(
                check,
                phrase("{0} If the key is right, check whether the agent has an older keyring file "
                       "(Consul: serf/local.keyring).",
                       advice)),
            &check.first()};
}

}  // namespace

Rule makeWrongKeyRule() {
    using enum Fact;
    return {
        .code = "wrong-key",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = kNoContactSymptoms,
        .endpoint = {.requiresAny = {WrongKey, KeyRefused},
                     .excludedBy = {OtherKeyAccepted, LabelNotExpected, PeersReadable},
                     .report = describeWrongKey},
        .mismatchTitle = base::Template<1>("Wrong gossip key: cannot poll {0}"),
    };
}

}  // namespace swimscope::diagnosis
