#include <algorithm>

#include "engine/monitor/diagnosis/rules/configuration/node_groups.h"
#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

/// Returns true if `name` is missing or not alive in a member list of `minority`, but in no other.
bool isDownOnlyForMinority(const ClusterSnapshot& snapshot, const std::string& name,
                           const std::vector<std::string>& minority) {
    const auto member = snapshot.matrix().findMember(name);
    bool isDown = false;
    for (std::size_t responder = 0; member && responder < snapshot.responderCount(); ++responder) {
        if (snapshot.reportedState(*member, responder) != wire::NodeState::Alive) {
            if (std::ranges::count(minority, snapshot.responderName(responder)) == 0) {
                return false;
            }
            isDown = true;
        }
    }
    return isDown;
}

void reportMixedEncryption(const RuleContext& context, Reporter& out) {
    std::vector<std::string> plaintext;
    std::vector<std::string> encrypted;
    for (const auto& [key, responders] : groupRespondersByKey(context.snapshot)) {
        for (const std::size_t responder : responders) {
            (key ? encrypted : plaintext).push_back(context.snapshot.responderName(responder));
        }
    }
    std::vector<std::string> unreadable;
    std::vector<std::string> ignored;
    for (const ProtocolMismatch& mismatch : context.evidence.mismatches) {
        if (mismatch.facts.hasAny({Fact::Encrypted, Fact::KeyRequired})) {
            encrypted.push_back(unreadable.emplace_back(mismatch.name));
        } else if (mismatch.facts.hasAny({Fact::Plaintext, Fact::KeyUnsupported})) {
            plaintext.push_back(ignored.emplace_back(mismatch.name));
        }
    }
    if (plaintext.empty() || encrypted.empty()) {
        return;
    }
    const bool isMostlyPlaintext = plaintext.size() > encrypted.size();
    const std::vector<std::string>& minority = isMostlyPlaintext ? encrypted : plaintext;
    const bool needsOwnKey = !unreadable.empty() && !context.store.agent.config.suppliesKeys;
    FindingBuilder& finding = out.add("encryption");
    finding
        .text(isMostlyPlaintext
                  ? phrase("Encryption partly enabled: only on {0}", formatList(minority))
                  : phrase("Encryption partly enabled: plaintext from {0}", formatList(minority)))
        .evidence(formatLabeledNames(phrase("Plaintext"), plaintext))
        .evidence(formatLabeledNames(phrase("Encrypted"), encrypted))
        .advice(
            !needsOwnKey
                ? phrase("Install the gossip key on all nodes, then enable "
                         "outgoing and finally incoming verification.")
                : phrase("Install the gossip key on all nodes or on none. To poll the encrypted "
                         "nodes, set the key in the connection settings."));
    for (const std::string& name : minority) {
        finding.culprit(name);
        if (context.factsOf(name).has(Fact::ReportedDead)) {
            finding.severity(findCutOffSeverity(context.snapshot, minority.size()));
        }
    }
    finding.affected(unreadable).affected(ignored);
    for (const std::string& name : isMostlyPlaintext ? plaintext : encrypted) {
        if (isDownOnlyForMinority(context.snapshot, name, minority)) {
            finding.affected(name);
        }
    }
}

EndpointMessage describePartlyEncrypted(const CheckedEndpoint& check) {
    return {
        phrase("The node at {0} accepts the gossip key but responds in plaintext. Encryption is "
               "only partly enabled.",
               check.address.toString()),
        phrase(
            "Finish enabling encryption on the cluster. Observe mode can poll the node meanwhile."),
        &check.first()};
}

}  // namespace

Rule makePartlyEncryptedRule() {
    using enum Fact;
    return {
        .code = "partly-encrypted",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = kNoContactSymptoms,
        .cluster = {.report = reportMixedEncryption},
        .endpoint = {.requiresAll = {Plaintext}, .report = describePartlyEncrypted},
        .probes = {Probe::Poll},
    };
}

}  // namespace swimscope::diagnosis
