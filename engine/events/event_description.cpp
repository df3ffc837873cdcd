#include "engine/events/event_description.h"

#include "engine/app_protocols/app_protocol.h"
#include "engine/app_protocols/limits.h"
#include "engine/app_protocols/payload.h"
#include "engine/base/format.h"
#include "engine/base/text_list.h"
#include "engine/swim/membership/transition.h"

namespace swimscope::events {

namespace {

using base::phrase;
using base::Phrase;
using Category = EventDescription::Category;
using Severity = EventDescription::Severity;
using Description = std::optional<EventDescription>;

struct Context {
    base::Instant now;
    std::string reporter;
};

Phrase gossipSource(const std::string& from, const Context& context) {
    return from.empty() || from == context.reporter ? phrase("local probe")
                                                    : phrase("gossip from {0}", from);
}

EventDescription nodeEvent(Phrase kind, Severity severity, std::string_view node, Phrase summary,
                           Phrase source = phrase("local node")) {
    return {.kind = std::move(kind),
            .severity = severity,
            .node = std::string(node),
            .source = std::move(source),
            .summary = std::move(summary)};
}

EventDescription stateChange(Phrase kind, Severity severity, const swim::Member& member,
                             Phrase summary, Phrase source = phrase("local node")) {
    EventDescription result =
        nodeEvent(std::move(kind), severity, member.name(), std::move(summary), std::move(source));
    result.category = Category::Members;
    result.state = member.state;
    return result;
}

EventDescription peerEvent(Phrase kind, Severity severity, const base::Endpoint& peer,
                           Phrase message = {}) {
    return {.kind = std::move(kind),
            .severity = severity,
            .peer = peer,
            .source = base::verbatim(peer.toString()),
            .message = std::move(message)};
}

EventDescription sessionEvent(Phrase kind, Severity severity, Phrase summary, Phrase message = {}) {
    return {.kind = std::move(kind),
            .severity = severity,
            .source = base::verbatim("Swimscope"),
            .summary = std::move(summary),
            .message = std::move(message)};
}

EventDescription rejection(const base::Endpoint& from, const base::LocalizedText& reason) {
    EventDescription result =
        peerEvent(phrase("rejected"), Severity::Warning, from, reason.phrase());
    result.isRepeatable = true;
    return result;
}

template <typename Event>
Description describe(const Event&, const Context&) {
    return std::nullopt;
}

// Events of the local node

Description describe(const swim::NodeJoined& event, const Context&) {
    return stateChange(
        phrase("join"), Severity::Info, event.member,
        phrase("Alive at {0} (incarnation {1})", event.member.identity->address().toString(),
               event.member.incarnation));
}

Description describe(const swim::NodeSuspected& event, const Context& context) {
    return stateChange(phrase("suspect"), Severity::Warning, event.member,
                       phrase("Suspected by {0}; will be declared dead in at most {1} unless "
                              "refuted",
                              event.from, base::formatDuration(event.deadline - context.now)),
                       gossipSource(event.from, context));
}

Description describe(const swim::SuspicionConfirmed& event, const Context& context) {
    return stateChange(
        phrase("confirm"), Severity::Notice, event.member,
        phrase("Suspicion confirmed by {0} (confirmations: {1}); will be declared dead in at "
               "most {2} unless refuted",
               event.from, event.confirmations, base::formatDuration(event.deadline - context.now)),
        gossipSource(event.from, context));
}

Description describe(const swim::NodeRefuted& event, const Context&) {
    return stateChange(
        phrase("refute"), Severity::Notice, event.member,
        phrase("Refuted the suspicion with incarnation {0}", event.member.incarnation));
}

Description describe(const swim::NodeDied& event, const Context& context) {
    return stateChange(
        phrase("dead"), Severity::Warning, event.member,
        event.from.empty() ? phrase("Declared dead") : phrase("Declared dead by {0}", event.from),
        gossipSource(event.from, context));
}

Description describe(const swim::NodeLeft& event, const Context&) {
    return stateChange(phrase("leave"), Severity::Info, event.member, phrase("Left gracefully"));
}

Description describe(const swim::NodeUpdated& event, const Context&) {
    std::string metadata = formatMetadata(event.member.identity->meta());
    EventDescription result =
        nodeEvent(phrase("update"), Severity::Info, event.member.name(),
                  metadata.empty() ? phrase("Metadata removed") : phrase("Metadata updated"));
    result.content = std::move(metadata);
    return result;
}

Description describe(const swim::NodeNameConflict& event, const Context&) {
    return nodeEvent(
        phrase("conflict"), Severity::Error, event.existing.name(),
        phrase("Name conflict: the node at {0} claims a name already used by the node at {1}",
               event.other.toString(), event.existing.identity->address().toString()));
}

Description describe(const swim::NodeReaped& event, const Context&) {
    return nodeEvent(phrase("reap"), Severity::Info, event.name,
                     phrase("Reaped from the local node's member list"));
}

Phrase describeRefutation(const swim::SelfRefuted& event) {
    if (event.incarnation == 0) {
        if (event.suspectedBy.empty()) {
            return phrase(
                "Cannot refute a report about the local node: the report has the "
                "maximum incarnation, so peers will ignore the local node's updates");
        }
        return phrase(
            "Cannot refute the suspicion from {0}: the local node's incarnation "
            "is already at its maximum",
            event.suspectedBy);
    }
    if (event.suspectedBy.empty()) {
        return phrase(
            "The local node refuted an incorrect report of its state (new "
            "incarnation: {0})",
            event.incarnation);
    }
    return phrase("The local node refuted a suspicion raised by {0} (new incarnation: {1})",
                  event.suspectedBy, event.incarnation);
}

Description describe(const swim::SelfRefuted& event, const Context& context) {
    return nodeEvent(event.suspectedBy.empty() ? phrase("refute") : phrase("suspected"),
                     event.incarnation == 0 ? Severity::Error : Severity::Notice, context.reporter,
                     describeRefutation(event), gossipSource(event.suspectedBy, context));
}

Description describe(const swim::NameTaken& event, const Context& context) {
    if (event.holder == base::Endpoint{}) {
        return nodeEvent(phrase("conflict"), Severity::Notice, context.reporter,
                         phrase("Name conflict resolved"));
    }
    return nodeEvent(phrase("conflict"), Severity::Error, context.reporter,
                     phrase("Peers still list the local node's name with a different address "
                            "({0}). The join cannot complete until that entry is reaped.",
                            event.holder.toString()));
}

Description describe(const swim::ProbeFailed& event, const Context&) {
    base::Phrase summary;
    if (event.nacksExpected == 0) {
        summary = phrase("Probe failed: no ack received");
    } else {
        summary = phrase(
            "Probe failed: no ack received; {0} of {1} indirect probes returned a nack in time",
            event.nacksReceived, event.nacksExpected);
    }
    EventDescription result =
        nodeEvent(phrase("probe"), Severity::Notice, event.node, summary, phrase("local probe"));
    result.category = Category::Traffic;
    return result;
}

Description describe(const swim::UdpBlocked& event, const Context&) {
    return nodeEvent(phrase("probe"), Severity::Warning, event.node,
                     phrase("Responded only to the TCP fallback ping; UDP may be blocked"),
                     phrase("local probe"));
}

Description describe(const swim::HealthChanged& event, const Context& context) {
    if (event.score == 0) {
        return nodeEvent(phrase("health"), Severity::Info, context.reporter,
                         phrase("Local health score is 0 (healthy)"));
    }
    return nodeEvent(phrase("health"), Severity::Notice, context.reporter,
                     phrase("Local health score is {0} after a failed probe or a refutation; "
                            "probing is less frequent",
                            event.score));
}

Description describe(const swim::PushPullDone& event, const Context&) {
    // An incoming push/pull without nodes is a poll by another monitor, which may be frequent.
    if (!event.initiated && !event.join && event.nodes == 0) {
        return std::nullopt;
    }
    const std::string peer = event.peer.toString();
    const Phrase nodes = base::counted(event.nodes, "{0} node", "{0} nodes");
    EventDescription result = peerEvent(phrase("push/pull"), Severity::Info, event.peer);
    result.category = Category::Traffic;
    if (event.join) {
        result.summary = phrase("Join push/pull with {0} completed ({1} received)", peer, nodes);
    } else {
        result.summary = phrase("Push/pull with {0} completed ({1} received)", peer, nodes);
    }
    return result;
}

Description describe(const swim::PeerInputRejected& event, const Context&) {
    return rejection(event.from, event.reason);
}

Description describe(const swim::CommandResult& event, const Context&) {
    if (!event.final || event.ok) {
        return std::nullopt;
    }
    return EventDescription{.kind = phrase("command"),
                            .severity = Severity::Warning,
                            .source = phrase("user"),
                            .message = event.text.phrase()};
}

// Events of the application protocol

Description describe(const app_protocols::AppMessage& event, const Context&) {
    if (event.isSample) {
        // poller::GossipReceived describes the same message.
        return std::nullopt;
    }
    const std::size_t size = event.bytes.size() + event.omitted;
    const Phrase sizeText = base::formatSize(size, base::SizeStyle::Exact);
    // The preview of the payload already distinguishes text from binary data.
    const bool isGenericKind = event.kind.empty() || event.kind == "text" || event.kind == "bytes";
    return EventDescription{
        .kind = phrase("message"),
        .category = Category::Messages,
        .node = event.sender,
        .peer = event.from,
        .source = base::verbatim(event.sender.empty() ? event.from.toString() : event.sender),
        .summary = isGenericKind ? sizeText : phrase("{0} ({1})", event.kind, sizeText),
        .payload = event.bytes,
        .isRepeatable = size == 0};
}

Description describe(const app_protocols::UserEvent& event, const Context&) {
    const std::string filters = event.envelope ? event.envelope->filters : "";
    base::Phrase summary;
    if (event.historical) {
        summary = phrase("{0} (sent before this session)", event.name);
    } else {
        summary = phrase("{0}", event.name);
    }
    return EventDescription{.kind = phrase("user event"),
                            .category = Category::Messages,
                            .source = phrase("gossip"),
                            .summary = summary,
                            .message = base::verbatim(filters),
                            .payload = event.payload};
}

Description describe(const app_protocols::QueryReceived& event, const Context&) {
    EventDescription result = nodeEvent(phrase("query"), Severity::Info, event.from,
                                        phrase("{0}", event.name), phrase("gossip"));
    result.category = Category::Messages;
    result.payload = event.payload;
    return result;
}

Description describe(const app_protocols::QueryResponse& event, const Context&) {
    if (event.isAck) {
        // RecipientsUpdated reports the acks.
        return std::nullopt;
    }
    const Phrase elapsed = base::formatDuration(event.elapsed, base::DurationStyle::Milliseconds);
    EventDescription result =
        nodeEvent(phrase("query"), Severity::Info, event.node,
                  phrase("Response after {0}", elapsed), base::verbatim("Serf"));
    result.category = Category::Messages;
    if (!event.payload.empty()) {
        result.payload = event.payload;
    }
    return result;
}

Description describe(const app_protocols::StatusChanged& event, const Context&) {
    const bool hasFailed = event.status == app_protocols::SerfStatus::Failed;
    const std::string status = app_protocols::serfStatusName(event.status);
    EventDescription result =
        nodeEvent(phrase("status"), hasFailed ? Severity::Notice : Severity::Info, event.node,
                  phrase("Serf status: {0}", status), base::verbatim("Serf"));
    result.category = Category::Members;
    return result;
}

// Events of the poller

Description describe(const poller::FetchFailed& event, const Context&) {
    EventDescription result =
        peerEvent(phrase("poll failed"), Severity::Warning, event.address, event.reason.phrase());
    result.category = Category::Traffic;
    result.node = event.name;
    result.isRepeatable = true;
    return result;
}

Description describe(const poller::InputRejected& event, const Context&) {
    return rejection(event.from, event.reason);
}

EventDescription describeGossipContent(const poller::GossipReceived& event) {
    switch (event.kind) {
        case poller::GossipKind::Alive:
            return nodeEvent(phrase("alive"), Severity::Info, event.node,
                             phrase("Alive at {0} (incarnation {1})", event.address.toString(),
                                    event.incarnation));
        case poller::GossipKind::Suspect:
            return nodeEvent(
                phrase("suspect"), Severity::Warning, event.node,
                phrase("Suspected by {0} (incarnation {1})", event.from, event.incarnation));
        case poller::GossipKind::Dead:
            if (event.from == event.node) {
                return nodeEvent(phrase("leave"), Severity::Info, event.node,
                                 phrase("Left gracefully (incarnation {0})", event.incarnation));
            }
            return nodeEvent(
                phrase("dead"), Severity::Warning, event.node,
                phrase("Declared dead by {0} (incarnation {1})", event.from, event.incarnation));
        case poller::GossipKind::User:
            break;
    }
    return {.kind = phrase("message"),
            .summary = base::formatSize(event.bytes.size() + event.omitted, base::SizeStyle::Exact),
            .payload = event.bytes};
}

Description describe(const poller::GossipReceived& event, const Context&) {
    if (!event.isFirst) {
        return std::nullopt;
    }
    EventDescription result = describeGossipContent(event);
    result.category = result.payload ? Category::Messages : Category::Members;
    result.source = phrase("gossip from {0}",
                           event.sender.empty() ? event.senderAddress.toString() : event.sender);
    if (event.kind != poller::GossipKind::Alive && event.incarnation == swim::kMaxIncarnation) {
        result.summary = phrase("{0}; cannot be refuted", result.summary);
    }
    return result;
}

// Events of the diagnosis

EventDescription describeChangeKind(diagnosis::Change::Kind kind) {
    using Kind = diagnosis::Change::Kind;
    const auto member = [](const Phrase& label, std::optional<swim::State> state = std::nullopt) {
        return EventDescription{.kind = label, .category = Category::Members, .state = state};
    };
    const auto finding = [](const Phrase& label) {
        return EventDescription{.kind = label, .category = Category::Findings};
    };
    switch (kind) {
        case Kind::Joined:
            return member(phrase("join"), swim::State::Alive);
        case Kind::Suspected:
            return member(phrase("suspect"), swim::State::Suspect);
        case Kind::Died:
            return member(phrase("dead"), swim::State::Dead);
        case Kind::Returned:
            return member(phrase("recovered"), swim::State::Alive);
        case Kind::Left:
            return member(phrase("leave"), swim::State::Left);
        case Kind::Disputed:
            return member(phrase("disputed"));
        case Kind::Replaced:
            return member(phrase("replaced"));
        case Kind::TagsChanged:
            return member(phrase("update"));
        case Kind::Moved:
            return member(phrase("moved"));
        case Kind::LeaderChanged:
            return member(phrase("leader"));
        case Kind::Restarted:
            return member(phrase("restart"));
        case Kind::ConnectionLost:
            return finding(phrase("offline"));
        case Kind::ConnectionRestored:
            return finding(phrase("reconnected"));
    }
    return {};
}

Severity toEventSeverity(diagnosis::Severity severity) {
    if (severity == diagnosis::Severity::Info) {
        return Severity::Info;
    }
    return severity == diagnosis::Severity::Critical ? Severity::Error : Severity::Warning;
}

Description describe(const diagnosis::FindingEvent& event, const Context&) {
    const diagnosis::Finding& finding = *event.finding;
    EventDescription result{.kind = phrase("finding"),
                            .category = Category::Findings,
                            .source = phrase("diagnosis"),
                            .message = finding.text};
    if (event.kind == diagnosis::FindingEvent::Kind::Changed && !event.isNotable) {
        return std::nullopt;
    }
    if (finding.state == diagnosis::FindingState::Resolved) {
        result.kind =
            finding.isNoLongerChecked() ? phrase("no longer checked") : phrase("resolved");
    } else {
        result.severity = toEventSeverity(finding.severity);
    }
    if (finding.nodes.size() == 1) {
        result.node = finding.nodes.front();
    }
    return result;
}

Description describe(const diagnosis::Change& event, const Context&) {
    EventDescription result = describeChangeKind(event.kind);
    result.severity = toEventSeverity(event.severity);
    result.node = event.node;
    result.source = phrase("diagnosis");
    result.message = event.text;
    return result;
}

Description describe(const EndpointDiagnosed& event, const Context&) {
    const diagnosis::EndpointDiagnosis& finding = *event.finding;
    return peerEvent(phrase("diagnosis"), finding.isHealthy() ? Severity::Info : Severity::Error,
                     finding.address, finding.text);
}

// Events of the session

Description describe(const SessionStarted& event, const Context&) {
    const std::string address = event.address.toString();
    if (!event.name.empty() && event.app == "auto") {
        return nodeEvent(phrase("session"), Severity::Info, event.name,
                         phrase("Checking the cluster before joining at {0}", address),
                         base::verbatim("Swimscope"));
    }
    base::Phrase summary;
    if (event.encrypted) {
        summary =
            phrase("Started; listening on {0} (application {1}, encrypted)", address, event.app);
    } else {
        summary = phrase("Started; listening on {0} (application {1})", address, event.app);
    }
    return nodeEvent(phrase("session"), Severity::Info, event.name, summary,
                     base::verbatim("Swimscope"));
}

Description describe(const ConnectionState& event, const Context&) {
    // "Connection refused" is the system's error for a closed port.
    if (event.kind == ConnectionState::Kind::Refused) {
        const Phrase summary =
            event.plan->needsConsent() ? phrase("waiting for confirmation") : phrase("not joined");
        return sessionEvent(phrase("connection"), Severity::Info, summary, event.text);
    }
    return sessionEvent(phrase("connection"), Severity::Info,
                        base::verbatim(connectionStateName(event.kind)), event.text);
}

Phrase summarizeSentMessage(const MessageSent& event) {
    const Phrase size =
        base::formatSize(event.payload.size() + event.omitted, base::SizeStyle::Exact);
    switch (event.delivery) {
        case Delivery::Reliable:
            return phrase("Reliable message ({0})", size);
        case Delivery::BestEffort:
            return phrase("Best-effort message ({0})", size);
        case Delivery::Broadcast:
            return phrase("Broadcast ({0})", size);
        case Delivery::UserEvent:
            return phrase("User event {0} ({1})", event.name, size);
        case Delivery::Query:
            break;
    }
    return phrase("Query {0} ({1})", event.name, size);
}

Description describe(const MessageSent& event, const Context&) {
    return EventDescription{.kind = phrase("send"),
                            .category = Category::Messages,
                            .node = event.nodes.size() == 1 ? event.nodes.front() : "",
                            .source = phrase("user"),
                            .summary = summarizeSentMessage(event),
                            .payload = event.payload};
}

Description describe(const SessionNotice& event, const Context&) {
    if (event.severity == SessionNotice::Severity::Info) {
        return sessionEvent(phrase("notice"), Severity::Info, {}, event.text.phrase());
    }
    const bool isError = event.severity == SessionNotice::Severity::Error;
    return sessionEvent(isError ? phrase("error") : phrase("warning"),
                        isError ? Severity::Error : Severity::Warning, {}, event.text.phrase());
}

Description describe(const MemberListing& event, const Context&) {
    if (!event.lost) {
        return std::nullopt;
    }
    return sessionEvent(phrase("resync"), Severity::Warning,
                        phrase("Some events were dropped before they could be displayed; the "
                               "member list was reloaded"));
}

Description describe(const RecipientsUpdated& event, const Context&) {
    if (!event.isFinal) {
        return std::nullopt;
    }
    const Severity severity = event.counts.failed > 0 ? Severity::Warning : Severity::Info;
    EventDescription result =
        sessionEvent(phrase("recipients"), severity, formatRecipientCounts(event.counts));
    result.category = Category::Messages;
    return result;
}

Description describe(const SessionEnded& event, const Context&) {
    return sessionEvent(phrase("session"), Severity::Info,
                        event.reason.empty() ? phrase("Session ended") : Phrase(),
                        event.reason.phrase());
}

template <typename... Events>
Description describe(const std::variant<Events...>& event, const Context& context) {
    return std::visit([&](const auto& inner) { return describe(inner, context); }, event);
}

}  // namespace

Phrase EventDescription::text() const {
    if (summary.empty()) {
        return message;
    }
    return message.empty() ? summary : phrase("{0}: {1}", summary, message);
}

std::string EventDescription::subject() const {
    if (!node.empty()) {
        return base::printableName(node);
    }
    return peer.ip.empty() ? "" : peer.toString();
}

std::string formatMetadata(base::BytesView meta) {
    std::string text;
    for (const auto& [key, value] : app_protocols::readTags(meta)) {
        base::appendItem(text, " ", base::printable(key) + "=" + base::printable(value));
    }
    if (!text.empty()) {
        return text;
    }
    return app_protocols::previewMeta(meta, app_protocols::kMaxMetaBytes).english();
}

std::optional<EventDescription> describeEvent(const EventRecord& record,
                                              std::string_view reporter) {
    return describe(record.event, Context{record.instant, std::string(reporter)});
}

}  // namespace swimscope::events
