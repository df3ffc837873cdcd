#include "engine/programs/cli/output/poll_json.h"

#include <algorithm>

#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/programs/cli/output/feed_json.h"
#include "engine/programs/cli/output/status_json.h"
#include "engine/programs/cli/output/wall_time.h"

namespace swimscope::cli {

namespace {

const char* pingOutcomeName(diagnosis::PingOutcome outcome) {
    switch (outcome) {
        case diagnosis::PingOutcome::Acked:
            return "acked";
        case diagnosis::PingOutcome::Late:
            return "late";
        case diagnosis::PingOutcome::Indirect:
            return "indirect";
        case diagnosis::PingOutcome::Lost:
            break;
    }
    return "lost";
}

std::string_view inboundStatusName(diagnosis::InboundStatus inbound) {
    switch (inbound) {
        case diagnosis::InboundStatus::NotRequested:
            return "not requested";
        case diagnosis::InboundStatus::NotMeasured:
            return "not measured";
        case diagnosis::InboundStatus::Open:
            return "yes";
        case diagnosis::InboundStatus::Closed:
            break;
    }
    return "no";
}

}  // namespace

JsonLine memberListJson(const poller::MemberView& view, const diagnosis::ViewMatrix& views,
                        const WallAnchor& now) {
    JsonLine answer = beginLine("memberList", now.wall);
    answer.add("observer", view.observer)
        .add("address", view.address.toString())
        .add("expectedName", view.expectedName)
        .add("nameBefore", view.nameBefore)
        .add("nameAfter", view.nameAfter)
        .add("bytes", std::uint64_t{view.wireBytes})
        .add("tookMs", base::toMilliseconds(view.elapsed()))
        .add("encrypted", view.encrypted)
        .add("compressed", view.compressed)
        .add("tcpOnly", view.tcpOnly)
        .add("partial", view.partial);
    if (!view.reason.empty()) {
        answer.add("reason", view.reason);
    }
    std::vector<JsonLine> members;
    const diagnosis::Product& product = diagnosis::knownProducts().findProduct(view.state);
    const auto observer = views.findObserver(diagnosis::ObserverKey(view));
    for (const poller::ViewRow& row : view.rows) {
        const auto member = observer ? views.findMember(row.name()) : std::nullopt;
        const diagnosis::ViewCell before =
            member ? views.cell(*member, *observer) : diagnosis::ViewCell();
        const bool same =
            before.listed && before.state == row.state && before.incarnation == row.incarnation;
        const base::Instant since = same ? before.since : view.receivedAt;
        JsonLine& json = members.emplace_back();
        json.add("node", row.name())
            .add("state", wire::stateName(row.state))
            .add("incarnation", row.incarnation);
        addIdentityFields(json, *row.identity, product.decodeTags(row.identity->meta()));
        json.addMilliseconds("ageMs", std::max(now.instant - since, base::Duration{}));
    }
    answer.addObjects("members", members);
    return answer;
}

JsonLine pollFailureJson(const events::PollFailure& failure, base::WallTime wall) {
    return beginLine("pollFailed", wall)
        .add("address", failure.address.toString())
        .add("node", failure.name)
        .add("reason", failure.reason)
        .add("error", poller::fetchErrorName(failure.error))
        .add("presumedDown", failure.presumedDown);
}

JsonLine pollRoundJson(const events::PollRound& round, base::WallTime wall) {
    return beginLine("poll", wall)
        .add("round", round.round)
        .add("known", std::uint64_t{round.known})
        .add("responded", std::uint64_t{round.answered})
        .add("failed", std::uint64_t{round.failed})
        .add("skipped", std::uint64_t{round.skipped})
        .add("tookMs", base::toMilliseconds(round.elapsed));
}

JsonLine linkJson(const events::LinkProbe& link, base::WallTime wall) {
    JsonLine json = beginLine("link", wall);
    json.add("from", link.from).add("to", link.to);
    if (link.verdict == events::LinkProbe::Verdict::HelperUnresponsive) {
        json.addNull("reachable");
    } else {
        json.add("reachable", link.verdict == events::LinkProbe::Verdict::Reachable);
    }
    json.addMilliseconds("rttMs", link.rtt);
    if (link.oneWayDelivered) {
        json.add("oneWayDelivered", *link.oneWayDelivered);
    }
    if (link.probeTimeout) {
        json.addMilliseconds("probeTimeoutMs", link.probeTimeout);
    }
    return json;
}

JsonLine reverseProbeJson(const events::ReverseProbe& probe, base::WallTime wall) {
    JsonLine json = beginLine("reverseProbe", wall);
    json.add("node", probe.node)
        .add("advertisedName", probe.advertisedName)
        .add("advertisedAddress", probe.advertisedAddress.toString())
        .add("source", probe.source.toString())
        .add("seqNo", probe.seqNo)
        .add("restarted", probe.restarted);
    if (probe.probeCount) {
        json.add("probesPerSecond", probe.probeCount->perSecond());
    }
    if (probe.probeTimeout) {
        json.addMilliseconds("probeTimeoutMs", probe.probeTimeout);
    }
    return json;
}

JsonLine pingJson(const events::Ping& ping, base::WallTime wall) {
    return beginLine("ping", wall)
        .add("node", ping.result.node)
        .add("via", ping.kind == events::Ping::Kind::Tcp || ping.result.viaTcp ? "tcp" : "udp")
        .add("outcome", pingOutcomeName(ping.result.outcome))
        .addMilliseconds("rttMs", ping.result.rtt);
}

JsonLine diagnosisJson(const diagnosis::EndpointDiagnosis& finding, base::WallTime wall) {
    std::string evidence;
    for (const std::string& item : base::english(finding.evidence)) {
        evidence += item + '\n';
    }
    return beginLine("diagnosis", wall)
        .add("verdict", finding.isHealthy() ? "healthy" : diagnosis::causeName(*finding.cause))
        .add("cause", finding.cause ? diagnosis::causeName(*finding.cause) : "")
        .add("address", finding.address.toString())
        .add("node", finding.node)
        .add("text", finding.text.english())
        .add("evidence", evidence)
        .addObjects("candidates", candidatesJson(finding.candidates))
        .add("bytes", base::toHex(finding.bytes))
        .add("advice", finding.advice.english())
        .add("inboundUdp", inboundStatusName(finding.inbound))
        .add("joinAdvice", finding.joinAdvice.english());
}

JsonLine trafficJson(const events::PollerMetrics& cost, base::WallTime wall) {
    return beginLine("traffic", wall)
        .add("polls", cost.fetches)
        .add("failed", cost.failed)
        .add("pings", cost.pings)
        .add("indirectProbes", cost.indirectProbes)
        .add("gossip", cost.gossip)
        .add("packetsSent", cost.datagramsSent)
        .add("bytesSent", cost.bytesSent)
        .add("bytesReceived", cost.bytesReceived)
        .add("rejected", cost.rejected);
}

}  // namespace swimscope::cli
