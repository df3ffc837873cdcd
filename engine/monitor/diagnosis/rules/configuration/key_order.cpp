#include "engine/monitor/diagnosis/rules/configuration/node_groups.h"
#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void reportLocalKeyOrder(const RuleContext& context, Reporter& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    const RespondersByKey byKey = groupRespondersByKey(snapshot);
    if (byKey.size() != 1 || !byKey.begin()->first) {
        return;
    }
    const std::size_t peerKey = *byKey.begin()->first;
    // The responders that use another key are run by Swimscope.
    for (std::size_t responder = 0; responder < snapshot.responderCount(); ++responder) {
        const std::size_t key = snapshot.view(responder).key().value_or(peerKey);
        if (key != peerKey) {
            const std::string& name = snapshot.responderName(responder);
            out.add(name)
                .severity(Severity::Info)
                .text(phrase("Key order mismatch: {0} uses key #{1}, its peers use key #{2}", name,
                             key + 1, peerKey + 1))
                .advice(phrase("Move the cluster's primary key to the top of Swimscope's key list "
                               "and reconnect before the other nodes remove key #{0}.",
                               key + 1))
                .culprit(name);
        }
    }
}

EndpointMessage describeWrongKeyOrder(const CheckedEndpoint& check) {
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
        .cluster = {.report = reportLocalKeyOrder},
        .endpoint = {.requiresAll = {KeyRefused, OtherKeyAccepted},
                     .report = describeWrongKeyOrder},
    };
}

}  // namespace swimscope::diagnosis
