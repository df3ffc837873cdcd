#include "engine/monitor/events/journal_text.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/format.h"
#include "engine/common/base/redactor.h"
#include "engine/common/base/variant.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/diagnosis/status/tag_changes.h"
#include "engine/node/swim/membership/transition.h"

namespace swimscope::events {

namespace {

using base::phrase;
using base::Phrase;
using OptionalEntry = std::optional<JournalEntry>;

JournalEntry makeEntry(JournalKind kind, JournalSeverity severity, std::string_view node,
                       Phrase text, Phrase source) {
    JournalEntry entry{
        .kind = kind, .severity = severity, .text = std::move(text), .source = std::move(source)};
    if (!node.empty()) {
        entry.nodes.emplace_back(node);
    }
    return entry;
}

JournalEntry makeLocalEntry(JournalKind kind, JournalSeverity severity, std::string_view node,
                            Phrase text) {
    return makeEntry(kind, severity, node, std::move(text), phrase("local node"));
}

JournalEntry makeRoutine(JournalEntry entry) {
    entry.isRoutine = true;
    return entry;
}

JournalEntry makeTransition(JournalKind kind, JournalSeverity severity, const swim::Member& member,
                            Phrase text, const char* callback = "") {
    JournalEntry entry = makeLocalEntry(kind, severity, member.name(), std::move(text));
    entry.state = member.state;
    entry.callback = callback;
    entry.incarnation = member.incarnation;
    entry.identity = member.identity;
    return entry;
}

JournalEntry attribute(JournalEntry entry, const std::string& from, const JournalContext& context) {
    entry.from = from;
    // `from` is the author of the message. The node that relayed it is not known.
    entry.source = from == context.localName ? phrase("local probe") : phrase("gossip");
    return entry;
}

/// The source stays empty, because JournalWriter names the peer after the rate limit.
JournalEntry makePeerEntry(JournalKind kind, JournalSeverity severity, const base::Endpoint& peer,
                           Phrase text) {
    return {.kind = kind, .severity = severity, .text = std::move(text), .peer = peer};
}

template <typename Event>
    requires(!base::Variant<Event>)
OptionalEntry describe(const Event&, const JournalContext&) {
    return std::nullopt;
}

// Events of the local node

OptionalEntry describe(const swim::NodeSuspected& event, const JournalContext& context) {
    const Phrase text =
        phrase("Suspected by {0}; will be declared dead in at most {1} unless refuted", event.from,
               base::formatDuration(event.deadline - context.now));
    return attribute(
        makeTransition(JournalKind::Suspected, JournalSeverity::Warning, event.member, text),
        event.from, context);
}

OptionalEntry describe(const swim::SuspicionConfirmed& event, const JournalContext& context) {
    const Phrase text = phrase(
        "Suspicion confirmed by {0} (confirmations: {1}); will be declared dead in at most {2} "
        "unless refuted",
        event.from, event.confirmations, base::formatDuration(event.deadline - context.now));
    return makeRoutine(attribute(
        makeTransition(JournalKind::Confirmed, JournalSeverity::Notice, event.member, text),
        event.from, context));
}

OptionalEntry describe(const swim::NodeRefuted& event, const JournalContext&) {
    return describeRefutation(event.member);
}

bool isAliveInAnyView(std::string_view node, const diagnosis::ClusterStatus& status) {
    const std::optional<std::size_t> member = status.matrix.findMember(node);
    return member && status.matrix.tally(*member).alive > 0;
}

OptionalEntry describe(const swim::NodeDied& event, const JournalContext& context) {
    const Phrase text = isAliveInAnyView(event.member.name(), context.status)
                            ? phrase("Declared dead in the local node's view")
                            : formatDeparture(swim::State::Dead);
    return attribute(makeTransition(JournalKind::Died, JournalSeverity::Warning, event.member, text,
                                    "NotifyLeave"),
                     event.from, context);
}

OptionalEntry describe(const swim::NodeLeft& event, const JournalContext& context) {
    JournalEntry entry = makeTransition(JournalKind::Left, JournalSeverity::Info, event.member,
                                        formatDeparture(swim::State::Left), "NotifyLeave");
    // Only the result of the leave shows whether a peer has received it.
    entry.isRoutine = event.member.name() == context.localName;
    return entry;
}

OptionalEntry describe(const swim::NodeUpdated& event, const JournalContext&) {
    const Phrase text = event.before ? diagnosis::formatTagChanges(event.before->meta(),
                                                                   event.member.identity->meta())
                                     : phrase("Metadata updated");
    JournalEntry entry = makeTransition(JournalKind::Updated, JournalSeverity::Info, event.member,
                                        text, "NotifyUpdate");
    entry.state.reset();
    return entry;
}

OptionalEntry describe(const swim::NodeNameConflict& event, const JournalContext&) {
    JournalEntry entry = makeLocalEntry(
        JournalKind::NameConflict, JournalSeverity::Error, event.existing.name(),
        phrase("Name conflict: the node at {0} claims a name already used by the node at {1}",
               event.other.toString(), event.existing.identity->address().toString()));
    entry.callback = "NotifyConflict";
    entry.peer = event.other;
    entry.identity = event.existing.identity;
    return entry;
}

OptionalEntry describe(const swim::NodeReaped& event, const JournalContext&) {
    return makeRoutine(makeLocalEntry(JournalKind::Reaped, JournalSeverity::Info, event.name,
                                      phrase("Reaped from the local node's member list")));
}

Phrase formatLocalRefutation(const swim::SelfRefuted& event) {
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
        return phrase("The local node refuted a report of its state (new incarnation: {0})",
                      event.incarnation);
    }
    return phrase("The local node refuted a suspicion raised by {0} (new incarnation: {1})",
                  event.suspectedBy, event.incarnation);
}

OptionalEntry describe(const swim::SelfRefuted& event, const JournalContext& context) {
    JournalEntry entry =
        makeLocalEntry(JournalKind::LocalRefutation,
                       event.incarnation == 0 ? JournalSeverity::Error : JournalSeverity::Notice,
                       context.localName, formatLocalRefutation(event));
    entry.incarnation = event.incarnation;
    return attribute(std::move(entry), event.suspectedBy, context);
}

OptionalEntry describe(const swim::NameTaken& event, const JournalContext& context) {
    if (event.holder == base::Endpoint{}) {
        return makeLocalEntry(JournalKind::LocalNameConflict, JournalSeverity::Notice,
                              context.localName, phrase("Name conflict resolved"));
    }
    JournalEntry entry = makeLocalEntry(
        JournalKind::LocalNameConflict, JournalSeverity::Error, context.localName,
        phrase("Peers still list the local node's name with a different address ({0}). "
               "The join cannot complete until that entry is reaped.",
               event.holder.toString()));
    entry.peer = event.holder;
    return entry;
}

OptionalEntry describe(const swim::ProbeAnswered& event, const JournalContext&) {
    const Phrase text =
        event.rtt ? phrase("Ack after {0}",
                           base::formatDuration(*event.rtt, base::DurationStyle::Milliseconds,
                                                /*decimals=*/2))
                  : phrase("Ack received");
    JournalEntry entry = makeEntry(JournalKind::Ping, JournalSeverity::Info, event.node, text,
                                   phrase("local probe"));
    if (event.kind == swim::ProbeKind::Application) {
        entry.callback = "Ping";
        return entry;
    }
    // probeNode() in state.go calls the delegate only for a direct ack.
    if (event.kind == swim::ProbeKind::Direct) {
        entry.callback = "NotifyPingComplete";
    }
    return makeRoutine(std::move(entry));
}

OptionalEntry describe(const swim::ProbeFailed& event, const JournalContext&) {
    Phrase text = phrase("Probe failed: no ack received");
    if (event.nacksExpected > 0) {
        text = phrase(
            "Probe failed: no ack received; {0} of {1} indirect probes returned a nack in time",
            event.nacksReceived, event.nacksExpected);
    }
    return makeRoutine(makeEntry(JournalKind::ProbeFailed, JournalSeverity::Notice, event.node,
                                 text, phrase("local probe")));
}

OptionalEntry describe(const swim::UdpBlocked& event, const JournalContext&) {
    return makeEntry(JournalKind::UdpBlocked, JournalSeverity::Warning, event.node,
                     phrase("Responded only to the TCP fallback ping; UDP may be blocked"),
                     phrase("local probe"));
}

OptionalEntry describe(const swim::HealthChanged& event, const JournalContext& context) {
    if (event.score == 0) {
        return makeRoutine(makeLocalEntry(JournalKind::Health, JournalSeverity::Info,
                                          context.localName,
                                          phrase("Local health score is 0 (healthy)")));
    }
    return makeRoutine(makeLocalEntry(JournalKind::Health, JournalSeverity::Notice,
                                      context.localName,
                                      phrase("Local health score is {0} after a failed probe or a "
                                             "refutation; probing is less frequent",
                                             event.score)));
}

OptionalEntry describe(const swim::PushPullDone& event, const JournalContext& context) {
    // An incoming push/pull without nodes is a poll by another monitor, which may be frequent.
    if (!event.initiated && !event.join && event.nodes == 0) {
        return std::nullopt;
    }
    // An incoming connection has an ephemeral port.
    const std::string peer =
        event.initiated ? namePeer(context.status, event.peer) : event.peer.toString();
    const Phrase nodes = base::counted(event.nodes, "{0} node", "{0} nodes");
    JournalEntry entry =
        makePeerEntry(JournalKind::PushPull, JournalSeverity::Info, event.peer,
                      phrase("Push/pull with {0} completed ({1} received)", peer, nodes));
    if (event.join) {
        entry.text = phrase("Join push/pull with {0} completed ({1} received)", peer, nodes);
    }
    entry.source = base::verbatim(peer);
    entry.callback = event.userStateBytes > 0 ? "MergeRemoteState" : "";
    return makeRoutine(std::move(entry));
}

OptionalEntry describe(const swim::PeerInputRejected& event, const JournalContext&) {
    return makePeerEntry(JournalKind::Rejected, JournalSeverity::Warning, event.from,
                         event.reason.phrase());
}

OptionalEntry describe(const swim::CommandResult& event, const JournalContext&) {
    // The record of a broadcast shows how many nodes it was sent to.
    const bool isPartlySent = event.coverage && event.coverage->sentTo > 0;
    if (!event.final || event.ok || isPartlySent) {
        return std::nullopt;
    }
    // The result of a mistyped key command can quote its arguments.
    return makeEntry(JournalKind::CommandFailed, JournalSeverity::Warning, {},
                     maskKeys(event.text.phrase()), phrase("user"));
}

// Events of the application protocol

OptionalEntry describe(const app_protocols::QueryReceived& event, const JournalContext&) {
    JournalEntry entry =
        makeEntry(JournalKind::InternalQuery, JournalSeverity::Info, event.from,
                  phrase("Internal query {0}", event.name), base::verbatim("Serf"));
    entry.callback = "NotifyMsg";
    return entry;
}

OptionalEntry describe(const app_protocols::StatusChanged& event, const JournalContext&) {
    const std::string status = app_protocols::serfStatusName(event.status);
    return makeRoutine(makeEntry(JournalKind::SerfStatus, JournalSeverity::Info, event.node,
                                 phrase("Serf status: {0}", status), base::verbatim("Serf")));
}

// Events of the poller

OptionalEntry describe(const poller::FetchFailed& event, const JournalContext&) {
    if (event.presumedDown) {
        return std::nullopt;
    }
    JournalEntry entry = makeEntry(
        JournalKind::PollFailed, JournalSeverity::Warning, event.name, event.reason.phrase(),
        base::verbatim(event.name.empty() ? event.address.toString() : event.name));
    entry.peer = event.address;
    return makeRoutine(std::move(entry));
}

OptionalEntry describe(const poller::InputRejected& event, const JournalContext&) {
    // The poller's own checks provoke invalid responses, and a finding reports their cause.
    return makeRoutine(makePeerEntry(JournalKind::Rejected, JournalSeverity::Warning, event.from,
                                     event.reason.phrase()));
}

OptionalEntry describe(const poller::GossipReceived& event, const JournalContext&) {
    if (!event.isFirst || event.kind == poller::GossipKind::User) {
        return std::nullopt;
    }
    swim::State state = swim::State::Alive;
    if (event.kind == poller::GossipKind::Suspect) {
        state = swim::State::Suspect;
    } else if (event.kind == poller::GossipKind::Dead) {
        state = event.from == event.node ? swim::State::Left : swim::State::Dead;
    }
    return describeGossip({event.node, state, event.incarnation, event.from, event.address,
                           event.sender.empty() ? event.senderAddress.toString() : event.sender});
}

// Events of the diagnosis

std::pair<JournalKind, std::optional<swim::State>> classifyChange(diagnosis::Change::Kind kind) {
    using enum diagnosis::Change::Kind;
    switch (kind) {
        case Joined:
            return {JournalKind::Joined, swim::State::Alive};
        case Suspected:
            return {JournalKind::Suspected, swim::State::Suspect};
        case Died:
            return {JournalKind::Died, swim::State::Dead};
        case Returned:
            return {JournalKind::Recovered, swim::State::Alive};
        case Left:
            return {JournalKind::Left, swim::State::Left};
        case TagsChanged:
            return {JournalKind::Updated, std::nullopt};
        case Disputed:
            return {JournalKind::Disputed, std::nullopt};
        case Replaced:
            return {JournalKind::Replaced, std::nullopt};
        case Moved:
            return {JournalKind::Moved, std::nullopt};
        case Restarted:
            return {JournalKind::Restarted, std::nullopt};
        case LeaderChanged:
            return {JournalKind::LeaderChanged, std::nullopt};
        case ConnectionLost:
            return {JournalKind::ConnectionLost, std::nullopt};
        case ConnectionRestored:
            return {JournalKind::ConnectionRestored, std::nullopt};
    }
    return {JournalKind::Unknown, std::nullopt};
}

OptionalEntry describe(const diagnosis::Change& event, const JournalContext& context) {
    const auto [kind, state] = classifyChange(event.kind);
    JournalEntry entry = makeEntry(kind, toJournalSeverity(event.severity), event.node,
                                   diagnosis::findChangeDetail(event), phrase("diagnosis"));
    entry.state = state;
    if (const diagnosis::MemberStatus* member = context.status.find(event.node)) {
        entry.incarnation = member->incarnation();
        entry.identity = member->identity();
    }
    return entry;
}

OptionalEntry describe(const diagnosis::FindingEvent& event, const JournalContext& context) {
    using Step = diagnosis::FindingEvent::Kind;
    // A restored finding has its entry in the history.
    if (event.kind == Step::Restored || (event.kind == Step::Changed && !event.isNotable)) {
        return std::nullopt;
    }
    const diagnosis::Finding& finding = *event.finding;
    JournalEntry entry = makeEntry(JournalKind::FindingChanged, toJournalSeverity(finding.severity),
                                   {}, finding.text, phrase("diagnosis"));
    entry.nodes = finding.nodes;
    entry.findingId = finding.id;
    if (event.kind == Step::Began) {
        entry.kind = JournalKind::FindingBegan;
        if (!finding.isStartObserved()) {
            entry.text = phrase("{0}; may have begun earlier", finding.text);
        }
    } else if (event.kind == Step::Ended) {
        entry.kind = JournalKind::FindingResolved;
        entry.severity = JournalSeverity::Info;
        if (finding.isNoLongerChecked()) {
            entry.kind = JournalKind::FindingUnchecked;
        } else if (isSuperseded(finding, context.status)) {
            entry.isRoutine = true;
        } else if (!finding.isEndObserved()) {
            entry.text = phrase("{0}; may have ended earlier", finding.text);
        }
    }
    return entry;
}

// Events of the session

OptionalEntry describe(const EndpointDiagnosed& event, const JournalContext&) {
    const diagnosis::EndpointDiagnosis& finding = *event.finding;
    return makePeerEntry(JournalKind::Diagnosis,
                         finding.isHealthy() ? JournalSeverity::Info : JournalSeverity::Error,
                         finding.address, finding.text);
}

OptionalEntry describe(const SessionNotice& event, const JournalContext&) {
    return describeNotice(event);
}

template <typename... Events>
OptionalEntry describe(const std::variant<Events...>& event, const JournalContext& context) {
    return std::visit([&](const auto& inner) { return describe(inner, context); }, event);
}

Phrase formatGossip(const StateGossip& gossip) {
    switch (gossip.state) {
        case swim::State::Suspect:
            return phrase("Suspected by {0} (incarnation {1})", gossip.from, gossip.incarnation);
        case swim::State::Dead:
            return phrase("Declared dead by {0} (incarnation {1})", gossip.from,
                          gossip.incarnation);
        case swim::State::Left:
            return phrase("Left gracefully (incarnation {0})", gossip.incarnation);
        default:
            return phrase("Alive at {0} (incarnation {1})", gossip.address.toString(),
                          gossip.incarnation);
    }
}

}  // namespace

