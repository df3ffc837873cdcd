#include <algorithm>

#include "engine/monitor/diagnosis/rules/configuration/node_groups.h"
#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

/// Returns true if the node and its peers no longer list each other as alive, or if the node keeps
/// refuting suspicions because only a peer with both keys can reach it.
bool hasLostPeers(const RuleContext& context, std::size_t responder) {
    const auto& rows = context.snapshot.view(responder).rows;
    const auto alive = std::count_if(rows.begin(), rows.end(), [](const poller::ViewRow& row) {
        return row.state == wire::NodeState::Alive;
    });
    return 2 * static_cast<std::size_t>(alive) <= rows.size() ||
           context.factsOf(context.snapshot.responderName(responder))
               .hasAny({Fact::ReportedDead, Fact::Missing, Fact::RepeatedRefutes});
}

/// Compares the primary keys. The responses do not show which key is newer.
void reportPrimaryKeys(const RuleContext& context, Reporter& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    RespondersByKey byKey = groupRespondersByKey(snapshot);
    byKey.erase(std::nullopt);
    if (byKey.size() < 2) {
        return;
    }
    const auto& [commonKey, majority] = *findLargestGroup(byKey);
    std::vector<Phrase> evidence;
    std::vector<std::string> minority;
    std::vector<std::string> cutOff;
    for (const auto& [key, responders] : byKey) {
        evidence.push_back(phrase("Configured key #{0} decrypts responses from {1}", *key + 1,
                                  formatList(snapshot.responderNames(responders))));
        for (const std::size_t responder : responders) {
            if (key != commonKey) {
                (hasLostPeers(context, responder) ? cutOff : minority)
                    .push_back(snapshot.responderName(responder));
            }
        }
    }
    // With one subject, the title of a warning would remain while the info is tentative.
    FindingBuilder& finding = out.add(cutOff.empty() ? "primary key" : "key").evidence(evidence);
    if (cutOff.empty()) {
        // During a rotation, the member views from before and after the change differ.
        if (snapshot.now() >
            context.store.firstResponseAt.value_or(snapshot.now()) + kFirstResultsTime) {
            finding.markTentative();
        }
        finding.severity(Severity::Info)
            .text(phrase("Key mismatch: different primary key on {0}", formatList(minority)))
            .advice(phrase("Check whether a key rotation is in progress on {0}, and complete it. "
                           "Do not remove a key while a node uses it.",
                           formatList(minority)));
    } else {
        finding.severity(findCutOffSeverity(snapshot, cutOff.size()))
            .text(plural(cutOff.size(), "Key mismatch: {0} cannot decrypt messages from its peers",
                         "Key mismatch: {0} cannot decrypt messages from their peers",
                         formatList(cutOff)))
            .advice(phrase("Set the cluster's current gossip key on {0}, or on the other nodes if "
                           "their key is the retired one. Also replace any keyring file there "
                           "(Consul: serf/local.keyring), because it overrides the configured key.",
                           formatList(cutOff)));
    }
    for (const std::string& name : cutOff.empty() ? minority : cutOff) {
        finding.culprit(name);
    }
}

EndpointMessage describeUnknownKey(const CheckedEndpoint& check) {
    return {
        phrase("The node at {0} is running, but it encrypts with a key that is not configured. "
               "The configured keys work for other nodes.",
               check.address.toString()),
        formatKeyAdvice(
            check,
            phrase("Set the cluster's current gossip key on the node at {0}, also in any keyring "
                   "file (Consul: serf/local.keyring), and restart the node. If its key is the new "
                   "key of a rotation, add that key to Swimscope instead.",
                   check.address.toString())),
        &check.first()};
}

}  // namespace

Rule makeKeyMismatchRule() {
    using enum Fact;
    return {
        .code = "key-mismatch",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = kNoContactSymptoms | Facts{RepeatedRefutes},
        .cluster = {.report = reportPrimaryKeys},
        .endpoint = {.requiresAll = {WrongKey, PeersReadable},
                     .excludedBy = {LabelNotExpected},
                     .report = describeUnknownKey},
        .mismatchTitle = base::Template<1>("Key mismatch: unknown gossip key on {0}"),
        .probes = {Probe::Poll},
        // A node that one peer can still reach is suspected only from time to time.
        .clearTime = kSporadicSampleTime,
    };
}

}  // namespace swimscope::diagnosis
