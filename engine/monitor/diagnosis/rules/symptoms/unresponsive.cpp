#include <algorithm>
#include <map>

#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeUnexplainedResponse(const CheckedEndpoint& check) {
    const std::string address = check.address.toString();
    return {check.rows > 0
                ? phrase("The node at {0} stops responding to pings at times.", address)
                : phrase("{0} accepts TCP connections but does not return a member list.", address),
            phrase("Check the log and load of the process and the network path to it. Run 'status' "
                   "with the address of another node to confirm the cause."),
            &check.first()};
}

/// Returns true if the symptom is about a node that responds in some way.
bool isPartialResponse(const RuleContext& context, const Symptom& symptom) {
    using enum Fact;
    return Facts{NoAck, PingLoss, LateAcks}.has(symptom.kind) ||
           (symptom.kind == FetchFailed &&
            context.factsOf(symptom.node)
                .hasAny({UdpAck, TcpAck, Unresponsive, Closed, Truncated}));
}

Phrase describePartialResponse(const RuleContext& context, const Symptom& symptom) {
    if (symptom.kind == Fact::NoAck) {
        return phrase("{0} responds over TCP but does not ack UDP pings", symptom.node);
    }
    if (symptom.kind != Fact::FetchFailed) {
        return symptom.text;
    }
    return context.factsOf(symptom.node).hasAny({Fact::UdpAck, Fact::TcpAck})
               ? phrase("{0} acks pings but does not return its member list", symptom.node)
               : phrase("{0} accepts connections but does not return its member list",
                        symptom.node);
}

/// Returns true for ping loss that may not be a current fault.
bool isUnconfirmedLoss(const RuleContext& context, const Symptom& symptom) {
    if (symptom.kind != Fact::PingLoss) {
        return false;
    }
    // Loss in the first series may be random, and at startup a finding would fire without delay.
    const bool isFirstSeries =
        context.store.firstResponseAt > context.snapshot.now() - kFirstResultsTime - kPathTestTime;
    // The loss rate includes old pings, so only the latest series shows that the loss continues.
    const PathRecord* path = context.store.paths.find(symptom.node);
    const bool isLatestSeriesLossy =
        path && !path->series.empty() && path->series.back().loss.isSignificant(kNormalLoss);
    const bool isCurrent = isLatestSeriesLossy || context.factsOf(symptom.node).has(Fact::LateAcks);
    return isFirstSeries || !isCurrent;
}

void reportUnresponsiveNodes(const RuleContext& context, Reporter& out) {
    std::map<std::string, const Symptom*> byNode;
    for (const Symptom* symptom : context.unexplained) {
        if (isPartialResponse(context, *symptom)) {
            byNode.emplace(symptom->node, symptom);
        }
    }
    if (byNode.size() > kMaxSeparateSymptoms) {
        FindingBuilder& finding = out.add("");
        finding.text(phrase("Several nodes respond only partly"))
            .advice(phrase("Check the network between this host and the cluster. The cause is not "
                           "confirmed."));
        if (std::ranges::all_of(
                byNode, [&](auto& each) { return isUnconfirmedLoss(context, *each.second); })) {
            finding.markTentative();
        }
        for (const auto& [name, symptom] : byNode) {
            finding.culprit(name);
        }
        return;
    }
    for (const auto& [name, symptom] : byNode) {
        FindingBuilder& finding = out.add(name);
        if (isUnconfirmedLoss(context, *symptom)) {
            finding.markTentative();
        }
        finding.culprit(name)
            .text(describePartialResponse(context, *symptom))
            .advice(phrase("Check the log and load of {0} and the network path to it. The cause is "
                           "not confirmed.",
                           name));
    }
}

Retest checkResponseRetest(const RuleContext& context, const Finding& finding) {
    const bool concernsPings = std::ranges::any_of(finding.candidates, [](const Candidate& each) {
        return each.cause == CauseCode::UdpBlocked || each.cause == CauseCode::LocalPacketLoss;
    });
    return concernsPings ? checkUdpRetest(context, finding) : Retest::Done;
}

}  // namespace

Rule makeUnresponsiveRule() {
    using enum Fact;
    return {
        .code = "unresponsive",
        .severity = Severity::Warning,
        .kind = RuleKind::Symptom,
        .explains = {FetchFailed, NoAck, PingLoss, LateAcks},
        .cluster = {.report = reportUnresponsiveNodes},
        .endpoint = {.requiresAny = {Unresponsive, Closed, UnknownProtocol, LateAcks, PingLoss},
                     .report = describeUnexplainedResponse},
        .retest = checkResponseRetest,
        .fireTime = kPathTestTime,
        .clearTime = kPollRoundTime,
        .overloadSign = OverloadSign::WithOtherCauses,
    };
}

}  // namespace swimscope::diagnosis
