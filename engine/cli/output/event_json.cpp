#include "engine/cli/output/event_json.h"

#include <utility>

#include "engine/app_protocols/app_protocol.h"
#include "engine/base/format.h"
#include "engine/cli/output/json_line.h"
#include "engine/cli/output/metrics.h"
#include "engine/cli/output/poll_json.h"
#include "engine/cli/output/recipient_output.h"
#include "engine/cli/output/wall_time.h"
#include "engine/session/console.h"

namespace swimscope::cli {

namespace {

const char* severityName(events::SessionNotice::Severity severity) {
    switch (severity) {
        case events::SessionNotice::Severity::Info:
            return "info";
        case events::SessionNotice::Severity::Warning:
            return "warning";
        case events::SessionNotice::Severity::Error:
            return "error";
    }
    return "info";
}

const char* transportName(swim::MessageTransport via) {
    return via == swim::MessageTransport::Packet ? "udp" : "tcp";
}

const char* kindName(swim::ProbeKind kind) {
    switch (kind) {
        case swim::ProbeKind::Direct:
            return "direct";
        case swim::ProbeKind::Indirect:
            return "indirect";
        case swim::ProbeKind::Stream:
            return "tcp";
        case swim::ProbeKind::Late:
            return "late";
        case swim::ProbeKind::Application:
            return "manual";
    }
    return "direct";
}

/// Visitor with one overload per event type. Events without a JSON form yield an empty string.
class JsonWriter {
public:
    JsonWriter(const events::EventRecord& report, std::string_view self)
        : m_wall(report.wallTime), m_now(report.instant), m_self(self) {}

    std::string operator()(const swim::Event& event) { return std::visit(*this, event); }
    std::string operator()(const app_protocols::AppEvent& event) {
        return std::visit(*this, event);
    }

    // Node events.

    std::string operator()(const swim::NodeJoined& e) {
        return memberLine("joined", e.member).finish();
    }
    std::string operator()(const swim::NodeSuspected& e) {
        return memberLine("suspected", e.member).add("from", e.from).finish();
    }
    std::string operator()(const swim::SuspicionConfirmed& e) {
        return memberLine("confirmed", e.member)
            .add("from", e.from)
            .add("confirmations", e.confirmations)
            .finish();
    }
    std::string operator()(const swim::NodeRefuted& e) {
        return memberLine("refuted", e.member).finish();
    }
    std::string operator()(const swim::NodeDied& e) {
        return memberLine("died", e.member).add("from", e.from).finish();
    }
    std::string operator()(const swim::NodeLeft& e) {
        return memberLine("left", e.member).finish();
    }
    std::string operator()(const swim::NodeUpdated& e) {
        return memberLine("updated", e.member).finish();
    }
    std::string operator()(const swim::NodeNameConflict& e) {
        return memberLine("conflict", e.existing).add("other", e.other.toString()).finish();
    }
    std::string operator()(const swim::NodeReaped& e) {
        return beginLine("reaped").add("node", e.name).finish();
    }
    std::string operator()(const swim::SelfRefuted& e) {
        // An incarnation of 0 means that the local node could not refute the suspicion. The
        // suspicion had the maximum incarnation, so the next one wrapped around to 0.
        JsonLine line = beginLine(e.incarnation == 0 ? "refuteFailed" : "refuted");
        line.add("node", m_self).add("self", true).add("incarnation", e.incarnation);
        if (!e.suspectedBy.empty()) {
            line.add("from", e.suspectedBy);
        }
        return line.finish();
    }
    std::string operator()(const swim::NameTaken& e) {
        const bool resolved = e.holder == base::Endpoint{};
        return beginLine("conflict")
            .add("node", m_self)
            .add("self", true)
            .add("other", resolved ? std::string() : e.holder.toString())
            .add("reason", resolved ? "the name conflict is resolved"
                                    : "the local node's name is still in use at another address")
            .finish();
    }
    std::string operator()(const swim::MessageReceived& e) {
        return beginLine("message")
            .add("address", e.from.toString())
            .add("via", transportName(e.via))
            .addBytes(e.bytes)
            .finish();
    }
    std::string operator()(const swim::ProbeAnswered& e) {
        JsonLine line = beginLine("ping");
        line.add("node", e.node).add("kind", kindName(e.kind));
        if (e.rtt) {
            line.add("rttMs", base::toMilliseconds(*e.rtt));
        }
        return line.finish();
    }
    std::string operator()(const swim::ProbeFailed& e) {
        return beginLine("pingFailed")
            .add("node", e.node)
            .add("nacksExpected", e.nacksExpected)
            .add("nacksReceived", e.nacksReceived)
            .finish();
    }
    std::string operator()(const swim::UdpBlocked& e) {
        return beginLine("udpBlocked").add("node", e.node).finish();
    }
    std::string operator()(const swim::HealthChanged& e) {
        return beginLine("health").add("score", e.score).finish();
    }
    std::string operator()(const swim::PushPullDone& e) {
        return beginLine("pushPull")
            .add("address", e.peer.toString())
            .add("initiated", e.initiated)
            .add("join", e.join)
            .add("nodes", std::uint64_t{e.nodes})
            .add("stateBytes", std::uint64_t{e.userStateBytes})
            .finish();
    }
    std::string operator()(const swim::PeerInputRejected& e) {
        JsonLine line = beginLine("rejected");
        if (!e.from.ip.empty()) {
            line.add("address", e.from.toString());
        }
        return line.add("reason", e.reason).finish();
    }
    std::string operator()(const swim::CommandResult& e) {
        JsonLine line = beginLine("result");
        line.add("id", e.id).add("ok", e.ok).add("final", e.final).add("text", e.text);
        if (e.elapsed) {
            line.add("tookMs", base::toMilliseconds(*e.elapsed));
        }
        if (e.coverage) {
            line.add("sentTo", std::uint64_t{e.coverage->sentTo})
                .add("peers", std::uint64_t{e.coverage->peers});
        }
        return line.finish();
    }

