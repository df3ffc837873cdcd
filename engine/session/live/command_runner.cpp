#include "engine/session/live/command_runner.h"

#include <algorithm>
#include <array>
#include <type_traits>
#include <utility>

#include "engine/app_protocols/member_role.h"
#include "engine/base/format.h"
#include "engine/base/key_fingerprint.h"
#include "engine/base/seed.h"
#include "engine/diagnosis/status/cluster_status.h"
#include "engine/diagnosis/status/formatting.h"
#include "engine/products/products.h"
#include "engine/session/live/join/join_planner.h"
#include "engine/session/outbox/message_nodes.h"
#include "engine/session/outbox/sent_message.h"
#include "engine/session/settings/settings.h"
#include "engine/swim/key_policy.h"
#include "engine/swim/limits.h"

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
    return std::visit(
        [](const auto& alternative) {
            using Alternative = std::decay_t<decltype(alternative)>;
            return std::is_same_v<Alternative, SetMetaCommand> ||
                   std::is_same_v<Alternative, SetTagsCommand> ||
                   std::is_same_v<Alternative, HealthCommand> ||
                   std::is_same_v<Alternative, KeysCommand> ||
                   std::is_same_v<Alternative, SetVerificationCommand>;
        },
        command);
}

/// Returns the addresses that the user has entered in a command.
std::vector<std::string> listEnteredAddresses(const SessionCommand& command) {
    const auto* request = std::get_if<poller::PollerCommand>(&command);
    if (const auto* join = std::get_if<JoinCommand>(&command)) {
        return join->seeds;
    }
    if (const auto* ping = std::get_if<PingCommand>(&command)) {
        return {ping->address};
    }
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
            .envelope = send.envelope,
            .contentType = send.contentType};
}

/// Explains why the local node cannot send to a node that only other sources list.
base::Phrase describeUnlistedNode(diagnosis::MemberState state) {
    if (state == diagnosis::MemberState::Alive) {
        return base::phrase("other nodes list it as alive, but the local node does not list it");
    }
    return base::phrase("the node is {0} and not in the local node's member list",
                        base::verbatim(diagnosis::memberStateName(state)));
}

}  // namespace

void CommandRunner::run(base::Instant now, swim::CommandId id, SessionCommand command) {
    m_now = now;
    m_id = id;
    if (auto* broadcast = std::get_if<BroadcastCommand>(&command);
        broadcast && !broadcast->envelope) {
        const std::set<diagnosis::Recipient> peers =
            m_modes.isAdmitted() ? findRecipients() : std::set<diagnosis::Recipient>();
        broadcast->envelope = diagnosis::prefersEnvelope({peers.begin(), peers.end()});
    }
    std::optional<events::MessageRecord> sent = describeSentMessage(id, command);
    const bool sendsMessage = sent.has_value();
    if (sendsMessage) {
        sent->time = m_environment.clocksAt(now).wall;
        sent->hasCallback = m_modes.isAdmitted();
        m_outbox.recipients().beginSend(now, id, *std::move(sent));
        m_outbox.flush();
        if (const base::Status status = checkWritable(command); !status) {
            reply(false, status.error());
            return;
        }
    }
    const bool isGossip = sendsMessage && !std::holds_alternative<SendCommand>(command);
    if (!m_modes.supervisor() && (isGossip || needsJoinMode(command))) {
        reply(false, base::phrase("This command requires Join mode. Run \"mode join\" first."));
        return;
    }
    if (sendsMessage && m_modes.hasLeft()) {
        reply(false, base::phrase("The local node has already left"));
        return;
    }
    if (isGossip && !m_modes.isAdmitted()) {
        reply(false, base::phrase("Cannot send: the local node has not joined the cluster."));
        return;
    }
    for (const std::string& address : listEnteredAddresses(command)) {
        if (const base::Status status = checkNotAKey(address); !status) {
            reply(false, status.error());
            return;
        }
        m_monitor.poller().contacts()->addSeed(address, kDefaultPort);
    }
    std::visit(*this, command);
}