std::optional<JournalEntry> describeEvent(const SessionEvent& event,
                                          const JournalContext& context) {
    return describe(event, context);
}

base::Phrase formatDeparture(swim::State state) {
    // Several nodes declare a death at once, so the text does not name one of them as the cause.
    return state == swim::State::Dead ? phrase("Declared dead") : phrase("Left gracefully");
}

JournalSeverity toJournalSeverity(diagnosis::Severity severity) {
    if (severity == diagnosis::Severity::Info) {
        return JournalSeverity::Info;
    }
    return severity == diagnosis::Severity::Critical ? JournalSeverity::Error
                                                     : JournalSeverity::Warning;
}

bool isSuperseded(const diagnosis::Finding& finding, const diagnosis::ClusterStatus& status) {
    const auto isDown = [&status](const std::string& node) {
        const diagnosis::MemberStatus* member = status.find(node);
        return member && (member->verdict() == diagnosis::Verdict::Dead ||
                          member->verdict() == diagnosis::Verdict::Suspect);
    };
    return !finding.explainedBy.empty() ||
           (diagnosis::isSymptom(finding.cause) && std::ranges::any_of(finding.nodes, isDown));
}

JournalEntry describeJoin(const swim::Member& member) {
    return makeTransition(JournalKind::Joined, JournalSeverity::Info, member,
                          phrase("Alive at {0} (incarnation {1})",
                                 member.identity->address().toString(), member.incarnation),
                          "NotifyJoin");
}

