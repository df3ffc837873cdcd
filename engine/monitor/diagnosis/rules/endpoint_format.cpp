#include "engine/monitor/diagnosis/rules/endpoint_format.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/bytes.h"
#include "engine/common/base/format.h"
#include "engine/monitor/diagnosis/evidence/endpoint_observations.h"

namespace swimscope::diagnosis {

namespace {

using base::phrase;
using base::Phrase;
using poller::CheckKind;
using poller::CheckReply;
using poller::CheckResponse;
using poller::EndpointCheckResult;

/// Removes control characters and invalid UTF-8 from a peer's text, so it is safe to print to a
/// terminal.
std::string sanitize(std::string_view text) {
    std::string out;
    base::BytesView rest = base::asBytes(text);
    while (!rest.empty()) {
        const std::size_t length = base::utf8SequenceLength(rest);
        const bool control = rest.front() < 0x20 || rest.front() == 0x7f;
        if (length == 0) {
            out += '?';
        } else if (!control) {
            out += base::asText(rest.first(length));
        } else if (!out.empty() && out.back() != ' ') {
            out += ' ';
        }
        rest = rest.subspan(std::max<std::size_t>(length, 1));
    }
    while (!out.empty() && out.back() == ' ') {
        out.pop_back();
    }
    return out;
}

/// Appends `detail` in parentheses unless it is empty.
Phrase appendDetail(const Phrase& text, const std::string& detail) {
    return detail.empty() ? text : phrase("{0} ({1})", text, detail);
}

Phrase formatPushPull(const Phrase& description, const EndpointCheckResult& check) {
    return check.keys > 0 ? phrase("{0} (encrypted)", description)
                          : phrase("{0} (plaintext)", description);
}

Phrase formatRequest(const poller::CheckRequest& tried, const EndpointCheckResult& check) {
    switch (tried.kind) {
        case CheckKind::AsConfigured:
            if (check.label.empty()) {
                return formatPushPull(phrase("push/pull"), check);
            }
            return formatPushPull(phrase("push/pull with label {0}", quoteUntrusted(check.label)),
                                  check);
        case CheckKind::OtherKey:
            return phrase("push/pull (encrypted with key {0} of {1})", tried.key + 1, check.keys);
        case CheckKind::Unlabeled:
            return formatPushPull(phrase("push/pull without a label"), check);
        case CheckKind::PartialLabel:
            return phrase("label sent in two parts");
        case CheckKind::Dskit:
            return phrase("push/pull over the dskit transport (prefix 0x02)");
        case CheckKind::DskitUnlabeled:
            return phrase("push/pull over the dskit transport without a label");
        case CheckKind::DskitPartialLabel:
            return phrase("label sent in two parts over the dskit transport");
        case CheckKind::TlsHello:
            return phrase("TLS ClientHello");
        case CheckKind::Ping:
            return phrase("ping for any node");
        case CheckKind::NamedPing:
        case CheckKind::AdvertisedPing:
        case CheckKind::PeerPing:
            break;
    }
    return phrase("ping for {0}", quoteUntrusted(tried.targetName));
}

Phrase formatResponse(const CheckResponse& response) {
    switch (response.reply) {
        case CheckReply::NotConnected:
            return phrase("connection failed ({0})", response.detail);
        case CheckReply::Unresponsive:
            return phrase(
                "connected, no response within {0}",
                base::formatDuration(response.elapsed, base::DurationStyle::Milliseconds));
        case CheckReply::Closed:
            return appendDetail(phrase("connection closed without a response"), response.detail);
        case CheckReply::LabelRead:
            return phrase("connection closed after the full label was sent");
        case CheckReply::MemberList:
            return phrase(
                "received a member list of {0} bytes in {1}", response.received,
                base::formatDuration(response.elapsed, base::DurationStyle::Milliseconds));
        default:
            break;
    }
    return phrase("received {0} bytes in {1}", response.received,
                  base::formatDuration(response.elapsed, base::DurationStyle::Milliseconds));
}

void appendPingEvidence(const poller::PingResult& pings, const Phrase& target,
                        std::vector<Phrase>& out) {
    if (pings.sent == 0) {
        return;
    }
    const std::string error = pings.sendError ? pings.sendError->reason.text() : "";
    Phrase result;
    if (pings.rtt) {
        result = phrase("ack received in {0}",
                        base::formatDuration(*pings.rtt, base::DurationStyle::Milliseconds));
    } else {
        result = appendDetail(phrase("no ack ({0} sent)", pings.sent), error);
    }
    out.push_back(phrase("UDP ping for {0}: {1}", target, result));
}

void appendPathEvidence(const EndpointCheckResult& check, std::vector<Phrase>& out) {
    using enum poller::PaddedPingsCompleted::Result;
    if (const auto& padded = check.paddedPings) {
        if (padded->result == NoLimit) {
            out.push_back(phrase("Padded UDP pings: 1,500 bytes are acked"));
        } else if (padded->result == Limited) {
            out.push_back(phrase("Padded UDP pings: lost above {0} bytes (IP packet size)",
                                 padded->maxPacketSize));
        } else {
            out.push_back(phrase("Padded UDP pings: inconclusive"));
        }
    }
    const PathRecord path = summarizePath(check);
    if (!path.series.empty() && path.series.back().rtt) {
        const auto& pings = check.series->pings;
        out.push_back(phrase(
            "UDP ping series: {0} of {1} lost, RTT {2}, stalls: {3}",
            std::ranges::count_if(pings, [](const auto& ping) { return !ping.rtt; }), pings.size(),
            base::formatDuration(*path.series.back().rtt, base::DurationStyle::Milliseconds),
            path.stalls.size()));
    }
}

Phrase formatNames(const std::vector<std::string>& names) {
    std::vector<Phrase> out;
    for (const std::string& name : names) {
        out.push_back(base::verbatim(quoteUntrusted(name)));
    }
    return base::formatList(std::move(out));
}

}  // namespace

std::string quoteUntrusted(std::string_view text) {
    return '\'' + base::truncateText(sanitize(text), 80) + '\'';
}

Phrase formatKeyAdvice(const CheckedEndpoint& check, Phrase advice) {
    if (!check.agent.suppliesKeys) {
        return advice;
    }
    if (check.address.isSameAddress(check.agent.address)) {
        return phrase(
            "Check the keyring file and the command line of the agent, which runs with other keys "
            "than its configuration has. Restart the agent if its configuration has changed.");
    }
    return phrase(
        "Set the same gossip key on the configured agent and on the node at {0}. Also replace a "
        "keyring file (Consul: serf/local.keyring), which overrides the configured key.",
        check.address.toString());
}

Phrase formatLabelAdvice(const CheckedEndpoint& check, Phrase advice) {
    if (!check.agent.suppliesLabel) {
        return advice;
    }
    if (check.address.isSameAddress(check.agent.address)) {
        return phrase(
            "Check the command line of the agent, which runs with another label than its "
            "configuration has. Restart the agent if its configuration has changed.");
    }
    return phrase(
        "Set the same memberlist.cluster_label on the configured agent and on the node at {0}, "
        "unless that node belongs to another cluster.",
        check.address.toString());
}

Phrase formatGossipPortAdvice(const CheckedEndpoint& check) {
    const ProductPort* port = check.knownPort();
    if (port && port->use == PortService::GossipOverHttp2) {
        return phrase(
            "Check whether this is {0}, which gossips over HTTP/2 on this port. Swimscope "
            "cannot use that transport, so use the program's own cluster page.",
            port->program);
    }
    if (check.scope == poller::CheckScope::Protocol || (port && port->use == PortService::Gossip)) {
        return phrase(
            "Check the address, and which process or proxy listens on port {0} there (ss -ltnp). "
            "In a service mesh, declare the port as TCP (appProtocol: tcp) or exclude it from the "
            "proxy.",
            check.address.port);
    }
    if (port) {
        return phrase("Use the {0} gossip port (default: {1}).", port->program, port->gossip);
    }
    return phrase("Check that {0} is the gossip port (defaults: {1}).", check.address.port,
                  check.products.formatGossipPorts());
}

std::vector<Phrase> formatEvidence(const EndpointCheckResult& check) {
    if (check.unresolved) {
        return {phrase("DNS lookup of {0}: {1}", quoteUntrusted(check.target), check.resolveError)};
    }
    std::vector<Phrase> out;
    for (const CheckResponse& response : check.responses) {
        out.push_back(phrase("TCP {0}, {1}: {2}", response.address.toString(),
                             formatRequest(response.request, check), formatResponse(response)));
    }
    appendPingEvidence(check.unnamedPing, phrase("any node"), out);
    appendPingEvidence(check.namedPing, base::verbatim(quoteUntrusted(check.pingedName)), out);
    if (check.reversePing.sent > 0) {
        if (check.reversePing.rtt) {
            out.push_back(phrase(
                "UDP reverse probe to {0}: ping received in {1}", check.self.toString(),
                base::formatDuration(*check.reversePing.rtt, base::DurationStyle::Milliseconds)));
        } else {
            out.push_back(phrase("UDP reverse probe to {0}: no ping received (requests sent: {1})",
                                 check.self.toString(), check.reversePing.sent));
        }
    }
    appendPathEvidence(check, out);
    if (check.rows > 0) {
        Phrase rows = base::counted(check.rows, "{0} node", "{0} nodes");
        if (check.namesAtAddress.empty()) {
            out.push_back(phrase("Member list: {0}, none at this address", rows));
        } else {
            out.push_back(phrase("Member list: {0}, including {1} at this address", rows,
                                 formatNames(check.namesAtAddress)));
        }
    }
    return out;
}

}  // namespace swimscope::diagnosis
