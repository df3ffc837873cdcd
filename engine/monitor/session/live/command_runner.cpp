#include "engine/monitor/session/live/command_runner.h"

#include <algorithm>
#include <array>
#include <utility>

#include "engine/common/base/format.h"
#include "engine/common/base/key_fingerprint.h"
#include "engine/common/base/seed.h"
#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/diagnosis/status/formatting.h"
#include "engine/monitor/diagnosis/status/udp_testing.h"
#include "engine/monitor/session/live/join/join_planner.h"
#include "engine/monitor/session/outbox/message_nodes.h"
#include "engine/monitor/session/outbox/sent_message.h"
#include "engine/monitor/session/settings/settings.h"
#include "engine/node/app_protocols/member_role.h"
#include "engine/node/swim/key_policy.h"
#include "engine/node/swim/limits.h"

namespace swimscope::session {

namespace {

base::Phrase summarizeMembers(const std::vector<swim::Member>& members) {
    std::array<std::size_t, static_cast<std::size_t>(swim::State::Unknown) + 1> counts{};
    for (const swim::Member& member : members) {
        ++counts[static_cast<std::size_t>(member.state)];
    }
    base::Phrase states;
    for (std::size_t i = 0; i < counts.size(); ++i) {
        if (counts[i] > 0) {
            const base::Phrase item = base::phrase(
                "{0} {1}", counts[i], diagnosis::formatState(static_cast<swim::State>(i)));
            states = states.empty() ? item : base::phrase("{0}, {1}", states, item);
        }
    }
    return base::plural(members.size(), "{0} node: {1}", "{0} nodes: {1}", members.size(), states);
}

/// Returns true if a command that sends no message requires Join mode.
bool needsJoinMode(const SessionCommand& command) {
    const bool editsMetadata = std::holds_alternative<SetMetaCommand>(command) ||
                               std::holds_alternative<SetTagsCommand>(command);
    const bool concernsEncryption = std::holds_alternative<KeysCommand>(command) ||
                                    std::holds_alternative<SetVerificationCommand>(command);
    return editsMetadata || concernsEncryption || std::holds_alternative<HealthCommand>(command);
}

/// Returns the addresses that the user has entered in a command.
std::vector<std::string> listEnteredAddresses(const SessionCommand& command) {
    if (const auto* join = std::get_if<JoinCommand>(&command)) {
        return join->seeds;
    }
    if (const auto* ping = std::get_if<PingCommand>(&command)) {
        return {ping->address};
    }
    // std::get_if() accepts a null pointer.
    const auto* request = std::get_if<poller::PollerCommand>(&command);
    if (const auto* fetch = std::get_if<poller::FetchMembers>(request)) {
        return {fetch->address};
    }
    if (const auto* check = std::get_if<poller::CheckEndpoint>(request)) {
        return {check->address};
    }
    return {};
}

/// Returns the member list of `node`, or else of any node. Returns null before the first poll.
poller::MemberViewRef findNearestView(const diagnosis::ClusterStatus& status,
                                      const std::string& node) {
    if (const auto column = status.matrix.findObserver(node)) {
        return status.matrix.view(*column);
    }
    if (const auto views = status.applicationViews(); !views.empty()) {
        return views.front();
    }
    return status.matrix.observers().empty() ? nullptr : status.matrix.view(0);
}

events::MessageRequest toMessageRequest(const SendCommand& send,
                                        std::set<diagnosis::Recipient> recipients) {
    return {.delivery = send.reliable ? events::Delivery::Reliable : events::Delivery::BestEffort,
            .payload = send.payload,
            .recipients = std::move(recipients),
            .envelope = *send.envelope,
            .contentType = send.contentType};
}

/// Explains why the local node cannot send to a node that only other sources list.
base::Phrase describeUnlistedNode(diagnosis::MemberState state) {
    if (state == diagnosis::MemberState::Alive) {
        return base::phrase("other nodes list it as alive, but the local node does not list it");
    }
    return base::phrase("the node is {0} and not in the local node's member list",
                        diagnosis::formatState(state));
}

/// Returns an error if another process may have the last known address of `member` by now.
base::Status checkAddressIsCurrent(const diagnosis::MemberStatus& member,
                                   const diagnosis::ViewMatrix& matrix) {
    const std::string_view node = member.name();
    const diagnosis::Verdict verdict = member.verdict();
    if (verdict == diagnosis::Verdict::Dead || verdict == diagnosis::Verdict::Left) {
        return base::Error{base::phrase("Cannot send to {0}: {1}", node,
                                        base::phrase("the node is dead or has left"))};
    }
    if (verdict == diagnosis::Verdict::Unknown) {
        // The address is from a history or from an outdated list.
        return base::Error{base::phrase("Cannot send to {0}: {1}", node,
                                        base::phrase("no current member list has the node"))};
    }
    if (const auto row = matrix.findMember(node); row && matrix.hasAddressConflict(*row)) {
        // One of the two nodes may belong to another cluster.
        return base::Error{
            base::phrase("Cannot send to {0}: {1}", node,
                         base::phrase("the member lists have different addresses for this name"))};
    }
    return {};
}

/// Lists the fingerprints of `keys`, whose first element is the primary key.
base::Phrase describeKeyring(const std::vector<base::Bytes>& keys) {
    if (keys.empty()) {
        return base::phrase("No keys installed. Traffic is not encrypted.");
    }
    std::vector<base::Phrase> fingerprints;
    for (const base::Bytes& key : keys) {
        fingerprints.push_back(base::verbatim(base::fingerprintKey(key)));
    }
    fingerprints.front() = base::phrase("{0} (primary)", fingerprints.front());
    return base::plural(keys.size(), "{0} key, with the fingerprint {1}",
                        "{0} keys, with the fingerprints {1}", keys.size(),
                        base::formatList(fingerprints));
}

}  // namespace

void CommandRunner::run(base::Instant now, swim::CommandId id, SessionCommand command) {
    m_now = now;
    m_id = id;
    if (const base::Status status = checkAndExecute(std::move(command)); !status) {
        m_outbox.reply(id, /*ok=*/false, status.error().text);
    }
}

base::Status CommandRunner::checkAndExecute(SessionCommand command) {
    if (auto* broadcast = std::get_if<BroadcastCommand>(&command)) {
        chooseEnvelope(*broadcast);
    } else if (auto* send = std::get_if<SendCommand>(&command)) {
        chooseEnvelope(*send);
    }
    std::optional<events::MessageRecord> sent = describeSentMessage(m_id, command);
    const bool sendsMessage = sent.has_value();
    if (sendsMessage) {
        sent->time = m_environment.clocksAt(m_now).wall;
        sent->hasCallback = m_modes.isAdmitted();
        m_outbox.recipients().beginSend(m_now, m_id, *std::move(sent));
        m_outbox.flush();
        if (base::Status status = checkWritable(command); !status) {
            return status;
        }
    }
    if (base::Status status = checkMode(command, sendsMessage); !status) {
        return status;
    }
    if (base::Status status = allowEnteredAddresses(command); !status) {
        return status;
    }
    return std::visit([this](const auto& alternative) { return execute(alternative); }, command);
}

void CommandRunner::chooseEnvelope(BroadcastCommand& broadcast) {
    if (broadcast.envelope.has_value()) {
        return;
    }
    std::set<diagnosis::Recipient> peers;
    if (m_modes.isAdmitted()) {
        peers = findRecipients();
    }
    broadcast.envelope = diagnosis::prefersEnvelope({peers.begin(), peers.end()});
}

void CommandRunner::chooseEnvelope(SendCommand& send) {
    if (send.envelope.has_value()) {
        return;
    }
    send.envelope = false;
    if (m_modes.isAdmitted()) {
        const std::set<diagnosis::Recipient> peer = findRecipients(send.node);
        const swim::PayloadLimits limits = localNode().payloadLimits().envelope;
        send.envelope = diagnosis::prefersEnvelope({peer.begin(), peer.end()}) &&
                        limits.check(send.payload.size(), send.reliable);
    }
}

base::Status CommandRunner::checkMode(const SessionCommand& command, bool sendsMessage) {
    const bool usesLocalNode =
        sendsMessage || needsJoinMode(command) || std::holds_alternative<PingCommand>(command);
    if (usesLocalNode && m_modes.supervisor() && m_modes.supervisor()->hasFault()) {
        return base::Error{m_outbox.connection().text};
    }
    const bool isGossip = sendsMessage && !std::holds_alternative<SendCommand>(command);
    if (!m_modes.supervisor() && (isGossip || needsJoinMode(command))) {
        return base::Error{
            base::phrase("This command requires Join mode. Run \"mode join\" first.")};
    }
    if (sendsMessage && m_modes.hasLeft()) {
        return base::Error{base::phrase("The local node has already left")};
    }
    if (isGossip && !m_modes.isAdmitted()) {
        return base::Error{base::phrase("Cannot send: the local node has not joined the cluster.")};
    }
    return {};
}

base::Status CommandRunner::allowEnteredAddresses(const SessionCommand& command) {
    for (const std::string& address : listEnteredAddresses(command)) {
        if (base::Status status = checkNotAKey(address); !status) {
            return status;
        }
        m_monitor.poller().contacts()->addSeed(address, kDefaultPort);
    }
    return {};
}

base::Status CommandRunner::checkWritable(const SessionCommand& command) {
    m_monitor.analyzer().evaluateIfChanged(m_now);
    const diagnosis::ClusterStatus& cluster = m_monitor.status();
    std::vector<const diagnosis::Product*> reached{
        &diagnosis::knownProducts().find(cluster.productId)};
    if (m_modes.supervisor()) {
        reached.push_back(&diagnosis::knownProducts().find(m_modes.supervisor()->detectedApp()));
    }
    // The status follows the configured application and the majority, so the lists also count.
    if (const auto* send = std::get_if<SendCommand>(&command)) {
        if (const poller::MemberViewRef view = findNearestView(cluster, send->node)) {
            reached.push_back(&detectProduct(*view));
        }
    } else {
        for (const poller::MemberViewRef& view : cluster.applicationViews()) {
            reached.push_back(&detectProduct(*view));
        }
    }
    for (const diagnosis::Product* product : reached) {
        if (base::Status status = diagnosis::Recipient{product}.checkWritable(); !status) {
            return status;
        }
    }
    return {};
}

base::Status CommandRunner::execute(const SetModeCommand& set) {
    if (set.mode) {
        m_modes.setMode(m_now, m_id, *set.mode);
        return {};
    }
    const events::ConnectionState& state = m_outbox.connection();
    reportSuccess(base::phrase("Mode: {0}. State: {1} for the last {2}. {3}",
                               base::verbatim(events::accessModeName(state.mode)),
                               base::verbatim(events::connectionStateName(state.kind)),
                               base::formatDuration(m_now - state.since), state.text));
    return {};
}

base::Status CommandRunner::execute(const JoinCommand& join) {
    // The seed of another cluster stays outside the session of a member, unless the join merges it.
    if (m_outbox.connection().kind != events::ConnectionState::Kind::Joined) {
        m_monitor.clusterChanges().enterJoinSeeds(join.seeds);
    }
    m_modes.join(m_now, m_id, join);
    return {};
}

base::Status CommandRunner::execute(const AcceptJoinCommand& accept) {
    const events::JoinPlan* plan =
        m_modes.supervisor() ? m_modes.supervisor()->pendingPlan() : nullptr;
    if (plan == nullptr) {
        return base::Error{base::phrase("Cannot accept: no join is waiting for confirmation")};
    }
    LiveSettings settings = m_settings.get();
    settings.acceptedRisks.merge(accept.risks.value_or(plan->openRisks()));
    for (const events::JoinRisk& risk : plan->risks) {
        if (settings.acceptedRisks.contains(risk.kind)) {
            risk.addFieldsTo(settings.acceptedFields);
        }
    }
    accept.withdrawReplacedRisks(settings.acceptedRisks);
    if (accept.meta) {
        settings.meta = accept.meta;
        settings.tags.clear();
    }
    if (accept.ackPayload) {
        settings.ackPayload = accept.ackPayload;
    }
    if (base::Status status = checkMetadata(settings); !status) {
        return status;
    }
    if (accept.name) {
        if (base::Status status = m_modes.checkRename(*accept.name); !status) {
            return status;
        }
        settings.name = *accept.name;
    }
    m_modes.acceptPlan(m_now, m_id, std::move(settings));
    return {};
}

base::Status CommandRunner::execute(const LeaveCommand&) {
    m_modes.leave(m_now, m_id);
    return {};
}

base::Status CommandRunner::execute(const SetFaultCommand& command) {
    if (!m_modes.supervisor()) {
        return base::Error{
            base::phrase("This command requires Join mode. Run \"mode join\" first.")};
    }
    base::Status status = m_modes.supervisor()->setFault(m_now, command.fault);
    if (status) {
        reportSuccess(m_outbox.connection().text);
    }
    return status;
}

base::Status CommandRunner::execute(const MembersCommand&) {
    m_monitor.analyzer().evaluate(m_now);
    events::MemberListing listing = m_modes.memberListing();
    listing.id = m_id;
    const base::Phrase text = summarizeMembers(listing.members);
    m_outbox.report(std::move(listing));
    reportSuccess(text);
    return {};
}

const diagnosis::Product& CommandRunner::findClusterApplication() {
    const diagnosis::Product& own = diagnosis::knownProducts().find(app().name());
    if (&own != &diagnosis::knownProducts().plain()) {
        return own;
    }
    return diagnosis::knownProducts().find(m_modes.supervisor()->detectedApp());
}

std::set<diagnosis::Recipient> CommandRunner::findRecipients(
    const std::optional<std::string>& recipient) {
    const diagnosis::Product& cluster = findClusterApplication();
    std::set<diagnosis::Recipient> recipients;
    for (const swim::Member& peer : node().members()) {
        const std::string name(peer.name());
        const bool receivesGossip =
            name != m_settings.get().name && peer.state != swim::State::Left;
        const bool isRecipient = recipient ? name == *recipient : receivesGossip;
        if (!isRecipient) {
            continue;
        }
        recipients.insert(
            diagnosis::findRecipient(diagnosis::knownProducts(), cluster, name,
                                     diagnosis::knownProducts().describeMember(*peer.identity)));
    }
    return recipients;
}

base::Result<poller::SendMessage> CommandRunner::prepareNonMemberMessage(const SendCommand& send) {
    if (!send.reliable && m_settings.get().mode == AccessMode::ObserveTcp) {
        return base::Error{base::phrase(
            "Cannot send over UDP in TCP only mode. Send the message over TCP instead.")};
    }
    const diagnosis::ClusterStatus& cluster = m_monitor.status();
    const diagnosis::MemberStatus* member = cluster.find(send.node);
    const poller::MemberViewRef view = findNearestView(cluster, send.node);
    if (!view || (!member && !send.address)) {
        return base::Error{base::phrase("Unknown node: {0}", send.node)};
    }
    const diagnosis::Recipient recipient =
        diagnosis::findRecipient(diagnosis::knownProducts(), detectProduct(*view), send.node,
                                 member ? *member->role() : app_protocols::MemberRole());
    app_protocols::AppOptions options;
    options.nodeName = m_settings.get().name;
    options.seed = *send.envelope ? m_environment.drawSeed() : 0;
    const auto protocol = app_protocols::makePlainProtocol(options);
    events::PreparedMessage prepared = events::prepareMessage(
        toMessageRequest(send, {recipient}),
        {.cluster = &detectProduct(*view),
         .limits = findNonMemberPayloadLimits(m_settings.get()),
         .localName = options.nodeName,
         .isMember = false},
        events::MessageEncoder{.protocol = *protocol, .now = m_environment.clocksAt(m_now).wall});
    if (!prepared.status) {
        return prepared.status.error();
    }
    if (view->tcpOnly) {
        return base::Error{base::phrase(
            "Cannot send: this cluster has its own TCP transport, which Swimscope can only poll.")};
    }
    poller::SendMessage message{send.node, {}, std::move(prepared.encoded.bytes), send.reliable};
    if (send.address) {
        message.address = *send.address;
        return message;
    }
    if (base::Status status = checkAddressIsCurrent(*member, cluster.matrix); !status) {
        return status.error();
    }
    if (cluster.isForwarded && view->observer == send.node) {
        // A port forward reaches the node at another address than the one that it advertises.
        message.address = view->address;
    } else {
        message.address = {member->address().ip.unmapped(), member->address().port};
    }
    return message;
}

events::PreparedMessage CommandRunner::prepareMemberMessage(const events::MessageRequest& request) {
    const bool needsSeed = request.delivery == events::Delivery::UserEvent;
    return events::prepareMessage(
        request, {&findClusterApplication(), localNode().payloadLimits(), m_settings.get().name},
        events::MessageEncoder{app(), needsSeed ? m_environment.drawSeed() : 0,
                               m_environment.clocksAt(m_now).wall});
}

base::Status CommandRunner::execute(const SendCommand& send) {
    return m_modes.isAdmitted() ? sendAsMember(send) : sendAsNonMember(send);
}

void CommandRunner::refuseSend(const SendCommand& send, const base::Error& cause) {
    m_outbox.report(swim::Event(swim::CommandResult{
        .id = m_id,
        .ok = false,
        .text = base::phrase("Cannot send to {0}: {1}", send.node, cause.text.phrase()),
        .elapsed = {},
        .cause = cause}));
}

base::Status CommandRunner::sendAsNonMember(const SendCommand& send) {
    auto message = prepareNonMemberMessage(send);
    if (!message) {
        return message.error();
    }
    if (base::Status status = m_monitor.clusterChanges().checkSend(); !status) {
        refuseSend(send, status.error());
        return {};
    }
    m_outbox.recipients().recordBytes(m_id, message->payload);
    m_monitor.submit(m_id, *std::move(message));
    return {};
}

base::Status CommandRunner::sendAsMember(const SendCommand& send) {
    const std::set<diagnosis::Recipient> recipients = findRecipients(send.node);
    const diagnosis::MemberStatus* listed = m_monitor.status().find(send.node);
    if (recipients.empty() && listed != nullptr) {
        // Another process may have the node's former address by now.
        refuseSend(send, base::Error{describeUnlistedNode(listed->nodeVerdict().state())});
        return {};
    }
    events::PreparedMessage prepared = prepareMemberMessage(toMessageRequest(send, recipients));
    if (!prepared.status) {
        return prepared.status;
    }
    base::Bytes& bytes = prepared.encoded.bytes;
    m_outbox.recipients().recordBytes(m_id, bytes);
    if (send.reliable) {
        sendToNode(swim::SendReliable{send.node, bytes});
    } else {
        sendToNode(swim::SendBestEffort{send.node, std::move(bytes)});
    }
    return {};
}

base::Status CommandRunner::execute(const BroadcastCommand& broadcast) {
    events::PreparedMessage prepared =
        prepareMemberMessage({.delivery = events::Delivery::Broadcast,
                              .payload = broadcast.payload,
                              .recipients = findRecipients(),
                              .envelope = *broadcast.envelope,
                              .contentType = broadcast.contentType});
    if (!prepared.status) {
        return prepared.status;
    }
    if (broadcast.wasSeen) {
        m_outbox.recipients().markAsSeen(broadcast.payload);
    }
    return sendBroadcast(events::Delivery::Broadcast, std::move(prepared.encoded));
}

base::Status CommandRunner::execute(const UserEventCommand& event) {
    const std::set<diagnosis::Recipient> recipients = findRecipients();
    if (recipients.empty() && usesSerfProtocol(app().name())) {
        // Consul and plain Serf encode user events differently. Without a known peer, the right
        // encoding cannot be chosen.
        return base::Error{base::phrase("Cannot send: no other node is known.")};
    }
    events::PreparedMessage prepared =
        prepareMemberMessage({.delivery = events::Delivery::UserEvent,
                              .payload = event.payload,
                              .recipients = recipients,
                              .eventName = event.name,
                              .coalesce = event.coalesce});
    if (!prepared.status) {
        return prepared.status;
    }
    m_outbox.userEvents().recordSent(event.name, event.payload);
    if (const auto& envelope = prepared.event.envelope) {
        reportProgress(
            base::phrase("Encoded as a {0} event with ID {1}", envelope->product, envelope->id));
    }
    return sendBroadcast(events::Delivery::UserEvent, std::move(prepared.encoded));
}

base::Status CommandRunner::execute(const QueryCommand& command) {
    if (m_modes.supervisor()->isUdpBlocked()) {
        return base::Error{
            base::phrase("Cannot send: query responses use UDP, which is blocked "
                         "between this host and the cluster.")};
    }
    const events::PreparedMessage prepared =
        prepareMemberMessage({.delivery = events::Delivery::Query, .query = command.query});
    if (!prepared.status) {
        return prepared.status;
    }
    return localNode().sendQuery(m_now, m_id, command.query);
}

base::Status CommandRunner::sendBroadcast(events::Delivery delivery, swim::Broadcast broadcast) {
    m_outbox.recipients().trackGossip(
        describeGossipedMessage(node(), m_id, delivery, broadcast.bytes));
    if (m_modes.supervisor()->isUdpBlocked()) {
        return sendBroadcastOverTcp(broadcast);
    }
    sendToNode(std::move(broadcast));
    return {};
}

void CommandRunner::reportProgress(base::Phrase text) {
    m_outbox.report(
        swim::Event(swim::CommandResult{m_id, /*final=*/false, /*ok=*/true, std::move(text), {}}));
}

base::Status CommandRunner::sendBroadcastOverTcp(const swim::Broadcast& broadcast) {
    std::vector<std::string> livePeers;
    for (const swim::Member& item : node().members()) {
        if (item.state == swim::State::Alive && item.name() != m_settings.get().name) {
            livePeers.emplace_back(item.name());
        }
    }
    if (livePeers.empty() || broadcast.relayedBy != swim::Broadcast::RelayedBy::All) {
        return base::Error{
            base::phrase("Cannot broadcast: UDP is blocked between this host and the "
                         "cluster. Send the message to a single node over TCP instead.")};
    }
    const std::string& relay = livePeers[m_environment.drawSeed() % livePeers.size()];
    reportProgress(
        base::phrase("UDP is blocked between this host and the cluster. Sending over TCP to {0}, "
                     "which will relay the broadcast.",
                     relay));
    m_outbox.recipients().recordTcpRelay(m_id, relay);
    sendToNode(swim::SendReliable{relay, broadcast.bytes});
    return {};
}

base::Status CommandRunner::execute(const PingCommand& ping) {
    if (!m_modes.localNode()) {
        if (m_settings.get().mode == AccessMode::ObserveTcp) {
            return base::Error{
                base::phrase("Cannot ping in TCP only mode. Run \"mode observe\" first.")};
        }
        if (!ping.address.empty()) {
            return base::Error{
                base::phrase("Cannot ping an address without joining. Omit the address.")};
        }
        m_monitor.submit(m_id, poller::PingMember{ping.node});
        return {};
    }
    swim::SendPing request{ping.node};
    if (!ping.address.empty()) {
        const auto to = base::parseIpPort(ping.address, {{}, kDefaultPort});
        if (!to) {
            return to.error();
        }
        request.to = *to;
    } else if (node().table().find(ping.node) == swim::MemberTable::kNone) {
        // The local node does not list the target, for example because its join was refused. Use
        // the address that polling found instead.
        for (const diagnosis::MemberStatus& known : m_monitor.status().members) {
            if (known.name() == ping.node) {
                request.to = known.address();
            }
        }
    }
    sendToNode(std::move(request));
    return {};
}

base::Status CommandRunner::execute(const SetMetaCommand& set) {
    m_modes.editMetadata(m_now, m_id, set);
    return {};
}

base::Status CommandRunner::execute(const SetTagsCommand& set) {
    m_modes.editMetadata(m_now, m_id, set);
    return {};
}

base::Status CommandRunner::execute(const HealthCommand&) {
    if (!m_modes.localNode()) {
        return base::Error{
            base::phrase("Cannot show the health score: the local node is not running")};
    }
    const std::uint32_t score = node().counters().health;
    const std::uint32_t maxScore = node().options().awarenessMaxMultiplier - 1;
    events::NodeMetrics metrics = localNode().collectMetrics();
    metrics.id = m_id;
    m_outbox.report(metrics);
    if (score == 0) {
        reportSuccess(base::phrase("Health score: 0 (healthy)"));
    } else {
        reportSuccess(
            base::phrase("Health score: {0} of {1} (degraded: the local node is "
                         "missing acks and has increased its timeouts)",
                         score, maxScore));
    }
    return {};
}

base::Status CommandRunner::execute(const KeysCommand& keys) {
    if (keys.action == KeysCommand::Action::List) {
        reportSuccess(describeKeyring(m_settings.get().keys));
        return {};
    }
    const bool wasInstalled = std::ranges::count(m_settings.get().keys, keys.key) > 0;
    base::Status status = keyChanger().changeKeys(m_now, keys, m_modes.supervisor()->hasCluster());
    if (!status) {
        return base::Error{base::phrase("Cannot change the keys: {0}", status.error().phrase()),
                           status.error().code};
    }
    if (keys.action == KeysCommand::Action::Add) {
        reportSuccess(base::phrase("Key added"));
    } else if (keys.action == KeysCommand::Action::Use) {
        reportSuccess(base::phrase("Primary key changed"));
    } else if (wasInstalled) {
        reportSuccess(base::phrase("Key removed"));
    } else {
        reportSuccess(base::phrase("The key was not in the keyring"));
    }
    return {};
}

base::Status CommandRunner::execute(const SetVerificationCommand& verify) {
    keyChanger().setVerification(m_now, verify);
    reportSuccess(swim::describeVerification(*makeSecurity(m_settings.get())));
    return {};
}

base::Status CommandRunner::execute(const AcknowledgeCommand& command) {
    const std::string& name = command.subject;
    const bool isValid = m_monitor.analyzer().acknowledge(m_now, name, command.acknowledged);
    if (!isValid && command.acknowledged) {
        return base::Error{base::phrase(
            "Cannot acknowledge {0}: expected a dead node or the ID of an active incident", name)};
    }
    if (!isValid) {
        return base::Error{base::phrase("Cannot undo: {0} is not acknowledged", name)};
    }
    if (command.acknowledged) {
        reportSuccess(base::phrase("Acknowledged {0}", name));
    } else {
        reportSuccess(base::phrase("Removed the acknowledgment for {0}", name));
    }
    return {};
}

base::Status CommandRunner::execute(const ConnectivityCommand& measure) {
    if (measure.confirmed) {
        m_isMeasurementConfirmed = true;
    }
    const std::size_t members = m_monitor.probes().liveCount();
    const bool isTcpOnly = m_settings.get().mode == AccessMode::ObserveTcp;
    if (isTcpOnly && !m_isMeasurementConfirmed && members > 1) {
        return base::Error{base::phrase(
            "Measuring connectivity sends {0} UDP packets to {1} nodes, which then ping each "
            "other. Run \"connectivity --yes\" to measure anyway, or run \"mode observe\" to "
            "switch from Observe (TCP only) to Observe mode, which allows UDP.",
            events::connectivityPacketCount(members), members)};
    }
    m_monitor.submit(m_id, poller::MeasureConnectivity{});
    return {};
}

base::Status CommandRunner::execute(const TestUdpCommand&) {
    if (m_settings.get().mode == AccessMode::Join) {
        return base::Error{base::phrase("Cannot run the UDP test: it requires Observe mode")};
    }
    m_monitor.testUdp(m_now);
    reportSuccess(
        base::phrase("Testing UDP for {0}", base::formatDuration(diagnosis::kUdpTestTime)));
    return {};
}

base::Status CommandRunner::execute(const SetPollingCommand& set) {
    if (set.interval && *set.interval <= base::Duration::zero()) {
        return base::Error{base::phrase("Invalid poll interval: expected a positive time")};
    }
    if (base::Status status = checkRateLimit(set.rateLimit.value_or(kMinRateLimit)); !status) {
        return status;
    }
    const events::PollingState state = m_monitor.configurePolling(m_now, set);
    if (state.isPaused) {
        reportSuccess(base::phrase("Polling is paused"));
    } else {
        reportSuccess(base::phrase("Polling every {0}, limited to {1} kB/s",
                                   base::formatDuration(state.interval), state.rateLimit / 1000));
    }
    return {};
}

base::Status CommandRunner::execute(const ApproveCommand&) {
    if (!m_monitor.clusterChanges().approve()) {
        return base::Error{base::phrase("No step is waiting for an approval")};
    }
    reportSuccess(base::phrase("Approved"));
    return {};
}

base::Status CommandRunner::execute(const WatchCommand& watch) {
    m_sampler.setEnabled(watch.localNode);
    const bool canUseUdp = m_modes.supervisor() ? !m_modes.supervisor()->isUdpBlocked()
                                                : m_settings.get().mode == AccessMode::Observe;
    if (canUseUdp && m_monitor.polls().isRunning()) {
        m_monitor.poller().poller().pingFirst(m_now, watch.unmeasuredNodes);
        m_monitor.poller().transport().flush();
    }
    return {};
}

base::Status CommandRunner::execute(const CaptureCommand& command) {
    base::Status status = command.isEnabled ? m_peerCapture.start() : m_peerCapture.stop(m_now);
    if (!status) {
        return status;
    }
    if (command.isEnabled) {
        reportSuccess(base::phrase("Starting the capture"));
    } else {
        reportSuccess(base::phrase("Stopping the capture"));
    }
    return {};
}

base::Status CommandRunner::execute(const RefreshCommand&) {
    m_monitor.submitInternal(poller::PollCluster{});
    reportSuccess(base::phrase("Polling every node"));
    return {};
}

base::Status CommandRunner::execute(const poller::PollerCommand& command) {
    m_monitor.submit(m_id, command);
    return {};
}

void CommandRunner::sendToNode(swim::Command command) {
    localNode().submit(m_now, m_id, std::move(command));
}

void CommandRunner::reportSuccess(base::LocalizedText text) {
    m_outbox.reply(m_id, /*ok=*/true, std::move(text));
}

}  // namespace swimscope::session