    // Application events.

    std::string operator()(const app_protocols::AppMessage& e) {
        JsonLine line = beginLine("message");
        if (e.hasEnvelope) {
            line.add("from", e.sender).add("id", e.id).add("contentType", e.contentType);
        }
        const std::string& peer = e.hasEnvelope ? *e.peer : e.sender;
        if (!peer.empty()) {
            line.add("node", peer);
        }
        if (e.isSample) {
            line.add("sample", true);
        }
        if (e.sentAt) {
            line.add("sentAt", base::formatTime(*e.sentAt, base::TimeStyle::Iso));
        }
        line.add("address", e.from.toString()).add("via", transportName(e.via)).add("kind", e.kind);
        return finishWithPayload(line, e.bytes, e.omitted);
    }
    std::string operator()(const app_protocols::UserEvent& e) {
        JsonLine line = beginLine("userEvent");
        line.add("name", e.name).add("lamport", e.lamport).add("coalesce", e.coalesce);
        if (e.isSample) {
            line.add("sample", true);
        }
        if (e.historical) {
            line.add("historical", true);
        }
        if (e.envelope) {
            line.add("id", e.envelope->id).add("filters", e.envelope->filters);
        }
        return finishWithPayload(line, e.payload, e.omitted);
    }
    std::string operator()(const app_protocols::QueryReceived& e) {
        JsonLine line = beginLine("query");
        line.add("name", e.name).add("from", e.from).add("acked", e.isAcked);
        return finishWithPayload(line, e.payload, e.omitted);
    }
    std::string operator()(const app_protocols::QueryResponse& e) {
        JsonLine line = beginLine(e.isAck ? "queryAck" : "queryResponse");
        line.add("id", e.id).add("node", e.node).add("tookMs", base::toMilliseconds(e.elapsed));
        return e.isAck ? line.finish() : finishWithPayload(line, e.payload, e.omitted);
    }
    std::string operator()(const app_protocols::QueryFinished& e) {
        return beginLine("queryFinished")
            .add("id", e.id)
            .add("responses", std::uint64_t{e.responses})
            .add("ackOnly", e.ackOnly)
            .add("noReply", e.noReply)
            .finish();
    }
    std::string operator()(const app_protocols::StatusChanged& e) {
        return beginLine("status")
            .add("node", e.node)
            .add("status", app_protocols::serfStatusName(e.status))
            .finish();
    }

    // Session events.

