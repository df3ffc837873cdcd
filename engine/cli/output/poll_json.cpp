#include "engine/cli/output/poll_json.h"

#include <algorithm>

#include "engine/app_protocols/app_protocol.h"
#include "engine/cli/output/json_line.h"
#include "engine/cli/output/status_json.h"
#include "engine/cli/output/wall_time.h"
#include "engine/products/products.h"

namespace swimscope::cli {

namespace {

std::string memberJson(const poller::MemberView& view, const poller::ViewRow& row,
                       base::Duration age, base::WallTime wall) {
    app_protocols::Tags tags =
        products::all().findProduct(view.state).decodeTags(row.identity->meta());
    tags.merge(app_protocols::readTags(row.identity->meta()));
    JsonLine json = beginLine("member", wall);
    json.add("observer", view.observer)
        .add("node", row.name())
        .add("address", row.identity->address().toString())
        .add("state", wire::stateName(row.state))
        .add("incarnation", row.incarnation)
        .addBytes(app_protocols::displayableMeta(row.identity->meta()), "meta", "metaHex")
        .add("tags", tags)
        .add("ageMs", base::toMilliseconds(age));
    return json.finish();
}

const char* gossipKindName(poller::GossipKind kind) {
    switch (kind) {
        case poller::GossipKind::Alive:
            return "alive";
        case poller::GossipKind::Suspect:
            return "suspect";
        case poller::GossipKind::Dead:
            return "dead";
        case poller::GossipKind::User:
            return "user";
    }
    return "user";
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

/// Visitor that formats one line per event. Events that are formatted elsewhere yield an empty
/// string.
struct PollerEventJsonWriter {
    base::WallTime wall;

    std::string operator()(const poller::FetchSucceeded&) const { return {}; }
    std::string operator()(const poller::EndpointChecked&) const { return {}; }
    std::string operator()(const poller::PollerResult&) const { return {}; }
    std::string operator()(const poller::PingSeriesCompleted&) const { return {}; }
    std::string operator()(const poller::PaddedPingsCompleted&) const { return {}; }
    std::string operator()(const poller::FetchFailed& e) const {
        return beginLine("pollFailed", wall)
            .add("address", e.address.toString())
            .add("node", e.name)
            .add("reason", e.reason)
            .add("error", poller::fetchErrorName(e.error))
            .add("presumedDown", e.presumedDown)
            .finish();
    }
    std::string operator()(const poller::PollProgress& e) const {
        if (!e.done) {
            return {};
        }
        return beginLine("poll", wall)
            .add("round", e.round)
            .add("known", std::uint64_t{e.known})
            .add("responded", std::uint64_t{e.answered})
            .add("failed", std::uint64_t{e.failed})
            .add("skipped", std::uint64_t{e.skipped})
            .add("tookMs", base::toMilliseconds(e.elapsed))
            .finish();
    }
    std::string operator()(const poller::GossipReceived& e) const {
        JsonLine json = beginLine("gossip", wall);
        json.add("kind", gossipKindName(e.kind)).add("sender", e.sender);
        if (e.kind != poller::GossipKind::User) {
            json.add("node", e.node).add("incarnation", e.incarnation);
        }
        if (!e.from.empty()) {
            json.add("from", e.from);
        }
        if (!e.bytes.empty()) {
            json.addBytes(e.bytes);
        }
        return json.add("first", e.isFirst).add("senders", std::uint64_t{e.senderCount}).finish();
    }
    std::string operator()(const poller::PingCompleted& e) const {
        JsonLine json = beginLine("ping", wall);
        json.add("node", e.node).add("address", e.address.toString());
        json.add("via", e.viaTcp ? "tcp" : "udp");
        if (e.isLate) {
            json.add("late", true);
        }
        return json.addMilliseconds("rttMs", e.rtt).finish();
    }
    std::string operator()(const poller::LinkProbed& e) const {
        JsonLine json = beginLine("link", wall);
        json.add("from", e.from).add("to", e.to);
        if (e.verdict == poller::LinkProbed::Verdict::HelperUnresponsive) {
            json.addNull("reachable");
        } else {
            json.add("reachable", e.verdict == poller::LinkProbed::Verdict::Reachable);
        }
        json.addMilliseconds("rttMs", e.rtt);
        if (e.oneWayDelivered) {
            json.add("oneWayDelivered", *e.oneWayDelivered);
        }
        if (e.probeTimeout) {
            json.addMilliseconds("probeTimeoutMs", e.probeTimeout);
        }
        return json.finish();
    }
    std::string operator()(const poller::ReverseProbeReceived& e) const {
        JsonLine json = beginLine("reverseProbe", wall);
        json.add("node", e.node)
            .add("advertisedName", e.advertisedName)
            .add("advertisedAddress", e.advertisedAddress.toString())
            .add("source", e.source.toString())
            .add("seqNo", e.seqNo)
            .add("restarted", e.restarted);
        if (e.probeCount) {
            json.add("probesPerSecond", e.probeCount->perSecond());
        }
        if (e.probeTimeout) {
            json.addMilliseconds("probeTimeoutMs", e.probeTimeout);
        }
        return json.finish();
    }
    std::string operator()(const poller::InputRejected& e) const {
        return beginLine("rejected", wall)
            .add("address", e.from.toString())
            .add("reason", e.reason)
            .finish();
    }
};

}  // namespace

std::string memberViewJson(const poller::MemberView& view, const diagnosis::ViewMatrix& views,
                           base::Instant now, base::WallTime wall) {
    JsonLine answer = beginLine("memberList", wall);
    answer.add("observer", view.observer)
        .add("address", view.address.toString())
        .add("expectedName", view.expectedName)
        .add("nameBefore", view.nameBefore)
        .add("nameAfter", view.nameAfter)
        .add("members", std::uint64_t{view.rows.size()})
        .add("bytes", std::uint64_t{view.wireBytes})
        .add("tookMs", base::toMilliseconds(view.elapsed()))
        .add("encrypted", view.encrypted)
        .add("compressed", view.compressed)
        .add("tcpOnly", view.tcpOnly)
        .add("partial", view.partial);
    if (!view.reason.empty()) {
        answer.add("reason", view.reason);
    }
    std::string lines = answer.finish();
    const auto observer = views.findObserver(diagnosis::observerKey(view));
    for (const poller::ViewRow& row : view.rows) {
        const auto member = observer ? views.findMember(row.name()) : std::nullopt;
        const diagnosis::ViewCell before =
            member ? views.cell(*member, *observer) : diagnosis::ViewCell();
        const bool same =
            before.listed && before.state == row.state && before.incarnation == row.incarnation;
        const base::Instant since = same ? before.since : view.receivedAt;
        lines += memberJson(view, row, std::max(now - since, base::Duration{}), wall);
    }
    return lines;
}

std::string diagnosisJson(const diagnosis::EndpointDiagnosis& finding, base::WallTime wall) {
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
        .add("joinAdvice", finding.joinAdvice.english())
        .finish();
}

std::string trafficJson(const events::PollerMetrics& cost, base::WallTime wall) {
    return beginLine("traffic", wall)
        .add("polls", cost.fetches)
        .add("failed", cost.failed)
        .add("pings", cost.pings)
        .add("indirectProbes", cost.indirectProbes)
        .add("gossip", cost.gossip)
        .add("packetsSent", cost.datagramsSent)
        .add("bytesSent", cost.bytesSent)
        .add("bytesReceived", cost.bytesReceived)
        .add("rejected", cost.rejected)
        .finish();
}

std::string pollerEventJson(const poller::PollerEvent& event, base::WallTime wall) {
    return std::visit(PollerEventJsonWriter{wall}, event);
}

}  // namespace swimscope::cli