JournalEntry describeRefutation(const swim::Member& member) {
    return makeTransition(JournalKind::Refuted, JournalSeverity::Notice, member,
                          phrase("Refuted the suspicion with incarnation {0}", member.incarnation));
}

JournalEntry describeNotice(const SessionNotice& notice) {
    JournalEntry entry = makeEntry(JournalKind::Notice, notice.severity, {}, notice.text.phrase(),
                                   base::verbatim("Swimscope"));
    entry.isPersistent = notice.persistent;
    entry.isRoutine = notice.isRoutine;
    return entry;
}

JournalEntry describeGossip(const StateGossip& gossip) {
    const bool isFailure =
        gossip.state == swim::State::Suspect || gossip.state == swim::State::Dead;
    JournalEntry entry =
        makeEntry(JournalKind::Gossip, isFailure ? JournalSeverity::Warning : JournalSeverity::Info,
                  gossip.node, formatGossip(gossip), phrase("gossip from {0}", gossip.sender));
    entry.state = gossip.state;
    entry.from = gossip.from;
    entry.incarnation = gossip.incarnation;
    if (gossip.state != swim::State::Alive && gossip.incarnation == swim::kMaxIncarnation) {
        entry.text = phrase("{0}; cannot be refuted", entry.text);
    }
    return makeRoutine(std::move(entry));
}

std::string namePeer(const diagnosis::ClusterStatus& status, const base::Endpoint& address) {
    std::vector<std::string_view> names;
    for (const diagnosis::MemberStatus& member : status.members) {
        if (member.address() == address && member.verdict() != diagnosis::Verdict::Left &&
            !status.successors.contains(member.name())) {
            names.push_back(member.name());
        }
    }
    return names.size() == 1 ? std::string(names.front()) : address.toString();
}

base::Phrase maskKeys(const base::Phrase& text) {
    std::vector<base::Argument> arguments = text.arguments();
    for (base::Argument& argument : arguments) {
        argument.text = base::maskPossibleKeys(argument.text);
        argument.nested = maskKeys(argument.nested);
    }
    if (arguments == text.arguments()) {
        return text;
    }
    return base::Phrase::restore(text.singular(), text.key(), text.count(), arguments)
        .value_or(base::Phrase());
}

}  // namespace swimscope::events