    std::string operator()(const events::SessionStarted& e) {
        return beginLine("started")
            .add("node", e.name)
            .add("address", e.address.toString())
            .add("app", e.app)
            .add("label", e.label)
            .add("encrypted", e.encrypted)
            .finish();
    }
    std::string operator()(const events::ConnectionState& e) {
        JsonLine line = beginLine("connection");
        line.add("mode", events::accessModeName(e.mode))
            .add("state", events::connectionStateName(e.kind))
            .add("since", base::formatTime(m_wall - (m_now - e.since), base::TimeStyle::Iso))
            .add("listedBy", std::uint64_t{e.listedBy})
            .add("observers", std::uint64_t{e.observerCount});
        if (e.measuredNodes > 0) {
            line.add("measured", std::uint64_t{e.measuredNodes});
        }
        return line.add("text", e.text.english()).finish();
    }
    std::string operator()(const events::SessionNotice& e) {
        return beginLine("notice")
            .add("severity", severityName(e.severity))
            .add("text", e.text)
            .finish();
    }
    std::string operator()(const events::NodeMetrics& e) {
        if (e.id == 0) {
            return {};
        }
        JsonLine line = beginLine("metrics");
        line.add("id", e.id);
        for (const NamedMetric& metric : listMetrics(e)) {
            if (metric.fractional) {
                line.add(metric.name, metric.value);
            } else {
                line.add(metric.name, static_cast<std::uint64_t>(metric.value));
            }
        }
        return line.finish();
    }
    std::string operator()(const swim::NodeJoinBatch& e) {
        std::string lines;
        for (const swim::Member& row : e.members) {
            lines += memberLine("joined", row).finish();
        }
        return lines;
    }
    std::string operator()(const events::MemberListing& e) {
        std::string lines;
        for (const swim::Member& row : e.members) {
            JsonLine line = memberLine("member", row);
            if (e.id != 0) {
                line.add("id", e.id);
            }
            lines += line.finish();
        }
        return lines;
    }
    std::string operator()(const events::SessionEnded& e) {
        return beginLine("ended").add("reason", e.reason).finish();
    }
    std::string operator()(const events::EndpointDiagnosed& e) {
        return diagnosisJson(*e.finding, m_wall);
    }

    std::string operator()(const events::RecipientsUpdated& e) { return recipientsJson(e, m_wall); }

    // A MessageSent event only repeats a line of the standard input.
    std::string operator()(const events::MessageSent&) { return {}; }

    // A message with an ID is printed once, like a handler of the application receives it.
    std::string operator()(const events::CopyReceived&) { return {}; }

    // The remaining poller and diagnosis events are printed by PollPrinter.

    std::string operator()(const poller::PollerEvent&) { return {}; }
    std::string operator()(const events::StatusUpdated&) { return {}; }
    std::string operator()(const diagnosis::Change&) { return {}; }
    std::string operator()(const diagnosis::FindingEvent&) { return {}; }
    std::string operator()(const diagnosis::SuspectedNode&) { return {}; }
    std::string operator()(const events::PollerMetrics&) { return {}; }
    std::string operator()(const events::PollingState&) { return {}; }
    std::string operator()(const events::LocalNodeSample&) { return {}; }
    std::string operator()(const events::SpreadUpdated&) { return {}; }

private:
    JsonLine beginLine(const char* event) { return cli::beginLine(event, m_wall); }

    static std::string finishWithPayload(JsonLine& line, base::BytesView bytes,
                                         std::size_t omitted) {
        line.addBytes(bytes);
        if (omitted > 0) {
            line.add("omitted", std::uint64_t{omitted});
        }
        return line.finish();
    }

    JsonLine memberLine(const char* event, const swim::Member& row) {
        JsonLine line = beginLine(event);
        line.add("node", row.name())
            .add("address", row.identity->address().toString())
            .add("state", swim::stateName(row.state))
            .add("incarnation", row.incarnation)
            .addBytes(app_protocols::displayableMeta(row.identity->meta()), "meta", "metaHex")
            .add("tags", app_protocols::readTags(row.identity->meta()));
        return line;
    }

    const base::WallTime m_wall;
    const base::Instant m_now;
    std::string_view m_self;
};

}  // namespace

std::string eventJson(const events::EventRecord& report, std::string_view self) {
    return std::visit(JsonWriter(report, self), report.event);
}

std::string helpJson() {
    const base::WallTime now = std::chrono::system_clock::now();
    return beginLine("help", now).add("text", session::helpText()).finish();
}

std::string inputErrorJson(const std::string& reason, base::WallTime wall) {
    events::EventRecord report;
    report.wallTime = wall;
    report.event = swim::Event(
        swim::CommandResult{0, /*final=*/true, /*ok=*/false, base::verbatim(reason), {}});
    return eventJson(report, {});
}

}  // namespace swimscope::cli