base::Status CommandRunner::checkWritable(const SessionCommand& command) {
    m_monitor.analyzer().evaluateIfChanged(m_now);
    const diagnosis::ClusterStatus& cluster = m_monitor.status();
    std::vector<const diagnosis::Product*> reached{&products::all().find(cluster.productId)};
    if (m_modes.supervisor()) {
        reached.push_back(&products::all().find(m_modes.supervisor()->detectedApp()));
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

void CommandRunner::operator()(const SetModeCommand& set) {
    if (set.mode) {
        m_modes.setMode(m_now, m_id, *set.mode);
        return;
    }
    const events::ConnectionState& now = m_outbox.connection();
    reply(true, base::phrase("Mode: {0}. State: {1} for the last {2}. {3}",
                             base::verbatim(events::accessModeName(now.mode)),
                             base::verbatim(events::connectionStateName(now.kind)),
                             base::formatDuration(m_now - now.since), now.text));
}

void CommandRunner::operator()(const JoinCommand& join) {
    m_modes.join(m_now, m_id, join);
}

void CommandRunner::operator()(const AcceptJoinCommand& accept) {
    const events::JoinPlan* plan =
        m_modes.supervisor() ? m_modes.supervisor()->pendingPlan() : nullptr;
    if (plan == nullptr) {
        reply(false, base::phrase("Cannot accept: no join is waiting for confirmation"));
        return;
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
    if (const base::Status status = checkMetadata(settings); !status) {
        reply(false, status.error());
        return;
    }
    if (accept.name) {
        if (const base::Status status = m_modes.checkRename(*accept.name); !status) {
            reply(false, status.error());
            return;
        }
        settings.name = *accept.name;
    }
    m_modes.acceptPlan(m_now, m_id, std::move(settings));
}

void CommandRunner::operator()(const LeaveCommand&) {
    m_modes.leave(m_now, m_id);
}

void CommandRunner::operator()(const MembersCommand&) {
    m_monitor.analyzer().evaluate(m_now);
    events::MemberListing listing = m_modes.memberListing();
    listing.id = m_id;
    const base::Phrase text = summarizeMembers(listing.members);
    m_outbox.report(std::move(listing));
    reply(true, text);
}

const diagnosis::Product& CommandRunner::findClusterApplication() {
    const diagnosis::Product& own = products::all().find(app().name());
    return &own == &products::all().plain()
               ? products::all().find(m_modes.supervisor()->detectedApp())
               : own;
}

std::set<diagnosis::Recipient> CommandRunner::findRecipients(
    const std::optional<std::string>& recipient) {
    const diagnosis::Product& cluster = findClusterApplication();
    std::set<diagnosis::Recipient> recipients;
    for (const swim::Member& peer : node().members()) {
        const std::string name(peer.name());
        if (recipient ? name != *recipient
                      : name == m_settings.get().name || peer.state == swim::State::Left) {
            continue;
        }
        recipients.insert(diagnosis::findRecipient(
            products::all(), cluster, name, products::all().describeMember(peer.identity->meta())));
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
        diagnosis::findRecipient(products::all(), detectProduct(*view), send.node,
                                 member ? *member->role() : app_protocols::MemberRole());
    app_protocols::AppOptions options;
    options.nodeName = m_settings.get().name;
    options.seed = send.envelope ? m_environment.drawSeed() : 0;
    const auto protocol = app_protocols::makePlainProtocol(options);
    events::PreparedMessage prepared = events::prepareMessage(
        toMessageRequest(send, {recipient}),
        {.cluster = &detectProduct(*view),
         .limits = findNonMemberPayloadLimits(m_settings.get()),
         .localName = options.nodeName,
         .isMember = false},
        events::MessageEncoder{.protocol = *protocol, .now = m_environment.clocksAt(m_now).wall});
    if (!prepared.status) {
        return prepared.status.failure();
    }
    poller::SendMessage message{send.node, {}, std::move(prepared.encoded.bytes), send.reliable};
    if (view->tcpOnly) {
        return base::Error{base::phrase(
            "Cannot send: this cluster has its own TCP transport, which Swimscope can only poll.")};
    }
    if (send.address) {
        message.address = *send.address;
    } else if (member->verdict() == diagnosis::Verdict::Dead ||
               member->verdict() == diagnosis::Verdict::Left) {
        // Another process may have the address by now.
        return base::Error{base::phrase("Cannot send to {0}: {1}", send.node,
                                        base::phrase("the node is dead or has left"))};
    } else if (member->verdict() == diagnosis::Verdict::Unknown) {
        // The address is from a history or from an outdated list.
        return base::Error{base::phrase("Cannot send to {0}: {1}", send.node,
                                        base::phrase("no current member list has the node"))};
    } else if (cluster.isForwarded && view->observer == send.node) {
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

void CommandRunner::operator()(const SendCommand& send) {
    if (!m_modes.isAdmitted()) {
        auto message = prepareNonMemberMessage(send);
        if (!message) {
            reply(false, message.error());
            return;
        }
        m_outbox.recipients().recordBytes(m_id, message->payload);
        m_monitor.submit(m_id, *std::move(message));
        return;
    }
    const std::set<diagnosis::Recipient> recipients = findRecipients(send.node);
    const diagnosis::MemberStatus* listed = m_monitor.status().find(send.node);
    if (recipients.empty() && listed != nullptr) {
        // Another process may have the node's former address by now.
        const base::Phrase cause = describeUnlistedNode(listed->nodeVerdict().state());
        m_outbox.report(swim::Event(
            swim::CommandResult{.id = m_id,
                                .ok = false,
                                .text = base::phrase("Cannot send to {0}: {1}", send.node, cause),
                                .elapsed = {},
                                .cause = base::Error{cause}}));
        return;
    }
    events::PreparedMessage prepared = prepareMemberMessage(toMessageRequest(send, recipients));
    if (!prepared.status) {
        reply(false, prepared.status.error());
        return;
    }
    base::Bytes& bytes = prepared.encoded.bytes;
    m_outbox.recipients().recordBytes(m_id, bytes);
    if (send.reliable) {
        sendToNode(swim::SendReliable{send.node, std::move(bytes)});
    } else {
        sendToNode(swim::SendBestEffort{send.node, std::move(bytes)});
    }
}

void CommandRunner::operator()(const BroadcastCommand& broadcast) {
    events::PreparedMessage prepared =
        prepareMemberMessage({.delivery = events::Delivery::Broadcast,
                              .payload = broadcast.payload,
                              .recipients = findRecipients(),
                              .envelope = *broadcast.envelope,
                              .contentType = broadcast.contentType});
    if (!prepared.status) {
        reply(false, prepared.status.error());
        return;
    }
    if (broadcast.wasSeen) {
        m_outbox.recipients().markAsSeen(broadcast.payload);
    }
    sendBroadcast(events::Delivery::Broadcast, std::move(prepared.encoded));
}

void CommandRunner::operator()(const UserEventCommand& event) {
    const std::set<diagnosis::Recipient> recipients = findRecipients();
    if (recipients.empty() && usesSerfProtocol(app().name())) {
        // Consul and plain Serf encode user events differently. Without a known peer, the right
        // encoding cannot be chosen.
        reply(false, base::phrase("Cannot send: no other node is known."));
        return;
    }
    events::PreparedMessage prepared =
        prepareMemberMessage({.delivery = events::Delivery::UserEvent,
                              .payload = event.payload,
                              .recipients = recipients,
                              .eventName = event.name,
                              .coalesce = event.coalesce});
    if (!prepared.status) {
        reply(false, prepared.status.error());
        return;
    }
    m_outbox.userEvents().recordSent(event.name, event.payload);
    if (const auto& envelope = prepared.event.envelope) {
        reportProgress(
            base::phrase("Encoded as a {0} event with ID {1}", envelope->product, envelope->id));
    }
    sendBroadcast(events::Delivery::UserEvent, std::move(prepared.encoded));
}

void CommandRunner::operator()(const QueryCommand& command) {
    if (m_modes.supervisor()->isUdpBlocked()) {
        reply(false, base::phrase("Cannot send: query responses use UDP, which is blocked "
                                  "between this host and the cluster."));
        return;
    }
    base::Status status =
        prepareMemberMessage({.delivery = events::Delivery::Query, .query = command.query}).status;
    if (status) {
        status = localNode().sendQuery(m_now, m_id, command.query);
    }
    if (!status) {
        reply(false, status.error());
    }
}

void CommandRunner::sendBroadcast(events::Delivery delivery, swim::Broadcast broadcast) {
    m_outbox.recipients().trackGossip(
        describeGossipedMessage(node(), m_id, delivery, broadcast.bytes));
    if (m_modes.supervisor()->isUdpBlocked()) {
        sendBroadcastOverTcp(broadcast, node().members());
        return;
    }
    sendToNode(std::move(broadcast));
}

void CommandRunner::reportProgress(base::Phrase text) {
    m_outbox.report(
        swim::Event(swim::CommandResult{m_id, /*final=*/false, /*ok=*/true, std::move(text), {}}));
}

void CommandRunner::sendBroadcastOverTcp(const swim::Broadcast& broadcast,
                                         const std::vector<swim::Member>& members) {
    std::vector<std::string> livePeers;
    for (const swim::Member& item : members) {
        if (item.state == swim::State::Alive && item.name() != m_settings.get().name) {
            livePeers.emplace_back(item.name());
        }
    }
    if (livePeers.empty() || broadcast.relayedBy != swim::Broadcast::RelayedBy::All) {
        reply(false, base::phrase("Cannot broadcast: UDP is blocked between this host and the "
                                  "cluster. Send the message to a single node over TCP instead."));
        return;
    }
    const std::string& first = livePeers[m_environment.drawSeed() % livePeers.size()];
    reportProgress(
        base::phrase("UDP is blocked between this host and the cluster. Sending over TCP to {0}, "
                     "which will relay the broadcast.",
                     first));
    m_outbox.recipients().recordTcpRelay(m_id, first);
    sendToNode(swim::SendReliable{first, broadcast.bytes});
}

void CommandRunner::operator()(const PingCommand& ping) {
    if (!m_modes.localNode()) {
        if (m_settings.get().mode == AccessMode::ObserveTcp) {
            reply(false, base::phrase("Cannot ping in TCP only mode. Run \"mode observe\" first."));
        } else if (!ping.address.empty()) {
            reply(false, base::phrase("Cannot ping an address without joining. Omit the address."));
        } else {
            m_monitor.submit(m_id, poller::PingMember{ping.node});
        }
        return;
    }
    swim::SendPing request{ping.node};
    if (!ping.address.empty()) {
        const auto to = base::parseIpPort(ping.address, {{}, kDefaultPort});
        if (!to) {
            reply(false, to.error());
            return;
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
}

void CommandRunner::operator()(const SetMetaCommand& set) {
    m_modes.editMetadata(m_now, m_id, set);
}

void CommandRunner::operator()(const SetTagsCommand& set) {
    m_modes.editMetadata(m_now, m_id, set);
}

void CommandRunner::operator()(const HealthCommand&) {
    if (!m_modes.localNode()) {
        reply(false, base::phrase("Cannot show the health score: the local node is not running"));
        return;
    }
    const std::uint32_t score = node().counters().health;
    const std::uint32_t maxScore = node().options().awarenessMaxMultiplier - 1;
    events::NodeMetrics metrics = localNode().collectMetrics();
    metrics.id = m_id;
    m_outbox.report(metrics);
    if (score == 0) {
        reply(true, base::phrase("Health score: 0 (healthy)"));
    } else {
        reply(true, base::phrase("Health score: {0} of {1} (degraded: the local node is "
                                 "missing acks and has increased its timeouts)",
                                 score, maxScore));
    }
}

void CommandRunner::operator()(const KeysCommand& keys) {
    if (keys.action == KeysCommand::Action::List) {
        listKeys();
        return;
    }
    const bool wasInstalled = std::ranges::count(m_settings.get().keys, keys.key) > 0;
    const base::Status status =
        keyChanger().changeKeys(m_now, keys, m_modes.supervisor()->hasCluster());
    if (!status) {
        reply(false, base::phrase("Cannot change the keys: {0}", status.error().phrase()));
    } else if (keys.action == KeysCommand::Action::Add) {
        reply(true, base::phrase("Key added"));
    } else if (keys.action == KeysCommand::Action::Use) {
        reply(true, base::phrase("Primary key changed"));
    } else if (wasInstalled) {
        reply(true, base::phrase("Key removed"));
    } else {
        reply(true, base::phrase("The key was not in the keyring"));
    }
}

void CommandRunner::operator()(const SetVerificationCommand& verify) {
    keyChanger().setVerification(m_now, verify);
    reply(true, swim::describeVerification(*makeSecurity(m_settings.get())));
}

void CommandRunner::listKeys() {
    if (m_settings.get().keys.empty()) {
        reply(true, base::phrase("No keys installed. Traffic is not encrypted."));
        return;
    }
    std::vector<base::Phrase> keys;
    for (const base::Bytes& key : m_settings.get().keys) {
        keys.push_back(base::verbatim(base::fingerprintKey(key)));
    }
    keys.front() = base::phrase("{0} (primary)", keys.front());
    reply(true,
          base::plural(keys.size(), "{0} key, with the fingerprint {1}",
                       "{0} keys, with the fingerprints {1}", keys.size(), base::formatList(keys)));
}

void CommandRunner::operator()(const AcknowledgeCommand& command) {
    const std::string& name = command.subject;
    const bool ok = m_monitor.analyzer().acknowledge(m_now, name, command.acknowledged);
    if (command.acknowledged) {
        reply(
            ok,
            ok ? base::phrase("Acknowledged {0}", name)
               : base::phrase(
                     "Cannot acknowledge {0}: expected a dead node or the ID of an active incident",
                     name));
    } else {
        reply(ok, ok ? base::phrase("Removed the acknowledgment for {0}", name)
                     : base::phrase("Cannot undo: {0} is not acknowledged", name));
    }
}

void CommandRunner::operator()(const ConnectivityCommand& measure) {
    if (measure.confirmed) {
        m_isMeasurementConfirmed = true;
    }
    const std::size_t members = m_monitor.probes().liveCount();
    const bool isTcpOnly = m_settings.get().mode == AccessMode::ObserveTcp;
    if (isTcpOnly && !m_isMeasurementConfirmed && members > 1) {
        reply(false,
              base::phrase(
                  "Measuring connectivity sends {0} UDP packets to {1} nodes, which then ping each "
                  "other. Run \"connectivity --yes\" to measure anyway, or run \"mode observe\" to "
                  "switch from Observe (TCP only) to Observe mode, which allows UDP.",
                  events::connectivityPacketCount(members), members));
        return;
    }
    m_monitor.submit(m_id, poller::MeasureConnectivity{});
}

void CommandRunner::operator()(const SetPollingCommand& set) {
    if (set.interval && *set.interval <= base::Duration::zero()) {
        reply(false, base::phrase("Invalid poll interval: expected a positive time"));
        return;
    }
    if (const base::Status status = checkRateLimit(set.rateLimit.value_or(kMinRateLimit));
        !status) {
        reply(false, status.error());
        return;
    }
    const events::PollingState state = m_monitor.configurePolling(m_now, set);
    if (state.isPaused) {
        reply(true, base::phrase("Polling is paused"));
    } else {
        reply(true, base::phrase("Polling every {0}, limited to {1} kB/s",
                                 base::formatDuration(state.interval), state.rateLimit / 1000));
    }
}

void CommandRunner::operator()(const ApproveCommand&) {
    reply(false, base::phrase("No step is waiting for an approval"));
}

void CommandRunner::operator()(const WatchCommand& watch) {
    m_sampler.setEnabled(watch.localNode);
    const bool canUseUdp = m_modes.supervisor() ? !m_modes.supervisor()->isUdpBlocked()
                                                : m_settings.get().mode == AccessMode::Observe;
    if (canUseUdp && m_monitor.polls().isRunning() && !m_monitor.probes().arePingsStopped()) {
        m_monitor.poller().poller().pingFirst(m_now, watch.unmeasuredNodes);
        m_monitor.poller().transport().flush();
    }
}

void CommandRunner::operator()(const CaptureCommand& command) {
    const base::Status status =
        command.isEnabled ? m_peerCapture.start() : m_peerCapture.stop(m_now);
    if (!status) {
        reply(false, status.error());
    } else if (command.isEnabled) {
        reply(true, base::phrase("Starting the capture"));
    } else {
        reply(true, base::phrase("Stopped the capture"));
    }
}

void CommandRunner::operator()(const RefreshCommand&) {
    m_monitor.submitInternal(poller::PollCluster{});
    reply(true, base::phrase("Polling every node"));
}

void CommandRunner::operator()(const poller::PollerCommand& command) {
    m_monitor.submit(m_id, command);
}

void CommandRunner::sendToNode(swim::Command command) {
    localNode().submit(m_now, m_id, std::move(command));
}

void CommandRunner::reply(bool ok, base::LocalizedText text) {
    m_outbox.reply(m_id, ok, std::move(text));
}

}  // namespace swimscope::session
